"""Each run plays a few of the newcomers' seeds, and a failure can be played again."""

from argparse import ArgumentTypeError

import pytest

from tests.newcomer.mishaps import MOMENTS, Kind
from tests.newcomer.plan import MANNERS, draw_plan
from tests.newcomer.seeds import ALL_SEEDS, choose_seeds, parse_seeds


def test_a_commit_gets_four_seeds_and_five_commits_get_all():
    assert choose_seeds("de40ff31") == [0, 1, 2, 3]
    assert choose_seeds("13") == [16, 17, 18, 19]
    assert [seed for commit in "01234" for seed in choose_seeds(commit)] == parse_seeds("all")


@pytest.mark.parametrize("commit", "01234")
def test_the_seeds_of_a_run_have_every_way_of_voting(commit):
    assert {draw_plan(seed).manner for seed in choose_seeds(commit)} == set(MANNERS)


def test_the_twenty_seeds_make_every_mistake_at_each_of_its_moments():
    plans = [draw_plan(seed) for seed in ALL_SEEDS]

    assert {len(plan.mishaps) for plan in plans} == {2, 3}
    assert {(mishap.kind, mishap.moment) for plan in plans for mishap in plan.mishaps} == {
        (kind, moment) for kind in Kind for moment in MOMENTS[kind]
    }


def test_seeds_are_named_by_their_numbers():
    assert parse_seeds("3,17") == [3, 17]
    assert parse_seeds("3-5") == [3, 4, 5]
    with pytest.raises(ArgumentTypeError, match="numbers with commas"):
        parse_seeds("7-3")
