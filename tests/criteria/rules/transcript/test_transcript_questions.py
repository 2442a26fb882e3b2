"""The grid asks only where there is a choice. The wordings are model-written."""

from decimal import Decimal
from random import Random

import pytest

from models.criteria.rules.answers import Answer
from models.criteria.rules.editing.lines import read_lines
from models.criteria.rules.editing.rows import ITEM_RULES, RowEdit, edit_row
from models.criteria.rules.item_matching import carry_answer, match_items, scores_alike
from models.criteria.rules.items import compute_item_points
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.issues import IssueCause, list_undecided_items
from tests.criteria.rules.own_rows import HEADINGS, PARTS, TOTAL
from tests.criteria.rules.transcript.grid_helpers import Owner, list_rules, read_rule, score

COLUMNS = f"{HEADINGS} | Cách chấm"
SHORTFALL, SHARE = "Có, trừ theo tỷ lệ, tính cả phần lẻ", "Theo tỷ lệ hoàn thành chỉ tiêu"


def get_item(data):
    return read_table(data).items[0]


def edit_rule(data, rule, typed=""):
    index = next(at for at, line in enumerate(read_lines(data)) if line.code == "I.1")
    return edit_row(data, index, rule, typed)[0]


def test_like_rows_are_asked_together_how_often_they_count():
    rows = """
        1 | Công tác | 40 | Mỗi nhiệm vụ không hoàn thành trừ 4 điểm; hoàn thành chậm trừ 2 điểm
        2 | Chỉ tiêu | 20 | Chỉ tiêu nào không đạt trừ 2 điểm
        3 | Kỷ luật | 20 | Mỗi trường hợp: khiển trách trừ 2 điểm; cảnh cáo trừ 4 điểm
        4 | Văn thư | 20 | Mất con dấu trừ 20 điểm
    """
    owner = Owner(COLUMNS, rows, TOTAL)
    assert owner.causes == [IssueCause.TIMES] * 3
    assert list_undecided_items(owner.review) == {"I.1", "I.2", "I.3"}

    assert owner.press("Mỗi lần: cả 3 dòng").is_ticked
    answers = {"Công tác": "0 3", "Chỉ tiêu": "3", "Kỷ luật": "0 3"}
    assert [score(owner, *answer) for answer in answers.items()] == [-6, -6, -12]


def test_an_answer_leaves_the_stated_rate_of_its_row():
    owner = read_rule("Bỏ 01 buổi trừ 2 điểm; mất sổ trực trừ 5 điểm")
    assert owner.causes == [IssueCause.TIMES]
    assert score(owner.press("Một lần"), "Trực", "2 2") == -9


@pytest.mark.parametrize(
    ("words", "last"),
    [
        ("Đạt giải nhất: 20 điểm; giải nhì: 15 điểm; giải ba: 10 điểm", "Không có"),
        ("Không có vi phạm: 20 điểm; có vi phạm nhỏ: 10 điểm", "Ngoài các mức trên"),
        ("Tốt: 20 điểm; Kém: 0 điểm", "Kém"),
    ],
)
def test_levels_end_with_zero(words, last):
    level = get_item(read_rule(words).data).tiers[-1]
    assert (level.vi, level.points) == (last, 0)


def test_a_bonus_of_all_or_nothing_asks_nothing():
    bonus = "III | Điểm thưởng | |\n1 | Sáng kiến | 2 | Có: 2 điểm; không: 0 điểm"
    owner = Owner(COLUMNS, PARTS, TOTAL, bonus)

    assert (owner.is_all_counted, list_rules(owner)[-1]) == (True, "Chọn một mức: 2 / 0")


def test_two_presses_settle_a_share_a_count_and_an_explained_item():
    rows = """
        1 | Doanh thu | 40 | Điểm = tỷ lệ % so với kế hoạch x 40 điểm
        2 | Ủng hộ các quỹ | 20 | Cứ 50 triệu đồng được 5 điểm
        3 | Tuyên truyền | 10 |
        | Trên đài truyền thanh: 4 | |
        | Trên trang tin: 4 | |
        | Bằng hình thức khác: 2 | |
        4 | Văn thư | 30 |
    """
    owner = Owner(COLUMNS, rows, TOTAL)
    assert owner.causes == [IssueCause.PERCENT, IssueCause.PRICE]
    assert owner.press(SHARE).press("Cộng").is_ticked
    assert score(owner, "Doanh thu", "90%") == -4
    assert list_rules(owner)[2] == "Tự nhập điểm"


@pytest.mark.parametrize(("result", "points"), [(97, 8.5), (97.5, 8.75), (120, 10), (50, 0)])
def test_a_shortfall_is_a_percentage(result, points):
    words = "Đạt 100% kế hoạch được 10 điểm; mỗi 1% không đạt trừ 0,5 điểm"
    owner = Owner(COLUMNS, f"1 | Thu | 10 | {words}\n2 | Khác | 90 |", TOTAL)

    assert (owner.is_ticked, list_rules(owner)[0]) == (True, "100% → 10; 97% → 8,5")
    assert compute_item_points(get_item(owner.data), Answer(Decimal(result))).points == points


