"""Say who chairs a meeting."""

from datetime import datetime

from sqlmodel import Session

from models.meetings.actions.rollcall import (
    begin_stay,
    find_check_in_window,
    lock_called_meeting,
    note_stay,
    strike_stay,
)
from models.meetings.queries.chair import (
    CHAIR_NAMED,
    ChairNaming,
    can_add_unit_of_chair,
    find_last_naming,
)
from models.meetings.queries.rollcall import list_stays
from models.meetings.refusals import MeetingEnded, NotInvited
from models.meetings.rules import NAME_LIMIT, is_among_guests, split_guest_names
from models.meetings.tables import Invitee, Meeting, Presence
from models.people.access import Actor, Right
from models.shared.text import clean_line


def name_chair(
    session: Session, me: Actor, meeting_id: int, unit_id: int, name: str, now: datetime
) -> None:
    """Say who chairs or has chaired a meeting, and put that person on its attendance list.

    A title may follow the name, after a comma.

    Who: the head or the secretary. When: roll has been called; after the closing, only for a unit
    that attended. A correction takes off the list whoever only the earlier answer had put on it.
    Repeating it changes nothing. Refuses: NotForYou, NotYourCluster, MeetingNotCalled,
    MeetingCancelled, RollNotOpened, NotInvited, MeetingEnded, NothingTyped, TextTooLong.
    """
    meeting = lock_called_meeting(session, me, meeting_id, Right.PREPARE)
    titled = clean_line(name, NAME_LIMIT)
    name, _, title = map(str.strip, titled.partition(","))
    stays = list_stays(session, meeting_id)
    stay = _ensure_stay(session, me, meeting, unit_id, name, now)
    first = stay.name.partition(";")[0]
    if stay.is_chair and (first == titled if title else is_among_guests(name, first)):
        return

    is_unit_listed = stay in stays
    corrected = next((other for other in stays if other.is_chair), None)
    if corrected and (naming := find_last_naming(session, meeting_id)):
        _withdraw_naming(corrected, naming)
        is_left_over = not (naming.was_unit_listed or corrected.name)
        if is_left_over and corrected is stay:
            is_unit_listed = False
        elif is_left_over:
            strike_stay(session, me, meeting, corrected, now)

    guests = split_guest_names(stay.name)
    listed = next((guest for guest in guests if is_among_guests(name, guest)), name)
    others = [guest for guest in guests if guest != listed]
    names = clean_line("; ".join((titled if title else listed, *others)), NAME_LIMIT)
    listed_before = stay.name if is_unit_listed else None
    note_stay(session, me, meeting, stay, CHAIR_NAMED, now, old=listed_before, new=names)
    stay.name = names
    stay.is_chair = True


def _withdraw_naming(stay: Presence, naming: ChairNaming) -> None:
    """Take the chair from a stay, and the named person too unless she was listed before."""
    stay.is_chair = False
    if not naming.was_person_listed:
        guests = split_guest_names(stay.name)
        stay.name = "; ".join(guest for guest in guests if not is_among_guests(naming.name, guest))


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
    if meeting.closed_at and not can_add_unit_of_chair(session, meeting, unit_id):
        raise MeetingEnded(meeting.closed_at)

    noted = begin_stay(session, me, meeting, unit_id, 0, name, now, own=False)
    stay = session.get_one(Presence, noted.presence_id)
    # Whoever has chaired was there from the start, although nobody ticked her in.
    stay.came_at = max(opened_at, min(other.came_at for other in list_stays(session, meeting.id)))
    return stay
