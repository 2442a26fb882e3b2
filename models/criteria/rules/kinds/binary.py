"""Đạt hoặc không đạt: all points or none."""

from models.criteria.refusals import YesOrNoNeeded
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds.rule import Rule, Target, Times, Working, cap_points
from models.criteria.rules.terms import Terms
from models.shared.grammar.vocabulary import BARE_NO, BARE_YES
from models.shared.points import ZERO, strip_hidden_characters
from models.shared.text import fold_text

_YES = BARE_YES | {"dat", "da dat", "d", "1", "y", "met", "true"}
_YES |= {"hoan thanh", "x", "✓", "✔", "✅"}
_NO = BARE_NO | {"khong dat", "chua dat", "kd", "cd", "0", "n", "not met"}
_NO |= {"khong hoan thanh", "chua hoan thanh", "ko dat", "false"}
_NO |= {"chua dau", "khong dau", "chua dat dau", "khong dat dau", "van chua", "van chua dat"}


class Binary(Rule):
    """Full points if the criterion was met, else 0."""

    def read(self, item: Terms, line: str, assigned: Target) -> Answer:
        return Answer(met=read_met(line))

    def check(self, item: Terms, answer: Answer, assigned: Target) -> None:
        """Accept any answer: both yes and no are valid."""

    def is_complete(self, item: Terms, answer: Answer, assigned: Target) -> bool:
        return answer.met is not None

    def compute_points(
        self, item: Terms, answer: Answer, automatic: Times, assigned: Target
    ) -> Working:
        return cap_points(item, item.max if answer.met else ZERO)

    def make_best_answer(self, item: Terms, assigned: Target) -> Answer:
        return Answer(met=True)


def read_met(line: str) -> bool:
    """Parse yes (đạt, có, x, 1) or no (không đạt, chưa, 0), ignoring accents and case."""
    word = fold_text(line).rstrip(".")
    if word not in _YES | _NO:
        raise YesOrNoNeeded(strip_hidden_characters(line))
    return word in _YES
