"""Đạt hoặc không đạt: all points or none."""

from models.criteria.refusals import YesOrNoNeeded
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds.rule import Rule, Target, Times, Working, earned
from models.criteria.rules.terms import Terms
from models.shared.points import ZERO, shown
from models.shared.text import fold

_YES = frozenset({"dat", "da dat", "d", "co", "1", "yes", "y", "met", "true"})
_YES |= {"hoan thanh", "x", "✓", "✔", "✅"}
_NO = frozenset({"khong dat", "chua dat", "kd", "cd", "khong", "chua", "0", "no", "n", "not met"})
_NO |= {"khong hoan thanh", "chua hoan thanh", "ko", "ko dat", "false"}
_NO |= {"chua dau", "khong dau", "chua dat dau", "khong dat dau", "van chua", "van chua dat"}


class Binary(Rule):
    """The max where it was met, else 0."""

    def read(self, item: Terms, line: str, assigned: Target) -> Answer:
        return Answer(met=read_met(line))

    def check(self, item: Terms, answer: Answer, assigned: Target) -> None:
        """Yes and no are both possible."""

    def is_complete(self, item: Terms, answer: Answer, assigned: Target) -> bool:
        return answer.met is not None

    def work_out(self, item: Terms, answer: Answer, automatic: Times, assigned: Target) -> Working:
        return earned(item, item.max if answer.met else ZERO)

    def best(self, item: Terms, assigned: Target) -> Answer:
        return Answer(met=True)


def read_met(line: str) -> bool:
    """đạt, có, x, 1 - or không đạt, chưa đạt, không, 0; marks and case do not matter."""
    said = fold(line).rstrip(".")
    if said not in _YES | _NO:
        raise YesOrNoNeeded(shown(line))
    return said in _YES
