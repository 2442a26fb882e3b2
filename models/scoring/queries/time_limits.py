"""The time limits of a period, and the units that each of them concerns."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from sqlmodel import Session

from models.people.queries.members import list_member_units, map_unit_names
from models.scoring.queries.period_units import list_period_units
from models.scoring.queries.progress_board import list_sheets
from models.scoring.queries.sent_appraisals import list_unexplained_sheets
from models.scoring.queries.sheet_deadlines import compute_sheet_closing, is_sheet_closed
from models.scoring.refusals import WrongStage
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet, SheetState
from models.shared.dates import get_local_date


class Timer(StrEnum):
    """A time limit of a period, named after what units may send until it ends."""

    SHEETS = "sheets"
    EXPLANATIONS = "explanations"
    OBJECTIONS = "objections"


STAGES_OF = {
    Timer.SHEETS: (Stage.SCORING, Stage.APPRAISAL),
    Timer.EXPLANATIONS: (Stage.APPRAISAL,),
    Timer.OBJECTIONS: (Stage.REVIEW,),
}
"""The stages in which each timer can run, its main stage first."""


@dataclass(frozen=True, slots=True)
class UnitLimit:
    """One unit's deadline under a timer."""

    unit_id: int
    short_name: str
    until: datetime
    is_returned: bool


def get_chosen_deadline(period: Period, timer: Timer) -> datetime | None:
    """Return the limit that the head has set for all units, if she has set one."""
    return {
        Timer.SHEETS: period.late_until,
        Timer.EXPLANATIONS: period.explain_until,
        Timer.OBJECTIONS: period.review_due_at,
    }[timer]


def list_limits(session: Session, period: Period, timer: Timer, now: datetime) -> list[UnitLimit]:
    """List the units that can still use a timer. Raises WrongStage outside its stages."""
    if period.stage not in STAGES_OF[timer]:
        raise WrongStage(period.stage)
    sheets = {sheet.unit_id: sheet for sheet in list_sheets(session, period)}
    if timer is Timer.EXPLANATIONS:
        unexplained = list_unexplained_sheets(session, period.id)
        sheets = {unit_id: sheet for unit_id, sheet in sheets.items() if sheet.id in unexplained}
    today = get_local_date(now)
    members = [unit.unit_id for unit in list_member_units(session, period.cluster_id, today)]
    units = list(dict.fromkeys([*list_period_units(session, period, today), *members]))
    names = map_unit_names(session, units, today)
    limits = []
    for unit_id in units:
        sheet = sheets.get(unit_id)
        until = _find_limit(period, sheet, timer, now)
        if until is not None and now <= until:
            is_returned = sheet is not None and sheet.state == SheetState.RETURNED
            limits.append(UnitLimit(unit_id, names[unit_id][1], until, is_returned))
    return limits


def _find_limit(
    period: Period, sheet: Sheet | None, timer: Timer, now: datetime
) -> datetime | None:
    if timer is Timer.OBJECTIONS:
        return period.review_due_at
    if sheet is None:
        return None
    handed_in = sheet.state == SheetState.SUBMITTED
    if timer is Timer.EXPLANATIONS:
        return sheet.explain_until if handed_in and sheet.appraised_at else None
    return (
        None
        if handed_in or is_sheet_closed(sheet, period, now)
        else compute_sheet_closing(sheet, period)
    )
