"""A part of a table by itself: the items that codes name, and the points that they have anyway."""

from hypothesis import given
from hypothesis import strategies as st

from models.criteria.rules.parts import (
    collect_item_codes,
    map_outside_bodies_to_codes,
    select_items,
)
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.validation import check_table
from tests.criteria.rules.criteria_tables import sample_document, sample_table

TABLE = sample_table()
ANSWERS = {item.code: item.rule.make_best_answer(item, None) for item in TABLE.items[::2]}


def test_a_code_names_all_below_it():
    assert collect_item_codes(TABLE, ["II.1", "III.2.1"]) == {
        "II.1.1",
        "II.1.2",
        "II.1.3",
        "III.2.1",
    }
    assert collect_item_codes(TABLE, [part.code for part in TABLE.parts]) == set(TABLE.codes)
    assert collect_item_codes(TABLE, ["IX", ""]) == frozenset()


@given(st.sets(st.sampled_from(TABLE.codes), min_size=1))
def test_items_by_themselves_have_the_points_that_they_have_in_the_whole(codes):
    whole, part = sum_sheet(TABLE, ANSWERS), sum_sheet(select_items(TABLE, codes), ANSWERS)

    assert part.workings == {code: whole.workings[code] for code in codes}
    assert part.base == sum(
        whole.workings[item.code].points or 0
        for section in TABLE.sections
        for item in section.items
        if item.code in codes
    )
    assert part.rescaled_base == part.base


def test_a_table_may_name_who_scores_a_part_and_the_nearest_name_counts():
    data = sample_document()
    first, second = data["sections"][:2]
    second["scored_by"] = data["bonus"]["items"][0]["scored_by"] = "Sở  Tài chính"
    second["children"][0]["scored_by"] = "Công an tỉnh"

    assert check_table(data) == []
    assert map_outside_bodies_to_codes(data) == {
        "Công an tỉnh": ["II.1"],
        "Sở Tài chính": ["II.2", "II.3", data["bonus"]["items"][0]["code"]],
    }
    assert map_outside_bodies_to_codes(sample_document()) == {}
    assert "scored_by" not in first
