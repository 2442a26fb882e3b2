"""The days of the year that a period scores, and until when its sheets are usually due."""

from calendar import monthrange
from datetime import date, datetime, timedelta

from models.shared.days import days_between, end_of_day, working_day_from

_DAYS_TO_SCORE = {"Q": 10, "T": 5}
"""After a quarter, and after a month."""
A_WEEK = timedelta(days=7)


def span(code: str, year: int) -> tuple[date, date]:
    """First and last day: of a quarter (Q1), a month (T1), the first half (SK6), the year (TK).

    A week has none: schools count theirs from the day on which they begin.
    """
    number = int(code[1:]) if code[1:].isdigit() else 0
    if code == "SK6":
        first, last = 1, 6
    elif not number:
        first, last = 1, 12
    else:
        months = 3 if code.startswith("Q") else 1
        first, last = (number - 1) * months + 1, number * months
    return date(year, first, 1), date(year, last, monthrange(year, last)[1])


def usual_due(code: str, year: int) -> datetime:
    """Some days after a quarter or a month: its results are known, and the next is young."""
    after = timedelta(days=_DAYS_TO_SCORE.get(code[:1], 0))
    return end_of_day(working_day_from(span(code, year)[1] + after))


def end_of_week(today: date) -> datetime:
    """The last moment of the week of `today`; on its last day, of the next one."""
    return end_of_day(today + timedelta(days=6 - today.weekday() or 7))


REMINDED_FROM = 7
"""So many days before the deadline, reminding by hand becomes the head's obvious step."""


def is_time_to_remind(opened_at: datetime | None, due_at: datetime, now: datetime) -> bool:
    """Return whether the deadline is near, and the units were not told of it this very day."""
    is_fresh = opened_at is not None and days_between(opened_at, now) == 0
    return days_between(now, due_at) <= REMINDED_FROM and not is_fresh
