"""The criteria table for a sheet of which only totals are known.

A total is never shared out among items. Its part becomes a single item with freely given points,
which is appraised, objected to and agreed like any other.
"""

from collections.abc import Collection
from dataclasses import replace
from decimal import Decimal

from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.settings import SYSTEM
from models.criteria.rules.table import CriteriaTable, Group, Item
from models.shared.points import ZERO

WHOLE = "Tổng"
"""The code under which the total of a whole sheet is entered."""


def collapse_parts(table: CriteriaTable, codes: Collection[str]) -> CriteriaTable:
    """Turn each part named in `codes`, or the WHOLE table, into one item with the same code.

    Returns `table` itself if `codes` names only items.
    """
    if WHOLE in codes:
        return _collapse_whole(table)
    if not any(part.code in codes for part in table.parts):
        return table

    def convert(part: Group, kind: RuleKind) -> Group:
        return (
            _collapse_to_one_item(part, kind, table.caps[part.code]) if part.code in codes else part
        )

    return replace(
        table,
        sections=tuple(convert(part, RuleKind.POINTS) for part in table.sections),
        bonus=table.bonus and convert(table.bonus, RuleKind.BONUS),
        deductions=table.deductions and convert(table.deductions, RuleKind.DEDUCTION),
    )


def list_partial_totals(table: CriteriaTable) -> tuple[Group, ...]:
    """List the parts that are one total, if the others are scored item by item."""
    totals = tuple(part for part in table.parts if part.code in table.by_code)
    return totals if len(totals) < len(table.parts) else ()


def _collapse_whole(table: CriteriaTable) -> CriteriaTable:
    highest = table.scale.base_max
    if table.scale.may_exceed_base:
        highest += sum((table.caps[part.code] - part.max for part in table.sections), ZERO)
        highest += table.bonus.highest if table.bonus else ZERO
    whole = Group(WHOLE, "Điểm cả bảng", "The whole sheet", table.scale.base_max, (), label=WHOLE)
    section = _collapse_to_one_item(whole, RuleKind.POINTS, highest)
    return replace(table, sections=(section,), bonus=None, deductions=None)


def _collapse_to_one_item(part: Group, kind: RuleKind, highest: Decimal) -> Group:
    item = Item(
        code=part.code,
        label=part.label,
        max=part.max,
        unit="",
        parameters={"highest": highest} if highest > part.max else {},
        tiers=(),
        violations=(),
        name_vi=part.name_vi,
        name_en=part.name_en,
        kind=kind,
        na_allowed=False,
        evidence=(),
        verifier=SYSTEM,  # peers are not asked: a bare total gives them nothing to check
        late_evidence_allowed=False,
    )
    return replace(part, children=(item,))


def list_scorable(table: CriteriaTable) -> dict[str, Item]:
    """Map each code that can take points to its item: the whole, the parts, the items."""
    parts = collapse_parts(table, [part.code for part in table.parts])
    return {**_collapse_whole(table).by_code, **parts.by_code, **table.by_code}


def list_covered(table: CriteriaTable, code: str) -> Collection[str]:
    """List the items that the code of an item, a part or the WHOLE sheet stands for."""
    if code == WHOLE:
        return table.codes
    return next((part.codes for part in table.parts if part.code == code), (code,))
