"""How a meeting votes: by hands, on phones or on paper, and which form each gives a motion."""

from enum import StrEnum

from models.criteria.rules.settings import BallotRules
from models.voting.rules.motion import Method, MotionKind, VotingForm, get_default_voting_form


class Manner(StrEnum):
    """The chair's answer to "hands, phones or paper?"."""

    HANDS = "hands"
    PHONES = "phones"
    PAPER = "paper"


_NOT_COUNTABLE = frozenset({MotionKind.RANKING, MotionKind.QUESTION})
"""Kinds that neither raised hands nor tellers' sums can decide."""
_ABOUT_UNITS = frozenset({MotionKind.HONOUR, MotionKind.CHOICE, MotionKind.HEAD, MotionKind.DEPUTY})


def list_manners(kind: MotionKind, ballot: BallotRules) -> tuple[Manner, ...]:
    """List the manners that a kind of motion and the cluster's own rules allow."""
    if kind in _NOT_COUNTABLE:
        return (Manner.PHONES,)
    if ballot.is_form_binding and kind in _ABOUT_UNITS:
        return (Manner.PHONES, Manner.PAPER) if ballot.secret else (Manner.HANDS, Manner.PHONES)
    return tuple(Manner)


def choose_form(manner: Manner, kind: MotionKind, ballot: BallotRules) -> VotingForm:
    """Return a motion's form in this manner, or its usual form where the manner is not allowed."""
    if manner is Manner.PHONES or manner not in list_manners(kind, ballot):
        return get_default_voting_form(kind, ballot)
    return VotingForm.OPEN if manner is Manner.HANDS else VotingForm.PAPER


def fit_form(form: VotingForm, kind: MotionKind, *, is_paper_only: bool) -> VotingForm:
    """Return the form in which a vote is held. `is_paper_only`: a voter can cast no secret ballot.

    What tellers cannot count keeps its form, and cannot be opened.
    """
    moves = is_paper_only and form is VotingForm.SECRET and kind not in _NOT_COUNTABLE
    return VotingForm.PAPER if moves else form


def find_manner(form: VotingForm, preferred: Manner) -> Manner:
    """Return the manner that a form stands for. A named vote is held by hands or on phones."""
    if form is VotingForm.OPEN:
        return Manner.PHONES if preferred is Manner.PHONES else Manner.HANDS
    return Manner.PAPER if form is VotingForm.PAPER else Manner.PHONES


def allows_hands(form: VotingForm, method: Method) -> bool:
    """Say whether units can vote on such a motion by raising a hand."""
    return form is VotingForm.OPEN and method in (Method.APPROVE, Method.CHOOSE)
