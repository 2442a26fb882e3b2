"""Derive the head's duties to begin things: a period, a conference, the next stage.

Each is due some days before the units need it. It ends when the work is done, not by a tick.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from itertools import pairwise
from typing import Any

from sqlalchemy import Row, case, func
from sqlmodel import Session, col

from models.criteria.queries import get_cached_table
from models.meetings.tables import MeetingKind
from models.people.tables import Office
from models.reminders.duties.active_subjects import Survey
from models.reminders.duties.calendar import ASKED_AFTER, Heads, list_responsible_heads
from models.scoring.queries.period import periods_in
from models.scoring.queries.sheet_deadlines import accepted_until
from models.scoring.rules.periods import A_WEEK, find_period_days, usual_due
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    NOT_CANCELLED,
    NOT_EXCUSED,
    REVIEWS,
    Exchange,
    ExchangeKind,
    Period,
    PeriodCode,
    Sheet,
    SheetState,
    Submission,
)
from models.shared.dates import end_of_day, end_of_working_day, local_date, working_day_by
from models.shared.duties import Duty, DutyKind
from models.shared.tables import CLUSTERS, YEARS, fetch_prepared, select_columns
from models.year.queries.calendar import MEETING_OF, PERIOD_OF, Key, group_dates
from models.year.queries.review_deadlines import Schedules, build_schedules
from models.year.queries.suggested_dates import list_suggested_steps
from models.year.rules.review_deadlines import Milestone
from models.year.rules.steps import YearStep, appraisal_due, find_unordered, usual_plan

UNITS_SCORE = timedelta(days=14)
"""The time that units need for self-scoring; a period opens this long before its deadline."""
UNITS_ARE_CALLED = timedelta(days=7)
"""How long before a conference the units should be invited."""


class Begin(StrEnum):
    """What the head has to begin."""

    PERIOD = "period"
    MEETING = "meeting"
    CLOSE = "close"
    """Self-scoring is over: it is closed, and the appraisal begins."""
    OPEN = "open"
    """All sheets are appraised: the units are shown the score table."""
    AGREE = "agree"
    """The time for objections is over: the table is agreed."""


_HANDED_IN = col(Sheet.state) == SheetState.SUBMITTED
_SUBMITTED_AT = (
    select_columns(func.max(col(Submission.at)))
    .where(col(Submission.sheet_id) == Sheet.id)
    .scalar_subquery()
)
_PERIODS = (
    select_columns(
        Period.id,
        Period.cluster_id,
        Period.year,
        Period.code,
        Period.stage,
        Period.due_at,
        Period.grace_days,
        Period.late_until,
        Period.closed_at,
        Period.review_due_at,
        func.count(case((~_HANDED_IN, 1))).label("missing"),
        func.count(case((_HANDED_IN & col(Sheet.appraised_at).is_(None), 1))).label("to_appraise"),
        func.max(case((~_HANDED_IN, col(Sheet.due_at)))).label("last_due"),
        func.max(col(Sheet.explain_until)).label("explain_until"),
        func.max(_SUBMITTED_AT).label("submitted_at"),
        select_columns(func.count(col(Exchange.id)))
        .where(
            col(Exchange.period_id) == Period.id,
            col(Exchange.kind) == ExchangeKind.OBJECTION,
            col(Exchange.answered_at).is_(None),
        )
        .scalar_subquery()
        .label("objections"),
    )
    .join(Sheet, col(Sheet.period_id) == Period.id)
    .where(
        col(Period.cluster_id).in_(CLUSTERS),
        col(Period.year).in_(YEARS),
        NOT_CANCELLED,
        NOT_EXCUSED,
    )
    .group_by(col(Period.id))
)


@dataclass(frozen=True, slots=True)
class _Known:
    """The clusters' existing periods, meetings and dates, from which missing ones are found."""

    planned: frozenset[Key]
    """Years whose calendar is in force."""
    dates: Mapping[Key, Mapping[YearStep, datetime]]
    periods: Sequence[Row[Any]]
    scored: Mapping[Key, Sequence[PeriodCode]]
    """The periods that a year's criteria table names; without a table, the reviews."""
    called: frozenset[tuple[Any, ...]]
    reviewed: frozenset[Key]
    """Years whose closing conference has begun: nothing is to be prepared for it any more."""
    list_heads: Callable[[int, int], Heads]
    schedules: Schedules
    suggested: Mapping[Key, frozenset[YearStep]]
    chosen: frozenset[tuple[int, int, str]]


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List the heads' duties to open periods, call meetings and begin the next stage."""
    survey = survey or Survey(session, cluster_ids, now)
    if not survey.concerns(Office.HEAD):
        return []
    this = local_date(now).year
    periods = fetch_prepared(session, _PERIODS, clusters=cluster_ids, years=[this - 1, this])
    if not survey.has.calendar and not periods:
        return []
    records = survey.records
    planned, called = [row for row in records.planned if row.year <= this], records.meetings
    years = frozenset((row.cluster_id, row.year) for row in planned)
    clusters = records.split_by_cluster()
    known = _Known(
        years,
        group_dates(records.dates),
        periods,
        _scored(session, records.criteria) if planned else {},
        frozenset((row.cluster_id, row.year, row.kind) for row in called),
        frozenset(
            (row.cluster_id, row.year)
            for row in called
            if row.kind is MeetingKind.YEAR_END and row.starts_at <= now
        ),
        survey.list_heads,
        build_schedules(records.dates, called),
        {key: list_suggested_steps(clusters[key[0]], *key) for key in years},
        records.chosen,
    )
    begun = [duty for row in planned for duty in _of_year(row, known)]
    return [*begun, *(duty for row in periods for duty in _of_period(row, known, now))]


