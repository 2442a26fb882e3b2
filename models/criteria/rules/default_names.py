"""The names that a table is given where its file has none, and their English.

A document stores only the Vietnamese, so a table is the same whoever has imported it.
"""

import re
from collections.abc import Mapping
from typing import Any

from models.shared.document_validation import read_translations

TITLE = "Bảng tiêu chí năm {year}"
ONLY_PART = "Các tiêu chí"
FIRST_PART = "Nội dung chung"

_TITLE = re.compile(TITLE.format(year="([0-9]{4})"))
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
