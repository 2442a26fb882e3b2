"""A criteria table as a flat outline, and back.

Edits change single lines. Writing the outline back derives everything that has to agree with them:
the tree, its sums, the codes of rows that moved, the scale, and references to parts.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import chain, count
from typing import Any

from models.criteria.rules.import_report import (
    Unused,
    UnusedKind,
    read_unused,
    write_number,
    write_unused,
)
from models.criteria.rules.kinds import RULES, RuleKind
from models.criteria.rules.kinds.rule import BONUS, DEDUCTIONS, SECTIONS
from models.criteria.rules.labels import find_hidden_prefix, write_label
from models.criteria.rules.numbering import LONGEST, convert_to_code
from models.criteria.rules.validation import MOST_PARTS
from models.shared.document_validation import coerce_list, coerce_mapping, coerce_text, read_number
from models.shared.points import ZERO

Data = Mapping[str, Any]
Node = dict[str, Any]

HEADING_KEYS = frozenset({"code", "name_vi", "name_en", "max", "scored_by"})
_RULE_KEYS = frozenset({"params", "unit", "stated_max", "rules_vi"}).union(
    *({*rule.parameters, *rule.lists} for rule in RULES.values())
)
_CAP_KEYS = {BONUS: "bonus_max", DEDUCTIONS: "deduction_max"}
_NEW_PARTS = {BONUS: ("DT", "Điểm thưởng"), DEDUCTIONS: ("TR", "Điểm trừ")}
_ONES = ("", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX")


@dataclass(eq=False, slots=True)
class EditorLine:
    """A heading, an item, or something unused. `node` is its document without the rows below it."""

    node: Node
    area: str = ""
    """SECTIONS, BONUS or DEDUCTIONS; empty if the line is not scored."""
    depth: int = 0
    parent: str | None = None
    """The code of the heading under which it was numbered; None if it has no code yet."""
    unused: UnusedKind = UnusedKind.ROW
    """Its kind of unused content, while it has no area."""
    hidden: str = ""
    """The beginning of its code that its label leaves out."""

    @property
    def code(self) -> str:
        """Its code; of an unused row, the number that it has in the file."""
        return coerce_text(self.node.get("code"))

    @property
    def label(self) -> str:
        """What people read for its code."""
        return write_label(self.code, self.hidden)

    @property
    def name(self) -> str:
        """Its wording."""
        return coerce_text(self.node.get("name_vi"))

    @property
    def points(self) -> Decimal | None:
        """Its points or its cap, if it has any."""
        return read_number(self.node, "max")

    @property
    def values(self) -> Data:
        """Its keys together with its rule's parameters, wherever the document has them."""
        return {**coerce_mapping(self.node.get("params")), **self.node}

    @property
    def is_heading(self) -> bool:
        """Whether other rows stand below it."""
        return bool(self.area) and self.node.get("kind") in (None, RuleKind.GROUP)

    def set_rule(self, kind: RuleKind, **values: Any) -> None:
        """Replace how it is scored, keeping its words, points and evidence."""
        kept = {key: value for key, value in self.node.items() if key not in _RULE_KEYS}
        self.node = {**kept, "kind": kind.value, **values}

    def make_heading(self) -> None:
        """Turn an item into a heading; its points become the subtotal to be checked."""
        if not self.is_heading:
            kept = {key: value for key, value in self.node.items() if key in HEADING_KEYS}
            self.node = {**kept, "kind": RuleKind.GROUP.value, "stated_max": kept.get("max")}


def read_lines(data: Data) -> list[EditorLine]:
    """List a valid table's rows in order, each followed by the unused content at its place."""
    scored = [line for part in data[SECTIONS] for line in _flatten_node(part, SECTIONS, 0, "")]
    for area in (BONUS, DEDUCTIONS):
        scored += _flatten_node(data[area], area, 0, "") if data.get(area) else ()
    hidden = find_hidden_prefix(data)
    scored = [replace(line, hidden=hidden) for line in scored]
    codes = {line.code for line in scored}
    after: dict[str, list[EditorLine]] = defaultdict(list)
    for unused_row in read_unused(data):
        node = {
            "code": unused_row.number,
            "name_vi": unused_row.text,
            "max": write_number(unused_row.points),
        }
        after[unused_row.after if unused_row.after in codes else ""].append(
            EditorLine(node, unused=unused_row.kind)
        )
    return after[""] + [listed_line for line in scored for listed_line in (line, *after[line.code])]


def _flatten_node(node: Data, area: str, depth: int, parent: str) -> Iterator[EditorLine]:
    inside = "children" if area == SECTIONS or depth else "items"
    yield EditorLine(
        {key: value for key, value in node.items() if key != inside}, area, depth, parent
    )
    for child in coerce_list(node.get(inside)):
        yield from _flatten_node(child, area, depth + 1, node["code"])


