"""Read the parts of an answer that is given in two steps, and put them together."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal

from models.criteria.rules.answers import IN_POINTS, Answer
from models.criteria.rules.items import parse_answer
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.kinds.measured import Measured
from models.criteria.rules.table import Item
from models.criteria.rules.terms import Violation
from models.shared.refusals import Refusal, WholeNumberNeeded

_ANY_TARGET = Decimal("987654.32")
"""Stands in for the target that is still to be asked for; nobody types this one."""


def lacks_target(item: Item, assigned: Decimal | None) -> bool:
    """Tell whether the unit has to state the item's target itself."""
    return isinstance(item.rule, Measured) and assigned is None and item.target is None


def lacks_counts(item: Item, answer: Answer | None) -> bool:
    """Tell whether a result is stored, but not yet whether anything is deducted from it."""
    return bool(item.counted and answer and answer.actual is not None and not answer.counts)


def read_lone_amount(item: Item, text: str, assigned: Decimal | None) -> str | None:
    """Return the one amount that a text states for an item that lacks its target, or None."""
    if lacks_target(item, assigned):
        with suppress(Refusal):
            answer = parse_answer(item, text, _ANY_TARGET)
            if answer.actual is not None and not answer.counts:
                return write_amount(answer.actual)
    return None


def read_count(item: Item, violation: Violation, text: str) -> int:
    """Parse how often one of an item's violations occurred. Raises what `parse_answer` does."""
    alone = replace(item, kind=RuleKind.SUBTRACT, violations=(violation,), na_allowed=False)
    answer = parse_answer(alone, text)
    if answer.points is not None:
        raise WholeNumberNeeded(text)
    return answer.counts[violation.code]


def read_lone_count(item: Item, text: str) -> int:
    """Return the count of a text that does not say which of several violations it is for, or 0."""
    if item.kind is not RuleKind.SUBTRACT or len(item.counted) <= 1 or is_answer(item, text):
        return 0
    try:
        return read_count(item, item.counted[0], text)
    except Refusal:
        return 0


def is_answer(item: Item, text: str, assigned: Decimal | None = None) -> bool:
    """Tell whether a text is a whole and valid answer to the item."""
    try:
        parse_answer(item, text, assigned)
    except Refusal:
        return False
    return True


def write_amount(amount: Decimal) -> str:
    """Write an amount as `parse_answer` reads it."""
    return f"{amount.normalize():f}"


def write_answer(item: Item, answer: Answer) -> str:
    """Write a typed answer in its shortest form, as `parse_answer` reads it."""
    if answer.not_assigned:
        return "na"
    if answer.points is not None:
        return write_amount(answer.points) + IN_POINTS
    if answer.counts:
        return write_with_counts(item, answer, {})
    amounts = [write_amount(value) for value in (answer.actual, answer.target) if value is not None]
    return "/".join(amounts) or str(answer.tier or answer.count or int(bool(answer.met)))


def write_with_counts(item: Item, answer: Answer, counts: Mapping[str, int]) -> str:
    """Write an answer with these counts changed, as `parse_answer` reads it."""
    merged = {**answer.counts, **counts}
    times = " ".join(str(merged.get(violation.code, 0)) for violation in item.counted)
    amounts = [write_amount(value) for value in (answer.actual, answer.target) if value is not None]
    return f"{'/'.join(amounts)}; {times}" if amounts else times
