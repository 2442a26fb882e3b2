"""What an answer to an explanation or an objection comes to, by the points before and after."""

from collections.abc import Collection
from decimal import Decimal
from enum import Enum, auto

from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.table import Item
from models.scoring.rules.typed_points import Ruling
from models.shared.points import ZERO


class Outcome(Enum):
    """What an answer does to the item that a unit has disputed."""

    KEPT = auto()
    """It changes neither the points nor the result."""
    ACCEPTED = auto()
    CHANGED_OTHERWISE = auto()
    """It changes the item, but the points do not move the way that the unit has asked."""


def compute_gain(item: Item, before: Decimal | None, after: Decimal | None) -> Decimal:
    """Return what a change of an item's points gives its unit; a smaller deduction is a gain."""
    rise = (after or ZERO) - (before or ZERO)
    return -rise if item.kind is RuleKind.DEDUCTION else rise


def fit_to_outcome(ruling: Ruling, outcome: Outcome, usual_reasons: Collection[str]) -> Ruling:
    """Drop from an answer the points that the item has, and words that claim a false acceptance."""
    if outcome is Outcome.ACCEPTED:
        return ruling
    value = "" if outcome is Outcome.KEPT else ruling.value
    return Ruling(value, "" if ruling.reason in usual_reasons else ruling.reason)
