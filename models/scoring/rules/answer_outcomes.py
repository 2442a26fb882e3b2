"""What an answer to an explanation or an objection comes to, by the points before and after."""

from collections.abc import Collection
from decimal import Decimal
from enum import Enum, auto

from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.table import Item
from models.scoring.rules.typed_points import Ruling
from models.shared.points import ZERO
from models.shared.text import WORDS_AT_MOST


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


def is_change_left(original: Decimal | None, before: Decimal | None, after: Decimal | None) -> bool:
    """Say whether new points leave some of the cut, or the rise, from the `original` ones."""
    if original is None or before is None or after is None:
        return False
    return (before - original) * (after - original) > 0


def add_answer(reason: str, answer: str) -> str:
    """Return the reason for a change that remains, followed by the answer to its dispute.

    What does not fit is cut off, since the dispute keeps its whole answer.
    """
    earlier = reason.rstrip(". ")
    joined = answer if earlier in answer else f"{earlier} → {answer}"
    return joined if len(joined) <= WORDS_AT_MOST else joined[: WORDS_AT_MOST - 1] + "…"


def fit_to_outcome(ruling: Ruling, outcome: Outcome, usual_reasons: Collection[str]) -> Ruling:
    """Drop from an answer the points that the item has, and words that claim a false acceptance."""
    if outcome is Outcome.ACCEPTED:
        return ruling
    value = "" if outcome is Outcome.KEPT else ruling.value
    return Ruling(value, "" if ruling.reason in usual_reasons else ruling.reason)
