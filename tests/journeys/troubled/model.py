"""What a review must come to, worked out without any of the program's code."""

from dataclasses import dataclass
from decimal import Decimal
from math import ceil
from typing import NamedTuple

from tests.journeys.troubled.story import Choice, Sheet

FOR_PUNCTUALITY = 10
FOR_A_LATE_DAY = Decimal("1.5")
FOR_THE_TARGET = Decimal(10)
"""The unit that exceeds its target most gets as much again."""


class Place(NamedTuple):
    rank: int
    total: Decimal


class Table:
    """The sheets that count. Only a submission or an accepted objection changes one."""

    def __init__(self, story):
        self.story = story
        self.points = {}

    def submit(self, unit, points, days_late=0):
        self.points[unit] = points + FOR_PUNCTUALITY - days_late * FOR_A_LATE_DAY

    def add_points(self, unit, points):
        self.points[unit] += points

    def rank_units(self):
        """Return each ranked unit's place by its name. Equal totals share a rank."""
        totals = {unit.name: own + self._compare(unit) for unit, own in self.points.items()}
        return {
            name: Place(1 + sum(other > total for other in totals.values()), total)
            for name, total in totals.items()
        }

    def list_leaders(self):
        return [name for name, place in self.rank_units().items() if place.rank == 1]

    def list_unranked(self):
        return [unit.name for unit in self.story.units if unit not in self.points]

    def _compare(self, unit):
        # A sheet on paper gives only its total.
        compared = [other for other in self.points if other.sheet is not Sheet.ON_PAPER]
        if not self.story.compares_units or unit not in compared:
            return 0
        if unit.result <= 100:
            return FOR_THE_TARGET * unit.result / 100
        best = max(other.result for other in compared)
        return FOR_THE_TARGET + FOR_THE_TARGET * (unit.result - 100) / (best - 100)


def count_quorum(size):
    return ceil(size * 2 / 3)


def count_majority(size):
    return size // 2 + 1


@dataclass(frozen=True)
class Count:
    """The choices of all the cluster's units in one vote."""

    choices: dict

    @property
    def size(self):
        return len(self.choices)

    @property
    def voters(self):
        return [unit for unit, choice in self.choices.items() if choice is not Choice.SILENT]

    @property
    def in_favour(self):
        return sum(choice is Choice.YES for choice in self.choices.values())

    @property
    def is_void(self):
        return len(self.voters) < count_quorum(self.size)

    @property
    def has_passed(self):
        return not self.is_void and self.in_favour >= count_majority(self.size)
