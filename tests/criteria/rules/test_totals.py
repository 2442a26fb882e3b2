from decimal import Decimal

import pytest
from hypothesis import given

from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.points import (
    find_grade,
    find_grade_obstacle,
    find_highest_grade,
    find_lateness_rule,
    sum_sheet,
)
from tests.criteria.rules.answer_strategies import LATE, sheets
from tests.criteria.rules.criteria_tables import sample_table, small_document, small_table

SMALL = small_table()
ITEMS = {item.code: item for item in SMALL.items}
ADDED = (RuleKind.BONUS, RuleKind.DEDUCTION)


def d(text):
    return Decimal(text)


@pytest.mark.parametrize(
    ("counts", "expected"),
    [({"B.1": 1, "B.2": 1, "B.3": 2, "B.4": 2}, 50), ({"B.3": 1, "B.4": 2}, 16)],
)
def test_bonus_is_capped_by_item_and_together(counts, expected):
    sheet = {code: Answer(count=times) for code, times in counts.items()}

    assert sum_sheet(SMALL, sheet).bonus == expected


@pytest.mark.parametrize(
    ("whole", "sections", "expected"),
    [
        ("95.0", [96, 94, 93], "HTXSNV"),
        ("91.0", [93, 84, 92], "HTTNV"),
        ("69.9", [70, 70, 69], "KHTNV"),
        ("91.0", [93, 60, 92], "KHTNV"),
        ("90", [85, 85, 85], "HTXSNV"),
        ("89.99", [100], "HTTNV"),
        ("100", [], "HTXSNV"),
    ],
)
def test_a_band_needs_the_total_and_every_section(whole, sections, expected):
    shares = [(d(section), d(100)) for section in sections]

    assert find_highest_grade(SMALL, (d(whole), d(100)), shares) == expected


FULL = {
    "plan": Answer(actual=d("100")),
    "leader": Answer(d("120"), d("100")),
    "level": Answer(tier=1),
    "met": Answer(met=True),
    "waves": Answer(count=2),
    "report": Answer(counts={"missing_doc": 0}),
    "tasks": Answer(d("8"), d("8")),
    "order": Answer(counts={"reminded": 0, "complaint": 0}),
}
LED = {"leader": d("50")}


@given(sheets(SMALL), LATE)
def test_the_parts_make_up_the_total(sheet, automatic):
    totals = sum_sheet(SMALL, sheet, automatic=automatic, leader=LED)

    assert totals.base == totals.by_part["I"] + totals.by_part["II"]
    assert totals.bonus == totals.by_part["B"]
    assert totals.deductions == totals.by_part["T"]
    assert totals.final == max(totals.rescaled_base + totals.bonus - totals.deductions, 0)
    assert totals.answered + len(totals.missing) == totals.countable == 8


@given(sheets(SMALL), LATE)
def test_no_cap_is_ever_passed(sheet, automatic):
    totals = sum_sheet(SMALL, sheet, automatic=automatic, leader=LED)

    assert all(0 <= totals.by_part[part.code] <= part.max for part in SMALL.parts)
    assert 0 <= totals.base <= totals.assigned_max <= 200
    assert 0 <= totals.rescaled_base <= 200
    assert 0 <= totals.final <= 250


@given(sheets(SMALL))
def test_a_sheet_always_has_a_grade(sheet):
    bands = [band.code for band in SMALL.grades]

    assert find_grade(SMALL, sum_sheet(SMALL, sheet)) in bands


@given(sheets(SMALL))
def test_blank_bonuses_and_deductions_are_zero_and_not_missing(sheet):
    sections = {code: answer for code, answer in sheet.items() if ITEMS[code].kind not in ADDED}
    totals = sum_sheet(SMALL, sections)

    assert (totals.bonus, totals.deductions) == (0, 0)
    assert not {item.code for item in SMALL.items if item.kind in ADDED} & set(totals.missing)


@given(sheets(SMALL))
def test_a_grade_below_what_the_total_gives_has_its_reason(sheet):
    totals = sum_sheet(SMALL, sheet)
    by_total = find_highest_grade(SMALL, (totals.final, SMALL.scale.base_max), [])

    assert (find_grade_obstacle(SMALL, totals, totals.final) is None) == (
        find_grade(SMALL, totals) == by_total
    )


