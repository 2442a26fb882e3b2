"""A plain amount is asked about, a rate keeps its limit, and blocks stay with their part."""

import pytest

from models.criteria.refusals import RuleDoesNotFit
from models.criteria.rules.editing.lines import read_lines
from models.criteria.rules.editing.rows import RowEdit, edit_row
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.issues import IssueCause
from tests.criteria.rules.own_rows import (
    HEADINGS,
    PARTS,
    TOTAL,
    check_shown_limits,
    find,
    list_unused,
)
from tests.criteria.rules.transcript.grid_helpers import Owner, list_rules, read_rule, score

COLUMNS = f"{HEADINGS} | Điểm cộng | Điểm trừ"


@pytest.mark.parametrize(
    "row",
    [
        "III | Điểm trừ |\n1 | Mất con dấu | 4",
        "III | Điểm trừ (tối đa 30 điểm) |\n1 | Mất con dấu: 4 điểm |\n2 | Đi muộn | 1/lần",
        "3 | Mất con dấu | -4",
        "3 | Mất con dấu | | | 4",
    ],
)
def test_a_plain_deduction_asks_how_often_it_counts(row):
    owner = Owner(COLUMNS, PARTS, row, TOTAL)

    assert owner.causes == [IssueCause.TIMES]
    assert score(owner.press("Mỗi lần"), "con dấu", "3") == -12
    check_shown_limits(owner.review)
    assert score(owner.press("Một lần"), "con dấu", "3") == -4
    check_shown_limits(owner.review)


@pytest.mark.parametrize(
    ("words", "points"),
    [
        ("Bỏ trực trừ 2 điểm", -2),
        ("Bỏ trực trừ 2 điểm (chỉ tính một lần)", -2),
        ("Bỏ trực 01 buổi trừ 2 điểm", -10),
        ("Bỏ một buổi trừ 2 điểm", -10),
        ("Bỏ trực trừ 2/buổi", -10),
        ("Bỏ trực trừ 2 điểm/buổi, tối đa 7", -7),
    ],
)
def test_only_a_stated_rate_repeats(words, points):
    assert score(read_rule(words), "Trực", "5") == points


@pytest.mark.parametrize(
    ("headings", "rows"),
    [
        (HEADINGS, "III | Điểm trừ cho mỗi vi phạm |\n1 | Mất con dấu | 4"),
        (f"{HEADINGS} | Điểm trừ (mỗi lần)", "3 | Mất con dấu | | 4"),
    ],
)
def test_a_heading_or_a_column_may_state_the_rate(headings, rows):
    assert score(Owner(headings, PARTS, rows, TOTAL), "con dấu", "3") == -12


def test_each_deduction_of_one_sentence_is_read_and_a_missing_rate_is_asked_for():
    owner = read_rule("Mỗi trường hợp bị khiển trách trừ 2 điểm, cảnh cáo trừ 4 điểm")

    assert owner.causes == [IssueCause.TIMES]
    assert score(owner.press("Mỗi lần"), "Trực", "1 2") == -10


def test_a_bonus_that_counts_once_is_shown_as_a_yes_or_a_no():
    owner = Owner(HEADINGS, PARTS, TOTAL, "III | Điểm thưởng |\n1 | Có 1 giải thể thao | 3")

    assert list_rules(owner.press("Một lần"))[-1] == "Không → 0; Có → 3 (chỉ tính một lần)"


def test_a_plain_bonus_says_that_it_is_typed_and_offers_both_readings():
    owner = Owner(HEADINGS, PARTS, TOTAL, "III | Điểm thưởng |\n1 | Có 1 giải thể thao | 3")

    assert owner.grid.sections[0].rows[-1].cells[-1].text == "Tự nhập điểm, tối đa 3"
    assert score(owner.press("Một lần"), "thể thao", "2") == 3
    assert score(owner.press("Mỗi lần"), "thể thao", "2") == 6


