"""The edits of one row of a criteria table: what it is, its depth, points, wording and rule."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from enum import StrEnum
from functools import partial
from itertools import count, takewhile

from models.criteria import refusals
from models.criteria.rules.answers import PERCENT
from models.criteria.rules.editing.lines import (
    HEADING_KEYS,
    Data,
    EditorLine,
    Node,
    read_lines,
    write_lines,
)
from models.criteria.rules.editing.values import (
    LONG_NAME,
    read_entries,
    read_name,
    read_points,
    require_valid,
    require_valid_item,
    split_cap,
)
from models.criteria.rules.import_report import UnusedKind, write_number
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.kinds.rule import BONUS, DEDUCTIONS, SECTIONS
from models.criteria.rules.numbering import LONGEST, convert_to_code, rename_parts
from models.criteria.rules.transcript.entries import IMPORTED, add_zero_level
from models.criteria.rules.transcript.wording import note_gain, note_loss
from models.shared.document_validation import coerce_list, read_number
from models.shared.points import MINUS, ZERO
from models.shared.refusals import Refusal, UnknownButton

_ADDED_KINDS = {BONUS: RuleKind.BONUS, DEDUCTIONS: RuleKind.DEDUCTION}


class RowEdit(StrEnum):
    """What can be done to a row."""

    PART = "part"
    ITEM = "item"
    BONUS = "bonus"
    DEDUCTION = "deduction"
    NOTE = "note"
    IGNORE = "ignore"
    UNGROUP = "ungroup"
    MERGE_LEVELS = "merge"
    INDENT = "indent"
    OUTDENT = "outdent"
    POINTS = "points"
    UNCAP = "uncap"
    WORDING = "wording"
    CODE = "code"
    ADD = "add"
    FREE = "free"
    BINARY = "binary"
    TARGET = "target"
    LEVELS = "levels"
    EACH = "each"
    LESS = "less"
    CEILING = "ceiling"
    SUM = "sum"
    SHORTFALL = "shortfall"


ADDED_RULES = (RowEdit.FREE, RowEdit.LEVELS, RowEdit.EACH)
ITEM_RULES = (*ADDED_RULES, RowEdit.LESS, RowEdit.BINARY, RowEdit.TARGET, RowEdit.SHORTFALL)
"""The rules that the editor and the import grid offer; a bonus or deduction has the first three."""
_OPEN_PRICES = (UnusedKind.PRICE, UnusedKind.DEDUCTION)


@dataclass(frozen=True, slots=True)
class Cursor:
    """One line of an outline among its neighbours, and what was typed for it."""

    lines: list[EditorLine]
    index: int
    typed: str = ""

    @property
    def line(self) -> EditorLine:
        """The line itself."""
        return self.lines[self.index]

    def find_above(self, area: str = "", depth: int | None = None) -> EditorLine | None:
        """Find the nearest scored line above, optionally of that area and at most that deep."""
        for line in (self.lines[index] for index in reversed(range(self.index))):
            if line.area and area in ("", line.area) and (depth is None or line.depth <= depth):
                return line
        return None

    def list_following(self, area: str, depth: int) -> list[EditorLine]:
        """List the area's next lines, for as long as they are deeper than `depth`."""
        following = (line for line in self._walk_below() if line.area == area)
        return list(takewhile(lambda line: line.depth > depth, following))

    def list_unused_below(self) -> list[EditorLine]:
        """List the unused lines between this one and the next that is scored."""
        return list(takewhile(lambda line: not line.area, self._walk_below()))

    def _walk_below(self) -> Iterator[EditorLine]:
        return (self.lines[index] for index in range(self.index + 1, len(self.lines)))

    def list_inside(self) -> list[EditorLine]:
        """List the lines under a heading; none for any other line."""
        return self.list_following(self.line.area, self.line.depth) if self.line.is_heading else []


