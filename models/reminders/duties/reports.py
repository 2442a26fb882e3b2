"""Derive the units' duties to hand in their mid-year and year-end reports."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlmodel import Session

from models.people.rules.features import Feature
from models.reminders.duties.active_subjects import Survey
from models.reminders.duties.calendar import PLANNED
from models.scoring.tables import PeriodCode
from models.shared.dates import end_of_day, local_date
from models.shared.duties import Duty, DutyKind
from models.shared.tables import fetch_prepared
from models.year.queries.calendar import PERIOD_OF, group_dates
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.queries.suggested_dates import list_suggested_steps
from models.year.rules.steps import YearStep, usual_moment

COMES_NEAR = timedelta(days=30)
"""How long before its deadline a report becomes a duty."""
STILL_ASKED = timedelta(days=45)
"""How long after its deadline a report remains a duty, at most until its meeting or dossier."""


@dataclass(frozen=True, slots=True)
class _Asked:
    """A report that a calendar in force asks for."""

    cluster_id: int
    year: int
    step: YearStep
    due_at: datetime
    planned_at: datetime
    is_suggested: bool

    @property
    def code(self) -> PeriodCode:
        """The period that the report covers."""
        return PERIOD_OF[self.step]

    @property
    def near(self) -> datetime:
        """The moment at which the report becomes a duty."""
        return end_of_day(local_date(self.due_at) - COMES_NEAR) + timedelta(seconds=1)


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
    asked = [
        request for request in _asked(survey) if request.near <= now <= request.due_at + STILL_ASKED
    ]
    records = survey.records
    sent = {(row.cluster_id, row.year) for row in records.dossiers}
    held = {(row.cluster_id, row.year, row.kind) for row in records.meetings if row.closed_at}
    given = {(row.cluster_id, row.year, row.period, row.unit_id) for row in records.reports}
    return [
        _duty(request, row.unit_id)
        for request in asked
        if (request.cluster_id, request.year) not in sent
        and (request.cluster_id, request.year, REVIEW_OF[request.code].kind) not in held
        for row in records.members
        if row.cluster_id == request.cluster_id
        and row.from_on <= local_date(request.due_at)
        and (request.cluster_id, request.year, request.code, row.unit_id) not in given
    ]


def find_next_duty_times(
    session: Session, cluster_ids: Sequence[int], now: datetime
) -> dict[int, datetime]:
    """Map each cluster to when its next report comes near and so becomes a duty."""
    moments: dict[int, datetime] = {}
    survey = Survey(session, cluster_ids, now)
    if not fetch_prepared(session, PLANNED, clusters=cluster_ids, years=survey.years):
        return moments
    for request in _asked(survey):
        if request.near > now:
            moments[request.cluster_id] = min(
                request.near, moments.get(request.cluster_id, request.near)
            )
    return moments


def _asked(survey: Survey) -> Iterator[_Asked]:
    records, reporting = survey.records, survey.find_users(Feature.REPORTS)
    chosen = group_dates(records.dates)
    opened = {(row.cluster_id, row.year, row.period): row.due_at for row in records.periods}
    for row in records.planned:
        if row.cluster_id not in reporting or row.year > local_date(survey.now).year:
            continue
        key = (row.cluster_id, row.year)
        suggested = list_suggested_steps(records, *key)
        for step, code in PERIOD_OF.items():
            usual = chosen.get(key, {}).get(step) or usual_moment(step, row.year)
            due_at = opened.get((*key, code), usual)
            if row.planned_at < due_at:
                is_suggested = step in suggested and (*key, code) not in opened
                yield _Asked(*key, step, due_at, row.planned_at, is_suggested)


def _duty(request: _Asked, unit_id: int) -> Duty:
    return Duty(
        kind=DutyKind.DOCUMENT,
        thing=make_duty_subject(request.year, request.code),
        ref=f"{request.year}:{request.code.value}",
        cluster_id=request.cluster_id,
        unit_id=unit_id,
        due_at=request.due_at,
        until=request.due_at + STILL_ASKED,
        about={"report": request.code.value, "code": request.step.value, "year": request.year},
        since=max(request.planned_at, request.near),
        is_suggested=request.is_suggested,
    )
