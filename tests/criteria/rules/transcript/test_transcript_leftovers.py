"""A number or a sentence on scoring is carried by the table, is no score, or keeps its row open."""

from random import Random

import pytest

from models.criteria.rules.items import parse_answer
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.issues import IssueCause
from tests.criteria.rules.own_rows import HEADINGS, PARTS, SHARED_LOSSES, TOTAL, find
from tests.criteria.rules.transcript.grid_helpers import Owner, read_rule, score
from tests.tiers import list_seeds

LIMIT = "Tổng điểm trừ của mục không quá 5 điểm"
TABLE = (
    ("TT", "Nội dung", "Điểm chuẩn", "Cách chấm", "Ghi chú"),
    ("I", "Nghiệp vụ", "60", "", ""),
    ("1", "Thu thuế", "40", "", ""),
    ("2", "Quyết toán", "20", "Tốt: 20 điểm; khá: 10 điểm", ""),
    ("II", "Kỷ cương", "40", "", ""),
    ("1", "Báo cáo", "20", "Mỗi lần chậm trừ 2 điểm", ""),
    ("2", "Tin bài", "20", "Mỗi bài được 4 điểm", ""),
    ("", "Tổng cộng", "100", "", ""),
    ("III", "Điểm thưởng", "10", "", ""),
    ("1", "Sáng kiến", "2 điểm/sáng kiến", "", ""),
    ("IV", "Điểm trừ", "", "", ""),
    ("1", "Bị phê bình", "4 điểm/lần", "", ""),
)
NUMBERED = (
    "Trừ tối đa {} điểm",
    "Tổng điểm trừ không quá {} điểm",
    "Cộng không quá {} điểm",
    "Tối đa {} điểm/lần",
    "Nghiêm trọng trừ {} điểm",
    "Xuất sắc thưởng thêm {} điểm",
    "Mỗi lần tái phạm {} điểm",
    "Khống chế ở mức {}đ",
    "Điểm sàn là {} điểm",
    "Chỉ tính {} trường hợp đầu",
    "Nhân hệ số {}",
)
WORDED = (
    "Không nộp thì không được điểm mục này",
    "Gian dối bị trừ hết điểm",
    "Để xảy ra cháy thì mất điểm",
    "Có khiếu kiện thì hạ một bậc",
    "Thiếu minh chứng chỉ được nửa số điểm",
    "Chấm theo tỷ lệ hoàn thành",
)
HARMLESS = (
    "Theo Nghị định số 98/2023/NĐ-CP",
    "Số liệu tính đến ngày 30/11",
    "Theo khoản 2 Điều 15",
    "Kế hoạch năm 2026",
    "Tại địa điểm do Cụm chọn",
)


def add_sentence(rng, sentence):
    """Return the table with a sentence in one of its cells, or below it."""
    rows, at = [list(row) for row in TABLE], rng.choice((1, 2, 3, 4, 5, 6, 8, 9, 10, 11, None))
    if at:
        column = rng.choice((1, 3, 4))
        cell = rows[at][column]
        rows[at][column] = (
            f"{cell} ({sentence})" if column == 1 else f"{cell}¶{sentence}".strip("¶")
        )
    return Owner(*map(" | ".join, rows), "" if at else f"Lưu ý: {sentence}.")


def list_numbers(value):
    """List the numbers that a document's entries apply."""
    if isinstance(value, dict):
        value = [child for key, child in value.items() if key not in ("source", "grades")]
    if isinstance(value, list):
        return [number for child in value for number in list_numbers(child)]
    return [value] if type(value) in (int, float) else []


@pytest.mark.parametrize("seed", list_seeds(120))
def test_a_number_is_applied_or_asked_about_and_there_is_a_way_out(seed):
    rng = Random(seed)  # noqa: S311 - the same tables on every run
    number = rng.choice((3, 7, 9))
    owner = add_sentence(rng, rng.choice(NUMBERED).format(number))

    assert (owner.is_all_counted, number in list_numbers(owner.data)) != (True, False)

    for _ in range(3):
        ways_out = [
            x.label
            for x in owner.fixes
            if x.value in ("free", "read", "yes", "skip", "waive", "once")
        ]
        owner = owner.press(ways_out[-1]) if ways_out else owner

    assert owner.causes == []


