"""Find the submission with which a period has all its sheets."""

from sqlmodel import Session, col, select

from models.scoring.rules.stages import Stage
from models.scoring.tables import NOT_EXCUSED, Period, Sheet, SheetState, Submission


def find_last_submission(session: Session, period: Period) -> Submission | None:
    """Return the latest submission if self-scoring is open and no sheet is missing; else None."""
    if period.stage is not Stage.SCORING:
        return None

    missing = select(Sheet.id).where(
        Sheet.period_id == period.id, col(Sheet.state) != SheetState.SUBMITTED, NOT_EXCUSED
    )
    if session.exec(missing.limit(1)).first() is not None:
        return None

    latest = (
        select(Submission)
        .join(Sheet, col(Sheet.id) == Submission.sheet_id)
        .where(Sheet.period_id == period.id)
        .order_by(col(Submission.id).desc())
    )
    return session.exec(latest.limit(1)).first()
