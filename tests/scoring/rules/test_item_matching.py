"""Items of two criteria tables are matched by their words, and answers keep their meaning."""

import unicodedata
from dataclasses import replace
from decimal import Decimal
from random import Random

import pytest

from models.criteria.rules.answers import Answer
from models.criteria.rules.item_matching import carry_answer, find_rewordings, match_items
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.table import Group
from tests.criteria.rules.criteria_tables import sample_table

SAMPLE = sample_table()
LONG = "Sáng kiến được công nhận cấp tỉnh"


def make_table(**parts):
    """A table of these headings, each with items of these names, coded A1, A2 and so on."""

    def make_part(heading, names):
        items = (
            replace(SAMPLE.items[0], code=f"{heading}{n}", label=f"{heading}{n}", name_vi=name)
            for n, name in enumerate(names, 1)
        )
        return Group(heading, heading, "", Decimal(0), tuple(items), label=heading)

    sections = tuple(make_part(*part) for part in parts.items())
    return replace(SAMPLE, sections=sections, bonus=None, deductions=None)


@pytest.mark.parametrize(
    ("old", "new", "matches"),
    [
        ({"A": [LONG]}, {"B": [unicodedata.normalize("NFD", f"- {LONG.upper()}.")]}, {"A1": "B1"}),
        ({"A": [LONG]}, {"A": [LONG.replace("tỉnh", "xã")]}, {}),
        ({"A": ["Đạt > 90%"]}, {"A": ["Đạt < 90%"]}, {}),
        ({"A": ["Đúng hạn"]}, {"B": ["Đúng hạn"]}, {}),
        ({"A": [LONG], "B": [LONG]}, {"B": ["Khác", LONG], "C": [LONG]}, {"B1": "B2"}),
    ],
)
def test_items_match_by_their_words_and_headings(old, new, matches):
    assert match_items(make_table(**old), make_table(**new)) == matches


def test_a_bonus_never_matches_a_deduction():
    table = replace(SAMPLE, sections=())
    assert not match_items(table, replace(table, bonus=table.deductions, deductions=table.bonus))


def test_matches_are_one_to_one_and_a_table_matches_itself():
    rng = Random(1)  # noqa: S311 - the same tables each time
    names = [LONG, f"{LONG} mới", "Đúng hạn", "Khác"]
    for _ in range(200):
        old, new = (
            make_table(**{part: rng.choices(names, k=3) for part in rng.sample("ABC", 2)})
            for _ in range(2)
        )
        matches = match_items(old, new)
        assert len(set(matches.values())) == len(matches)
        assert all(old.get_item(a).name_vi == new.get_item(b).name_vi for a, b in matches.items())
        assert match_items(old, old) == {code: code for code in old.codes}


def test_a_level_is_kept_by_its_words():
    old = SAMPLE.get_item("I.2.1")
    new = replace(old, tiers=old.tiers[1:])
    assert carry_answer(old, new, Answer(tier=2), None) == Answer(tier=1)
    assert carry_answer(old, new, Answer(tier=1), None) is None


def test_a_violation_is_kept_by_its_words():
    old = SAMPLE.get_item("I.2.3")
    first, second = old.counted[:2]
    new = replace(old, violations=(replace(second, code=first.code),))
    assert carry_answer(old, new, Answer(counts={second.code: 2}), None).counts == {first.code: 2}
    assert carry_answer(old, new, Answer(counts={first.code: 2}), None) is None


def test_a_result_outlives_another_maximum_but_given_points_do_not():
    measured, answer = SAMPLE.get_item("I.1.1"), Answer(Decimal(8))
    given = replace(measured, kind=RuleKind.POINTS)
    assert carry_answer(measured, replace(measured, max=Decimal(20)), answer, None) == answer
    assert carry_answer(given, replace(given, max=Decimal(20)), answer, None) is None
    assert carry_answer(measured, given, answer, None) is None
    assert carry_answer(measured, replace(measured, unit="tỷ đồng"), answer, None) is None


@pytest.mark.slow
def test_of_two_rewordings_only_the_closer_is_paired():
    one = make_table(A=[LONG])
    two = make_table(A=[LONG.replace("tỉnh", "xã"), f"{LONG} trong năm"])

    assert find_rewordings(one, two, {}) == [("A1", "A2")]
    assert find_rewordings(two, one, {}) == [("A2", "A1")]
