"""Derive a cluster's calendar from its records, and find the year that it is working on."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from enum import StrEnum
from types import MappingProxyType
from typing import Any

from sqlalchemy import Row
from sqlmodel import Session, col, select

from models.meetings.tables import MeetingKind
from models.people.queries.year_kind import load_year_kind
from models.people.rules.features import Feature, read_features
from models.people.tables import ClusterKind, EmulationYear, Office, OpeningMode, ScoringScope
from models.scoring.rules.periods import end_of_week, usual_due
from models.scoring.rules.stages import Stage
from models.scoring.tables import PeriodCode, Sheet
from models.shared.dates import local_date
from models.shared.years import YearKind
from models.year.queries.calendar_rows import Rows, YearRecords, load_records
from models.year.queries.current_review import find_current_review, pick_current_review
from models.year.queries.inherited_dates import map_inherited_dates
from models.year.queries.progress import find_coming_term, list_done_steps
from models.year.queries.review_deadlines import (
    REVIEW_OF,
    apply_period,
    build_schedules,
    find_deadline,
)
from models.year.queries.scored_periods import is_in_scope
from models.year.queries.suggested_dates import list_suggested_steps
from models.year.rules.expected_dates import GivenDates, derive_dates
from models.year.rules.review_deadlines import Milestone, Schedule
from models.year.rules.steps import (
    FOLLOWERS,
    LATER,
    USUAL,
    DateSource,
    StepMove,
    UsualDate,
    Who,
    YearStep,
    compute_meeting_start,
    find_disorder,
    find_unordered,
    first_and_last_day,
    is_usual,
    moved_plan,
    place_dossier,
    usual_moment,
    usual_working_moment,
)

MEETING_OF: Mapping[YearStep, MeetingKind] = MappingProxyType(
    {
        YearStep.MID_REVIEW: MeetingKind.MID_YEAR,
        YearStep.PREPARATORY: MeetingKind.PREPARATORY,
        YearStep.YEAR_REVIEW: MeetingKind.YEAR_END,
    }
)
PERIOD_OF: Mapping[YearStep, PeriodCode] = MappingProxyType(
    {YearStep.MID_REPORT: PeriodCode.MID_YEAR, YearStep.YEAR_REPORT: PeriodCode.YEAR_END}
)
STEP_OF: Mapping[PeriodCode, YearStep] = MappingProxyType(
    {code: step for step, code in PERIOD_OF.items()}
)
_FEATURE_OF = {YearStep.REGISTRATION: Feature.REGISTRATION, YearStep.CROSS: Feature.CROSS}
_STEP_CODES = frozenset(step.value for step in YearStep)
_SCORED = (Stage.SCORING, Stage.APPRAISAL)
_AFTER_SHEETS = (YearStep.APPRAISAL, YearStep.CROSS, YearStep.PREPARATORY, YearStep.DOSSIER)
_SHEETS_OF = {review.conference: STEP_OF[code] for code, review in REVIEW_OF.items()}
_ENDS_WITH = {
    step: code
    for code, review in REVIEW_OF.items()
    for step in (review.conference, *review.steps.values())
}
_YEAR_END_ADOPTED = REVIEW_OF[PeriodCode.YEAR_END].get_code(Milestone.OBJECTIONS)
_SKIPPABLE = (YearStep.GUIDANCE, YearStep.CROSS)
_A_MEETING_LASTS = timedelta(hours=12)
"""A meeting that nobody has closed counts as over this long after its start."""


class LinkKind(StrEnum):
    """The kinds of object that can determine a step's date."""

    PERIOD = "period"
    ROUND = "round"
    MEETING = "meeting"


@dataclass(frozen=True, slots=True)
class Link:
    """The period, round or meeting that sets a step's date. `ref` is a period or meeting id."""

    kind: LinkKind
    ref: int
    movable: bool
    """Whether moving the step moves this date; a meeting is rescheduled on its own screen."""


