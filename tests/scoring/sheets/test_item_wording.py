"""An item's answer and rule are worded in the item's own terms."""

from dataclasses import replace
from decimal import Decimal
from types import SimpleNamespace

import pytest

from bot.files.import_export import SAMPLES, read_criteria
from handlers.criteria.scoring_words import explain_scoring
from handlers.scoring.wording.item_view import format_answer
from handlers.toolkit.i18n import translator
from models.criteria.rules.answers import Answer
from models.criteria.rules.table import read_table


@pytest.fixture(scope="module")
def table():
    path = SAMPLES / "criteria" / "co-quan-trung-uong.yaml"
    return read_table(read_criteria(path, translator("vi")))


@pytest.mark.parametrize(
    ("code", "answer", "text"),
    [
        ("III.1.2", Answer(count=4), "4 phong trào"),
        ("III.1.3", Answer(count=2), "2 đợt"),
        ("B.4", Answer(count=2), "2 sáng kiến"),
        ("T.1", Answer(count=2), "2 lần"),
        ("I.1.2", Answer(Decimal(105), Decimal(100)), "đạt 105% chỉ tiêu"),
        ("I.1.2", Answer(Decimal(12), Decimal(15)), "12 so với chỉ tiêu 15"),
    ],
)
def test_an_answer_is_read_back_as_it_was_asked(table, code, answer, text):
    assert format_answer(table.get_item(code), answer, translator("vi")) == text


@pytest.mark.parametrize(
    ("code", "every", "text"),
    [
        ("III.1.3", 1, "Mỗi đợt 2 điểm, tối đa"),
        ("B.4", 1, "Mỗi lần 2 điểm, tối đa"),
        ("T.1", 1, "Mỗi lần trừ 2 điểm, trừ tối đa"),
        ("T.1", 3, "Cứ đủ 3 lần trừ 2 điểm, trừ tối đa"),
    ],
)
def test_a_rule_names_what_is_counted_and_whether_it_is_taken_off(table, code, every, text):
    item = table.get_item(code)
    item = replace(item, parameters={**item.parameters, "per_unit": Decimal(2), "every": every})

    assert explain_scoring(SimpleNamespace(item=item), translator("vi")).startswith(text)
