"""The edits of a table's settings: grades, honours, majorities and title."""

import re
from calendar import monthrange
from collections.abc import Collection
from datetime import date
from decimal import ROUND_DOWN, ROUND_UP, Decimal
from fractions import Fraction
from itertools import chain, count

from models.criteria import refusals
from models.criteria.rules.comparison import normalize_value
from models.criteria.rules.editing.lines import Data, Node, read_lines, write_lines
from models.criteria.rules.editing.values import (
    SHORT_NAME,
    read_entries,
    read_name,
    read_points,
    require_valid,
)
from models.criteria.rules.import_report import write_number
from models.criteria.rules.numbering import convert_to_code
from models.criteria.rules.setting_origins import (
    BALLOT,
    GRADES,
    HONOURS,
    NO_GRADES,
    RULE_KEYS,
    RuleOrigin,
    regrade_honours,
)
from models.criteria.rules.settings import read_ballot
from models.shared.document_validation import coerce_list, coerce_mapping, read_number
from models.shared.refusals import OutOfRange
from models.shared.text import fold_text

_WHOLE = Decimal(100)
_MOST_HONOURED = 100
_PLACES = Decimal("0.0001")


def set_title(data: Data, typed: str) -> Node:
    """Return the table with another title."""
    title = read_name(typed, SHORT_NAME)
    return (
        dict(data) if title == data["title_vi"] else {**data, "title_vi": title, "title_en": None}
    )


def move_to_year(data: Data, year: int) -> Node:
    """Return the table for another year, without the old one's source file and decision."""
    years = year - data["year"]
    lines = [line for line in read_lines(data) if line.area]
    if not years:
        return dict(data)
    for line in lines:
        if line.node.get("due"):
            due = date.fromisoformat(str(line.node["due"]))
            last = monthrange(due.year + years, due.month)[1]
            line.node["due"] = date(due.year + years, due.month, min(due.day, last)).isoformat()
    moved: Node = {**write_lines(data, lines), "year": year, "source": None}
    for key in ("title_vi", "title_en"):
        if moved.get(key):
            moved[key] = _move_title(moved[key], data["year"], year)
    if moved.get("adopted_by"):
        moved["adopted_by"] |= {"document_no": None, "document_date": None}
    return moved


def _move_title(title: str, old: int, new: int) -> str:
    """Replace the year or school year that a title names, but no date or span of several years."""
    school_year = re.compile(rf"(năm học |school year ){old}( ?[-–] ?){old + 1}", re.IGNORECASE)
    if school_year.search(title):
        return school_year.sub(rf"\g<1>{new}\g<2>{new + 1}", title)
    return re.sub(rf"(?<![-–/0-9]){old}(?! ?[-–/] ?[0-9]|/)", str(new), title)


def set_grades(data: Data, typed: str) -> Node:
    """Return the table with the typed grades, one a line: "Tốt = 70" or "Tốt = 70%"."""
    base = read_number(data["scale"], "base_max") or _WHOLE
    floors = [(_read_floor(value, base), name) for name, value in read_entries(typed)]
    if min(floors)[0]:
        raise refusals.LowestGradeNeeded
    old = {band["vi"]: band["code"] for band in data[GRADES]["bands"]}
    taken = {old[name] for _, name in floors if name in old}
    bands = [
        {
            "code": old.get(name) or _take_initials(name, taken),
            "vi": name,
            "min_total": write_number(floor),
        }
        for floor, name in sorted(floors, reverse=True)
    ]
    grades = {**data[GRADES], "bands": bands}
    return _set_rule({**data, HONOURS: regrade_honours(data, grades)}, GRADES, grades)


def _read_floor(typed: str, base: Decimal) -> Decimal:
    """Parse a grade's minimum as a percentage, rounded down so that those points reach it."""
    whole = _WHOLE if typed.endswith("%") else base
    floor = read_points(typed.removesuffix("%"))
    if floor > whole:
        raise OutOfRange(whole)
    return (floor * _WHOLE / whole).quantize(_PLACES, ROUND_DOWN)


