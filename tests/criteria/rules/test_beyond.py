"""Points above an item's standard ones, beside it, and below 0, as real tables have them."""

from decimal import Decimal

import pytest

from models.criteria.rules.answers import Answer
from models.criteria.rules.items import compute_item_points, parse_answer, parse_given_points
from models.criteria.rules.numbering import assign_unique_codes
from models.criteria.rules.points import HeldBack, sum_sheet
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import read_table
from models.criteria.rules.validation import check_table
from models.scoring.rules.ranking import rank_cluster
from models.shared.refusals import OutOfRange, TooLow
from tests.criteria.rules.criteria_tables import document_of
from tests.scoring.rules.unit_scores_helpers import make_unit_scores


def points(document, **typed):
    """The unit's final points for what it typed, item by item."""
    table = read_table(document)
    answers = {code: parse_answer(table.get_item(code), text) for code, text in typed.items()}
    return sum_sheet(table, answers).final


LATE = {"code": "muon", "vi": "Nộp muộn", "points": 2}
FALSE = {"code": "sai", "vi": "Báo cáo sai", "points": 5}


@pytest.mark.parametrize(
    ("kind", "most", "own", "typed", "expected"),
    [
        # All violations together have one cap.
        ("subtract", 20, {"violations": [LATE, FALSE], "taken_max": 8}, "1 1", 13),
        ("subtract", 20, {"violations": [LATE, FALSE], "taken_max": 8}, "9 9", 12),
        ("proportional", 20, {"item_deductions": [LATE], "taken_max": 3, "target": 100},
         "50; 4", 7),
        # A minus larger than its item, down to what the table says.
        ("subtract", 3, {"violations": [FALSE], "below_zero": 4}, "1", -2),
        ("subtract", 3, {"violations": [FALSE], "below_zero": 4}, "3", -4),
        ("subtract", 3, {"violations": [FALSE], "below_zero": 0}, "1", 0),
        # Steps above the standard points.
        ("tiered", 10, {"highest": 12, "tiers": [{"vi": "Vượt", "points": 12},
                                                 {"vi": "Đạt", "points": 10}]}, "1", 12),
        ("count", 10, {"per_unit": 2, "highest": 15}, "9", 15),
        ("points", 10, {"highest": 15}, "14,5", "14.5"),
        ("proportional", 10, {"target": 100, "highest": 12}, "118,4", "11.84"),
        # Beside an item: no standard points, by event, by volume, in steps, off.
        ("count", 0, {"per_unit": 3}, "40", 120),
        ("count", 0, {"per_unit": "0.5", "every": 100}, "1250", 6),
        ("tiered", 0, {"tiers": [{"vi": "Nhất", "points": 5}, {"vi": "Không", "points": 0}]},
         "1", 5),
        ("subtract", 0, {"violations": [FALSE]}, "3", -15),
    ],
)  # fmt: skip
def test_a_row_gives_and_takes_what_its_table_says(kind, most, own, typed, expected):
    document = document_of(("a", kind, most, own), ("b", "binary", 100, {}))

    assert check_table(document) == []
    assert points(document, a=typed, b="đạt") == 100 + Decimal(expected)


def test_a_unit_can_be_at_more_than_the_whole():
    document = document_of(
        ("a", "binary", 60, {}),
        ("a.thuong", "count", 0, {"per_unit": "4.6"}),
        ("b", "points", 40, {"highest": 50}),
    )

    assert points(document, a="đạt", b="49,2", **{"a.thuong": "2"}) == Decimal("118.4")


@pytest.mark.parametrize(
    ("kind", "most", "own", "code"),
    [
        ("binary", 0, {}, "out_of_range"),
        ("points", 0, {}, "out_of_range"),
        ("points", 10, {"highest": 8}, "highest_below_max"),
        ("subtract", 3, {"violations": [FALSE]}, "violation_above_max"),
        ("binary", 3, {"highest": 8}, "unknown_key"),
    ],
)
def test_an_incomplete_item_is_a_fault(kind, most, own, code):
    document = document_of(("a", kind, most, own), ("b", "binary", 100, {}))

    assert code in [fault.code for fault in check_table(document)]


def test_appraised_points_lie_between_the_lowest_and_the_highest():
    document = document_of(("a", "subtract", 3, {"violations": [FALSE], "below_zero": 4}))
    item = read_table(document).get_item("a")

    assert parse_given_points(item, "−2,5 điểm") == Decimal("-2.5")
    assert compute_item_points(item, Answer(counts={"sai": 1})).points == -2
    with pytest.raises(TooLow):
        parse_given_points(item, "-5")
    with pytest.raises(OutOfRange):
        parse_given_points(item, "3,5")


def test_a_grade_may_ask_something_of_every_item():
    document = document_of(("a", "points", 90, {}), ("b", "points", 10, {"na_allowed": True}))
    document["grades"]["bands"][0]["min_each_item"] = 85
    table = read_table(document)

    def graded(b):
        scores = {"a": Decimal(90), "b": Decimal(b)}
        (standing,) = rank_cluster(table, [make_unit_scores(1, {Layer.SELF: scores})]).standings
        return standing.grade, standing.held_back

    best = table.grades[0].code

    assert graded("8.5") == (best, None)
    assert graded("8.49")[0] != best
    assert graded("8.49")[1] == HeldBack(best, "b", Decimal("84.90"), Decimal(85), item=True)


def test_a_row_with_several_part_scores_becomes_a_group_of_them():
    parts = [{"name_vi": "Kế hoạch", "max": 4}, {"name_vi": "Báo cáo", "max": 6}]
    document = document_of(("2", "points", 10, {"parts": parts, "evidence_required": False}))
    made = assign_unique_codes(document)

    assert check_table(made) == []
    assert points(made, **{"2.1": "3,5", "2.2": "6"}) == Decimal("9.5")


def test_sixty_points_in_twenty_eight_conditions_come_to_sixty():
    conditions = [(f"1.{n}", "binary", 2.14, {}) for n in range(1, 28)]
    document = document_of(*conditions, ("1.28", "binary", 2.22, {}))
    document["scale"]["base_max"] = document["sections"][0]["max"] = 60
    met = {f"1.{n}": "đạt" for n in range(1, 29)}

    assert check_table(document) == []
    assert points(document, **met) == 60
    assert points(document, **met | {"1.28": "không"}) == Decimal("57.78")


def test_a_school_takes_hundredths_for_each_fault_and_adds_for_its_prizes():
    faults = [("muon", "0.35"), ("sai", "0.7"), ("phan-bien", "0.3")]
    named = [{"code": code, "vi": code, "points": price} for code, price in faults]
    places = [{"vi": "Top 30", "points": 100}, {"vi": "Top 35", "points": 70},
              {"vi": "Không", "points": 0}]  # fmt: skip
    document = document_of(
        ("de", "subtract", 100, {"violations": named}),
        ("top", "tiered", 0, {"tiers": places}),
        ("giai", "count", 0, {"per_unit": 10}),
    )

    assert check_table(document) == []
    assert points(document, de="2 1 0", top="2", giai="3") == Decimal("198.6")
