"""What is given for a table's items: units' targets, outside bodies, and links to pledges.

They name items by code, and a code means something only in one table.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from models.criteria.rules.item_matching import match_items, move_codes
from models.criteria.rules.parts import collect_item_codes
from models.criteria.rules.table import CriteriaTable, Item

type UnitTargets = dict[str, Decimal | None]


@dataclass(frozen=True, slots=True)
class Assignments:
    """The targets, outside bodies and links of one table, by its codes."""

    targets: dict[int, UnitTargets]
    """Each unit's targets, by its id."""
    charges: dict[int, list[str]]
    """The parts, groups and items that each outside body scores, by its unit's id."""
    links: dict[str, tuple[str, int]]
    """Each linked item's goal, and the id of the person who linked it."""


@dataclass(frozen=True, slots=True)
class Unmatched:
    """The items that another table lacks, by what was given for them."""

    targets: tuple[Item, ...] = ()
    charges: tuple[Item, ...] = ()
    links: tuple[Item, ...] = ()

    @property
    def codes(self) -> list[str]:
        """The codes of all these items."""
        return [item.code for item in (*self.targets, *self.charges, *self.links)]


def serialize_assignments(given: Assignments) -> dict[str, Any]:
    """Return assignments as JSON values."""
    return {
        "targets": {str(unit_id): serialize_targets(own) for unit_id, own in given.targets.items()},
        "charges": {str(unit_id): codes for unit_id, codes in given.charges.items()},
        "links": {code: list(link) for code, link in given.links.items()},
    }


def serialize_targets(targets: UnitTargets) -> dict[str, str | None]:
    """Return a unit's targets as JSON values."""
    return {code: None if value is None else str(value) for code, value in targets.items()}


def deserialize_assignments(data: Mapping[str, Any]) -> Assignments:
    """Read what `serialize_assignments` wrote."""
    return Assignments(
        targets={
            int(unit_id): {code: None if x is None else Decimal(x) for code, x in own.items()}
            for unit_id, own in data["targets"].items()
        },
        charges={int(unit_id): codes for unit_id, codes in data["charges"].items()},
        links={code: (goal, by) for code, (goal, by) in data["links"].items()},
    )


def get_charged_codes(kept: Mapping[str, Any] | None, unit_id: int, codes: list[str]) -> list[str]:
    """Return what a body scores in a table: by its `kept` copy, or else the year's `codes`."""
    return codes if kept is None else list(kept["charges"].get(str(unit_id), ()))


def move_assignments(given: Assignments, old: CriteriaTable, new: CriteriaTable) -> Assignments:
    """Give assignments the codes of their items in another table; drop those without a match."""
    matches = match_items(old, new)
    targets = {}
    for unit_id, own in given.targets.items():
        # A code that the old table lacks can only have been meant for a table to come.
        foreseen = {code: value for code, value in own.items() if code not in old.by_code}
        targets[unit_id] = foreseen | _move_keys(own, matches)
    charges = {
        unit_id: move_codes(codes, old, new, matches) for unit_id, codes in given.charges.items()
    }
    return Assignments(targets, charges, _move_keys(given.links, matches))


def recover_assignments(
    present: Assignments,
    former: Assignments,
    old: CriteriaTable,
    new: CriteriaTable,
    matches: Mapping[str, str],
) -> Assignments:
    """Add to the new table's assignments those of some old items. What is `present` prevails."""
    targets = present.targets | {
        unit_id: _move_keys(own, matches) | present.targets.get(unit_id, {})
        for unit_id, own in former.targets.items()
    }
    taken = _collect_charged_items(present, new)
    charges = {}
    for unit_id, codes in present.charges.items():
        scored = collect_item_codes(old, former.charges.get(unit_id, ()))
        recovered = [match for code, match in matches.items() if code in scored]
        charges[unit_id] = codes + [code for code in recovered if code not in taken]
    return Assignments(targets, charges, _move_keys(former.links, matches) | present.links)


def find_unmatched(given: Assignments, table: CriteriaTable, matched: Collection[str]) -> Unmatched:
    """Find the items that have assignments, but are not among the `matched` codes."""
    items = [item for item in table.items if item.code not in matched]
    targeted = {code for own in given.targets.values() for code in own}
    charged = _collect_charged_items(given, table)
    return Unmatched(
        targets=tuple(item for item in items if item.code in targeted),
        charges=tuple(item for item in items if item.code in charged),
        links=tuple(item for item in items if item.code in given.links),
    )


def _move_keys[T](values: Mapping[str, T], matches: Mapping[str, str]) -> dict[str, T]:
    return {matches[code]: value for code, value in values.items() if code in matches}


def _collect_charged_items(given: Assignments, table: CriteriaTable) -> frozenset[str]:
    return collect_item_codes(table, {code for codes in given.charges.values() for code in codes})
