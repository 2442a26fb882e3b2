"""A cluster's meetings: list, show, call and cancel them, and follow the units' answers."""

from dataclasses import replace
from datetime import datetime

from handlers.meetings import invitation_reply_view, reply_list_view
from handlers.meetings import meeting_view as view
from handlers.people.reminder_receipt import say_units_reminded
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.layout import Entry
from handlers.toolkit.layout_parts import list_warnings
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from handlers.year.review_deadlines_view import make_replan_button, warn_of_overrun
from models.autopilot.queries.ended_reviews import ASKED_WITHIN
from models.meetings.actions import meeting as act
from models.meetings.actions.invitation_reply import InvitationAnswer, answer_invitation
from models.meetings.queries.meeting import (
    InvitedUnit,
    MeetingState,
    build_meeting_state,
    find_next_repeatable_meeting,
    find_own_invitation,
    list_cluster_meetings,
    list_invited_units,
    load_meeting,
    lock_cancellable_meeting,
    lock_movable_meeting,
    may_in_meeting,
)
from models.meetings.queries.meeting_year import choose_meeting_year
from models.meetings.queries.past_meeting import (
    Occasion,
    find_passed_conference,
    find_planned_start,
)
from models.meetings.queries.rollcall import count_attending_units
from models.meetings.refusals import MeetingCancelled
from models.meetings.rules import MeetingField, clean_reason
from models.meetings.tables import Meeting, MeetingKind, Reply
from models.people import access
from models.people.access import Right, holds_right
from models.people.queries.members import list_member_units, list_reachable_people
from models.shared.refusals import UnknownButton
from models.voting.queries.conferences.substitutes import add_proxy
from models.voting.queries.preparing.agenda import is_linked
from models.year.queries.calendar import load_year_calendar
from models.year.queries.review_deadlines import REVIEW_OF, load_current_schedule
from models.year.queries.working_years import find_working_year
from models.year.rules.review_deadlines import propose_deadlines


@on.show("meeting.list")
def list_meetings(turn: Turn, cluster_id: int, page: PageNumber = 0) -> Screen:
    """List the cluster's meetings."""
    name = access.get_seat(turn.me, cluster_id).cluster_name
    is_head = holds_right(
        turn.me, cluster_id, Right.RUN, access.get_year_to_finish(turn.me, cluster_id)
    )
    meetings = list_cluster_meetings(turn.session, cluster_id, turn.now, runs=is_head)
    like = None
    if is_head:
        years = {
            kind: choose_meeting_year(turn.session, cluster_id, kind, turn.now)
            for kind in MeetingKind
        }
        like = find_next_repeatable_meeting(turn.session, cluster_id, years, turn.now)
    dated = _find_next_dated_meeting(turn, cluster_id) if is_head else None
    passed = _find_passed_plan(turn, cluster_id) if is_head else None
    return view.render_list(
        cluster_id,
        name,
        meetings,
        page,
        turn.now,
        turn.t,
        runs=is_head,
        like=like,
        dated=dated,
        passed=passed,
    )


def _find_passed_plan(turn: Turn, cluster_id: int) -> tuple[datetime, Occasion] | None:
    """Find the conference that only the calendar has, and whose chosen day has come."""
    occasion = find_passed_conference(turn.session, cluster_id, turn.now, ASKED_WITHIN)
    starts_at = find_planned_start(turn.session, occasion, turn.now) if occasion else None
    return (starts_at, occasion) if occasion and starts_at else None


def _find_next_dated_meeting(turn: Turn, cluster_id: int) -> tuple[datetime, MeetingKind] | None:
    year = find_working_year(turn.session, cluster_id, turn.today)
    calendar = load_year_calendar(turn.session, cluster_id, year, turn.now)
    starts = ((calendar.find_dated_start(kind, turn.now), kind) for kind in MeetingKind)
    return min(((at, kind) for at, kind in starts if at), default=None)


# -- one meeting ------------------------------------------------------------------------------


