"""Bonuses and deductions: move them out of the standard points, and find their prices and caps."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal

from models.criteria.rules.transcript.english_rules import AMOUNT
from models.criteria.rules.transcript.model import Direction, Line, Times
from models.criteria.rules.transcript.occasions import read_times
from models.criteria.rules.transcript.provisos import find_proviso, find_step, join_words
from models.criteria.rules.transcript.scoring import (
    find_loss,
    find_points,
    sounds_like_levels,
    split_rules,
)
from models.criteria.rules.transcript.tree import ZERO, Node
from models.criteria.rules.transcript.wording import (
    find_reference,
    find_total_limit,
    find_upper_bound,
    has_other_numbers,
    is_bonus,
    is_bonus_or_deduction,
    is_each,
    is_minus,
    limits_losses,
    list_point_mentions,
    parse_amount,
    parse_cell_points,
    parse_deduction,
    parse_price_each,
    states_gain,
)


def extract_bonuses_and_deductions(root: Node) -> tuple[list[Node], list[Node]]:
    """Take the bonuses and the deductions out of a tree. An item keeps its own deductions."""
    bonus: list[Node] = []
    minus: list[Node] = []
    _lift_added_rows(root, bonus, minus, is_last=True)
    return [reward for reward in bonus if _is_priced(reward)], [
        penalty for penalty in minus if _is_priced(penalty)
    ]


def _lift_added_rows(node: Node, bonus: list[Node], minus: list[Node], *, is_last: bool) -> None:
    scored = [child for child in node.children if not child.is_aside and child.worth]
    is_repeated = any(child.worth == node.stated and not child.children for child in scored)
    is_item = node.at >= 0 and (not scored or is_repeated) and not node.holds_prices
    context = [node.line.name] if node.at >= 0 else []
    kept: list[Node] = []
    rewards: list[Node] = []
    numbered = True
    for child in node.children:
        line = child.line
        closes_table = is_last and not line.number and bool(child.children)
        is_own_loss = child.is_aside and is_item and not is_bonus(line.name) and not closes_table
        if child.takes or is_own_loss:
            kept.append(mark_as_losses(child))
        elif child.is_aside and (child.children or child.line.written or not _is_cap(child)):
            child.notes = [] if is_last else context
            _sort_aside(child, bonus, minus)
        elif child.is_aside:
            kept.append(replace(child, line=replace(line, points=None)))
        elif child.worth:
            _lift_added_rows(
                child, bonus, minus, is_last=is_last and child is scored[-1] and not minus
            )
            kept.append(child)
            numbered = bool(line.number) or line.assumed
        elif _is_only_adding(child):
            rewards.append(child)
            kept += _take_loss_caps(child)
        elif not is_item and _is_only_deducting(child, in_column=numbered):
            minus.append(child)
        else:
            kept.append(child)
    node.children = kept
    if rewards or (node.line.plus and is_item):
        line = replace(node.line, points=node.line.plus, plus=None, minus=None, up_to=True)
        line = replace(line, more="" if rewards else line.more, written="", proof="")
        bonus += [Node(node.at, line, rewards)] if node.at >= 0 else rewards
        prices = {inner.line.plus for reward in rewards for inner in reward.walk()}
        if not rewards or node.line.plus in prices:
            node.line = replace(node.line, plus=None)


def _is_only_adding(node: Node) -> bool:
    lines = [descendant.line for descendant in node.walk()]
    return any(line.plus for line in lines) and not any(line.minus for line in lines)


def _take_loss_caps(node: Node) -> list[Node]:
    """Detach and return the notes that cap an item's deductions but follow its bonuses."""
    notes = {child.at: child for child in node.children if limits_losses(child.line.text)}
    notes = {at: note for at, note in notes.items() if not note.line.plus}
    node.children = [child for child in node.children if child.at not in notes]
    return list(notes.values())


def _is_only_deducting(node: Node, *, in_column: bool) -> bool:
    lines = (descendant.line for descendant in node.walk())
    return any((line.points or 0) < 0 or (in_column and line.minus) for line in lines)


