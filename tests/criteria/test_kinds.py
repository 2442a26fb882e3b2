"""What every kind of criterion must have: a new one is asked for all of it at once.

Its formula is checked in `tests/documents/workbooks/test_workbook_recalculated.py`.
"""

import pytest

from handlers.criteria.kinds import VIEWS
from handlers.criteria.kinds import get_kind_view as view_of_item
from handlers.toolkit.i18n import translator
from models.criteria.rules.answers import Answer
from models.criteria.rules.items import check_answer, compute_item_points, is_complete, parse_answer
from models.criteria.rules.kinds import RULES, RuleKind
from models.criteria.rules.kinds.rule import SECTIONS, Compared
from models.shared.points import ZERO
from tests.criteria.rules.criteria_tables import PROVINCES, small_document
from tests.scoring.sheets.workbooks import view_of

VIEWED = [view_of(small_document()), view_of(), view_of(PROVINCES)]
STATES = [state for view in VIEWED for state in view.items.values()]
each_item = pytest.mark.parametrize(
    "state", STATES, ids=lambda state: f"{state.item.kind}-{state.item.code}"
)


def test_every_kind_but_the_group_has_its_rule_its_view_and_a_place_in_a_sample():
    kinds = set(RuleKind) - {RuleKind.GROUP}

    assert set(RULES) == kinds
    assert set(VIEWS) == kinds
    assert {state.item.kind for view in VIEWED[1:] for state in view.items.values()} == kinds


def test_every_parameter_of_a_kind_has_a_column_in_the_workbook_of_the_table():
    columns = {column.key for view in VIEWS.values() for column in view.columns}

    assert columns == {name for rule in RULES.values() for name in rule.parameters}


@each_item
def test_the_best_answer_earns_the_maximum(state):
    item = state.item
    best = item.rule.make_best_answer(item, None)
    check_answer(item, best)
    working = compute_item_points(item, best)

    if isinstance(item.rule, Compared):
        assert working.pending
        assert item.rule.compare(item, {1: best}, {}) == {1: item.max}
    else:
        assert working.points == (item.max if item.rule.part == SECTIONS else ZERO)


@each_item
def test_an_item_counts_nothing_until_it_is_answered(state):
    item, blank = state.item, Answer()

    assert is_complete(item, blank) == (item.violations != () and not item.counted)
    assert compute_item_points(item, blank).answered == is_complete(item, blank)


@each_item
@pytest.mark.parametrize("locale", ["vi", "en"])
def test_an_item_asks_and_whatever_it_offers_is_an_answer(state, locale):
    t, view = translator(locale), view_of_item(state.item)
    offers = [offer for row in view.list_offers(state, t) for offer in row]
    answers = [parse_answer(state.item, offer.typed) for offer in offers]

    assert view.word_question(state, t)
    assert all(is_complete(state.item, answer) for answer in answers)
    assert len({offer.label for offer in offers}) == len(offers)
