"""Find the items that may be sums of the rows above them, by their numbers and in any language."""

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import NamedTuple

from models.criteria.rules.transcript.draft import TableDraft
from models.criteria.rules.transcript.model import FULL_SCALE, Line
from models.criteria.rules.transcript.tree import ZERO, Node


class _Tally(NamedTuple):
    """How many items stand above a place in the table, and their points."""

    items: int = 0
    points: Decimal = ZERO


def list_possible_sums(draft: TableDraft, lines: Sequence[Line]) -> list[Node]:
    """List the items that are worth as much as several above them, unless a stated sum counts them.

    A numbered row is believed among bonuses, and in a table that it brings to 100 points.
    """
    standard = _SumSearch(lines, trusts_numbers=draft.total == FULL_SCALE)
    bonuses = _SumSearch(lines, trusts_numbers=True)
    return [
        *standard.search(draft.base, is_confirmed=draft.stated == draft.total),
        *bonuses.search(draft.bonus, is_confirmed=False),
    ]


class _SumSearch:
    """Goes through the items once. A sum reaches back to a heading, or to the sum before it."""

    def __init__(self, lines: Sequence[Line], *, trusts_numbers: bool) -> None:
        self.lines = lines
        self.trusts_numbers = trusts_numbers
        self.tally = _Tally()
        self.last_sum = _Tally()
        self.headings: list[_Tally] = []

    def search(self, rows: Sequence[Node], *, is_confirmed: bool) -> Iterator[Node]:
        self.headings.append(self.tally)
        for row in rows:
            if row.children and not row.levels:
                adds_up = self.lines[row.at].points == row.added
                yield from self.search(row.children, is_confirmed=is_confirmed or adds_up)
            elif not is_confirmed and self._may_be_sum(row):
                self.last_sum = self.tally
                yield row
            elif row.worth:
                self.tally = _Tally(self.tally.items + 1, self.tally.points + row.worth)
        self.headings.pop()

    def _may_be_sum(self, row: Node) -> bool:
        line = self.lines[row.at]
        if line.marked or row.levels or (line.number and self.trusts_numbers):
            return False
        return any(
            self.tally.items - start.items > 1 and self.tally.points - start.points == line.points
            for start in (*self.headings, self.last_sum)
        )
