"""Apply a write-up: run a live meeting's actions on the head's account, and close the meeting."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC

from sqlmodel import Session

from models.meetings.actions.past_meeting import (
    mark_others_present,
    move_past_meeting,
    open_past_roll,
)
from models.meetings.queries.past_meeting import Occasion
from models.meetings.queries.rollcall import list_stays
from models.meetings.tables import REVIEWED, Meeting
from models.people.outbox import silence_letters
from models.people.rules.consent import ConsentKind
from models.pledges.queries.agreement import AgreementState
from models.scoring.access import forget_sheets
from models.scoring.queries.score_table.changes import list_changes
from models.scoring.queries.score_table.published import list_open_places
from models.scoring.tables import Sheet
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal, UnknownButton
from models.shared.savepoint import open_savepoint
from models.voting.actions.agenda import add_meeting_session, ensure_session
from models.voting.actions.conferences.conference import close_meeting, finish_spoken_step
from models.voting.actions.conferences.signer import name_signer
from models.voting.actions.write_up.confirmers import Confirmers
from models.voting.actions.write_up.honours import enter_honours
from models.voting.actions.write_up.offices import carry_terms, enter_office, resume_elected_terms
from models.voting.actions.write_up.recorder import Recorder
from models.voting.actions.write_up.scores import enter_table
from models.voting.actions.write_up.signatures import enter_agreement
from models.voting.actions.write_up.sitting import Sitting
from models.voting.actions.write_up.striking import (
    hash_decisions,
    list_overtaken_parts,
    refuse_overtaken_lines,
    strike_version,
)
from models.voting.queries.conferences.conference import find_awaited_vote, load_conference
from models.voting.queries.conferences.programme import find_reviewed_period
from models.voting.queries.hall.provisional_results import list_provisional
from models.voting.queries.mending.told_votes import list_told_votes
from models.voting.queries.motion import list_session_motions
from models.voting.queries.outcome.signers import load_meeting_signers
from models.voting.queries.write_up import (
    DOCUMENT_JSON,
    OUTCOME_JSON,
    list_answers,
    list_cancelled_versions,
    list_versions,
)
from models.voting.queries.write_up_plans import (
    check_day,
    has_settled_day,
    has_settled_roll,
    list_due_matters,
)
from models.voting.refusals import AttendanceOvertaken, HeadInOffice, MatterDecided, VoteAwaited
from models.voting.rules.conference import SPOKEN_STEPS, StepProgress
from models.voting.rules.write_up import AGREEMENT, ELECTIONS, HallMatter, WriteUp
from models.voting.rules.write_up_outcome import (
    ChangedPoints,
    Entries,
    Need,
    NeedRole,
    Outcome,
    Place,
    list_gaining_units,
)
from models.voting.tables import WriteUpState, WriteUpVersion


@dataclass(frozen=True, slots=True)
class Recording:
    """What applying a write-up has given. With an obstacle, the caller undoes all of it."""

    meeting: Meeting
    outcome: Outcome
    obstacles: Mapping[HallMatter, Refusal]
    entries: Entries
    struck_ballots: Sequence[str]


def record_meeting(
    recorder: Recorder, occasion: Occasion, draft: WriteUp, confirmers: Confirmers
) -> Recording:
    """Enter a write-up in place of the version in force, and close its meeting. Tell nobody.

    Who: the head, as `load_writer` gives her. Refuses: VoteAwaited, NobodyToConfirm, and what
    `refuse_overtaken_lines`, striking, the roll, the agreement and the closing refuse. A matter's
    refusal is an obstacle.
    """
    session = recorder.session
    versions = list_versions(session, occasion)
    applied = next((x for x in versions if x.state is WriteUpState.APPLIED), None)
    overtaken = list_overtaken_parts(session, applied) if applied else set()
    if applied:
        refuse_overtaken_lines(draft, DOCUMENT_JSON.validate_python(applied.document), overtaken)
        earlier = [version for version in versions if version.id >= applied.id]
    else:  # cancelling a meeting and telling it anew must not shake off what was said of it
        earlier = [*list_cancelled_versions(session, occasion), *versions]
    due = list_due_matters(session, recorder.me, occasion, recorder.now)
    entries = Entries(
        has_called_roll=not has_settled_day(session, occasion),
        has_taken_roll=not has_settled_roll(session, occasion, recorder.now),
    )
    closed_at = session.get_one(Meeting, applied.meeting_id).closed_at if applied else None
    with silence_letters(session):
        struck = None
        if applied:
            struck = strike_version(recorder, applied, draft, next(iter(confirmers.people), 0))
            entries = struck.entries
        meeting = _enter_meeting(recorder, occasion, draft, entries)
        for motion in struck.standing if struck else ():
            motion.session_id = entries.session_id
        has_objection = any(answer.why for answer in list_answers(session, earlier))
        sitting = Sitting(
            recorder=recorder,
            occasion=occasion,
            meeting=meeting,
            draft=draft,
            confirmers=confirmers,
            entries=entries,
            present=tuple(sorted({stay.unit_id for stay in list_stays(session, meeting.id)})),
            first_sent_on=get_local_date(versions[0].at if versions else recorder.now),
            needs_word=has_objection or applied is not None,
            struck_terms=struck.terms if struck else (),
        )
        obstacles = _enter_matters(sitting, due, overtaken)
        agreement = None if AGREEMENT in overtaken else enter_agreement(sitting)
        resume_elected_terms(sitting)
        conference = load_conference(session, meeting, recorder.now)
        close_meeting(session, recorder.me, conference, recorder.now)
        try:
            carry_terms(recorder, occasion, sitting.struck_terms)
        except HeadInOffice as refusal:
            obstacles.setdefault(HallMatter.HEAD, refusal)

    outcome = _read_outcome(sitting, agreement, obstacles)
    if HallMatter.TABLE in overtaken:  # the minutes give the points at the closing
        meeting.closed_at = closed_at
    if applied and overtaken:
        before = OUTCOME_JSON.validate_python(applied.outcome)
        outcome = _keep_overtaken(outcome, before, draft, overtaken)
    _ask_about_whole(sitting, outcome, earlier)
    hashes = hash_decisions(session, meeting, draft, entries)
    # A part without a hash stays overtaken.
    entries.decisions = {part: hashes[part] for part in hashes if part not in overtaken}
    outcome = replace(outcome, needs=tuple(confirmers.needs))
    return Recording(meeting, outcome, obstacles, entries, struck.ballots if struck else ())


def _enter_meeting(
    recorder: Recorder, occasion: Occasion, draft: WriteUp, entries: Entries
) -> Meeting:
    """Enter the day, the attendance, who chaired, the usual programme, and a session for votes."""
    session = recorder.session
    me = recorder.me
    now = recorder.now
    if draft.held_at is None or (entries.has_taken_roll and draft.absent is None):
        raise UnknownButton
    if entries.has_called_roll:
        check_day(session, occasion, draft.held_at, now)
    meeting = open_past_roll(session, me, occasion, recorder.title, draft.held_at, draft.place, now)
    if entries.has_called_roll:
        move_past_meeting(meeting, draft.held_at)
    _enter_attendance(recorder, meeting, draft, entries)

    conference = load_conference(session, meeting, now)
    provisional = list_provisional(session, meeting.cluster_id, meeting.year)
    if awaited := find_awaited_vote(session, conference) or next(iter(provisional), None):
        raise VoteAwaited(awaited.title)
    for step in conference.steps:
        if step.kind in SPOKEN_STEPS and step.state is StepProgress.PENDING:
            finish_spoken_step(session, me, meeting.id, step.kind, now)
    entries.skipped_steps = tuple(meeting.skipped_steps)

    entries.session_id = ensure_session(session, me, meeting, meeting.title, now)
    # A correction gives the session up, so it must hold no vote of the live meeting.
    if any(motion.opening for motion in list_session_motions(session, entries.session_id)):
        entries.session_id = add_meeting_session(session, me, meeting, meeting.title, now)
    return meeting


def _enter_attendance(
    recorder: Recorder, meeting: Meeting, draft: WriteUp, entries: Entries
) -> None:
    session = recorder.session
    before = {stay.id for stay in list_stays(session, meeting.id)}
    if entries.has_taken_roll:
        mark_others_present(session, recorder.me, meeting, draft.absent or (), recorder.now)
    if draft.chair:
        _enter_chair(recorder, meeting, draft.chair)
    stays = list_stays(session, meeting.id)
    entries.stay_ids = tuple(stay.id for stay in stays if stay.id not in before)


def _enter_chair(recorder: Recorder, meeting: Meeting, chair: str) -> None:
    name, _, title = map(str.strip, chair.partition(","))
    name_signer(recorder.session, recorder.me, meeting.id, name, title, recorder.now)


def _enter_matters(
    sitting: Sitting, due: Sequence[HallMatter], overtaken: Collection[str]
) -> dict[HallMatter, Refusal]:
    """Enter each decided matter whole or not at all, and return why any could not be."""
    session = sitting.recorder.session
    obstacles: dict[HallMatter, Refusal] = {}
    for matter in sitting.draft.decided:
        if matter in overtaken:
            continue
        try:
            with open_savepoint(session):
                _enter_matter(sitting, matter, due)
        except Refusal as refusal:
            obstacles[matter] = refusal
            sitting.votes = [vote for vote in sitting.votes if vote.matter is not matter]
        forget_sheets(session)
    return obstacles


def _enter_matter(sitting: Sitting, matter: HallMatter, due: Sequence[HallMatter]) -> None:
    period = find_reviewed_period(sitting.recorder.session, sitting.meeting)
    if matter not in due:
        raise MatterDecided
    if matter in ELECTIONS:
        enter_office(sitting, matter)
    elif period and matter is HallMatter.TABLE:
        enter_table(sitting, period)
    elif period:
        enter_honours(sitting, period)


# -- whose word the whole needs -------------------------------------------------------------------


def _ask_about_whole(sitting: Sitting, outcome: Outcome, earlier: Sequence[WriteUpVersion]) -> None:
    """Ask for what no single vote needs. `earlier` begins with the version in force, if any."""
    confirmers = sitting.confirmers
    if outcome.agreed:
        sitting.ask_witness()
    if unvoted := _list_no_longer_voted(sitting, outcome, earlier):
        confirmers.ask_second_office(outcome.list_agreed_units(unvoted))
    if earlier and earlier[0].state is WriteUpState.APPLIED:
        before = OUTCOME_JSON.validate_python(earlier[0].outcome)
        _ask_about_correction(confirmers, before, outcome)

    roles = (NeedRole.SECOND_OFFICE, NeedRole.CORRECTION)
    if need := next((need for need in confirmers.needs if need.role in roles), None):
        # The turn of an office that confirms is guarded, and would ask for yet another one.
        giver, *_ = confirmers.ask(need).values()
        confirmers.store_consent(giver, ConsentKind.DECISION, {"meeting": sitting.meeting.id})


def _list_no_longer_voted(
    sitting: Sitting, outcome: Outcome, earlier: Sequence[WriteUpVersion]
) -> set[HallMatter]:
    """List the matters without a vote that were told as voted, here or of another meeting."""
    cluster_id, kind, year, _ = sitting.occasion
    documents = (DOCUMENT_JSON.validate_python(version.document) for version in earlier)
    once_voted = {vote.matter for document in documents for vote in document.list_votes()}
    for told in list_told_votes(sitting.recorder.session, cluster_id, year):
        if (told.year, told.review) == (year, REVIEWED.get(kind)) and told.matter in outcome.agreed:
            once_voted.add(told.matter)
    return once_voted - {vote.matter for vote in sitting.draft.list_votes()}


def _ask_about_correction(confirmers: Confirmers, before: Outcome, after: Outcome) -> None:
    """Ask a unit that attended in both versions and gains nothing, if such a one has joined."""
    if not (before.decides_anything or after.decides_anything):
        return
    if confirmers.has_anybody_to_ask():
        attended = {*before.present} & {*after.present}
        impartial = {*confirmers.list_members()} - list_gaining_units(before, after)
        everybody = confirmers.list_members()
        unit_ids = confirmers.choose_units(attended & impartial, impartial, attended, everybody)
        confirmers.ask(Need(NeedRole.CORRECTION, unit_ids))


# -- the outcome ----------------------------------------------------------------------------------


def _read_outcome(
    sitting: Sitting, agreement: AgreementState | None, obstacles: Mapping[HallMatter, Refusal]
) -> Outcome:
    session = sitting.recorder.session
    meeting = sitting.meeting
    draft = sitting.draft
    conference = load_conference(session, meeting, sitting.recorder.now)
    decided = [matter for matter in draft.decided if matter not in obstacles]
    voted = {vote.matter for vote in draft.list_votes()}
    agreed = tuple(matter for matter in decided if matter not in voted)
    has_scores = any(matter not in ELECTIONS for matter in decided)
    on_page = {*sitting.present}.difference(draft.unsigned) if draft.page else set()
    signed = (unit.unit_id for unit in agreement.units if unit.signed) if agreement else ()
    return Outcome(
        held_at=meeting.starts_at.astimezone(UTC),
        place=meeting.place,
        chair=_name_chair(session, meeting),
        present=sitting.present,
        absent=tuple(sorted(unit.unit_id for unit in conference.units if not unit.stays)),
        excused=tuple(sorted(x for x in draft.excused.items() if x[0] not in sitting.present)),
        changes=_read_changes(sitting) if HallMatter.TABLE in decided else (),
        ranking=_read_ranking(sitting) if has_scores else (),
        votes=tuple(vote for vote in sitting.votes if vote.matter in decided),
        agreed=agreed,
        agreed_honours=(draft.honours or ()) if HallMatter.HONOURS in agreed else (),
        named=tuple((x, draft.nominees[x][0]) for x in agreed if x in ELECTIONS),
        contents=tuple(item.sentence for item in agreement.contents) if agreement else (),
        signers=tuple(sorted(on_page.intersection(signed))),
        page=draft.page.sha256 if draft.page else "",
        secretary=load_meeting_signers(session, meeting).secretary.name,
        programme=tuple(step.kind.value for step in conference.steps if step.kind in SPOKEN_STEPS),
        needs=(),
    )


def _keep_overtaken(
    outcome: Outcome, before: Outcome, draft: WriteUp, overtaken: Collection[str]
) -> Outcome:
    """Add what the overtaken parts had come to. Refuses: AttendanceOvertaken."""
    kept = [vote for vote in before.votes if vote.matter in overtaken]
    if kept and outcome.present != before.present:  # another day may have other members
        raise AttendanceOvertaken
    votes = sorted((*kept, *outcome.votes), key=lambda vote: draft.decided.index(vote.matter))
    outcome = replace(outcome, votes=tuple(votes))
    if HallMatter.TABLE in overtaken or HallMatter.TABLE not in draft.decided:
        outcome = replace(outcome, changes=before.changes, ranking=before.ranking)
    if AGREEMENT in overtaken:
        signers = tuple(unit_id for unit_id in before.signers if unit_id in outcome.present)
        outcome = replace(outcome, contents=before.contents, signers=signers)
    return outcome


def _name_chair(session: Session, meeting: Meeting) -> str:
    chair = load_meeting_signers(session, meeting).chair
    return ", ".join(filter(None, (chair.name, chair.title)))


def _read_changes(sitting: Sitting) -> tuple[ChangedPoints, ...]:
    session = sitting.recorder.session
    period = find_reviewed_period(session, sitting.meeting)
    today = get_local_date(sitting.recorder.now)
    return tuple(
        ChangedPoints(
            session.get_one(Sheet, change.sheet_id).unit_id,
            change.label,
            change.old_points,
            change.new_points,
            change.why,
        )
        for change in (list_changes(session, period.id, today) if period else ())
        if change.version in sitting.entries.table_versions
    )


def _read_ranking(sitting: Sitting) -> tuple[Place, ...]:
    session = sitting.recorder.session
    period = find_reviewed_period(session, sitting.meeting)
    places = list_open_places(session, period) if period else ()
    return tuple(
        Place(unit_id, total, rank) for unit_id, total, rank in places if rank and total is not None
    )
