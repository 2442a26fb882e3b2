"""Words that no rule can count keep their row open, and a part's bonuses count where it says."""

import pytest

from handlers.criteria.kinds import get_kind_view
from handlers.criteria.proposals_view import list_scoring_entries
from handlers.scoring.sheets.cells import make_cells
from handlers.scoring.wording.item_view import format_answer
from models.criteria.rules.items import compute_item_points, parse_answer
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.issues import IssueCause
from models.criteria.rules.transcript.proposals import find_contradictions, list_proposals
from models.criteria.rules.validation import check_table
from models.scoring.queries.sheets.sheet import ItemState
from models.shared.refusals import NotANumber
from tests.criteria.rules.own_rows import HEADINGS, PARTS, TOTAL
from tests.criteria.rules.transcript.grid_helpers import Owner, T, list_rules, read_rule, score

INSIDE, OUTSIDE = "Tính cả điểm thưởng vào đây", "Cộng điểm thưởng riêng"
RATES = "| Điểm thưởng |\n- | Sáng kiến | 1 điểm/sáng kiến\n- | Mô hình | 2 điểm/mô hình"


def read_deduction(words, cell=""):
    rows = f"III | Điểm trừ |\n1 | Bỏ trực | {cell} | {words}"
    return Owner(f"{HEADINGS} | Cách chấm", PARTS, TOTAL, rows)


def read_part(points, bonuses, total=100):
    first = f"I | Chuyên môn | {points}\n1 | Kế hoạch | 35\n2 | Hồ sơ | 20\n{bonuses}"
    second = "II | Phong trào | 40\n1 | Phát động | 25\n2 | Nhân rộng | 15"
    return Owner(HEADINGS, first, second, f" | Tổng cộng | {total}")


@pytest.mark.parametrize(
    "words",
    [
        "Tối đa 3 điểm/lần",
        "Mỗi lần vi phạm trừ tối đa 3 điểm",
        "Trừ không quá 2 điểm/vụ",
        "Trừ từ 1 đến 3 điểm/lần",
        "Trừ đến 3 điểm/vụ",
        "Trừ 1 điểm/ngày, tối đa 3 điểm/lần",
        "Mỗi ngày chậm trừ 1 điểm, mỗi báo cáo trừ không quá 3 điểm",
        "Chậm trừ 1 điểm và không nộp trừ 3 điểm",
        "Chậm trừ 1 điểm/lần, không nộp trừ 3",
        "Nhẹ/vừa/nặng: 1/2/3 điểm",
        "Trừ 1 điểm/lần, tối đa ba lần",
        "Từ lần thứ hai trừ 2 điểm/lần",
        "Trừ nửa điểm mỗi lần",
        "Mỗi hồ sơ trừ 1 điểm nhưng không quá 10 điểm trong một quý",
        "Mỗi lần trừ 10% số điểm",
        "Mỗi lần trừ 2 điểm, tối đa 1 điểm",
    ],
)
def test_words_that_no_rule_counts_are_asked_about_and_set_no_false_limit(words):
    item, deduction = read_rule(words), read_deduction(words)

    assert (
        item.causes + item.remarks == deduction.causes + deduction.remarks == [IssueCause.PROVISO]
    )
    assert (item.leave_typed().is_ticked, item.list_kinds()[0]) == (True, "points")
    assert deduction.leave_typed().is_ticked
    assert score(deduction, "Bỏ trực", "1") == -1
    assert deduction.data["deductions"]["items"][0].get("max") == (1 if "đa 1" in words else None)


@pytest.mark.parametrize("cell", ["tối đa 3 điểm/lần", "từ 1 đến 3/lần", "3/2/1", "2 x số vụ"])
def test_a_cell_with_more_than_a_price_keeps_its_row(cell):
    owner = read_deduction("", cell)

    assert owner.causes + owner.remarks == [IssueCause.PROVISO]
    assert score(owner.leave_typed(), "Bỏ trực", "7") == -7


@pytest.mark.parametrize(
    "rows",
    [
        "III | Điểm trừ |\n1 | Mỗi lần bỏ trực | tối đa 3",
        "TT | Hành vi | Điểm trừ tối đa/lần\n1 | Lần bỏ trực | 3\n2 | Vắng họp | 2",
    ],
)
def test_a_cell_or_a_column_may_limit_each_occasion(rows):
    owner = Owner(HEADINGS, PARTS, TOTAL, rows)

    assert {*owner.causes, *owner.remarks} == {IssueCause.PROVISO}
    assert score(owner.leave_typed(), "bỏ trực", "7") == -7


@pytest.mark.parametrize("limit", ["tối đa 3 điểm", "tối đa 3 điểm/năm", "không quá 3 điểm/đơn vị"])
def test_a_limit_for_the_whole_sheet_is_applied(limit):
    owner = read_deduction(f"Mỗi lần trừ 1 điểm, {limit}")

    assert (score(owner, "Bỏ trực", "5"), owner.is_ticked) == (-3, True)