def mark_as_losses(node: Node) -> Node:
    """Make all points under a heading “Điểm trừ” negative, even without a sign."""
    for descendant in node.walk():
        descendant.line = replace(
            descendant.line, direction=descendant.line.direction or Direction.MINUS
        )
        if descendant.line.points:
            descendant.line = replace(descendant.line, points=-abs(descendant.line.points))
    return node


def _sort_aside(node: Node, bonus: list[Node], minus: list[Node]) -> None:
    """Put a heading with the bonuses or the deductions; its lines may belong to the other."""
    adds = is_bonus(node.line.name)
    takes = is_minus(node.line.name)
    own: list[Node] = []
    for child in node.children:
        name = child.line.name
        if adds and takes and _is_priced(child) and not _has_sign(child):
            child.line = replace(child.line, is_unsigned=True)
        if child.children and (is_minus(name) if adds else is_bonus(name)):
            _sort_aside(child, bonus, minus)
        elif adds and _is_loss(child):
            minus.append(child)
        else:
            own.append(child)
    node.children = own
    if adds and takes:
        bonus += own
    else:
        (bonus if adds else minus).append(node)


def _has_sign(node: Node) -> bool:
    line = node.line
    is_gain = line.plus or line.written.lower().startswith(("+", "cộng")) or states_gain(line.text)
    is_loss = (line.points or 0) < 0 or line.minus or find_loss(line.text)
    return bool(is_gain or is_loss or is_bonus_or_deduction(line.name) or _is_cap(node))


def _is_loss(node: Node) -> bool:
    line = node.line
    if line.plus:
        return False
    if line.is_unsigned:
        return line.direction == Direction.MINUS
    if find_loss(line.more) and not states_gain(line.text) and not line.is_scored:
        return True
    return bool(
        (line.points or 0) < 0 or line.minus or is_minus(line.name) or parse_deduction(line.name)
    )


def _get_cell_points(node: Node) -> Decimal:
    return abs(node.line.points or node.line.plus or node.line.minus or ZERO)


def _is_priced(node: Node) -> bool:
    if any(
        _get_cell_points(descendant)
        or any(find_points(descendant.line.text))
        or descendant.line.direction == Direction.FREE
        for descendant in node.walk()
    ):
        return True
    return bool(find_proviso(join_words(row.line for row in node.walk()), is_priced=False))


def _is_cap(node: Node) -> bool:
    """Tell whether a line only remarks on a limit: “Tổng điểm thưởng không quá 5 điểm”."""
    line = node.line
    is_remark = not (line.number or line.written or node.children)
    is_general = is_bonus_or_deduction(line.name) or "tổng" in line.name.lower()
    return (
        is_remark
        and is_general
        and len(list_point_mentions(line.text)) == 1
        and bool(find_total_limit(line.text))
    )


def _is_about(remark: str, heading: Line) -> bool:
    """Tell whether a limit can be a heading's: it names no other row, nor the other direction."""
    is_opposite = "trừ" in remark.lower() if is_bonus(heading.name) else states_gain(remark)
    return find_reference(remark) in ("", heading.number) and not is_opposite


def find_heading_cap(node: Node) -> Decimal | None:
    """Return the limit that a heading of bonuses or deductions states."""
    own = (row for row in node.children if _is_cap(row) and _is_about(row.line.text, node.line))
    remarks = (find_total_limit(row.line.text) for row in own)
    cell = None if node.line.each else _get_cell_points(node)
    return cell or find_total_limit(node.line.text) or next(remarks, None)


def find_stated_cap(parts: Sequence[Node]) -> Decimal | None:
    """Return the most that all parts come to, if each has a heading that says so."""
    return _add_caps([find_heading_cap(part) if part.children else None for part in parts])


def find_cap(parts: Sequence[Node]) -> Decimal | None:
    """Return the most that all parts come to, by their headings or else by their items."""
    limits = [find_limit(leaf, is_gain=True) for leaf in list_leaves(parts)]
    return find_stated_cap(parts) or _add_caps(limits)


def _add_caps(caps: Sequence[Decimal | None]) -> Decimal | None:
    return sum(filter(None, caps), ZERO) if caps and all(caps) else None


