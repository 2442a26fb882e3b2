"""Derive the head's duties to begin things: a period, a conference, the next stage.

Each is due some days before the units need it. It ends when the work is done, not by a tick.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from enum import StrEnum
from itertools import pairwise
from typing import Any

from sqlalchemy import Row, case, func
from sqlmodel import Session, col

from models.autopilot.queries.reviews import Review
from models.autopilot.rules import UNITS_SCORE
from models.people.tables import Office, OpeningMode
from models.reminders.duties.active_subjects import Survey
from models.reminders.duties.calendar import ASKED_AFTER, list_responsible_heads
from models.scoring.queries.period import is_self_scored
from models.scoring.queries.sent_appraisals import IS_UNSENT
from models.scoring.queries.sheet_deadlines import compute_late_limit
from models.scoring.rules.periods import A_WEEK, compute_usual_deadline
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
from models.shared.dates import (
    add_working_days,
    compute_day_end,
    compute_working_day_end,
    find_working_day_by,
    get_local_date,
)
from models.shared.duties import Duty, DutyKind
from models.shared.grammar.period_days import find_period_days
from models.shared.tables import CLUSTERS, YEARS, fetch_prepared, select_columns
from models.year.queries.calendar_rows import YearRecords
from models.year.queries.calendar_state import PERIOD_OF, StepState, YearCalendar
from models.year.queries.coming_meetings import list_meetings_to_call
from models.year.queries.current_review import list_nearby_years
from models.year.queries.review_deadlines import REVIEW_OF, find_deadline
from models.year.queries.scored_periods import (
    find_latest_table,
    list_scored_periods,
    map_derived_periods,
)
from models.year.rules.review_deadlines import Milestone, Schedule
from models.year.rules.steps import DateSource, YearStep, compute_appraisal_deadline

UNITS_ARE_CALLED = timedelta(days=7)
"""How long before a conference the units should be invited."""
DAYS_TO_DERIVE = 2
"""Working days for opening a derived period, from the lock of its last part."""


class StageToBegin(StrEnum):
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
_IS_EXPLANATION = (col(Exchange.period_id) == Period.id) & (
    col(Exchange.kind) == ExchangeKind.EXPLANATION
)
_AWAITS_REPLY = (
    select_columns(Exchange.id).where(_IS_EXPLANATION, col(Exchange.answered_at).is_(None)).exists()
)
_REPLIED_AT = (
    select_columns(func.max(col(Exchange.answered_at))).where(_IS_EXPLANATION).scalar_subquery()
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
        func.count(case((_HANDED_IN & IS_UNSENT, 1))).label("to_appraise"),
        func.max(case((~_HANDED_IN, col(Sheet.due_at)))).label("last_due"),
        func.max(col(Sheet.explain_until)).label("explained_by"),
        func.max(_SUBMITTED_AT).label("submitted_at"),
        func.max(col(Sheet.appraised_at)).label("appraised_at"),
        _AWAITS_REPLY.label("awaits_reply"),
        _REPLIED_AT.label("replied_at"),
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


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List the heads' duties to open periods, call meetings and begin the next stage."""
    survey = survey or Survey(session, cluster_ids, now)
    if not survey.concerns(Office.HEAD):
        return []
    periods = fetch_prepared(session, _PERIODS, clusters=cluster_ids, years=survey.years)
    if not survey.has.calendar and not periods:
        return []
    duties: list[Duty] = []
    for row in survey.records.planned:
        key = (row.cluster_id, row.year)
        if key not in survey.calendars or not survey.calendars[key].has_begun(now):
            continue
        opened = {x.code: x.due_at for x in periods if (x.cluster_id, x.year) == key}
        duties += _list_openings(survey, row, opened)
    return [*duties, *(duty for row in periods for duty in _iterate_period_duties(survey, row))]


_GOING_ON = _PERIODS.where(col(Period.stage).in_((Stage.SCORING, Stage.REVIEW)))


