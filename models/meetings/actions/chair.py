"""Say who chairs a meeting."""

from datetime import datetime

from sqlmodel import Session

from models.meetings.actions.rollcall import (
    begin_stay,
    find_check_in_window,
    list_stays,
    lock_called_meeting,
    note_stay,
)
from models.meetings.queries.chair import CHAIR_NAMED
from models.meetings.refusals import MeetingEnded, NotInvited
from models.meetings.rules import NAME_LIMIT, is_among_guests, split_guest_names
from models.meetings.tables import Invitee, Meeting, Presence
from models.people.access import Actor, Right
from models.shared.text import one_line


def name_chair(
    session: Session, me: Actor, meeting_id: int, unit_id: int, name: str, now: datetime
) -> None:
    """Say who chairs or has chaired a meeting, and put that person on its attendance list.

    Who: the head or the secretary. When: roll has been called; after the closing, only for a unit
    that attended. Repeating it changes nothing. Refuses: NotForYou, NotYourCluster,
    MeetingNotCalled, MeetingCancelled, RollNotOpened, NotInvited, MeetingEnded, NothingTyped,
    TextTooLong.
    """
    meeting = lock_called_meeting(session, me, meeting_id, Right.PREPARE)
    name = one_line(name, NAME_LIMIT)
    stay = _ensure_stay(session, me, meeting, unit_id, name, now)

    guests = split_guest_names(stay.name)
    own = next((guest for guest in guests if is_among_guests(name, guest)), name)
    names = one_line("; ".join(dict.fromkeys((own, *guests))), NAME_LIMIT)
    if stay.is_chair and stay.name == names:
        return

    for other in list_stays(session, meeting_id):
        other.is_chair = other is stay
    note_stay(session, me, meeting, stay, CHAIR_NAMED, now, old=stay.name, new=names)
    stay.name = names


def _ensure_stay(
    session: Session, me: Actor, meeting: Meeting, unit_id: int, name: str, now: datetime
) -> Presence:
    """Return the unit's stay that names this person, else its last; begin one if it has none."""
    opened_at, _ = find_check_in_window(meeting)
    if session.get(Invitee, (meeting.id, unit_id)) is None:
        raise NotInvited

    stays = [stay for stay in list_stays(session, meeting.id) if stay.unit_id == unit_id]
    if stays:
        return next((stay for stay in stays if is_among_guests(name, stay.name)), stays[-1])
    if meeting.closed_at is not None:
        raise MeetingEnded(meeting.closed_at)

    noted = begin_stay(session, me, meeting, unit_id, 0, name, now, own=False)
    stay = session.get_one(Presence, noted.presence_id)
    # Whoever has chaired was there from the start, although nobody ticked her in.
    stay.came_at = max(opened_at, min(other.came_at for other in list_stays(session, meeting.id)))
    return stay
