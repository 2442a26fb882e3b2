"""A rule is proposed only if its direction is certain and it uses every number; ceilings count."""

from decimal import Decimal
from itertools import pairwise, product

import pytest

from handlers.criteria.criteria_workbook import read_criteria_workbook, write_criteria_workbook
from models.criteria.rules.answers import Answer
from models.criteria.rules.editing.lines import read_lines, write_lines
from models.criteria.rules.items import compute_item_points, parse_answer
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.proposals import (
    decline_rules,
    find_contradictions,
    list_proposals,
)
from models.criteria.rules.validation import check_table
from tests.criteria.rules.own_rows import CEILINGS, HEADINGS, PARTS, TOTAL, find, read, shape


def read_rule(words):
    return read("TT | Nội dung | Điểm | Cách chấm", f"1 | Việc một | 10 | {words}\n2 | Khác | 90 |")


def list_examples(data):
    return [(x.times, x.points) for proposal in list_proposals(data) for x in proposal.examples]


@pytest.mark.parametrize(
    ("words", "examples"),
    [
        ("Trễ hạn trừ mỗi hồ sơ 1 điểm", [(0, 10), (2, 8)]),
        ("Mỗi lần vắng bị giảm 2 điểm", [(0, 10), (2, 6)]),
        ("Thiếu mỗi báo cáo -5 điểm", [(0, 10), (2, 0)]),
        ("Mỗi 01 lần muộn trừ 2 điểm, tối đa 3 điểm", [(0, 10), (2, 7)]),
        ("Cứ 5 bài được đăng được 1 điểm", [(0, 0), (5, 1), (10, 2)]),
        ("Cứ ba bài được 1 điểm", [(0, 0), (3, 1), (6, 2)]),
        ("Mỗi năm (05) bài được 1 điểm", [(0, 0), (5, 1), (10, 2)]),
        ("+1 điểm/5 bài", [(0, 0), (5, 1), (10, 2)]),
        ("1 điểm/5 bài", []),
        ("Mỗi năm có một bài được 2 điểm", [(0, 0), (1, 2), (2, 4)]),
        ("Cứ 3 lượt đi muộn trừ 1 điểm", [(0, 10), (6, 8)]),
        ("Cứ giảm 5% trừ 1 điểm", []),
        ("Mỗi bài dài trên 500 chữ được 2 điểm", []),
        ("Mỗi lần vi phạm 2 điểm", []),
    ],
)
def test_a_sentence_is_proposed_as_it_is_meant_or_not_at_all(words, examples):
    data = read_rule(words)

    assert list_examples(data) == examples
    assert find_contradictions(read_table(data)) == []
    assert words in find(decline_rules(data, ["I.1"]), "I.1")["name_vi"]


FAULTS = ("hồ sơ trễ hạn", "lần vắng", "báo cáo thiếu", "trường hợp vi phạm", "lỗi")
SENTENCES = (
    "Mỗi {fault} {verb} {price}",
    "{verb} mỗi {fault} {price}",
    "{verb} {price}/{fault}",
    "Cứ 2 {fault} {verb} {price}",
    "{price} cho mỗi {fault} ({verb})",
)


@pytest.mark.parametrize("sentence", SENTENCES)
def test_more_violations_never_give_more_points(sentence):
    verbs = ("trừ", "bị trừ", "bị giảm", "phạt", "mất", "tính", "")
    checked = 0
    for fault, verb, price in product(FAULTS, verbs, ("1 điểm", "0,5đ", "-2 điểm")):
        words = sentence.format(fault=fault, verb=verb, price=price)
        for proposal in list_proposals(read_rule(words)):
            item, checked = proposal.item, checked + 1
            points = [
                compute_item_points(item, parse_answer(item, str(n))).points for n in range(6)
            ]
            assert all(fewer >= more for fewer, more in pairwise(points)), words
    assert checked


def test_declined_rules_leave_a_valid_table_with_their_words():
    levels = "2 | Giao ban | 20\n| Tốt: 20 điểm\n| Khá: 10 điểm\n| Yếu: 0 điểm"
    bonus = "III | Điểm thưởng | 6\n1 | Bài đăng báo | 1 điểm/bài\n2 | Cứ 2 mô hình cộng 1 điểm |"
    data = read(HEADINGS, PARTS.replace("2 | Trả hồ sơ đúng hạn | 20", levels), TOTAL, bonus)
    codes = [proposal.item.code for proposal in list_proposals(data)]
    free = decline_rules(data, codes)

    assert (codes, find(data, "III.2")["every"]) == (["I.2", "III.1", "III.2"], 2)
    assert (list_proposals(free), check_table(free)) == ([], [])
    assert find(free, "I.2")["name_vi"] == "Giao ban (Tốt: 20 điểm; Khá: 10 điểm; Yếu: 0 điểm)"
    assert find(free, "III.1")["name_vi"] == "Bài đăng báo (1 điểm/lần)"


