"""Bonuses and deductions (*điểm thưởng*, *điểm trừ*), with or without a common cap.

An item has a price for each event, or levels; with neither, its points are given freely.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds.count import CountRule
from models.criteria.rules.kinds.points import PointsRule
from models.criteria.rules.kinds.rule import BONUS, DEDUCTIONS, Target
from models.criteria.rules.kinds.tiered import Tiered, check_levels_descend
from models.criteria.rules.terms import Terms
from models.shared.document_validation import Fault, Path, coerce_mapping, make_fault
from models.shared.points import ZERO

BESIDE = {name: check for name, check in CountRule.parameters.items() if name != "highest"}
"""The parameters of `CountRule` without `highest`: here `max` is the cap, not standard points."""


def check_price_or_levels(path: Path, node: Mapping[Any, Any]) -> Iterator[Fault]:
    """Check that an item does not have both a price for each event and levels."""
    if node.get("tiers") and {**coerce_mapping(node.get("params")), **node}.get("per_unit"):
        yield make_fault((*path, "tiers"), "unknown_key", key="tiers")


class Bonus(CountRule):
    """Points for each event, added to the total."""

    part = BONUS
    parameters = BESIDE
    lists = Tiered.lists
    needed = frozenset()
    agreements = (*CountRule.agreements, check_levels_descend, check_price_or_levels)

    def make_best_answer(self, item: Terms, assigned: Target) -> Answer:
        """Return no events: a unit can do all its work without earning a bonus."""
        return Answer(count=0)


class Deduction(Bonus):
    """Points for each event, taken off the total."""

    part = DEDUCTIONS


class GivenBonus(PointsRule):
    """A bonus whose points are given freely."""

    part = BONUS

    def make_best_answer(self, item: Terms, assigned: Target) -> Answer:
        """Return zero points: nothing is added or taken."""
        return Answer(actual=ZERO)


class GivenDeduction(GivenBonus):
    """A deduction whose points are given freely."""

    part = DEDUCTIONS


class TieredBonus(Tiered):
    """A bonus with levels, of which the last is worth nothing."""

    part = BONUS

    def make_best_answer(self, item: Terms, assigned: Target) -> Answer:
        """Return the last level, at which nothing is added or taken."""
        return Answer(tier=len(item.tiers))


class TieredDeduction(TieredBonus):
    """A deduction with levels."""

    part = DEDUCTIONS
