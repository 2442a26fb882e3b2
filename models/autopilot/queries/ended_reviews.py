"""What the head is asked once a conference's day has passed."""

from datetime import datetime, timedelta

from sqlmodel import Session

from models.autopilot.queries.clusters import find_first_joining
from models.meetings.queries.past_meeting import Occasion
from models.scoring.tables import PeriodCode
from models.shared.dates import count_days_between
from models.voting.queries.write_up import find_write_up
from models.year.queries.calendar_state import YearCalendar
from models.year.queries.review_deadlines import REVIEW_OF

ASKED_WITHIN = timedelta(days=21)
"""Long enough to outlast Tết or an outage. Nobody is asked about an older conference."""


def is_outcome_unknown(
    session: Session, calendar: YearCalendar, code: PeriodCode, now: datetime
) -> bool:
    """Say whether a conference's day has lately passed, and only the head knows how it went."""
    conference = calendar.get_state(REVIEW_OF[code].conference)
    if calendar.awaits_date(code, now) or (conference.is_called_off and not conference.is_waived):
        return False

    is_recent = 0 < count_days_between(conference.at, now) <= ASKED_WITHIN.days
    if not (is_recent and calendar.reminds_of_reviews and calendar.has_ended(code, now)):
        return False

    joined_at = find_first_joining(session, calendar.cluster_id)
    if joined_at is not None and joined_at > conference.at:
        return False
    occasion = Occasion(calendar.cluster_id, REVIEW_OF[code].kind, calendar.year, 0)
    return not conference.is_settled and find_write_up(session, occasion) is None
