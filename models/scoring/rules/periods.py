"""The usual deadline of a period, and when to remind of it."""

from datetime import date, datetime, timedelta

from models.shared.dates import compute_day_end, count_days_between, find_working_day_from
from models.shared.grammar.period_days import find_period_days
from models.shared.years import YearKind

_DAYS_TO_SCORE = {"Q": 10, "T": 5}
"""The usual number of days for self-scoring after a quarter and after a month."""
A_WEEK = timedelta(days=7)


def compute_usual_deadline(
    code: str, year: int, year_kind: YearKind = YearKind.CALENDAR
) -> datetime:
    """Return the usual deadline: a few days after a quarter or month, when results are known."""
    after = timedelta(days=_DAYS_TO_SCORE.get(code[:1], 0))
    return compute_day_end(
        find_working_day_from(find_period_days(code, year, year_kind)[1] + after)
    )


def compute_week_end(today: date) -> datetime:
    """Return the last moment of this week, or of next week if today is Sunday."""
    return compute_day_end(today + timedelta(days=6 - today.weekday() or 7))


REMINDED_FROM = 7
"""From this many days before the deadline, reminding becomes the head's suggested step."""


def is_time_to_remind(opened_at: datetime | None, due_at: datetime, now: datetime) -> bool:
    """Return whether the deadline is near and the period was not opened today."""
    is_fresh = opened_at is not None and count_days_between(opened_at, now) == 0
    return count_days_between(now, due_at) <= REMINDED_FROM and not is_fresh
