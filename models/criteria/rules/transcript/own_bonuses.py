"""Decide whether the bonuses below a heading count within its points, or on top of the table's.

They count within if the heading's points are exactly those of its items and its bonuses, or if the
file's owner says so. The owner may also split off a bonus that stands in the words of an item.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from models.criteria.rules.document_schema import DEEPEST
from models.criteria.rules.transcript.bonuses_and_deductions import (
    find_cap,
    find_exact_price,
    find_limit,
    find_open_proviso,
    find_stated_cap,
    list_leaves,
)
from models.criteria.rules.transcript.model import BonusPlace, Line, RowKind, Times
from models.criteria.rules.transcript.tree import ZERO, Node, describe_line
from models.criteria.rules.transcript.wording import (
    find_total_limit,
    has_other_numbers,
    is_each,
    split_clauses,
    states_gain,
    states_rate,
)

_BLOCK_LEVELS = 2
"""A block of bonuses needs a level for its heading and one for its rows."""
_BEYOND = re.compile(r"\b(?:vượt|thưởng|thêm|cộng)\b|\+", re.IGNORECASE)
_ADDS = re.compile(r"\bthêm (?:[0-9][0-9.,]*|nửa) ?(?:điểm|đ)(?!\w)", re.IGNORECASE)


def list_own_bonuses(item: Node) -> list[str]:
    """List the sentences in which an item gives points for going beyond it."""
    if not item.stated or any(row.worth and not _is_note(row) for row in item.children):
        return []
    words, _, in_brackets = item.line.name.partition("(")
    notes = (describe_line(row.line) for row in (*item.children, *item.details) if _is_note(row))
    texts = (*split_clauses(words)[1:], in_brackets.removesuffix(")"), item.line.more, *notes)
    return list(filter(is_own_bonus, split_clauses("\n".join(texts))))


def is_own_bonus(sentence: str) -> bool:
    """Tell whether a sentence of an item may give points beyond the item's own."""
    adds = (states_gain(sentence) and _BEYOND.search(sentence)) or _ADDS.search(sentence)
    return bool(adds) and "trừ" not in sentence.lower()


def _is_note(row: Node) -> bool:
    line = row.line
    is_item = row.stated and (line.written or line.number or not is_each(line.text))
    return not (row.children or row.is_aside or is_item or line.plus or line.marked)


def split_bonuses(heading: Node) -> Iterator[Node]:
    """Yield the bonuses that the owner has split off their items, under their heading's limit."""
    bonuses = []
    for item in heading.children:
        line = item.line
        if line.bonus_place == BonusPlace.OUTSIDE and (rules := list_own_bonuses(item)):
            bonuses.append(_split_off(item, rules))
            notes = (row for row in item.children if _is_note(row))
            moved = {x.at for x in notes if set(split_clauses(describe_line(x.line))) <= set(rules)}
            item.children = [row for row in item.children if row.at not in moved]
            bonuses[-1].sources = tuple(moved)
            name = line.name
            more = line.more
            for rule in rules:
                name = _remove_sentence(name, rule)
                more = _remove_sentence(more, rule)
            item.line = replace(line, name=name, more=more, plus=None)
        yield from split_bonuses(item)
    limit = find_total_limit(heading.line.text) if states_gain(heading.line.text) else None
    if bonuses and limit:
        yield replace(_make_bonus(heading, "Điểm thưởng", limit), children=bonuses, whole=False)
    else:
        yield from bonuses


def _split_off(item: Node, rules: Sequence[str]) -> Node:
    """Make a bonus of an item's sentences. It is counted if they give one plain price."""
    name = next(iter(split_clauses(item.line.name.partition("(")[0])), item.line.name)
    more = "; ".join(rules)
    if item.line.plus and not find_total_limit(
        more
    ):  # its column of bonuses limits this very bonus
        more += f", tối đa {item.line.plus.normalize():f} điểm".replace(".", ",")
    words = f"{name}: {more}"
    line = Line(0, "", name, more=more, row=item.line.row, marked=RowKind.BONUS)
    counted = Node(item.at, replace(line, times=Times.EACH) if _is_per_event(line.more) else line)
    if len(rules) <= 1 and not find_open_proviso(counted) and find_exact_price(counted):
        return counted
    return _make_bonus(item, words, find_total_limit(words))


def _is_per_event(rule: str) -> bool:
    """Tell whether a price is for a single event without saying “mỗi”: “thêm 1 chuyến +1đ”."""
    return states_rate(rule) and not (is_each(rule) or has_other_numbers(rule))


def _make_bonus(source: Node, words: str, limit: Decimal | None) -> Node:
    line = Line(0, "", words, limit, up_to=True, row=source.line.row, marked=RowKind.BONUS)
    return Node(source.at, replace(line, is_waived=True), whole=True)


def _remove_sentence(text: str, sentence: str) -> str:
    return (
        re.sub(rf"(?:; ?)?{re.escape(sentence)}\.?", "", text)
        .replace("(; ", "(")
        .replace(" ()", "")
        .strip("; ")
    )


def list_spans(root: Node) -> dict[int, set[int]]:
    """Map each heading with points of its own to the lines that it spans."""
    headings = (node for node in root.walk() if node.stated and node.children)
    return {node.at: {row.at for row in node.walk()} for node in headings}


def return_bonuses(
    root: Node, bonuses: list[Node], spans: Mapping[int, set[int]]
) -> dict[int, BonusPlace]:
    """Move bonuses back into the headings that count them; say where each heading's stand."""
    places = {}
    for heading in reversed([node for node in root.walk() if node.at in spans and node.added]):
        own = [node for node in bonuses if node.at in spans[heading.at]]
        is_unsigned = any(row.line.is_unsigned for node in own for row in node.walk())
        if not own or is_unsigned or heading.line.level + _BLOCK_LEVELS > DEEPEST:
            continue
        limit = heading.stated or ZERO
        is_marked = any(node.line.marked for node in own)
        is_proven = limit - heading.added == find_cap(own) and not is_marked
        place = heading.line.bonus_place or (BonusPlace.INSIDE if is_proven else BonusPlace.OUTSIDE)
        if place == BonusPlace.INSIDE:
            bonuses[:] = [node for node in bonuses if node.at not in spans[heading.at]]
            rows = [
                *heading.children,
                *(_wrap_bonus(node, limit) for node in _unpack_bonuses(own, heading)),
            ]
            heading.children = sorted(rows, key=lambda row: row.at)
            heading.holds_prices = True
        if place == BonusPlace.INSIDE or limit > heading.added or not heading.line.level:
            places[heading.at] = BonusPlace(place)
    return places


def _unpack_bonuses(bonuses: Sequence[Node], heading: Node) -> Iterator[Node]:
    """Yield the bonuses without the heading's name, which told them apart among the table's."""
    for node in bonuses:
        rows = node.children if node.at == heading.at and not node.line.points else [node]
        yield from (replace(row, notes=[]) for row in rows)


def _wrap_bonus(bonus: Node, limit: Decimal) -> Node:
    """Return a row that is worth the most that a bonus can give within a limit."""
    cap = min(find_stated_cap([bonus]) or limit, limit)
    most = sum((find_limit(row, is_gain=True) or cap for row in list_leaves([bonus])), ZERO)
    line = replace(bonus.line, points=min(most, cap), each=False, plus=None, minus=None)
    return Node(bonus.at, line, gives=bonus)