def find_next_duty_times(
    session: Session, cluster_ids: Sequence[int], now: datetime
) -> dict[int, datetime]:
    """Map each cluster to when a deadline next passes, which gives its head a new duty."""
    moments: dict[int, datetime] = {}
    years = list_nearby_years(get_local_date(now))
    for row in fetch_prepared(session, _GOING_ON, clusters=cluster_ids, years=years):
        ends = _compute_last_moment(row) if row.stage is Stage.SCORING else row.review_due_at
        if ends is not None and ends >= now:
            near = ends + timedelta(seconds=1)
            moments[row.cluster_id] = min(near, moments.get(row.cluster_id, near))
    return moments


def _compute_last_moment(row: Row[Any]) -> datetime:
    """Return until when the period accepts sheets, including returned ones with a later day."""
    return compute_late_limit(
        max(row.due_at, row.last_due or row.due_at), row.grace_days, row.late_until
    )


def _list_openings(
    survey: Survey, row: Row[Any], opened: Mapping[PeriodCode, datetime]
) -> Iterator[Duty]:
    """Yield the duties to call a year's conferences, and to open what does not open by itself."""
    calendar = survey.calendars[row.cluster_id, row.year]
    if not calendar.reminds_of_reviews:
        return
    records = survey.records_by_cluster[row.cluster_id]
    scored = list_scored_periods(survey.session, records, row.year)
    derived = map_derived_periods(survey.session, records, row.year)

    def address(
        what: StageToBegin, code: str, due_at: datetime, until: datetime, *, is_suggested: bool
    ) -> Iterator[Duty]:
        for unit_id in list_responsible_heads(survey.list_heads(row.cluster_id, row.year), due_at):
            yield Duty(
                kind=DutyKind.DOCUMENT,
                thing=f"begin:{row.year}:{code}",
                ref=f"{row.year}:{code}",
                cluster_id=row.cluster_id,
                unit_id=unit_id,
                due_at=due_at,
                until=until,
                about={"year": row.year, "code": code, "begin": what.value},
                since=row.planned_at,
                is_suggested=is_suggested,
            )

    for state in list_meetings_to_call(calendar, survey.now):
        # Without a date she is asked for one instead, unless the review is under way.
        is_under_way = any(
            review.conference is state.step and code in opened for code, review in REVIEW_OF.items()
        )
        if state.source is not DateSource.USUAL or is_under_way:
            due_at = _count_back(calendar, state, UNITS_ARE_CALLED)
            # Only advice, because the invitations may have gone on paper.
            yield from address(
                StageToBegin.MEETING, state.step.value, due_at, state.starts_at, is_suggested=True
            )

    for step, code in PERIOD_OF.items():
        state = calendar.get_state(step)
        if code not in scored or state.link is not None or state.at <= row.planned_at:
            continue
        due_at = _count_back(calendar, state, UNITS_SCORE)
        duties = address(
            StageToBegin.PERIOD,
            step.value,
            due_at,
            state.at + ASKED_AFTER,
            is_suggested=state.is_suggested,
        )
        if not _is_left_to_head(survey.session, records, calendar, state):
            duties = _keep_if_missed(duties, Review(survey.session, calendar, code, survey.now))
        yield from _wait_for_parts(duties, code, derived)

    for code, due_at, at in _list_missing_periods(row, scored, opened):
        duties = address(
            StageToBegin.PERIOD, code.value, due_at, at + ASKED_AFTER, is_suggested=row.is_tentative
        )
        yield from _wait_for_parts(duties, code, derived)


def _wait_for_parts(
    duties: Iterable[Duty], code: PeriodCode, derived: Mapping[PeriodCode, datetime | None]
) -> Iterator[Duty]:
    """Yield the duties to open a period; for a derived one, only once its parts are locked."""
    if code not in derived:
        yield from duties
    elif locked_at := derived[code]:
        for duty in duties:
            due_at = max(duty.due_at, compute_working_day_end(locked_at, DAYS_TO_DERIVE))
            until = max(duty.until or due_at, due_at + ASKED_AFTER)
            yield replace(duty, due_at=due_at, until=until, since=locked_at)


