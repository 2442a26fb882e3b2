"""A conference that becomes one of another kind leaves nothing of its old kind behind."""

from datetime import datetime

from sqlmodel import Session, col, delete

from models.shared.dates import get_local_date
from models.year.queries.calendar_state import STEP_OF, YearCalendar
from models.year.queries.open_conferences import MAIN_CONFERENCES, YearConference
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.refusals import ReviewUnderWay
from models.year.rules.review_deadlines import Milestone
from models.year.rules.steps import LATER, YearStep
from models.year.tables import CalendarStep


def find_replaced_conference(
    calendar: YearCalendar,
    step: YearStep,
    at: datetime,
    now: datetime,
    instead_of: YearStep | None = None,
) -> YearStep | None:
    """Return the dated conference that gives way to `step`: `instead_of`, or one on the same day.

    Raises ReviewUnderWay if the units are invited to it, or score for it.
    """
    if step not in MAIN_CONFERENCES:
        return None
    for other in MAIN_CONFERENCES:
        state = calendar.get_state(other)
        is_meant = other is instead_of or get_local_date(state.at) == get_local_date(at)
        is_coming = calendar.is_dated(state) and state.at > now and not state.done
        if other is step or not (is_meant and is_coming):
            continue

        code = YearConference(calendar.year, other).code
        if state.link or (code and calendar.get_state(STEP_OF[code]).link):
            raise ReviewUnderWay
        return other
    return None


def drop_conference_dates(session: Session, calendar: YearCalendar, step: YearStep) -> None:
    """Remove a conference's day and the deadlines counted from it. The caller locks the year."""
    codes = {step.value}
    if code := YearConference(calendar.year, step).code:
        codes |= {REVIEW_OF[code].get_code(milestone) for milestone in Milestone}
    if step is YearStep.YEAR_REVIEW:
        around = {YearStep.GUIDANCE, *LATER[YearStep.GUIDANCE]}
        codes |= {other.value for other in around if not calendar.get_state(other).is_chosen}

    dates = delete(CalendarStep).filter_by(cluster_id=calendar.cluster_id, year=calendar.year)
    session.execute(dates.where(col(CalendarStep.code).in_(codes)))
