"""Choose the nesting of a table's lines under which its own subtotals and total add up.

The hints (numbering, layout, wording) propose a parent for each line. A beam search goes through
the lines once and may put a line under any heading that is still open. Departing from a hint has a
price, and so has a sum that does not add up; the cheapest reading wins. A heading that takes in a
line against the hints must add up exactly, so a typing error in the file is shown as such and not
explained away. The beam and the depth are bounded, which makes the time linear.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from heapq import nsmallest
from typing import NamedTuple

from models.criteria.rules.transcript.model import ASIDE, Line
from models.criteria.rules.transcript.scoring import are_ordered, sounds_like_levels
from models.criteria.rules.transcript.structure.cells import UnplacedLine
from models.criteria.rules.transcript.structure.row_numbers import are_linked, find_parents
from models.criteria.rules.transcript.wording import (
    is_bonus,
    is_bonus_or_deduction,
    is_degree,
    is_each,
    list_point_mentions,
)
from models.criteria.rules.validation import MOST_ROWS

ZERO = Decimal(0)
ROOT = -1
BEAM = 24
DEPTH = 8
# Prices. One sum outweighs wording and layout; it takes three to outweigh consistent numbering,
# because a single mistyped subtotal already breaks two.
WORDING = 2
LAYOUT = 3
MISMATCH = 10
NUMBERING = 25
UNPROVEN = 100


@dataclass(frozen=True, slots=True)
class LevelReading:
    """Lines with their levels, and how many of the file's sums hold or fail under them."""

    lines: list[Line]
    confirmed: int
    failed: int
    worth: Decimal


class _Open(NamedTuple):
    """A line that may still get children, with a summary of those it has."""

    at: int
    aside: bool = False
    moved: bool = False
    """It stands where the hints did not put it."""
    must_add_up: bool = False
    added: Decimal = ZERO
    highest: Decimal = ZERO
    children: int = 0
    last: int = ROOT


class _Choice(NamedTuple):
    """How a line was closed; `before` links the earlier choices."""

    before: _Choice | None
    at: int
    parent: int
    levels: bool
    aside: bool


class _State(NamedTuple):
    cost: int
    path: tuple[_Open, ...]
    choices: _Choice | None = None
    confirmed: int = 0
    failed: int = 0


def find_reading(entries: Sequence[UnplacedLine], total: Decimal | None) -> LevelReading:
    """Return the best reading; the entries' lines carry the levels that their numbering hints."""
    best = _Search(entries, [entry.line.level for entry in entries], total).run()
    if best.confirmed and not best.failed:
        return best
    for levels in (_rank_by_layout(entries), _group_by_points(entries), _read_depths(entries)):
        other = _Search(entries, levels, total).run(depart=False)
        if not other.failed and other.confirmed >= max(best.confirmed + best.failed, 2):
            return other
    return best


def _rank_by_layout(entries: Sequence[UnplacedLine]) -> list[int]:
    """Propose levels from capitals, bold type and indentation alone."""
    looks = [(not entry.line.name.isupper(), not entry.bold, entry.row.indent) for entry in entries]
    ranks = {look: rank for rank, look in enumerate(sorted(set(looks)))}
    return [ranks[look] for look in looks]


def _read_depths(entries: Sequence[UnplacedLine]) -> list[int]:
    """Propose levels from a first column that states them, as tables exported by programs do."""
    cells = ("".join(entry.row.cells[:1]) for entry in entries)
    return [int(cell) if len(cell) == 1 and cell.isdecimal() else 0 for cell in cells]


def _group_by_points(entries: Sequence[UnplacedLine]) -> list[int]:
    """Propose levels from the points alone, if each part is followed by items that fill it."""
    levels = []
    missing = ZERO
    for entry in entries:
        points = entry.line.points if entry.line.is_scored else None
        levels.append(1 if missing or not points else 0)
        if points:
            missing = missing - points if missing else points
    return [0] * len(entries) if missing else levels


