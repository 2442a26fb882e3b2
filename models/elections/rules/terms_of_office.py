"""Terms of office (*nhiệm kỳ*): the usual one, and the limits of any other."""

from datetime import date, timedelta

from models.elections.refusals import TermDays
from models.shared.years import YearKind

MONTHS_AT_MOST = 15


LONGEST = timedelta(days=457)
"""The longest term: a year, plus the rest of this one for a unit that takes office at once."""


AHEAD = timedelta(days=366)
"""How far in the future a term may begin."""


LEEWAY = timedelta(days=31)
"""By how much the head alone may postpone or shorten an elected term."""


def compute_usual_term(year: int, today: date, year_kind: YearKind) -> tuple[date, date]:
    """Return the first and last day of the term that follows an emulation year.

    Clusters elect for one year, in rotation, at the year-end review. If the next year has begun
    by then, the term begins the next day.
    """
    first, last = year_kind.compute_span(year + 1)
    return max(first, today + timedelta(days=1)), last


def is_term_due(year: int, elected_on: date, today: date, year_kind: YearKind) -> bool:
    """Tell whether an election of this emulation year can wait no longer for its term.

    It stays due while that term could begin, because the last head would otherwise act on.
    """
    due_on = max(year_kind.get_last_day(year), elected_on + timedelta(days=1))
    return due_on <= today < year_kind.get_last_day(year + 1)


def check_term(from_on: date, to_on: date, today: date) -> None:
    """Raise TermDays unless the term begins after today and within a year, and fits LONGEST."""
    first = today + timedelta(days=1)
    if not first <= from_on <= to_on:
        raise TermDays(first, MONTHS_AT_MOST)
    if to_on - from_on >= LONGEST or from_on - today > AHEAD:
        raise TermDays(first, MONTHS_AT_MOST)


def is_curtailed(days: tuple[date, date], usual: tuple[date, date]) -> bool:
    """Tell whether a term begins much later than the usual one, or is much shorter."""
    (first, last) = days
    (usual_first, usual_last) = usual
    return first > usual_first + LEEWAY or last - first < usual_last - usual_first - LEEWAY
