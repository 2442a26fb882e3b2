"""The units' totals and ranks."""

from decimal import Decimal
from typing import NamedTuple

from tests.journeys.troubled.story import Sheet

FOR_PUNCTUALITY = 10
FOR_A_LATE_DAY = Decimal("1.5")
FOR_THE_TARGET = Decimal(10)
"""The unit that exceeds its target most gets as much again."""


class Place(NamedTuple):
    rank: int
    total: Decimal


class Table:
    """The sheets that count. Only a submission, an objection or a correction changes one."""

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

    def list_best(self, names):
        """List those of these units that have the highest total. Unranked units have none."""
        ranks = {name: place.rank for name, place in self.rank_units().items() if name in names}
        return [name for name in names if name in ranks and ranks[name] == min(ranks.values())]

    def list_leaders(self, without=()):
        return self.list_best([unit.name for unit in self.story.units if unit.name not in without])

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
