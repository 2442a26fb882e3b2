"""Tables whose columns are not simply a number, words and points."""

import re
from decimal import Decimal

import pytest

from models.criteria.rules.transcript.draft import DoubtAnswer, Open, Say
from models.criteria.rules.transcript.structure.tables import find_criteria_tables
from tests.criteria.rules.own_rows import (
    HEADINGS,
    PARTS,
    SHAPE,
    TOTAL,
    find,
    list_unused,
    make_rows,
    read,
    shape,
    write_document,
)


def rewrite(row):
    """Write each row of the usual table anew from its number, words and points."""
    return re.sub(r"(?m)^(.*) \| (.*) \| (.*)$", row, PARTS)


WEIGHTS = "TT | Nội dung | Trọng số"
MERGED = """
!1 | Chuyên môn | Kế hoạch | 40
 | | Hồ sơ | 20
!2 | Phong trào | Phát động | 25
 | | Điển hình | 15
"""
REPEATED = """
{} | Chuyên môn | Kế hoạch | 40
{} | Chuyên môn | Hồ sơ | 20
{} | Phong trào | Phát động | 25
{} | Phong trào | Điển hình | 15
"""
SAME_TABLE = {
    "points before the words": ("TT | Điểm | Nội dung", rewrite(r"\1 | \3 điểm | \2")),
    "points before the words, no headings": (rewrite(r"\1 | \3 | \2"),),
    "points first": ("Điểm | Nội dung", rewrite(r"\3 | \1. \2")),
    "room for the score": (HEADINGS, rewrite(r"\1 | \2 | …/\3")),
    "scores before the points": ("TT | Nội dung | Điểm chấm | Điểm", rewrite(r"\1 | \2 | 9 | \3")),
    "scores called points": ("TT | Nội dung | Điểm", rewrite(r"\1 | \2 (\3 điểm) | 9")),
    "reachable points": ("TT | Nội dung | Điểm tối đa đạt được", PARTS),
    "a score below": (HEADINGS, PARTS, "Tổng điểm tự chấm: 95 điểm"),
    "a grade below": (HEADINGS, PARTS, "Tổng điểm từ 90 điểm trở lên: Xuất sắc"),
    "percentages": (HEADINGS, rewrite(r"\1 | \2 | \3%")),
    "weights": (WEIGHTS, rewrite(r"\1 | \2 | \3%")),
    "fractions of one": (WEIGHTS, rewrite(r"\1 | \2 | 0,\3")),
    "weights beside points": (f"{WEIGHTS} | Điểm tối đa", rewrite(r"\1 | \2 | 5% | \3")),
    "groups under an unknown heading": ("TT | Mảng việc | Tiêu chí | Điểm", MERGED),
    "items under an unknown heading": ("TT | Nội dung | Việc cụ thể | Điểm", MERGED),
    "items called requirements": ("TT | Nội dung | Yêu cầu | Điểm", MERGED),
    "repeated groups": ("TT | Lĩnh vực | Tiêu chí | Điểm", REPEATED.format(1, 1, 2, 2)),
    "numbers that run on": ("TT | Lĩnh vực | Tiêu chí | Điểm", REPEATED.format(1, 2, 3, 4)),
}
FAULTS = "1 | Nộp báo cáo chậm | {0}2\n2 | Vắng họp | {0}1\n3 | Dùng sai mẫu | {0}0,5"


def list_prices(part):
    return [item.get("per_unit") for item in part["items"]]


@pytest.mark.parametrize("layout", SAME_TABLE)
def test_the_layout_does_not_change_the_table(layout):
    data = read(*SAME_TABLE[layout])
    assert shape(data) == SHAPE
    assert [section["name_vi"] for section in data["sections"]] == ["Chuyên môn", "Phong trào"]


def test_weights_inside_a_part_are_shares_of_it():
    rows = """I | Chuyên môn | 60%\n1 | Kế hoạch | 75%\n2 | Hồ sơ | 25%
              II | Phong trào | 40%\n1 | Phát động | 50%\n2 | Điển hình | 50%"""
    assert shape(read(WEIGHTS, rows)) == [[45, 15], [20, 20]]


@pytest.mark.parametrize(
    "rows",
    [
        "TT | Tiêu chí | Yếu | Khá | Tốt\n1 | Hồ sơ | 5 | 40 | 60\n2 | Báo cáo | 5 | 20 | 40",
        "TT | Nội dung | Điểm | Hệ số | Quy đổi\n1 | Hồ sơ | 10 | 6 | 60\n2 | Họp | 10 | 4 | 40",
        "Mã | Nội dung | Điểm\nTC_HOSO | Hồ sơ | 60\nTC_HOP | Họp | 40",
    ],
)
def test_an_item_is_worth_its_true_maximum(rows):
    assert shape(read(rows)) == [[60, 40]]


def test_a_heading_of_maximum_points_is_enough_to_know_a_table():
    assert shape(read("Việc | Điểm tối đa\nHồ sơ | 30\nBáo cáo | 12")) == [[30, 12]]


