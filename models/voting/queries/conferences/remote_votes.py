"""The remote votes that ended at a meeting."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.tables import REVIEWED, Meeting
from models.voting.queries.conferences.programme import find_review
from models.voting.queries.due_decisions import find_review_of_vote
from models.voting.queries.shortened_votes import list_shortened_votes
from models.voting.tables import Motion, ReviewSession


def list_votes_ended_at(
    session: Session, meeting: Meeting, since: datetime, until: datetime | None
) -> list[Motion]:
    """List the votes on a meeting's review that it did not open, and that ended in these hours."""
    if meeting.kind not in REVIEWED:
        return []

    query = (
        select(Motion)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(Motion.cluster_id == meeting.cluster_id, col(ReviewSession.meeting_id).is_(None))
        .where(col(Motion.opened_at) < since, col(Motion.closed_at) >= since)
        .order_by(col(Motion.id))
    )
    if until is not None:
        query = query.where(col(Motion.closed_at) <= until)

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
