"""Rows of sums count as no item or bonus, whatever they are called."""

import random

import pytest

from bot.files.criteria_conversion import report_import
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.issues import IssueCause, note_open_rows
from tests.criteria.rules.own_rows import HEADINGS, PARTS, TOTAL
from tests.criteria.rules.transcript.grid_helpers import Owner, T, score

BONUSES = "III | Điểm thưởng | 5\n1 | Mỗi sáng kiến cộng 2 điểm |"
NAMES = (
    "Cộng điểm chuẩn",
    "Cộng điểm các chỉ tiêu",
    "Cộng 2 mục",
    "Điểm cơ bản",
    "Toàn bộ",
    "Điểm chung cuộc",
)


@pytest.mark.parametrize("seed", range(30))
def test_an_unnumbered_row_with_the_sum_of_all_parts_above_it_is_their_total(seed):
    rng = random.Random(seed)  # noqa: S311
    numbers = rng.choice((("I", "II", "III", "IV"), "ABCD", [f"Phần {n}" for n in "1234"]))
    parts = [[rng.randint(6, 30) for _ in range(rng.randint(2, 3))] for _ in "abc"]
    parts, rows = parts[: rng.randint(2, 3)], [HEADINGS]
    for number, items in zip(numbers, parts, strict=False):
        rows.append(f"{number} | Mặt công tác | {sum(items)}")
        rows += [f"{at} | Việc {'abc'[at - 1]}x | {x}" for at, x in enumerate(items, 1)]
    total = sum(map(sum, parts))
    rows += [f" | {rng.choice(NAMES)} | {total}", BONUSES.replace("III", numbers[len(parts)])]
    rows += [f" | {rng.choice(NAMES[-2:])} | {total + 5}"] * rng.randint(0, 1)

    owner = Owner(*rows)

    table = read_table(owner.data)
    assert owner.is_ticked
    assert [[item.max for item in part.items] for part in table.sections] == parts
    assert table.bonus.max == 5


def test_a_bonus_that_is_worth_the_whole_table_is_asked_about():
    owner = Owner(
        HEADINGS, PARTS, TOTAL, "III | Điểm thưởng |\n1 | Bằng khen | 5\n2 | Cả năm | 100"
    )

    assert owner.causes == [IssueCause.OVERSIZED]
    assert read_table(owner.press("Dòng tổng").data).bonus.max == 5


def test_a_remark_below_an_empty_final_total_belongs_to_no_item():
    remark = " | Đơn vị có tai nạn chết người không được xét thi đua |"
    owner = Owner(HEADINGS, PARTS, TOTAL, BONUSES, " | Kết quả cuối cùng |", remark)

    assert score(owner, "sáng kiến", "2") == 4
    assert owner.grid.status.label == "Có 1 ghi chú không tự tính được"


@pytest.mark.parametrize(("points", "is_ticked"), [("100", True), ("", False)])
def test_a_heading_above_all_parts_may_state_the_total(points, is_ticked):
    owner = Owner(HEADINGS, f"A | Điểm chuẩn | {points}", PARTS, BONUSES.replace("III", "B"))

    assert (owner.is_ticked, owner.causes) == (is_ticked, [])


@pytest.mark.parametrize(("best", "standard"), [(85, 90), (95, 100)])
def test_bonuses_within_the_total_stay_bonuses_unless_a_grade_needs_them(best, standard):
    bonuses = "III | Điểm thưởng | 10\n1 | Bằng khen | 6\n2 | Giấy khen | 4"
    grades = f"Xuất sắc: từ {best} điểm; Tốt: từ 70 đến dưới {best} điểm; Khá: dưới 70 điểm"
    parts = PARTS.replace("| 60", "| 50").replace("kế hoạch | 40", "kế hoạch | 30")
    owner = Owner(HEADINGS, parts, bonuses, TOTAL, grades)

    assert owner.is_ticked
    assert read_table(owner.data).scale.base_max == standard
    assert len(owner.data["grades"]["bands"]) == 3


@pytest.mark.parametrize("numbers", ["123", "   "])
@pytest.mark.parametrize(("kind", "total"), [("total", 100), ("item", 200)])
def test_a_row_that_may_be_the_total_is_asked_about_whatever_its_language(numbers, kind, total):
    owner = Owner(HEADINGS, "{} | Plan | 60\n{} | Berichte | 40\n{} | Summe | 100".format(*numbers))
    report = report_import(note_open_rows(owner.data, owner.review), T)

    assert owner.causes == [IssueCause.POSSIBLE_SUM]
    assert report[0] == "⚠️ Có 1 mục có thể chỉ là dòng cộng."

    owner.press(next(fix.label for fix in owner.fixes if fix.value == kind))

    assert (read_table(owner.data).scale.base_max, owner.causes) == (total, [])


def test_possible_subtotals_are_left_out_together():
    owner = Owner(
        "Lĩnh vực | Tiêu chí | Điểm",
        "Arbeit | Plan | 40\n| Haushalt | 20\n| Zusammen | 60",
        "Berichte | Fristen | 25\n| Treffen | 15\n| Zusammen | 40\n| Insgesamt | 100",
    )

    assert owner.causes == [IssueCause.POSSIBLE_SUM] * 3

    owner.press(next(fix.label for fix in owner.fixes if "," in fix.key and fix.value == "skip"))

    assert [item.max for item in read_table(owner.data).items] == [40, 20, 25, 15]
    assert owner.causes == []


@pytest.mark.parametrize(
    "rows",
    [
        "1 | Thu thuế | 20\n2 | Báo cáo | 30\n3 | Phong trào | 50",
        "| Thu thuế | 10\n| Báo cáo | 30\n| Phong trào | 40\n| Tổng cộng | 80",
        "I | Chuyên môn | 80\n1 | Thu thuế | 10\n2 | Báo cáo | 30\n3 | Phong trào | 40",
    ],
)
def test_an_item_that_the_sums_confirm_is_not_taken_for_one(rows):
    owner = Owner(HEADINGS, rows)

    assert (len(read_table(owner.data).items), owner.causes) == (3, [])
