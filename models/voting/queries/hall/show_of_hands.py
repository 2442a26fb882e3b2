"""Raised hands that the office has entered. What a unit chose itself is never returned."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple

from sqlmodel import Session, col, select

from models.people.access import Actor, Right, list_own_unit_ids
from models.people.tables import Person
from models.shared.audit import Audit
from models.shared.shared_reads import mark_common_fact
from models.voting.queries.motion import list_units_present_now, load_motion
from models.voting.queries.running.open_votes import OnRoll, VoteBoard, load_vote_board
from models.voting.refusals import NoHands
from models.voting.rules.motion import (
    ABSTAIN,
    NO,
    YES,
    Method,
    Option,
    choose_method,
    read_options,
    read_terms,
)
from models.voting.rules.voting_method import allows_hands
from models.voting.tables import (
    IS_ENTERED,
    OWN_HAND,
    HandCheck,
    HandDispute,
    Motion,
    MotionState,
    OpenVote,
    ReviewSession,
)

WITNESSED = "hands-witnessed"
"""The verb of the audit log, which holds when a witness confirmed a list."""


class Hand(NamedTuple):
    """A unit's raised hand, and the name of who entered it."""

    marks: tuple[str, ...]
    entered_by: str


@dataclass(frozen=True, slots=True)
class ShowOfHands:
    """A named vote as the person who enters hands sees it."""

    board: VoteBoard
    options: tuple[Option, ...]
    hands: Mapping[int, Hand]
    """The entered hands, by unit id."""
    there: frozenset[int]
    """The units at the meeting."""
    meeting_id: int | None

    @property
    def listed(self) -> list[OnRoll]:
        """`units` plus the present units that voted themselves, so that no row shifts."""
        units = set(self.units)
        return [
            x
            for x in self.board.progress.roll
            if x in units or (x.voted and x.unit_id in self.there)
        ]

    @property
    def units(self) -> list[OnRoll]:
        """The units whose hand can be entered or corrected."""
        missing = set(self.board.hands_missing)
        return [x for x in self.board.progress.roll if x.unit_id in self.hands or x in missing]


def load_show_of_hands(session: Session, me: Actor, motion_id: int, now: datetime) -> ShowOfHands:
    """Load a motion's hands for the head or the secretary. Raises NotOpenYet, NoHands."""
    motion = load_motion(session, me, motion_id, Right.PREPARE)
    board = load_vote_board(session, me, motion_id, now)
    if not allows_hands(motion.form, board.progress.method):
        raise NoHands
    hands = load_hands(session, [motion_id])[motion_id]
    agenda = session.get_one(ReviewSession, motion.session_id)
    there = list_units_present_now(session, agenda, now)
    return ShowOfHands(board, read_options(motion.options), hands, there, agenda.meeting_id)


@mark_common_fact
def load_hands(session: Session, motion_ids: Sequence[int]) -> dict[int, dict[int, Hand]]:
    """Map each motion to its hands by unit."""
    query = (
        select(OpenVote.motion_id, OpenVote.unit_id, col(OpenVote.marks), Person.name)
        .join(Person, col(Person.id) == OpenVote.person_id)
        .where(col(OpenVote.motion_id).in_(motion_ids), col(OpenVote.hand).is_not(None))
        .order_by(col(OpenVote.unit_id))
    )
    hands = defaultdict[int, dict[int, Hand]](dict)
    for motion_id, unit_id, marks, name in session.exec(query):
        hands[motion_id][unit_id] = Hand(tuple(marks), name)
    return hands


def load_written_units(session: Session, motion_ids: Sequence[int]) -> dict[int, list[int]]:
    """Map each motion to the units whose written opinion was entered."""
    units = defaultdict[int, list[int]](list)
    query = select(OpenVote.motion_id, OpenVote.unit_id).where(
        col(OpenVote.motion_id).in_(motion_ids), OpenVote.written != ""
    )
    for motion_id, unit_id in sorted(session.exec(query)) if motion_ids else ():
        units[motion_id].append(unit_id)
    return units


@dataclass(slots=True)
class CheckedHands:
    """Who confirmed and who disputed the hands of a counted vote, by unit id."""

    witness: int | None = None
    is_unwitnessed: bool = False
    objections: list[int] = field(default_factory=list)
    disputes: list[int] = field(default_factory=list)
    real_answers: dict[int, str] = field(default_factory=dict)
    """What the disputing units say that they voted for."""
    is_provisional: bool = False


