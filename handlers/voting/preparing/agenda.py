"""Scoring sessions: list and create them, show the agenda, register each unit's voter."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.screen import Screen, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.due_decisions.next_step import has_own_decisions
from handlers.voting.preparing import agenda_view as view
from handlers.voting.preparing.motion import add_motion, load_standing_session
from handlers.voting.wording.motion_words import make_motion_wording, make_session_title
from models.honours.actions.honour_plan import set_level
from models.honours.queries.honour_plan import load_plan
from models.meetings.queries.meeting import load_meeting, may_in_meeting
from models.meetings.tables import Meeting
from models.people import access
from models.people.access import Right, holds_right
from models.people.queries.seats import name_person
from models.people.tables import Cluster
from models.scoring.tables import PeriodCode
from models.shared.refusals import UnknownButton
from models.voting.actions import agenda as act
from models.voting.actions import motion
from models.voting.queries.deciding.score_table_votes import find_period_to_approve
from models.voting.queries.motion import (
    find_last_agenda_position,
    grant_session_chair_rights,
    list_session_motions,
    load_session,
    may_in_session,
)
from models.voting.queries.preparing.agenda import (
    Agenda,
    collect_warnings,
    find_free_title,
    find_meeting_session,
    find_session_by_key,
    list_cluster_sessions,
    list_possible_voters,
    load_agenda,
)
from models.voting.queries.preparing.opening import load_agreed_table
from models.voting.refusals import NoAgreedTable
from models.voting.rules.motion import MotionKind
from models.voting.rules.usual_motions import Nomination
from models.voting.tables import MotionState, ReviewSession
from models.year.queries.current_review import find_closing_year

# -- the list, and a new one ------------------------------------------------------------------


@on.show("agenda.list")
def list_sessions(turn: Turn, cluster_id: int, page: PageNumber = 0) -> Screen:
    """List the cluster's scoring sessions."""
    name = access.get_seat(turn.me, cluster_id).cluster_name
    reviews = list_cluster_sessions(turn.session, cluster_id)
    year = reviews[0].year if reviews else turn.get_current_year(cluster_id)
    own_year = access.get_year_to_finish(turn.me, cluster_id)
    prepares = holds_right(turn.me, cluster_id, Right.PREPARE, own_year)
    runs = holds_right(turn.me, cluster_id, Right.RUN) or has_own_decisions(turn, cluster_id)
    return view.render_sessions(
        cluster_id, name, year, reviews, page, turn.t, prepares=prepares, runs=runs
    )


@on.show("agenda.of")
def show_meeting_session(turn: Turn, meeting_id: int) -> Screen:
    """Show a meeting's session. If it has none, offer to create one, or list the cluster's."""
    meeting = load_meeting(turn.session, turn.me, meeting_id)
    review = find_meeting_session(turn.session, meeting.id)
    if review is not None:
        return show_agenda(turn, review.id)
    if may_in_meeting(turn.me, meeting, Right.PREPARE):
        return _ask_kind(turn, meeting.cluster_id, meeting)
    return list_sessions(turn, meeting.cluster_id)


@on.show("agenda.new")
def ask_session_kind(turn: Turn, cluster_id: int, meeting_id: int) -> Screen:
    """Ask whether a new session begins with the usual motions; `meeting_id` is 0 for no meeting."""
    _require_organiser(turn, cluster_id, meeting_id)
    return _ask_kind(turn, cluster_id, _load_meeting(turn, meeting_id))


def _require_organiser(turn: Turn, cluster_id: int, meeting_id: int) -> None:
    year = access.get_led_year(turn.me, cluster_id)
    access.require_right(
        turn.me.grant_meeting_chair_rights(meeting_id), cluster_id, Right.PREPARE, year
    )


def _load_meeting(turn: Turn, meeting_id: int) -> Meeting | None:
    return load_meeting(turn.session, turn.me, meeting_id, Right.PREPARE) if meeting_id else None


def _ask_kind(turn: Turn, cluster_id: int, meeting: Meeting | None) -> Screen:
    subtitle = meeting.title if meeting else access.get_seat(turn.me, cluster_id).cluster_name
    meeting_id = meeting.id if meeting else 0
    return view.ask_session_kind(cluster_id, meeting_id, subtitle, turn.draft_id, turn.t)


@on.act("agenda.make")
def create_session(
    turn: Turn, cluster_id: int, meeting_id: int, is_usual: bool, draft_id: str
) -> Screen:
    """Create a session, with the usual motions or empty. A second press shows the same one."""
    _require_organiser(turn, cluster_id, meeting_id)
    if not (draft_id.isascii() and draft_id.isdigit()):
        raise UnknownButton
    existing_id = find_session_by_key(turn.session, turn.me, draft_id)
    if existing_id is not None:
        return show_agenda(turn, existing_id)
    meeting = _load_meeting(turn, meeting_id)
    year = find_closing_year(turn.session, cluster_id, turn.today)
    cluster = turn.session.get_one(Cluster, cluster_id)
    title = (
        meeting.title if meeting else make_session_title(cluster.locale, year, cluster.year_kind)
    )
    title = find_free_title(turn.session, cluster_id, title)
    session_id = act.create_session(
        turn.session, turn.me, cluster_id, meeting_id or None, title, draft_id, turn.now, year
    )
    return add_usual_motions(turn, session_id) if is_usual else show_agenda(turn, session_id)


