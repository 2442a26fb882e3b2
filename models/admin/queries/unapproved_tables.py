"""Find the locked score tables with which no dossier could be sent."""

from collections.abc import Iterable

from sqlmodel import Session, col, select

from models.scoring.tables import Period
from models.voting.queries.deciding.score_table_votes import find_approval, find_voted_period
from models.voting.rules.motion import MotionKind
from models.voting.rules.tally import read_count
from models.voting.tables import HandCheck, Motion, MotionState, ReviewSession


def list_unapproved(session: Session, periods: Iterable[Period], year: int) -> set[int]:
    """List the ids of the locked periods that wait for a new vote, or for their vote's witness.

    `periods` are at most one for each cluster. Those whose every vote has approved the present
    version share one statement.
    """
    locked = {period.cluster_id: period for period in periods if period.stage.is_fixed}
    query = (
        select(Motion, HandCheck.is_pending)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .outerjoin(HandCheck, col(HandCheck.motion_id) == Motion.id)
        .where(
            col(Motion.cluster_id).in_(locked),
            Motion.kind == MotionKind.SCORE_TABLE,
            ReviewSession.year == year,
        )
    )
    unapproved = set()
    doubtful = {}
    for motion, is_pending in session.exec(query).all():
        period = locked[motion.cluster_id]
        if motion.subject.get("period", period.id) != period.id:
            continue
        if is_pending and find_voted_period(session, motion) is period:
            unapproved.add(period.id)
        elif not _approves_table(motion, period):
            doubtful[period.id] = period

    for period in doubtful.values():
        if find_approval(session, period).needs_vote:
            unapproved.add(period.id)
    return unapproved


def _approves_table(motion: Motion, period: Period) -> bool:
    is_current = motion.subject.get("version") == period.version
    return is_current and motion.state is MotionState.CLOSED and read_count(motion.result).passed
