"""Derive the units' duties to hand in their mid-year and year-end reports."""

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Row
from sqlmodel import Session

from models.people.rules.features import Feature
from models.reminders.duties.active_subjects import Survey
from models.reminders.duties.calendar import PLANNED
from models.scoring.queries.period_units import list_period_units, plan_review
from models.scoring.tables import PeriodCode
from models.shared.dates import compute_day_end, get_local_date
from models.shared.duties import Duty, DutyKind
from models.shared.grammar.period_days import find_period_days
from models.shared.tables import fetch_prepared
from models.year.queries.calendar_state import PERIOD_OF, StepState, YearCalendar
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.queries.scored_periods import list_scored_periods
from models.year.rules.steps import DateSource

COMES_NEAR = timedelta(days=30)
"""How long before its deadline a report becomes a duty."""
STILL_ASKED = timedelta(days=45)
"""How long after its deadline a report remains a duty, at most until its meeting or dossier."""


def make_duty_subject(year: int, code: PeriodCode) -> str:
    """Return a report's `Duty.thing`, which sorts after that of sheets with the same deadline."""
    return f"unit-report:{year}:{code.value}"


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List the duties for missing reports, except those due before the calendar was in force."""
    survey = survey or Survey(session, cluster_ids, now)
    if not survey.has.calendar:
        return []
    records = survey.records
    sent = {(row.cluster_id, row.year) for row in records.dossiers}
    held = {(row.cluster_id, row.year, row.kind) for row in records.meetings if row.closed_at}
    given = {(row.cluster_id, row.year, row.period, row.unit_id) for row in records.reports}
    return [
        _build_duty(survey, calendar, state, row.unit_id)
        for calendar, state, code in _list_reports(survey)
        if _find_start(state) <= now <= state.at + STILL_ASKED
        and (key := (calendar.cluster_id, calendar.year)) not in sent
        and (*key, REVIEW_OF[code].kind) not in held
        for row in records.members
        if row.cluster_id == calendar.cluster_id
        and row.from_on <= get_local_date(state.at)
        and (*key, code, row.unit_id) not in given
        and _is_unit_of_review(survey, calendar, code, row)
    ]


def _is_unit_of_review(
    survey: Survey, calendar: YearCalendar, code: PeriodCode, member: Row[Any]
) -> bool:
    """Say whether a review is about a member. Only one that joined after its end is looked up."""
    if member.from_on <= find_period_days(code, calendar.year, calendar.year_kind)[1]:
        return True
    review = plan_review(calendar.cluster_id, calendar.year, code)
    return member.unit_id in list_period_units(survey.session, review, get_local_date(survey.now))


def find_next_duty_times(
    session: Session, cluster_ids: Sequence[int], now: datetime
) -> dict[int, datetime]:
    """Map each cluster to when its next report comes near and so becomes a duty."""
    moments: dict[int, datetime] = {}
    survey = Survey(session, cluster_ids, now)
    if not fetch_prepared(session, PLANNED, clusters=cluster_ids, years=survey.years):
        return moments
    for calendar, state, _ in _list_reports(survey):
        if (start := _find_start(state)) > now:
            moments[calendar.cluster_id] = min(start, moments.get(calendar.cluster_id, start))
    return moments


def _list_reports(survey: Survey) -> Iterator[tuple[YearCalendar, StepState, PeriodCode]]:
    """Yield the reports that the calendars in force ask for."""
    for calendar in survey.calendars.values():
        if not calendar.reminds_of_reviews:
            continue
        if Feature.REPORTS in calendar.features and calendar.has_begun(survey.now):
            for step, code in PERIOD_OF.items():
                if calendar.planned_at and calendar.planned_at < calendar.get_state(step).at:
                    yield calendar, calendar.get_state(step), code


def _find_start(state: StepState) -> datetime:
    """Return the moment at which a report becomes a duty."""
    return compute_day_end(get_local_date(state.at) - COMES_NEAR) + timedelta(seconds=1)


def _waits_for_scoring(survey: Survey, calendar: YearCalendar, state: StepState) -> bool:
    """Say whether a report's date is a guess, which the opening of self-scoring will replace.

    A cluster that does not score this review goes by its conference, once that has a date.
    """
    if not state.is_suggested or state.link:
        return False
    if state.source is DateSource.USUAL:
        return True
    records = survey.records_by_cluster[calendar.cluster_id]
    scored = list_scored_periods(survey.session, records, calendar.year)
    return bool(records.criteria) and PERIOD_OF[state.step] in scored


def _find_time_told(survey: Survey, calendar: YearCalendar, state: StepState) -> datetime:
    """Return when the units last heard of a report. The opening of self-scoring names it."""
    periods = survey.records_by_cluster[calendar.cluster_id].periods
    openings: list[datetime] = [
        row.opened_at for row in periods if state.link and row.id == state.link.ref
    ]
    start = _find_start(state)
    return max(start, calendar.planned_at or start, *openings)


def _build_duty(survey: Survey, calendar: YearCalendar, state: StepState, unit_id: int) -> Duty:
    year = calendar.year
    code = PERIOD_OF[state.step]
    return Duty(
        kind=DutyKind.DOCUMENT,
        thing=make_duty_subject(year, code),
        ref=f"{year}:{code.value}",
        cluster_id=calendar.cluster_id,
        unit_id=unit_id,
        due_at=state.at,
        until=state.at + STILL_ASKED,
        about={"report": code.value, "code": state.step.value, "year": year},
        since=_find_time_told(survey, calendar, state),
        is_suggested=state.is_suggested,
        reminder_days=() if _waits_for_scoring(survey, calendar, state) else None,
    )
