"""Any answer and any sheet that officials may give, for hypothesis."""

from hypothesis import strategies as st

from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds import COUNTING, RuleKind
from models.shared.points import convert_from_hundredths

AMOUNTS = st.integers(0, 20_000).map(convert_from_hundredths)
TIMES = st.integers(0, 60)
LATE = st.integers(0, 40).map(lambda days: {"submission_log": days})


def answers_for(item):
    """Any answer an official may give for `item`."""
    counts = st.fixed_dictionaries({violation.code: TIMES for violation in item.counted})
    kinds = {
        RuleKind.PROPORTIONAL: st.builds(
            Answer, actual=AMOUNTS, target=AMOUNTS.filter(bool), counts=counts
        ),
        RuleKind.TARGET_LEADER: st.builds(Answer, actual=AMOUNTS, target=AMOUNTS),
        RuleKind.TIERED: st.builds(Answer, tier=st.integers(1, max(len(item.tiers), 1))),
        RuleKind.BINARY: st.builds(Answer, met=st.booleans()),
        RuleKind.POINTS: st.builds(
            Answer, actual=AMOUNTS.map(lambda points: min(points, item.max))
        ),
        RuleKind.SUBTRACT: st.builds(Answer, counts=counts),
    }
    kinds |= dict.fromkeys(COUNTING, st.builds(Answer, count=TIMES))
    kind = RuleKind.POINTS if item.is_given else item.kind
    given_one = kinds.get(kind, st.just(item.rule.make_best_answer(item, None)))
    return given_one | st.just(Answer(not_assigned=True)) if item.na_allowed else given_one


def sheets(table):
    """Any sheet, whole or partly filled."""
    return st.fixed_dictionaries({}, optional={i.code: answers_for(i) for i in table.items})
