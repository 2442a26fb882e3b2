"""Cho điểm: points given freely, from none to the maximum."""

from decimal import Decimal

from models.criteria.rules.answers import Answer, check_amount
from models.criteria.rules.kinds.rule import (
    HIGHEST,
    Rule,
    Target,
    Times,
    Working,
    cap_points,
    check_highest_points,
)
from models.criteria.rules.terms import Terms
from models.shared.points import ZERO, parse_decimal
from models.shared.refusals import OutOfRange

_UNITS = ("điểm", "đ", "points", "point")


class PointsRule(Rule):
    """The unit states the points themselves. They are stored in `actual`, without a target."""

    parameters = HIGHEST
    agreements = (check_highest_points,)

    def read(self, item: Terms, line: str, assigned: Target) -> Answer:
        """Parse "7,5" or "7,5 điểm"; also "7,5/10" if 10 is the item's maximum."""
        given, slash, most = _strip_points_word(line).partition("/")
        points = _parse_points(given)
        if slash and _parse_points(most) not in (item.max, item.highest):
            raise OutOfRange(item.highest)
        return Answer(actual=points)

    def check(self, item: Terms, answer: Answer, assigned: Target) -> None:
        check_amount(answer.actual, item.highest)

    def is_complete(self, item: Terms, answer: Answer, assigned: Target) -> bool:
        return answer.actual is not None

    def compute_points(
        self, item: Terms, answer: Answer, automatic: Times, assigned: Target
    ) -> Working:
        return cap_points(item, answer.actual or ZERO)

    def make_best_answer(self, item: Terms, assigned: Target) -> Answer:
        return Answer(actual=item.max)


def _strip_points_word(line: str) -> str:
    """Strip the word for points from the end of a line, and a plus sign from its start."""
    text = line.strip().removeprefix("+")
    for unit in _UNITS:
        if text.lower().endswith(unit):
            return text[: -len(unit)]
    return text


def _parse_points(typed: str) -> Decimal:
    return parse_decimal(_strip_points_word(typed).strip())