@on.show("meeting.show", has_papers=True)
def show_meeting(turn: Turn, meeting_id: int) -> Screen:
    """Show a draft, or a called meeting: office holders see its progress, others the invitation."""
    meeting = load_meeting(turn.session, turn.me, meeting_id)
    state = build_meeting_state(turn.session, meeting)
    invited = list_invitees(turn, meeting)
    if state.is_draft and state.is_cancelled:
        raise MeetingCancelled
    if state.is_draft:
        return view.render_draft(state, invited, turn.t)
    own = find_own_invitation(turn.me, meeting.cluster_id, invited)
    if not holds_right(turn.me, meeting.cluster_id, Right.SEE_BOARD, meeting.year):
        screen = invitation_reply_view.render_meeting(state, own, turn.now, turn.t, office=False)
        screen = replace(screen, route=pack("meeting.show", meeting_id))
    else:
        came = count_attending_units(turn.session, meeting_id)
        powers = _find_powers(turn, meeting)
        screen = view.render_called_meeting(
            state, invited, own, powers, turn.now, turn.t, came=came
        )
    if state.kind in view.AGREEMENT_OF:
        screen = view.add_agreement_button(screen, state, turn.t)
    has_votes = is_linked(turn.session, turn.me, meeting)
    return view.add_agenda_button(screen, meeting_id, turn.t) if has_votes else screen


def list_invitees(turn: Turn, meeting: Meeting) -> tuple[InvitedUnit, ...]:
    """Return the invited units with their answers."""
    return list_invited_units(turn.session, meeting, turn.today)


def _find_powers(turn: Turn, meeting: Meeting) -> view.Powers:
    return view.Powers(
        runs=holds_right(turn.me, meeting.cluster_id, Right.MANAGE, meeting.year),
        reminds=may_in_meeting(turn.me, meeting, Right.REMIND),
    )


def load_editable_meeting(turn: Turn, meeting_id: int) -> tuple[Meeting, MeetingState]:
    """Load a meeting that the person runs and that can still be changed."""
    meeting = lock_movable_meeting(turn.session, turn.me, meeting_id, turn.now)
    return meeting, build_meeting_state(turn.session, meeting)


# -- calling and cancelling -------------------------------------------------------------------


@on.show("meeting.preview")
def preview_invitation(turn: Turn, meeting_id: int) -> Screen:
    """Show the invitation that each unit would get, and who would get it."""
    meeting, state = load_editable_meeting(turn, meeting_id)
    invited = list_invitees(turn, meeting)
    unit_ids = frozenset(invitee.unit_id for invitee in invited)
    members = list_member_units(turn.session, meeting.cluster_id, turn.today)
    left_out = [unit.short_name for unit in members if unit.unit_id not in unit_ids]
    people = list_reachable_people(turn.session, meeting.cluster_id, unit_ids, turn.today)
    as_called = replace(state, answer_by=act.compute_answer_deadline(meeting, turn.now))
    warnings = list_overrun_warnings(turn, meeting, meeting.starts_at)
    return view.render_preview(as_called, invited, left_out, len(people), turn.t, warnings)


def list_overrun_warnings(
    turn: Turn, meeting: Meeting, starts_at: datetime, *, may_replan: bool = True
) -> tuple[Entry, ...]:
    """Warn of the deadlines that would end after the meeting begins, and lead to new ones."""
    code = next((code for code, review in REVIEW_OF.items() if review.kind is meeting.kind), None)
    if code is None:
        return ()
    schedule = load_current_schedule(turn.session, meeting.cluster_id, meeting.year, code)
    warning = warn_of_overrun(schedule.follow_meeting(starts_at, turn.now), starts_at, turn.t)
    if not (warning and may_replan and propose_deadlines(starts_at, turn.now)):
        to = pack("meeting.part", meeting.id, MeetingField.STARTS)
        return list_warnings([warning], turn.t("Another date"), to)
    replan = make_replan_button(meeting.cluster_id, code, starts_at, turn.t, meeting.year)
    return list_warnings([warning], replan.label, replan.to)


def call_and_attend(turn: Turn, meeting_id: int) -> None:
    """Call the meeting, once; the caller's own unit attends without being asked."""
    if act.call_meeting(turn.session, turn.me, meeting_id, turn.now):
        meeting = load_meeting(turn.session, turn.me, meeting_id)
        if find_own_invitation(turn.me, meeting.cluster_id, list_invitees(turn, meeting)):
            answer_invitation(
                turn.session,
                turn.me,
                meeting_id,
                InvitationAnswer(Reply.COMES),
                meeting.version,
                turn.now,
            )


@on.act("meeting.call")
def convene_meeting(turn: Turn, meeting_id: int) -> Screen:
    """Send the invitations, and show the meeting."""
    call_and_attend(turn, meeting_id)
    notice = turn.t("📨 The meeting has been called. Each unit is being sent its invitation.")
    return show_meeting(turn, meeting_id).with_notice(notice)


@on.show("meeting.cancel")
def ask_cancellation_reason(turn: Turn, meeting_id: int) -> Screen:
    """Ask why the meeting is cancelled."""
    meeting = lock_cancellable_meeting(turn.session, turn.me, meeting_id, turn.now)
    return view.ask_cancellation_reason(build_meeting_state(turn.session, meeting), turn.t)


