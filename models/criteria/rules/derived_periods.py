"""Derived periods, which sum or average shorter ones: their parts, and their criteria table."""

from collections.abc import Iterable, Mapping
from decimal import Decimal
from typing import Any

from models.criteria.rules.settings import AVERAGE, PERIODS, RESCALE, SIZES
from models.criteria.rules.table import CriteriaTable
from models.shared.document_validation import as_list, as_mapping
from models.shared.points import ZERO, round_points

Data = Mapping[str, Any]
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


def parts_by_period(periods: Iterable[tuple[str, str]]) -> dict[str, tuple[str, ...]]:
    """Map each derived period to its parts, given (code, from_periods) in the table's order.

    A period takes the shorter ones before it that no other has taken: September takes the weeks
    since August. The year takes all that are left, wherever it stands.
    """
    known = [(code, how) for code, how in periods if code in PERIODS]
    left: list[str] = []
    parts: dict[str, tuple[str, ...]] = {}
    for code, how in sorted(known, key=lambda period: period[0] == "TK"):
        if how:
            parts[code] = tuple(
                other_code for other_code in left if _size(other_code) < _size(code)
            )
            left = [other_code for other_code in left if other_code not in parts[code]]
        left.append(code)
    return parts


def _size(code: str) -> int:
    return next(size for size, codes in enumerate(SIZES) if code in codes)


def table_of_periods(
    source: Data, code: str, how: str, parts: Mapping[str, Decimal], highest: Decimal
) -> Data:
    """Build the criteria document of a derived period, with one item for each of its parts.

    `parts` gives each part's standard points, and `highest` the best score that any unit had. An
    average rescales the sum to the scale of one part, so it is rounded only once. A part that is
    answered as not assigned is left out of it.
    """
    scale = as_mapping(source["scale"])
    names = {period["code"]: period for period in as_list(source["periods"])}
    items = [
        {
            "code": part,
            "name_vi": names[part]["name_vi"],
            "name_en": names[part].get("name_en"),
            "kind": "points",
            "max": str(worth),
            "highest": str(max(worth, highest)),
            "na_allowed": True,
        }
        for part, worth in parts.items()
    ]
    whole = sum(parts.values(), ZERO)
    return {
        **{key: source[key] for key in _KEPT if key in source},
        "scale": {
            "base_max": str(round_points(whole / len(items)) if how == AVERAGE else whole),
            "final_min": scale.get("final_min"),
            "may_exceed_base": scale.get("may_exceed_base"),
        },
        "not_assigned_rule": {"treatment": RESCALE},
        "periods": [{**names[code], "from_periods": None, "optional_sections": None}],
        "sections": [{"code": "CK", "name_vi": "Các kỳ chấm điểm", "name_en": "Periods",
                      "kind": "group", "max": str(whole), "children": items}],
    }  # fmt: skip


def is_averaged(derived: CriteriaTable) -> bool:
    """Say whether a derived period's table averages its parts; of a single part it is the sum."""
    return derived.scale.base_max != derived.sections[0].max


def raise_highest(derived: Data, highest: Decimal) -> Data:
    """Return a derived period's document in which each part can have up to `highest` points."""
    (section,) = derived["sections"]
    items = [
        {**item, "highest": str(max(Decimal(str(item["highest"])), highest))}
        for item in section["children"]
    ]
    return {**derived, "sections": [{**section, "children": items}]}
