"""Raised hands that the office has entered. What a unit chose itself is never returned."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple

from sqlmodel import Session, col, select

from models.people.access import Actor, Right
from models.people.tables import Person
from models.voting.queries.motion import motion_for, there_now
from models.voting.queries.running import Board, OnRoll, board_of
from models.voting.refusals import NoHands
from models.voting.rules.motion import Option, read_options
from models.voting.rules.turnout import allows_hands
from models.voting.tables import OpenVote, ReviewSession


class Hand(NamedTuple):
    """A unit's raised hand, and the name of who entered it."""

    marks: tuple[str, ...]
    entered_by: str


@dataclass(frozen=True, slots=True)
class ShowOfHands:
    """A named vote as the person who enters hands sees it."""

    board: Board
    options: tuple[Option, ...]
    hands: Mapping[int, Hand]
    """By unit."""
    there: frozenset[int] = frozenset()
    """The units at the meeting."""

    @property
    def listed(self) -> list[OnRoll]:
        """`units`, and those in the room that voted themselves: no row moves under a finger."""
        units = self.units
        return [
            x
            for x in self.board.progress.roll
            if x in units or (x.voted and x.unit_id in self.there)
        ]

    @property
    def units(self) -> list[OnRoll]:
        """The units whose hand can be entered or corrected."""
        missing = self.board.hands_missing
        return [x for x in self.board.progress.roll if x.unit_id in self.hands or x in missing]


def load_show_of_hands(session: Session, me: Actor, motion_id: int, now: datetime) -> ShowOfHands:
    """Load a motion's hands for the head or the secretary. Raises NotOpenYet, NoHands."""
    motion = motion_for(session, me, motion_id, Right.PREPARE)
    board = board_of(session, me, motion_id, now)
    if not allows_hands(motion.form, board.progress.method):
        raise NoHands
    hands = load_hands(session, [motion_id])[motion_id]
    there = there_now(session, session.get_one(ReviewSession, motion.session_id), now)
    return ShowOfHands(board, read_options(motion.options), hands, there)


def load_hands(session: Session, motion_ids: Sequence[int]) -> dict[int, dict[int, Hand]]:
    """Map each motion to its hands by unit."""
    query = (
        select(OpenVote.motion_id, OpenVote.unit_id, col(OpenVote.marks), Person.name)
        .join(Person, col(Person.id) == OpenVote.person_id)
        .where(col(OpenVote.motion_id).in_(motion_ids), col(OpenVote.hand).is_not(None))
        .order_by(col(OpenVote.unit_id))
    )
    found = defaultdict[int, dict[int, Hand]](dict)
    for motion_id, unit_id, marks, name in session.exec(query):
        found[motion_id][unit_id] = Hand(tuple(marks), name)
    return found
