"""Read the date and the progress of each step of a year from a cluster's records."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Row

from models.meetings.tables import is_written_up
from models.scoring.rules.stages import Stage
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.shared.years import YearKind
from models.year.queries.calendar_rows import Rows, YearRecords
from models.year.queries.calendar_state import (
    MEETING_OF,
    PERIOD_OF,
    STEP_OF,
    Link,
    LinkKind,
    StepState,
)
from models.year.queries.conferences import find_called_meeting, is_conference_held
from models.year.queries.progress import list_done_steps
from models.year.queries.review_deadlines import (
    find_deadline,
)
from models.year.queries.suggested_dates import list_suggested_steps
from models.year.rules.review_deadlines import Milestone, Schedule
from models.year.rules.steps import (
    USUAL,
    DateSource,
    Who,
    YearStep,
    compute_usual_moment,
    compute_usual_working_moment,
    find_unordered,
    place_dossier,
)

Key = tuple[int, int]
"""A cluster's id and a year."""
_STEP_CODES = frozenset(step.value for step in YearStep)
_SCORED = (Stage.SCORING, Stage.APPRAISAL)
_WHILE_SCORED = (YearStep.APPRAISAL, YearStep.CROSS)
_SKIPPABLE = (YearStep.GUIDANCE, YearStep.CROSS)
_A_MEETING_LASTS = timedelta(hours=12)
"""When a meeting that nobody has closed stops being under way. It makes no conference held."""


def group_dates(rows: Rows) -> dict[Key, dict[YearStep, datetime]]:
    """Group chosen dates by cluster and year."""
    dates: dict[Key, dict[YearStep, datetime]] = {}
    for row in rows:
        if row.code in _STEP_CODES:
            dates.setdefault((row.cluster_id, row.year), {})[YearStep(row.code)] = row.at
    return dates


def group_done(rows: Rows) -> dict[Key, dict[YearStep, set[int]]]:
    """Group the units that have done a step by cluster and year."""
    done_steps: dict[Key, dict[YearStep, set[int]]] = {}
    for row in rows:
        steps = done_steps.setdefault((row.cluster_id, row.year), {})
        steps.setdefault(YearStep(row.code), set()).add(row.unit_id)
    return done_steps


def read_steps(
    records: YearRecords, key: Key, year_end: Schedule, now: datetime
) -> list[StepState]:
    """Read each step from the records of one cluster and year, before any date is derived."""
    year = key[1]
    year_kind = records.get_year_kind(key[0])
    planned = bool(records.planned)
    units = frozenset(row.unit_id for row in records.members)
    chosen = group_dates(records.dates).get(key, {})
    told = group_done(records.done).get(key, {})
    periods = {row.period: row for row in records.periods}
    for row in records.reports:
        told.setdefault(STEP_OF[row.period], set()).add(row.unit_id)
    finished = list_done_steps(records, year)
    suggested = list_suggested_steps(records, *key)
    inherited = {row.code for row in records.dates if row.source is DateSource.LAST_YEAR}
    typed = records.chosen
    states = []
    for step in YearStep:
        link, at, over = _find_link(step, periods)
        scored = link is not None and step in PERIOD_OF  # then the sheets say who has done it
        done_units = set() if scored else told.get(step, set())
        by_units = USUAL[step].who is Who.UNITS
        done = over or (bool(done_units) and units <= done_units if by_units else step in finished)
        usual_at = compute_usual_working_moment(step, year, year_kind)
        # A calendar that an earlier version put in force keeps its days off.
        at = (
            at
            or chosen.get(step)
            or (compute_usual_moment(step, year, year_kind) if planned else usual_at)
        )
        last = periods.get(PeriodCode.YEAR_END)
        is_suggested = link is None and step in suggested
        is_skipped = done and step in _SKIPPABLE and link is None and step not in told
        if step is YearStep.APPRAISAL and last and last.closed_at:
            at = find_deadline(year_end, Milestone.APPRAISAL, last) or at
            is_suggested = False
            is_skipped = done and not last.has_appraisal
        done_by = frozenset(done_units) & units
        is_chosen = (*key, step.value) in typed
        source = DateSource.CALENDAR
        if is_suggested:
            source = DateSource.LAST_YEAR if step in inherited else DateSource.USUAL
        state = StepState(
            step=step,
            at=at,
            usual_at=usual_at,
            done=done,
            done_by=done_by,
            link=link,
            is_skipped=is_skipped,
            is_suggested=is_suggested,
            is_chosen=is_chosen,
            source=source,
            has_all_sheets=scored and not periods[PERIOD_OF[step]].awaits_sheets,
        )
        if step is YearStep.SIGNING and records.agreements:
            state = replace(
                state,
                at=records.agreements[-1].sign_by,
                is_sent=True,
                is_suggested=False,
                source=DateSource.CALENDAR,
            )
        states.append(read_conference(records, state, now) if step in MEETING_OF else state)
    return _date_dossier(states, chosen, year, year_kind, planned=planned)


