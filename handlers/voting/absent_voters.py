"""Before a vote opens, the chair settles who votes for a unit whose voter is not in the room."""

from dataclasses import replace

from handlers import on
from handlers.people.consent import request_consent
from handlers.screen import Screen
from handlers.turn import Turn
from handlers.voting import absent_voters_view as view
from handlers.voting.conference.screen import show_chair_screen
from handlers.voting.opening import preview_motions_to_open
from models.people.access import Right
from models.people.refusals import ConsentNeeded
from models.voting.actions.agenda import appoint, ensure_session
from models.voting.queries.absent_voters import AbsentVoter, list_absent_voters
from models.voting.queries.motion import map_meeting_voters
from models.year.actions.rollcall import meeting_going_on, name_guest
from models.year.queries.meeting import meeting_for
from models.year.rules.meeting import is_among_guests


def _find_absent_voter(turn: Turn, meeting_id: int, unit_id: int) -> AbsentVoter | None:
    meeting = meeting_for(turn.session, turn.me, meeting_id, Right.RUN)
    voters = map_meeting_voters(turn.session, meeting, turn.now)
    absent = list_absent_voters(turn.session, turn.me, meeting, voters, turn.now)
    return next((each for each in absent if each.unit_id == unit_id), None)


def _go_back(turn: Turn, meeting_id: int) -> Screen:
    """Return to the warning before an opening, if the chair came from one."""
    if "opening" in turn.kept:
        return preview_motions_to_open(turn, turn.kept["opening"])
    return show_chair_screen(turn, meeting_id)


@on.show("absent.show")
def show_absent_voter(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Show who is in the room for a unit, and the ways in which it can vote."""
    absent = _find_absent_voter(turn, meeting_id, unit_id)
    if absent is None:
        return _go_back(turn, meeting_id)
    cluster_id = meeting_for(turn.session, turn.me, meeting_id).cluster_id
    screen = view.render_absent_voter(absent, cluster_id, turn.kept.get("opening"), turn.t)
    return replace(screen, kept=turn.kept)


@on.act("absent.give")
def give_vote_to_attendee(turn: Turn, meeting_id: int, unit_id: int, person_id: int) -> Screen:
    """Register somebody who is in the room as the unit's voter."""
    meeting = meeting_going_on(turn.session, turn.me, meeting_id, Right.RUN)
    absent = _find_absent_voter(turn, meeting_id, unit_id)
    if absent is None or absent.is_kept or person_id not in absent.attendees:
        return _go_back(turn, meeting_id)
    session_id = ensure_session(turn.session, turn.me, meeting, meeting.title, turn.now)
    try:
        appoint(turn.session, turn.me, session_id, unit_id, person_id, turn.now)
    except ConsentNeeded as needed:
        return request_consent(turn, needed)
    name = absent.attendees[person_id]
    if not is_among_guests(name, absent.guests):
        name_guest(turn.session, turn.me, meeting_id, absent.stay_id, name, turn.now, more=True)
    notice = turn.t("✅ Comrade %(name)s votes for %(unit)s.", name=name, unit=absent.unit_name)
    return _go_back(turn, meeting_id).with_notice(notice)


@on.act("absent.here")
def note_voter_as_present(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Add a unit's voter to those who attend for it."""
    absent = _find_absent_voter(turn, meeting_id, unit_id)
    if absent is not None and absent.voter_name:
        args = (meeting_id, absent.stay_id, absent.voter_name, turn.now)
        name_guest(turn.session, turn.me, *args, more=True)
    return _go_back(turn, meeting_id)
