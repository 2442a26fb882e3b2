"""Which of the calendar's meetings are still to be held, although nobody has called them."""

from datetime import datetime

from models.shared.dates import local_date
from models.year.queries.calendar import MEETING_OF, StepState, YearCalendar
from models.year.queries.calendar_rows import YearRecords
from models.year.rules.steps import DateSource, YearStep


def list_uncalled_meetings(
    records: YearRecords, calendar: YearCalendar, now: datetime
) -> list[StepState]:
    """List the meetings ahead that only the calendar knows, unless the head has stopped it."""
    if not calendar.reminds_of_reviews:
        return []
    own = records.narrow(calendar.cluster_id, calendar.year)
    return [
        state
        for state in calendar.steps
        if state.step in MEETING_OF and state.link is None and state.starts_at > now
        if not _is_called_off(own, state) and _is_still_planned(own, calendar, state, now)
    ]


def _is_called_off(records: YearRecords, state: StepState) -> bool:
    """Say whether the meeting was cancelled, and nobody has given it a date since."""
    dated_at = next((row.set_at for row in records.dates if row.code == state.step), None)
    return any(
        state.is_suggested or dated_at is None or row.at >= dated_at
        for row in records.cancelled
        if row.kind is MEETING_OF[state.step]
    )


def _is_still_planned(
    records: YearRecords, calendar: YearCalendar, state: StepState, now: datetime
) -> bool:
    """Say whether the cluster has such a meeting, and nothing has overtaken an expected date."""
    year_end = calendar.state(YearStep.YEAR_REVIEW)
    if year_end.link and year_end.at <= now:
        return False
    if state.step is YearStep.PREPARATORY:
        return state.is_chosen or (
            state.source is not DateSource.USUAL and calendar.has_preparatory
        )
    if not state.is_suggested:
        return True
    if state.source is DateSource.USUAL and records.dossiers:
        return False

    is_mid_year = state.step is YearStep.MID_REVIEW
    sheets = calendar.state(YearStep.MID_REPORT if is_mid_year else YearStep.YEAR_REPORT)
    return sheets.is_suggested or local_date(sheets.at) <= local_date(state.at)
