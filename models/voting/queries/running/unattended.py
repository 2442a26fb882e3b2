"""Votes that wait for a press of the head which has not come."""

from datetime import datetime, timedelta

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.voting.tables import RESTORED, HandCheck, Motion, MotionState, PaperCount

COUNT_WAITS = timedelta(minutes=30)
"""The tellers' time to correct a count, after the last of them has entered one."""
HANDS_WAIT = timedelta(hours=3)
"""A meeting confirms its hands at its end, so only this long a pause means that it has ended."""


def list_unattended_counts(session: Session, now: datetime) -> list[int]:
    """List the ids of the paper votes whose time is over, and whose tellers have finished."""
    query = (
        select(PaperCount.motion_id)
        .join(Motion, col(Motion.id) == PaperCount.motion_id)
        .where(Motion.state == MotionState.OPEN, col(Motion.closes_at) <= now)
        .where(Motion.void_why != RESTORED)
        .group_by(col(PaperCount.motion_id))
        .having(func.max(PaperCount.at) <= now - COUNT_WAITS)
        .order_by(col(PaperCount.motion_id))
    )
    return [*session.exec(query)]


def list_unattended_sessions(session: Session, now: datetime) -> list[int]:
    """List the ids of the sessions whose last provisional result is hours old."""
    query = (
        select(Motion.session_id)
        .join(HandCheck, col(HandCheck.motion_id) == Motion.id)
        .where(col(HandCheck.is_pending))
        .group_by(col(Motion.session_id))
        .having(func.max(Motion.closed_at) <= now - HANDS_WAIT)
    )
    return [*session.exec(query)]
