"""Whether a mid-year period can end without appraisal, and whether its cluster wants one."""

from datetime import datetime

from sqlmodel import Session, select

from models.people.tables import Charge
from models.scoring.queries.period import find_period
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.queries.time_limits import Timer, list_limits
from models.scoring.rules.final_points import requires_appraisal
from models.scoring.tables import Appraisal, CrossRound, Period, PeriodCode, Sheet


def can_skip_appraisal(session: Session, period: Period, now: datetime) -> bool:
    """Say whether a mid-year period awaits no sheet, and nobody but the units scores in it."""
    if period.code is not PeriodCode.MID_YEAR or not period.stage.is_running:
        return False
    if session.get(CrossRound, period.id) or list_limits(session, period, Timer.SHEETS, now):
        return False
    if requires_appraisal(load_period_criteria(session, period).table.final_score):
        return False
    bodies = select(Charge).filter_by(cluster_id=period.cluster_id, year=period.year)
    appraisals = select(Appraisal).join(Sheet).where(Sheet.period_id == period.id)
    return not (session.exec(bodies).first() or session.exec(appraisals).first())


def was_appraised_last_year(session: Session, period: Period) -> bool:
    """Say whether the cluster took the same period of the year before through its appraisal."""
    last = find_period(session, period.cluster_id, period.year - 1, period.code)
    return last is not None and last.stage.is_open and not last.is_unreviewed