@dataclass(frozen=True, slots=True)
class StepState:
    """A step of a cluster's year."""

    step: YearStep
    at: datetime
    usual_at: datetime
    done: bool
    done_by: frozenset[int] = frozenset()
    """The current members that have done their part of the step."""
    link: Link | None = None
    is_skipped: bool = False
    """Whether it counts as done only because the year has gone on without it."""
    is_suggested: bool = False
    """Whether its date is only expected, as nobody chose it for this year. It is never overdue."""
    is_chosen: bool = False
    """Whether the head has typed its date."""
    is_sent: bool = False
    """Whether its date is that of an agreement which the units were sent."""
    source: DateSource = DateSource.CALENDAR
    is_void: bool = False
    """Whether it is a meeting whose day does not count: see `_list_void_meetings`."""
    is_waived: bool = False
    """Whether it is a conference that nobody dated, of a review decided without a meeting."""

    @property
    def starts_at(self) -> datetime:
        """When a meeting on this date begins: at the usual hour, unless one was given."""
        return compute_meeting_start(self.at)

    @property
    def is_settled(self) -> bool:
        """Whether it was done, or the cluster has done without it."""
        return self.done or self.is_waived

    @property
    def usual(self) -> UsualDate:
        """The step's defaults, which are the same in every year."""
        return USUAL[self.step]

    @property
    def asked(self) -> bool:
        """Whether the calendar itself sends reminders for the step."""
        return self.usual.asked

    @property
    def by_units(self) -> bool:
        """Whether each unit does the step, rather than the head."""
        return self.usual.who is Who.UNITS

    def is_held(self, now: datetime) -> bool:
        """Return whether the step is a meeting that has begun and is not over."""
        is_meeting = self.link is not None and self.link.kind is LinkKind.MEETING
        return is_meeting and self.at <= now and not self.done

    @property
    def movable(self) -> bool:
        """Whether the step's date can be changed in the calendar."""
        return not (self.done or self.is_sent) and (self.link is None or self.link.movable)