@pytest.mark.parametrize("seed", list_seeds(60))
def test_words_on_scoring_are_asked_about_and_dates_and_references_are_not(seed):
    rng = Random(seed)  # noqa: S311 - the same tables on every run

    assert not add_sentence(rng, rng.choice(WORDED)).is_all_counted
    assert add_sentence(rng, rng.choice(HARMLESS)).is_ticked


@pytest.mark.parametrize(
    "words",
    [
        "Vượt kế hoạch cộng thêm 20 điểm",
        "Mỗi lần chậm trừ 2 điểm; mỗi sáng kiến cộng 2 điểm",
        "Từ vụ thứ 3: trừ 2 điểm/vụ",
        "Mỗi lần chậm trừ 2 điểm. Miễn 2 lần đầu năm",
    ],
)
def test_a_number_is_not_used_by_being_equal_to_another(words):
    assert not read_rule(words).is_ticked


@pytest.mark.parametrize(
    "rows",
    [
        "III | Điểm trừ (tối đa 3 điểm/lần) | |\n1 | Bỏ trực | 1 điểm/ngày |",
        "III | Điểm trừ | tối đa 3 điểm/lần |\n1 | Bỏ trực | 1 điểm/ngày |",
        "III | Điểm thưởng | |\n1 | Hội thi | 3 | Tối đa 3 điểm/lần",
        "III | Điểm thưởng | |\n1 | Hội thi | Tối đa 3 điểm/lần |",
        "III | Điểm thưởng | |\n1 | Hội thi (tối đa 3 điểm/lần) | |",
    ],
)
def test_a_limit_for_each_occasion_is_not_counted(rows):
    assert not Owner(f"{HEADINGS} | Cách chấm", PARTS, TOTAL, rows).is_all_counted


def test_remarks_ask_nothing_but_withhold_the_tick():
    owner = Owner(HEADINGS, PARTS, TOTAL, "Có khiếu kiện thì hạ một bậc.", "Nộp chậm sẽ mất điểm.")

    assert (owner.causes, owner.grid.status.label) == ([], "Có 2 ghi chú không tự tính được")
    assert "mất điểm" in owner.grid.sections[-1].rows[-1].cells[-1].remark


@pytest.mark.parametrize(
    "heading",
    [
        f"II | Kỷ cương | 30 | {LIMIT}",
        f"II | Kỷ cương ({LIMIT.lower()}) | 30 |",
        "II | Kỷ cương | 30 | Trừ tối đa 5 điểm",
        f"II | Kỷ cương (30 điểm; {LIMIT.lower()}) | |",
    ],
)
def test_a_heading_limits_what_its_items_lose(heading):
    owner = Owner(SHARED_LOSSES.replace(f"II | Kỷ cương | 30 | {LIMIT}", heading))

    assert (score(owner, "Báo cáo", "4"), owner.is_ticked) == (-5, True)
    assert owner.grid.sections[0].rows[3].cells[-1].text == "Tổng điểm trừ tối đa 5"


def test_a_note_below_the_last_item_may_be_about_its_heading():
    text = SHARED_LOSSES.replace(LIMIT, "").replace("sở | 10 |", f"sở | 10 |\n | {LIMIT} | |")
    owner = Owner(text)

    assert not owner.is_ticked
    assert (score(owner.press("Mục II: trừ tối đa 5"), "Báo cáo", "4"), owner.is_ticked) == (
        -5,
        True,
    )


def test_a_limit_on_deductions_that_are_typed_stays_open():
    owner = Owner(SHARED_LOSSES.replace("trừ 1 điểm", "trừ từ 1 đến 3 điểm"))

    assert (owner.causes, "taken_max" in find(owner.data, "II")) == ([IssueCause.WORDS], False)