def write_lines(data: Data, lines: Sequence[EditorLine]) -> Node:
    """Return the document `data` with these rows. The lines get their new codes in place."""
    edited = deepcopy({key: data[key] for key in data.keys() - {SECTIONS, BONUS, DEDUCTIONS}})
    _drop_empty_headings(lines)
    taken = {line.code for line in lines if line.area and line.parent is not None}
    edited[SECTIONS] = _nest_lines(
        [line for line in lines if line.area == SECTIONS], "children", taken
    )
    edited["scale"]["base_max"] = write_number(_add_up(edited[SECTIONS]))
    for area in (BONUS, DEDUCTIONS):
        _write_added_part(edited, area, [line for line in lines if line.area == area], taken)
    if BONUS in edited and not data.get(BONUS):
        edited["scale"]["may_exceed_base"] = True
    _drop_lost_references(edited)
    unused = [write_unused(unused_row) for unused_row in _collect_unused(lines)]
    if unused or edited.get("source"):
        edited["source"] = {**coerce_mapping(edited.get("source")), "unused": unused}
    return edited


def _drop_empty_headings(lines: Sequence[EditorLine]) -> None:
    filled = {line.area for line in lines if not line.is_heading}
    next_depth: dict[str, int] = defaultdict(int)
    for line in reversed(lines):
        is_nested = line.area == SECTIONS or line.depth
        empty = line.depth >= next_depth[line.area] if is_nested else line.area not in filled
        if line.is_heading and empty:
            line.area = ""
        next_depth[line.area] = line.depth


def _nest_lines(lines: Sequence[EditorLine], inside: str, taken: set[str]) -> list[Node]:
    """Nest lines by depth, each under the nearest heading above it that is less deep."""
    parts: list[Node] = []
    open_headings = [(-1, "", parts)]
    for line in lines:
        while open_headings[-1][0] >= line.depth:
            open_headings.pop()
        _, parent, rows = open_headings[-1]
        if line.parent != parent:
            # A row that moved is numbered by its new place; an unused one keeps the file's number.
            own = convert_to_code(line.code).rpartition(".")[2] if line.parent is None else ""
            line.node["code"] = _take_code(parent, own, len(rows) + 1, taken)
        node = dict(line.node)
        if line.is_heading:
            below = node["children" if parent else inside] = list[Node]()
            open_headings.append((line.depth, line.code, below))
        else:
            node.pop("ceiling", None)
        if not line.is_heading and not parent:  # a part cannot be scored itself
            item = {**node, "code": _take_code(line.code, "", 1, taken)}
            node = {"code": line.code, "name_vi": line.name, "kind": "group", inside: [item]}
        rows.append(node)
    return parts


def _take_code(parent: str, own: str, place: int, taken: set[str]) -> str:
    """Reserve a free code: from the row's own number if possible, else from its position."""
    if parent:
        stem = parent[: LONGEST - len(".9999")].rstrip(".")
        wished = [f"{parent}.{own}"] if own else []
        counted = (f"{stem}.{n}" for n in count(place))
    else:
        wished = [own] if own.isupper() else []
        counted = (
            "X" * (n // 10) + _ONES[n % 10] if n <= MOST_PARTS else str(n) for n in count(place)
        )
    free = (code for code in chain(wished, counted) if code not in taken and len(code) <= LONGEST)
    taken.add(code := next(free))
    return code


def _add_up(nodes: Sequence[Node]) -> Decimal:
    for node in nodes:
        if "children" in node:
            added = _add_up(node["children"])
            ceiling = read_number(node, "max")
            if node.get("ceiling"):
                added = min(added, read_number(node, "stated_max") or ceiling or added)
            node["max"] = write_number(added)
    return sum((read_number(node, "max") or ZERO for node in nodes), ZERO)


def _write_added_part(
    edited: Node, area: str, lines: Sequence[EditorLine], taken: set[str]
) -> None:
    edited["scale"].pop(_CAP_KEYS[area], None)
    if not lines:
        return
    code, name = _NEW_PARTS[area]
    new_heading = EditorLine({"code": code, "name_vi": name}, area)
    heading = next((line for line in lines if line.is_heading and not line.depth), new_heading)
    items = [line for line in lines if line is not heading]
    known = {None, heading.code, *(line.code for line in items if line.is_heading)}
    items.sort(key=lambda line: line.parent not in known)  # newcomers go last
    if heading.points:
        edited["scale"][_CAP_KEYS[area]] = heading.node["max"]
        for line in items:
            if (line.points or ZERO) > heading.points:
                del line.node["max"]  # it is bounded by the part's cap
    (edited[area],) = _nest_lines([heading, *items], "items", taken)


def _drop_lost_references(edited: Node) -> None:
    sections = {part["code"] for part in edited[SECTIONS]}
    parts = sections | {edited[area]["code"] for area in _CAP_KEYS if area in edited}
    for period in edited["periods"]:
        if optional := period.get("optional_sections"):
            period["optional_sections"] = [code for code in optional if code in parts]
    if steps := coerce_mapping(edited.get("ranking")).get("tie_breakers"):
        kept = [step for step in steps if step.get("section") in {None, *sections}]
        edited["ranking"]["tie_breakers"] = kept


def _collect_unused(lines: Sequence[EditorLine]) -> Iterator[Unused]:
    after = ""
    for line in lines:
        if line.area:
            after = line.code
        else:
            yield Unused(line.unused, line.name, after, line.code, line.points)
