"""Place the rows that only name a price, at any depth, and find the headings that are ceilings.

A row of its own that adds for each occasion counts up to the points of the heading above it. One
that takes away is a deduction of that heading. Where no heading has points, both belong to the
whole table. A price below an item is left there: it is that item's rule.
"""

import re
from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from models.criteria.rules.document_schema import DEEPEST
from models.criteria.rules.transcript.bonuses_and_deductions import (
    are_counted,
    list_leaves,
    mark_as_losses,
)
from models.criteria.rules.transcript.model import SIGNS, Direction, Line, RowKind
from models.criteria.rules.transcript.scoring import find_loss, find_points, split_rules
from models.criteria.rules.transcript.tree import ZERO, Node, describe_line
from models.criteria.rules.transcript.wording import (
    find_reference,
    find_total_limit,
    is_bonus,
    is_degree,
    is_minus,
    parse_price_each,
    states_gain,
)

_REMARK = re.compile(r"\W*(?:ghi chú|lưu ý|chú ý)\b", re.IGNORECASE)


def place_prices(root: Node) -> None:
    """Turn the rows that only name a price into items, deductions or bonuses."""
    for node in list(root.walk()):
        node.children = [row for row in node.children if not _deducts_elsewhere(row, node)]
    parts = [part for part in root.children if part.worth and not part.is_aside]
    _raise_blocks(parts)
    for node in (node for part in parts for node in list(part.walk())):
        _attach_losses(node)
    _place_rows(root, None, is_table=True)
    for part in parts:
        _place_below(part, None, is_table=len(parts) == 1)


def _raise_blocks(parts: Sequence[Node]) -> None:
    """Give a part the unnumbered blocks that follow its last item, if no other item has any.

    Blocks at the very end belong to the whole table, unless an earlier part has its own.
    """
    has_blocks = False
    for part in parts:
        items = [row for row in part.children if row.worth and not row.is_aside]
        owners = [item for item in items if any(map(_is_block, item.children))]
        is_open = has_blocks or part is not parts[-1]
        is_last = bool(len(items) > 1 and owners) and owners[0] is items[-1] is part.children[-1]
        if is_open and is_last and not owners[0].line.marked:
            rows = owners[0].children
            start = next(at for at, row in enumerate(rows) if _is_block(row))
            if all(row.is_aside and not row.line.number for row in rows[start:]):
                part.children += rows[start:]
                del rows[start:]
        has_blocks |= any(map(_is_block, part.children))


def _is_block(node: Node) -> bool:
    return node.is_aside and bool(node.children) and not node.line.marked


def _attach_losses(heading: Node) -> None:
    """Where no numbers tell them apart, let a negative row take from the item above it."""
    if heading.is_aside or states_ceiling(heading):
        return
    rows: list[Node] = []
    for row in heading.children:
        line = row.line
        item = rows[-1] if rows else row
        is_loss = 0 < -(line.points or ZERO) <= (item.stated or ZERO) and not row.children
        is_bare = not (line.number or item.line.number or line.marked)
        is_item = not (item.added or item.is_aside or row.is_aside)
        (item.children if is_loss and is_bare and is_item else rows).append(row)
    heading.children = rows


def states_ceiling(node: Node) -> bool:
    """Tell whether a heading's points cap its rows by its own words, or by its owner's choice."""
    line = node.line
    if line.summing:
        return line.summing == RowKind.CEILING
    rows = [row.line for row in node.children if row.worth]
    has_best = any(row.points == line.points for row in rows)
    are_degrees = has_best and 2 * sum(is_degree(row.name) for row in rows) > len(rows)
    is_said = line.up_to and find_total_limit(line.text) in (None, line.points) and not are_degrees
    return is_said or _is_plus_block(node)


def may_add_up(rows: Sequence[Node]) -> bool:
    """Tell whether the rows below an item are several prices, none of which takes away."""
    priced = [row.line for row in rows if row.is_rule]
    are_prices = all(_find_price(line) and _find_sign(line) != Direction.MINUS for line in priced)
    return len(priced) > 1 and are_prices and not any(line.plus for line in priced)


def _deducts_elsewhere(row: Node, above: Node) -> bool:
    """Tell whether a remark names a deduction of another row than the one that it follows."""
    line = row.line
    if row.children or line.marked or not _REMARK.match(line.name) or not find_loss(line.text):
        return False
    return find_reference(line.text) not in ("", above.line.number)


def _is_plus_block(node: Node) -> bool:
    return node.line.counted and is_bonus(node.line.name) and bool(node.children)


