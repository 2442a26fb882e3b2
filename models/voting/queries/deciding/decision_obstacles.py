"""What keeps a due decision from being put to the vote now."""

from datetime import datetime
from enum import Enum, auto

from sqlmodel import Session

from models.meetings.tables import Meeting
from models.scoring.queries.progress_board import list_sheets
from models.scoring.queries.score_table.reopening import find_waiting_reopening
from models.scoring.queries.score_table.unfinished_work import (
    count_unanswered,
    is_cross_scoring_open,
    list_required_appraisals,
    list_unsent_appraisals,
)
from models.scoring.queries.time_limits import Timer, list_limits
from models.scoring.rules.stages import TableApproval
from models.scoring.tables import ExchangeKind, Period, SheetState
from models.voting.queries.conferences.conference import must_lock_before_vote
from models.voting.queries.conferences.programme import list_motions
from models.voting.queries.deciding.due_decisions import Decision, ReviewState, is_motion_on
from models.voting.queries.deciding.score_table_votes import find_approval, is_table_changed
from models.voting.tables import Motion, MotionState


class Obstacle(Enum):
    """What a decision waits for."""

    OPEN_VOTE = auto()
    SHEETS = auto()
    """No unit has submitted one."""
    CROSS_SCORING = auto()
    APPRAISAL = auto()
    """An appraisal is begun or changed, and its unit has not been told."""
    EXPLANATIONS = auto()
    OBJECTIONS = auto()
    REQUEST = auto()
    """A second office has yet to answer a request to change the table."""
    LOCK = auto()
    """The table is approved or was reopened, and has to be locked."""
    TABLE = auto()
    """Honours follow from a table that is locked, and not rejected or changed since."""
    AWAITED_SHEETS = auto()
    """A sheet is missing or returned, and its unit still has time, if only for a late one."""
    REQUIRED_APPRAISAL = auto()
    """A sheet is not appraised, and by the cluster's method its self-scores give no total."""


def find_obstacle(
    session: Session, review: ReviewState, decision: Decision, now: datetime | None = None
) -> Obstacle | None:
    """Find the first thing that a due decision waits for; None if its vote can be opened.

    Without `now`, the time that units have left for their sheets is disregarded.
    """
    running = find_running_vote(session, review, decision)
    if running and not (decision is Decision.TABLE and is_table_changed(session, running)):
        return Obstacle.OPEN_VOTE

    period = review.period
    if period is None or decision is Decision.ELECTION:
        return None
    if decision is Decision.HONOURS and not _is_agreed(session, period):
        return Obstacle.TABLE
    if not period.stage.is_open:
        return _find_obstacle_to_presenting(session, period, now)
    if find_waiting_reopening(session, period.id):
        return Obstacle.REQUEST
    is_table = decision is Decision.TABLE
    return _find_obstacle_to_approval(session, period, review.meeting) if is_table else None


def find_running_vote(session: Session, review: ReviewState, decision: Decision) -> Motion | None:
    """Find an open vote on a matter of the review, in whichever session it is held."""
    return next(iter(list_running_votes(session, review, decision)), None)


def list_running_votes(session: Session, review: ReviewState, decision: Decision) -> list[Motion]:
    """List the open votes on a matter of the review, in the order of their agendas."""
    motions = list_motions(session, cluster_id=review.cluster.id, year=review.year)
    running = (motion for motion in motions if motion.state is MotionState.OPEN)
    return [vote for vote in running if is_motion_on(session, vote, review, decision)]


def _is_agreed(session: Session, period: Period) -> bool:
    return period.stage.is_fixed and not find_approval(session, period).needs_vote


def _find_obstacle_to_presenting(
    session: Session, period: Period, now: datetime | None
) -> Obstacle | None:
    if all(sheet.state == SheetState.DRAFT for sheet in list_sheets(session, period)):
        return Obstacle.SHEETS
    if now and list_limits(session, period, Timer.SHEETS, now):
        return Obstacle.AWAITED_SHEETS
    return _find_unfinished_scoring(session, period)


def _find_unfinished_scoring(session: Session, period: Period) -> Obstacle | None:
    if is_cross_scoring_open(session, period.id):
        return Obstacle.CROSS_SCORING
    if list_unsent_appraisals(session, period.id):
        return Obstacle.APPRAISAL
    if count_unanswered(session, period.id, ExchangeKind.EXPLANATION):
        return Obstacle.EXPLANATIONS
    if list_required_appraisals(session, period):
        return Obstacle.REQUIRED_APPRAISAL
    return None


def _find_obstacle_to_approval(
    session: Session, period: Period, meeting: Meeting | None
) -> Obstacle | None:
    if period.stage.is_fixed:
        return None
    if count_unanswered(session, period.id, ExchangeKind.OBJECTION):
        return Obstacle.OBJECTIONS
    is_approved = find_approval(session, period) is TableApproval.APPROVED
    return Obstacle.LOCK if is_approved or must_lock_before_vote(session, period, meeting) else None