@dataclass(frozen=True, slots=True)
class YearCalendar:
    """A cluster's year, its steps in the order of their dates."""

    cluster_id: int
    cluster_name: str
    kind: ClusterKind
    year: int
    theme: str
    planned_at: datetime | None
    steps: tuple[StepState, ...]
    units: Mapping[int, str]
    """Unit id -> short name, in the roster's order."""
    heads: frozenset[int]
    """The units that are the cluster's head today."""
    scheduled: frozenset[YearStep] = frozenset()
    """The conferences from which deadlines were counted backwards."""
    features: frozenset[Feature] = frozenset(Feature)
    hidden: tuple[StepState, ...] = ()
    """Steps that do not apply: see `_list_hidden_steps`."""
    reviews: Mapping[PeriodCode, Schedule] = field(default_factory=dict)
    """Each review's meetings, and the dates that bind in its unfinished stages."""
    scoring_scope: ScoringScope = ScoringScope.ALL
    opening_mode: OpeningMode = OpeningMode.AUTOMATIC
    reminds_of_reviews: bool = True
    year_kind: YearKind = YearKind.CALENDAR

    def has_begun(self, now: datetime) -> bool:
        """Say whether the year's first day has come."""
        return self.year_kind.first_day(self.year) <= local_date(now)

    def is_planned(self, step: YearStep) -> bool:
        """Say whether the cluster has such a meeting, and nothing has overtaken its date."""
        state = self.state(step)
        if state.link is not None:
            return True
        if state.is_void or state in self.hidden:
            return False
        if step is YearStep.PREPARATORY:
            is_own = state.source is not DateSource.USUAL
            return state.is_chosen or (is_own and self.has_preparatory)

        sheets = self.state(_SHEETS_OF[step])
        is_overtaken = local_date(sheets.at) > local_date(state.at)
        return not (state.is_suggested and is_overtaken)

    def is_ahead(self, step: YearStep, now: datetime) -> bool:
        """Say whether a meeting is still to come, whether or not it was called in the bot."""
        state = self.state(step)
        closing = self.state(YearStep.YEAR_REVIEW)
        if state.is_settled or state.starts_at <= now or (closing.link and closing.at <= now):
            return False
        return self.is_planned(step)

    def has_ended(self, code: PeriodCode, now: datetime) -> bool:
        """Say whether a review's conference was held, or its day has gone by in silence."""
        state = self.state(REVIEW_OF[code].conference)
        is_past = local_date(state.at) < local_date(now)
        return state.done or (is_past and self.is_planned(state.step))

    def scores(self, code: PeriodCode) -> bool:
        """Say whether the cluster has not chosen to do without scoring in that period."""
        return is_in_scope(self.scoring_scope, code)

    def is_optional(self, state: StepState) -> bool:
        """Return whether the year goes on without this step unless the head dates or begins it."""
        if state.link or state.is_chosen:
            return False
        if state.step is YearStep.GUIDANCE or state.is_waived:
            return True
        left_out = state.step in (YearStep.CROSS, YearStep.PREPARATORY)
        return left_out and (self._follows_conference(state) or bool(find_unordered(self.plan)))

    def _follows_conference(self, state: StepState) -> bool:
        return YearStep.YEAR_REVIEW in self.scheduled or state.source is DateSource.DERIVED

    def is_undated(self, state: StepState) -> bool:
        """Return whether this is a preparatory meeting whose date only follows the conference."""
        is_left_out = state.step is YearStep.PREPARATORY and self.is_optional(state)
        return is_left_out and self._follows_conference(state)

    @property
    def can_drop_preparatory(self) -> bool:
        """Whether a preparatory meeting is dated but not called, and the year can do without it."""
        state = self.state(YearStep.PREPARATORY)
        is_spare = self.planned_at is None or self.is_optional(replace(state, is_chosen=False))
        return state.is_chosen and state.link is None and is_spare

    def is_dated(self, state: StepState) -> bool:
        """Return whether the head has given a meeting its day, or has called it."""
        return state.is_chosen or state.link is not None or state.step in self.scheduled

    def find_dated_start(self, kind: MeetingKind, now: datetime) -> datetime | None:
        """Return the start of a coming meeting that the head has dated but not called yet."""
        for state in self.steps:
            if MEETING_OF.get(state.step) is kind and self.is_dated(state) and not state.link:
                return state.starts_at if state.starts_at > now else None
        return None

    @property
    def has_preparatory(self) -> bool:
        """Whether the head has called a preparatory meeting, or has dated one that is needed."""
        state = self.state(YearStep.PREPARATORY)
        is_dated = not is_usual(state.step, self.year, state.at, self.year_kind)
        return state.link is not None or (is_dated and not self.is_optional(state))

    @property
    def is_dossier_early(self) -> bool:
        """Whether the dossier is due before the only meeting that can decide what it holds."""
        dossier = self.state(YearStep.DOSSIER)
        review = self.state(YearStep.YEAR_REVIEW)
        is_before = local_date(dossier.at) < local_date(review.at)
        return is_before and not (dossier.done or review.done or self.has_preparatory)

    @property
    def unordered(self) -> frozenset[YearStep]:
        """The steps exempt from order checks. In a schedule the dossier follows the conference."""
        free = self.done.union(find_unordered(self.plan), (state.step for state in self.hidden))
        if YearStep.YEAR_REVIEW not in self.scheduled:
            is_left_out = self.is_optional(self.state(YearStep.PREPARATORY))
            return free | {YearStep.PREPARATORY} if is_left_out else free
        optional = (state.step for state in self.steps if self.is_optional(state))
        return free | {YearStep.DOSSIER, *optional}

    def find_misplaced(
        self, now: datetime, changes: Sequence[StepMove] = ()
    ) -> tuple[YearStep, YearStep] | None:
        """Find two coming steps whose dates are out of order, and return them in their proper one.

        With `changes`, only a pair that these would cause.
        """
        if not changes and self.is_dossier_early and self.state(YearStep.DOSSIER).at > now:
            return YearStep.YEAR_REVIEW, YearStep.DOSSIER
        plan = moved_plan(self.plan, changes)
        moved = {change.step for change in changes}
        ahead = (x for x in self.steps if x.at > now or x.is_held(now))
        coming = {x.step for x in ahead if not (x.done or self.is_optional(x))}
        if moved & _SHEETS_OF.keys():  # expected dates will follow the conference
            coming -= {x.step for x in self.steps if x.is_suggested and x.step not in _SHEETS_OF}
        ignored = {*YearStep} - coming - moved | find_unordered(plan)
        return find_disorder(plan, moved or coming, ignored)

    def passed(self, state: StepState, now: datetime) -> bool:
        """Return whether a step that is not done has lapsed, so that nobody is asked for it.

        Its date came before the calendar was in force, or the date is past and the step is optional
        or its review has ended or a following step took place without it.
        """
        if state.done:
            return False
        review_code = _ENDS_WITH.get(state.step)
        if self.is_optional(state) or (review_code and self.has_ended(review_code, now)):
            return state.at <= now
        followed = not state.asked and any(
            after in self.done for after in FOLLOWERS.get(state.step, ())
        )
        if state.step is YearStep.PREPARATORY:  # the dossier may still be on its way then
            review = self.state(YearStep.YEAR_REVIEW)
            followed = followed or (review.link is not None and review.at <= now)
        return state.at <= (self.planned_at or now) or (followed and state.at <= now)

    def present(self, now: datetime) -> StepState | None:
        """Return the current step: the first one that is under way or still ahead."""
        waiting = (
            state for state in self.steps if not (state.is_settled or self.passed(state, now))
        )
        return next((state for state in waiting if state.link or state.at >= now), None)

    def overdue(self, now: datetime) -> tuple[StepState, ...]:
        """Return the steps whose chosen date has passed and which nobody has done or begun.

        Cross-scoring is the head's choice: where no round was opened, nothing is missing.
        """
        return tuple(
            state
            for state in self.steps
            if state.at < now
            and state.step is not YearStep.CROSS
            and not (state.done or state.link or state.is_suggested or self.passed(state, now))
        )

    def place(self, state: StepState) -> int:
        """Return the step's position in the year, counted from 1."""
        return self.steps.index(state) + 1

    def state(self, step: YearStep) -> StepState:
        """Return the state of a step, even of a hidden one."""
        return next(state for state in (*self.steps, *self.hidden) if state.step is step)

    @property
    def plan(self) -> dict[YearStep, datetime]:
        """Each step's date."""
        return {state.step: state.at for state in (*self.steps, *self.hidden)}

    @property
    def done(self) -> frozenset[YearStep]:
        """The steps that are done."""
        return frozenset(state.step for state in self.steps if state.done)

    @property
    def fixed(self) -> frozenset[YearStep]:
        """The steps that never move along with another step."""
        return frozenset(state.step for state in self.steps if not state.movable).union(
            self.scheduled, self.unordered
        )


