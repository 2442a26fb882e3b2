"""Beginning a year by hand, as scripts do. In the program the calendar begins it."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from hashlib import sha256

from sqlmodel import Session

from models.consultation.queries import find_open_consultation
from models.consultation.rules.consultation import ConsultedKind
from models.criteria.actions import adopt_draft, copy_last_adopted_table
from models.criteria.queries import (
    Outline,
    find_current,
    find_previous_adopted_table,
    newest_version,
    summarize_version,
)
from models.criteria.refusals import NoCriteria
from models.criteria.tables import CriteriaSet, SetState
from models.people import access
from models.people.access import Actor, Right
from models.people.outbox import recheck_reminders
from models.people.tables import EmulationYear
from models.released.copied_dates import Copied, copy_dates, shift_plan
from models.reminders.rules.schedule import UNIT, ReminderSchedule, Tone, _make_steps
from models.shared.refusals import StaleCard
from models.year.actions.calendar import (
    invalidate_year_screens,
    lock_year,
    log_year_change,
    put_in_force,
    set_date,
)
from models.year.queries.calendar import year_calendar
from models.year.queries.calendar_rows import YearRecords
from models.year.queries.calendar_state import StepState, YearCalendar
from models.year.queries.coming_meetings import list_meetings_to_call
from models.year.refusals import (
    CalendarInForce,
    NothingToCopy,
)
from models.year.rules.steps import (
    Plan,
    YearStep,
    usual_moment,
)
from models.year.tables import CalendarStep


def store_working_days(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime
) -> None:
    """Store the default dates that the draft calendar showed, if not the fixed usual ones.

    The caller has checked the head's right, has locked the year, and is about to put it in force.
    """
    session.flush()  # the draft is read with the dates that were just set
    draft = year_calendar(session, cluster_id, year, now)
    for step in YearStep:
        at = draft.state(step).usual_at
        chosen = session.get(CalendarStep, (cluster_id, year, step.value))
        if chosen is None and at != usual_moment(step, year):
            set_date(session, me, (cluster_id, year), step, at, now)


def list_copyable_dates(
    session: Session, cluster_id: int, year: int, now: datetime
) -> tuple[Copied, ...]:
    """Return last year's non-default dates that can be copied, as dates of this year.

    Raises CalendarInForce, NothingToCopy.
    """
    calendar = year_calendar(session, cluster_id, year, now)
    row = session.get(EmulationYear, (cluster_id, year))
    if row is not None and row.planned_at is not None and not row.is_tentative:
        raise CalendarInForce(year)
    last = year_calendar(session, cluster_id, year - 1, now)
    copied_dates = copy_dates(last, calendar)
    if not copied_dates:
        raise NothingToCopy
    return copied_dates


def copy_year(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime
) -> tuple[Copied, ...]:
    """Copy last year's dates into this year's calendar, and return them.

    Who: the cluster's head. When: this year's calendar is not in force. Does: sets the dates that
    were not the usual ones. Repeating it gives the same dates. Refuses: NotForYou, NotYourCluster,
    CalendarInForce, NothingToCopy.
    """
    access.require(me, cluster_id, Right.MANAGE, year)
    lock_year(session, cluster_id, year)
    copied_dates = list_copyable_dates(session, cluster_id, year, now)
    for copied_date in copied_dates:
        set_date(session, me, (cluster_id, year), copied_date.step, copied_date.at, now)
    dates = {copied_date.step.value: copied_date.at.isoformat() for copied_date in copied_dates}
    log_year_change(session, me, (cluster_id, year), "copied-year", now, new=dates)
    invalidate_year_screens(session, me, cluster_id)
    recheck_reminders(session, cluster_id, now)  # an appraisal is due by its step, in force or not
    return copied_dates


class TableSource(StrEnum):
    """Where the year's criteria table comes from."""

    IN_FORCE = "in_force"
    DRAFT = "draft"
    EARLIER = "earlier"


@dataclass(frozen=True, slots=True)
class CarryOver:
    """The table and the dates that a year would begin with."""

    calendar: YearCalendar
    dates: Plan
    source: TableSource
    table: Outline
    stamp: str
    """Identifies the table's content."""
    consultation_id: int | None
    """The open consultation on the table, if any; while it runs, the table is not adopted."""

    @property
    def adopts_table(self) -> bool:
        """Whether confirming adopts the table."""
        return self.source is not TableSource.IN_FORCE and self.consultation_id is None

    @property
    def issues_calendar(self) -> bool:
        """Whether confirming puts the calendar in force."""
        return self.calendar.planned_at is None

    @property
    def fingerprint(self) -> str:
        """A short hash, so that a button carries over only what was shown."""
        dates = sorted((step.value, at.timestamp()) for step, at in self.dates.items())
        return sha256(repr((self.stamp, self.adopts_table, dates)).encode()).hexdigest()[:8]