def list_edits(at: Cursor) -> frozenset[RowEdit]:
    """Return the edits that apply to a line."""
    line = at.line
    inside = at.list_inside()
    in_base = line.area == SECTIONS
    is_item = bool(line.area) and not line.is_heading
    is_note = not line.area and line.unused is UnusedKind.NOTE
    above = at.find_above(SECTIONS, line.depth)
    possible = {
        RowEdit.PART: not in_base or line.depth,
        RowEdit.ITEM: in_base == line.is_heading,
        RowEdit.BONUS: line.area != BONUS,
        RowEdit.DEDUCTION: line.area != DEDUCTIONS,
        RowEdit.NOTE: not inside and not is_note and at.find_above(),
        RowEdit.IGNORE: line.area or is_note,
        RowEdit.UNGROUP: in_base and inside,
        RowEdit.MERGE_LEVELS: in_base
        and len(inside) > 1
        and not any(inner_line.is_heading for inner_line in inside),
        RowEdit.INDENT: in_base and above and above.depth == line.depth,
        RowEdit.OUTDENT: in_base and line.depth > 1,
        RowEdit.POINTS: not (in_base and inside),
        RowEdit.UNCAP: line.area in _ADDED_KINDS and line.points and not line.node.get("tiers"),
        RowEdit.WORDING: True,
        RowEdit.CEILING: in_base and inside,
        RowEdit.SUM: in_base
        and inside
        and (line.node.get("ceiling") or line.node.get("taken_max")),
        **dict.fromkeys((RowEdit.CODE, RowEdit.ADD), line.area),
        **dict.fromkeys(ITEM_RULES if in_base else ADDED_RULES, is_item),
    }
    return frozenset(edit for edit, offered in possible.items() if offered)


def edit_row(data: Data, index: int, edit: RowEdit, typed: str = "") -> tuple[Node, int]:
    """Apply one edit to a valid table; return the new table and the line's new index.

    Raises UnknownButton for an edit that the line does not have, else a refusal that says why not.
    """
    at = Cursor(read_lines(data), index, typed)
    if not 0 <= index < len(at.lines) or edit not in list_edits(at):
        raise UnknownButton
    old_code = at.line.code
    _EDITS[edit](at)
    if edit in ITEM_RULES:  # the head has now said how the row's prices count
        settled = [line for line in at.list_unused_below() if line.unused in _OPEN_PRICES]
        at.lines[:] = [line for line in at.lines if line not in settled]
    if edit is RowEdit.EACH and at.line.area == SECTIONS and data["id"].startswith(IMPORTED):
        at.line.node["name_vi"] = note_gain(at.line.name)  # this ends the warning about a guess
    if edit is RowEdit.CODE:
        data = rename_parts(data, {old_code: at.line.code})
    edited = write_lines(data, at.lines)
    require_valid(edited)
    same = (
        n
        for n, line in enumerate(read_lines(edited))
        if _make_line_key(line) == _make_line_key(at.line)
    )
    return edited, min(same, key=lambda n: abs(n - index), default=0)


def edit_cells(at: Cursor, wording: str | None, points: str | None) -> None:
    """Change a line's wording or points in place and check that line alone, as one of many.

    A refused line stays as it was. `write_lines` and `require_valid` follow the last one.
    """
    line = at.line
    before = dict(at.line.node)
    try:
        if points is not None:
            _set_points(Cursor(at.lines, at.index, points))
        if wording is not None:
            _set_wording(Cursor(at.lines, at.index, wording))
        if line.area and not line.is_heading:
            require_valid_item(line.node)
    except Refusal:
        line.node = before
        raise


def give_rule(item: Node, rule: RowEdit, typed: str) -> Node | None:
    """Return a single item with one of its rules; None unless what was typed fits its points."""
    area = next((area for area, kind in _ADDED_KINDS.items() if kind == item["kind"]), SECTIONS)
    at = Cursor([EditorLine({**item, "code": "1"}, area=area, depth=1)], 0, typed)
    if rule not in list_edits(at):
        return None
    try:
        _EDITS[rule](at)
        require_valid_item(at.line.node)
    except Refusal:
        return None
    is_same_worth = read_number(item, "max") in (None, at.line.points)
    return {**at.line.node, "code": item["code"]} if is_same_worth else None


def _make_line_key(line: EditorLine) -> tuple[str, str, str]:
    return line.area, line.code, line.name


# -- what a row is --------------------------------------------------------------------------------


