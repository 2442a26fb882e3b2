"""One sentence gives a vote's majority, and its quorum where that asks for more."""

from dataclasses import replace

import pytest

from handlers.toolkit.i18n import translator
from handlers.voting.wording.majority_words import describe_passing
from models.voting.rules.motion import Base, Method, MotionTerms, Op, QuorumOn, Threshold

HALF = MotionTerms((Threshold(Op.MORE_THAN, 1, 2, Base.ENTITLED),))
HALF_OF_CAST = MotionTerms((Threshold(Op.MORE_THAN, 1, 2, Base.CAST),))


@pytest.mark.parametrize(
    ("method", "terms", "units", "sentence"),
    [
        (Method.RANK, HALF, 6, "All options are ranked. At least 4 of 6 units must vote."),
        (Method.APPROVE, HALF, 6, "It passes if 4 of 6 units agree."),
        (Method.APPROVE, HALF, 8, "It passes if at least 6 of 8 units vote and 5 agree."),
        (Method.APPROVE, replace(HALF, min_yes=7), 8, "It passes if 7 of 8 units agree."),
        (
            Method.APPROVE,
            replace(HALF, quorum_on=QuorumOn.PRESENCE),
            8,
            "It passes if 5 of 8 units agree. At least 6 of 8 units must be present.",
        ),
        (
            Method.APPROVE,
            HALF_OF_CAST,
            6,
            "It needs more than 1/2 of the ballots collected. At least 4 of 6 units must vote.",
        ),
        (
            Method.CHOOSE,
            HALF,
            30,
            "One option is chosen; it needs 16 of 30 votes. At least 20 of 30 units must vote.",
        ),
    ],
)
def test_what_it_takes_to_pass(method, terms, units, sentence):
    assert describe_passing(method, terms, units, translator("en")) == sentence
