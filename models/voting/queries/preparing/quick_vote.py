"""What a quick vote is made from, and how it is found again."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.tables import is_after_last_day
from models.people.access import Actor, Right, holds_right, make_draft_key
from models.people.queries.year_kind import load_year_kind
from models.shared.dates import get_local_date
from models.voting.queries.preparing.agenda import find_meeting_of_vote, find_running_meeting
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.queries.session_heads import QUICK_STAMP
from models.voting.refusals import OutlastsChair
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.rules.motion_edits import MotionContent
from models.voting.rules.quick_vote import parse_question
from models.voting.tables import Motion, MotionState, ReviewSession


def find_chaired_year(session: Session, cluster_id: int, now: datetime) -> int | None:
    """Return the year whose head opens quick votes: the running meeting's, or None for today's."""
    meeting = find_running_meeting(session, cluster_id, now)
    return meeting.year if meeting else None


def require_right_to_outlast(
    session: Session, me: Actor, cluster_id: int, now: datetime, closes_at: datetime | None
) -> None:
    """Raise OutlastsChair if a vote would outlast the only meeting that the actor may run."""
    meeting = find_running_meeting(session, cluster_id, now)
    is_longer = meeting and closes_at and is_after_last_day(meeting, closes_at)
    if is_longer and not holds_right(me, cluster_id, Right.RUN):
        raise OutlastsChair


def read_question(
    session: Session,
    cluster_id: int,
    text: str,
    form: VotingForm,
    now: datetime,
    closes_at: datetime | None,
) -> MotionContent:
    """Return the motion that this text would become now. Raises what `parse_question` does."""
    meeting = find_meeting_of_vote(session, cluster_id, now, closes_at)
    year = (
        meeting.year
        if meeting
        else load_year_kind(session, cluster_id).get_year(get_local_date(now))
    )
    ballot = load_voting_rules(session, cluster_id, year)
    return parse_question(text, form, ballot, at_meeting=meeting is not None)


def find_quick_vote(
    session: Session, me: Actor, cluster_id: int, idempotency_key: str
) -> Motion | None:
    """Find the quick vote that an earlier press of the same button made."""
    query = select(Motion).where(Motion.cluster_id == cluster_id, Motion.kind == MotionKind.QUICK)
    motions = session.exec(query.order_by(col(Motion.id))).all()
    return next(
        (x for x in motions if x.subject.get("draft") == make_draft_key(me, idempotency_key)), None
    )


def find_remote_session(session: Session, cluster_id: int, year: int) -> int | None:
    """Find a session without a meeting that is voting now, or else the year's for quick votes."""
    remote = (
        select(ReviewSession.id)
        .filter_by(cluster_id=cluster_id, year=year, meeting_id=None, dropped_at=None)
        .order_by(col(ReviewSession.id).desc())
    )
    voting = remote.join(Motion).where(Motion.state == MotionState.OPEN)
    collecting = remote.where(col(ReviewSession.draft).contains(QUICK_STAMP))
    return session.exec(voting).first() or session.exec(collecting).first()