def _is_aside(line: Line) -> bool:
    return line.marked in ASIDE if line.marked else is_bonus_or_deduction(line.name)


def _is_price(line: Line) -> bool:
    """Tell whether a line only gives or takes points; nothing can stand inside such a line."""
    priced = line.points is not None or line.plus or line.minus is not None
    is_heading = (line.points == 0 and line.number) or is_bonus_or_deduction(line.name)
    return bool(priced) and not line.is_scored and not is_heading


def _find_price_headings(entries: Sequence[UnplacedLine], parents: Sequence[int]) -> set[int]:
    """Find the numbered lines whose amount is no price, but limits the prices listed below it."""
    below: dict[int, list[UnplacedLine]] = defaultdict(list)
    with_items = {at for x, at in zip(entries, parents, strict=True) if x.line.is_scored}
    for entry, parent in zip(entries, parents, strict=True):
        is_priced = _is_price(entry.line) or list_point_mentions(entry.line.text)
        if parent not in with_items and parent != ROOT and is_priced and entry.number.style:
            below[parent].append(entry)
    return {
        at
        for at, (first, *others) in below.items()
        if (line := entries[at].line).number and not (line.each or is_each(line.name))
        if others or line.up_to or are_linked(entries[at].number, first.number)
    }


class _Search:
    """The search under one set of hints. Only lines that bear on the sums take part."""

    def __init__(
        self, entries: Sequence[UnplacedLine], levels: Sequence[int], total: Decimal | None
    ) -> None:
        self.entries = entries
        self.lines = [entry.line for entry in entries]
        self.hinted = find_parents(levels)
        limits = _find_price_headings(entries, self.hinted)
        for at, parent in enumerate(self.hinted):
            if parent != ROOT and _is_price(self.lines[parent]) and parent not in limits:
                self.hinted[at] = self.hinted[parent]
        self.stated = {at: line.points for at, line in enumerate(self.lines) if line.is_scored}
        self.beside = {at for at, line in enumerate(self.lines) if _is_aside(line)}
        self.parents = self._find_active_parents()
        self.stated[ROOT] = total
        self.children: dict[int, list[int]] = defaultdict(list)
        self.linked: set[int] = set()
        for at, parent in self.parents.items():
            near = [
                neighbour
                for neighbour in (parent, *self.children[parent][-1:])
                if neighbour != ROOT
            ]
            if any(are_linked(entries[neighbour].number, entries[at].number) for neighbour in near):
                self.linked.add(at)
            self.children[parent].append(at)
        self.degrees = {at for at in self.parents if is_degree(self.lines[at].name)}
        inside = {at: [self.lines[n] for n in children] for at, children in self.children.items()}
        self.ordered = {at for at, lines in inside.items() if are_ordered(lines)}
        self.graded = {at for at in self.ordered if sounds_like_levels(inside[at])}
        self.standard = set(filter(self._is_standard, self.beside))

    def _is_standard(self, at: int) -> bool:
        """Tell whether a heading called a bonus or deduction really holds standard points.

        It does if it opens a heading and is worth all of it, or opens a table that has no total.
        """
        parent = self.parents[at]
        points = self.stated.get(at)
        if not points or self.children[parent][0] != at:
            return False
        is_alone = self.beside.issuperset(self.children[parent])
        if parent == ROOT:
            return not is_alone and not self.stated[ROOT] and bool(self.lines[at].number)
        is_block = self.parents[parent] == ROOT or at in self.hinted[at + 1 : at + 2]
        fills_part = is_block and points == self.stated.get(parent)
        return is_alone and fills_part and is_bonus(self.lines[at].name)

    def _find_active_parents(self) -> dict[int, int]:
        """Map each line with points, and each heading above one, to its hinted parent."""
        holding = {*self.stated, *self.beside}
        for at in reversed(range(len(self.lines))):
            if at in holding:
                holding.add(self.hinted[at])
        return {at: parent for at, parent in enumerate(self.hinted) if at in holding}

    def run(self, *, depart: bool = True) -> LevelReading:
        """Follow the hints; if a sum fails then, search the readings that depart from them."""
        best = self._search(depart=False)
        if depart and best.failed and len(self.parents) <= MOST_ROWS:
            best = min(best, self._search(depart=True), key=lambda state: state.cost)
        return LevelReading(self._apply(best), best.confirmed, best.failed, best.path[0].added)

    def _search(self, *, depart: bool) -> _State:
        beam = [_State(0, (_Open(ROOT),))]
        for at in self.parents:
            cheapest: dict[tuple[_Open, ...], _State] = {}
            for state in beam:
                for new in self._place(state, at, depart):
                    if new.path not in cheapest or new.cost < cheapest[new.path].cost:
                        cheapest[new.path] = new
            beam = nsmallest(BEAM, cheapest.values(), key=self._estimate)
        ends = (
            outer_state
            for state in beam
            for outer_state in self._unwind(state)
            if len(outer_state.path) == 1
        )
        return min((self._judge(state, state.path[0]) for state in ends), key=lambda end: end.cost)

    def _estimate(self, state: _State) -> int:
        """Return the cost so far, plus that of the open headings that are already overfull."""
        cost = state.cost
        inner = ZERO
        for node in reversed(state.path):
            stated = None if node.aside else self.stated.get(node.at)
            if stated and node.added + inner > stated != max(node.highest, inner):
                cost += UNPROVEN if node.must_add_up else MISMATCH
            inner = stated or ZERO
        return cost

    def _unwind(self, state: _State) -> Iterator[_State]:
        """Yield the state, and all that result from closing its innermost lines one by one."""
        yield state
        if len(state.path) > 1:
            for closed in self._close(state):
                yield from self._unwind(closed)

    def _place(self, state: _State, at: int, depart: bool) -> Iterator[_State]:
        """Yield the states in which a line is opened under one of the open headings."""
        hinted = self.parents[at]
        if len(state.path) > DEPTH and all(node.at != hinted for node in state.path[:DEPTH]):
            hinted = state.path[DEPTH - 1].at
        for outer_state in self._unwind(state):
            *outer, parent = outer_state.path
            moved = parent.at != hinted
            if len(outer_state.path) > DEPTH or (moved and not depart):
                continue
            cost = outer_state.cost + (self._price_move(at, parent) if moved else 0)
            if moved and (parent.at != ROOT or self.stated[ROOT]):
                parent = parent._replace(must_add_up=True)
            is_aside = at in self.beside and at not in self.standard
            node = _Open(at, parent.aside or is_aside, moved)
            yield outer_state._replace(cost=cost, path=(*outer, parent, node))
            if is_aside and not parent.aside:
                node = node._replace(aside=False)
                yield outer_state._replace(cost=cost + WORDING, path=(*outer, parent, node))

    def _price_move(self, at: int, parent: _Open) -> int:
        """Return the cost of putting a line under another heading than the hinted one."""
        if parent.last != ROOT and self.parents[parent.last] == self.parents[at]:
            return 0  # it stays beside its sibling, whose move is paid for
        if parent.aside:
            is_empty = parent.at in self.beside and not self.children[parent.at]
            is_empty &= parent.at not in self.stated
            return LAYOUT if is_empty and not self.children[at] else UNPROVEN
        if self.parents[at] in self.beside and self.children[self.parents[at]][0] == at:
            return MISMATCH - 1  # rather count the heading than take its first line from it
        stands_out = parent.at != ROOT and self.entries[parent.at].bold
        if parent.at > self.parents[at] and stands_out and not self.entries[at].bold:
            return WORDING
        before = self.entries[parent.last].number
        own = self.entries[at].number
        fits_here = parent.last != ROOT and are_linked(before, own)
        return NUMBERING if at in self.linked and not fits_here else LAYOUT

    def _close(self, state: _State) -> Iterator[_State]:
        """Yield the ways to close the innermost line and add its worth to its parent."""
        *outer, parent, node = state.path
        judged = self._judge(state, node)
        unchecked = node.must_add_up and (node.aside or node.at not in self.stated)
        unproven = unchecked or (node.moved and judged.confirmed == state.confirmed)
        for worth, levels, price in self._list_worths(node):
            grown = parent._replace(
                must_add_up=parent.must_add_up or unproven,
                added=parent.added + worth,
                highest=max(parent.highest, worth),
                children=parent.children + bool(worth),
                last=node.at,
            )
            choice = _Choice(state.choices, node.at, parent.at, levels, node.aside)
            yield judged._replace(cost=judged.cost + price, path=(*outer, grown), choices=choice)

    def _list_worths(self, node: _Open) -> list[tuple[Decimal, bool, int]]:
        """List a line's possible values as (points, whether its children are levels, cost)."""
        if node.aside:
            return [(ZERO, False, 0)]
        if stated := self.stated.get(node.at):
            return [(stated, False, 0)]
        if node.at in self.graded and not node.must_add_up:
            return [(node.highest, True, 0), (node.added, False, WORDING)]
        worths = [(node.added, False, 0)]
        if node.at in self.ordered and not node.must_add_up:
            numbered = self.entries[node.last].number.written[-1:].isdigit()
            worths += [] if numbered else [(node.highest, True, LAYOUT)]
        return worths

    def _judge(self, state: _State, node: _Open) -> _State:
        """Compare the points that a line states with those of its children."""
        stated = self.stated.get(node.at)
        if node.aside or (node.at in self.beside and not node.must_add_up):
            return state  # the points of such a heading are a cap
        if stated is None:
            unproven = node.at == ROOT and node.must_add_up
            return state._replace(cost=state.cost + UNPROVEN * unproven)
        if not node.children:
            return state._replace(cost=state.cost + MISMATCH * self._is_emptied(node, stated))
        if node.added == stated and (node.children > 1 or node.at == ROOT):
            return state._replace(confirmed=state.confirmed + 1)
        is_ceiling = node.at != ROOT and self.lines[node.at].up_to and not node.must_add_up
        is_ceiling &= node.highest <= stated < node.added and node.children > 1
        if node.must_add_up:
            may_be_levels = node.children > 1 and {node.at + 1, node.last} <= self.degrees
        else:
            may_be_levels = (
                node.at in self.ordered or node.children == 1 or node.last in self.degrees
            )
        if is_ceiling or (node.highest == stated and node.at != ROOT and may_be_levels):
            return state
        price = UNPROVEN if node.must_add_up else MISMATCH
        return state._replace(cost=state.cost + price, failed=state.failed + 1)

    def _is_emptied(self, node: _Open, stated: Decimal) -> bool:
        """Tell whether a heading evaded its sum by losing the lines that make it up."""
        inside = {child: self.stated.get(child) or ZERO for child in self.children[node.at][:2]}
        if node.last != ROOT:
            return False
        is_unchecked = not self.stated[ROOT] and any(points < stated for points in inside.values())
        return is_unchecked or any(self.entries[at].number.written in ("1", "a") for at in inside)

    def _apply(self, state: _State) -> list[Line]:
        """Return the lines at their chosen levels; the others stay with their hinted parents."""
        choices = {}
        choice = state.choices
        while choice:
            choices[choice.at] = choice
            choice = choice.before
        # A line without points must not close a heading that the next line with points needs.
        needed = []
        following = ROOT
        for at in reversed(range(len(self.lines))):
            following = choices[at].parent if at in choices else following
            needed.append(following)
        lines = []
        path = [ROOT]
        for at, line in enumerate(self.lines):
            choice = choices.get(at)
            parent = choice.parent if choice else max(self.hinted[at], needed[-1 - at])
            while path[-1] > parent or len(path) > 2 * DEPTH:
                path.pop()
            levels = bool(choice and choice.levels)
            counted = bool(choice and at in self.beside and not choice.aside)
            counted = line.marked not in ASIDE if line.marked else counted
            lines.append(replace(line, level=len(path) - 1, levels=levels, counted=counted))
            path.append(at)
        return lines
