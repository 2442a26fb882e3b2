"""A unit answers in the terms of the cluster's own table: its names, its letters, its formulas."""

import json
from decimal import Decimal
from random import Random

import pytest

from models.criteria.queries import parse_stored_table
from models.criteria.rules.table import read_table
from models.scoring.rules.clauses import read_clauses
from models.scoring.rules.filled_table import read_self_scores
from models.scoring.tables import Entry
from tests.criteria.rules.own_rows import make_rows
from tests.criteria.rules.round_trip import check_round_trip
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.scoring.sheets.filled_tables import excel_file, open_own_table

UNIT = "Hải quan"
NAMES = ("Thu ngân sách", "Tiếp dân", "Báo cáo định kỳ")
PLAIN = "TT | Nội dung | Điểm\n1 | Thu ngân sách | 60\n2 | Tiếp dân | 40"
LETTERED = """
TT | Nội dung | Điểm
I | Chuyên môn | 100
1 | Nghiệp vụ | 100
c | Thu ngân sách | 50
d | Tiếp dân | 30
đ | Số hóa hồ sơ | 20
"""
VOWELS = LETTERED.replace("\nc |", "\na |").replace("\nd |", "\nă |").replace("\nđ |", "\nb |")


@pytest.mark.in_ci
@pytest.mark.parametrize("number", ["", "A.{}. ", "{}- ", "A{}. ", "TC{}: ", "{}.", "({}) "])
@pytest.mark.parametrize("points", [" ({} điểm) |", ": {} điểm |", " (max {}đ) |", " | {}"])
def test_a_row_is_recognised_with_its_number_and_its_maximum_in_its_name(number, points):
    rows = [
        f"{number.format(place)}{name}{points.format(most)} | Theo hồ sơ lưu"
        for place, (name, most) in enumerate(zip(NAMES, (50, 30, 20), strict=True), 1)
    ]
    owner = Owner("Nội dung | Điểm | Hướng dẫn chấm", *rows)

    assert [item.max for item in read_table(owner.data).items] == [50, 30, 20]
    check_round_trip(owner.rows, owner.review)


def test_a_row_whose_cells_the_import_has_joined_is_recognised():
    owner = Owner(*(f"{name} (20 điểm) | Theo hồ sơ lưu" for name in NAMES))

    check_round_trip(owner.rows, owner.review)


def read_cell(cell, criteria=PLAIN):
    rows = make_rows(f"TT | Nội dung | Tự chấm\n1 | Thu ngân sách | {cell}")
    return read_self_scores(rows, read_table(Owner(criteria).data))


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("cell", "points", "is_rounded"),
    [
        ("55.7142857143", "55.71", True),
        ("52.125", "52.13", True),
        ("0,005", "0.01", True),
        ("59.9999", "60", True),
        ("52.25", "52.25", False),
    ],
)
def test_computed_points_are_rounded(cell, points, is_rounded):
    filled = read_cell(cell)

    assert (filled.answers["I.1"].actual, filled.is_rounded) == (Decimal(points), is_rounded)


def test_any_share_of_the_maximum_is_taken_to_the_nearest_hundredth():
    rng = Random(3)  # noqa: S311 - seeded
    table = read_table(Owner(PLAIN).data)
    for _ in range(100):
        cell = f"{round(60 * rng.randint(0, 32) / rng.randint(32, 64), 10):.12g}"
        rows = make_rows(f"TT | Nội dung | Tự chấm\n1 | Thu ngân sách | {cell}")

        points = read_self_scores(rows, table).answers["I.1"].actual

        assert abs(points - Decimal(cell)) <= Decimal("0.005")


@pytest.mark.parametrize(("cell", "most"), [("60.125", "60"), ("1.005", "960"), ("1.000", "60")])
def test_too_many_points_and_possible_thousands_are_not_rounded_away(cell, most):
    filled = read_cell(cell, PLAIN.replace("60", most))

    assert [refusal[:2] for refusal in filled.refused] == [("I.1", cell)]
    assert (filled.answers, filled.is_rounded) == ({}, False)


@pytest.mark.parametrize("route", ["sheet.show", "proxy.show"])
async def test_the_sender_is_told_of_the_rounding(stage, route):
    sheet_id = open_own_table(stage, Owner(PLAIN).data).sheet_of(UNIT)
    sender = await (stage.head() if route == "proxy.show" else stage.joins(UNIT))
    rows = [(1, "Thu ngân sách", 60, 5 / 7 * 60), (2, "Tiếp dân", 40, 31.125)]
    await sender.tap_data(f"{route}:{sheet_id}")

    await sender.send_file("bang.xlsx", excel_file(rows, [("TT", "Nội dung", "Điểm", "Tự chấm")]))

    assert sender.points == "73,99"
    assert "làm tròn" in sender.card


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("I.1.đ 12", "I.1.dd"),
        ("1.đ 12", "I.1.dd"),
        ("mục 1.Đ được 12 điểm", "I.1.dd"),
        ("phần I mục 1.đ 12", "I.1.dd"),
        ("I.1.dd 12", "I.1.dd"),
        ("I.1.d 12đ", "I.1.d"),
    ],
)
def test_the_letter_after_d_names_its_own_item(text, code):
    table = parse_stored_table(json.dumps(Owner(LETTERED).data))

    assert [clause.item.code for clause in read_clauses(text, table)] == [code]


async def test_a_unit_and_the_head_type_that_letter_in_a_pair(stage):
    way = open_own_table(stage, Owner(LETTERED).data)
    unit = await stage.joins(UNIT)
    head = await stage.head()

    await unit.tap_data(f"sheet.show:{way.sheet_of(UNIT)}")
    await unit.send("I.1.đ=12")
    await head.tap_data(f"proxy.show:{way.sheet_of('Kho bạc')}")
    await head.send("I.1.đ=25")

    assert [entry.code for entry in stage.rows(Entry)] == ["I.1.dd"]
    assert "⚠️ 1.đ: chưa lấy “25”" in head.card


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("letter", "codes"), [("b", ["I.1.b"]), ("a", ["I.1.a"]), ("ă", ["I.1.aw"])]
)
def test_a_vowel_with_a_mark_does_not_name_the_row_before_it(letter, codes):
    table = parse_stored_table(json.dumps(Owner(VOWELS).data))

    assert [item.code for item in table.list_meant(f"1.{letter}", 1)] == codes
    assert [x.item.code for x in read_clauses(f"1.{letter} 12", table, beside=1) if x.item] == codes


@pytest.mark.parametrize(("letter", "is_found"), [("A", True), ("â", False)])
async def test_the_head_types_no_points_into_the_row_before_a_marked_vowel(stage, letter, is_found):
    way = open_own_table(stage, Owner(VOWELS).data)
    head = await stage.head()

    await head.tap_data(f"proxy.show:{way.sheet_of('Kho bạc')}")
    await head.send(f"I.1.{letter}=15")

    assert ("“15”" not in head.card) is is_found


async def test_an_entry_for_a_unit_names_no_part_of_a_flat_table(stage):
    way = open_own_table(stage, Owner(PLAIN).data)
    head = await stage.head()

    await head.tap_data(f"proxy.show:{way.sheet_of(UNIT)}")
    assert "I=100" not in head.card

    await head.send("50 30 10")
    assert "1=20" in head.card

    await head.send("1=50\n2=40")
    assert "1. Thu ngân sách" in head.card
    assert "Phần I" not in head.card