@pytest.mark.parametrize(
    "words",
    [
        "Tính theo tỷ lệ % hoàn thành kế hoạch, tối đa 10 điểm",
        "Đạt 100% kế hoạch được 10 điểm; cứ giảm 1% trừ 0,1 điểm",
    ],
)
def test_a_row_that_says_how_its_percentage_counts_asks_nothing(words):
    owner = Owner(COLUMNS, f"1 | Thu, chi | 10 | {words}\n2 | Khác | 90 |", TOTAL)

    assert (owner.is_all_counted, list_rules(owner)[0]) == (True, "100% → 10; 97% → 9,7")


def test_an_unread_choice_is_asked_about():
    owner = read_rule("Có kế hoạch 20 điểm, không có không tính điểm")
    assert owner.press(owner.fixes[0].label).list_kinds()[0] == "binary"

    bonus = "III | Điểm thưởng | |\n1 | Hội thi | 2 | Giải nhất 2 điểm; giải nhì 1,5 điểm"
    owner = Owner(COLUMNS, PARTS, TOTAL, bonus)
    owner = owner.press(owner.fixes[0].label)
    assert (owner.is_all_counted, list_rules(owner)[-1]) == (True, "Chọn một mức: 2 / 1,5 / 0")


def test_any_other_step_or_target_is_proposed():
    rng = Random(1)  # noqa: S311 - the same rows each time
    for _ in range(20):
        target, step, price = rng.randint(60, 99), rng.choice((1, 2, 5)), rng.randint(1, 4)
        owner = read_rule(f"Đạt {target}% được 20 điểm, cứ giảm {step}% trừ {price} điểm")
        assert owner.causes == [IssueCause.PERCENT]
        assert score(owner.press(SHORTFALL), "Trực", f"{target - 2 * step}%") == -2 * price


def test_an_excess_is_not_taken_for_a_shortfall():
    owner = read_rule("Chi trong 100% dự toán được 20 điểm; mỗi 1% vượt trừ 2 điểm")
    assert (owner.list_kinds()[0], owner.is_ticked) == ("points", False)


@pytest.mark.parametrize("rule", ITEM_RULES)
def test_the_grid_gives_each_rule_of_the_editor(rule):
    terms = {"levels": "Tốt = 20\nKhá = 9", "each": "2", "less": "Trễ = 1", "shortfall": "0,5"}
    owner = read_rule("")
    edited = edit_rule(owner.data, rule, terms.get(rule, ""))
    assert rule in dict(owner.grid.sections[0].rows[0].cells[-1].control.options)

    owner.correct(("price.1", rule))
    if rule in terms:
        assert owner.correct(("terms.1", "chưa rõ")).causes == [IssueCause.TERMS]
        owner.correct(("terms.1", terms[rule]))
    assert owner.is_ticked
    assert scores_alike(get_item(owner.data), get_item(edited))


@pytest.mark.parametrize(("count", "is_ticked"), [(30, True), (31, False)])
def test_too_many_parts_get_no_tick(count, is_ticked):
    rows = (f"{n} | Phần | 3\n{n}.1 | Thu | 1\n{n}.2 | Chi | 2" for n in range(1, count + 1))
    assert Owner(HEADINGS, *rows, f" | Tổng cộng | {3 * count}").is_ticked == is_ticked


@pytest.mark.parametrize(
    ("words", "answer", "points"),
    [
        ("Mỗi lần trễ trừ {} điểm", Answer(counts={"v1": 0}), 20),
        ("Mỗi lần trễ trừ {} điểm", Answer(counts={"v1": 3}), 14),
        ("Mỗi ca trực được {} điểm", Answer(count=3), 6),
    ],
)
def test_counts_survive_a_corrected_price(words, answer, points):
    old, new = (read_table(read_rule(words.format(price)).data) for price in (1, 2))
    carried = carry_answer(old.items[0], new.items[0], answer, None)

    assert match_items(old, new)["I.1"] == "I.1"
    assert compute_item_points(new.items[0], carried).points == points


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("before", "after", "answer", "carried"),
    [
        (["free"], ["target"], Answer(Decimal(8)), Answer(points=Decimal(8))),
        (["target"], ["shortfall", "1"], Answer(Decimal(97)), Answer(Decimal(97))),
        (["each", "1"], ["less", "Trực ban = 1"], Answer(count=2), Answer(counts={"v1": 2})),
        (["each", "1"], ["less", "Bỏ ca = 1"], Answer(count=2), None),
        (["less", "Trực ban = 1"], ["each", "1"], Answer(counts={"v1": 2}), Answer(count=2)),
        (["less", "Trễ = 1"], ["less", "Mất sổ = 1"], Answer(counts={"v1": 0}), None),
        (["less", "Thiếu 1% = 1"], ["shortfall", "1"], Answer(counts={"v1": 3}), None),
        (["levels", "Tốt = 20\nKhá = 9"], ["binary"], Answer(tier=1), Answer(met=True)),
        (["levels", "Tốt = 20\nKhá = 9"], ["binary"], Answer(tier=2), None),
        (["binary"], ["levels", "Có = 20\nKhông = 0"], Answer(met=False), Answer(tier=2)),
    ],
)
def test_a_figure_survives_another_rule_if_it_means_the_same(before, after, answer, carried):
    data = read_rule("").data
    old, new = (
        get_item(edit_rule(data, RowEdit(rule), *typed)) for rule, *typed in (before, after)
    )
    assert carry_answer(old, new, answer, None) == carried
