"""Trừ dần: all points at first, less each violation."""

from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds.rule import TAKING, Rule, Target, Times, Working, cap_points
from models.criteria.rules.kinds.violations import (
    VIOLATION,
    check_counts,
    check_prices_within_caps,
    list_violation_costs,
    read_counts,
)
from models.criteria.rules.terms import Terms
from models.shared.document_validation import expect_list


class Subtract(Rule):
    """The max less the cost of the violations, down to 0 or the item's own lower limit."""

    parameters = TAKING
    lists = {"violations": expect_list(VIOLATION, least=1)}
    needed = frozenset({"violations"})
    agreements = (check_prices_within_caps,)

    def read(self, item: Terms, line: str, assigned: Target) -> Answer:
        return Answer(counts=read_counts(item, line))

    def check(self, item: Terms, answer: Answer, assigned: Target) -> None:
        check_counts(item, answer.counts)

    def is_complete(self, item: Terms, answer: Answer, assigned: Target) -> bool:
        """Require a number for every violation that the unit counts, zeros included.

        Where only the system counts, nothing needs to be answered.
        """
        return all(violation.code in answer.counts for violation in item.counted)

    def compute_points(
        self, item: Terms, answer: Answer, automatic: Times, assigned: Target
    ) -> Working:
        return cap_points(item, item.max, list_violation_costs(item, answer, automatic))

    def make_best_answer(self, item: Terms, assigned: Target) -> Answer:
        """Return no violations."""
        return Answer(counts=dict.fromkeys((violation.code for violation in item.counted), 0))
