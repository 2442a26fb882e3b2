"""How a meeting votes: by hands, on phones or on paper, and which form each gives a motion."""

from collections.abc import Collection
from enum import StrEnum

from models.criteria.rules.settings import BallotRules
from models.voting.rules.motion import Method, MotionKind, VotingForm, get_default_voting_form


class Manner(StrEnum):
    """The chair's answer to "hands, phones or paper?"."""

    HANDS = "hands"
    PHONES = "phones"
    PAPER = "paper"
    NAMED = "named"
    """On phones and by name, also where `PHONES` would be a secret ballot."""


_NOT_COUNTABLE = frozenset({MotionKind.RANKING, MotionKind.QUESTION})
"""Kinds that neither raised hands nor tellers' sums can decide."""
_ABOUT_UNITS = frozenset({MotionKind.HONOUR, MotionKind.CHOICE, MotionKind.HEAD, MotionKind.DEPUTY})


def list_manners(kind: MotionKind, ballot: BallotRules) -> tuple[Manner, ...]:
    """List the manners that a kind of motion and the cluster's own rules allow."""
    if kind in _NOT_COUNTABLE:
        return (Manner.PHONES,)
    if ballot.is_form_binding and kind in _ABOUT_UNITS:
        return (Manner.PHONES, Manner.PAPER) if ballot.secret else (Manner.HANDS, Manner.PHONES)
    if get_default_voting_form(kind, ballot) is VotingForm.SECRET:
        return tuple(Manner)
    return (Manner.HANDS, Manner.PHONES, Manner.PAPER)


def choose_form(manner: Manner, kind: MotionKind, ballot: BallotRules) -> VotingForm:
    """Return a motion's form in this manner, or its usual form where the manner is not allowed."""
    if manner is Manner.PHONES or manner not in list_manners(kind, ballot):
        return get_default_voting_form(kind, ballot)
    return VotingForm.PAPER if manner is Manner.PAPER else VotingForm.OPEN


def fit_form(form: VotingForm, kind: MotionKind, *, is_paper_only: bool) -> VotingForm:
    """Return the form in which a vote is held. `is_paper_only`: a voter can cast no secret ballot.

    What tellers cannot count keeps its form, and cannot be opened.
    """
    moves = is_paper_only and form is VotingForm.SECRET and kind not in _NOT_COUNTABLE
    return VotingForm.PAPER if moves else form


def list_possible_manners(
    kinds: Collection[MotionKind], ballot: BallotRules, *, is_paper_only: bool
) -> list[Manner]:
    """List the manners in which motions of these kinds can be held together.

    `is_paper_only`: some voter can cast no secret ballot.
    """
    possible = []
    for manner in Manner:
        is_allowed = all(manner in list_manners(kind, ballot) for kind in kinds)
        is_secret = any(choose_form(manner, kind, ballot) is VotingForm.SECRET for kind in kinds)
        if is_allowed and not (is_secret and is_paper_only):
            possible.append(manner)
    return possible


def find_offered_manner(form: VotingForm, preferred: Manner, offered: Collection[Manner]) -> Manner:
    """Return the manner that a form stands for, as a choice among these calls it."""
    manner = find_manner(form, preferred)
    if form is not VotingForm.OPEN or manner is Manner.HANDS:
        return manner
    return Manner.NAMED if Manner.NAMED in offered else Manner.PHONES


def find_manner(form: VotingForm, preferred: Manner) -> Manner:
    """Return the manner that a form stands for. A named vote is held by hands or on phones."""
    if form is VotingForm.OPEN:
        return preferred if preferred in (Manner.PHONES, Manner.NAMED) else Manner.HANDS
    return Manner.PAPER if form is VotingForm.PAPER else Manner.PHONES


def allows_hands(form: VotingForm, method: Method) -> bool:
    """Say whether units can vote on such a motion by raising a hand."""
    return form is VotingForm.OPEN and method in (Method.APPROVE, Method.CHOOSE)
