"""Which of the calendar's meetings are still to be held, although nobody has called them."""

from datetime import date, datetime

from models.year.queries.calendar_rows import YearRecords
from models.year.queries.calendar_state import StepState, YearCalendar
from models.year.rules.steps import YearStep, compute_allowed_days


def list_running_years(records: YearRecords, today: date) -> list[int]:
    """List the years of one cluster in which a step can lie today, the earlier one first."""
    year_kind = records.clusters[0].year_kind
    this_year = year_kind.get_year(today)
    return [
        year
        for year in (this_year - 1, this_year)
        if records.has_year(year)
        and today <= compute_allowed_days(year, YearStep.HANDOVER, year_kind)[1]
    ]


def list_meetings_to_call(calendar: YearCalendar, now: datetime) -> list[StepState]:
    """List the meetings ahead that only the calendar knows, unless the head has stopped it."""
    if not calendar.reminds_of_reviews:
        return []
    return [
        state
        for state in calendar.conferences
        if state.link is None and calendar.is_ahead(state.step, now)
    ]
