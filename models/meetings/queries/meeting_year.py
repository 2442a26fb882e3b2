"""The year that a new meeting is given."""

from datetime import datetime

from sqlmodel import Session

from models.meetings.tables import MeetingKind
from models.people.queries.year_kind import load_year_kind
from models.shared.dates import get_local_date
from models.year.queries.current_review import find_year_to_close, find_year_to_plan


def choose_meeting_year(
    session: Session, cluster_id: int, kind: MeetingKind, starts_at: datetime
) -> int:
    """Return the year that a meeting would close or launch; for any other, the year of its day."""
    day = get_local_date(starts_at)
    if kind in (MeetingKind.PREPARATORY, MeetingKind.YEAR_END):
        return find_year_to_close(session, cluster_id, day)
    if kind is MeetingKind.SIGNING:
        return find_year_to_plan(session, cluster_id, day)
    return load_year_kind(session, cluster_id).get_year(day)
