"""Who can be proposed for an honour, and why others are left out."""

from dataclasses import replace
from itertools import permutations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from models.honours.rules.honour_plan import make_honour
from models.honours.rules.honours import (
    Contender,
    HonourObstacle,
    judge_unit,
    judge_units,
    strip_honour_prefix,
)
from tests.criteria.rules.criteria_tables import sample_table


def table():
    return sample_table()


def honour(code="BK_CTUBND", **changes):
    original = next(
        listed_honour for listed_honour in table().honours if listed_honour.code == code
    )
    return replace(original, **changes)


def unit(number, rank=1, grade="HTXSNV", grounds=(), given=""):
    return Contender(number, rank, grade, grounds, given)


def whys(found):
    return {verdict.unit_id: verdict.why for verdict in found}


def test_names_lose_the_words_with_which_tables_begin_them():
    assert (
        strip_honour_prefix("Đề nghị tặng Cờ thi đua của Chính phủ") == "Cờ thi đua của Chính phủ"
    )
    assert strip_honour_prefix("đề nghị tặng thưởng bằng khen") == "Bằng khen"
    assert make_honour("Cờ", english="The provincial Flag").en == "Propose the provincial Flag"
    assert strip_honour_prefix("Propose the Government's Emulation Flag") == (
        "The Government's Emulation Flag")  # fmt: skip
    assert strip_honour_prefix("Giấy khen") == "Giấy khen"


@pytest.mark.parametrize(("contender", "votes", "why"), [
    (unit(1), {1: True}, None),
    (unit(1), {1: False}, HonourObstacle.NOT_PASSED),
    (unit(1), {}, HonourObstacle.NO_BALLOT),
    (unit(1, rank=None), {1: True}, HonourObstacle.UNRANKED),
    (unit(1, grade="HTNV"), {1: True}, HonourObstacle.GRADE),
    (unit(1, grade=""), {1: True}, HonourObstacle.GRADE),
    (unit(1, grade="HTTNV"), {1: True}, None),
])  # fmt: skip
def test_judging_a_unit_gives_the_reason_for_its_exclusion(contender, votes, why):
    assert judge_unit(table(), honour(), contender, votes).why is why


def test_a_ground_is_named():
    bar = next(ground.code for ground in table().ineligibility if ground.effect != "unranked")
    flag = honour("CTD_CP")
    verdict = judge_unit(table(), flag, unit(1, grounds=(bar,)), {1: True})

    assert (verdict.why, verdict.ground) == (HonourObstacle.GROUND, bar)


def test_without_a_vote_the_ranking_gives_the_honour():
    plain = honour(needs_ballot=False)
    assert judge_unit(table(), plain, unit(1, given=plain.code), {}).why is None
    assert judge_unit(table(), plain, unit(1), {}).why is HonourObstacle.LOWER
    assert judge_unit(table(), plain, unit(1), {1: True}).why is None
    assert (
        judge_unit(table(), plain, unit(1, given=plain.code), {1: False}).why
        is HonourObstacle.NOT_PASSED
    )


def test_a_shared_third_place_fills_two_places():
    ranked = [unit(1, 3), unit(2, 3), unit(3, 5)]
    votes = {1: True, 2: True, 3: True}

    assert whys(judge_units(table(), honour(), 2, ranked, votes, ())) == {
        1: None, 2: None, 3: HonourObstacle.QUOTA}  # fmt: skip
    assert whys(judge_units(table(), honour(), 1, ranked, votes, ())) == {
        1: HonourObstacle.TIED, 2: HonourObstacle.TIED, 3: HonourObstacle.QUOTA}  # fmt: skip
    assert whys(judge_units(table(), honour(), 3, ranked, votes, ())) == dict.fromkeys((1, 2, 3))
    assert whys(judge_units(table(), honour(), 2, ranked, votes, {1})) == {
        2: None,
        3: HonourObstacle.QUOTA,
    }


@given(
    ranks=st.lists(st.integers(1, 4), min_size=1, max_size=5),
    quota=st.integers(0, 6),
)
def test_places_never_depend_on_the_order_of_units(ranks, quota):
    units = [unit(number, rank) for number, rank in enumerate(ranks, 1)]
    votes = dict.fromkeys(range(1, len(units) + 1), True)
    first = whys(judge_units(table(), honour(), quota, units, votes, ()))

    for order in list(permutations(units))[:24]:
        assert whys(judge_units(table(), honour(), quota, order, votes, ())) == first
    open_ = [number for number, why in first.items() if why is None]
    assert len(open_) <= quota
    for number in open_:  # nobody is left out who stands equal or higher
        for other, why in first.items():
            if why is not None:
                assert ranks[other - 1] > ranks[number - 1]
