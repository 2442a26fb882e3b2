"""A waiting request agrees with today's comparison as long as the effect is the same."""

import pytest

from models.voting.rules.differences import have_same_effect
from tests.voting.sessions import USUAL

RELEASED = [
    {
        "kind": "term",
        "motion": 1,
        "office": "head",
        "unit": 2,
        "days": ["2027-01-01", "2027-01-01"],
        "rivals": [3],
        "leaves": True,
    },
    {"kind": "honour", "state": "withdrawn", "unit": 2, "vi": "Cờ thi đua", "en": "Flag"},
    {
        "kind": "criteria",
        "year": 2026,
        "stamp": "a1",
        "changed": ["I.1"],
        "is_voted": True,
        "is_rejected": True,
        "terms": USUAL.serialize(),
        "rule": USUAL.serialize(),
        "entitled": 8,
    },
    {"kind": "period", "period": 1, "version": 2},
    {"kind": "table", "is_rejected": True, "period": 1, "version": 2},
    {
        "kind": "ranking",
        "is_approved": True,
        "period": 1,
        "version": 2,
        "is_favoured": True,
        "voted": ["I.1"],
        "totals": [[2, "90", "91"]],
        "ranks": [[2, 2, 1]],
        "grounds": [[2, "K.1", True]],
    },
]
"""Each kind of difference, with all keys that 0.7.0 stored."""


def test_order_and_new_descriptions_do_not_matter():
    today = [{**difference, "note": "new"} for difference in reversed(RELEASED)]

    assert have_same_effect(today, RELEASED)


def test_voting_terms_are_compared_as_they_are_read():
    criteria = RELEASED[2]

    assert have_same_effect([criteria | {"terms": USUAL.serialize() | {"note": 1}}], [criteria])
    assert not have_same_effect(
        [criteria | {"terms": USUAL.serialize() | {"quorum": [1, 9]}}], [criteria]
    )


@pytest.mark.parametrize("difference", RELEASED, ids=lambda difference: difference["kind"])
def test_no_part_of_the_effect_may_be_added_to_what_was_agreed(difference):
    keys = difference.keys() - {"kind"}
    binding = {
        key for key in keys if not have_same_effect([difference], [difference | {key: None}])
    }

    assert binding == keys - {"en"}


def test_one_difference_more_or_less_is_another_change():
    assert not have_same_effect([*RELEASED, RELEASED[0]], RELEASED)
    assert not have_same_effect(RELEASED[1:], RELEASED)
