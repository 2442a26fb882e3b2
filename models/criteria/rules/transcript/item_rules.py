"""Read an item's rule from its words and from the rows below it, and say what stays open."""

from dataclasses import dataclass, replace
from decimal import Decimal

from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.transcript.model import Direction, Line, Times
from models.criteria.rules.transcript.occasions import get_loss, list_settled
from models.criteria.rules.transcript.price_placement import may_add_up
from models.criteria.rules.transcript.provisos import find_proviso, join_words
from models.criteria.rules.transcript.scoring import (
    SAID_AT_MOST,
    Scoring,
    find_loss,
    read_stated_scoring,
    split_rules,
)
from models.criteria.rules.transcript.tree import ZERO, Node, describe_line
from models.criteria.rules.transcript.wording import (
    Priced,
    clean_text,
    find_reference,
    find_total_limit,
    find_upper_bound,
    is_each,
    is_minus,
    limits_losses,
    parse_price_each,
    parse_unsigned_price,
)


@dataclass(frozen=True, slots=True)
class LoosePrice:
    """A price that no rule applies as the file has it, and the `directions` that would make one."""

    words: str
    points: Decimal
    directions: tuple[Direction, ...]
    is_deduction: bool = False
    """The file says that it is taken off, but not in a way that can be counted."""
    times: tuple[Times, ...] = ()
    """The answers to how often it counts that would make a rule of it."""


def list_details(node: Node) -> list[Node]:
    """List the lines that explain a node, at any depth."""
    return list(replace(node, children=[]).walk())[1:]


def list_words(node: Node) -> tuple[str, ...]:
    """List the sentences that explain a node."""
    texts = (node.line.more, *(describe_line(detail.line) for detail in list_details(node)))
    return tuple(split_rules("\n".join(texts)))


def read_scoring(node: Node, direction: str) -> Scoring:
    """Read an item's rule, in which a price without a sign has this direction."""
    free = Scoring(RuleKind.POINTS, {}, kept=list_words(node))
    losses = []
    texts = [node.line.more]
    remarks = []
    for detail in list_details(node):
        line = detail.line
        loss = get_loss(detail.line)
        is_nested = any(inner.children and inner.line.number for inner in detail.children)
        if loss and detail.children and is_minus(line.name) and not is_nested:
            texts += [f"{line.name}: tối đa {loss:f} điểm".replace(".", ","), line.more]
        elif is_nested or (loss and (detail.children or _is_range(line))):
            return free
        elif loss and not line.plus and not (line.points and line.minus):
            words = clean_text(line.text)
            losses.append(Priced(words, loss, find_total_limit(words)))
        elif limits_losses(line.text) and _names_other_row(line, node.line):
            remarks += split_rules(line.text)
        else:
            texts.append(describe_line(line))
    if limit := node.line.loss_limit:
        texts.append(f"Tổng điểm trừ không quá {limit:f} điểm".replace(".", ","))
    worth = node.worth or ZERO
    text = "\n".join(texts)
    times = list_settled(node)
    scoring = read_stated_scoring(node.line.name, text, worth, losses, direction, times)
    if scoring.kind is RuleKind.POINTS and direction == Direction.MINUS and node.line.minus:
        losses.append(Priced(node.line.name, node.line.minus))
        scoring = read_stated_scoring(node.line.name, text, worth, losses, direction, times)
    if node.whole or scoring.kind is RuleKind.POINTS:
        return free
    long = (loss.words for loss in losses if len(loss.words) > SAID_AT_MOST)
    return replace(scoring, kept=(*scoring.kept, *remarks, *long))


def write_worded_levels(node: Node) -> str:
    """Write the levels that an item's words would make, as they are typed in the editor."""
    tiers = read_scoring(node, "").values.get("tiers", ())
    return "\n".join(f"{tier['vi']} = {tier['points']}" for tier in tiers)


def find_item_proviso(node: Node, scoring: Scoring) -> str:
    """Return the words of an item that this scoring would ignore, unless its owner accepts that."""
    if node.whole or node.line.is_waived:
        return ""
    if scoring.kind is RuleKind.TIERED:  # the words of a level are its condition
        return find_proviso("\n".join(scoring.kept), is_priced=False)
    words = join_words(row.line for row in node.walk())
    return find_proviso(words, is_priced=scoring.kind is not RuleKind.POINTS)


