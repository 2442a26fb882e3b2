"""Parts of a criteria table, for the outside bodies that score and see only those."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from models.criteria.rules.table import CriteriaTable, Group, Item, walk_tree
from models.shared.document_validation import coerce_list, coerce_mapping, coerce_text
from models.shared.points import ZERO


def collect_item_codes(table: CriteriaTable, codes: Collection[str]) -> frozenset[str]:
    """Return the codes of the items that these codes name or contain, ignoring unknown ones."""
    named = (node for node in walk_tree(table.parts) if node.code in codes)
    return frozenset(node.code for node in walk_tree(named) if isinstance(node, Item))


def map_outside_bodies_to_codes(data: Mapping[str, Any]) -> dict[str, list[str]]:
    """Map each outside body that a document names in `scored_by` to the codes that it scores.

    A row that names nobody inherits the body named above it.
    """
    codes_by_body: dict[str, list[str]] = defaultdict(list)
    beside = (coerce_mapping(data.get(key)) for key in ("bonus", "deductions"))
    for part in (*coerce_list(data.get("sections")), *filter(None, beside)):
        for name, code in _list_scored_rows(part, ""):
            codes_by_body[name].append(code)
    codes_by_body.pop("", None)
    return dict(codes_by_body)


def _list_scored_rows(node: Mapping[str, Any], above: str) -> list[tuple[str, str]]:
    """List (body, code) for the highest rows that one body scores entirely."""
    name = " ".join(coerce_text(node.get("scored_by")).split()) or above
    code = coerce_text(node["code"])
    children = [*coerce_list(node.get("children")), *coerce_list(node.get("items"))]
    below = [pair for child in children for pair in _list_scored_rows(child, name)]
    return below if any(who != name for who, _ in below) else [(name, code)]


def select_items(table: CriteriaTable, items: Collection[str]) -> CriteriaTable:
    """Restrict a table to these items and the headings above them.

    Its standard points become the sum of theirs, so that their points are not rescaled.
    """
    sections = tuple(
        kept_part for part in table.sections if (kept_part := _restrict_group(part, items))
    )
    whole = sum((part.standard for part in sections), ZERO)
    return replace(
        table,
        sections=sections,
        bonus=_restrict_group(table.bonus, items),
        deductions=_restrict_group(table.deductions, items),
        scale=replace(table.scale, base_max=whole, may_exceed_base=True),
    )


def _restrict_group(group: Group | None, items: Collection[str]) -> Group | None:
    """Restrict a group to these items; None if nothing is left."""
    if group is None:
        return None
    children: list[Group | Item] = []
    for child in group.children:
        if isinstance(child, Group):
            children += [kept_child] if (kept_child := _restrict_group(child, items)) else []
        elif child.code in items:
            children.append(child)
    return replace(group, children=tuple(children)) if children else None
