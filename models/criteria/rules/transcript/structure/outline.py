"""Move the lines of a table to where the kinds that its owner has given them put them."""

from collections.abc import Sequence
from itertools import accumulate, takewhile

from models.criteria.rules.transcript.model import ASIDE, STANDARD, Line, RowKind
from models.criteria.rules.transcript.structure.row_numbers import find_parents
from models.criteria.rules.transcript.wording import is_bonus_or_deduction
from models.shared.points import ZERO

OUT, IN = "out", "in"
"""Values of `kind.<row>` that move a row out of its heading, or into the row above."""


class LineLevels:
    """The levels of a table's lines, changed as in a word processor's outline view."""

    def __init__(self, lines: Sequence[Line]) -> None:
        self.lines = lines
        self.levels = [line.level for line in lines]

    def apply(self, at: int, mark: str) -> None:
        """Move a line, and those around it, as a kind or OUT or IN requires."""
        has_items = any(self.lines[inner].is_scored for inner in self._list_inside(at))
        if mark == OUT:
            self._move_out(at)
        elif mark == IN:
            self._shift([at, *self._list_inside(at)], 1)
        elif mark == RowKind.ITEM:
            self._shift(self._list_inside(at) if has_items else (), -1)
            while self._is_aside(find_parents(self.levels)[at]):
                self._move_out(at)
        elif mark == RowKind.PART and self.levels[at]:
            self.levels[at] = 0
        elif mark in STANDARD and not has_items:
            self._take_following(at)
        elif mark == RowKind.GROUP and not self.levels[at]:
            self._shift([at, *self._list_inside(at)], 1)
        for place, parent in enumerate(find_parents(self.levels)):
            self.levels[place] = 0 if parent < 0 else self.levels[parent] + 1

    def _is_aside(self, at: int) -> bool:
        line = self.lines[at]
        return at >= 0 and (
            line.marked in ASIDE or (is_bonus_or_deduction(line.name) and not line.counted)
        )

    def _list_inside(self, at: int) -> range:
        following = range(at + 1, len(self.levels))
        ends = (end for end in following if self.levels[end] <= self.levels[at])
        return range(at + 1, next(ends, len(self.levels)))

    def _shift(self, places: Sequence[int], step: int) -> None:
        for at in places:
            self.levels[at] += step

    def _move_out(self, at: int) -> None:
        """Put a line, and those after it under the same heading, beside that heading."""
        if (parent := find_parents(self.levels)[at]) >= 0:
            self._shift(range(at, self._list_inside(parent).stop), -1)

    def _take_following(self, at: int) -> None:
        """Put inside a line those that add up to its points, or else all up to the next heading."""
        beside = []
        following = self._list_inside(at).stop
        while following < len(self.levels) and self.levels[following] == self.levels[at]:
            if self.lines[following].marked in (RowKind.PART, *ASIDE) or self._is_aside(following):
                break
            beside.append(following)
            following = self._list_inside(following).stop
        sums = list(accumulate(max(self.lines[x].points or ZERO, ZERO) for x in beside))
        if (points := self.lines[at].points) in sums:
            beside = beside[: sums.index(points) + 1]
        else:
            beside = list(takewhile(self._is_plain, beside))
        self._shift([x for own in beside for x in (own, *self._list_inside(own))], 1)

    def _is_plain(self, at: int) -> bool:
        has_items = any(self.lines[inner].is_scored for inner in self._list_inside(at))
        return not has_items and self.lines[at].marked in ("", RowKind.ITEM)