def test_deductions_that_add_up_to_their_parts_cap_are_caps_themselves():
    faults = "III | Điểm trừ (tối đa 10 điểm) | 10\n1 | Bị kỷ luật | 6\n2 | Mất đoàn kết | {}"
    faults = faults.replace("Mất đoàn kết", "Có 01 vụ mất đoàn kết")
    capped, repeatable = (read(HEADINGS, PARTS, TOTAL, faults.format(points)) for points in (4, 3))

    assert (find(capped, "III.2")["max"], find(repeatable, "III.2")["max"]) == (4, 10)


def test_a_rule_in_brackets_belongs_to_the_deduction_above_it():
    faults = "III | Điểm trừ | -10\n1 | Kỷ luật | -6\n| (Trừ 2 điểm/người) |\n2 | Mất đoàn kết | -4"
    items = read(HEADINGS, PARTS, TOTAL, faults)["deductions"]["items"]

    assert [(item["per_unit"], item["max"]) for item in items] == [(2, 6), (4, 4)]


def test_a_penalty_for_every_three_counts_full_threes_and_survives_the_workbook():
    data = read_rule("Cứ 3 lượt đi muộn trừ 1 điểm")
    copy = read_criteria_workbook(write_criteria_workbook(data)).data
    item = read_table(copy).get_item("I.1")

    assert check_table(copy) == []
    assert [compute_item_points(item, parse_answer(item, times)).points for times in "2356"] == [
        10,
        9,
        9,
        8,
    ]

    [violation] = find(data, "I.1")["violations"]
    violation["auto_from"] = "submission_log"
    assert [fault.path[-1] for fault in check_table(data)] == ["every"]

    del violation["every"], violation["auto_from"]
    assert [proposal.item.code for proposal in find_contradictions(read_table(data))] == ["I.1"]


def test_a_stored_price_for_each_of_five_is_a_contradiction():
    data = read_rule("Cứ 5 bài được đăng được 1 điểm")
    del find(data, "I.1")["params"]["every"]

    assert [proposal.item.code for proposal in find_contradictions(read_table(data))] == ["I.1"]


def test_a_part_counts_its_rows_up_to_its_ceiling():
    data = read(HEADINGS, CEILINGS)
    table = read_table(data)
    everything = {item.code: Answer(item.max) for item in table.items} | {"II.3": Answer(count=2)}
    unassigned = {"I.1": Answer(Decimal(40)), "I.3": Answer(not_assigned=True)}

    assert shape(data) == [[40, 20, 10], [25, 15, 40]]
    assert sum_sheet(table, everything).by_part == {"I": 60, "II": 40}
    assert sum_sheet(table, {"II.2": Answer(Decimal(15))}).final == 15
    assert sum_sheet(table, {"II.3": Answer(count=2)}).final == 6
    assert sum_sheet(table, unassigned).final == 40, "the part's ceiling can still be reached"
    assert table.sections[0].name_vi == "Chuyên môn (tối đa 60 điểm)"


def test_a_ceiling_survives_the_editor_and_the_workbook_and_only_it_excuses_a_sum():
    data = read(HEADINGS, CEILINGS)
    copies = (
        write_lines(data, read_lines(data)),
        read_criteria_workbook(write_criteria_workbook(data)).data,
    )

    for copy in copies:
        assert ([part["max"] for part in copy["sections"]], check_table(copy)) == ([60, 40], [])
    del data["sections"][0]["ceiling"]
    assert [fault.code for fault in check_table(data)] == ["sum_differs"]


BESIDE = """
I | CHUYÊN MÔN | 60
1 | Hoàn thành kế hoạch | 40
2 | Trả hồ sơ đúng hạn | 20
II | PHONG TRÀO | 35
1 | Phát động thi đua | 20
2 | Nhân rộng điển hình | 15
III | ĐIỂM THƯỞNG | 5
1 | Mỗi sáng kiến được công nhận cộng 1 điểm | 3
2 | Có mô hình mới được nhân rộng | 2
IV | ĐIỂM TRỪ |
1 | {deduction}
 | TỔNG CỘNG | {total}
"""


@pytest.mark.parametrize("stated", [95, 100])
@pytest.mark.parametrize("deduction", ["Mỗi cán bộ bị kỷ luật trừ 2 điểm |", "Bị phê bình | 2"])
def test_a_total_below_a_blank_part_of_deductions_is_the_tables_total(deduction, stated):
    data = read(HEADINGS, BESIDE.format(deduction=deduction, total=stated))

    assert shape(data) == [[40, 20], [20, 15]]
    assert (data["scale"]["base_max"], data["scale"]["bonus_max"]) == (95, 5)
    assert data["source"]["total"] == 95
    assert "max" not in data["deductions"]


def test_a_bonus_without_a_rule_is_given_freely_up_to_its_points():
    data = read(HEADINGS, BESIDE.format(deduction="Bị phê bình | 2", total=100))
    item = next(item for item in read_table(data).items if item.code == "III.2")

    assert [proposal.item.code for proposal in list_proposals(data)] == ["III.1", "IV.1"]
    assert (compute_item_points(item, parse_answer(item, "1")).points, item.highest) == (1, 2)
