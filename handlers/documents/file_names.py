"""Name the files that we send by their kind, owner and period.

Heads get the same paper from many units and keep it for years. An uploaded file is recognised by
its content, never by its name.
"""

import re

from models.scoring.queries.period import PeriodState
from models.scoring.tables import PeriodCode
from models.shared.text import fold_text
from models.shared.years import YearKind
from models.year.queries.half_years import HalfYear

LONGEST = 40
"""The most letters of a file's name that name its owner."""


def build_file_name(what: str, whose: str, when: str, suffix: str) -> str:
    """Build a name that every file system takes: “bang-tu-cham-diem_cuc-hai-quan_2026.xlsx”."""
    return f"{'_'.join(filter(None, (what, _slugify(whose), when)))}.{suffix}"


def _slugify(name: str) -> str:
    """Strip a name's accents, and keep as many whole words as there is room for."""
    words = re.findall("[a-z0-9]+", fold_text(name))
    while len("-".join(words)) > LONGEST and len(words) > 1:
        words.pop()
    return "-".join(words)[:LONGEST]


def name_period_in_file(
    period: PeriodState | HalfYear, year_kind: YearKind = YearKind.CALENDAR
) -> str:
    """Name a period in a file name: “2026”, “6-thang-2026”, “quy-1-2026”, “hoc-ky-1-2026-2027”."""
    code = period.code
    year = year_kind.format_number(period.year).replace("–", "-")
    if code is PeriodCode.YEAR_END:
        return year
    if code is PeriodCode.MID_YEAR:
        return f"{_FIRST_HALF[year_kind]}-{year}"
    return f"{_KINDS[code[0]]}-{code[1:]}-{year}"


_KINDS = {"Q": "quy", "T": "thang", "W": "tuan"}
_FIRST_HALF = {YearKind.CALENDAR: "6-thang", YearKind.SCHOOL: "hoc-ky-1"}
