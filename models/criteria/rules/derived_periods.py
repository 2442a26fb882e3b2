"""Derived periods, which sum or average shorter ones: their parts, and their criteria table."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from math import gcd, lcm
from typing import Any

from models.criteria.rules.settings import AVERAGE, PERIODS, RESCALE, SIZES, WEEKS
from models.criteria.rules.table import CriteriaTable
from models.shared.document_validation import coerce_list, coerce_mapping
from models.shared.grammar.period_days import find_period_days
from models.shared.points import ZERO, round_points
from models.shared.years import YearKind

Data = Mapping[str, Any]
Weights = Mapping[str, int]
"""Period code -> how many times its total counts; once if it is absent."""
NO_WEIGHTS: Weights = {}
_KEPT: tuple[str, ...] = (
    "schema_version",
    "id",
    "title_vi",
    "title_en",
    "year",
    "applies_to",
    "adopted_by",
)
_KEPT += ("grades", "ineligibility", "honours", "ballot_defaults", "origins")


def map_period_parts(periods: Iterable[tuple[str, str]]) -> dict[str, tuple[str, ...]]:
    """Map each derived period to its parts, given (code, from_periods) in the table's order.

    A period takes the shorter ones before it that no other has taken: September takes the weeks
    since August. The year takes all that are left, wherever it stands.
    """
    known = [(code, how) for code, how in periods if code in PERIODS]
    left: list[str] = []
    parts: dict[str, tuple[str, ...]] = {}
    for code, how in sorted(known, key=lambda period: period[0] == "TK"):
        if how:
            parts[code] = tuple(other_code for other_code in left if is_shorter(other_code, code))
            left = [other_code for other_code in left if other_code not in parts[code]]
        left.append(code)
    return parts


def _get_period_size(code: str) -> int:
    return next(size for size, codes in enumerate(SIZES) if code in codes)


def is_shorter(code: str, other_code: str) -> bool:
    """Say whether a period is of a shorter kind than another, as a month is than a quarter."""
    return _get_period_size(code) < _get_period_size(other_code)


def list_averaged_parts(parts: Mapping[str, Sequence[str]], code: str) -> list[str]:
    """List the periods whose totals an average takes, given the result of `map_period_parts`.

    Beside quarters, a half-year that is made of quarters stands for those: its own total is
    rounded, and may rest on one quarter alone.
    """
    shortest = min(map(_get_period_size, parts[code]), default=0)
    averaged: list[str] = []
    for part in parts[code]:
        inner = parts.get(part, ())
        is_divisible = set(map(_get_period_size, inner)) == {shortest}
        averaged += inner if is_divisible else [part]
    return averaged


def weigh_parts(codes: Sequence[str], year: int, year_kind: YearKind) -> Weights:
    """Return the smallest whole weights with which each month counts the same in an average.

    Periods that cover the same month share it. Weeks have no dates, so they are never weighted.
    """
    if any(code in WEEKS for code in codes):
        return NO_WEIGHTS

    months = {code: _list_months(code, year, year_kind) for code in codes}
    covering = Counter(month for own in months.values() for month in own)
    shares = lcm(*covering.values())
    weights = {
        code: sum(shares // covering[month] for month in own) for code, own in months.items()
    }
    divisor = gcd(*weights.values())
    return {code: weight // divisor for code, weight in weights.items()}


def _list_months(code: str, year: int, year_kind: YearKind) -> list[int]:
    """List a period's months by their place in the year; a school's July quarter begins at 0."""
    first, last = find_period_days(code, year, year_kind)
    return [
        number for number in range(13) if first <= year_kind.compute_month_end(year, number) <= last
    ]


def read_weight(derived: CriteriaTable, code: str, worth: Decimal) -> int:
    """Return the weight that a derived period's table gives a part of `worth` standard points."""
    return derived.get_item(code).weight * read_scale(derived, code, worth)


def read_scale(derived: CriteriaTable, code: str, worth: Decimal) -> int:
    """Return by what a part's total is multiplied in its item.

    That is 1, except in the tables of version 0.9.3, whose items hold the weighted points.
    """
    return round(derived.get_item(code).max / worth)


def build_derived_table(
    source: Data,
    code: str,
    how: str,
    parts: Mapping[str, Decimal],
    highest: Decimal,
    weights: Weights,
) -> Data:
    """Build the criteria document of a derived period, with one item for each of its parts.

    `parts` gives each part's standard points, and `highest` the best score that any unit had. An
    average rescales the sum to the scale of one part, so it is rounded only once. A part that is
    answered as not assigned is left out of it. An item holds its part's own points and weight.
    """
    scale = coerce_mapping(source["scale"])
    names = {period["code"]: period for period in coerce_list(source["periods"])}
    weights = {part: weights.get(part, 1) for part in parts}
    items = [
        _write_item(names[part], worth, highest, weights[part]) for part, worth in parts.items()
    ]
    whole = sum((worth * weights[part] for part, worth in parts.items()), ZERO)
    base_max = round_points(whole / sum(weights.values())) if how == AVERAGE else whole
    return {
        **{key: source[key] for key in _KEPT if key in source},
        "scale": {
            "base_max": str(base_max),
            "final_min": scale.get("final_min"),
            "may_exceed_base": scale.get("may_exceed_base"),
        },
        "not_assigned_rule": {"treatment": RESCALE},
        "periods": [{**names[code], "from_periods": None, "optional_sections": None}],
        "sections": [{"code": "CK", "name_vi": "Các kỳ chấm điểm", "name_en": "Periods",
                      "kind": "group", "max": str(whole), "children": items}],
    }  # fmt: skip


def _write_item(period: Data, worth: Decimal, highest: Decimal, weight: int) -> Data:
    name_vi = period["name_vi"]
    name_en = period.get("name_en")
    if weight > 1:
        name_vi = f"{name_vi} (nhân hệ số {weight})"
        name_en = name_en and f"{name_en} (times {weight})"
    return {
        "code": period["code"],
        "name_vi": name_vi,
        "name_en": name_en,
        "kind": "points",
        "max": str(worth),
        "highest": str(max(worth, highest)),
        **({"weight": weight} if weight > 1 else {}),
        "na_allowed": True,
    }


def is_averaged(derived: CriteriaTable) -> bool:
    """Say whether a derived period's table averages its parts; of a single part it is the sum."""
    return derived.scale.base_max != derived.sections[0].max


def is_weighted(derived: CriteriaTable) -> bool:
    """Say whether a derived period's table is an average in which some parts count more."""
    plain_mean = round_points(derived.sections[0].max / len(derived.items))
    return is_averaged(derived) and derived.scale.base_max != plain_mean


def raise_highest(derived: Data, highest: Decimal, weights: Weights) -> Data:
    """Return a derived period's document in which each part can have up to `highest` points."""
    (section,) = derived["sections"]
    items = []
    for item in section["children"]:
        needed = highest * weights.get(item["code"], 1) / item.get("weight", 1)
        items.append({**item, "highest": str(max(Decimal(str(item["highest"])), needed))})
    return {**derived, "sections": [{**section, "children": items}]}