def plan_carry_over(
    session: Session, cluster_id: int, year: int, now: datetime
) -> CarryOver | None:
    """Work out how the year would begin; None if the cluster has never had a table."""
    source, table = _find_table(session, cluster_id, year)
    if table is None:
        return None
    calendar = year_calendar(session, cluster_id, year, now)
    dates = propose_dates(year_calendar(session, cluster_id, year - 1, now), calendar)
    consulted = find_open_consultation(session, cluster_id, year, ConsultedKind.CRITERIA, now)
    consultation_id = consulted[0] if consulted and source is not TableSource.IN_FORCE else None
    return CarryOver(
        calendar=calendar,
        dates=dates,
        source=source,
        table=summarize_version(session, table),
        stamp=table.stamp,
        consultation_id=consultation_id,
    )


def _find_table(
    session: Session, cluster_id: int, year: int
) -> tuple[TableSource, CriteriaSet | None]:
    if current := find_current(session, cluster_id, year):
        return TableSource.IN_FORCE, current
    newest = newest_version(session, cluster_id, year)
    if newest is not None and newest.state == SetState.DRAFT and not newest.put_to_vote_at:
        return TableSource.DRAFT, newest
    return TableSource.EARLIER, find_previous_adopted_table(session, cluster_id, year)


def carry_over(
    session: Session, me: Actor, cluster_id: int, year: int, shown: str, now: datetime
) -> None:
    """Begin the year as the proposal whose fingerprint was `shown`.

    Who: the cluster's head. Does: adopts the year's draft table, else the last one, and puts the
    calendar in force; what the year has already stays. A second time changes nothing. Refuses:
    NotForYou, NotYourCluster, NoCriteria, StaleCard.
    """
    access.require(me, cluster_id, Right.MANAGE)
    row = lock_year(session, cluster_id, year)
    plan = plan_carry_over(session, cluster_id, year, now)
    if plan is None:
        raise NoCriteria(year)
    if not (plan.adopts_table or plan.issues_calendar):
        return
    if plan.fingerprint != shown:
        raise StaleCard
    if plan.adopts_table and plan.source is TableSource.DRAFT:
        adopt_draft(session, me, plan.table.version.set_id, now, plan.stamp)
    elif plan.adopts_table:
        adopt_draft(
            session, me, copy_last_adopted_table(session, me, cluster_id, year, now).id, now
        )
    for step, at in plan.dates.items():
        # An undated dossier would follow the other dates, away from the day that was shown.
        is_floating = step is YearStep.DOSSIER and plan.issues_calendar
        if is_floating or at != plan.calendar.state(step).at:
            set_date(session, me, (cluster_id, year), step, at, now)
    if plan.issues_calendar:  # usual dates bind only if they did so last year
        last = session.get(EmulationYear, (cluster_id, year - 1))
        put_in_force(session, me, cluster_id, year, now)
        row.is_tentative = last is None or last.planned_at is None or last.is_tentative
    recheck_reminders(session, cluster_id, now)


def propose_dates(last: YearCalendar, calendar: YearCalendar) -> dict[YearStep, datetime]:
    """Return the dates that a year would begin with: the head's, else last year's, else the usual.

    A calendar that is in force, or in which the head has chosen a date, stays as it is.
    """
    steps = (*calendar.steps, *calendar.hidden)
    if calendar.planned_at or any(state.at != state.usual_at and not state.link for state in steps):
        return calendar.plan
    return shift_plan(last, calendar)


def list_uncalled_meetings(
    records: YearRecords,  # noqa: ARG001 - the calendar now knows what was read from them
    calendar: YearCalendar,
    now: datetime,
) -> list[StepState]:
    """List the meetings ahead that only the calendar knows."""
    return list_meetings_to_call(calendar, now)


HEAD_FOREWARNED = ReminderSchedule(_make_steps((21, Tone.PLAIN, UNIT), (10, Tone.PLAIN, UNIT)), 0)


UNITS_FOREWARNED = ReminderSchedule(_make_steps((7, Tone.PLAIN, UNIT)), 0)
"""The units' reminder before the expected date of a review that nobody has opened."""


DUE_FOR = timedelta(days=14)
"""How long earlier versions tried to record a due term."""


FOREWARNED_FOR = timedelta(days=2)
