"""The one further round of a choice that its first round has not decided.

Under the default majority the most votes win that round. A majority that the cluster or the chair
has set holds in it too, so the choice may end without a winner.
"""

from dataclasses import replace
from fractions import Fraction

from models.criteria.rules.settings import BallotRules
from models.voting.rules.motion import (
    DEFAULT_PRESET,
    PLURALITY,
    PRESETS,
    Base,
    MotionTerms,
    Op,
    TieStep,
)
from models.voting.rules.tally import SECOND_ROUND, Count

_HALF = Fraction(1, 2)


def has_default_majority(terms: MotionTerms) -> bool:
    """Say whether a vote needs more than half of all units only because nobody has set a rule."""
    is_half = terms.thresholds == (PRESETS[DEFAULT_PRESET].threshold,)
    return is_half and terms.preset == DEFAULT_PRESET and not (terms.source or terms.min_yes)


def count_by_those_present(terms: MotionTerms) -> MotionTerms:
    """Return the terms whose majority is one of the units that are present."""
    thresholds = tuple(replace(threshold, base=Base.PRESENT) for threshold in terms.thresholds)
    return replace(terms, thresholds=thresholds, preset="")


def calls_for_round(count: Count) -> bool:
    """Say whether a count leaves seats to another vote, and not to a lot."""
    return count.further in (TieStep.RUN_OFF, SECOND_ROUND)


def derive_next_terms(
    terms: MotionTerms, count: Count, ballot: BallotRules | None = None
) -> MotionTerms:
    """Return the terms of the round that a count calls for, under the cluster's `ballot` rules.

    That round is itself the run-off. A sole candidate is approved or not, which takes a majority.
    """
    # Up to version 0.9.1, a vote's terms showed a set majority only if they could cite it.
    if ballot and ballot.is_majority_set and not ballot.citable and has_default_majority(terms):
        terms = replace(terms, preset="")

    steps = terms.ties
    if count.further == TieStep.RUN_OFF:
        steps = steps[steps.index(TieStep.RUN_OFF) :]
    ties = tuple(step for step in steps if step is not TieStep.RUN_OFF)

    next_terms = replace(terms, seats=count.seats_left, ties=ties)
    if has_default_majority(terms) and len(count.candidates) > 1:
        return replace(next_terms, thresholds=(), preset=PLURALITY)
    return next_terms


def is_last_round(terms: MotionTerms, round_number: int) -> bool:
    """Say whether no round can follow a vote.

    Up to version 0.9.1 a further round kept the default majority, so one more follows it.
    """
    return round_number > 1 and not has_default_majority(terms)


def drop_further_round(count: Count) -> Count:
    """Return a last round's count, in which the seats that nobody has won stay empty."""
    return replace(count, further="", candidates=()) if calls_for_round(count) else count


def can_winners_tie(terms: MotionTerms) -> bool:
    """Say whether more options than seats can reach the majority, so that a tie step applies."""
    if terms.seats > 1:
        return True
    for threshold in terms.thresholds:
        share = Fraction(threshold.num, threshold.den)
        if share > _HALF or (share == _HALF and threshold.op is Op.MORE_THAN):
            return False
    return True