@on.act("agenda.fill")
def add_usual_motions(turn: Turn, session_id: int, skips_level: bool = False) -> Screen:
    """Add the usual motions that are missing; first ask the head for a missing level of honours."""
    review = load_session(turn.session, turn.me, session_id, Right.PREPARE)
    period = find_period_to_approve(turn.session, review)
    if period and period.code is PeriodCode.MID_YEAR:  # it has neither honours nor elections
        return _add_table_motion(turn, session_id)

    plan = load_plan(turn.session, review.cluster_id, review.year, asks_level=True)
    lacks_level = plan is not None and plan.lacks_level
    if lacks_level and not skips_level and may_in_session(turn.me, review, Right.RUN):
        return view.ask_honour_level(session_id, turn.t)

    cluster = turn.session.get_one(Cluster, review.cluster_id)
    wording, source = make_motion_wording(
        cluster.locale, cluster.kind, review.year, cluster.year_kind
    )
    count, waiting = act.add_usual_motions(
        turn.session, turn.me, session_id, source, wording, turn.now
    )
    state = _build_agenda(turn, review)
    notice = turn.t.n(
        "✅ %(count)s motion is on the agenda.", "✅ %(count)s motions are on the agenda.", count
    )
    if not count:
        notice = turn.t("All the usual motions are already on the agenda.")
    if not any(item.subject.get("period") for item in state.motions):
        notice = NoAgreedTable().describe(turn.t)
    if waiting:
        names = turn.t.joined([turn.t.pick(honour.vi, honour.en) for honour in waiting])
        notice += " " + turn.t("To be added after the first result: %(names)s.", names=names)
    if lacks_level:
        missing = turn.t("No honours are included: the head has not chosen their level yet.")
        notice = join_lines(count and notice, missing)
    return show_agenda(turn, session_id).with_notice(notice)


def _add_table_motion(turn: Turn, session_id: int) -> Screen:
    motions = list_session_motions(turn.session, session_id)
    kinds = {listed.kind for listed in motions if listed.state is not MotionState.VOID}
    if MotionKind.SCORE_TABLE not in kinds:
        place = find_last_agenda_position(turn.session, session_id)
        add_motion(turn, session_id, MotionKind.SCORE_TABLE, place)
    return show_agenda(turn, session_id)


@on.show("agenda.levels")
def ask_honour_level(turn: Turn, session_id: int) -> Screen:
    """Ask whose honours the usual motions are to propose."""
    load_session(turn.session, turn.me, session_id, Right.RUN)
    return view.ask_honour_level(session_id, turn.t)


@on.act("agenda.level", light=True)
def save_honour_level(turn: Turn, session_id: int, level: str) -> Screen:
    """Record the level of honours, and add the usual motions with them."""
    review = act.lock_agenda(turn.session, turn.me, session_id, Right.RUN)
    set_level(turn.session, turn.me, review.cluster_id, review.year, level, turn.now)
    return add_usual_motions(turn, session_id)


# -- the agenda -------------------------------------------------------------------------------


@on.show("agenda.show")
def show_agenda(turn: Turn, session_id: int, page: PageNumber = 0) -> Screen:
    """Show the agenda: all of it to those who prepare it, the opened motions to everybody else."""
    review = load_standing_session(turn, session_id, right=None)
    state = _build_agenda(turn, review)
    has_unit = any(seat.unit_id for seat in turn.me.seats if seat.cluster_id == review.cluster_id)
    if not may_in_session(turn.me, review, Right.PREPARE):
        led_units = _list_led_units(turn, state)
        return view.render_member_agenda(state, led_units, page, turn.t, votes=has_unit)
    return view.render_office_agenda(
        state,
        collect_warnings(state, turn.today),
        page,
        turn.t,
        runs=may_in_session(turn.me, review, Right.RUN),
        votes=has_unit,
        can_fill=not _awaits_agreed_table(turn, review, state),
    )


def _awaits_agreed_table(turn: Turn, review: ReviewSession, state: Agenda) -> bool:
    """Say whether the only usual motions that are missing need a table which is not agreed yet."""
    kinds = {motion.kind for motion in state.motions if motion.state is not MotionState.VOID}
    if not {MotionKind.HEAD, MotionKind.DEPUTY} <= kinds:
        return False
    return load_agreed_table(turn.session, review.cluster_id, review.year, turn.now) is None


def _build_agenda(turn: Turn, review: ReviewSession) -> Agenda:
    may_prepare = may_in_session(turn.me, review, Right.PREPARE)
    return load_agenda(turn.session, review, turn.now, whole=may_prepare)


def _list_led_units(turn: Turn, state: Agenda) -> list[int]:
    """List the session's units that the reader leads."""
    return [
        unit.unit_id
        for unit in state.units
        if act.is_unit_leader(turn.me, state.cluster_id, unit.unit_id)
    ]