def _make_part(at: Cursor) -> None:
    """Begin a part here; it takes the rest of the part that the line stood in."""
    line = at.line
    inside = at.list_inside()
    rest = at.list_following(SECTIONS, 0)
    _detach_note(at)
    if line.area == SECTIONS:
        _shift_lines(inside, -line.depth)
        parent = at.find_above(SECTIONS)
        if parent and read_number(parent.node, "stated_max") != parent.points:
            _restore_item(parent)
    elif inside:
        line.area = SECTIONS
        line.set_rule(RuleKind.GROUP)
        for inner_line in inside:
            inner_line.node["max"] = inner_line.node.get("max") or line.node.get("max")
            if inner_line.is_heading:
                inner_line.area = SECTIONS
                inner_line.depth = inner_line.depth - line.depth
                inner_line.node["ceiling"] = True
            else:
                _move_item(inner_line, SECTIONS, inner_line.depth - line.depth)
    elif not rest:
        _move_item(line, SECTIONS, 0)
    if rest:
        line.make_heading()
    # The rest stays beside what the line holds, and must not fall into its last group.
    shallowest = len(at.lines)
    for later_line in rest[len(inside) :]:
        shallowest = min(shallowest, later_line.depth)
        later_line.depth -= shallowest - 1
    line.area = SECTIONS
    line.depth = 0


def _make_item(at: Cursor) -> None:
    line = at.line
    if at.typed:
        line.node["max"] = write_number(read_points(at.typed))
    if line.is_heading:
        line.node["max"] = line.node.get("stated_max") or line.node["max"]
        for inner_line in at.list_inside():
            inner_line.area = ""
        line.set_rule(RuleKind.POINTS)
        return
    _detach_note(at)
    above = at.find_above(SECTIONS)
    if above is None:
        depth = 0
    else:
        depth = above.depth + above.is_heading if above is at.find_above() else 1
    _move_item(line, SECTIONS, depth)


def _make_added(area: str, at: Cursor) -> None:
    """Move a row to bonus or deductions; a whole part becomes that part if there is none yet."""
    line = at.line
    inside = at.list_inside()
    becomes_part = (
        inside and not line.depth and all(other_line.area != area for other_line in at.lines)
    )
    _detach_note(at)
    for moved_line in (line, *inside):
        if moved_line.is_heading:
            moved_line.area = ""
        else:
            _move_item(moved_line, area, 1)
    if becomes_part:
        line.node["max"] = line.node.get("stated_max") or line.node.get("max") or None
        line.node = {key: value for key, value in line.node.items() if key in HEADING_KEYS}
        line.area = area


def _move_item(line: EditorLine, area: str, depth: int) -> None:
    """Put an item into another area. Levels and a price go with it; other rules do not fit."""
    values = line.values
    points = abs(line.points or ZERO)
    kind = RuleKind.POINTS
    rule = {}
    if tiers := values.get("tiers"):
        points = read_number(tiers[0], "points") or ZERO
        kind = RuleKind.TIERED
        rule = {"tiers": tiers}
    elif values.get("per_unit"):
        kind = RuleKind.COUNT
        rule = {key: values[key] for key in ("per_unit", "every", "unit") if key in values}
    elif area == DEDUCTIONS and not points and len(losses := values.get("violations", ())) == 1:
        points = read_number(losses[0], "cap") or ZERO
        rule = {"per_unit": losses[0]["points"], "every": losses[0].get("every", 1)}
    if area == SECTIONS and not points:
        raise refusals.RowPointsNeeded
    line.set_rule(_ADDED_KINDS.get(area, kind), max=write_number(points or None), **rule)
    line.node = add_zero_level(line.node)
    line.node.pop("na_allowed", None)
    if area == DEDUCTIONS:
        line.node.pop("evidence_required", None)
    line.area = area
    line.depth = depth


def _make_note(at: Cursor) -> None:
    """Show the row's words with the row above, where units read them while they score."""
    above = at.find_above()
    if above is None:
        raise UnknownButton
    if not at.list_following(SECTIONS, above.depth):
        _restore_item(above)
    above.node["name_vi"] = f"{above.name} ({at.line.name})"
    at.line.area = ""
    at.line.unused = UnusedKind.NOTE


def _detach_note(at: Cursor) -> None:
    """Take a note's words out of the name of the row above."""
    line = at.line
    above = at.find_above()
    if line.area or line.unused is not UnusedKind.NOTE:
        return
    line.unused = UnusedKind.ROW
    for written in (f" ({line.name})", f"; {line.name}", f"{line.name}; "):
        if above and written in above.name:
            above.node["name_vi"] = above.name.replace(written, "", 1)
            return


