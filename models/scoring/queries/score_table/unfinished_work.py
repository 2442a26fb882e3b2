"""The work that has to be finished before a score table is opened or locked."""

from sqlmodel import Session, col, select

from models.scoring.queries.progress_board import list_sheets, load_period_criteria
from models.scoring.queries.sent_appraisals import IS_UNSENT
from models.scoring.rules.final_points import requires_appraisal
from models.scoring.tables import (
    Appraisal,
    CrossRound,
    Exchange,
    ExchangeKind,
    Period,
    Sheet,
    SheetState,
)


def is_cross_scoring_open(session: Session, period_id: int) -> bool:
    """Say whether the period has a round of cross-scoring that is not closed."""
    crossing = session.get(CrossRound, period_id)
    return crossing is not None and crossing.closed_at is None


def list_unsent_appraisals(session: Session, period_id: int) -> list[Sheet]:
    """List the submitted sheets whose appraisal is begun, but not sent as it stands."""
    is_begun = select(Appraisal.sheet_id).where(Appraisal.sheet_id == Sheet.id).exists()
    submitted = select(Sheet).filter_by(period_id=period_id, state=SheetState.SUBMITTED)
    return list(session.exec(submitted.where(is_begun, IS_UNSENT).order_by(col(Sheet.id))))


def list_required_appraisals(session: Session, period: Period) -> list[Sheet]:
    """List the sheets that will count, but have no total until they are appraised."""
    if not requires_appraisal(load_period_criteria(session, period).table.final_score):
        return []
    counting = (sheet for sheet in list_sheets(session, period) if sheet.state != SheetState.DRAFT)
    return [sheet for sheet in counting if sheet.appraised_at is None]


def list_unappraised_returns(session: Session, period: Period) -> list[Sheet]:
    """List the returned sheets that would have no total if they counted as last submitted."""
    required = list_required_appraisals(session, period)
    return [sheet for sheet in required if sheet.state == SheetState.RETURNED]


def count_unanswered(session: Session, period_id: int, kind: ExchangeKind) -> int:
    """Count unanswered exchanges of a kind; explanations count only on submitted sheets."""
    return len(list_unanswered(session, period_id, kind))


def list_unanswered(session: Session, period_id: int, kind: ExchangeKind) -> list[int]:
    """List the sheet id of each exchange that `count_unanswered` counts, oldest first."""
    query = select(Exchange.sheet_id).filter_by(period_id=period_id, kind=kind, answered_at=None)
    if kind is ExchangeKind.EXPLANATION:
        query = query.join(Sheet, col(Sheet.id) == Exchange.sheet_id).where(
            Sheet.state == SheetState.SUBMITTED
        )
    return list(session.exec(query.order_by(col(Exchange.id))))