def _is_left_to_head(
    session: Session, records: YearRecords, calendar: YearCalendar, sheets: StepState
) -> bool:
    """Say whether a review has a date and a table, and the clock will not open it."""
    table = find_latest_table(session, records, calendar.year)
    if table is None or sheets.source is DateSource.USUAL:
        return False
    is_automatic = calendar.opening_mode is OpeningMode.AUTOMATIC
    return not (is_automatic and is_self_scored(table, PERIOD_OF[sheets.step]))


def _keep_if_missed(duties: Iterable[Duty], review: Review) -> Iterator[Duty]:
    """Yield the duties to open a review only if the clock cannot do so for a chosen deadline.

    They have no reminders, because the calendar's own question is one.
    """
    sheets = review.sheets
    is_due = review.now >= sheets.at - UNITS_SCORE
    if is_due and not sheets.is_suggested and review.is_too_late_to_open:
        today_ends_at = compute_day_end(get_local_date(review.now))
        for duty in duties:
            yield replace(duty, due_at=today_ends_at, is_suggested=True, reminder_days=())


def _count_back(calendar: YearCalendar, state: StepState, needed: timedelta) -> datetime:
    """Return by when a step has to be begun. Nothing is overdue on the day that it is planned."""
    is_mid_year = state.step in (YearStep.MID_REPORT, YearStep.MID_REVIEW)
    review = calendar.reviews[PeriodCode.MID_YEAR if is_mid_year else PeriodCode.YEAR_END]
    day = find_working_day_by(get_local_date(state.at - needed))
    if planned_at := review.adopted_at or calendar.planned_at:
        day = max(day, get_local_date(planned_at))
    return min(compute_day_end(day), state.at)


def _list_missing_periods(
    row: Row[Any], scored: Sequence[PeriodCode], opened: Mapping[PeriodCode, datetime]
) -> Iterator[tuple[PeriodCode, datetime, datetime]]:
    """Yield the quarters and months, and the week after the last one opened, which may lapse.

    Each comes with the day by which it should be opened, and with its own deadline.
    """
    for last, following in reversed([*pairwise(code for code in scored if code.is_week)]):
        if last in opened and following not in opened:
            yield following, opened[last] + A_WEEK, opened[last] + A_WEEK
        if last in opened or following in opened:
            break
    for code in scored:
        if code in REVIEWS or code in opened or code.is_week:
            continue
        ends = compute_day_end(
            find_working_day_by(find_period_days(code, row.year, row.year_kind)[1])
        )
        if ends > row.planned_at:
            yield code, ends, compute_usual_deadline(code, row.year, row.year_kind)


def _iterate_period_duties(survey: Survey, row: Row[Any]) -> Iterator[Duty]:
    """Yield the head's duty to begin a period's next stage, once nothing blocks it."""
    schedule = survey.schedules[row.cluster_id, row.year, row.code]
    now = survey.now
    next_stage = _find_next_stage(row, schedule, now)
    if next_stage is None:
        return
    what, due_at = next_stage
    if what is StageToBegin.AGREE and schedule.preparatory_at:
        if schedule.awaits_preparatory(now):
            return
        due_at = max(due_at, compute_working_day_end(schedule.preparatory_at, 1))
    if (
        what is not StageToBegin.OPEN
        and schedule.conference_at
        and row.due_at < schedule.conference_at
    ):
        due_at = min(due_at, _find_latest(what, row, schedule.conference_at) or due_at)

    # Opening the vote on a review's table closes the scoring and shows the table.
    is_done_by_vote = row.code in REVIEWS and what in (StageToBegin.CLOSE, StageToBegin.OPEN)
    about = {
        "year": row.year,
        "code": row.code.value,
        "begin": what.value,
        "has_sheets": row.submitted_at is not None,
    }
    reminder_days = None
    repeated_on = None
    last_day = due_at
    if is_done_by_vote and what is StageToBegin.OPEN:
        reminder_days = _list_days_to_open_table(row, schedule, due_at)
    elif is_done_by_vote and row.to_appraise:
        last_day = _find_appraisal_day(schedule, due_at) or due_at
        repeated_on = _find_second_day_to_close(due_at, last_day)

    for unit_id, _ in survey.list_heads(row.cluster_id, row.year):
        yield Duty(
            kind=DutyKind.DOCUMENT,
            thing=f"begin:{row.id}:{what.value}",
            ref=str(row.id),
            cluster_id=row.cluster_id,
            unit_id=unit_id,
            due_at=due_at,
            until=last_day + ASKED_AFTER,
            about=about,
            is_suggested=is_done_by_vote,
            is_done_by_vote=is_done_by_vote,
            reminder_days=reminder_days,
            repeated_on=repeated_on,
        )