def test_a_perfect_sheet_reaches_the_base():
    totals = sum_sheet(SMALL, FULL, leader=LED)

    assert totals.base == totals.final == 200
    assert (totals.missing, totals.pending, totals.over_caps) == ((), (), ())
    assert find_grade(SMALL, totals) == "HTXSNV"


def test_an_empty_sheet_misses_every_item_of_the_sections():
    totals = sum_sheet(SMALL, {})

    assert totals.missing == ("plan", "leader", "level", "met", "waves", "report", "tasks", "order")
    assert (totals.answered, totals.countable, totals.final) == (0, 8, 0)
    assert find_grade(SMALL, totals) == "KHTNV"


def test_leader_items_are_pending_until_the_cluster_is_compared():
    totals = sum_sheet(SMALL, FULL)

    assert totals.pending == ("leader",)
    assert totals.base == 150
    assert totals.missing == ()
    assert totals.workings["leader"].points is None


def test_an_unproven_answer_earns_no_points():
    sheet = {**FULL, "B.1": Answer(count=1)}
    unproven = frozenset({"B.1", "leader", "waves"})
    totals = sum_sheet(SMALL, sheet, leader=LED, unproven=unproven)

    assert (totals.base, totals.bonus, totals.final) == (135, 0, 135)
    assert (totals.missing, totals.answered, totals.assigned_max) == ((), 8, 200)
    assert {code for code, working in totals.workings.items() if working.unproven} == unproven
    assert totals.workings["B.1"].raw == 20


def test_an_unproved_leader_item_does_not_wait_for_the_cluster():
    totals = sum_sheet(SMALL, FULL, unproven=frozenset({"leader"}))

    assert totals.pending == ()
    assert totals.workings["leader"].points == 0


def test_unanswered_and_unassigned_items_need_no_evidence():
    sheet = {"met": Answer(not_assigned=True)}

    assert sum_sheet(SMALL, sheet, unproven=frozenset({"plan", "met", "gone"})) == sum_sheet(
        SMALL, sheet
    )


@given(sheets(SMALL), LATE)
def test_an_unproven_item_loses_only_its_own_points(sheet, automatic):
    unproven = frozenset({"plan", "B.1"})
    totals = sum_sheet(SMALL, sheet, automatic=automatic, leader=LED, unproven=unproven)
    proved = sum_sheet(SMALL, sheet, automatic=automatic, leader=LED)
    plan = proved.workings["plan"].points

    assert totals.by_part["I"] == proved.by_part["I"] - plan
    assert totals.missing == proved.missing
    assert totals.assigned_by_part == proved.assigned_by_part


def test_a_cap_takes_nothing_from_what_is_not_proved():
    sheet = {"waves": Answer(count=9)}

    assert sum_sheet(SMALL, sheet).over_caps == ("waves",)
    assert sum_sheet(SMALL, sheet, unproven=frozenset({"waves"})).over_caps == ()


def test_bonus_and_deductions_move_the_final_score():
    sheet = {**FULL, "B.1": Answer(count=1), "T.1": Answer(count=1), "T.2": Answer(count=1)}
    totals = sum_sheet(SMALL, sheet, leader=LED)

    assert (totals.bonus, totals.deductions, totals.final) == (20, 15, 205)


def test_a_table_may_keep_the_final_score_within_the_base():
    document = small_document()
    document["scale"]["may_exceed_base"] = False
    table = small_table(**document)
    sheet = {**FULL, "B.1": Answer(count=1)}

    assert sum_sheet(table, sheet, leader=LED).final == 200


def test_the_final_score_is_never_below_its_least():
    document = small_document()
    document["scale"]["final_min"] = 10
    table = small_table(**document)

    assert sum_sheet(table, {"T.1": Answer(count=2)}).final == 10
    assert sum_sheet(SMALL, {"T.1": Answer(count=2)}).final == 0


