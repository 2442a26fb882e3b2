"""A row's label is what every screen and paper prints for its stored code.

It is the code itself, with two exceptions. A flat table's only part has no number for its readers,
so there I.1 is 1. And a row that is stored as 1.dd has its letter back: 1.đ.
"""

import re
from collections.abc import Mapping
from typing import Any

from models.criteria.rules.default_names import ONLY_PART

_LETTER_AFTER_D = re.compile(r"(?<=[.0-9])dd\b")


def find_hidden_prefix(data: Mapping[str, Any]) -> str:
    """Return the beginning that the labels of a table's document leave out; empty if none."""
    first, *others = data["sections"]
    has_extras = data.get("bonus") or data.get("deductions")
    is_flat = not others and (not has_extras or first["name_vi"] == ONLY_PART)
    return f"{first['code']}." if is_flat else ""


def write_label(code: str, hidden: str) -> str:
    """Drop the `hidden` beginning of a code, unless a letter is left, which passes for a choice."""
    number = code.removeprefix(hidden)
    return _LETTER_AFTER_D.sub("đ", number if number[:1].isdigit() else code)
