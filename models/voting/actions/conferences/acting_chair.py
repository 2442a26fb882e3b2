"""The deputy chairs a meeting that the head's unit has not begun, until the head takes over."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.actions.meeting import invalidate_meeting_screens, log_meeting_change
from models.meetings.actions.rollcall import (
    check_in,
    lock_ongoing_meeting,
    mark_unit_present,
    name_guest,
    open_roll,
)
from models.meetings.queries.chair import CHAIR_TAKEN, CHAIR_TAKEN_BACK, is_chair_vacant
from models.meetings.queries.rollcall import list_stays
from models.meetings.refusals import ChairNotVacant
from models.meetings.rules import compute_roll_call_end, is_among_guests
from models.meetings.tables import Meeting, is_after_last_day
from models.people import access
from models.people.access import Actor, Right
from models.people.outbox import enqueue_letters
from models.people.queries.members import list_joined_people, list_office_people
from models.shared.dates import get_local_date
from models.shared.refusals import UnknownButton
from models.voting.tables import HandCheck, Motion, MotionState, ReviewSession


def take_chair(session: Session, me: Actor, meeting_id: int, now: datetime) -> None:
    """Begin a meeting in the head's place, and give the deputy's unit the rights of its chair.

    Who: the deputy. When: the meeting was called, its time has come, and nobody has begun it. Does:
    opens the roll call, notes the actor as present, and tells the head. Repeating it changes
    nothing. Refuses: NotForYou, ChairNotVacant, NotInvited, and what `lock_ongoing_meeting` does.
    """
    meeting = lock_ongoing_meeting(session, me, meeting_id, Right.TAKE_CHAIR)
    unit_id = access.require_right(me, meeting.cluster_id, Right.TAKE_CHAIR).unit_id or 0
    if meeting.acting_unit_id == unit_id:
        return
    if not is_chair_vacant(meeting, now):
        raise ChairNotVacant

    today = get_local_date(now)
    heads = {*list_office_people(session, meeting.cluster_id, today, year=meeting.year)} - {
        me.person_id
    }
    meeting.acting_unit_id = unit_id
    meeting.acting_until = get_local_date(compute_roll_call_end(meeting.starts_at, meeting.ends_at))
    log_meeting_change(session, me, meeting, CHAIR_TAKEN, now, unit_id=unit_id)
    key = f"{meeting_id}:{meeting.time_version}"
    enqueue_letters(session, now, "chair-taken", key, heads, meeting=meeting_id)

    chair = access.reload_rights(session, me, today)
    open_roll(session, chair, meeting_id, None, now)
    check_in(session, chair, meeting_id, unit_id, 0, now)


def take_chair_back(session: Session, me: Actor, meeting_id: int, now: datetime) -> None:
    """Take the chair over from the deputy, whose rights end at once.

    Who: the head. Does: notes the actor as present, and tells the deputy. Without a deputy in the
    chair, nothing changes. Refuses: NotForYou, NotInvited, UnknownButton after the meeting's last
    day, and what `lock_ongoing_meeting` does.
    """
    meeting = lock_ongoing_meeting(session, me, meeting_id, Right.MANAGE)
    deputy_id = meeting.acting_unit_id
    if deputy_id is None:
        return
    if is_after_last_day(meeting, now):
        raise UnknownButton

    meeting.acting_unit_id = None
    meeting.acting_until = None
    log_meeting_change(session, me, meeting, CHAIR_TAKEN_BACK, now, old=deputy_id)
    for stay in list_stays(session, meeting_id):
        stay.is_chair = False
    _note_arrival(session, me, meeting, now)
    _take_over_counts(session, me, meeting_id)

    deputies = list_joined_people(
        session, meeting.cluster_id, get_local_date(now), unit_id=deputy_id
    )
    readers = {*deputies} - {me.person_id}
    key = f"{meeting_id}:{meeting.time_version}"
    enqueue_letters(session, now, "chair-taken-back", key, readers, meeting=meeting_id)
    invalidate_meeting_screens(session, me, meeting)


def _note_arrival(session: Session, me: Actor, meeting: Meeting, now: datetime) -> None:
    """Put the head on the attendance list, beside whoever has come for her unit."""
    unit_id = access.require_right(me, meeting.cluster_id, Right.MANAGE, meeting.year).unit_id or 0
    earlier = sum(stay.unit_id == unit_id for stay in list_stays(session, meeting.id))
    stay = mark_unit_present(session, me, meeting.id, unit_id, earlier, now)
    if not is_among_guests(me.name, stay.name):
        name_guest(session, me, meeting.id, stay.presence_id, me.name, now, more=not stay.new)


def _take_over_counts(session: Session, me: Actor, meeting_id: int) -> None:
    """Become the asker of each count that waits for a witness, since it is made in her name."""
    waiting = (
        select(HandCheck)
        .join(Motion, col(Motion.id) == HandCheck.motion_id)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(ReviewSession.meeting_id == meeting_id, Motion.state == MotionState.OPEN)
        .where(col(HandCheck.asked_by).is_not(None))
    )
    for check in session.exec(waiting).all():
        check.asked_by = me.person_id
