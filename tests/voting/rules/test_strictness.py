"""Which voting rules let fewer units decide than others do."""

from dataclasses import replace
from random import Random

import pytest

from models.voting.rules.motion import Base, MotionTerms, Op, QuorumOn, Threshold
from models.voting.rules.strictness import is_weaker, tighten_terms


def make_terms(percent, base=Base.ENTITLED, **others):
    return MotionTerms((Threshold(Op.AT_LEAST, percent, 100, base),), **others)


@pytest.mark.parametrize(
    ("terms", "is_below"),
    [
        (make_terms(70), False),
        (make_terms(66), False),  # six of eight as well
        (make_terms(60), True),
        (make_terms(10, min_yes=6), False),
        (make_terms(90, quorum=(1, 2)), True),
        (make_terms(70, Base.CAST), True),
        (make_terms(100, Base.CAST), False),
        (make_terms(100, Base.CAST, quorum_on=QuorumOn.PRESENCE), True),
        (make_terms(100, Base.YES_NO), True),
    ],
)
def test_rules_are_compared_by_the_units_that_they_need(terms, is_below):
    assert is_weaker(terms, make_terms(70), 8) is is_below


def test_tightened_terms_are_never_weaker_and_keep_their_seats():
    rng = Random(1)  # noqa: S311 - a repeatable test

    def draw_terms():
        quorum = {"quorum": (rng.randint(1, 6), 6), "quorum_on": rng.choice([*QuorumOn])}
        return make_terms(rng.randint(1, 100), rng.choice([*Base]), **quorum)

    for _ in range(300):
        rule, entitled = draw_terms(), rng.randint(5, 30)
        terms = tighten_terms(replace(draw_terms(), seats=2), rule, entitled)
        assert (is_weaker(terms, rule, entitled), terms.seats) == (False, 2)