Key = tuple[int, int]
"""A cluster's id and a year."""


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


def year_calendar(
    session: Session, cluster_id: int, year: int, now: datetime, unit_id: int | None = None
) -> YearCalendar:
    """Load a cluster's calendar as it stands at `now`; with `unit_id`, with that unit's limits."""
    records = load_records(session, [cluster_id], [year - 1, year], local_date(now))
    periods = [row.id for row in records.periods if row.year == year]
    own = select(Sheet).where(Sheet.unit_id == unit_id, col(Sheet.period_id).in_(periods))
    return build_calendar(
        records, cluster_id, year, now, session.exec(own).all() if unit_id else ()
    )


def build_calendar(
    records: YearRecords, cluster_id: int, year: int, now: datetime, sheets: Sequence[Sheet] = ()
) -> YearCalendar:
    """Derive a cluster's calendar from records of that year and the last, and a unit's `sheets`.

    Until the year's dates are stored, it shows those that it will inherit.
    """
    is_stored = any((row.cluster_id, row.year) == (cluster_id, year) for row in records.planned)
    inherited = {} if is_stored else map_inherited_dates(records, cluster_id, year)

    records = records.narrow(cluster_id, year)
    schedules = build_schedules(records.dates, records.meetings, records.planned)
    reviews = {code: schedules[cluster_id, year, code] for code in REVIEW_OF}
    steps = _steps(records, (cluster_id, year), reviews[PeriodCode.YEAR_END], now)
    steps = _replace_expected(steps, inherited, DateSource.LAST_YEAR)
    steps = _follow_conferences(steps, records, (cluster_id, year))
    void = _list_void_meetings(steps, records)
    steps = [replace(state, is_void=True) if state.step in void else state for state in steps]
    steps = _waive_conferences(steps, records)

    own = {sheet.period_id: sheet for sheet in sheets}
    for period in (row for row in records.periods if row.period in reviews):
        reviews[period.period] = apply_period(reviews[period.period], period, own.get(period.id))
    cluster = records.clusters[0]
    row = next(iter(records.years), None)
    opened = {period.period for period in records.periods}
    for code in REVIEW_OF:
        if code not in opened and not is_in_scope(cluster.scoring_scope, code):
            reviews[code] = replace(reviews[code], deadlines={})
    units = {member.unit_id: member.short_name for member in records.members}
    heads = {term.unit_id for term in records.offices if term.office is Office.HEAD}
    steps = sorted(steps, key=lambda state: find_listed_date(state, steps))
    features = read_features(cluster.features)
    planned_at = row.planned_at if row else None
    hidden = _list_hidden_steps(steps, features, cluster.scoring_scope, planned_at)
    return YearCalendar(
        cluster_id=cluster_id,
        cluster_name=cluster.name,
        kind=cluster.cluster_kind,
        year=year,
        theme=(row.theme or "") if row else "",
        planned_at=planned_at,
        steps=tuple(state for state in steps if state.step not in hidden),
        units=units,
        heads=frozenset(heads & units.keys()),
        scheduled=frozenset(REVIEW_OF[x].conference for x in reviews if reviews[x].adopted_at),
        features=features,
        hidden=tuple(state for state in steps if state.step in hidden),
        reviews=reviews,
        scoring_scope=cluster.scoring_scope,
        opening_mode=cluster.opening_mode,
        reminds_of_reviews=cluster.reminds_of_reviews,
        year_kind=cluster.year_kind,
    )