def set_honours(data: Data, typed: str) -> Node:
    """Return the table with the typed honours, the highest first: "Cờ thi đua = 1".

    An honour that keeps its name keeps its code and conditions: votes refer to it by that code.
    """
    old = {honour["vi"]: honour for honour in coerce_list(data.get(HONOURS))}
    taken = {honour["code"] for honour in old.values()}
    honours = []
    for rank, (name, value) in enumerate(read_entries(typed), 1):
        units = read_points(value)
        if units % 1 or not 1 <= units <= _MOST_HONOURED:
            raise refusals.HonourCountNeeded(_MOST_HONOURED)
        # Grounds that bar only flags recognise them by this prefix.
        prefix = "CTD_" if "cờ" in name.lower().split() else "KT_"
        known = old.get(name) or {"code": _take_initials(name, taken, prefix), "vi": name}
        honours.append({**known, "rank": rank, "count": int(units)})
    return _set_rule(data, HONOURS, honours)


def _take_initials(name: str, taken: set[str], prefix: str = "") -> str:
    initials = (
        "".join(convert_to_code(word)[:1] for word in fold_text(name).split()).upper()[:8] or "X"
    )
    codes = chain([prefix + initials], (f"{prefix}{initials}{n}" for n in count(2)))
    taken.add(code := next(code for code in codes if code not in taken))
    return code


def set_majority(data: Data, share: Fraction | None) -> Node:
    """Return the table with the share that carries a motion; a half means more than half."""
    if share is None or share < Fraction(1, 2):
        raise refusals.MajorityNeeded
    # Rounded down, so that 5 of 6 votes reach 5/6; only two thirds is known by its rounded form.
    rounding = ROUND_UP if share == Fraction(2, 3) else ROUND_DOWN
    least = (Decimal(share.numerator) / share.denominator).quantize(_PLACES, rounding)
    return _set_pass(data, min_share=write_number(least))


def set_basis(data: Data, basis: str) -> Node:
    """Return the table with its majority counted against one of PASS_BASES."""
    return _set_pass(data, basis=basis)


def _set_pass(data: Data, **values: object) -> Node:
    ballot = coerce_mapping(data.get(BALLOT))
    rule = {"basis": read_ballot(ballot).pass_basis, **coerce_mapping(ballot.get("pass")), **values}
    return _set_rule(data, BALLOT, {**ballot, "pass": rule})


def set_quorum(data: Data, quorum: str) -> Node:
    """Return the table with the share of the members that must take part, such as "2/3"."""
    return _set_rule(data, BALLOT, {**coerce_mapping(data.get(BALLOT)), "quorum": quorum})


def remove_rule(data: Data, key: str) -> Node:
    """Return the table without one of RULE_KEYS; majorities and final score use the defaults."""
    if key != GRADES:
        return _set_rule(data, key, None)
    return _set_rule({**data, HONOURS: regrade_honours(data, NO_GRADES)}, GRADES, NO_GRADES)


def _set_rule(data: Data, key: str, value: object) -> Node:
    if normalize_value(value) == normalize_value(data.get(key)):
        return dict(data)
    origins = {**coerce_mapping(data.get("origins")), key: RuleOrigin.HEAD.value}
    edited = {**data, key: value, "origins": origins}
    require_valid(edited)
    return edited


def credit_changed_rules(sent: Data, fetched: Collection[Data]) -> Data:
    """Set a sent workbook's origins: a rule that no table in `fetched` has is the head's."""
    origins = coerce_mapping(sent.get("origins"))
    changed = {
        key: RuleOrigin.HEAD.value
        for key in RULE_KEYS
        if key in origins
        and all(normalize_value(sent.get(key)) != normalize_value(old.get(key)) for old in fetched)
    }
    return {**sent, "origins": {**origins, **changed}} if changed and fetched else sent