def find_direction(node: Node) -> str:
    """Return an item's direction: its own, or that of the heading above its unsigned prices."""
    lines = (row.line for row in list_details(node))
    below = {line.direction for line in lines if any(map(parse_unsigned_price, _list_rules(line)))}
    is_headed = below == {Direction.MINUS} and not any(
        map(parse_unsigned_price, _list_rules(node.line))
    )
    is_headed &= node.line.direction not in (Direction.FREE, Direction.READ)
    return Direction.MINUS if is_headed else node.line.direction


def find_loose_price(node: Node, *, is_group: bool) -> LoosePrice | None:
    """Find a price of an item or a heading that counts nowhere, unless a direction is given."""
    lines = [node.line, *(row.line for row in list_details(node))]
    rules = [rule for line in lines for rule in _list_rules(line)]
    price = next(
        (x for rule in rules if (x := parse_price_each(rule)) and x.points != node.worth), None
    )
    priced = lines[1:] if is_group else lines  # a heading's cell sums up those below it
    losses = [(line.name, get_loss(line)) for line in priced if get_loss(line)]
    losses += [(rule, points) for rule in rules if (points := find_loss(rule))]
    if node.whole or not (price or losses):
        return None
    stated = read_scoring(node, "")
    if not is_group and not node.levels and stated.kind is not RuleKind.POINTS:
        return _find_unread_cell(node.line, stated)
    told = replace(node, line=replace(node.line, times=Times.EACH))
    may_count = (
        not (is_group or node.levels) and read_scoring(told, Direction.PLUS).kind is RuleKind.COUNT
    )
    is_count = read_scoring(node, Direction.PLUS).kind is RuleKind.COUNT
    if price and may_count and not is_count and node.line.direction == Direction.PLUS:
        return LoosePrice(price.words, price.points, (), times=(Times.EACH,))
    directions = []
    if not node.levels and read_scoring(node, Direction.MINUS).kind is RuleKind.SUBTRACT:
        directions.append(Direction.MINUS)
    elif not (is_group or node.levels) and _counts_if_told(node):
        if losses or find_direction(node) == Direction.MINUS:
            words, points = (price.words, price.points) if price else losses[0]
            times = (Times.EACH,) if is_each(words) else (Times.ONCE, Times.EACH)
            return LoosePrice(words, points, (), is_deduction=True, times=times)
        directions.append(Direction.MINUS)
    if not is_group and (is_count or may_count or may_add_up(node.details)):
        directions.append(Direction.PLUS)
    if price and directions:
        return LoosePrice(price.words, price.points, tuple(directions))
    return LoosePrice(*losses[0], tuple(directions), is_deduction=True) if losses else None


def _counts_if_told(node: Node) -> bool:
    """Tell whether only the other numbers of its sentences keep an item from having a rule."""
    told = replace(node, line=replace(node.line, times=Times.EACH))
    direction = "" if find_loss("\n".join(x.line.text for x in node.walk())) else Direction.MINUS
    return read_scoring(told, find_direction(node) or direction).kind is RuleKind.SUBTRACT


def _find_unread_cell(line: Line, scoring: Scoring) -> LoosePrice | None:
    """Return the number in an item's own column of deductions, unless its rule has that number."""
    violations = scoring.values.get("violations", ())
    applied = [loss.get(key) for loss in violations for key in ("points", "cap")]
    applied += [
        scoring.values.get("params", {}).get("taken_max"),
        line.points and float(line.points),
    ]
    if not line.minus or float(line.minus) in applied:
        return None
    return LoosePrice(line.name, line.minus, (), is_deduction=True)


def _list_rules(line: Line) -> list[str]:
    return split_rules(describe_line(line) if line.each else line.text)


def _is_range(line: Line) -> bool:
    is_bound = not line.each and find_upper_bound(line.text) == get_loss(line)
    return is_bound or (line.up_to and not find_total_limit(line.text))


def _names_other_row(note: Line, item: Line) -> bool:
    """Tell whether a note below an item refers to another row, such as the whole part."""
    named = find_reference(note.text).replace(".", "")
    return named not in ("", item.number.replace(".", ""))
