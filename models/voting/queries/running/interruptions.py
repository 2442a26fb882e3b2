"""Which votes a gap in hearing, a restore or a missing key concerns, and who was shut out."""

from collections.abc import Collection, Sequence
from datetime import datetime

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.people.queries.chat_channels import list_chat_accounts
from models.shared.audit import Audit
from models.shared.audit_verbs import ABSENCE
from models.shared.dates import get_local_date
from models.shared.hearing import PROGRAM
from models.voting.ballot_sealing import Keys, KeyState
from models.voting.queries.motion import list_opened_together, list_units_in_room
from models.voting.queries.running.open_votes import (
    OnRoll,
    list_missing_hands,
    list_pending_voters,
    load_vote_progress,
)
from models.voting.queries.session_heads import list_session_heads
from models.voting.rules.motion import VotingForm
from models.voting.tables import RESTORED, Motion, MotionState

ENDS_BY_CLOCK = (
    (col(Motion.state) == MotionState.OPEN)
    & (col(Motion.form) != VotingForm.PAPER)
    & (col(Motion.void_why) != RESTORED)
    & col(Motion.key_away_since).is_(None)
)
"""Selects the votes that the scheduler counts when their time is over."""
NEEDS_KEY = (
    (col(Motion.state) == MotionState.OPEN)
    & (col(Motion.form) == VotingForm.SECRET)
    & (col(Motion.void_why) != RESTORED)
)
"""Selects the votes that take ballots and are counted only with their keys."""


def list_key_changes(session: Session, keys: Keys) -> list[int]:
    """List the ids of the votes whose keys have gone out of reach, or are no longer away."""
    votes = select(Motion.id, Motion.seal, Motion.key_away_since).where(NEEDS_KEY)
    return [
        motion_id
        for motion_id, seal, away_since in session.exec(votes.order_by(col(Motion.id)))
        if (keys.find_state(seal) is KeyState.AWAY) != (away_since is not None)
    ]


def find_next_deadline(session: Session, after: datetime) -> datetime | None:
    """Return the earliest closing time after this moment, in any cluster."""
    earliest = select(func.min(Motion.closes_at))
    return session.exec(earliest.where(ENDS_BY_CLOCK, col(Motion.closes_at) > after)).one()


def list_missing_units(session: Session, motion: Motion, now: datetime) -> tuple[OnRoll, ...]:
    """List the units that could still vote, themselves or in a show of hands."""
    (vote,) = load_vote_progress(session, [motion], now)
    there = list_units_in_room(session, motion.session_id, now)
    hands = list_missing_hands(vote, there) if motion.is_by_hands else ()
    return tuple(dict.fromkeys((*list_pending_voters(vote, there), *hands)))


def list_voters(units: Sequence[OnRoll]) -> list[int]:
    """List the ids of the people who vote for these units."""
    return sorted({unit.person_id for unit in units if unit.person_id is not None})


def list_vote_heads(session: Session, motion: Motion, now: datetime) -> list[int]:
    """List the ids of the people who run a vote."""
    return list_session_heads(session, motion.session_id, get_local_date(now))


def find_dependent_units(
    session: Session,
    motion: Motion,
    units: Sequence[OnRoll],
    channels: Collection[str],
    now: datetime,
) -> set[int]:
    """Return the ids of those of the units whose vote would come through one of the channels."""
    chairs = list_vote_heads(session, motion, now) if motion.is_by_hands else []
    if PROGRAM in channels or list_chat_accounts(session, chairs, channels):
        return {unit.unit_id for unit in units}
    accounts = list_chat_accounts(session, list_voters(units), channels)
    people = {account.person_id for account in accounts}
    return {unit.unit_id for unit in units if unit.person_id in people}


def find_automatic_extension(session: Session, motion: Motion) -> datetime | None:
    """Return when a vote was last extended because of a gap; None if it never was."""
    ends = session.exec(select(Audit.new).filter_by(thing=f"motion:{motion.id}", verb=ABSENCE))
    return max(map(datetime.fromisoformat, ends), default=None)


def list_interrupted_together(session: Session, motion: Motion) -> list[Motion]:
    """List the votes of this one's opening that wait for the head: held or restored ones."""
    return [
        other
        for other in list_opened_together(session, motion.session_id, motion.opening)
        if other.state is MotionState.OPEN and not other.key_away_since
        if other.held_until or other.void_why == RESTORED
    ]
