"""Which head an emulation year belongs to, when the office changes hands around its end."""

from datetime import date, timedelta

MONTHS_TO_FINISH = 6


def is_successors_term(from_on: date, to_on: date, year: int) -> bool:
    """Tell whether a term as head is for the next year, even if it begins in this one.

    Who comes before the last quarter, or only for the year's rest, takes the year over.
    """
    return from_on >= date(year, 10, 1) and to_on > date(year + 1, 6, 30)


def list_years_headed(from_on: date, to_on: date) -> range:
    """List a term's years. One that ends in the first quarter only ran on until the election."""
    return range(from_on.year, to_on.year + (to_on > date(to_on.year, 3, 31)))


def find_year_to_finish(
    from_on: date, to_on: date, next_to_on: date, handed_over: int | None, today: date
) -> int | None:
    """Return the year that a head still leads after her term, if there is one.

    `next_to_on` ends the following term. `handed_over` is the last year that she has handed over.
    """
    year = max(list_years_headed(from_on, to_on), default=None)
    months = 12 * (today.year - to_on.year) + today.month - to_on.month + (today.day > to_on.day)
    if year is None or year == handed_over or months > MONTHS_TO_FINISH:
        return None
    return year if is_successors_term(to_on + timedelta(days=1), next_to_on, year) else None
