"""A message is cut at its items, and each keeps its own value and reason."""

import json
import random

import pytest

from models.criteria.queries import parse_stored_table
from models.criteria.rules.transcript.structure.tables import find_criteria_tables
from models.scoring.rules.clauses import read_clauses
from models.shared.text import fold_text
from tests.criteria.rules.own_rows import make_rows, write_document

TABLE = """
TT | Nội dung tiêu chí | Điểm chuẩn
I | Chuyên môn | 40
1 | Tỷ lệ giải ngân vốn đầu tư công | 10
2 | Tỷ lệ tiêm chủng đầy đủ cho trẻ em | 10
3 | Triển khai bệnh án điện tử | 10
4 | Giải quyết hồ sơ đúng hạn | 10
II | Phong trào | 30
1 | Phong trào xanh, sạch, đẹp | 10
2 | Cải cách hành chính | 10
3 | Lưu trữ hồ sơ | 10
"""
NAMES = {
    "I.1": ("giải ngân", "tỷ lệ giải ngân", "vốn đầu tư"),
    "I.2": ("tiêm chủng", "mục tiêm chủng"),
    "I.3": ("bệnh án điện tử", "I.3 bệnh án"),
    "II.1": ("xanh sạch đẹp", "xanh, sạch, đẹp"),
    "II.2": ("CCHC", "cải cách hành chính", "ii2"),
}
VALUES = ("5", "7,5", "cho 4", "còn 9", "trừ 2 điểm", "đạt 93,4%", "thành 8.5")
REASONS = ("", "", "thiếu hồ sơ", "giải ngân chậm 2 tháng", "trùng với I.4", "sai, thiếu 2 bản")


@pytest.fixture(scope="module")
def table():
    document = write_document(*find_criteria_tables(make_rows(TABLE)))[0] | {"year": 2026}
    return parse_stored_table(json.dumps(document, default=str))


def read(text, table, **context):
    return [
        (" ".join(item.code for item in clause.items), clause.value, clause.reason)
        for clause in read_clauses(text, table, **context)
    ]


@pytest.mark.parametrize("seed", range(4))
def test_any_list_of_clauses_is_read_back_as_it_was_meant(table, seed):
    pick = random.Random(seed)  # noqa: S311
    for _ in range(60):
        spell = pick.choice((str, fold_text))
        codes = pick.sample(sorted(NAMES), pick.randint(1, 4))
        meant = [(code, spell(pick.choice(VALUES)), spell(pick.choice(REASONS))) for code in codes]
        text = pick.choice((", ", "; ", "\n", " và ", ", còn ", ". ")).join(
            spell(f"{pick.choice((code, f'mục {code}', *NAMES[code]))} {value}")
            + (reason and f" {spell('vì')} {reason}")
            for code, value, reason in meant
        )

        assert read(text, table) == meant, text


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("sửa điểm Sở X mục I.3 thành 9 vì giải ngân chậm", [("I.3", "thành 9", "giải ngân chậm")]),
        ("giai ngan 5 tiem chung 7", [("I.1", "5", ""), ("I.2", "7", "")]),
        ("giải ngân và I.3 đều 5", [("I.1", "5", ""), ("I.3", "5", "")]),
        ("giải ngân và I.3 lần lượt 8 và 7 điểm", [("I.1", "8 điểm", ""), ("I.3", "7 điểm", "")]),
        ("I.1, I.2, I.3 lần lượt 9, 8, 7", [("I.1", "9", ""), ("I.2", "8", ""), ("I.3", "7", "")]),
        ("I.1 - 8; I.2 - 7", [("I.1", "8", ""), ("I.2", "7", "")]),
        ("I.1 - 2 điểm", [("I.1", "- 2 điểm", "")]),
        ("trừ 2 điểm mục I.3", [("I.3", "trừ 2 điểm", "")]),
        ("trừ tiêm chủng 2 điểm", [("I.2", "trừ 2 điểm", "")]),
        ("I.3 cho 5, giải ngân chậm 2 lần", [("I.3", "cho 5, giải ngân chậm 2 lần", "")]),
        ("hồ sơ 5", [("I.4 II.3", "5", "")]),
        ("mục 3 phần 2 cho 5", [("II.3", "cho 5", "")]),
        ("giải ngân 5,5 tiêm 4", [("I.1", "5,5", ""), ("I.2", "4", "")]),
        ("giải ngân 5 điểm, lưu 3 điểm", [("I.1", "5 điểm", ""), ("II.3", "3 điểm", "")]),
        ("giải ngân 5, tiêm chậm", [("I.1", "5, tiêm chậm", "")]),
        ("I.1 tiêm 4", [("I.1", "tiêm 4", "")]),
        ("I.3 dat muc do 2", [("I.3", "dat muc do 2", "")]),
        ("tiêm 4", [("", "tiêm 4", "")]),
        ("IX.9 cho 5", [("", "cho 5", "")]),
        ("", [("", "", "")]),
    ],
)
def test_a_message_is_cut_at_its_items(table, text, expected):
    assert read(text, table) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("1, 2 đủ điểm; 3 chậm 1", [("II.1", "đủ điểm"), ("II.2", "đủ điểm"), ("II.3", "chậm 1")]),
        ("3 chậm 1, 1 không gửi", [("II.3", "chậm 1, 1 không gửi")]),
        ("2 lần chậm", [("", "2 lần chậm")]),
    ],
)
def test_the_numbers_of_rows_are_told_from_counts(table, text, expected):
    assert [row[:2] for row in read(text, table, nearby={"II.1", "II.2", "II.3"})] == expected