def _place_below(node: Node, limit: Decimal | None, *, is_table: bool = False) -> None:
    """Place the prices under a heading. `limit`: the points of the nearest heading above it."""
    if node.whole or node.is_aside or (node.levels and not node.line.summing):
        return
    if node.line.summing == RowKind.SUM and node.added:
        node.line = replace(node.line, points=None)
    if _is_plus_block(node):
        has_prices = any(row.is_rule and not row.worth for row in node.children)
        is_bounded = not has_prices and 0 < node.added <= (limit or ZERO)
        node.line = replace(node.line, points=node.stated or (None if is_bounded else limit))
        for row in list(node.walk())[1:]:
            row.line = replace(row.line, direction=row.line.direction or Direction.PLUS)
    limit = node.stated or limit
    _count_only_block(node)
    groups = [row for row in node.children if row.worth or _is_plus_block(row)]
    for group in groups:
        _place_below(group, limit)
    node.holds_prices = any(group.holds_prices and not group.stated for group in groups)
    _place_rows(node, limit, is_table=is_table)


def _count_only_block(node: Node) -> None:
    """Let a ceiling that has nothing but blocks below it be filled by the block that adds."""
    rows = [row for row in node.children if row.is_rule or row.children]
    if not (rows and node.stated and node.line.up_to and all(row.is_aside for row in rows)):
        return
    line = rows[0].line
    if is_bonus(line.name) and not is_minus(line.name) and rows[0].children:
        rows[0].line = replace(line, counted=line.points in (None, node.stated))


def _place_rows(node: Node, limit: Decimal | None, *, is_table: bool) -> None:
    items = [row for row in node.children if row.worth and not row.is_aside]
    is_capped = bool(limit) and states_ceiling(node)
    has_gains = (
        bool(limit)
        and not items
        and may_add_up(node.children)
        and all(
            (_find_sign(row.line) or node.line.direction) == Direction.PLUS
            for row in node.children
            if row.is_rule
        )
    )
    if not (items or has_gains or _is_plus_block(node)):
        return
    is_full = not is_capped and sum((row.worth or ZERO for row in items), ZERO) == node.worth
    are_numbered = any(row.line.number for row in items)
    for row in node.children:
        line = row.line
        is_own_row = is_capped or has_gains or (are_numbered and bool(line.number))
        if row.is_aside:
            if is_minus(line.name) and not is_bonus(line.name) and not is_table:
                _keep_losses(row)
        elif is_own_row and not row.worth and not line.marked:
            sign = Direction.PLUS if has_gains else _find_sign(line)
            is_on_top = is_full and bool(items) and sign == Direction.PLUS and not line.each
            if sign == Direction.MINUS:
                _place_loss(row, is_table=is_table)
            elif limit and not (is_on_top and not line.direction):
                node.holds_prices |= _place_gain(row, sign, limit, is_capped=is_capped)
            elif (price := _find_price(line)) and not line.plus:
                row.line = replace(line, points=None, plus=price, is_unsigned=not sign)


def _find_price(line: Line) -> Decimal | None:
    """Return what a line gives or takes for each occasion, by its cell or its only sentence."""
    if line.each:
        return abs(line.points or line.plus or line.minus or ZERO)
    rules = [rule for rule in split_rules(line.text) if find_points(rule)]
    price = parse_price_each(rules[0]) if len(rules) == 1 and line.points is None else None
    return price.points if price else None


def _find_sign(line: Line) -> Direction | None:
    """Return a line's direction by its cells and its words, or else as it was given."""
    if (line.points or 0) < 0 or line.minus or find_loss(line.text):
        return Direction.MINUS
    if line.plus or states_gain(describe_line(line)):
        return Direction.PLUS
    return Direction(line.direction) if line.direction in SIGNS else None


def _place_loss(row: Node, *, is_table: bool) -> None:
    """Keep a row as a deduction of its heading, or else let it be taken to the table's."""
    line = row.line
    if line.plus:
        return
    if is_table or not _keep_losses(row):
        price = abs(line.points or ZERO) or line.minus or find_loss(line.text) or _find_price(line)
        row.line = replace(line, points=-price if price and not line.minus else line.points)


def _keep_losses(node: Node) -> bool:
    """Keep deductions where they stand, if they can be counted; free ones belong to the table."""
    depth = max(row.line.level for row in node.walk())
    has_gains = any(row.line.plus or is_bonus(row.line.name) for row in node.walk())
    if depth < DEEPEST and not has_gains and are_counted(list_leaves([node])):
        mark_as_losses(node).takes = True
    return node.takes


def _place_gain(row: Node, sign: Direction | None, limit: Decimal, *, is_capped: bool) -> bool:
    """Make an item of a row that adds or may add; tell whether it is one now."""
    line = row.line
    if line.plus and not (is_capped and line.written.startswith("+")):
        return False  # a bonus by its column, or by its sign among standard points
    price = _find_price(line)
    if price:
        most = min(find_total_limit(line.text) or limit, limit)
        unit = line.written.partition("/")[2] or "lần"
        rate = "" if parse_price_each(line.text) else f"{price:f} điểm/{unit}".replace(".", ",", 1)
        more = f"{line.more}\n{rate}".strip()
        direction = line.direction or sign or ""
        line = replace(line, points=most, each=False, plus=None, more=more, direction=direction)
    elif line.plus:
        line = replace(line, points=line.plus, plus=None)
    row.line = line
    return line.is_scored
