"""Load the targets of a cluster's year, and each unit's reported progress on them."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from decimal import Decimal

from sqlmodel import Session, col, select

from models.movements.rules import COMES_NEAR, find_current_report_day
from models.people import access
from models.people.access import Actor, list_own_unit_ids
from models.people.queries.features import load_features
from models.people.queries.members import list_member_units
from models.people.refusals import NotYourCluster
from models.people.rules.features import Feature
from models.people.tables import Person
from models.pledges.queries.agreement import load_current_contents
from models.pledges.queries.registration import map_registered_targets
from models.pledges.rules.agreement import AgreementItem
from models.pledges.rules.goal import compute_percent_done, make_target_key, parse_planned_figure
from models.pledges.tables import GoalReport
from models.scoring.queries.period import find_period
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.shared.refusals import UnknownButton
from models.shared.tables import copy_fields
from models.year.queries.calendar import load_year_calendar
from models.year.queries.calendar_state import STEP_OF
from models.year.queries.half_years import HalfYear
from models.year.rules.steps import YearStep

TOLD_BEFORE = (YearStep.MID_REPORT, YearStep.YEAR_REPORT)
"""The steps before which units report on their targets, to fill the sheets due then."""
_MID_YEAR = (YearStep.MID_REPORT, YearStep.MID_REVIEW)
WHOLE = 100
Span = tuple[date, datetime]
"""The first day and the last moment on which reports count."""


@dataclass(frozen=True, slots=True)
class GoalProgress:
    """A unit's latest progress report on a target."""

    amount: str
    actual: Decimal | None
    done: bool
    said: str
    sha256: str
    file_name: str
    file_kind: str
    file_size: int
    by: str
    at: datetime
    is_under_way: bool = False

    @property
    def says_under_way(self) -> bool:
        """Whether the unit chose “under way”, which earlier versions stored as an empty report."""
        return self.is_under_way or not (self.done or self.amount or self.said)


@dataclass(frozen=True, slots=True)
class Goal:
    """A target of the agreement, which all units have, or of one unit alone."""

    key: str
    content: AgreementItem
    common: bool
    told: GoalProgress | None = None
    fresh: bool = False
    """Whether it was reported for the current reporting step: the latest that is near or past."""
    stays_reached: bool = False
    """Whether it was reached since the mid-year review. Unlike a shortfall, that never expires."""

    @property
    def is_awaited(self) -> bool:
        """Whether the unit has yet to report on it for the current reporting step."""
        return not (self.fresh or self.stays_reached)

    @property
    def planned(self) -> Decimal | None:
        """The number to be reached, if there is one."""
        return parse_planned_figure(self.content)

    @property
    def percent(self) -> int | None:
        """The percentage done; None without a planned figure or a reported amount."""
        return compute_percent_done(self.content, self.told.actual) if self.told else None

    @property
    def done(self) -> bool:
        """Whether the plan is reached; without a figure, whether the unit says so."""
        if self.told is None:
            return False
        return self.told.done if self.percent is None else self.percent >= WHOLE

    @property
    def has_verdict(self) -> bool:
        """Whether `done` rests on a chosen answer, or on a figure that is compared with a plan."""
        if self.told is None:
            return False
        return self.percent is not None or self.told.done or self.told.says_under_way


@dataclass(frozen=True, slots=True)
class UnitGoals:
    """A unit with all its targets, those of the agreement first."""

    unit_id: int
    name: str
    short_name: str
    goals: tuple[Goal, ...]

    @property
    def untold(self) -> tuple[Goal, ...]:
        """The targets that the unit has not reported on for the current reporting step."""
        return tuple(goal for goal in self.goals if goal.is_awaited)

    def get_goal(self, key: str) -> Goal:
        """Return the target with that key; raise UnknownButton if it no longer exists."""
        for goal in self.goals:
            if goal.key == key:
                return goal
        raise UnknownButton


@dataclass(frozen=True, slots=True)
class GoalsState:
    """The targets of a cluster's year."""

    cluster_id: int
    cluster_name: str
    year: int
    next_at: datetime | None
    """The date of the next reporting step; None after the last one."""
    units: tuple[UnitGoals, ...]

    @property
    def common(self) -> tuple[Goal, ...]:
        """The agreement's targets, which all units have."""
        return tuple(goal for goal in self.units[0].goals if goal.common) if self.units else ()

    def get_unit(self, unit_id: int) -> UnitGoals:
        """Return that unit's targets; raise NotYourCluster if it is not a member."""
        for unit in self.units:
            if unit.unit_id == unit_id:
                return unit
        raise NotYourCluster


