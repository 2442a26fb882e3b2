"""Which votes are secret, for channels that must not carry them."""

from sqlalchemy import ColumnElement
from sqlmodel import Session, col, select

from models.voting.rules.motion import VotingForm
from models.voting.tables import Motion, MotionState


def is_secret(session: Session, motion_id: int) -> bool:
    """Say whether a motion is voted on by secret ballot, whatever its state."""
    return _has_rows(session, col(Motion.id) == motion_id)


def is_open_secret(session: Session, motion_id: int) -> bool:
    """Say whether a motion takes secret ballots now."""
    return _has_rows(session, col(Motion.id) == motion_id, col(Motion.state) == MotionState.OPEN)


def has_open_secret(session: Session, session_id: int) -> bool:
    """Say whether any motion of an agenda takes secret ballots now."""
    here = col(Motion.session_id) == session_id
    return _has_rows(session, here, col(Motion.state) == MotionState.OPEN)


def _has_rows(session: Session, *conditions: ColumnElement[bool]) -> bool:
    query = select(Motion.id).where(Motion.form == VotingForm.SECRET, *conditions)
    return session.exec(query.limit(1)).first() is not None