def test_a_heading_limits_the_bonuses_below_it():
    first = "I | Chuyên môn (điểm thưởng của mục không quá 3 điểm) | 60\n1 | Kế hoạch | 60"
    bonuses = "2 | Sáng kiến | | 2 điểm/sáng kiến\n3 | Mô hình | | 1 điểm/mô hình"
    owner = Owner(f"{HEADINGS} | Điểm cộng", first, bonuses, "II | Đoàn | 40\n1 | Hội | 40", TOTAL)
    table = read_table(owner.data)
    answers = {item.code: parse_answer(item, "1") for item in table.bonus.items}
    answers[table.bonus.items[0].code] = parse_answer(table.bonus.items[0], "2")

    assert (len(answers), sum_sheet(table, answers).bonus, owner.is_ticked) == (2, 3, True)


def test_a_remark_keeps_bonuses_within_the_total():
    bonus = "III | Điểm thưởng |\n1 | Đề tài | 2/đề tài"
    owner = Owner(HEADINGS, PARTS, TOTAL, bonus, "Tổng điểm không vượt quá 100 điểm.")

    assert (score(owner, "Đề tài", "1"), owner.is_ticked) == (2, False)
    owner.press("Kể cả thưởng, không vượt tổng điểm")
    assert (score(owner, "Đề tài", "1"), owner.is_ticked) == (0, True)


@pytest.mark.parametrize(("limit", "points"), [("", -8), ("5", -5)])
def test_a_price_has_its_unit_and_its_limit_in_columns_of_their_own(limit, points):
    headings = f"{HEADINGS} | Mức trừ | Đơn vị tính | Trừ tối đa"
    owner = Owner(headings, f"1 | Báo cáo | 20 | 2 | lần | {limit}\n2 | Khác | 80 | | |", TOTAL)

    assert (score(owner, "Báo cáo", "4"), owner.is_ticked) == (points, True)


def test_typed_points_settle_an_item_whose_rule_is_read_as_a_row_below_it():
    owner = Owner(
        "TT | Nội dung đánh giá | Thang điểm chi tiết | Điểm tối đa",
        "Tiêu chí 1: Giáo dục | | | 100",
        "1 | Học tập chuyên đề | Mỗi chuyên đề: 2,5 điểm | 40",
        "2 | Tỷ lệ đoàn viên dự học | Từ 95% trở lên: 60 điểm | 60",
        " | | Từ 80% đến dưới 95%: 30 điểm | ",
        " | | Dưới 80%: 10 điểm | ",
        " | Tổng cộng | | 100",
    ).correct(("role.0.1", "group"), ("role.0.2", "name"))

    assert (owner.is_ticked, owner.list_kinds()[0]) == (True, "points")


@pytest.mark.parametrize("words", ["", " cho toàn bộ tiêu chí", " (cả phần I)"])
def test_words_after_a_levels_points_are_asked_about(words):
    levels = f"Có gửi: 20 điểm; không gửi: 0 điểm{words}"
    owner = Owner(*(" | ".join(row).replace(TABLE[3][3], levels) for row in TABLE))

    assert owner.causes == ([IssueCause.WORDS] if words else [])


@pytest.mark.parametrize("place", range(3))
def test_a_numbered_row_of_no_points_stays_out_of_its_siblings_names(place):
    rows = ["Kế hoạch | 60", "Báo cáo | 40"]
    rows.insert(place, "Hội họp | 0")
    owner = Owner(HEADINGS, *(f"{number} | {row}" for number, row in enumerate(rows, 1)), TOTAL)

    assert [item.name_vi for item in read_table(owner.data).items] == ["Kế hoạch", "Báo cáo"]
    assert [row["text"] for row in owner.data["source"]["unused"]] == ["Hội họp"]
    assert owner.is_ticked