def _load_agenda(turn: Turn, session_id: int, right: Right = Right.PREPARE) -> Agenda:
    return _build_agenda(turn, load_standing_session(turn, session_id, right))


@on.show("agenda.ways")
def ask_nomination_method(turn: Turn, session_id: int) -> Screen:
    """Ask how the candidates for head and deputy are nominated."""
    return view.ask_nomination_method(_load_agenda(turn, session_id), turn.t)


@on.act("agenda.way")
def set_nomination_method(turn: Turn, session_id: int, method: Nomination) -> Screen:
    """Nominate the candidates for head and deputy by the chosen method."""
    act.nominate_candidates(turn.session, turn.me, session_id, method, turn.now)
    notice = turn.t("✅ The list of candidates has been drawn up.")
    return ask_nomination_method(turn, session_id).with_notice(notice)


@on.show("agenda.name")
def ask_title(turn: Turn, session_id: int) -> Screen:
    """Ask for the session's new title."""
    return view.ask_session_title(_load_agenda(turn, session_id), turn.t)


@on.text("agenda.named", kind=OwnDraft())
def save_title(turn: Turn, session_id: int) -> Screen:
    """Give the session the typed title."""
    act.rename_session(turn.session, turn.me, session_id, turn.text, turn.now)
    return show_agenda(turn, session_id)


@on.show("agenda.drop")
def confirm_cancelling_session(turn: Turn, session_id: int) -> Screen:
    """Ask before the session is given up."""
    return view.confirm_cancelling_session(_load_agenda(turn, session_id, Right.RUN), turn.t)


@on.act("agenda.dropped")
def cancel_voting_session(turn: Turn, session_id: int) -> Screen:
    """Give the session up; a second press changes nothing."""
    cluster_id = act.cancel_session(turn.session, turn.me, session_id, turn.now)
    return list_sessions(turn, cluster_id).with_notice(turn.t("🗑 The session has been cancelled."))


@on.act("agenda.deleted")
def delete_motion(turn: Turn, session_id: int, motion_id: int, version: int) -> Screen:
    """Delete a draft from the agenda; a second press changes nothing."""
    motion.delete_motion(turn.session, turn.me, session_id, motion_id, version, turn.now)
    return show_agenda(turn, session_id).with_notice(turn.t("🗑 The motion has been deleted."))


# -- who votes --------------------------------------------------------------------------------


@on.show("agenda.voters")
def list_voters(turn: Turn, session_id: int, page: PageNumber = 0) -> Screen:
    """List who votes for each unit."""
    state = _load_agenda(turn, session_id)
    is_head = may_in_session(turn.me, turn.session.get_one(ReviewSession, session_id), Right.RUN)
    return view.render_voters(state, page, turn.t, chooses=is_head)


@on.show("agenda.voter")
def ask_voter(turn: Turn, session_id: int, unit_id: int) -> Screen:
    """Ask the head, or the unit's leader, who casts the unit's vote."""
    review = load_standing_session(turn, session_id, right=None)
    if not act.is_unit_leader(turn.me, review.cluster_id, unit_id):
        chair = grant_session_chair_rights(turn.me, review)
        access.require_right(chair, review.cluster_id, Right.RUN, review.year)
    state = _build_agenda(turn, review)
    unit = next((unit for unit in state.units if unit.unit_id == unit_id), None)
    if unit is None:
        raise UnknownButton
    people = list_possible_voters(turn.session, review.cluster_id, unit.unit_id, turn.today)
    return view.ask_voter(state, unit, people, turn.t)


@on.act("agenda.stand")
def register_voter(turn: Turn, session_id: int, unit_id: int, person_id: int) -> Screen:
    """Register who votes for the unit; `person_id` 0 gives the vote back to its leader."""
    act.appoint_proxy(turn.session, turn.me, session_id, unit_id, person_id or None, turn.now)
    notice = turn.t("✅ The unit's voter has been recorded.")
    return ask_voter(turn, session_id, unit_id).with_notice(notice)


def _write_voter_change(turn: Turn, params: Mapping[str, Any], *, votes: bool) -> Screen | None:
    """Tell a person that they vote for a unit, or no longer do, unless that has changed since."""
    review = load_session(turn.session, turn.me, int(params["about"]))
    if review.dropped_at is not None:
        return None
    state = _build_agenda(turn, review)
    unit = next((unit for unit in state.units if unit.unit_id == int(params["unit"])), None)
    if unit is None or (unit.person_id == turn.me.person_id) is not votes:
        return None
    return view.render_voter_change(state, unit, turn.t, votes=votes)


@on.letter("voter-registered")
def write_voter_notice(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a unit's other people who votes for it in a session, and who registered that."""
    state = _build_agenda(turn, load_session(turn.session, turn.me, params["about"]))
    unit = next((unit for unit in state.units if unit.unit_id == params["unit"]), None)
    registrar = name_person(turn.session, params["by"])
    return view.render_voter_notice(state, unit, registrar, turn.t) if unit else None


on.letter("voter-named")(partial(_write_voter_change, votes=True))
on.letter("voter-released")(partial(_write_voter_change, votes=False))
