"""The remote votes that a meeting's minutes give: those that ended at it, or before it."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.tables import REVIEWED, Meeting
from models.voting.queries.conferences.programme import find_review
from models.voting.queries.conferences.scoring_session import compute_meeting_end
from models.voting.queries.deciding.due_decisions import find_review_of_vote
from models.voting.queries.outcome.shortened_votes import list_shortened_votes
from models.voting.rules.score_motion import CHANGE
from models.voting.tables import Motion, MotionState, ReviewSession


def list_votes_ended_at(
    session: Session, meeting: Meeting, since: datetime, until: datetime | None
) -> list[Motion]:
    """List the votes on a meeting's review that it did not open, and that ended in these hours."""
    return [
        motion
        for motion in _list_review_votes(session, meeting, since)
        if motion.closed_at and since <= motion.closed_at <= (until or motion.closed_at)
    ]


def list_votes_counted_before(session: Session, meeting: Meeting, since: datetime) -> list[Motion]:
    """List the remote votes on a meeting's table, honours and offices that were counted earlier."""
    return [
        motion
        for motion in _list_review_votes(session, meeting, since)
        if motion.state is MotionState.CLOSED and CHANGE not in motion.subject
        if motion.closed_at and motion.closed_at < since
    ]


def list_votes_before_write_up(session: Session, meeting: Meeting, until: datetime) -> list[Motion]:
    """List the remote votes on a meeting's review that came between it and its write-up."""
    until = min(until, meeting.closed_at or until)
    end = compute_meeting_end(meeting)
    return [
        motion
        for motion in _list_review_votes(session, meeting, until)
        if motion.state is MotionState.CLOSED and motion.opened_at and motion.closed_at
        if motion.closed_at <= until
        if motion.opened_at >= meeting.starts_at or motion.closed_at > end
    ]


def _list_review_votes(session: Session, meeting: Meeting, since: datetime) -> list[Motion]:
    """List the remote votes on a meeting's review that were opened before `since`."""
    if meeting.kind not in REVIEWED:
        return []

    query = (
        select(Motion)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(Motion.cluster_id == meeting.cluster_id, col(ReviewSession.meeting_id).is_(None))
        .where(ReviewSession.year >= meeting.year, col(Motion.opened_at) < since)
        .order_by(col(Motion.id))
    )
    votes = []
    for motion in session.exec(query).all():
        review = find_review_of_vote(session, motion, since)
        if review and review.key == find_review(meeting):
            votes.append(motion)
    return votes


def list_shortened_remote_votes(
    session: Session, meeting: Meeting, until: datetime | None
) -> list[Motion]:
    """List the remote votes that a meeting has cut short, and that have ended by `until`."""
    return [
        motion
        for motion in list_shortened_votes(session, meeting.id)
        if session.get_one(ReviewSession, motion.session_id).meeting_id != meeting.id
        if motion.closed_at and (until is None or motion.closed_at <= until)
    ]