@pytest.mark.parametrize(
    ("heading", "sign"), [("Điểm trừ", ""), ("Điểm", "-"), ("Cách tính điểm", "Trừ ")]
)
@pytest.mark.parametrize(("above", "start"), [("", 100), ("Mỗi đơn vị có 200 điểm.", 200)])
def test_a_list_of_faults_asks_for_its_starting_points(heading, sign, above, start):
    (table,) = find_criteria_tables(
        make_rows(above, f"TT | Nội dung | {heading}", FAULTS.format(sign))
    )
    data, (doubt,) = write_document(table)
    assert (doubt.kind, doubt.offers[0].value) == (Open.NO_POINTS, start)
    assert (shape(data), list_prices(data["deductions"])) == ([[start]], [2, 1, 0.5])
    data, doubts = write_document(table, [DoubtAnswer(Say.POINTS, doubt.line, Decimal(50))])
    assert (shape(data), doubts) == ([[50]], ())


def test_a_grid_of_faults_below_the_criteria_holds_their_deductions():
    data = read(HEADINGS, PARTS, "# | Hành vi | Điểm trừ", FAULTS.format(""))
    assert (shape(data), list_prices(data["deductions"])) == (SHAPE, [2, 1, 0.5])


def test_a_single_item_with_its_faults_is_a_table():
    data = read("TT | Nội dung | Điểm chuẩn | Điểm trừ", "I | Nền nếp | 100 |", FAULTS.format("|"))
    assert [violation["points"] for violation in find(data, "I.1")["violations"]] == [2, 1, 0.5]


def test_a_subtotal_beside_a_merged_name_is_no_item():
    rows = "1 | Kế hoạch | Hai việc | 60\n | | Ban hành | 40\n | | Thực hiện | 20\n2 | Họp | | 40"
    assert shape(read("TT | Nội dung | Ghi chú | Điểm", rows)) == [[40, 20], [40]]


def test_a_bonus_that_fills_its_part_is_not_counted_twice():
    part = """III | Sáng kiến | 10\n1 | Điểm cộng | 10\n1.1 | Đề tài (tối đa 8 điểm) | 8
              a | Viết | 5\nb | Bảo vệ | 6\n1.2 | Mô hình | 8"""
    data = read(HEADINGS, PARTS, part)
    assert (data["scale"]["base_max"], "bonus" in data) == (110, False)
    assert shape(data)[-1] == [[[5, 6], 8]]


def test_a_bonus_as_large_as_its_item_stays_a_bonus():
    data = read(HEADINGS, PARTS.replace("II |", " | Điểm thưởng | 20\nII |"), TOTAL)
    assert (shape(data), data["bonus"]["max"]) == (SHAPE, 20)


def test_the_points_of_an_item_with_a_bonus_are_not_called_unused():
    rows = "1 | Kế hoạch (điểm chuẩn 60 điểm) | 60 | 2\n2 | Hồ sơ | 40 |"
    data = read("TT | Nội dung | Điểm chuẩn | Điểm thưởng", rows)
    assert (shape(data), data["bonus"]["max"], list_unused(data, "number")) == ([[60, 40]], 2, [])


def test_a_total_in_the_paragraph_below_is_checked():
    (table,) = find_criteria_tables(make_rows(HEADINGS, PARTS, "Tổng cộng: 120 điểm"))
    _, (doubt,) = write_document(table)
    assert (doubt.kind, doubt.given, doubt.found) == (Open.TOTAL, 120, 100)


def test_words_behind_the_points_explain_the_item():
    rows = "1 | Hồ sơ | 60 | Đủ giấy tờ\n2 | Báo cáo | 40 | Đúng mẫu"
    data = read("TT | Mục tiêu | Điểm | Tiêu chí đánh giá", rows)
    assert find(data, "I.1")["name_vi"] == "Hồ sơ (Đủ giấy tờ)"
    assert list_unused(data, "column") == []


@pytest.mark.parametrize(
    "rows",
    [
        "TT | Xã | Điểm tối đa | Xếp hạng\n1 | Xã An | 100 | 1\n2 | Xã Bình | 100 | 2",
        "TT | Ngành | Tỷ trọng\n1 | Công nghiệp | 60%\n2 | Dịch vụ | 40%",
        "TT | Ngành | Tăng giảm\n1 | Trồng lúa | -2\n2 | Dệt may | -1\n3 | Du lịch | -4",
    ],
)
def test_figures_of_a_report_are_no_criteria(rows):
    assert find_criteria_tables(make_rows(rows)) == ()


@pytest.mark.parametrize("heading", ["Điều kiện chấm điểm", "Cách chấm"])
def test_levels_that_state_their_points_need_no_column_of_points(heading):
    data = read(f"""
        TT | Nội dung | {heading} | Điểm tự chấm
        1 | Kế hoạch thi đua | 10 điểm: Ban hành trong tháng 1.¶6 điểm: Ban hành muộn hơn. |
        2 | Hội thao của cụm | 0 điểm: Không dự.¶3 điểm: Dự một số môn.¶6 điểm: Dự đủ các môn. |
        3 | Gương điển hình | 4 điểm: Có giới thiệu.¶0 điểm: Không giới thiệu. |
    """)
    items = [item for section in data["sections"] for item in section.get("children", [section])]

    assert [(item["max"], item["kind"]) for item in items[:2]] == [(10, "tiered"), (6, "tiered")]
    assert data["scale"]["base_max"] == 20
