"""Start a meeting now, whenever it was planned, and note many units as present at once."""

from collections.abc import Collection
from datetime import datetime, timedelta

from sqlmodel import Session

from models.meetings.actions.meeting import create_draft, log_meeting_change, require_chair
from models.meetings.actions.rollcall import (
    begin_stay,
    lock_ongoing_meeting,
    mark_unit_present,
    open_roll,
    strike_stay,
)
from models.meetings.queries.meeting import find_unfinished, list_invited_ids, load_meeting
from models.meetings.queries.meeting_year import choose_meeting_year
from models.meetings.queries.rollcall import list_stays, load_roll_call
from models.meetings.refusals import MeetingOfNobody
from models.meetings.rules import is_roll_time
from models.meetings.tables import MeetingKind
from models.people import access
from models.people.access import Actor, Right
from models.people.tables import Cluster
from models.shared.dates import get_local_date


def start_meeting(session: Session, me: Actor, meeting_id: int, now: datetime) -> None:
    """Open the roll call. A meeting that was planned for another time begins now instead.

    Who: the head. Does: the roll call's letter tells the units, also of a meeting that was never
    called. Once roll has been called, nothing changes. Refuses: MeetingOfNobody, and what
    `lock_ongoing_meeting` refuses.
    """
    meeting = load_meeting(session, me, meeting_id, Right.RUN, lock=True)
    if not list_invited_ids(session, meeting):
        raise MeetingOfNobody
    is_draft = meeting.called_at is None
    meeting.called_at = meeting.called_at or now
    lock_ongoing_meeting(session, me, meeting_id, Right.RUN)
    if load_roll_call(session, me, meeting_id, get_local_date(now)).opened_at is not None:
        return
    if is_draft or not is_roll_time(meeting.starts_at, meeting.ends_at, now):
        log_meeting_change(session, me, meeting, "started", now, old=meeting.starts_at.isoformat())
        for stay in list_stays(session, meeting_id):  # of a roll call before it was postponed
            strike_stay(session, me, meeting, stay, now)
        meeting.ends_at = meeting.ends_at and now + (meeting.ends_at - meeting.starts_at)
        meeting.starts_at = now
        meeting.answer_by = min(meeting.answer_by, now)
        meeting.roll_opened_at = None
        meeting.version += 1
    open_roll(session, me, meeting_id, None, now)


def start_unplanned(
    session: Session, me: Actor, cluster_id: int, kind: MeetingKind, title: str, now: datetime
) -> int:
    """Start a meeting of all member units now and return its id; an unfinished one is reused.

    Who: the head. Refuses: what `create_draft` and `start_meeting` refuse.
    """
    access.require_right(me, cluster_id, Right.RUN, access.get_year_to_finish(me, cluster_id))
    year = choose_meeting_year(session, cluster_id, kind, now)
    require_chair(me, cluster_id, kind, year)
    # Locked, so that two presses at one moment start one meeting.
    session.get(Cluster, cluster_id, with_for_update={"key_share": True})
    meeting_id = find_unfinished(session, cluster_id, kind, year, now)
    if meeting_id is None:
        ahead = now + timedelta(seconds=1)  # only a meeting that lies ahead can be prepared
        meeting_id = create_draft(session, me, cluster_id, kind, title, ahead, now, year)
    start_meeting(session, me, meeting_id, now)
    return meeting_id


def mark_all_units_present(session: Session, me: Actor, meeting_id: int, now: datetime) -> None:
    """Note every expected unit as present: not one that is excused or has left.

    Who: the head, who opens the roll call with it; after that the secretary too. Refuses: what
    `open_roll` and `mark_unit_present` refuse.
    """
    lock_ongoing_meeting(session, me, meeting_id, Right.REMIND)
    units = load_roll_call(session, me, meeting_id, get_local_date(now)).units
    expected = {unit.unit_id for unit in units if unit.is_expected}
    mark_units_present(session, me, meeting_id, expected, now)


def mark_units_present(
    session: Session, me: Actor, meeting_id: int, unit_ids: Collection[int], now: datetime
) -> None:
    """Note these invited units as present; one that is present already stays as it is.

    Who and refusals: as `mark_all_units_present`.
    """
    meeting = lock_ongoing_meeting(session, me, meeting_id, Right.REMIND)
    attendance = load_roll_call(session, me, meeting_id, get_local_date(now))
    if attendance.opened_at is None:
        open_roll(session, me, meeting_id, None, now)

    for unit in attendance.units:
        if unit.unit_id not in unit_ids:
            continue
        if unit.left_at_closing:
            names = unit.stays[-1].name
            begin_stay(session, me, meeting, unit.unit_id, len(unit.stays), names, now, own=False)
        else:
            mark_unit_present(session, me, meeting_id, unit.unit_id, len(unit.stays), now)