@pytest.mark.parametrize(
    ("words", "label", "points"),
    [
        ("Gửi lịch sau ngày 05 trừ 3 điểm", "Một lần", -3),
        ("Gửi lịch sau ngày 05 trừ 3 điểm", "Mỗi lần", -6),
    ],
)
def test_a_deduction_with_other_numbers_asks_how_often_it_counts(words, label, points):
    owner = read_rule(words)

    assert (owner.causes, owner.list_kinds()[0]) == ([IssueCause.DEDUCTION], "points")
    assert (score(owner.press(label), "Trực", "2"), owner.is_ticked) == (points, True)


def test_points_that_no_rule_uses_are_typed_without_a_question():
    owner = read_rule("Mỗi ca dài hơn 12 giờ được 2 điểm, ca đêm được 3 điểm")

    assert (owner.causes, list_rules(owner)[0]) == ([], "Tự nhập điểm")
    assert "chưa dùng 1" in owner.grid.hint
    assert owner.is_ticked


def test_a_rate_in_the_column_of_deductions_keeps_its_words_and_its_limit():
    owner = read_rule("3 điểm/ca bỏ trống, tối đa 7 điểm", "Mức trừ")

    assert (score(owner, "Trực", "5"), owner.is_ticked) == (-7, True)
    assert "bỏ trống" in find(owner.data, "I.1")["violations"][0]["vi"]
    assert list_unused(owner.data, "number") == []


def test_a_rate_of_its_own_row_keeps_its_limit_or_takes_a_typed_one():
    owner = Owner(COLUMNS, PARTS, "3 | Đề tài | | 2/đề tài (tối đa 5) |", TOTAL)

    assert score(owner, "Đề tài", "50") == 5
    assert score(owner.correct(("points.7", "8")), "Đề tài", "50") == 8
    check_shown_limits(owner.review)


def test_a_deduction_that_is_typed_keeps_its_limit():
    owner = Owner(COLUMNS, PARTS, "3 | Mất con dấu | | | 4", TOTAL).correct(("price.7", "free"))

    assert owner.data["deductions"]["items"][0]["max"] == 4


def test_the_editor_sets_and_drops_the_limit_of_a_violation():
    data = read_rule("Mỗi ca bỏ trừ 2 điểm").data
    index = next(at for at, line in enumerate(read_lines(data)) if line.code == "I.1")
    capped, _ = edit_row(data, index, RowEdit.LESS, "Bỏ ca = 2, tối đa 6")
    uncapped, _ = edit_row(capped, index, RowEdit.LESS, "Bỏ ca = 2")

    assert [find(x, "I.1")["violations"][0].get("cap") for x in (capped, uncapped)] == [6, None]
    with pytest.raises(RuleDoesNotFit):
        edit_row(data, index, RowEdit.LESS, "Bỏ ca = 2, tối đa 1")


def test_unnumbered_blocks_after_the_last_item_belong_to_its_part():
    blocks = """
        | Điểm cộng (tối đa 3 điểm) |
        - | Bài báo từ 2 trang: 2 điểm/bài |
        | Điểm trừ |
        - | Sai số liệu: 6 điểm/lần |
    """
    last = "| Điểm trừ (tối đa 5 điểm) |\n- | Bỏ hội thi | 2 điểm/lần"
    owner = Owner(HEADINGS, PARTS.replace("II |", f"{blocks}\nII |"), last, TOTAL)
    table = read_table(owner.data)

    assert [part.items[-1].name_vi[:10] for part in table.sections] == ["Sai số liệ", "Bỏ hội thi"]
    assert table.bonus.items[0].name_vi.startswith("Chuyên môn – Bài báo")
    assert [score(owner, x, "4") for x in ("Bài báo", "Sai số", "Bỏ hội")] == [3, -24, -5]
    check_shown_limits(owner.press("Giữ nguyên").review)


def test_without_numbering_a_negative_row_takes_from_the_item_above():
    owner = Owner("""
        Nội dung | Điểm tối đa
        !CHUYÊN MÔN | 60
        Kế hoạch | 50
        Bảo mật | 10
        Quên khóa tủ | -3/lần
        Lộ tài liệu | -8
        !PHONG TRÀO | 40
        Văn nghệ | 25
        Thể thao | 15
        !ĐIỂM THƯỞNG (không quá 4 điểm) |
        Đề tài | 2/đề tài
        Tổng cộng | 100
    """)

    assert [score(owner, "Bảo mật", x) for x in ("2 0", "0 2", "9 1")] == [-6, -8, -10]
    assert owner.data["bonus"]["items"][0]["name_vi"] == "Đề tài"