def _replace_expected(
    steps: Iterable[StepState], dates: Mapping[YearStep, datetime], source: DateSource
) -> list[StepState]:
    """Give these dates to the steps for which nobody has chosen one."""
    return [
        replace(state, at=dates[state.step], source=source)
        if state.is_suggested and state.step in dates
        else state
        for state in steps
    ]


def _follow_conferences(steps: list[StepState], records: YearRecords, key: Key) -> list[StepState]:
    """Derive the expected deadlines from the conferences, wherever these got their days."""
    if not any(state.is_suggested for state in steps):
        return steps

    # Adopting a review's deadlines also dates a preparatory meeting, which nobody has planned.
    is_scheduled = any(row.code == _YEAR_END_ADOPTED for row in records.dates)
    fixed = {
        state.step
        for state in steps
        if not state.is_suggested
        if state.step is not YearStep.PREPARATORY
        or state.is_chosen
        or state.link
        or not is_scheduled
    }
    given = GivenDates(
        year=key[1],
        year_kind=records.get_year_kind(key[0]),
        plan={state.step: state.at for state in steps},
        fixed=fixed,
        inherited={state.step for state in steps if state.source is DateSource.LAST_YEAR},
        known_since=_map_dating_times(records),
    )
    return _replace_expected(steps, derive_dates(given), DateSource.DERIVED)


def _map_dating_times(records: YearRecords) -> dict[YearStep, datetime]:
    """Map each meeting to when the head gave it a day that the calendar did not have before."""
    rows = {row.code: row for row in records.dates if row.source is not DateSource.USUAL}
    meetings = {row.kind: row for row in records.meetings}

    times = {}
    for step, kind in MEETING_OF.items():
        row = rows.get(step)
        meeting = meetings.get(kind)
        if meeting and (row is None or local_date(row.at) != local_date(meeting.starts_at)):
            times[step] = meeting.called_at
        elif row and row.source is DateSource.CALENDAR:
            times[step] = row.set_at
    return times


def _list_void_meetings(steps: Iterable[StepState], records: YearRecords) -> set[YearStep]:
    """List the meetings that were called off and not dated again, and the defaults that lapsed.

    A default lapses once the dossier is sent, or if the cluster was set up after that day.
    """
    dated_at = {row.code: row.set_at for row in records.dates}
    set_up_on = next((row.closing_chosen_on for row in records.years), None)

    def is_called_off(state: StepState) -> bool:
        return any(
            state.is_suggested or row.at >= dated_at.get(state.step, row.at)
            for row in records.cancelled
            if row.kind is MEETING_OF[state.step]
        )

    def has_lapsed(state: StepState) -> bool:
        is_missed = set_up_on is not None and local_date(state.at) <= set_up_on
        return state.source is DateSource.USUAL and (is_missed or bool(records.dossiers))

    uncalled = (state for state in steps if state.step in MEETING_OF and state.link is None)
    return {state.step for state in uncalled if is_called_off(state) or has_lapsed(state)}


