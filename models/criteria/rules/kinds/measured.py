"""The base of the kinds that measure a result against a target."""

from dataclasses import replace
from decimal import Decimal
from fractions import Fraction

from models.criteria.refusals import TargetGiven, TargetNeeded
from models.criteria.rules.answers import (
    MOST_PERCENT,
    PERCENT,
    Answer,
    check_amount,
    choose_target,
    read_amount,
)
from models.criteria.rules.kinds.rule import Rule, Target
from models.criteria.rules.kinds.violations import read_counts
from models.criteria.rules.terms import Terms
from models.shared.points import LARGEST, round_half_up

_RATE_PLACES = Decimal("0.0001")


class Measured(Rule):
    """A result against a target: the head's, the table's, or the unit's own."""

    def read(self, item: Terms, line: str, assigned: Target) -> Answer:
        """Parse result, result/target or result%; deductions follow a semicolon: "95; 3".

        A target equal to the head's is not kept, so that the head's stays the one that counts.
        """
        measure, _, rest = line.partition(";")
        actual, slash, target = measure.partition("/")
        answer = Answer(
            actual=read_amount(item, actual, target),
            target=read_amount(item, target, actual) if slash else None,
            counts=read_counts(item, rest.strip()) if rest else {},
        )
        if choose_target(item, answer, assigned) is None:
            raise TargetNeeded(item.label)
        self.check(item, answer, assigned)
        return answer if assigned is None else replace(answer, target=None)

    def check(self, item: Terms, answer: Answer, assigned: Target) -> None:
        """Refuse amounts out of range, and a typed target that differs from the given one.

        An item in percent may have a target of any size, unless the head has assigned one.
        """
        check_amount(answer.actual, MOST_PERCENT if item.unit == PERCENT else LARGEST)
        check_amount(answer.target, LARGEST)
        given = item.target if assigned is None and item.unit != PERCENT else assigned
        if answer.target is not None and given is not None and answer.target != given:
            raise TargetGiven(given)


def compute_rate(item: Terms, answer: Answer, assigned: Target) -> Fraction | None:
    """Return result / target exactly; None without a result or a target above zero."""
    target = choose_target(item, answer, assigned)
    if not target or answer.actual is None:
        return None
    return Fraction(answer.actual) / Fraction(target)


def round_rate(rate: Fraction | None) -> Decimal | None:
    """Round a rate half up to four decimals, so that its percentage has two."""
    return None if rate is None else (round_half_up(rate * 100) / 100).quantize(_RATE_PLACES)