def _scored(session: Session, criteria: Sequence[Row[Any]]) -> dict[Key, Sequence[PeriodCode]]:
    newest = {
        (row.cluster_id, row.year): row for row in sorted(criteria, key=lambda row: row.version)
    }
    return {
        key: periods_in(get_cached_table(session, row.id, row.content_hash).table)
        for key, row in newest.items()
    }


_GOING_ON = (
    select_columns(
        Period.cluster_id,
        Period.stage,
        Period.due_at,
        Period.grace_days,
        Period.late_until,
        Period.review_due_at,
        func.max(case((~_HANDED_IN, col(Sheet.due_at)))).label("last_due"),
    )
    .join(Sheet, col(Sheet.period_id) == Period.id)
    .where(
        col(Period.cluster_id).in_(CLUSTERS),
        col(Period.stage).in_((Stage.SCORING, Stage.REVIEW)),
        NOT_EXCUSED,
    )
    .group_by(col(Period.id))
)


def find_next_duty_times(
    session: Session, cluster_ids: Sequence[int], now: datetime
) -> dict[int, datetime]:
    """Map each cluster to when a deadline next passes, which gives its head a new duty."""
    moments: dict[int, datetime] = {}
    for row in fetch_prepared(session, _GOING_ON, clusters=cluster_ids):
        ends = _last_moment(row) if row.stage is Stage.SCORING else row.review_due_at
        if ends is not None and ends >= now:
            near = ends + timedelta(seconds=1)
            moments[row.cluster_id] = min(near, moments.get(row.cluster_id, near))
    return moments


def _last_moment(row: Row[Any]) -> datetime:
    """Return until when the period accepts sheets, including returned ones with a later day."""
    return accepted_until(
        max(row.due_at, row.last_due or row.due_at), row.grace_days, row.late_until
    )


def _of_year(row: Row[Any], known: _Known) -> Iterator[Duty]:
    """Yield the duties to open the periods and call the conferences that a calendar lacks."""
    key = (row.cluster_id, row.year)
    opened = {
        period.code: period.due_at
        for period in known.periods
        if (period.cluster_id, period.year) == key
    }
    scored = known.scored.get(key, REVIEWS)
    plan = usual_plan(row.year) | dict(known.dates.get(key, {}))
    for step in (*PERIOD_OF, *MEETING_OF):
        mid_year = step in (YearStep.MID_REPORT, YearStep.MID_REVIEW)
        review = PeriodCode.MID_YEAR if mid_year else PeriodCode.YEAR_END
        adopted_at = known.schedules[*key, review].adopted_at
        if step in PERIOD_OF:
            what, needed = Begin.PERIOD, UNITS_SCORE
            there = PERIOD_OF[step] in opened or PERIOD_OF[step] not in scored
        else:
            what, needed = Begin.MEETING, UNITS_ARE_CALLED
            there = (*key, MEETING_OF[step]) in known.called
        if step is YearStep.PREPARATORY:
            is_expected = (*key, step.value) in known.chosen or not (
                adopted_at or find_unordered(plan)
            )
            there = there or key in known.reviewed or not is_expected
        at = plan[step]
        if there or at <= row.planned_at:
            continue
        # Nothing is overdue on the day on which it is planned.
        day = max(working_day_by(local_date(at - needed)), local_date(adopted_at or row.planned_at))
        yield from _begin(row, known, step, what, min(end_of_day(day), at), at)
    yield from _next_week(row, known, scored, opened)
    for code in scored:
        if code in REVIEWS or code in opened or code.is_week:
            continue
        ends = end_of_day(working_day_by(find_period_days(code, row.year)[1]))
        if ends > row.planned_at:
            yield from _begin(row, known, code, Begin.PERIOD, ends, usual_due(code, row.year))


