"""A cluster's emulation year: its days, its usual dates and its names.

A year is numbered by the calendar year in which it begins, so school year 2026 is 2026–2027.
"""

import re
from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from enum import StrEnum
from functools import cache

_A_DAY = timedelta(days=1)
_AUGUST = 8


class YearKind(StrEnum):
    """When a cluster's year begins: on 1 January, or for schools on 1 August."""

    CALENDAR = "calendar"
    SCHOOL = "school"

    def get_year(self, day: date) -> int:
        """Return the year to which a day belongs."""
        return day.year if day >= self.get_first_day(day.year) else day.year - 1

    def get_first_day(self, year: int) -> date:
        """Return the day on which a year begins."""
        return date(year, _AUGUST if self is YearKind.SCHOOL else 1, 1)

    def get_last_day(self, year: int) -> date:
        """Return the day on which a year ends."""
        return self.get_first_day(year + 1) - _A_DAY

    def compute_span(self, year: int) -> tuple[date, date]:
        """Return a year's first and last day."""
        return self.get_first_day(year), self.get_last_day(year)

    def compute_month_end(self, year: int, number: int) -> date:
        """Return the last day of a year's nth month. The 13th is the next year's first."""
        years, month = divmod(self.get_first_day(year).month - 1 + number, 12)
        return date(year + years, month + 1, 1) - _A_DAY

    def get_closing_season(self, year: int) -> tuple[date, date]:
        """Return the days between which clusters close a year: a quarter either side of its end."""
        return self.compute_month_end(year, 9) + _A_DAY, self.compute_month_end(year, 15)

    def get_usual_day(self, step: str, year: int) -> date:
        """Return the default day of a `YearStep` in a year."""
        years_later, month, day = _USUAL_DAYS[self][step]
        return date(year + years_later, month, day)

    def format_number(self, year: int) -> str:
        """Return a year in figures: “2026” or “2026–2027”."""
        return f"{year}–{year + 1}" if self is YearKind.SCHOOL else str(year)

    def adapt_wording(self, message: str) -> str:
        """Put this kind's names for a year and its halves into a message that is not yet filled.

        Messages are written for calendar years. What users typed is filled in later, and stays.
        """
        return _use_school_terms(message) if self is YearKind.SCHOOL else message


def find_common_kind(kinds: Iterable[YearKind]) -> YearKind:
    """Return the kind in which to speak of several clusters: a school's only if all are schools."""
    return YearKind.SCHOOL if set(kinds) == {YearKind.SCHOOL} else YearKind.CALENDAR


_SCHOOL_TERMS = {
    "6 tháng đầu năm %(year)s": "học kỳ I năm học %(year)s",
    "6 tháng cuối năm %(year)s": "học kỳ II năm học %(year)s",
    "6 tháng năm %(year)s": "học kỳ I năm học %(year)s",
    "6 tháng đầu năm": "học kỳ I",
    "6 tháng cuối năm": "học kỳ II",
    "báo cáo 6 tháng": "báo cáo học kỳ I",
    "năm thi đua %(year)s": "năm học %(year)s",
    "năm %(year)s": "năm học %(year)s",
    "Năm %(year)s": "Năm học %(year)s",
    "NĂM %(year)s": "NĂM HỌC %(year)s",
    "Quý %(quarter)s/": "Quý %(quarter)s năm học ",
    "Tháng %(month)s/": "Tháng %(month)s năm học ",
    "Tuần %(week)s/": "Tuần %(week)s năm học ",
    "Quarter %(quarter)s/": "Quarter %(quarter)s of ",
    "Month %(month)s/": "Month %(month)s of ",
    "Week %(week)s/": "Week %(week)s of ",
    "the first half of": "the first term of",
    "the second half of": "the second term of",
    "the second half-year": "the second term",
    "six-month report": "first-term report",
    "Mid-year": "First-term",
    "At mid-year": "After the first term",
    "at mid-year": "after the first term",
    "mid-year": "first-term",
    "the year %(year)s": "the school year %(year)s",
    "Year %(year)s": "School year %(year)s",
}
"""What schools say for each term of the calendar year. Of two that fit, the earlier is taken."""
_CALENDAR_TERM = re.compile("|".join(map(re.escape, _SCHOOL_TERMS)))


@cache
def _use_school_terms(message: str) -> str:
    return _CALENDAR_TERM.sub(lambda term: _SCHOOL_TERMS[term[0]], message)


_USUAL_DAYS: Mapping[YearKind, Mapping[str, tuple[int, int, int]]] = {
    # From clusters' own news (2012-2026) and provinces' instructions.
    YearKind.CALENDAR: {
        "plan": (0, 2, 28),
        "signing": (0, 3, 15),
        "registration": (0, 3, 31),
        "mid_report": (0, 6, 15),
        "mid_review": (0, 7, 10),
        "guidance": (0, 10, 20),
        "year_report": (0, 11, 15),
        "appraisal": (0, 11, 25),
        "cross": (0, 11, 25),
        "preparatory": (0, 12, 10),
        "dossier": (0, 12, 20),
        "year_review": (1, 1, 15),
        "handover": (1, 1, 31),
    },
    # The signing and the closing conference are one cluster's; the rest are placed around them.
    YearKind.SCHOOL: {
        "plan": (0, 9, 30),
        "signing": (0, 10, 15),
        "registration": (0, 10, 31),
        "mid_report": (0, 12, 31),
        "mid_review": (1, 1, 15),
        "guidance": (1, 4, 10),
        "year_report": (1, 5, 8),
        "appraisal": (1, 5, 15),
        "cross": (1, 5, 15),
        "preparatory": (1, 5, 20),
        "dossier": (1, 5, 22),
        "year_review": (1, 5, 25),
        "handover": (1, 8, 31),
    },
}
"""For each step: the calendar years after the one that numbers the year, the month and the day."""