def _find_second_day_to_close(due_at: datetime, appraise_by: datetime) -> date | None:
    """Return the day for a second reminder to close: the eve of the appraisal's day, if in time.

    A head who overlooks both is next asked for the table, when the days to explain are gone.
    """
    first = find_working_day_by(get_local_date(due_at))
    eve = find_working_day_by(get_local_date(appraise_by) - timedelta(days=1))
    second = max(eve, add_working_days(first, 1))
    return second if second <= get_local_date(appraise_by) else None


def _list_days_to_open_table(
    row: Row[Any], schedule: Schedule, due_at: datetime
) -> tuple[date, ...]:
    """Return the table's day and the next, or later ones if the appraisal has ended late.

    Asking on an earlier day would cut short the units' time to explain.
    """
    if row.awaits_reply:
        return ()
    ready_at = max(filter(None, (row.closed_at, row.appraised_at, row.replied_at)))
    first = max(
        find_working_day_by(get_local_date(due_at)), add_working_days(get_local_date(ready_at), 1)
    )
    return list_days_to_ask(first, schedule.find_next_meeting(ready_at))


def list_days_to_ask(first: date, meeting_at: datetime | None) -> tuple[date, ...]:
    """Return a day to ask the head, and the next working day unless the meeting has come."""
    second = add_working_days(first, 1)
    if meeting_at and second >= get_local_date(meeting_at):
        return (first,)
    return first, second


def _find_appraisal_day(schedule: Schedule, closed_at: datetime) -> datetime | None:
    """Return by when to appraise if scoring is closed then; None if the conference is no later."""
    if schedule.conference_at and schedule.conference_at <= closed_at:
        return None
    usual = compute_appraisal_deadline(closed_at, schedule.appraisal_at)
    return schedule.propose_deadline(Milestone.APPRAISAL, usual, closed_at)


def _find_latest(what: StageToBegin, row: Row[Any], conference_at: datetime) -> datetime | None:
    """Return the latest start of a stage for the conference; None if the last one runs past it."""
    if what is StageToBegin.CLOSE:
        return (
            conference_at if not row.missing or _compute_last_moment(row) < conference_at else None
        )
    evening = compute_day_end(get_local_date(conference_at))  # the table may be agreed in the hall
    return evening if row.review_due_at < evening else None


def _find_next_stage(
    row: Row[Any], schedule: Schedule, now: datetime
) -> tuple[StageToBegin, datetime] | None:
    if row.stage is Stage.SCORING:
        last = _compute_last_moment(row)
        if row.missing and now <= last:
            return None
        complete_at = max(row.due_at, row.submitted_at or row.due_at)
        ended_at = last if row.missing else complete_at
        due_at = compute_working_day_end(ended_at, 1)
        appraisal_at = schedule.deadlines.get(Milestone.APPRAISAL, schedule.appraisal_at)
        if appraisal_at and appraisal_at > ended_at:  # appraising begins with the closing
            due_at = min(due_at, appraisal_at)
        return StageToBegin.CLOSE, due_at
    if row.stage is Stage.APPRAISAL and row.closed_at and not row.to_appraise:
        return StageToBegin.OPEN, find_deadline(schedule, Milestone.TABLE, row) or now
    if row.stage is Stage.REVIEW and row.review_due_at and not row.objections:
        if now <= row.review_due_at:
            return None
        return StageToBegin.AGREE, compute_working_day_end(row.review_due_at, 2)
    return None
