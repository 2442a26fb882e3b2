"""Any heading can have a ceiling, and its rows add or take away, also for each occasion."""

from decimal import Decimal

import pytest

from handlers.criteria.criteria_workbook import read_criteria_workbook, write_criteria_workbook
from models.criteria.rules.answers import Answer
from models.criteria.rules.editing.lines import read_lines, write_lines
from models.criteria.rules.editing.rows import RowEdit, edit_row
from models.criteria.rules.items import parse_answer
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.table import read_table
from models.criteria.rules.validation import check_table
from models.scoring.rules.filled_table import read_points
from tests.criteria.rules.own_rows import (
    BLOCKS,
    CAPPED_BONUS,
    CAPPED_GROUP,
    HEADINGS,
    PARTS,
    SHARED_LOSSES,
    TOTAL,
    find,
    read,
    shape,
)

WITH_BONUS = HEADINGS + PARTS + TOTAL + CAPPED_BONUS


def score(data, typed):
    table = read_table(data)
    return sum_sheet(
        table, {code: parse_answer(table.get_item(code), x) for code, x in typed.items()}
    )


def edit(data, code, change, typed=""):
    index = next(at for at, line in enumerate(read_lines(data)) if line.code == code and line.area)
    return edit_row(data, index, change, typed)[0]


def test_a_group_counts_its_rows_up_to_its_ceiling():
    data = read(CAPPED_GROUP)
    everything = score(data, {"I.1.1": "10", "I.1.2": "10", "I.1.3": "10", "I.2": "4"})

    assert (shape(data), data["scale"]["base_max"]) == ([[[10, 10, 10], 10], [40, 30]], 100)
    assert (everything.by_group, everything.final) == ({"I.1": 20}, 24)
    assert everything.over_caps == ("I.1",)
    assert score(data, {"I.1.2": "10"}).final == 10


@pytest.mark.parametrize(("unassigned", "reachable"), [(1, 30), (2, 20), (3, 10)])
def test_a_ceiling_can_be_reached_while_enough_rows_are_assigned(unassigned, reachable):
    answers = {f"I.1.{n + 1}": Answer(not_assigned=True) for n in range(unassigned)}

    assert sum_sheet(read_table(read(CAPPED_GROUP)), answers).assigned_by_part["I"] == reachable


def test_a_part_is_what_its_blocks_add_and_take_within_their_limits():
    data = read(BLOCKS)
    typed = {"1.1.1": "10", "1.1.2": "4", "1.2.1": "1", "2.1.1": "35", "2.2.1": "3", "2.2.2": "4"}
    totals = score(data, typed)

    assert (data["scale"]["base_max"], "deductions" in data, "bonus" in data) == (100, False, False)
    assert totals.by_part == {"1": 40 - 5, "2": 35 - 10}
    assert (totals.assigned_max, totals.final) == (100, 60)


@pytest.mark.parametrize(
    ("typed", "points"),
    [
        ({}, 0),
        ({"II.1": "1", "II.2": "2", "II.3": "10"}, 26),
        ({"II.1": "4", "II.2": "3", "II.3": "10"}, 25),
        ({"II.1": "4", "II.2": "3", "II.3": "2"}, 17),
        ({"II.1": "4"}, 5),
    ],
)
def test_the_items_of_a_heading_lose_no_more_than_its_limit_together(typed, points):
    assert score(read(SHARED_LOSSES), typed).by_part["II"] == points


def test_an_item_that_is_not_assigned_is_no_deduction():
    table = read_table(read(SHARED_LOSSES))
    totals = sum_sheet(table, {"II.1": Answer(not_assigned=True), "II.2": Answer(counts={"v1": 1})})

    assert (totals.by_part["II"], totals.assigned_by_part["II"]) == (9, 20)
    assert totals.sum_group(table.sections[1]) == 9


@pytest.mark.parametrize("cell", ["5", "-5"])
def test_a_filled_sheet_may_write_a_deduction_without_its_sign(cell):
    assert read_points(read_table(read(BLOCKS)).get_item("1.2.1"), cell) == Answer(
        points=Decimal(-5)
    )


def test_bonuses_that_share_a_cap_stay_rows_of_their_own():
    data = read(WITH_BONUS)

    assert score(data, {"III.1.1": "2", "III.1.2": "1", "III.2": "1"}).bonus == 4 + 2
    assert score(data, {"III.1.1": "1", "III.2": "9"}).bonus == 10


def test_a_block_with_a_deduction_that_cannot_be_counted_keeps_its_rows_and_its_cap():
    data = read(BLOCKS.replace("-1 điểm/lần", "từ 1 đến 4"))
    table = read_table(data)
    late, wrong = table.deductions.items

    assert (late.per_unit, wrong.is_given, wrong.max) == (3, True, 4)
    assert score(data, {late.code: "3", wrong.code: "4"}).deductions == 10


@pytest.mark.parametrize("text", [CAPPED_GROUP, BLOCKS, WITH_BONUS, SHARED_LOSSES])
def test_limits_survive_the_editor_and_the_workbook(text):
    data = read(text)
    copies = (
        write_lines(data, read_lines(data)),
        read_criteria_workbook(write_criteria_workbook(data)).data,
    )

    for copy in copies:
        assert check_table(copy) == []
        assert read_table(copy).parts == read_table(data).parts


def test_the_editor_sets_and_lifts_a_limit_without_moving_a_row():
    data = read(CAPPED_GROUP)
    added = edit(data, "I.1", RowEdit.SUM)
    capped = edit(added, "I.1", RowEdit.CEILING, "25")

    assert [x["scale"]["base_max"] for x in (added, capped)] == [110, 105]
    assert shape(added) == shape(capped) == shape(data)
    assert find(edit(read(BLOCKS), "2.2", RowEdit.CEILING, "6"), "2.2")["taken_max"] == 6


@pytest.mark.parametrize(
    "final", ["Tổng điểm", "Tổng điểm sau khi trừ", "TỔNG CỘNG (I + II - III)"]
)
@pytest.mark.parametrize("before", ["", " | Tổng điểm chuẩn | 100"])
def test_a_final_total_after_the_deductions_is_the_total(before, final):
    faults = "III | Điểm trừ |\n1 | Bị phê bình | 2 điểm/lần"
    data = read(HEADINGS, PARTS, before, faults, f" | {final} | 100")

    assert (data["source"]["total"], "max" in data["deductions"]) == (100, False)
    assert [item["per_unit"] for item in data["deductions"]["items"]] == [2]
