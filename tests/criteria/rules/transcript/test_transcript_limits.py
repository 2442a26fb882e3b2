"""The maxima, limits and totals that the grid shows are those of the table that it makes."""

from dataclasses import replace
from itertools import permutations

import pytest

from handlers.criteria.transcript_grid import describe_numbers
from handlers.toolkit.formatting import describe_highest_points
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.issues import IssueCause, note_open_rows
from models.criteria.rules.validation import check_table
from tests.criteria.rules.own_rows import (
    BLOCKS,
    HEADINGS,
    PARTS,
    TOTAL,
    find,
    list_unused,
    make_rows,
    shape,
)
from tests.criteria.rules.transcript.grid_helpers import Owner, T

RULED = f"{HEADINGS} | Cách chấm"
BONUS = "III | Điểm thưởng | 5\n1 | Giải thi | 3\n2 | Sáng kiến | 2"


def make_owner(rule, name="Việc một"):
    return Owner(RULED, f"1 | {name} | 40 | {rule}\n2 | Việc hai | 60 |", TOTAL)


@pytest.mark.parametrize("order", list(permutations(range(3))))
@pytest.mark.parametrize("rule", ["02 điểm/buổi", "Mỗi buổi 2 điểm", "2đ/lần"])
@pytest.mark.parametrize("direction", ["plus", "minus", "free"])
def test_the_maximum_that_a_row_shows_is_adopted(order, rule, direction):
    rows = [
        ("TT | Nội dung", "Điểm", "Thang điểm đánh giá", "Minh chứng"),
        ("I | Tuyên truyền", "30", "", ""),
        ("1 | Học tập", "20", "", ""),
        ("2 | Tham quan", "10", rule, ""),
        ("II | Phong trào", "70", "", ""),
        ("1 | Hiến máu", "40", "", ""),
        ("2 | Trồng cây", "30", "", ""),
    ]
    lines = (" | ".join([name, *(cells[at] for at in order)]) for name, *cells in rows)
    owner = Owner(*lines).correct(("price.3", direction))
    cells = (cell for row in owner.grid.sections[0].rows for cell in row.cells)
    shown = [cell.control.present for cell in cells if cell.role == "points"]

    assert shown == ["30", "20", "10", "70", "40", "30"]
    assert shape(owner.data) == [[20, 10], [40, 30]]


@pytest.mark.parametrize(
    ("rule", "limit"),
    [
        ("Không quá 10 điểm mỗi vụ và không quá 20 điểm cả năm", 20),
        ("5 điểm/vụ, tối đa 03 vụ", 15),
        ("10 điểm/vụ", 30),
    ],
)
@pytest.mark.parametrize("typed", [None, 5, 10, 20])
def test_a_deduction_has_the_limit_that_is_typed_or_else_stated(rule, limit, typed):
    block = f"III | Điểm trừ | -30 |\n1 | Tai nạn | | {rule}\n2 | Bị phạt | | 1 điểm/lần"
    owner = Owner(RULED, PARTS, TOTAL, block).correct(("price.9", "free"))
    owner.correct(*[("points.9", str(typed))] * bool(typed))

    assert find(owner.data, "III.1")["max"] == (typed or limit)
    assert list_unused(owner.data, "row") == []


def test_a_remark_gives_its_limit_to_the_deductions():
    block = "E | Điểm trừ | |\n1 | Tai nạn | | 5 điểm/vụ\n2 | Bị phạt | | 1 điểm/lần"
    owner = Owner(RULED, PARTS, block, TOTAL, "Ghi chú: Tổng điểm trừ tại mục E không quá 40 điểm.")

    assert owner.press("Phần điểm trừ: tối đa 40").is_ticked
    assert owner.data["deductions"]["max"] == 40


@pytest.mark.parametrize("corrections", [(), (("kind.7", "bonus"),)])
def test_a_total_may_include_the_bonus_above_it(corrections):
    owner = Owner(HEADINGS, PARTS, BONUS, " | Tổng cộng | 105").correct(*corrections)

    assert (owner.data["scale"]["base_max"], owner.data["bonus"]["max"]) == (100, 5)
    assert owner.grid.status.label == "100 điểm và 5 điểm thưởng, khớp với tệp"