def test_the_caps_that_took_something_away_are_named():
    sheet = {code: Answer(count=9) for code in ("waves", "B.1", "B.2", "B.3", "T.1", "T.2")}

    assert sum_sheet(SMALL, sheet).over_caps == (
        "waves",
        "B.1",
        "B.2",
        "B.3",
        "B",
        "T.1",
        "T.2",
        "T",
    )


def test_a_sheet_with_an_unassigned_item_is_rescaled():
    sheet = {**FULL, "leader": Answer(not_assigned=True), "level": Answer(tier=2)}
    totals = sum_sheet(SMALL, sheet)

    assert (totals.base, totals.assigned_max) == (140, 150)
    assert totals.assigned_by_part == {"I": 70, "II": 80}
    assert totals.rescaled_base == totals.final == d("186.67")


def test_the_table_may_give_unassigned_items_full_marks():
    table = small_table(not_assigned_rule={"treatment": "full_marks"})
    totals = sum_sheet(table, {**FULL, "leader": Answer(not_assigned=True)})

    assert (totals.base, totals.assigned_max, totals.final) == (200, 200, 200)
    assert totals.pending == ()


def test_a_section_without_any_assigned_item_sets_no_floor():
    document = small_document()
    children = document["sections"][1]["children"]
    document["sections"][1]["children"] = [{**children[0], "max": 80}]
    table = small_table(**document)
    totals = sum_sheet(table, {**FULL, "waves": Answer(not_assigned=True)}, leader=LED)

    assert totals.assigned_by_part == {"I": 120, "II": 0}
    assert (totals.final, find_grade(table, totals)) == (200, "HTXSNV")


def test_where_nothing_at_all_was_assigned_there_is_nothing_to_rescale():
    table = small_table(sections=[_only("met")])
    totals = sum_sheet(table, {"met": Answer(not_assigned=True)})

    assert (totals.assigned_max, totals.final) == (0, 0)


def _only(code):
    (child,) = [c for c in small_document()["sections"][0]["children"] if c["code"] == code]
    return {"code": "I", "name_vi": "Nhiệm vụ", "max": 20, "children": [child]}


def test_an_optional_section_left_blank_is_left_out():
    first = {code: FULL[code] for code in ("plan", "leader", "level", "met")}
    totals = sum_sheet(SMALL, first, leader=LED, optional_parts=frozenset({"B", "T", "II"}))

    assert (totals.missing, totals.answered, totals.countable) == ((), 4, 4)
    assert (totals.base, totals.assigned_max, totals.rescaled_base) == (120, 120, 200)
    assert find_grade(SMALL, totals) == "HTXSNV"


def test_an_optional_section_once_begun_counts_like_any_other():
    begun = {code: FULL[code] for code in ("plan", "leader", "level", "met", "waves")}
    totals = sum_sheet(SMALL, begun, leader=LED, optional_parts=frozenset({"II"}))

    assert totals.missing == ("report", "tasks", "order")
    assert totals.assigned_max == 200


def test_a_section_below_its_floor_lowers_the_grade():
    poor = {**FULL, "tasks": Answer(d("1"), d("8")), "B.1": Answer(count=1), "B.2": Answer(count=1)}
    totals = sum_sheet(SMALL, poor, leader=LED)

    assert totals.final == 205
    assert find_grade(SMALL, totals) == "KHTNV"
    shortfall = find_grade_obstacle(SMALL, totals, totals.final)
    assert (shortfall.grade, shortfall.part, shortfall.needed) == ("HTXSNV", "II", 85)
    assert shortfall.percent < 85


def test_the_full_sample_is_worth_a_thousand():
    table = sample_table()
    sheet = {item.code: item.rule.make_best_answer(item, None) for item in table.items}
    leaders = {item.code: item.max for item in table.items if isinstance(item.rule, Compared)}

    assert sum_sheet(table, sheet, leader=leaders).final == 1000


def test_the_cost_of_a_late_day_is_found():
    assert find_lateness_rule(SMALL) == ("report", "late_day", 1, 10)


def test_a_table_may_have_no_cost_of_lateness():
    assert find_lateness_rule(small_table(sections=[_only("met")])) is None