@pytest.mark.parametrize(("heading", "sign"), [("Điểm thưởng", 1), ("Điểm trừ", -1)])
@pytest.mark.parametrize(
    "row",
    [
        "Việc khác do cụm xét, đến 4 điểm | 4 |",
        "Việc khác, tới 4 điểm | |",
        "Việc khác | 4 | Không quá 4 điểm",
        "Việc khác | 4 | Từ 1 đến 4 điểm",
        "Việc khác | | Tùy mức độ, 1-4 điểm",
    ],
)
def test_an_upper_bound_or_a_range_is_scored_freely(heading, sign, row):
    owner = Owner(f"{HEADINGS} | Cách chấm", PARTS, TOTAL, f"III | {heading} |\n1 | {row}")

    assert (list_rules(owner)[-1], owner.is_ticked) == ("Tự nhập điểm, tối đa 4", True)
    assert score(owner, "Việc khác", "2,5") == sign * 2.5


def test_a_price_beside_its_bound_is_still_counted():
    rows = "III | Điểm trừ |\n1 | Bỏ trực trừ 2/buổi, tối đa 7 điểm |"

    assert score(Owner(HEADINGS, PARTS, TOTAL, rows), "Bỏ trực", "2") == -4


def test_a_bound_below_an_item_is_not_taken_in_full():
    owner = Owner(HEADINGS, PARTS, "- | Sai sót, trừ đến 4 điểm | -4", TOTAL)

    assert (owner.list_kinds(), owner.is_all_counted) == (["points"] * 4, False)


@pytest.mark.parametrize("formula", ["Điểm còn lại = A + B - C", "Kết quả = I + II - III"])
def test_a_formula_of_the_parts_is_a_row_of_sums(formula):
    owner = Owner(HEADINGS, PARTS, f"III | Điểm trừ |\n1 | Mất con dấu | 4\n | {formula} |")

    assert owner.data["deductions"]["items"][0]["name_vi"] == "Mất con dấu"
    assert owner.grid.sections[0].rows[-1].kind.present == "Dòng tổng"


def test_an_explained_amount_that_repeats_shows_no_ceiling():
    rows = "III | Điểm trừ |\n1 | Mất con dấu | 4\n | Theo biên bản của cụm |"
    owner = Owner(HEADINGS, PARTS, TOTAL, rows).press("Mỗi lần")

    assert list_rules(owner)[-2] == "0 lần → 0; 2 lần → -8"


def test_a_block_that_the_owner_calls_a_bonus_is_not_reported_as_unused():
    rows = "III | Vượt trội (không quá 3 điểm) |\n1 | Đề tài | 2/đề tài\n2 | Bài báo | 1/bài"
    owner = Owner(HEADINGS, PARTS, rows, TOTAL).correct(("kind.7", "bonus"))

    assert (owner.data["bonus"]["max"], list_unused(owner.data, "row")) == (3, [])


def test_one_word_may_head_bonuses_or_deductions():
    blocks = """
        * | Thưởng (không quá 3 điểm) |
        + | Bài báo: 2 điểm/bài |
        + | Đề tài: 1 điểm/đề tài |
        * | Phạt |
        - | Sai số liệu: 6 điểm/lần |
    """
    owner = Owner(HEADINGS, PARTS.replace("II |", f"{blocks}\nII |"), TOTAL)

    assert [score(owner, x, "2") for x in ("Bài báo", "Sai số")] == [3, -12]
    assert owner.is_ticked


def test_the_limit_of_a_violation_is_worded_as_what_is_taken_away():
    owner = read_rule("Bỏ trực trừ 2 điểm/buổi, tối đa 7")

    assert list_rules(owner)[0] == "0 lần → 20; 2 lần → 16 (trừ tối đa 7 điểm)"