def read_conference(records: YearRecords, planned: StepState, now: datetime) -> StepState:
    """Give a planned conference the date of its invitation, if any, and say whether it is over."""
    is_held = is_conference_held(records, planned.step)
    meeting = find_called_meeting(records, planned.step)
    if meeting is None:
        return replace(planned, done=is_held, is_on_paper=is_held)

    starts_at = meeting.starts_at
    is_on_paper = meeting.is_held_on_paper and starts_at <= now
    is_time_up = now > starts_at + _A_MEETING_LASTS or get_local_date(now) > get_local_date(
        starts_at
    )
    # Nobody is asked about a preparatory meeting, and the steps after it must not wait for it.
    ends_by_clock = is_held or planned.step is YearStep.PREPARATORY
    return replace(
        planned,
        at=starts_at,
        done=meeting.closed_at is not None or is_on_paper or (ends_by_clock and is_time_up),
        link=Link(LinkKind.MEETING, meeting.id, movable=False),
        is_suggested=False,
        source=DateSource.CALENDAR,
        is_on_paper=is_on_paper and not is_written_up(meeting),
    )


def _date_dossier(
    steps: list[StepState],
    chosen: Mapping[YearStep, datetime],
    year: int,
    year_kind: YearKind,
    *,
    planned: bool,
) -> list[StepState]:
    """Date a draft calendar's dossier after its meeting; a date in force or chosen stays."""
    states = {state.step: state for state in steps}
    plan = {state.step: state.at for state in steps}
    dossier = states[YearStep.DOSSIER]
    if planned or YearStep.DOSSIER in chosen:
        has_preparatory = not find_unordered(plan)
        usual_at = place_dossier(plan, year, has_preparatory=has_preparatory, year_kind=year_kind)
        states[dossier.step] = replace(dossier, usual_at=usual_at)
    else:
        has_preparatory = bool(states[YearStep.PREPARATORY].link) or YearStep.PREPARATORY in chosen
        at = place_dossier(plan, year, has_preparatory=has_preparatory, year_kind=year_kind)
        states[dossier.step] = replace(dossier, at=at, usual_at=at)
    return list(states.values())


def _find_link(
    step: YearStep, periods: Mapping[PeriodCode, Row[Any]]
) -> tuple[Link | None, datetime | None, bool]:
    """Return the link to the step's period or round, its date, and whether the step is over."""
    if step in PERIOD_OF and (period := periods.get(PERIOD_OF[step])):
        scoring = period.stage is Stage.SCORING
        return Link(LinkKind.PERIOD, period.id, scoring), period.due_at, not scoring
    period = periods.get(PeriodCode.YEAR_END)
    if period is None:
        return None, None, False
    past = period.stage not in _SCORED
    if step is YearStep.CROSS and period.cross_due is not None:
        over = past or period.crossed_at is not None
        return Link(LinkKind.ROUND, period.id, not over), period.cross_due, over
    return None, None, past and step in _WHILE_SCORED