def _next_week(
    row: Row[Any],
    known: _Known,
    scored: Sequence[PeriodCode],
    opened: Mapping[PeriodCode, datetime],
) -> Iterator[Duty]:
    """Yield the duty to open the week after the last one opened; it lapses during holidays."""
    weeks = [code for code in scored if code.is_week]
    for last, following in reversed([*pairwise(weeks)]):
        if following in opened:
            return
        if last in opened:
            ends = opened[last] + A_WEEK
            yield from _begin(row, known, following, Begin.PERIOD, ends, ends)
            return


def _begin(
    row: Row[Any],
    known: _Known,
    code: YearStep | PeriodCode,
    what: Begin,
    due_at: datetime,
    at: datetime,
) -> Iterator[Duty]:
    """Yield each head's duty to begin something by `due_at`, for an event at `at`."""
    suggested = known.suggested[row.cluster_id, row.year]
    is_suggested = code in suggested if isinstance(code, YearStep) else row.is_tentative
    for unit_id in list_responsible_heads(known.list_heads(row.cluster_id, row.year), due_at):
        yield Duty(
            kind=DutyKind.DOCUMENT,
            thing=f"begin:{row.year}:{code.value}",
            ref=f"{row.year}:{code.value}",
            cluster_id=row.cluster_id,
            unit_id=unit_id,
            due_at=due_at,
            until=at + ASKED_AFTER,
            about={"year": row.year, "code": code.value, "begin": what.value},
            since=row.planned_at,
            is_suggested=is_suggested,
        )


def _of_period(row: Row[Any], known: _Known, now: datetime) -> Iterator[Duty]:
    """Yield the head's duty to begin a period's next stage, once nothing blocks it."""
    next_stage = _next_stage(row, known, now)
    if next_stage is None:
        return
    what, due_at = next_stage
    schedule = known.schedules[row.cluster_id, row.year, row.code]
    if what is Begin.AGREE and schedule.preparatory_at:
        if schedule.awaits_preparatory(now):
            return
        due_at = max(due_at, end_of_working_day(schedule.preparatory_at, 1))
    if what is Begin.OPEN:
        due_at = schedule.fit_deadline(Milestone.TABLE, due_at, row.closed_at)
        if row.explain_until and due_at < row.explain_until:  # opening would cut that time short
            due_at = end_of_working_day(row.explain_until, 1)
            if schedule.conference_at and row.closed_at < schedule.conference_at:
                due_at = min(due_at, schedule.conference_at)
    elif schedule.conference_at and row.due_at < schedule.conference_at:
        due_at = min(due_at, _find_latest(what, row, schedule.conference_at) or due_at)
    for unit_id, _ in known.list_heads(row.cluster_id, row.year):
        yield Duty(
            kind=DutyKind.DOCUMENT,
            thing=f"begin:{row.id}:{what.value}",
            ref=str(row.id),
            cluster_id=row.cluster_id,
            unit_id=unit_id,
            due_at=due_at,
            until=due_at + ASKED_AFTER,
            about={"year": row.year, "code": row.code.value, "begin": what.value},
        )


def _find_latest(what: Begin, row: Row[Any], conference_at: datetime) -> datetime | None:
    """Return the latest start of a stage for the conference; None if the last one runs past it."""
    if what is Begin.CLOSE:
        return conference_at if not row.missing or _last_moment(row) < conference_at else None
    evening = end_of_day(local_date(conference_at))  # the table may be agreed in the hall
    return evening if row.review_due_at < evening else None


def _next_stage(row: Row[Any], known: _Known, now: datetime) -> tuple[Begin, datetime] | None:
    if row.stage is Stage.SCORING:
        last = _last_moment(row)
        if row.missing and now <= last:
            return None
        complete_at = max(row.due_at, row.submitted_at or row.due_at)
        return Begin.CLOSE, end_of_working_day(last if row.missing else complete_at, 1)
    if row.stage is Stage.APPRAISAL and row.closed_at and not row.to_appraise:
        return Begin.OPEN, _appraised_by(row, known)
    if row.stage is Stage.REVIEW and row.review_due_at and not row.objections:
        if now <= row.review_due_at:
            return None
        return Begin.AGREE, end_of_working_day(row.review_due_at, 2)
    return None


def _appraised_by(row: Row[Any], known: _Known) -> datetime:
    """Return the appraisal's deadline; only the year-end one takes it from the calendar."""
    key = (row.cluster_id, row.year)
    if row.code is not PeriodCode.YEAR_END:
        return appraisal_due(row.closed_at, None)
    chosen = known.dates.get(key, {}).get(YearStep.APPRAISAL)
    return appraisal_due(row.closed_at, chosen, row.year if key in known.planned else None)