def _ignore_line(at: Cursor) -> None:
    _detach_note(at)
    for line in (at.line, *at.list_inside()):
        line.area = ""


def _ungroup_line(at: Cursor) -> None:
    """Drop a heading alone. The items of a part join the part before; its groups become parts."""
    inside = at.list_inside()
    has_own_items = any(line.depth == 1 and not line.is_heading for line in inside)
    if not (has_own_items and at.find_above()):
        _shift_lines(inside, -1)
    at.line.area = ""


def _merge_levels(at: Cursor) -> None:
    inside = at.list_inside()
    _write_levels(at.line, [(line.name, line.points or ZERO) for line in inside])
    at.lines[:] = [line for line in at.lines if line not in inside]


# -- depth ----------------------------------------------------------------------------------------


def _indent_line(at: Cursor) -> None:
    if above := at.find_above(SECTIONS, at.line.depth):
        above.make_heading()
    _shift_lines([at.line, *at.list_inside()], 1)


def _outdent_line(at: Cursor) -> None:
    """End the group before this line, so that the order of the rows stays that of the file."""
    if above := at.find_above(SECTIONS):
        _restore_item(above)
    _shift_lines([at.line, *at.list_following(SECTIONS, at.line.depth - 1)], -1)


def _shift_lines(lines: Sequence[EditorLine], by: int) -> None:
    for line in lines:
        line.depth += by


def _restore_item(emptied: EditorLine) -> None:
    """Turn a heading that loses all its rows into an item, if it had points of its own."""
    if stated := emptied.node.get("stated_max"):
        emptied.set_rule(RuleKind.POINTS, max=stated)


# -- points and words -----------------------------------------------------------------------------


def _read_points_for(at: Cursor, typed: str) -> Decimal:
    """Parse an item's points: above 0, and within the cap of its bonus or deductions part."""
    points = read_points(typed)
    if not points:
        raise refusals.RowPointsNeeded
    part = at.find_above(at.line.area, 0) if at.line.area in _ADDED_KINDS else None
    if part and part.points and points > part.points:
        raise refusals.AbovePartCap(part.label, part.points)
    return points


def _set_points(at: Cursor) -> None:
    node = at.line.node
    points = _read_points_for(at, at.typed)
    if tiers := node.get("tiers"):
        if points <= (read_number(tiers[1], "points") or ZERO):
            raise refusals.RuleDoesNotFit
        if read_number(tiers[0], "points") == at.line.points or not at.line.points:
            node["tiers"] = [{**tiers[0], "points": write_number(points)}, *tiers[1:]]
    node["max"] = write_number(points)


def _set_ceiling(at: Cursor) -> None:
    """Limit what a heading's rows add or, if they only take away, what they take."""
    points = write_number(_read_points_for(at, at.typed))
    limit = {"ceiling": True, "stated_max": points} if at.line.points else {"taken_max": points}
    at.line.node |= limit


def _drop_limits(at: Cursor) -> None:
    for key in ("ceiling", "stated_max", "taken_max"):
        at.line.node.pop(key, None)


def _remove_cap(at: Cursor) -> None:
    del at.line.node["max"]


def _set_wording(at: Cursor) -> None:
    line = at.line
    above = at.find_above()
    name = read_name(at.typed, LONG_NAME)
    if name == line.name:
        return
    if above and line.name and not line.area and line.unused is UnusedKind.NOTE:
        above.node["name_vi"] = name.join(above.name.rsplit(line.name, 1))
    line.node["name_vi"] = name
    line.node.pop("name_en", None)


def _set_code(at: Cursor) -> None:
    code = convert_to_code(read_name(at.typed, LONGEST))
    others = {line.code.casefold() for line in at.lines if line.area and line is not at.line}
    if not code or code.casefold() in others:
        raise refusals.CodeNotFree
    for line in at.list_inside():
        line.parent = None  # each keeps its own number under the new code
    at.line.node["code"] = code


def _add_items(at: Cursor) -> None:
    area = at.line.area
    depth = at.line.depth + at.line.is_heading
    entries = read_entries(at.typed, LONG_NAME)
    for place, (name, points) in enumerate(entries, at.index + 1 + len(at.list_unused_below())):
        line = EditorLine({"name_vi": name, "max": write_number(_read_points_for(at, points))})
        _move_item(line, area, depth)
        at.lines.insert(place, line)


