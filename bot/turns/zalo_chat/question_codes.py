"""Codes such as `P2`: the letter names a question that the bot has put, the number its answer.

A code outlives its message, so it is understood whatever is on screen.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import chain, count, product
from typing import NamedTuple

from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people.queries.zalo_consent import find_link
from models.shared.channel_status import Receiving, load_proof
from models.shared.restores import CODES_RESERVED_FOR, find_last_restore
from models.voting.queries.running.asked_votes import list_asked_votes

BALLOT_LETTERS, OTHER_LETTERS = "PQRSVLM", "NGH"
"""The letters of the codes of ballots, and of other questions.

There is no vowel and no D, which the VNI keyboard would join with the digit, and no T, because T2
means Monday.
"""
_PREFIX_LETTERS = "BFGHJKLMNPQRSTXZ"
_PREFIXES = tuple(map("".join, product(_PREFIX_LETTERS, repeat=3)))
_SLOT_SECONDS = 180
"""A restore's time, in slots of this length, chooses its prefix. Prefixes recur after 8.5 days."""
_BALLOT = re.compile(r"ballot\.(?!list)\w+:(?P<motion>[0-9]+):(?P<unit>[0-9]+)")
_CODE = re.compile(
    r"(?<![^\W0-9])(?P<letter>[A-Z]+)[ .]?(?P<number>[0-9]{1,2})(?![0-9/:]|[.,][0-9])",
    re.IGNORECASE,
)


@dataclass(frozen=True, slots=True, repr=False)
class Code:
    """A code that was found in a message."""

    text: str
    """The code as it was typed, such as “p 2”."""
    letter: str
    number: int
    start: int
    end: int


class UnitVote(NamedTuple):
    """A unit's vote on a motion."""

    motion_id: int
    unit_id: int


@dataclass(frozen=True, slots=True)
class Question:
    """A question that has a code for each answer."""

    answers: Sequence[str]
    """The routes of the answers' buttons, in the order of their numbers."""
    answered_at: int = 0
    """When the last code that was taken was written, in milliseconds of Zalo's clock."""
    ended_at: float = 0

    @property
    def vote(self) -> UnitVote | None:
        """The motion and the unit, if the question is a ballot."""
        return read_vote(self.answers[0])


def read_vote(route: str) -> UnitVote | None:
    """Return the motion and the unit of a route that belongs to a unit's ballot; else None."""
    match = _BALLOT.match(route)
    return UnitVote(int(match["motion"]), int(match["unit"])) if match else None


def is_polled_ballot(turn: Turn, screen: Screen) -> bool:
    """Say whether a screen holds a ballot whose code would reach us by polling."""
    if not any(read_vote(button.to) for button in screen.buttons):
        return False
    link = find_link(turn.session, turn.chat_id)
    return link is not None and load_proof(turn.session, link.kind).receiving == Receiving.POLLING


def is_code(key: str) -> bool:
    """Say whether an option's key is a code rather than a letter, a figure or a word."""
    return key[:1].isalpha() and key[-1:].isdecimal()


def find_codes(text: str, questions: Mapping[str, Question]) -> list[Code]:
    """Find the codes of these questions in a text."""
    codes = (
        Code(match.group(), match["letter"].upper(), int(match["number"]), *match.span())
        for match in _CODE.finditer(text)
    )
    return [code for code in codes if code.letter in questions]


def choose_code_prefix(turn: Turn, screen: Screen) -> str:
    """Return the letters that go before the codes of a new question; usually there are none.

    After a backup is restored, people may hold codes of questions that the database has forgotten.
    So for a while new codes get a prefix. It follows from the time of the restore, since a counter
    would be lost by the next restore.
    """
    restored_at = find_last_restore(turn.session) if screen.buttons else None
    if restored_at is None or turn.now >= restored_at + CODES_RESERVED_FOR:
        return ""

    slot, second = divmod(int(restored_at.timestamp()), _SLOT_SECONDS)
    prefix = _PREFIXES[slot % len(_PREFIXES)]
    if turn.now.timestamp() // _SLOT_SECONDS > slot:
        return prefix
    # Another restore may still follow in this slot, and lose the question.
    return prefix + _PREFIX_LETTERS[second * len(_PREFIX_LETTERS) // _SLOT_SECONDS]


def choose_code_letter(
    answers: Sequence[str], questions: Mapping[str, Question], prefix: str
) -> str:
    """Return the letter that a question's codes already have, or else a free one.

    A ballot's letter follows from its motion, so that neighbours in the hall read the same codes.
    """
    for letter, question in questions.items():
        if question.answers == answers:
            return letter
    vote = read_vote(answers[0])
    pool = BALLOT_LETTERS if vote else OTHER_LETTERS
    start = (vote.motion_id - 1) % len(pool) if vote else 0
    longer = ("".join(x) for length in count(2) for x in product(pool, repeat=length))
    letters = (prefix + letter for letter in chain(pool[start:], pool[:start], longer))
    return next(letter for letter in letters if letter not in questions)


def release_codes(turn: Turn, questions: Mapping[str, Question]) -> dict[str, Question]:
    """Return the questions whose codes stay reserved, noting when each has ended.

    A running vote always stays. Any other question is dropped after `CODES_RESERVED_FOR`, which
    frees its letter.
    """
    is_voting = turn.is_seated and any(x.vote and not x.ended_at for x in questions.values())
    running = list_asked_votes(turn.session, turn.me, turn.now) if is_voting else []
    kept = {}
    for letter, question in questions.items():
        ended_at = question.ended_at or turn.now.timestamp()
        if question.vote and question.vote.motion_id in running:
            kept[letter] = question
        elif ended_at > (turn.now - CODES_RESERVED_FOR).timestamp():
            kept[letter] = replace(question, ended_at=ended_at)
    return kept