@on.text("meeting.why", kind=ForOthers())
def read_cancellation_reason(turn: Turn, meeting_id: int) -> Screen:
    """Show the typed reason, and ask before cancelling."""
    return _confirm_with_reason(turn, meeting_id, clean_reason(turn.text))


@on.show("meeting.cancelling", holds=describe_kept_text("why"))
def confirm_cancellation(turn: Turn, meeting_id: int) -> Screen:
    """Show the confirmation again, with the reason that the screen stores."""
    return _confirm_with_reason(turn, meeting_id, clean_reason(turn.get_kept_text("why")))


def _confirm_with_reason(turn: Turn, meeting_id: int, reason_text: str) -> Screen:
    meeting, state = load_editable_meeting(turn, meeting_id)
    return view.confirm_cancellation(state, reason_text, len(list_invitees(turn, meeting)), turn.t)


@on.act("meeting.cancelled")
def cancel_meeting(turn: Turn, meeting_id: int) -> Screen:
    """Cancel the meeting with the reason on screen. A second press changes nothing."""
    act.cancel_meeting(turn.session, turn.me, meeting_id, turn.get_kept_text("why"), turn.now)
    notice = turn.t("🚫 The meeting has been cancelled. Everybody invited is being told.")
    return show_meeting(turn, meeting_id).with_notice(notice)


@on.show("meeting.drop")
def confirm_discard(turn: Turn, meeting_id: int) -> Screen:
    """Ask before discarding a draft."""
    _, state = load_editable_meeting(turn, meeting_id)
    return view.confirm_discard(state, turn.t)


@on.act("meeting.dropped")
def discard_draft(turn: Turn, meeting_id: int) -> Screen:
    """Discard a draft and return to the list."""
    act.discard_draft(turn.session, turn.me, meeting_id, turn.now)
    cluster_id = load_meeting(turn.session, turn.me, meeting_id).cluster_id
    name = access.get_seat(turn.me, cluster_id).cluster_name
    meetings = list_cluster_meetings(turn.session, cluster_id, turn.now, runs=True)
    screen = view.render_list(cluster_id, name, meetings, 0, turn.now, turn.t, runs=True)
    return screen.with_notice(turn.t("🗑 The draft has been discarded."))


# -- answers ----------------------------------------------------------------------------------


@on.show("meeting.answers")
def list_invitation_answers(turn: Turn, meeting_id: int, page: PageNumber = 0) -> Screen:
    """List the units' answers to the invitation."""
    meeting = load_meeting(turn.session, turn.me, meeting_id, Right.SEE_BOARD)
    state = build_meeting_state(turn.session, meeting)
    invited = list_invitees(turn, meeting)
    powers = _find_powers(turn, meeting)
    return reply_list_view.render_invitation_answers(
        state, invited, page, powers, turn.t, ahead=state.is_upcoming(turn.now)
    )


def _load_answer(turn: Turn, meeting_id: int, unit_id: int) -> tuple[MeetingState, InvitedUnit]:
    meeting = load_meeting(turn.session, turn.me, meeting_id, Right.SEE_BOARD)
    for invitee in list_invitees(turn, meeting):
        if invitee.unit_id == unit_id:
            return build_meeting_state(turn.session, meeting), add_proxy(
                turn.session, meeting, invitee, turn.now
            )
    raise UnknownButton


@on.show("meeting.reply")
def show_unit_answer(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Show one unit's answer in full."""
    state, invitee = _load_answer(turn, meeting_id, unit_id)
    may_invite = state.is_upcoming(turn.now) and holds_right(
        turn.me, state.cluster_id, Right.MANAGE, state.year
    )
    return reply_list_view.render_unit_answer(state, invitee, turn.t, may_invite=may_invite)


@on.show("meeting.proof", needs="file")
def send_authorisation(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Send the authorisation of a unit's substitute."""
    _, invitee = _load_answer(turn, meeting_id, unit_id)
    if not invitee.proof:
        raise UnknownButton
    screen = show_unit_answer(turn, meeting_id, unit_id)
    return screen.with_files(invitation_reply_view.make_proof_file(invitee))


@on.act("meeting.remind")
def remind_units(turn: Turn, meeting_id: int) -> Screen:
    """Remind the units that have not answered."""
    reminded = act.remind_units(turn.session, turn.me, meeting_id, turn.now)
    notice = say_units_reminded(turn, reminded, "invitation-reminder")
    return list_invitation_answers(turn, meeting_id).with_notice(notice)