@pytest.mark.parametrize(("read", "name"), [(read_rule, "Trực"), (read_deduction, "Bỏ trực")])
def test_the_owner_may_count_without_a_proviso(read, name):
    owner = read("Trừ 2 điểm/vụ, tái phạm gấp đôi").press("Bỏ qua ý này")

    assert (score(owner, name, "3"), owner.is_ticked) == (-6, True)


@pytest.mark.parametrize(("label", "points"), [("Một lần", -2), ("Mỗi lần", -6)])
def test_an_amount_for_a_difference_asks_how_often_it_counts(label, points):
    owner = read_deduction("Giảm 5% trừ 2 điểm")

    assert owner.causes == [IssueCause.PROVISO]
    assert (score(owner.press(label), "Bỏ trực", "3"), owner.is_ticked) == (points, True)


def test_a_bonus_without_points_withholds_the_tick():
    bonuses = "III | Điểm thưởng |\n1 | Đề tài | 2/đề tài\n2 | Thành tích khác |"
    owner = Owner(HEADINGS, PARTS, TOTAL, bonuses)

    assert owner.causes == [IssueCause.NO_POINTS]
    assert owner.press("Bỏ dòng này").is_ticked


def test_bonuses_that_make_up_their_part_count_in_it():
    owner = read_part(60, "3 | Có sáng kiến | +3\n4 | Có mô hình | +2")
    table = read_table(owner.data)

    assert ([item.max for item in table.sections[0].items], table.bonus) == ([35, 20, 3, 2], None)
    assert (list_rules(owner)[0], owner.is_ticked) == ("Đã gồm điểm thưởng", True)
    assert owner.press(OUTSIDE).causes == [IssueCause.SUM]


def test_a_part_that_falls_short_offers_to_count_its_bonuses():
    owner = read_part(60, RATES)
    assert owner.causes == [IssueCause.SUM]

    table = read_table(owner.press(INSIDE).data)
    part = table.sections[0]
    points = {item.code: item.max for item in part.items[:2]}
    sums = [part.add_up(points | {part.items[-1].code: bonus}) for bonus in (4, 8)]

    assert (sums, owner.is_ticked, find_contradictions(table)) == ([59, 60], True, [])


@pytest.mark.parametrize(("label", "points"), [(INSIDE, 0), (OUTSIDE, 4)])
def test_a_part_that_is_a_maximum_asks_whether_its_bonuses_pass_it(label, points):
    owner = read_part("tối đa 55", RATES, 95)

    assert owner.causes == [IssueCause.BONUS]
    assert (score(owner.press(label), "Mô hình", "2") + 5, owner.is_ticked) == (points, True)


def test_bonuses_of_every_kind_can_move_into_their_part():
    bonuses = """
        3 | Điểm thưởng | 6
        3.1 | Hội thi |
        - | Giải nhất | 3
        - | Giải nhì | 2
        3.2 | Sáng kiến | 4
        a | Của cơ sở | 1 điểm/sáng kiến
        b | Của tỉnh | 3 điểm/sáng kiến
        3.3 | Việc khác | 2
    """
    owner = read_part(55, bonuses, 95)
    assert list_rules(owner)[0] == "Điểm thưởng cộng riêng vào tổng điểm"

    assert check_table(owner.press(INSIDE).data) == []
    assert owner.list_kinds()[2:6] == ["tiered", "count", "count", "points"]


def make_state(words, answer=None):
    owner = Owner(HEADINGS, PARTS, TOTAL, f"III | Điểm thưởng |\n1 | {words} |")
    item = read_table(owner.data).bonus.items[0]
    answer = answer and parse_answer(item, answer)
    return ItemState(item, 0, "III", answer, False, None, "", 0, "", None, None, False)


@pytest.mark.parametrize(("typed", "shown", "points"), [("có", "Có", 2), ("Không", "Không", 0)])
def test_a_bonus_that_is_earned_once_asks_yes_or_no(typed, shown, points):
    state = make_state("Có mô hình mới cộng 2 điểm", typed)
    [offers] = get_kind_view(state.item).list_offers(state, T)

    assert [(x.label, x.chosen) for x in offers] == [("Có", bool(points)), ("Không", not points)]
    assert make_cells(state, T)["result"].choices == (("1", "Có"), ("0", "Không"))
    assert format_answer(state.item, state.answer, T) == shown
    assert compute_item_points(state.item, state.answer).points == points


def test_a_bonus_that_repeats_takes_no_yes():
    item = make_state("Mỗi mô hình cộng 2 điểm").item

    with pytest.raises(NotANumber):
        parse_answer(item, "có")


def test_the_question_before_adoption_lists_the_rules_and_leads_to_the_rest():
    rows = "\n".join(f"{n} | Lỗi {'abcdefgh'[n - 1]} | {n}/lần" for n in range(1, 9))
    owner = Owner(HEADINGS, PARTS, TOTAL, f"III | Điểm trừ |\n{rows}")
    first, *_, last = list_scoring_entries(list_proposals(owner.data), 1, T)

    assert (first.label, first.note) == ("III.1 Lỗi a", "0 lần → 0; 2 lần → -2")
    assert (last.label, bool(last.to)) == ("Cách chấm khác (2)", True)
