"""Which head an emulation year belongs to, when the office changes hands around its end."""

from collections.abc import Iterable
from datetime import date
from typing import Protocol

from models.shared.years import YearKind

MONTHS_TO_FINISH = 6
"""How long after leaving office a head leads her year, if its review leaves nothing undone."""


class HasFirstAndLastDay(Protocol):
    """A term as head."""

    @property
    def from_on(self) -> date:
        """Its first day."""

    @property
    def to_on(self) -> date:
        """Its last day."""


def find_year_head[HeadTerm: HasFirstAndLastDay](
    terms: Iterable[HeadTerm], year: int, year_kind: YearKind
) -> HeadTerm | None:
    """Return the term of the head whose review a year is: the last before any successor's.

    The term may have ended earlier, since a head acts on until she is followed.
    """
    begun = [term for term in terms if term.from_on <= year_kind.get_last_day(year)]
    own = [x for x in begun if not is_successors_term(x.from_on, x.to_on, year, year_kind)]
    return max(own or begun, key=lambda term: term.from_on, default=None)


def is_successors_term(from_on: date, to_on: date, year: int, year_kind: YearKind) -> bool:
    """Tell whether a term as head is for the next year, even if it begins in this one.

    Who comes before the last quarter, or only for the year's rest, takes the year over.
    """
    is_late = from_on >= year_kind.get_closing_season(year)[0]
    return is_late and to_on > year_kind.compute_month_end(year + 1, 6)


def list_years_headed(from_on: date, to_on: date, year_kind: YearKind) -> range:
    """List a term's years. One that ends in the first quarter only ran on until the election."""
    last = year_kind.get_year(to_on)
    if to_on <= year_kind.get_closing_season(last - 1)[1]:
        last -= 1
    return range(year_kind.get_year(from_on), last + 1)


def has_time_to_finish(left_on: date, today: date) -> bool:
    """Tell whether a head's last day in office was at most `MONTHS_TO_FINISH` months ago."""
    months = 12 * (today.year - left_on.year) + today.month - left_on.month
    return months + (today.day > left_on.day) <= MONTHS_TO_FINISH
