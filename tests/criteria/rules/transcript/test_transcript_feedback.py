"""The grid's questions can be answered from their words, and an answer shows its result."""

import pytest

from tests.criteria.rules.own_rows import HEADINGS, PARTS, TOTAL
from tests.criteria.rules.transcript.grid_helpers import Owner, list_rules, read_rule


def test_the_rows_that_were_answered_last_stay_in_sight_while_others_are_open():
    rows = [f"{n} | Việc {x}x: 2 điểm/lần | 25" for n, x in enumerate("abcd", 1)]
    owner = Owner(HEADINGS, *rows, TOTAL)

    def list_shown():
        return [row.attention for row in owner.grid.sections[0].rows[:4]]

    owner.correct(("price.1,2", "minus"))
    assert list_shown() == ["related", "related", "open", "open"]
    owner.correct(("price.3", "plus"))
    assert list_shown() == ["", "", "related", "open"]
    owner.correct(("price.4", "plus"))
    assert list_shown() == ["", "", "", ""]


@pytest.mark.parametrize(
    ("rule", "question"),
    [
        ("Cứ thấp hơn 0,5% trừ 1 điểm", "Mục này chấm theo số phần trăm đơn vị đạt được?"),
        ("Nợ trên 5% trừ 10 điểm", "Chỉ trừ một lần, hay lần nào cũng trừ?"),
    ],
)
def test_a_question_on_a_percentage_says_what_an_occasion_is(rule, question):
    assert read_rule(rule).grid.sections[0].rows[0].cells[-1].question.text == question


def test_the_examples_of_an_item_name_its_bonus():
    row = "1 | Trực ban | 20 | 2 điểm/sáng kiến | 1 điểm/lần muộn"
    owner = Owner(f"{HEADINGS} | Điểm cộng | Điểm trừ", row, "2 | Khác | 80", TOTAL)

    assert sorted(list_rules(owner)[0].splitlines()) == [
        "0 lần → 20; 2 lần → 18",
        "Thưởng: 0 lần → 0; 2 lần → 4",
    ]


def test_the_lowest_grade_may_be_called_the_rest():
    note = "Xếp loại: Xuất sắc từ 90 điểm; Tốt từ 80 đến dưới 90 điểm; còn lại xếp loại Hoàn thành."
    owner = Owner(HEADINGS, PARTS, TOTAL, note)

    grades = [(grade.name, grade.least) for grade in owner.review.table.transcript.grades]
    assert grades == [("Xuất sắc", 90), ("Tốt", 80), ("Hoàn thành", 0)]
    assert owner.is_ticked


@pytest.mark.parametrize(("total", "is_used"), [(105, True), (107, False)])
def test_a_second_total_is_used_if_it_adds_the_bonuses(total, is_used):
    bonuses = "III | Điểm thưởng | 5\n1 | Bằng khen | 5"
    owner = Owner(HEADINGS, PARTS, TOTAL, bonuses, f" | Tổng cộng | {total}")

    assert bool(owner.review.rows[-1].used) == is_used
