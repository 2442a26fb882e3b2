"""Where the rules beside a table's items come from: grades, honours, majorities.

A cluster's own file seldom states them all, so an import fills the gaps. The document's optional
key `origins` records that, and only a rule from the file may be cited as the table's.
"""

import re
from collections.abc import Mapping
from enum import StrEnum
from typing import Any

from models.criteria.rules.settings import UNGRADED
from models.shared.document_validation import (
    coerce_mapping,
    coerce_text,
    expect_choice,
    expect_record,
)

Data = Mapping[str, Any]

GRADES = "grades"
HONOURS = "honours"
BALLOT = "ballot_defaults"
GROUNDS = "ineligibility"
FINAL_SCORE = "final_score"
RULE_KEYS = (GRADES, HONOURS, BALLOT, GROUNDS, FINAL_SCORE)

DEFAULT_GRADES: Data = {
    "basis": "percent_of_base",
    "bands": [
        {"code": "HTXSNV", "vi": "Hoàn thành xuất sắc nhiệm vụ", "min_total": 90},
        {"code": "HTTNV", "vi": "Hoàn thành tốt nhiệm vụ", "min_total": 80},
        {"code": "HTNV", "vi": "Hoàn thành nhiệm vụ", "min_total": 70},
        {"code": "KHTNV", "vi": "Không hoàn thành nhiệm vụ", "min_total": 0},
    ],
}
"""The usual grades. Up to 0.3.0 they were given to every table that named none."""
NO_GRADES: Data = {"bands": [{"code": UNGRADED, "vi": "Không áp dụng xếp loại", "min_total": 0}]}
"""Every sheet has a grade, so a table without grades has one that says so."""
_IMPORTED_ID = re.compile(r"(?:bang-)?tieu-chi-[0-9]{4}")


class RuleOrigin(StrEnum):
    """Who stated a rule."""

    FILE = "file"
    EARLIER = "earlier"
    HEAD = "head"
    DEFAULT = "default"
    UNKNOWN = "unknown"
    """Imported before origins were recorded, when no such rule was ever read from the file."""


ORIGINS = expect_record({}, dict.fromkeys(RULE_KEYS, expect_choice(RuleOrigin)))


def find_origin(data: Data, key: str) -> RuleOrigin:
    """Return the origin of one of RULE_KEYS. A table in our own formats states its own rules."""
    if not data.get(key):
        return RuleOrigin.DEFAULT
    if recorded := coerce_mapping(data.get("origins")).get(key):
        return RuleOrigin(recorded)
    if not _IMPORTED_ID.fullmatch(coerce_text(data.get("id"))):
        return RuleOrigin.FILE
    return RuleOrigin.DEFAULT if data[key] in (DEFAULT_GRADES, NO_GRADES) else RuleOrigin.UNKNOWN


def complete_rules(from_file: Data, earlier: Data) -> dict[str, Any]:
    """Return an imported table's rules with their `origins`, to merge into its document.

    Each comes from the file, else from the cluster's earlier table, else from our defaults.
    """
    rules: dict[str, Any] = {GRADES: NO_GRADES}
    origins = dict.fromkeys(RULE_KEYS, RuleOrigin.DEFAULT.value)
    for key in RULE_KEYS:
        if from_file.get(key):
            rules[key] = from_file[key]
            origins[key] = RuleOrigin.FILE.value
        elif find_origin(earlier, key) is not RuleOrigin.DEFAULT:
            rules[key] = earlier[key]
            origins[key] = RuleOrigin.EARLIER.value
    if origins[HONOURS] == RuleOrigin.EARLIER:
        rules[HONOURS] = regrade_honours(earlier, rules[GRADES])
    return {**rules, "origins": origins}


def regrade_honours(data: Data, grades: Data) -> list[dict[str, Any]]:
    """Return the table's honours under new grades, matched by name or else by position."""
    if grades == NO_GRADES:
        return [{**honour, "needs_grade": None} for honour in data.get(HONOURS) or ()]
    bands = grades["bands"]
    by_name = {band["vi"]: band["code"] for band in bands}
    renamed = {
        old["code"]: by_name.get(old["vi"], bands[min(place, len(bands) - 1)]["code"])
        for place, old in enumerate(data[GRADES]["bands"])
    }
    return [
        {**honour, "needs_grade": renamed[honour["needs_grade"]]}
        if honour.get("needs_grade")
        else honour
        for honour in data.get(HONOURS) or ()
    ]