def list_leaves(nodes: Sequence[Node]) -> list[Node]:
    """Return the lines that give or take points by themselves, with their details or levels.

    Lines that share a cap come inside their heading, which is marked as a `ceiling`.
    """
    return [leaf for node in nodes for leaf in _list_items(node, is_part=len(nodes) == 1)]


def _attach_rules(nodes: Sequence[Node]) -> list[Node]:
    """Give a rule in brackets to the numbered line above it, whose cell has the points."""
    joined: list[Node] = []
    for node in nodes:
        is_rule = node.line.name.startswith("(") and not node.line.number and not node.line.written
        if is_rule and joined and joined[-1].line.number and _get_cell_points(joined[-1]):
            joined[-1] = replace(joined[-1], details=[*joined[-1].details, node])
        else:
            joined.append(node)
    return joined


def _list_items(node: Node, *, is_part: bool = False) -> Iterator[Node]:
    priced = [
        child for child in _attach_rules(node.children) if _is_priced(child) and not _is_cap(child)
    ]
    cap = find_heading_cap(node)
    whole = replace(node, children=[], details=[*node.details, *node.children])
    explains = not any(child.line.number or _get_cell_points(child) for child in priced)
    if not priced or (explains and len(priced) == 1 and not is_bonus_or_deduction(node.line.name)):
        yield whole
        return
    if tiered := _read_levels(node, priced, cap):
        yield tiered
        return
    context = node.notes if is_bonus_or_deduction(node.line.name) else [*node.notes, node.line.name]
    items = [leaf for child in priced for leaf in _list_items(replace(child, notes=context))]
    together = _add_caps([find_limit(item) for item in items])
    if cap and not is_part and (together is None or together > cap):
        line = replace(node.line, points=cap, up_to=True)
        if len(items) > 1:
            rows = [replace(item, notes=item.notes[len(context) :]) for item in items]
            yield replace(node, line=line, children=rows, whole=True, ceiling=True)
        else:
            yield replace(whole, line=line)
    else:
        yield from items


def _read_levels(node: Node, priced: Sequence[Node], cap: Decimal | None) -> Node | None:
    """Return the line as one item with levels, if that is what the lines inside are."""
    if any(
        child.children or not find_price(child) or find_own_cap(child) != find_price(child)
        for child in priced
    ):
        return None
    tiers = [
        Node(child.at, replace(child.line, points=find_price(child), each=False))
        for child in priced
    ]
    best = max(map(find_price, priced))
    is_list = is_bonus_or_deduction(node.line.name) and any(
        child.line.number.isdigit() for child in priced
    )
    if is_list or cap not in (None, best) or not sounds_like_levels([tier.line for tier in tiers]):
        return None
    return replace(node, line=replace(node.line, points=best), children=tiers, levels=True)


def _list_rules(node: Node) -> list[str]:
    return [rule for descendant in node.walk() for rule in split_rules(descendant.line.text)]


def _has_only_bounds(node: Node) -> bool:
    """Tell whether each amount of a line, in its words and its cells, is only an upper bound."""
    bounds = {find_upper_bound(rule) for rule in _list_rules(node) if find_points(rule)}
    cells = {_get_cell_points(row) for row in node.walk()} - {ZERO}
    is_rate = any(row.line.each for row in node.walk())
    return bool(bounds) and None not in bounds and cells <= bounds and not is_rate


def find_price(node: Node) -> Decimal:
    """Return what one occasion gives or takes; 0 unless there is exactly one price."""
    if node.whole or node.levels or _has_only_bounds(node):
        return ZERO
    prices = {_get_cell_points(detail) for detail in node.details if not detail.line.up_to}
    for rule in _list_rules(node):
        rule_price = parse_deduction(rule) or parse_price_each(rule)
        if rule_price or not node.line.up_to:
            prices |= (
                {rule_price.points}
                if rule_price
                else set(find_points(rule)) - {find_total_limit(rule)}
            )
    prices -= {ZERO}
    if prices:
        return prices.pop() if len(prices) == 1 else ZERO
    return ZERO if node.line.up_to and not _is_plain_rate(node.line) else _get_cell_points(node)


def _is_plain_rate(line: Line) -> bool:
    """Tell whether a line's cell is a rate, and its words name the limit of that rate."""
    amount = parse_cell_points(line.written)
    return bool(amount and amount.each and not amount.up_to and find_total_limit(line.text))


