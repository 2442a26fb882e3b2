"""Rules whose parts stand in several cells, in short forms or in footnotes."""

import random
from datetime import date

import pytest

from bot.files.criteria_conversion import convert_own_table
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.issues import IssueCause
from models.criteria.rules.transcript.structure.short_forms import expand_short_forms
from models.criteria.rules.transcript.wording import list_point_mentions
from tests.criteria.rules.own_rows import HEADINGS, PARTS, TOTAL, list_unused
from tests.criteria.rules.transcript.grid_helpers import Owner, T, read_rule, score

OTHER = "2 | Khác | 80"


@pytest.mark.parametrize(
    ("labels", "cells"),
    [
        ("Điểm trừ | Ghi chú", "| 0.5 | Mỗi ngày, không quá 5 điểm"),
        ("Mức trừ | Đơn vị tính | Giới hạn", "| 0,5 | ngày | 5"),
        ("Ghi chú", "-0.5 | mỗi ngày, khống chế 5 điểm"),
        ("Cách chấm", "| bớt 0,5đ/ngày, max 5đ"),
        ("Cách chấm", "| trừ 0,5đ/ngày, tối đa 10 ngày"),
    ],
)
def test_a_price_keeps_its_unit_and_its_limit_wherever_they_stand(labels, cells):
    rows = f"1 | Trực ban | 20\n- | Nộp chậm | {cells}"
    owner = Owner(f"{HEADINGS} | {labels}", rows, OTHER, TOTAL)

    assert owner.is_ticked
    assert [score(owner, "Trực ban", days) for days in ("4", "30")] == [-2, -5]


def test_an_item_that_is_done_quarterly_keeps_its_points():
    owner = read_rule("mỗi quý", "Ghi chú")

    assert [item.max for item in read_table(owner.data).items] == [20, 80]


@pytest.mark.parametrize("seed", range(20))
def test_spelling_out_short_forms_changes_no_amount_and_ends(seed):
    rng = random.Random(seed)  # noqa: S311
    leads = ("bớt", "khấu trừ", "max", "khống chế", "trần", "cộng", "vắng trừ", "trừ ko quá")
    pieces = [
        f"{rng.choice(leads)} {rng.randint(1, 40)}{rng.choice(('đ', ' điểm'))}" for _ in "abc"
    ]
    cell = rng.choice((", ", "; ", "\n")).join(pieces)

    spelled = expand_short_forms(cell)

    assert list_point_mentions(spelled) == list_point_mentions(cell)
    assert expand_short_forms(spelled) == spelled


def test_a_footnote_is_the_rule_of_its_row_unless_it_concerns_the_total():
    rows = (HEADINGS, "1 | Báo cáo (*) | 20", OTHER, TOTAL)
    own = Owner(*rows, "(*) Nộp chậm trừ 2 điểm/lần.")
    general = Owner(*rows, "(*) Không nộp trừ 30 điểm vào tổng điểm.")

    assert own.is_ticked
    assert score(own, "Báo cáo", "50") == -20
    assert not general.is_ticked
    assert score(general.press("Điểm trừ"), "Không nộp", "1") == -30


def test_a_note_on_bonuses_is_no_bonus():
    note = "Điểm cộng tính ngoài 100 điểm chuẩn; tổng điểm cộng toàn bảng không quá 3 điểm."
    rows = "1 | Trực ban | 20 | 2 điểm/sáng kiến"
    owner = Owner(f"{HEADINGS} | Điểm cộng", rows, OTHER, TOTAL, note)

    assert owner.causes == [IssueCause.WORDS]
    assert owner.correct(("gives", "3")).is_ticked
    assert len(read_table(owner.data).bonus.items) == 1
    assert score(owner, "sáng kiến", "5") == 3


@pytest.mark.parametrize("bonus", ["mỗi chuyến vượt cộng 1 điểm", "thêm 1 chuyến +1đ"])
def test_a_bonus_that_is_split_off_an_item_is_counted_beside_its_deduction(bonus):
    owner = read_rule(f"Mỗi chuyến thiếu trừ 2 điểm; {bonus}")
    assert not owner.is_ticked

    owner.press("Cộng điểm thưởng riêng")

    assert owner.is_ticked
    assert [score(owner, words, "3") for words in ("Trực ban", bonus)] == [-6, 3]


def test_each_time_leaves_the_plain_bonus_of_the_same_row_alone():
    row = "1 | Thu tiền | 20 | Đạt đủ: cộng 2 điểm | Mỗi 1% hụt trừ 3 điểm"
    owner = Owner(f"{HEADINGS} | Điểm cộng | Điểm trừ", row, OTHER, TOTAL).press("Mỗi lần")

    assert score(owner, "Thu tiền", "2") == -6
    assert read_table(owner.data).bonus.max == 2


