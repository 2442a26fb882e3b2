"""What every member may know of a meeting that has been called."""

from dataclasses import dataclass
from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.tables import Invitee, Meeting
from models.people.queries.members import list_member_units
from models.shared.dates import get_local_date


@dataclass(frozen=True, slots=True)
class MeetingNotice:
    """A meeting's time and place."""

    meeting_id: int
    title: str
    starts_at: datetime
    place: str
    answer_by: datetime
    is_cancelled: bool
    only_units: tuple[str, ...]
    """The short names of the invited units; empty if all are invited."""


def load_meeting_notice(session: Session, meeting_id: int) -> MeetingNotice:
    """Load the notice of a meeting."""
    meeting = session.get_one(Meeting, meeting_id)
    invited = set(session.exec(select(Invitee.unit_id).where(Invitee.meeting_id == meeting_id)))
    members = list_member_units(session, meeting.cluster_id, get_local_date(meeting.starts_at))
    names = tuple(unit.short_name for unit in members if unit.unit_id in invited)
    return MeetingNotice(
        meeting_id=meeting.id,
        title=meeting.title,
        starts_at=meeting.starts_at,
        place=meeting.place,
        answer_by=meeting.answer_by,
        is_cancelled=meeting.cancelled_at is not None,
        only_units=names if len(names) < len(members) else (),
    )


def list_coming_meetings(session: Session, cluster_id: int, now: datetime) -> list[MeetingNotice]:
    """List the notices of the meetings that are called and have not begun, the next one first."""
    coming = session.exec(
        select(Meeting.id)
        .where(Meeting.cluster_id == cluster_id, Meeting.starts_at > now)
        .where(col(Meeting.called_at).is_not(None), col(Meeting.cancelled_at).is_(None))
        .order_by(col(Meeting.starts_at))
    ).all()
    return [load_meeting_notice(session, meeting_id) for meeting_id in coming]
