"""A row's label is what every screen and paper prints for its stored code.

It is the code itself, with two exceptions. A flat table's only part has no number for its readers,
so there I.1 is 1. And a letter that is stored as in Telex is restored: DD.1.ee is Đ.1.ê.
"""

import re
from collections.abc import Mapping
from typing import Any

from models.criteria.rules.default_names import ONLY_PART
from models.criteria.rules.numbering import TELEX

_LETTERS = {"dd": "đ", "DD": "Đ"} | {spelt: vowel for vowel, spelt in TELEX.items()}
_SPELT_LETTER = re.compile(rf"(?<![^.0-9])(?:{'|'.join(_LETTERS)})\b")


def find_hidden_prefix(data: Mapping[str, Any]) -> str:
    """Return the beginning that the labels of a table's document leave out; empty if none."""
    first, *others = data["sections"]
    has_extras = data.get("bonus") or data.get("deductions")
    is_flat = not others and (not has_extras or first["name_vi"] == ONLY_PART)
    return f"{first['code']}." if is_flat else ""


def write_label(code: str, hidden: str = "") -> str:
    """Drop the `hidden` beginning of a code, unless a letter is left, which passes for a choice."""
    number = code.removeprefix(hidden)
    shown = number if number[:1].isdigit() else code
    return _SPELT_LETTER.sub(lambda spelt: _LETTERS[spelt[0]], shown)
