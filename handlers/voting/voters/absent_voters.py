"""Before a vote opens, the chair settles who votes for a unit whose voter is not in the room."""

from dataclasses import replace

from handlers.people.consent_summary import name_approvers
from handlers.toolkit import on
from handlers.toolkit.navigation import back_button
from handlers.toolkit.screen import Button, Screen
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.chair_view import show_chair_screen
from handlers.voting.open_votes.opening import preview_motions_to_open
from handlers.voting.opening_preview import absent_voters_view as view
from handlers.voting.opening_preview.latecomers_view import list_latecomer_rows
from handlers.voting.preparing.quick_vote import ask_question
from models.meetings.actions.rollcall import lock_ongoing_meeting, name_guest
from models.meetings.queries.meeting import load_meeting
from models.meetings.rules import is_among_guests
from models.people.access import Right
from models.people.queries.consent import list_waiting
from models.people.rules.consent import ConsentKind
from models.people.tables import ConsentRequest
from models.shared.topic_names import make_cluster_topic
from models.voting.actions.agenda import appoint_proxy, ensure_session
from models.voting.queries.conferences.absent_voters import AbsentVoter, list_absent_voters
from models.voting.queries.motion import list_session_motions, map_meeting_voters
from models.voting.queries.preparing.agenda import find_meeting_session
from models.voting.queries.rolls.latecomers import list_latecomers
from models.voting.tables import MotionState


def _find_absent_voter(turn: Turn, meeting_id: int, unit_id: int) -> AbsentVoter | None:
    meeting = load_meeting(turn.session, turn.me, meeting_id, Right.RUN)
    voters = map_meeting_voters(turn.session, meeting, turn.now)
    absent = list_absent_voters(
        turn.session, turn.me, meeting, voters, turn.now, with_voterless=True
    )
    return next((unit for unit in absent if unit.unit_id == unit_id), None)


def _go_back(turn: Turn, meeting_id: int) -> Screen:
    """Return to the opening or the quick vote that warned the chair, or else to her screen."""
    if "opening" in turn.kept:
        return preview_motions_to_open(turn, turn.kept["opening"])
    if "quick_minutes" in turn.kept:
        return ask_question(turn, turn.kept["quick"][0], turn.kept["quick_minutes"])
    return show_chair_screen(turn, meeting_id)


def make_back_button(turn: Turn, meeting_id: int) -> Button:
    """Make the button that returns to where the chair was warned of an absent voter."""
    t = turn.t
    kept = turn.kept
    if "opening" in kept:
        return back_button(t, "voting.open", kept["opening"])
    if "quick_minutes" in kept:
        return back_button(t, "quick.new", kept["quick"][0], kept["quick_minutes"])
    return back_button(t, "chair.show", meeting_id)


@on.show("absent.show")
def show_absent_voter(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Show who is in the room for a unit, and the ways in which it can vote."""
    absent = _find_absent_voter(turn, meeting_id, unit_id)
    if absent is None:
        return _go_back(turn, meeting_id)
    session = turn.session
    t = turn.t
    cluster_id = load_meeting(session, turn.me, meeting_id).cluster_id
    back = make_back_button(turn, meeting_id)
    review = find_meeting_session(session, meeting_id)
    motions = list_session_motions(session, review.id) if review else ()
    request = _find_request_to_join(turn, cluster_id, unit_id)
    if request and not absent.attendees:
        approvers = name_approvers(session, request, turn.today, t)
        screen = view.render_waiting_attendee(absent, approvers, back, t)
    elif absent.attendees and any(motion.state is MotionState.OPEN for motion in motions):
        latecomers = list_latecomers(session, turn.me, cluster_id, turn.now)
        rows = list_latecomer_rows([x for x in latecomers if x.unit_id == unit_id], t)
        screen = view.render_late_attendee(absent, rows, back, t)
    else:
        screen = view.render_absent_voter(absent, back, t)
    return replace(screen, kept=turn.kept, topic=make_cluster_topic(cluster_id))


def _find_request_to_join(turn: Turn, cluster_id: int, unit_id: int) -> ConsentRequest | None:
    requests = reversed(list_waiting(turn.session, cluster_id, turn.now))
    return next((x for x in requests if x.kind is ConsentKind.TAKE and unit_id in x.units), None)


@on.act("absent.give")
def give_vote_to_attendee(turn: Turn, meeting_id: int, unit_id: int, person_id: int) -> Screen:
    """Register somebody who is in the room as the unit's voter."""
    meeting = lock_ongoing_meeting(turn.session, turn.me, meeting_id, Right.RUN)
    absent = _find_absent_voter(turn, meeting_id, unit_id)
    if absent is None or absent.is_kept or person_id not in absent.attendees:
        return _go_back(turn, meeting_id)
    session_id = ensure_session(turn.session, turn.me, meeting, meeting.title, turn.now)
    appoint_proxy(turn.session, turn.me, session_id, unit_id, person_id, turn.now)
    name = absent.attendees[person_id]
    if not is_among_guests(name, absent.guests):
        name_guest(turn.session, turn.me, meeting_id, absent.stay_id, name, turn.now, more=True)
    notice = turn.t(
        "✅ %(name)s will vote on behalf of %(unit)s.", name=name, unit=absent.unit_name
    )
    return _go_back(turn, meeting_id).with_notice(notice)


@on.act("absent.here")
def note_voter_as_present(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Add a unit's voter to those who attend for it."""
    absent = _find_absent_voter(turn, meeting_id, unit_id)
    if absent is not None and absent.voter_name:
        name_guest(
            turn.session,
            turn.me,
            meeting_id,
            absent.stay_id,
            absent.voter_name,
            turn.now,
            more=True,
        )
    return _go_back(turn, meeting_id)
