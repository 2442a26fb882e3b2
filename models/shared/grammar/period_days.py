"""The days that a scoring period covers."""

from calendar import monthrange
from datetime import date, datetime

from models.shared.dates import get_local_date
from models.shared.years import YearKind


def find_period_days(code: str, year: int, year_kind: YearKind) -> tuple[date, date]:
    """Return the first and last day of a quarter (Q1), month (T1), half (SK6) or year (TK).

    Quarters and months are the calendar's, and belong to the year in which they end. Not for weeks,
    which have no dates: schools count them from the start of their own year.
    """
    if code == "SK6":
        return year_kind.get_first_day(year), year_kind.compute_month_end(year, 6)
    if not code[1:].isdigit():
        return year_kind.compute_span(year)

    months = 3 if code.startswith("Q") else 1
    last = int(code[1:]) * months
    if date(year, last, 1) < year_kind.get_first_day(year):
        year += 1
    return date(year, last - months + 1, 1), date(year, last, monthrange(year, last)[1])


def find_last_day(code: str, year: int, year_kind: YearKind, due_at: datetime) -> date:
    """Return the last day of any period. A week has no dates, and ends when its sheets are due."""
    if code.startswith("W"):
        return get_local_date(due_at)
    return find_period_days(code, year, year_kind)[1]
