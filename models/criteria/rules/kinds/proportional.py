"""Theo tỷ lệ: the share of the target that was reached, as a share of the points."""

from decimal import Decimal
from fractions import Fraction

from models.criteria.refusals import TargetNotPositive
from models.criteria.rules.answers import PERCENT, Answer, choose_target
from models.criteria.rules.kinds.measured import Measured, compute_rate, round_rate
from models.criteria.rules.kinds.rule import (
    HIGHEST,
    MOST,
    RATE,
    TAKING,
    Target,
    Times,
    Working,
    check_highest_points,
    sum_violation_costs,
)
from models.criteria.rules.kinds.violations import (
    VIOLATION,
    check_counts,
    check_prices_within_caps,
    list_violation_costs,
)
from models.criteria.rules.terms import Terms
from models.shared.document_validation import expect_amount, expect_list
from models.shared.points import HUNDREDTH, LARGEST, ZERO, round_half_up

FULL = Decimal(100)


def get_full_percent(item: Terms) -> Decimal:
    """Return the percentage from which a shortfall is counted: 92% is 3 short of 95%."""
    return item.target if item.target and item.unit == PERCENT else FULL


def _score_rate(item: Terms, rate: Fraction) -> Fraction:
    if item.per_percent is None or rate >= 1:
        return rate * Fraction(item.max)
    cost = (1 - rate) * Fraction(get_full_percent(item) * item.per_percent)
    return max(Fraction(item.max) - cost, Fraction(0))


class Proportional(Measured):
    """max x result / target, at most the highest, 0 below the floor rate; then its deductions."""

    parameters = {
        "target": expect_amount(HUNDREDTH, LARGEST),
        "floor_rate": RATE,
        "per_percent": MOST,
        **HIGHEST,
        **TAKING,
    }
    lists = {"item_deductions": expect_list(VIOLATION)}
    agreements = (check_prices_within_caps, check_highest_points)

    def check(self, item: Terms, answer: Answer, assigned: Target) -> None:
        """Refuse invalid amounts and counts, and a target of 0."""
        super().check(item, answer, assigned)
        if choose_target(item, answer, assigned) == 0:
            raise TargetNotPositive(item.label)
        check_counts(item, answer.counts)

    def is_complete(self, item: Terms, answer: Answer, assigned: Target) -> bool:
        """Require a result and a target; item deductions count as none until stated."""
        return answer.actual is not None and bool(choose_target(item, answer, assigned))

    def compute_points(
        self, item: Terms, answer: Answer, automatic: Times, assigned: Target
    ) -> Working:
        """Cap the points, subtract the deductions, apply the lower limit, then round once."""
        rate = compute_rate(item, answer, assigned) or Fraction(0)
        below = rate < Fraction(item.floor_rate or ZERO)
        most = Fraction(item.highest)
        gone = list_violation_costs(item, answer, automatic)
        points = Fraction(0) if below else _score_rate(item, rate)
        left = min(points, most)
        if gone:
            left -= Fraction(sum_violation_costs(item, gone))
        least = Fraction(item.lowest)
        return Working(
            points=round_half_up(max(left, least)),
            rate=round_rate(rate),
            raw=round_half_up(points),
            taken=gone,
            capped=points > most,
            floored=left < least,
            below_floor=below,
        )

    def make_best_answer(self, item: Terms, assigned: Target) -> Answer:
        given = assigned or item.target
        return Answer(given or FULL, None if given else FULL)