def _waive_conferences(steps: Iterable[StepState], records: YearRecords) -> list[StepState]:
    """Mark the default conference of each review whose table was approved without a meeting."""
    approved = {row.period for row in records.periods if row.is_voted and row.stage.is_fixed}
    if any(row.kind is MeetingKind.PREPARATORY for row in records.meetings):
        approved.discard(PeriodCode.YEAR_END)

    conferences = {review.conference for code, review in REVIEW_OF.items() if code in approved}
    return [
        replace(state, is_waived=True)
        if state.step in conferences and state.source is DateSource.USUAL
        else state
        for state in steps
    ]


def _list_hidden_steps(
    steps: Iterable[StepState],
    features: Collection[Feature],
    scope: ScoringScope,
    planned_at: datetime | None,
) -> set[YearStep]:
    """List the steps of what the cluster does without, and of meetings that it never held."""
    states = {state.step: state for state in steps}
    hidden = {step for step, feature in _FEATURE_OF.items() if feature not in features}

    for sheets, code in PERIOD_OF.items():
        if is_in_scope(scope, code) or states[sheets].link:
            continue
        if Feature.REPORTS not in features:  # reports share the sheets' date
            hidden.add(sheets)
        if code is PeriodCode.YEAR_END:
            hidden.update(step for step in _AFTER_SHEETS if not states[step].link)

    if states[YearStep.YEAR_REVIEW].done and states[YearStep.PREPARATORY].link is None:
        hidden.add(YearStep.PREPARATORY)
    if planned_at and states[YearStep.MID_REVIEW].at < planned_at:
        mid_year = (YearStep.MID_REPORT, YearStep.MID_REVIEW)
        hidden.update(step for step in mid_year if states[step].source is DateSource.USUAL)
    return hidden


def find_listed_date(state: StepState, steps: Iterable[StepState]) -> datetime:
    """Return where a step is listed: at its date, but a finished one not after its conference."""
    later = LATER[state.step] if state.done and state.step is not YearStep.DOSSIER else ()
    conferences = {review.conference for review in REVIEW_OF.values()}.intersection(later)
    return min([state.at, *(other.at for other in steps if other.step in conferences)])


def _steps(records: YearRecords, key: Key, year_end: Schedule, now: datetime) -> list[StepState]:
    year = key[1]
    year_kind = records.get_year_kind(key[0])
    planned = bool(records.planned)
    units = frozenset(row.unit_id for row in records.members)
    chosen = group_dates(records.dates).get(key, {})
    told = group_done(records.done).get(key, {})
    periods = {row.period: row for row in records.periods}
    meetings = {row.kind: row for row in records.meetings}
    for row in records.reports:
        told.setdefault(STEP_OF[row.period], set()).add(row.unit_id)
    finished = list_done_steps(records, year)
    suggested = list_suggested_steps(records, *key)
    inherited = {row.code for row in records.dates if row.source is DateSource.LAST_YEAR}
    typed = records.chosen
    states = []
    for step in YearStep:
        link, at, over = _linked(step, periods, meetings, now)
        scored = link is not None and step in PERIOD_OF  # then the sheets say who has done it
        done_units = set() if scored else told.get(step, set())
        by_units = USUAL[step].who is Who.UNITS
        done = over or (bool(done_units) and units <= done_units if by_units else step in finished)
        if step in _SHEETS_OF and link is None:  # the head may have said that it was held on paper
            done = step in told
        usual_at = usual_working_moment(step, year, year_kind)
        # A calendar that an earlier version put in force keeps its days off.
        at = (
            at or chosen.get(step) or (usual_moment(step, year, year_kind) if planned else usual_at)
        )
        last = periods.get(PeriodCode.YEAR_END)
        is_suggested = link is None and step in suggested
        if step is YearStep.APPRAISAL and last and last.closed_at:
            at = find_deadline(year_end, Milestone.APPRAISAL, last) or at
            is_suggested = False
        is_skipped = done and step in _SKIPPABLE and link is None and step not in told
        done_by = frozenset(done_units) & units
        is_chosen = (*key, step.value) in typed
        source = DateSource.CALENDAR
        if is_suggested:
            source = DateSource.LAST_YEAR if step in inherited else DateSource.USUAL
        state = StepState(
            step,
            at,
            usual_at,
            done,
            done_by,
            link,
            is_skipped,
            is_suggested,
            is_chosen,
            source=source,
        )
        if step is YearStep.SIGNING and records.agreements:
            state = replace(
                state,
                at=records.agreements[-1].sign_by,
                is_sent=True,
                is_suggested=False,
                source=DateSource.CALENDAR,
            )
        states.append(state)
    return _date_dossier(states, chosen, year, year_kind, planned=planned)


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


