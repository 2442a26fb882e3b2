"""Compare two criteria tables, for the people who vote on the new one."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any

from models.criteria.rules.table import CriteriaTable, Group, Item, read_table, walk_tree
from models.shared.document_validation import coerce_number, coerce_text

Data = Mapping[str, Any]

_TREE = ("sections", "bonus", "deductions")
_NOT_COMPARED = frozenset(
    {*_TREE, "id", "worked_examples", "status", "version_label_vi", "source", "origins"}
)


@dataclass(frozen=True, slots=True)
class Comparison:
    """The items that a new table adds, removes and changes, and whether anything else differs."""

    added: tuple[Item, ...]
    removed: tuple[Item, ...]
    revalued: tuple[tuple[Item, Item], ...]
    """The old and the new item of each code whose maximum differs."""
    reworded: tuple[Item, ...]
    """Items with the same maximum that differ in any other way."""
    regrouped: bool
    """The groups differ in code, name, maximum or nesting."""
    resettled: bool
    """The scale, grades, honours or any other setting differs."""
    settings: frozenset[str]
    """The document's keys of those settings."""
    changed: tuple[tuple[Item, Item], ...]
    """The old and the new item of each code that is revalued or reworded."""

    @property
    def nothing(self) -> bool:
        """Whether the two are the same to everybody who scores by them."""
        changes = (self.added, self.removed, self.revalued, self.reworded)
        return not any(changes) and not self.regrouped and not self.resettled


def compare_tables(old: Data, new: Data) -> Comparison:
    """Compare two valid table documents."""
    before, after = read_table(old), read_table(new)
    both = [
        (before.get_item(code), after.get_item(code))
        for code in after.codes
        if code in before.by_code
    ]
    old_settings, new_settings = _extract_settings(old), _extract_settings(new)
    settings = frozenset(
        key for key in old_settings | new_settings if old_settings.get(key) != new_settings.get(key)
    )
    return Comparison(
        added=tuple(item for item in after.items if item.code not in before.by_code),
        removed=tuple(item for item in before.items if item.code not in after.by_code),
        revalued=tuple(pair for pair in both if pair[0].max != pair[1].max),
        reworded=tuple(new for old, new in both if old != new and old.max == new.max),
        regrouped=_list_headings(before) != _list_headings(after),
        resettled=bool(settings),
        settings=settings,
        changed=tuple(pair for pair in both if pair[0] != pair[1]),
    )


def _list_headings(table: CriteriaTable) -> list[Any]:
    """List the groups in order, each with its names, maximum and the codes of its subgroups."""
    headings: list[Any] = []
    for node in (node for node in walk_tree(table.parts) if isinstance(node, Group)):
        headings.append((node.code, node.name_vi, node.name_en, node.max, node.taken_max))
        headings.append([child.code for child in node.children if not isinstance(child, Item)])
    return headings


def _extract_settings(data: Data) -> Any:
    settings = {key: value for key, value in data.items() if key not in _NOT_COMPARED}
    # The standard total follows from the items, so it is no change of its own.
    return normalize_value(settings | {"scale": {**data["scale"], "base_max": None}})


def normalize_value(value: Any) -> Any:
    """Normalise a value for comparing: missing, empty and null are equal, as are 7.50 and 7.5."""
    if isinstance(value, Mapping):
        known = {str(key): normalize_value(child) for key, child in value.items()}
        return {key: child for key, child in known.items() if child not in (None, {}, [])}
    if isinstance(value, list | tuple):
        return [normalize_value(child) for child in value]
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, str):
        return coerce_text(value)
    number = coerce_number(value)
    return Decimal(number).normalize() if number is not None else value
