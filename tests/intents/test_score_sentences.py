"""One sentence names a unit, an item, its points and the reason. The phrases are model-written."""

import json
import random
from decimal import Decimal

import pytest

from handlers.intents.parsing.score_sentences import (
    list_other_names,
    read_ruling,
    read_score_clauses,
    split_off_units,
)
from models.criteria.queries import parse_stored_table
from models.criteria.rules.transcript.structure.tables import find_criteria_tables
from models.people.queries.members import MemberUnit
from models.scoring.rules.typed_points import JudgedItem
from models.shared.grammar.leftovers import find_leftovers
from tests.criteria.rules.own_rows import make_rows, write_document

TABLE = """
TT | Nội dung tiêu chí | Điểm chuẩn
I | Chuyên môn | 20
1 | Giải ngân vốn đầu tư công | 10
2 | Công khai tài chính | 10
II | Phong trào | 20
1 | Cải cách hành chính | 10
2 | Lưu trữ hồ sơ | 10
"""
NAMES = ("Y tế", "Tài chính", "Xây dựng")
UNITS = [MemberUnit(n, f"Sở {name}", name, frozenset()) for n, name in enumerate(NAMES, 1)]
ITEMS = {
    "mục I.1": "I.1",
    "giải ngân": "I.1",
    "công khai tài chính": "I.2",
    "mục 2 phần II": "II.2",
}
POINTS = {
    "còn 6": "6",
    "thành 7,5": "7,5",
    "trừ 2 điểm": "6",
    "+2": "10",
    "-1,5 điểm": "6,5",
    "cho tối đa": "10",
    "để như tự chấm": "9",
    "không cho điểm": "0",
}
REASONS = ("", "cộng nhầm", "chậm 2 tháng", "Sở Xây dựng đã xác nhận")


@pytest.fixture(scope="module")
def table():
    document = write_document(*find_criteria_tables(make_rows(TABLE)))[0] | {"year": 2026}
    return parse_stored_table(json.dumps(document, default=str))


def read(text, table):
    """Read a sentence about an item that has 8 points, and was self-scored 9.

    Of the results that a deduction offers, return the one that counts from the 8.
    """
    units, rest = split_off_units(text, UNITS)
    (clause,) = read_score_clauses(rest, table)
    ruling = read_ruling(clause, JudgedItem(table.table, clause.item, Decimal(8), Decimal(9)), None)
    value = ruling.choices[-1].value if ruling.choices else ruling.value
    return units, clause.item.code, value, ruling.reason


@pytest.mark.parametrize("seed", range(40))
def test_any_change_is_read_as_it_was_meant(table, seed):
    choose = random.Random(seed).choice  # noqa: S311
    unit, item, points, reason = map(choose, (UNITS, [*ITEMS], [*POINTS], REASONS))
    lead = choose(("", "sửa điểm ", "tôi đề nghị sửa "))
    text = (
        f"{lead}{choose((unit.name, unit.short_name))} {item} {points}{reason and ' vì '}{reason}"
    )

    assert read(text, table) == ([unit.unit_id], ITEMS[item], POINTS[points], reason), text


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("đề nghị trừ Y tế 1 điểm giải ngân vì chậm", ([1], "I.1", "7", "chậm")),
        ("mục I.1 còn 6 vì Sở Y tế báo lại", ([], "I.1", "6", "Sở Y tế báo lại")),
        ("Y tế bớt nửa điểm giải ngân", ([1], "I.1", "7,5", "")),
        ("bên tôi xin tự rút 1 mục I.1", ([], "I.1", "", "")),
        ("Y tế mục I.1 không nên cho tối đa", ([1], "I.1", "", "")),
        ("Y tế và Xây dựng mỗi sở mục II.1 còn 5", ([1, 3], "II.1", "5", "")),
    ],
)
def test_a_sentence_gives_only_what_it_says(table, text, expected):
    assert read(text, table) == expected


@pytest.mark.parametrize(
    ("typed", "expected"), [("cva", [1]), ("CVA", [1]), ("ng trai", [2]), ("NT", []), ("lhp", [])]
)
def test_an_abbreviation_names_the_one_unit_that_it_fits(typed, expected):
    names = enumerate(("Chu Văn An", "Nguyễn Trãi", "Nam Thành"), 1)
    schools = [
        MemberUnit(n, f"Trường THPT {name}", f"THPT {name}", frozenset()) for n, name in names
    ]

    assert split_off_units(f"{typed} muc I.1 con 4", schools)[0] == expected


@pytest.mark.parametrize("item", ITEMS)
@pytest.mark.parametrize("points", POINTS)
def test_an_unknown_name_is_told_from_no_name(table, item, points):
    def is_named(pattern):
        text = f"{pattern.format(item)} {points} vì Sở Nội vụ báo lại"
        clause = read_score_clauses(text, table)[0]
        names = list_other_names(clause, UNITS, has_unit=False)
        return find_leftovers([clause.value.removesuffix(points)], names)

    unnamed = ["{}", "Sửa điểm {}", "tôi đề nghị sửa {}", "{} của bên tôi"]
    named = ["lhp {}", "{} lhp", "{} Lê Lợi", "{} của sở du lịch"]

    assert [*filter(is_named, unnamed + named)] == named
