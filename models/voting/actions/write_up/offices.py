"""Enter the offices that a hall gave, and carry their terms over a correction."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import partial

from sqlmodel import col, select

from models.elections.actions.election import record_elected_term
from models.elections.actions.handover import begin_handover, drop_handover
from models.elections.actions.succession import name_successor, record_withdrawn_term, undo_naming
from models.elections.queries.election import (
    OFFICE_OF,
    find_elected_unit,
    find_office_holder,
    get_day_before,
    list_conflicting_terms,
)
from models.elections.queries.handover import find_handover
from models.elections.queries.succession import find_named_deputy, find_named_term, find_naming
from models.elections.refusals import SameUnitTwice
from models.meetings.queries.past_meeting import Occasion
from models.people.actions.units import build_term, end_term
from models.people.queries.members import list_member_units
from models.people.queries.year_kind import load_year_kind
from models.people.tables import Office, OfficeTerm
from models.shared.dates import get_local_date
from models.shared.refusals import UnknownButton
from models.voting.actions.open_votes import draft_next_round
from models.voting.actions.write_up.recorder import Recorder
from models.voting.actions.write_up.sitting import Sitting, StruckTerm
from models.voting.actions.write_up.votes import count_votes, hold_votes, plan_vote
from models.voting.queries.conferences.conference import find_other_winners
from models.voting.queries.deciding.due_decisions import map_won_elections
from models.voting.refusals import DeputyAgreedAlone, HeadInOffice, OneNomineeAgreed
from models.voting.rules.usual_motions import make_unit_option
from models.voting.rules.write_up import ELECTIONS, HallMatter, HallVote, Way
from models.voting.tables import Motion

# -- entering -------------------------------------------------------------------------------------


def enter_office(sitting: Sitting, matter: HallMatter) -> None:
    """Hold an office's election with the rounds that the head has stated, or name its unit.

    Refuses: OneNomineeAgreed, DeputyAgreedAlone, SameUnitTwice, and as naming and voting do.
    """
    draft = sitting.draft
    nominees = draft.nominees.get(matter, ())
    if not nominees:
        raise UnknownButton
    if draft.get_way(matter) is not Way.AGREED:
        _hold_election(sitting, matter, nominees)
        return

    if len(nominees) > 1:
        raise OneNomineeAgreed
    key = (sitting.occasion.cluster_id, sitting.occasion.year)
    if matter is HallMatter.HEAD:
        _name_successors(sitting, nominees[0])
    elif not (sitting.entries.has_named_head and find_named_deputy(sitting.recorder.session, *key)):
        raise DeputyAgreedAlone


def _name_successors(sitting: Sitting, head_id: int) -> None:
    recorder = sitting.recorder
    draft = sitting.draft
    deputies = draft.nominees.get(HallMatter.DEPUTY, ())
    names_deputy = draft.get_way(HallMatter.DEPUTY) is Way.AGREED and len(deputies) == 1
    deputy_id = deputies[0] if names_deputy else None
    key = (sitting.occasion.cluster_id, sitting.occasion.year)
    naming = partial(name_successor, recorder.session, recorder.me, *key, head_id, deputy_id)
    sitting.settle_without_vote(partial(naming, recorder.now, former_days=sitting.former_days))
    sitting.entries.has_named_head = find_naming(recorder.session, *key) is not None


def _hold_election(sitting: Sitting, matter: HallMatter, nominees: Sequence[int]) -> None:
    recorder = sitting.recorder
    session = recorder.session
    cluster_id, _, year, _ = sitting.occasion
    chosen = find_other_winners(session, cluster_id, year, ELECTIONS[matter])
    if matter is HallMatter.DEPUTY and (named := find_named_term(session, cluster_id, year)):
        chosen.add(named.unit_id)
    if chosen.intersection(nominees):
        raise SameUnitTwice
    members = list_member_units(session, cluster_id, get_local_date(sitting.meeting.starts_at))
    names = {unit.unit_id: unit.name for unit in members}
    if not names.keys() >= {*nominees}:
        raise UnknownButton

    first = HallVote(matter)
    options = tuple(make_unit_option(unit_id, names[unit_id]) for unit_id in nominees)
    planned = replace(plan_vote(sitting, first), options=options, subject={"year": year + 1})
    [motion] = hold_votes(sitting, {first: planned})
    second = HallVote(matter, round=2)
    if second in sitting.draft.list_votes():
        further = session.get_one(Motion, draft_next_round(session, recorder.me, motion.id))
        count_votes(sitting, {second: further})


# -- correcting -----------------------------------------------------------------------------------


def strike_terms(
    recorder: Recorder, occasion: Occasion, motions: Sequence[Motion], *, with_naming: bool
) -> list[StruckTerm]:
    """Delete the terms that a write-up has given, and return them for `carry_terms`."""
    session = recorder.session
    key = (occasion.cluster_id, occasion.year)
    is_elected = col(OfficeTerm.motion_id).in_([motion.id for motion in motions])
    elected = session.exec(select(OfficeTerm).where(is_elected)).all()
    naming = find_naming(session, *key) if with_naming else None
    struck = [
        StruckTerm(term.office, term.unit_id, (term.from_on, term.to_on), term in elected)
        for term in (*elected, *(naming.terms if naming else ()))
    ]
    for term in elected:
        session.delete(term)
    if naming:
        undo_naming(session, recorder.me, *key, naming, recorder.now)
    return struck


def resume_elected_terms(sitting: Sitting) -> None:
    """Give a unit that is elected as before its former term, so that the record has those days."""
    recorder = sitting.recorder
    session = recorder.session
    won = map_won_elections(session, sitting.occasion.cluster_id, sitting.occasion.year)
    for kind, motion in won.items():
        days = sitting.former_days.get((OFFICE_OF[kind], find_elected_unit(motion)))
        if days and days[0] <= get_local_date(recorder.now):
            record_elected_term(
                session, recorder.me, motion.id, days, recorder.now, shorten=True, has_begun=True
            )


def carry_terms(recorder: Recorder, occasion: Occasion, struck: Sequence[StruckTerm]) -> None:
    """Give unchanged holders their former days; a wrong holder keeps only the days up to today.

    Call it once the new version has given its terms. Refuses: HeadInOffice.
    """
    session = recorder.session
    cluster_id, _, year, _ = occasion
    today = get_local_date(recorder.now)
    last_day = load_year_kind(session, cluster_id).get_last_day(year + 1)
    for old in struck:
        terms = list_conflicting_terms(session, cluster_id, old.office, 0, (last_day, last_day))
        new = next(iter(terms), None)
        if new and new.unit_id == old.unit_id:
            _give_days(recorder, new, old.days)
            continue

        if old.office is Office.HEAD:
            _change_successor(recorder, occasion, old, new)
        if old.days[0] <= today:
            served = (old.days[0], today)
            _give_days(recorder, build_term(cluster_id, old.unit_id, old.office, served), served)
        if old.is_elected and old.office is not Office.SECRETARY:
            key = (cluster_id, year)
            record_withdrawn_term(session, recorder.me, key, old.office, old.unit_id, recorder.now)


def _give_days(recorder: Recorder, term: OfficeTerm, days: tuple[date, date]) -> None:
    session = recorder.session
    for earlier in list_conflicting_terms(session, term.cluster_id, term.office, 0, days):
        if earlier.from_on < days[0]:
            end_term(session, earlier, get_day_before(days[0]))
    term.from_on, term.to_on = days
    session.add(term)


def _change_successor(
    recorder: Recorder, occasion: Occasion, old: StruckTerm, new: OfficeTerm | None
) -> None:
    """Hand over to the right unit, unless the wrong one has taken over."""
    session = recorder.session
    key = (occasion.cluster_id, occasion.year)
    today = get_local_date(recorder.now)
    handover = find_handover(session, *key)
    if old.days[0] <= today or (handover and handover.incoming_at):
        raise HeadInOffice
    drop_handover(session, recorder.me, *key)
    outgoing = find_office_holder(session, occasion.cluster_id, Office.HEAD, today)
    if new and outgoing:
        begin_handover(session, recorder.me, key, outgoing.unit_id, new.unit_id, recorder.now)
