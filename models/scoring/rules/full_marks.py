"""Which answer stands for full marks, where that takes no figure of the unit's."""

from decimal import Decimal
from hashlib import sha256

from models.criteria.rules.answers import Answer
from models.criteria.rules.items import parse_answer
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.partial_answers import write_answer
from models.criteria.rules.table import Item

_LARGEST_STAMP = 999_999_999
"""A stamp fits a button's integer argument and an integer column."""


def propose_full_marks(item: Item, target: Decimal | None = None) -> Answer | None:
    """Return "met", "no fault", the top level or the standard points; None for any other item.

    A result or a count is a figure that only the unit knows. A level above the standard points, or
    a row without any, is an achievement that the unit has to state itself.
    """
    is_plain = {
        RuleKind.BINARY: True,
        RuleKind.SUBTRACT: bool(item.counted),
        RuleKind.TIERED: item.highest == item.max,
        RuleKind.POINTS: item.max > 0,
    }.get(item.kind, False)
    if not is_plain:
        return None
    # Read as if it had been typed, so that both ways store the very same answer.
    return parse_answer(item, write_answer(item, item.rule.make_best_answer(item, target)), target)


def compute_checksum(*parts: object) -> int:
    """Return a positive number by which a change of these values is noticed."""
    return 1 + int.from_bytes(sha256(repr(parts).encode()).digest()[:8]) % _LARGEST_STAMP
