"""The names that a table is given where its file has none, and their English.

A document stores only the Vietnamese, so a table is the same whoever has imported it.
"""

import re
from collections.abc import Mapping
from typing import Any

from models.shared.document_validation import read_translations
from models.shared.years import YearKind

TITLE = "Bảng tiêu chí năm {year}"
ONLY_PART = "Các tiêu chí"
FIRST_PART = "Nội dung chung"

_TITLE = re.compile(TITLE.format(year="(?:học )?([0-9]{4}(?:–[0-9]{4})?)"))
_ENGLISH = {
    ONLY_PART: "Criteria",
    FIRST_PART: "General",
    "Điểm thưởng": "Bonus points",
    "Điểm trừ": "Deductions",
    "Sơ kết 6 tháng đầu năm": "Mid-year review",
    "Tổng kết năm": "Year-end review",
    "Không áp dụng xếp loại": "No grades apply",
    "Không xếp loại": "Not graded",
}


def read_names(
    data: Mapping[Any, Any], vietnamese: str = "vi", english: str = "en"
) -> tuple[str, str]:
    """Return the Vietnamese and the English name, which a default name need not state."""
    vi, en = read_translations(data, vietnamese, english)
    return vi, translate_default_name(vi) if en == vi else en


def translate_default_name(name: str) -> str:
    """Return the English of a default name; any other name stays as it is."""
    if title := _TITLE.fullmatch(name):
        return f"Criteria table for {title[1]}"
    return _ENGLISH.get(name, name)


def fit_default_title(data: Mapping[str, Any], kind: YearKind) -> Mapping[str, Any]:
    """Let a table that has the default title name its year as the cluster does."""
    year = int(data["year"])
    message = TITLE.format(year="%(year)s")
    titles = {
        each: each.adapt_wording(message) % {"year": each.format_number(year)} for each in YearKind
    }
    return {**data, "title_vi": titles[kind]} if data["title_vi"] in titles.values() else data