def find_open_proviso(node: Node) -> str:
    """Return the words of a bonus or deduction that its rule would ignore, unless waived."""
    if node.line.is_waived or node.children:
        return ""
    words = join_words(row.line for row in node.walk())
    if node.line.up_to and node.line.written and is_each(words) and not list_point_mentions(words):
        return node.line.written  # the cell may limit each occasion, or all of them
    return find_proviso(words, is_priced=bool(find_price(node))) or find_open_step(node)


def find_open_step(node: Node) -> str:
    """Return a difference with one amount, of which nobody has said how often it counts."""
    words = join_words(row.line for row in node.walk())
    return "" if node.line.times or is_each(words) or not find_price(node) else find_step(words)


def find_exact_price(node: Node) -> Decimal:
    """Return the price of one occasion; 0 unless it uses every number of its sentence."""
    if find_open_proviso(node):
        return ZERO
    has_others = any(has_other_numbers(rule) for rule in _list_rules(node) if is_each(rule))
    return ZERO if has_others and not node.line.times else find_price(node)


def find_times(node: Node) -> str:
    """Return how often the price of a bonus or deduction counts."""
    lines = [row.line for row in node.walk()]
    is_rate = any(read_times(line, line.text) == Times.EACH for line in lines)
    return node.line.times or (Times.EACH if is_rate else Times.ONCE)


def is_plain_amount(node: Node) -> bool:
    """Tell whether a line has one amount, of which the file does not say how often it counts."""
    is_stated = any(row.line.each or is_each(row.line.text) for row in node.walk())
    return not is_stated and find_own_cap(node) == find_price(node) > 0


def are_counted(nodes: Sequence[Node]) -> bool:
    """Tell whether all that these lines take follows from how often something has happened."""
    return all(
        are_counted(node.children)
        if node.ceiling
        else find_exact_price(node) and node.line.direction != Direction.FREE
        for node in nodes
    )


def has_rule(node: Node) -> bool:
    """Tell whether the file says how a line is scored, and does not just give it some points."""
    rules = _list_rules(node)
    is_priced = any(is_each(rule) or find_points(rule) for rule in rules)
    is_detailed = any(_get_cell_points(detail) for detail in node.details)
    return node.line.each or bool(node.line.times) or is_priced or is_detailed


def find_limit(node: Node, *, is_gain: bool = False) -> Decimal | None:
    """Return the most that a line counts: its own cap, unless that is only a price that repeats."""
    own = find_own_cap(node)
    line = node.line
    if line.is_typed and line.points and not line.each and list_point_mentions(line.text):
        return abs(line.points)  # the words have the price, so the typed number is the limit
    if own and not node.whole and find_open_proviso(node):
        return _find_stated_limit(node, is_gain=is_gain)
    is_price = own == find_price(node) and not find_total_limit(line.text)
    is_price &= bool(line.times) or not is_gain  # a bonus's bare number is its maximum
    return None if is_price and find_times(node) == Times.EACH else own


def _find_stated_limit(node: Node, *, is_gain: bool) -> Decimal | None:
    """Return the limit of a line whose prices are not understood: these set none."""
    words = join_words(row.line for row in node.walk())
    cell = ZERO if node.line.each else _get_cell_points(node)
    prices = [*list_point_mentions(words), *map(parse_amount, AMOUNT.findall(words))]
    highest = max(filter(None, prices), default=ZERO)
    is_limit = cell > highest > 0 or (is_gain and not is_each(words))
    return (cell if is_limit else None) or find_total_limit(words)


def find_own_cap(node: Node) -> Decimal | None:
    """Return the most that all occasions of a line come to, where that is said."""
    cell = _get_cell_points(node)
    once = find_price(node)
    if node.whole or node.levels:
        return cell
    rules = _list_rules(node)
    caps = set(filter(None, map(find_total_limit, rules)))
    if cell > once and not node.line.each:
        return cell
    if len(caps) == 1:
        return caps.pop()
    if node.line.each or any(map(is_each, rules)):
        return None
    return once or sum((max(find_points(rule), default=ZERO) for rule in rules), ZERO) or None
