"""So dẫn đầu: a target item compared across the whole cluster, after self-scoring closes."""

from collections.abc import Mapping
from decimal import Decimal
from fractions import Fraction

from models.criteria.rules.answers import Answer, choose_target
from models.criteria.rules.kinds.measured import Measured, compute_rate, round_rate
from models.criteria.rules.kinds.rule import NONE, RATE, Compared, Target, Times, Working
from models.criteria.rules.terms import Terms
from models.shared.document_validation import expect_amount, expect_choice
from models.shared.points import LARGEST, ZERO, round_half_up

NO_TARGETS: Mapping[int, Decimal] = {}
PLAN = Decimal(100)
BEYOND = Decimal(110)


class TargetLeader(Measured, Compared):
    """Part of the points for reaching the target, the rest for exceeding it more than others."""

    parameters = {
        "share_at_target": RATE,
        "target": expect_amount(NONE, LARGEST),
        "leader_by": expect_choice({"exceed_rate"}),
    }
    needed = frozenset({"share_at_target"})

    def is_complete(self, item: Terms, answer: Answer, assigned: Target) -> bool:
        """Require only a result; units without a target are compared among themselves."""
        return answer.actual is not None

    def compute_points(
        self, item: Terms, answer: Answer, automatic: Times, assigned: Target
    ) -> Working:
        """Return only the rate; the points are pending until all units are compared."""
        return Working(None, rate=round_rate(compute_rate(item, answer, assigned)), pending=True)

    def compare(
        self, item: Terms, answers: Mapping[int, Answer], targets: Mapping[int, Decimal]
    ) -> Mapping[int, Decimal]:
        return compute_leader_points(item, answers, targets)

    def make_best_answer(self, item: Terms, assigned: Target) -> Answer:
        """Return a result a tenth above the target."""
        given = assigned or item.target
        return Answer((given or PLAN) * BEYOND / PLAN, None if given else PLAN)


def compute_leader_points(
    item: Terms, answers: Mapping[int, Answer], targets: Mapping[int, Decimal] = NO_TARGETS
) -> Mapping[int, Decimal]:
    """Compare a leader item across the whole cluster: unit id -> points, 0.00 to max.

    `targets` are those the head assigned. Below the target: share x max x A/T. At it: share x
    max. Above it: the rest in proportion to the exceed rate (A - T)/T, all of it for the highest;
    several equally high all get the max. Units whose target is 0 or missing are compared among
    themselves: max x A / highest A, or 0 where all are 0. Units without a result, or not assigned
    the task, are left out.

    Source: Điều 6 of the scoring rules of the programme "Vì An ninh Tổ quốc".
    """
    results = {
        unit: (answer.actual, choose_target(item, answer, targets.get(unit)))
        for unit, answer in answers.items()
        if answer.actual is not None and not answer.not_assigned
    }
    rates = {unit: Fraction(a) / Fraction(t) for unit, (a, t) in results.items() if t}
    untargeted = {unit: Fraction(a) for unit, (a, t) in results.items() if not t}
    best_rate = max(rates.values(), default=Fraction(0))
    most = max(untargeted.values(), default=Fraction(0))
    points = {unit: _score_against_target(item, rate, best_rate) for unit, rate in rates.items()}
    points |= {
        unit: _score_against_others(item, actual, most) for unit, actual in untargeted.items()
    }
    return {unit: round_half_up(points[unit]) for unit in results}


def _score_against_target(item: Terms, rate: Fraction, best: Fraction) -> Fraction:
    most = Fraction(item.max)
    share = Fraction(item.share_at_target or ZERO)
    if rate <= 1:
        return share * most * rate
    return share * most + (rate - 1) / (best - 1) * (1 - share) * most


def _score_against_others(item: Terms, actual: Fraction, most: Fraction) -> Fraction:
    return Fraction(item.max) * actual / most if most else Fraction(0)
