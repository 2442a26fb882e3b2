"""Record the day and the roll of a meeting that was held without the bot."""

from collections.abc import Collection
from datetime import datetime

from sqlmodel import Session

from models.meetings.actions.meeting import add_meeting, log_meeting_change
from models.meetings.actions.rollcall import (
    lock_ongoing_meeting,
    mark_units_present,
    strike_stay,
    strike_stays,
)
from models.meetings.queries.meeting import list_invited_ids
from models.meetings.queries.past_meeting import (
    Occasion,
    find_meeting_to_write_up,
    find_occasion_meeting,
)
from models.meetings.queries.rollcall import list_stays
from models.meetings.rules import MeetingField, clean_meeting_text
from models.meetings.tables import Meeting, has_current_roll
from models.people.access import Actor, Right
from models.people.tables import Cluster
from models.shared.audit_verbs import ROLL_OPENED


def lock_past_meeting(session: Session, me: Actor, occasion: Occasion) -> Meeting | None:
    """Lock and return an occasion's meeting; None if none was ever prepared.

    Who: the head. Refuses: what `find_meeting_to_write_up` refuses.
    """
    find_meeting_to_write_up(session, me, occasion)
    return lock_occasion(session, occasion)


def lock_occasion(session: Session, occasion: Occasion) -> Meeting | None:
    """Lock and return an occasion's meeting, or its cluster if it has none. Checks no right."""
    meeting = find_occasion_meeting(session, occasion)
    if meeting is None:  # locked, so that two presses at one moment create one meeting
        session.get(Cluster, occasion.cluster_id, with_for_update={"key_share": True})
        meeting = find_occasion_meeting(session, occasion)
    if meeting is not None:
        session.flush()  # the refresh would drop the caller's changes
        session.refresh(meeting, with_for_update=True)
    return meeting


def open_past_roll(
    session: Session,
    me: Actor,
    occasion: Occasion,
    title: str,
    held_at: datetime,
    place: str,
    now: datetime,
) -> Meeting:
    """Mark a meeting as written up, with a roll on which nobody can check in; return it.

    Who: the head. Does: creates a meeting that was never called, and invites nobody. The roll
    carries the time of entry. One that was called in the hall stays, and so does its day.
    Refuses: what `lock_past_meeting` and `lock_ongoing_meeting` refuse.
    """
    meeting = lock_past_meeting(session, me, occasion)
    has_begun = meeting is not None and has_current_roll(meeting)
    if meeting is None:
        cluster_id, kind, year, _ = occasion
        meeting = add_meeting(session, me, cluster_id, kind, year, title, held_at, now)
    meeting.called_at = meeting.called_at or now
    lock_ongoing_meeting(session, me, meeting.id, Right.MANAGE)

    if not has_begun:
        _call_roll(session, me, meeting, held_at, now)
    meeting.roll_until = min(meeting.roll_until or now, now)
    meeting.is_held_on_paper = True
    if place:
        meeting.place = clean_meeting_text(MeetingField.PLACE, place)
    return meeting


def _call_roll(
    session: Session, me: Actor, meeting: Meeting, held_at: datetime, now: datetime
) -> None:
    for stay in list_stays(session, meeting.id):  # of a roll call before it was postponed
        strike_stay(session, me, meeting, stay, now)
    log_meeting_change(session, me, meeting, ROLL_OPENED, now, new=now.isoformat())
    meeting.roll_opened_at = now
    meeting.roll_until = now
    move_past_meeting(meeting, held_at)


def move_past_meeting(meeting: Meeting, held_at: datetime) -> None:
    """Give a written-up meeting the time at which it began. The caller has checked the right."""
    meeting.ends_at = meeting.ends_at and held_at + (meeting.ends_at - meeting.starts_at)
    meeting.starts_at = held_at
    meeting.answer_by = min(meeting.answer_by, held_at)
    meeting.roll_opened_at = max(meeting.roll_opened_at or held_at, held_at)


def reopen_past_meeting(
    session: Session, me: Actor, meeting: Meeting, stay_ids: Collection[int], now: datetime
) -> None:
    """Open a written-up meeting again without these stays. The caller has checked the right."""
    meeting.closed_at = None
    if stays := [stay for stay in list_stays(session, meeting.id) if stay.id in stay_ids]:
        strike_stays(session, me, meeting, stays, now)


def mark_others_present(
    session: Session, me: Actor, meeting: Meeting, absent: Collection[int], now: datetime
) -> None:
    """Note all invited units but these as present. Who and refusals: as `mark_unit_present`."""
    if present := [x for x in list_invited_ids(session, meeting) if x not in absent]:
        mark_units_present(session, me, meeting.id, present, now)