def load_hand_checks(session: Session, motion_ids: Sequence[int]) -> dict[int, CheckedHands]:
    """Map each counted motion to how its hands were checked."""
    checked = defaultdict[int, CheckedHands](CheckedHands)
    if not motion_ids:
        return checked
    for check in session.exec(select(HandCheck).where(col(HandCheck.motion_id).in_(motion_ids))):
        witness = check.witness_unit_id
        checked[check.motion_id] = CheckedHands(
            witness=witness,
            is_unwitnessed=witness is None and not check.is_pending,
            is_provisional=check.is_pending,
        )
    disputes = select(HandDispute).where(col(HandDispute.motion_id).in_(motion_ids))
    for dispute in session.exec(disputes.order_by(col(HandDispute.unit_id))):
        state = checked[dispute.motion_id]
        units = state.disputes if dispute.list_hash == OWN_HAND else state.objections
        units.append(dispute.unit_id)
        if dispute.answer:
            state.real_answers[dispute.unit_id] = dispute.answer
    return checked


def find_witnessing_time(session: Session, motion_id: int) -> datetime | None:
    """Find when a witness confirmed what the office had entered in a vote."""
    query = select(Audit.at).filter_by(thing=f"motion:{motion_id}", verb=WITNESSED)
    return session.exec(query.order_by(col(Audit.id).desc())).first()


def list_other_answers(motion: Motion, marks: Sequence[str]) -> list[str]:
    """List what a unit could have voted for instead; nothing unless a vote has a single mark."""
    options = read_options(motion.options)
    method = choose_method(motion.kind, options)
    keys = []
    if method is Method.APPROVE:
        keys = [YES, NO, ABSTAIN]
    elif method is Method.CHOOSE and read_terms(motion.terms).seats == 1:
        keys = [option.key for option in options]
    return [key for key in keys if key not in marks]


def has_open_hand(session: Session, meeting_id: int, unit_id: int) -> bool:
    """Say whether a hand stands for a unit in one of a meeting's open votes."""
    votes = (
        select(OpenVote)
        .join(Motion, col(Motion.id) == OpenVote.motion_id)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(ReviewSession.meeting_id == meeting_id, Motion.state == MotionState.OPEN)
        .where(OpenVote.unit_id == unit_id)
    )
    return any(vote.hand for vote in session.exec(votes))


class OwnHand(NamedTuple):
    """A hand or written opinion entered for the reader's unit. `motion` is a live row."""

    motion: Motion
    unit_id: int
    marks: tuple[str, ...]
    entered_at: datetime
    is_disputed: bool
    is_written: bool
    said: str
    entered_by: int
    """The id of the person who entered it."""


def list_own_hands(
    session: Session, me: Actor, cluster_id: int, state: MotionState, session_id: int = 0
) -> list[OwnHand]:
    """List what was entered for the actor's units in votes of a state, or of one session."""
    is_own_dispute = (
        (col(HandDispute.motion_id) == OpenVote.motion_id)
        & (col(HandDispute.unit_id) == OpenVote.unit_id)
        & (col(HandDispute.list_hash) == OWN_HAND)
    )
    query = (
        select(Motion, OpenVote, col(HandDispute.unit_id).is_not(None))
        .join(OpenVote, col(OpenVote.motion_id) == Motion.id)
        .outerjoin(HandDispute, is_own_dispute)
        .where(Motion.cluster_id == cluster_id, Motion.state == state)
        .where(col(OpenVote.unit_id).in_(list_own_unit_ids(me, cluster_id)), IS_ENTERED)
        .order_by(col(Motion.session_id), col(Motion.place), col(OpenVote.unit_id))
    )
    if session_id:
        query = query.where(Motion.session_id == session_id)
    return [
        OwnHand(
            motion=motion,
            unit_id=vote.unit_id,
            marks=tuple(vote.marks),
            entered_at=vote.at,
            is_disputed=bool(is_disputed),
            is_written=bool(vote.written),
            said=vote.said,
            entered_by=vote.person_id,
        )
        for motion, vote, is_disputed in session.exec(query)
    ]
