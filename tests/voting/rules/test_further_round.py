"""A choice has one further round, whose terms follow from the first."""

from dataclasses import replace

import pytest

from handlers.toolkit.i18n import translator
from handlers.voting.wording.round_words import describe_tie_rules
from models.criteria.rules.settings import read_ballot
from models.voting.rules.further_round import (
    derive_next_terms,
    drop_further_round,
    has_default_majority,
    is_last_round,
)
from models.voting.rules.motion import (
    USUAL_BALLOT,
    Method,
    MotionKind,
    Option,
    TieStep,
    VotingForm,
    build_usual_terms,
)
from models.voting.rules.motion_edits import MotionContent, MotionPart, edit_content
from models.voting.rules.tally import count_ballots

DEFAULT = build_usual_terms(MotionKind.HEAD, USUAL_BALLOT, "Bảng tiêu chí thi đua năm 2026")
STATED_HALF = build_usual_terms(
    MotionKind.HEAD, read_ballot({"pass": {"min_share": "0.5"}}), "Bảng tiêu chí thi đua năm 2026"
)
INHERITED_HALF = build_usual_terms(
    MotionKind.HEAD,
    read_ballot({"pass": {"min_share": "0.5"}}, from_file=False),
    "Bảng tiêu chí thi đua năm 2026",
)


def count(terms, votes):
    options = [Option(key) for key in votes]
    ballots = [(key,) for key, number in votes.items() for _ in range(number)]
    ballots += [()] * (8 - len(ballots))
    return count_ballots(Method.CHOOSE, options, terms, ballots, 8, 8)


def play(terms, first, second):
    next_terms = derive_next_terms(terms, count(terms, first))
    assert is_last_round(next_terms, 2)
    return drop_further_round(count(next_terms, second))


def edit(*changes):
    content = MotionContent(MotionKind.HEAD, VotingForm.OPEN, "Bầu", (), DEFAULT)
    for part, value in changes:
        content = edit_content(content, part, value)
    return content.terms


@pytest.mark.parametrize(
    ("merits", "second", "elected", "further"),
    [
        ({}, {"a": 4, "b": 3}, ("a",), ""),
        ({"a": ("95",), "b": ("97",)}, {"a": 4, "b": 4}, ("b",), ""),
        ({"a": ("97",), "b": ("97",)}, {"a": 4, "b": 4}, (), "lot"),
        ({}, {"a": 0, "b": 0}, (), ""),
    ],
)
def test_by_default_the_most_votes_win_and_then_the_declared_steps(
    merits, second, elected, further
):
    result = play(replace(DEFAULT, merits=merits), {"a": 4, "b": 4}, second)

    assert (result.elected, result.further) == (elected, further)


@pytest.mark.parametrize(
    "terms",
    [
        STATED_HALF,
        INHERITED_HALF,
        edit((MotionPart.SHARE, "quá bán")),
        edit((MotionPart.PRESET, "70"), (MotionPart.PRESET, "more_than_half")),
        edit((MotionPart.LEAST, "5")),
        edit((MotionPart.SOURCE, "Quy chế của Cụm")),
    ],
)
def test_a_majority_that_was_set_holds_and_may_leave_no_winner(terms):
    undecided = play(terms, {"a": 4, "b": 4}, {"a": 4, "b": 3})
    decided = play(terms, {"a": 4, "b": 4}, {"a": 5, "b": 3})

    assert not has_default_majority(terms)
    assert (undecided.elected, undecided.further, undecided.seats_left) == ((), "", 1)
    assert decided.elected == ("a",)


def test_a_run_off_is_held_once_even_if_no_step_follows_it():
    terms = edit((MotionPart.SHARE, "40%"), (MotionPart.TIES, TieStep.RUN_OFF))

    result = play(terms, {"a": 4, "b": 4}, {"a": 4, "b": 4})

    assert (result.elected, result.tied, result.further) == ((), ("a", "b"), "")


def test_a_sole_candidate_still_needs_the_majority():
    terms = derive_next_terms(DEFAULT, count(DEFAULT, {"a": 3, "b": 0}))

    assert terms.thresholds == DEFAULT.thresholds


def test_a_round_that_an_earlier_version_opened_is_followed_by_a_last_one():
    assert not is_last_round(DEFAULT, 2)


def test_the_rules_promise_only_steps_that_can_apply():
    t = translator("en")

    assert describe_tie_rules(Method.CHOOSE, DEFAULT, 1, t).splitlines() == [
        "Without a majority there is one more round, which the most votes win.",
        "In a tie: 1) Points in the agreed score table; 2) Drawing lots in public",
    ]
    assert describe_tie_rules(Method.CHOOSE, STATED_HALF, 1, t).splitlines() == [
        "Without a majority there is one more round. If nobody reaches it then, nobody is chosen."
    ]