def test_a_count_before_a_name_is_not_shared_with_the_item_before(table):
    clauses = read("giải ngân, có 3 hồ sơ đúng hạn", table, has_value=lambda x: bool(x.words))

    assert clauses == [("I.1", "", ""), ("I.4", "có 3", "")]


def test_the_screen_decides_what_is_left_open(table):
    shown = table.items["I.3"]

    assert read("hồ sơ 5", table, nearby={"II.3"}) == [("II.3", "5", "")]
    assert read("mục 3 cho 5", table, nearby={"II.3"}) == [("II.3", "cho 5", "")]
    assert read("cho 7, giải ngân 5", table, shown=shown) == [
        ("I.3", "cho 7", ""),
        ("I.1", "5", ""),
    ]
    assert read("7 vì giải ngân chậm", table, shown=shown) == [("I.3", "7", "giải ngân chậm")]


@pytest.mark.slow
@pytest.mark.parametrize("words", ["không tính", "giữ như tự chấm"])
def test_denying_or_restoring_points_begins_a_clause(table, words):
    assert read(f"I.3 cho 5, giải ngân {words}", table) == [
        ("I.3", "cho 5", ""),
        ("I.1", words, ""),
    ]


@pytest.mark.slow
def test_an_item_that_is_named_again_has_one_clause(table):
    assert read("I.1 chậm, giải ngân cho 5", table) == [("I.1", "chậm, giải ngân cho 5", "")]


@pytest.mark.slow
def test_another_items_name_after_a_code_is_only_a_remark(table):
    assert read("I.3 giải ngân chậm, cho 5", table) == [("I.3", "giải ngân chậm, cho 5", "")]
    assert read("I.1 giải ngân chậm, cho 5", table) == [("I.1", "chậm, cho 5", "")]


@pytest.mark.slow
def test_a_further_name_tells_which_of_two_items_was_meant(table):
    assert read("hồ sơ có 3 đúng hạn", table) == [("I.4", "có 3 đúng hạn", "")]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "code"), [("giải ngân cho bệnh án đạt 5", "I.3"), ("giải ngân đạt 5", "I.1")]
)
def test_a_clause_that_also_names_the_shown_item_stays_with_it(table, text, code):
    clauses = read_clauses(text, table, shown=table.items["I.3"])

    assert [clause.item.code for clause in clauses] == [code]


@pytest.mark.slow
def test_a_list_that_begins_with_no_row_on_screen_names_no_rows(table):
    text = "4 chưa nộp, 2 chậm 1"

    assert read(text, table, nearby={"II.1", "II.2", "II.3"}) == [("", text, "")]


@pytest.mark.parametrize("seed", range(2))
def test_a_figure_may_stand_before_its_items_name(table, seed):
    pick = random.Random(seed)  # noqa: S311
    names = {"I.1": "giải ngân", "I.2": "tiêm chủng", "I.3": "bệnh án điện tử", "II.2": "CCHC"}
    links = ("cho", "về", "ở phần", "cho nội dung", "ở mục", "for the", "in", "on our")
    for _ in range(40):
        spell = pick.choice((str, fold_text))
        meant = [
            (code, spell(pick.choice(("5", "7,5", "4 điểm", "9 points"))), "")
            for code in pick.sample(sorted(names), pick.randint(2, 4))
        ]
        text = pick.choice((", ", "; ", "\n", " và ")).join(
            spell(f"{value} {pick.choice(links)} {names[code]}") for code, value, _ in meant
        )

        assert read(text, table) == meant, text
        assert read(text, table, shown=table.items["I.4"]) == meant, text


@pytest.mark.parametrize(
    "text",
    [
        "trừ 2 điểm về tiêm chủng",
        "bị trừ 2 điểm ở tiêm chủng",
        "8 điểm vì 2 ở phần tiêm chủng",
        "9 điểm theo Kế hoạch 05 về cải cách hành chính",
        "đã ban hành Chỉ thị 5 về cải cách hành chính",
        "xếp thứ 2 về cải cách hành chính",
        "8 cho giải ngân 9 cho tiêm chủng",
    ],
)
def test_a_name_that_explains_points_leaves_them_with_the_shown_item(table, text):
    clauses = read_clauses(text, table, shown=table.items["I.1"])

    assert [clause.item.code for clause in clauses] == ["I.1"]


def test_full_marks_before_a_name_keep_another_items_figure_from_it(table):
    text = "we scored 28 on the second and full marks on tiêm chủng"

    assert read(text, table) == [("", text, "")]


@pytest.mark.parametrize("lead", ["We got", "we gave ourselves", "dạ", "bên em tự chấm", "duoc"])
@pytest.mark.parametrize("figure", ["9", "full marks"])
def test_a_figure_that_is_got_goes_to_the_item_after_it(table, lead, figure):
    clauses = read_clauses(f"{lead} {figure} ở phần tiêm chủng", table, shown=table.items["I.1"])

    assert [clause.item.code for clause in clauses] == ["I.2"]