def test_a_corrected_total_becomes_no_limit_of_the_deductions():
    losses = "III | Điểm trừ (không quá 5 điểm) |\n1 | Vắng họp | 1/lần"
    owner = Owner(HEADINGS, PARTS.replace("| 15", "| 13"), losses, TOTAL)

    owner.correct(("kind.4", "sum"), ("points.9", "98"))

    assert owner.is_ticked
    assert read_table(owner.data).deductions.max == 5


def test_a_row_that_is_called_a_deduction_stays_with_its_item():
    owner = Owner(HEADINGS, "1 | Trực ban | 20\n- | Bỏ trực | 8/ca", OTHER, TOTAL)

    owner.correct(("kind.2", "deduction"))

    assert score(owner, "Trực ban", "5") == -20


def test_a_last_part_beyond_the_total_can_be_made_the_bonuses():
    extra = "III | Thành tích đột xuất | 4\n1 | Bằng khen | 3\n2 | Giấy khen | 1"
    owner = Owner(HEADINGS, PARTS, extra, TOTAL)

    assert owner.causes == [IssueCause.EXCESS]
    assert owner.press("Điểm thưởng").is_ticked
    assert read_table(owner.data).bonus.max == 4


@pytest.mark.parametrize(("rule", "is_open"), [("Vi phạm thì hạ một bậc", True), ("Đầy đủ", False)])
def test_the_command_reports_words_that_no_rule_applies(rule, is_open):
    lines = (f"{HEADINGS} | Cách chấm", f"1 | Trực ban | 20 | {rule}", f"{OTHER} | ", f"{TOTAL} | ")
    content = "\n".join(("BẢNG TIÊU CHÍ NĂM 2026", *lines)).replace(" | ", "\t").encode()

    data = convert_own_table(
        content, "txt", T, date(2026, 3, 1), {}, None, file_name="", default_year=None, closing=None
    )

    assert bool(list_unused(data, "open")) == is_open


def test_a_bonus_that_is_split_off_takes_its_column_as_the_limit_and_counts_once():
    row = "1 | Trưng bày (thêm một cuộc thưởng 1 điểm) | 20 | 3"
    owner = Owner(f"{HEADINGS} | Điểm thưởng", row, OTHER, TOTAL).press("Cộng điểm thưởng riêng")

    assert [(x.per_unit, x.max) for x in read_table(owner.data).bonus.items] == [(1, 3)]


def test_a_bonus_is_split_off_an_item_whose_name_stands_in_brackets():
    owner = Owner(HEADINGS, "1 | … (trực ban; mỗi ca vượt cộng 1 điểm) | 20", OTHER, TOTAL)

    assert owner.press("Cộng điểm thưởng riêng").list_kinds() == ["points", "points", "bonus"]


@pytest.mark.parametrize(
    ("label", "rule", "is_ticked"),
    [
        ("Cách tính điểm trừ", "2 điểm/lần bị nhắc", True),
        ("Quy định trừ điểm", "Thiếu một đợt: 2 điểm", True),
        ("Cách chấm", "Mỗi lần bị nhắc trừ 02 (hai) điểm", True),
        ("Cách tính điểm", "2 điểm/lần bị nhắc", False),
    ],
)
def test_a_price_is_a_deduction_if_its_column_or_its_sentence_says_so(label, rule, is_ticked):
    owner = read_rule(rule, label)

    assert owner.is_ticked == is_ticked
    assert score(owner if is_ticked else owner.press("Trừ"), "Trực ban", "3") == -6


def test_a_column_of_deductions_for_each_time_needs_no_role():
    rows = "1 | Trực ban | 20 |\na | Bỏ trực | | 2\nb | Đi muộn | | 1"
    owner = Owner(f"{HEADINGS} | Mức trừ mỗi lần", rows, OTHER, TOTAL)

    losses = read_table(owner.data).items[0].violations
    assert [(loss.points, loss.cap) for loss in losses] == [(2, None), (1, None)]


def test_headings_in_two_rows_give_each_column_its_direction():
    headings = "TT | Nội dung | Điểm chuẩn | Điều chỉnh |\n | | | Cộng | Trừ"
    owner = Owner(headings, "1 | Trực ban | 20 | | 2/lần", OTHER, TOTAL)

    assert score(owner, "Trực ban", "3") == -6


@pytest.mark.parametrize(
    "numbers",
    [
        ("100", "110", "120", "200", "210", "220"),
        ("Phần thứ nhất", "1", "2", "Phần thứ hai", "1", "2"),
        ("Phần 1", "1", "2", "Phần 2", "1", "2"),
    ],
)
def test_codes_and_named_parts_nest_without_any_subtotal(numbers):
    cells = ("Chuyên môn |", "Kế hoạch | 40", "Hồ sơ | 20", "Phong trào |", "Phát động | 25")
    rows = map(" | ".join, zip(numbers, (*cells, "Điển hình | 15"), strict=True))

    table = read_table(Owner(HEADINGS, *rows, TOTAL).data)

    assert [[item.max for item in part.items] for part in table.sections] == [[40, 20], [25, 15]]
