"""What a year inherits from the last: its conferences, and the dates that somebody typed."""

from datetime import datetime

from models.meetings.tables import MeetingKind
from models.year.queries.calendar_rows import YearRecords
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.queries.suggested_dates import list_suggested_steps
from models.year.rules.expected_dates import carry_dates_over
from models.year.rules.review_deadlines import Milestone
from models.year.rules.steps import LATER, DateSource, YearStep, compute_usual_moment, is_usual

_MEETING_STEPS = {
    MeetingKind.PREPARATORY: YearStep.PREPARATORY,
    **{review.kind: review.conference for review in REVIEW_OF.values()},
}
_COUNTED_FROM = {
    YearStep.MID_REVIEW: {YearStep.MID_REPORT},
    YearStep.YEAR_REVIEW: {YearStep.GUIDANCE, *LATER[YearStep.GUIDANCE]} - {YearStep.YEAR_REVIEW},
}
"""For each conference, the steps that get their dates when the head adopts its deadlines."""
_MAIN_STEPS = (*_COUNTED_FROM, YearStep.MID_REPORT, YearStep.YEAR_REPORT)


def map_inherited_dates(
    records: YearRecords, cluster_id: int, year: int
) -> dict[YearStep, datetime]:
    """Return the dates that `year` inherits, from records that include the year before."""
    last = records.narrow(cluster_id, year - 1)
    if not (last.planned or last.dates or last.periods or last.meetings):
        return {}

    dates = _map_calendar_dates(last, cluster_id, year - 1) | _map_event_dates(last)
    return carry_dates_over(dates, year, last.get_year_kind(cluster_id))


def _map_calendar_dates(own: YearRecords, cluster_id: int, year: int) -> dict[YearStep, datetime]:
    """Return the dates that were entered in a year's calendar, or that it inherited itself."""
    year_kind = own.get_year_kind(cluster_id)
    rows = {row.code: row for row in own.dates}
    computed = set(list_suggested_steps(own, cluster_id, year))
    for review in REVIEW_OF.values():
        if review.get_code(Milestone.OBJECTIONS) in rows:
            computed |= _COUNTED_FROM[review.conference]

    dates = {}
    for step in YearStep:
        row = rows.get(step)
        at = row.at if row else compute_usual_moment(step, year, year_kind)
        is_typed = row and (row.is_chosen or row.source is DateSource.LAST_YEAR)
        # Earlier versions did not mark a typed date, and let the head accept all defaults.
        is_moved = row and row.source is DateSource.CALENDAR
        is_own = step in _MAIN_STEPS or (is_moved and not is_usual(step, year, at, year_kind))
        if is_typed or (is_own and step not in computed):
            dates[step] = at
    return dates


def _map_event_dates(own: YearRecords) -> dict[YearStep, datetime]:
    """Return the dates that the head gave to a year's meetings, periods and agreement."""
    dates = {
        _MEETING_STEPS[row.kind]: row.starts_at
        for row in own.meetings
        if row.kind in _MEETING_STEPS
    }
    if own.agreements:
        dates[YearStep.SIGNING] = own.agreements[-1].sign_by

    offered = {row.code: row.at for row in own.dates}
    for row in own.periods:
        if row.period in REVIEW_OF and row.opened_by is not None:
            step = REVIEW_OF[row.period].steps[Milestone.SCORING]
            if row.due_at != offered.get(step):
                dates[step] = row.due_at
    return dates