# -- how an item is scored ------------------------------------------------------------------------


def _set_kind(kind: RuleKind, at: Cursor, **values: object) -> None:
    at.line.set_rule(_ADDED_KINDS.get(at.line.area, kind), **values)


def _set_price(at: Cursor) -> None:
    typed, cap = split_cap(at.typed)
    price = write_number(_read_points_for(at, typed))
    if cap:
        at.line.node["max"] = write_number(_read_points_for(at, cap))
    old = at.line.values
    kept = old.keys() & {"every", "unit", "highest"} if old.get("per_unit") else set()
    _set_kind(RuleKind.COUNT, at, per_unit=price, **{key: old[key] for key in kept})


def _set_shortfall(at: Cursor) -> None:
    """Price each per cent below the target; a proportional item keeps its target and unit."""
    price = write_number(_read_points_for(at, at.typed.lstrip(MINUS)))
    line = at.line
    if line.node["kind"] != RuleKind.PROPORTIONAL:
        _EDITS[RowEdit.TARGET](at)
    line.node.pop("per_percent", None)
    line.node["params"] = {**(line.node.get("params") or {}), "per_percent": price}


def _set_levels(at: Cursor) -> None:
    _write_levels(at.line, [(name, read_points(points)) for name, points in read_entries(at.typed)])


def _write_levels(line: EditorLine, levels: Sequence[tuple[str, Decimal]]) -> None:
    ordered = sorted(levels, key=lambda level: level[1], reverse=True)
    if len(ordered) <= 1:
        raise refusals.TwoLevelsNeeded
    tiers = [{"vi": name, "points": write_number(points)} for name, points in ordered]
    line.set_rule(_ADDED_KINDS.get(line.area, RuleKind.TIERED), tiers=tiers, max=tiers[0]["points"])
    line.node = add_zero_level(line.node)


def _set_violations(at: Cursor) -> None:
    """Set an item's violations. One with the same words keeps its code, which answers use."""
    old = {violation["vi"]: violation for violation in coerce_list(at.line.node.get("violations"))}
    used = {violation["code"] for violation in old.values()}
    free = (f"v{n}" for n in count(1) if f"v{n}" not in used)
    violations = []
    for name, typed in read_entries(at.typed):
        violation = {**(old.get(name) or {"code": next(free)}), "vi": note_loss(name)}
        violation.pop("cap", None)
        for key, points in zip(("points", "cap"), split_cap(typed), strict=True):
            if points or key == "points":
                violation[key] = write_number(_read_points_for(at, points.lstrip(MINUS)))
        violations.append(violation)
    if not old:
        at.line.set_rule(RuleKind.SUBTRACT)
    at.line.node["violations"] = violations


_EDITS: Mapping[RowEdit, Callable[[Cursor], None]] = {
    RowEdit.PART: _make_part,
    RowEdit.ITEM: _make_item,
    RowEdit.BONUS: partial(_make_added, BONUS),
    RowEdit.DEDUCTION: partial(_make_added, DEDUCTIONS),
    RowEdit.NOTE: _make_note,
    RowEdit.IGNORE: _ignore_line,
    RowEdit.UNGROUP: _ungroup_line,
    RowEdit.MERGE_LEVELS: _merge_levels,
    RowEdit.INDENT: _indent_line,
    RowEdit.OUTDENT: _outdent_line,
    RowEdit.POINTS: _set_points,
    RowEdit.UNCAP: _remove_cap,
    RowEdit.CEILING: _set_ceiling,
    RowEdit.SUM: _drop_limits,
    RowEdit.WORDING: _set_wording,
    RowEdit.CODE: _set_code,
    RowEdit.ADD: _add_items,
    RowEdit.FREE: partial(_set_kind, RuleKind.POINTS),
    RowEdit.BINARY: partial(_set_kind, RuleKind.BINARY),
    RowEdit.TARGET: partial(_set_kind, RuleKind.PROPORTIONAL, unit=PERCENT, target=100),
    RowEdit.SHORTFALL: _set_shortfall,
    RowEdit.LEVELS: _set_levels,
    RowEdit.EACH: _set_price,
    RowEdit.LESS: _set_violations,
}
