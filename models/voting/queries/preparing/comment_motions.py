"""The outcomes of votes on comments about a draft document."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from enum import Enum, auto

from sqlmodel import Session, col, select

from models.consultation.queries import CommentState, ConsultationState
from models.voting.queries.outcome.results import load_motion_results
from models.voting.tables import Motion, MotionState, ReviewSession


class CommentOutcome(Enum):
    """The state of the vote on a comment."""

    COMING = auto()
    OPEN = auto()
    PASSED = auto()
    REJECTED = auto()
    VOID = auto()
    """Nothing was decided, or it was taken from the agenda."""


def load_comment_outcomes(
    session: Session, comments: Iterable[CommentState]
) -> Mapping[int, CommentOutcome]:
    """Map the ids of the comments that were put to the vote to their outcomes."""
    wanted = {comment.comment_id: comment.motion_id for comment in comments if comment.motion_id}
    if not wanted:
        return {}
    motions = session.exec(
        select(Motion)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(col(Motion.id).in_(wanted.values()), col(ReviewSession.dropped_at).is_(None))
    ).all()
    motion_outcomes = {
        motion.id: CommentOutcome.OPEN
        if motion.state is MotionState.OPEN
        else CommentOutcome.COMING
        for motion in motions
        if motion.state in (MotionState.DRAFT, MotionState.OPEN)
    }
    closed = [motion for motion in motions if motion.state is MotionState.CLOSED]
    for vote_result in load_motion_results(session, closed):
        motion_outcomes[vote_result.motion_id] = (
            CommentOutcome.PASSED if vote_result.passed else CommentOutcome.REJECTED
        )
    return {
        comment: motion_outcomes.get(motion, CommentOutcome.VOID)
        for comment, motion in wanted.items()
    }


def add_votes(session: Session, state: ConsultationState) -> ConsultationState:
    """Return the consultation with the comments that a vote has adopted in `voted_in`."""
    results = load_comment_outcomes(session, state.comments)
    passed = (
        comment_id for comment_id, outcome in results.items() if outcome is CommentOutcome.PASSED
    )
    return replace(state, voted_in=frozenset(passed))