def _linked(
    step: YearStep,
    periods: Mapping[PeriodCode, Row[Any]],
    meetings: Mapping[MeetingKind, Row[Any]],
    now: datetime,
) -> tuple[Link | None, datetime | None, bool]:
    """Return the step's link, the linked object's date, and whether the step is over."""
    if step in PERIOD_OF and (period := periods.get(PERIOD_OF[step])):
        scoring = period.stage is Stage.SCORING
        return Link(LinkKind.PERIOD, period.id, scoring), period.due_at, not scoring
    if step in MEETING_OF and (held := meetings.get(MEETING_OF[step])):
        over = held.closed_at is not None or now > held.starts_at + _A_MEETING_LASTS
        return Link(LinkKind.MEETING, held.id, movable=False), held.starts_at, over
    period = periods.get(PeriodCode.YEAR_END)
    if period is None:
        return None, None, False
    past = period.stage not in _SCORED
    if step is YearStep.CROSS and period.cross_due is not None:
        over = past or period.crossed_at is not None
        return Link(LinkKind.ROUND, period.id, not over), period.cross_due, over
    return None, None, past and step in _WHILE_SCORED


_WHILE_SCORED = (YearStep.APPRAISAL, YearStep.CROSS)


# -- years ----------------------------------------------------------------------------------------


def planned_due(
    session: Session, cluster_id: int, year: int, code: PeriodCode, now: datetime
) -> datetime | None:
    """Return the calendar's deadline for a period's sheets; None if it has passed.

    A review has such a deadline only if the cluster has dates. A quarter or a month is not a
    step of the calendar, and gets its usual day. A week is due at the end of the current week.
    """
    if code.is_week:
        return end_of_week(local_date(now))
    step = STEP_OF.get(code)
    if step is None:
        at = usual_due(code, year, load_year_kind(session, cluster_id))
        return at if at > now else None
    calendar = year_calendar(session, cluster_id, year, now)
    return calendar.plan[step] if calendar.planned_at and calendar.plan[step] > now else None


def load_coming_term(
    session: Session, cluster_id: int, unit_ids: Collection[int], today: date
) -> date | None:
    """Load the day from which one of these units heads the cluster, if that lies ahead."""
    records = load_records(session, [cluster_id], [], today)
    return find_coming_term(records, unit_ids, today)


def is_calendar_in_force(session: Session, cluster_id: int, year: int) -> bool:
    """Return whether the year has dates of its own, chosen or inherited."""
    row = session.get(EmulationYear, (cluster_id, year))
    return row is not None and row.planned_at is not None


def find_working_year(session: Session, cluster_id: int, today: date) -> int:
    """Return the year that the cluster works on: last year until its final steps are over."""
    return find_current_review(session, cluster_id, today).year


def is_year_over(records: YearRecords, cluster_id: int, year: int, now: datetime) -> bool:
    """Say whether the year's closing review has ended, or the cluster has gone on without one."""
    calendar = build_calendar(records, cluster_id, year, now)
    if calendar.has_ended(PeriodCode.YEAR_END, now):
        return True
    if calendar.is_planned(YearStep.YEAR_REVIEW):
        return False

    current = pick_current_review(records, cluster_id, local_date(now))
    return calendar.state(YearStep.DOSSIER).done or year < current.year


def years_under_way(session: Session, cluster_id: int, today: date) -> tuple[int, ...]:
    """Return those of the working year and the current year whose calendars are in force."""
    this_year = load_year_kind(session, cluster_id).year_of(today)
    years = sorted({find_working_year(session, cluster_id, today), this_year})
    return tuple(year for year in years if is_calendar_in_force(session, cluster_id, year))


def year_range(session: Session, cluster_id: int, today: date) -> tuple[int, int]:
    """Return the first and last year to browse; last year only if it was planned or may go on."""
    year_kind = load_year_kind(session, cluster_id)
    year = year_kind.year_of(today)
    planned = is_calendar_in_force(session, cluster_id, year - 1)
    going_on = today <= first_and_last_day(year - 1, year_kind=year_kind)[1]
    return year - (planned or going_on), year + 1