def load_goals(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime, span: Span | None = None
) -> GoalsState:
    """Load all units' targets; raise NotYourCluster unless the actor has a seat in the cluster.

    With `span`, only the progress that was reported within it is loaded.
    """
    access.get_seat(me, cluster_id)
    calendar = load_year_calendar(session, cluster_id, year, now)
    steps = [calendar.get_state(step).at for step in TOLD_BEFORE]
    days = [get_local_date(moment) for moment in steps]
    common = [
        Goal(make_target_key(content), content, common=True)
        for content in load_current_contents(session, cluster_id, year)
    ]
    own = map_registered_targets(session, cluster_id, year)
    told = _map_latest_progress(session, cluster_id, year, span)
    mid_year_at = max(calendar.get_state(step).at for step in _MID_YEAR)

    def add_progress(goal: Goal, progress: GoalProgress | None) -> Goal:
        goal = _add_progress(goal, progress, days, get_local_date(now))
        is_recent = progress is not None and progress.at > mid_year_at
        return replace(goal, stays_reached=goal.done and is_recent)

    def list_unit_goals(unit_id: int) -> tuple[Goal, ...]:
        theirs = [
            Goal(make_target_key(content), content, common=False)
            for content in own.get(unit_id, ())
        ]
        goals_by_key = {
            goal.key: goal for goal in (*theirs, *common)
        }  # the agreement's version wins
        return tuple(
            add_progress(goals_by_key[key], told.get((unit_id, key)))
            for key in dict.fromkeys(goal.key for goal in (*common, *theirs))
        )

    return GoalsState(
        cluster_id,
        calendar.cluster_name,
        year,
        min((moment for moment in steps if moment > now), default=None),
        tuple(
            UnitGoals(unit.unit_id, unit.name, unit.short_name, list_unit_goals(unit.unit_id))
            for unit in list_member_units(session, cluster_id, get_local_date(now))
        ),
    )


def load_review_goals(
    session: Session, me: Actor, review: HalfYear, until: datetime, now: datetime
) -> GoalsState:
    """Load all units' targets, each with its latest report up to `until` if that still counts.

    A shortfall counts only if it was reported for this review. A reached target also counts if it
    was reported earlier, but for the year-end review only since the mid-year one.
    """
    first_day = find_first_report_day(session, review, now)
    state = load_goals(session, me, review.cluster_id, review.year, now, (date.min, until))

    def drop_expired(goal: Goal) -> Goal:
        is_reached = goal.done if review.code is PeriodCode.MID_YEAR else goal.stays_reached
        if is_reached or goal.told is None or get_local_date(goal.told.at) >= first_day:
            return goal
        return replace(goal, told=None, fresh=False)

    units = (replace(unit, goals=tuple(map(drop_expired, unit.goals))) for unit in state.units)
    return replace(state, units=tuple(units))


def find_first_report_day(session: Session, review: HalfYear, now: datetime) -> date:
    """Return the day from which progress is reported for a review.

    That is when its reporting step comes near, or when its self-scoring opens if that is earlier.
    """
    calendar = load_year_calendar(session, review.cluster_id, review.year, now)
    comes_near_on = get_local_date(calendar.get_state(STEP_OF[review.code]).at) - COMES_NEAR
    period = find_period(session, *review)
    if period is None:
        return comes_near_on

    # A year-end sheet that is open all year must not take in the reports for mid-year.
    is_open_at_mid_year = period.opened_at <= calendar.get_state(YearStep.MID_REPORT).at
    if review.code is PeriodCode.YEAR_END and is_open_at_mid_year:
        return comes_near_on
    return min(comes_near_on, get_local_date(period.opened_at))


def count_unreported_targets(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    now: datetime,
    unit_id: int | None = None,
) -> int:
    """Count the targets that the actor's units, or `unit_id`, have yet to report on this time."""
    if Feature.REGISTRATION not in load_features(session, cluster_id):
        return 0
    mine = list_own_unit_ids(me, cluster_id) if unit_id is None else frozenset({unit_id})
    own = map_registered_targets(session, cluster_id, year)
    if not (mine & own.keys() or load_current_contents(session, cluster_id, year)):
        return 0  # most screens that ask need not read the whole year for it
    goals = load_goals(session, me, cluster_id, year, now)
    return sum(len(unit.untold) for unit in goals.units if unit.unit_id in mine)


def _add_progress(goal: Goal, told: GoalProgress | None, days: Sequence[date], today: date) -> Goal:
    if told is None:
        return goal
    wanted = find_current_report_day(days, date.min, today)
    fresh = find_current_report_day(days, date.min, get_local_date(told.at)) == wanted
    return replace(goal, told=told, fresh=fresh)


def _map_latest_progress(
    session: Session, cluster_id: int, year: int, span: Span | None
) -> dict[tuple[int, str], GoalProgress]:
    """Load the latest progress report for each unit id and target key."""
    rows = session.exec(
        select(GoalReport, Person.name)
        .join(Person, col(Person.id) == GoalReport.by)
        .where(GoalReport.cluster_id == cluster_id, GoalReport.year == year)
        .order_by(col(GoalReport.id))
    ).all()
    return {
        (row.unit_id, row.goal): GoalProgress(
            **copy_fields(GoalProgress, row),
            actual=Decimal(row.actual) if row.actual else None,
            by=name,
        )
        for row, name in rows
        if span is None or _is_within(row.at, span)
    }


def _is_within(moment: datetime, span: Span) -> bool:
    first_day, until = span
    return first_day <= get_local_date(moment) and moment <= until