def test_a_bonus_below_the_total_does_not_fill_a_gap_in_it():
    owner = Owner(HEADINGS, PARTS, " | Tổng cộng | 105", BONUS).correct(("kind.8", "bonus"))

    assert owner.causes == [IssueCause.TOTAL]

    owner.press("Lấy tổng 100")

    assert owner.grid.status.label == "Đã sửa tổng thành 100, tệp ghi 105"
    assert owner.data["source"]["total"] == 105


def test_bonuses_are_split_off_their_items_under_the_limit_of_their_part():
    rows = """
    I | Kinh doanh (điểm thưởng toàn mục tối đa 25 điểm) | 60 |
    1 | Doanh thu | 40 | Vượt 1% cộng 1 điểm (tối đa 15 điểm); mỗi lần trễ trừ 2 điểm
    2 | Lợi nhuận (cứ vượt 2% cộng 1 điểm, không quá 15 điểm) | 20 |
    II | Xã hội | 40 |
    """
    owner = Owner(RULED, rows, TOTAL).correct(("bonus.2,3", "outside"))

    assert [item["max"] for item in owner.data["bonus"]["items"]] == [15, 15]
    assert (owner.data["bonus"]["max"], shape(owner.data)) == (25, [[40, 20], [40]])
    assert find(owner.data, "I.1")["kind"] == "subtract"


def test_a_bonus_in_an_item_is_offered_and_is_not_called_used_while_it_is_lost():
    owner = make_owner("Vượt 1% cộng 1 điểm, tối đa 15 điểm")

    assert owner.fixes[0].key == "bonus.1"
    assert "chưa dùng 1" in describe_numbers(owner.press("Tự nhập điểm").review, T)


def test_a_price_among_other_numbers_can_be_added():
    owner = make_owner("", "Chủ trì ít nhất 03 cuộc giám sát (mỗi cuộc 5đ)").press("Cộng")

    assert owner.is_ticked
    assert read_table(owner.data).items[0].per_unit == 5


def test_a_table_of_one_column_is_shown_as_prose():
    rows = """
    Nội dung tiêu chí | Trường tự chấm | Khối chấm
    I. Chăm sóc (60 điểm) | |
    1. An toàn (40 điểm) | |
    2. Bán trú (20 điểm) | |
    II. Giáo dục (40 điểm) | |
    1. Huy động trẻ (25 điểm) | |
    2. Hồ sơ (15 điểm) | |
    Tổng cộng: 100 điểm | |
    """
    owner = Owner(rows)

    assert (owner.is_ticked, shape(owner.data)) == (True, [[40, 20], [25, 15]])


def test_signatures_do_not_join_the_last_bonus():
    owner = Owner(RULED, PARTS, TOTAL, BONUS, " | Người lập | | CỤM TRƯỞNG")

    assert find(owner.data, "III.2")["name_vi"] == "Sáng kiến"


@pytest.mark.parametrize(("merged", "kind"), [((3,), "subtract"), ((), "points")])
def test_a_merged_rule_holds_for_each_item_beside_it(merged, kind):
    rows = make_rows(RULED, "1 | Họp | 40 | Thiếu 1 kỳ trừ 1 điểm\n2 | Học | 60 |", TOTAL)
    rows[2] = replace(rows[2], merged=merged)

    assert Owner(rows=rows).list_kinds() == ["subtract", kind]


def test_a_table_that_is_taken_with_an_open_question_says_so():
    owner = make_owner("Còn nợ thuế trừ 2 điểm")
    data = note_open_rows(owner.data, owner.review)

    assert (len(list_unused(data, "open")), check_table(data)) == (1, [])

    owner.press("Một lần")

    assert list_unused(note_open_rows(owner.data, owner.review), "open") == []


def test_a_question_that_waits_for_a_column_is_reported_too():
    rows = "1 | Họp | 40 | Vi phạm thì hạ một bậc | 3\n2 | Học | 60 | |"
    owner = Owner(f"{RULED} | Khác", rows, TOTAL)

    assert owner.causes == [IssueCause.COLUMN]
    assert len(list_unused(note_open_rows(owner.data, owner.review), "open")) == 1


def test_a_deduction_inside_a_part_names_no_maximum():
    items = read_table(Owner(BLOCKS).data).items
    words = [describe_highest_points(item, T) for item in (items[0], items[-1])]

    assert words == ["tối đa 10 điểm", "chỉ trừ điểm"]
