"""Find the scoring period that a sentence names.

It is kept as a key that fits a button: `2025-` (a year), `0-SK6` (a kind), `2026-Q3`, or `before`.
"""

import re
from collections.abc import Sequence
from datetime import date

from handlers.toolkit.grammar.sentence import Sentence
from models.scoring.tables import Period, PeriodCode
from models.shared.grammar.number_words import read_small_number
from models.shared.years import YearKind

PERIOD = "xperiod"
BEFORE = "before"
_YEAR = r"(?P<last>năm (?:học )?(?:ngoái|trước|rồi|vừa rồi|qua)|last year)|(?P<earlier>năm kia)"
_PERIODS = (
    rf"{_YEAR}|(?:năm (?:học )?)?(?P<year>20[0-9]{{2}})"
    r"(?:(?<=học 20[0-9]{2}) ?-? ?20[0-9]{2})?"
    r"|(?P<this>năm nay|(?:kỳ|đợt) này)"
    r"|(?P<before>(?:kỳ|đợt|lần|quý|tháng) (?:trước|vừa rồi))"
    r"|(?P<half>(?:6|sáu) tháng(?: đầu(?: năm)?)?(?! cuối)|6 t|nửa đầu năm|giữa năm"
    r"|nửa năm(?: đầu| vừa rồi| qua)?(?! cuối| sau| nữa)"
    r"|học (?:kỳ|kì) (?:1|i|một)|(?<!họp )(?<!nghị )sơ kết"
    r"|mid ?year(?! meeting| conference)|first half(?: of the year)?"
    r"|(?:half year|mid ?term)(?! meeting| conference| report))"
    r"|(?P<whole>(?:(?<=kỳ )|(?<=đợt )|(?<=điểm )|(?<=còn ))(?:tổng kết|cuối năm)"
    r"|year end(?= scores?| results?| rankings?| points| self| scoring| period| round))"
    r"|quý (?P<quarter>[1-4]|i{1,3}|iv|một|hai|ba|bốn)|tháng (?P<month>1[0-2]|[1-9])"
)
_QUARTERS = {"i": "1", "ii": "2", "iii": "3", "iv": "4"}


def mark_periods(sentence: Sentence, today: date, year_kind: YearKind) -> Sentence:
    """Put a slot with a year and a kind, either of which may be empty, in place of each period."""
    return sentence.mark(
        _PERIODS, PERIOD, lambda match: _read_period(match, year_kind.get_year(today))
    )


def _read_period(match: re.Match[str], this_year: int) -> tuple[int, str]:
    if match["quarter"]:
        return 0, f"Q{read_small_number(_QUARTERS.get(match['quarter'].lower(), match['quarter']))}"
    if match["month"] or match["year"]:
        return int(match["year"] or 0), f"T{match['month']}" if match["month"] else ""
    return {
        "last": (this_year - 1, ""),
        "earlier": (this_year - 2, ""),
        "before": (0, BEFORE),
        "half": (0, PeriodCode.MID_YEAR.value),
        "whole": (0, PeriodCode.YEAR_END.value),
    }.get(match.lastgroup or "", (0, ""))


def read_period_key(sentence: Sentence) -> str:
    """Return the key of the period that a sentence names; empty for the present one."""
    # “…, năm ngoái 91 đấy” tells a figure to compare with, and asks nothing about that year.
    told = rf"(?<=[,;?] ){PERIOD}(?= (?:được |đạt |là )?[0-9])"
    named = sentence.drop(told).list_values(PERIOD)
    year = max((year for year, _ in named), default=0)
    code = next((code for _, code in named if code), "")
    if code == BEFORE:
        return BEFORE
    return f"{year}-{code}" if year or code else ""


def split_period_key(key: str) -> tuple[int, str]:
    """Return a key's year and kind; 0 and empty where it names none, or is malformed."""
    match = re.fullmatch(r"([0-9]{1,4})-(\w*)", key)
    is_valid = match and match[2] in ("", *PeriodCode)
    return (int(match[1]), match[2]) if match and is_valid else (0, "")


def choose_period(key: str, periods: Sequence[Period]) -> Period | None:
    """Return the newest of the periods that fits a key."""
    if key == BEFORE:
        return next(iter(periods[1:]), None)
    year, code = split_period_key(key)
    fitting = (
        period for period in periods if year in (0, period.year) and code in ("", period.code)
    )
    return next(fitting, None)
