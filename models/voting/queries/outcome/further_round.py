"""Further rounds: which votes await one, and the terms by which one is compared with others."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from models.voting.rules.motion import MotionKind, MotionTerms, read_terms
from models.voting.tables import Motion, MotionState, ReviewSession

RECENT = timedelta(days=14)
"""For how long a tied quick vote is still offered its further round."""


def load_declared_terms(session: Session, motion: Motion) -> MotionTerms:
    """Return a vote's terms, with the tie steps of its first round.

    A round that the most votes win also gets that round's majority, which it does not lower.
    """
    terms = read_terms(motion.terms)
    if motion.follows_id is None:
        return terms

    first = load_declared_terms(session, session.get_one(Motion, motion.follows_id))
    terms = replace(terms, ties=first.ties)
    if not terms.is_plurality:
        return terms
    return replace(terms, thresholds=first.thresholds, preset=first.preset)


def has_next_round(session: Session, motion_id: int) -> bool:
    """Say whether a vote's further round is open or counted."""
    is_held = col(Motion.state).in_((MotionState.OPEN, MotionState.CLOSED))
    rounds = select(Motion.id).where(Motion.follows_id == motion_id, is_held)
    return session.exec(rounds).first() is not None


def list_recent_quick_votes(session: Session, cluster_id: int, now: datetime) -> Sequence[Motion]:
    """List the remote quick votes that were counted lately, the newest first."""
    votes = (
        select(Motion)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(Motion.cluster_id == cluster_id, Motion.kind == MotionKind.QUICK)
        .where(Motion.state == MotionState.CLOSED, col(Motion.closed_at) > now - RECENT)
        .where(col(ReviewSession.meeting_id).is_(None))
    )
    return session.exec(votes.order_by(col(Motion.id).desc())).all()
