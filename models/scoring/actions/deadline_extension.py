"""Request, grant or decline more time for one unit's sheet (*gia hạn*)."""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor
from models.people.outbox import enqueue_letters
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.period_helpers import (
    list_period_heads,
    list_recipients,
    log_change,
    refresh_period,
    require_running,
)
from models.scoring.queries.period import is_of_periods
from models.scoring.queries.progress_board import load_period_sheets
from models.scoring.queries.sheet_deadlines import get_sheet_deadline
from models.scoring.refusals import AnsweredAlready, ComesOfPeriods, NeedsNoTime, NoMoreTime
from models.scoring.tables import SheetState
from models.shared.dates import get_local_date
from models.shared.refusals import DateInPast
from models.shared.text import require_reason


def require_extendable(open_sheet: OpenSheet) -> None:
    """Raise WrongStage, ComesOfPeriods or NeedsNoTime if the sheet cannot use more time."""
    require_running(open_sheet.period)
    if is_of_periods(open_sheet.period):
        raise ComesOfPeriods
    if open_sheet.sheet.state == SheetState.SUBMITTED:
        raise NeedsNoTime


def require_later(open_sheet: OpenSheet, due_at: datetime, now: datetime) -> None:
    """Raise DateInPast or NoMoreTime unless `due_at` is after now and the period's deadline."""
    if due_at <= now:
        raise DateInPast(due_at)
    if due_at <= open_sheet.period.due_at:
        raise NoMoreTime(open_sheet.period.due_at)


def ask_for_time(session: Session, me: Actor, sheet_id: int, why: str, now: datetime) -> None:
    """Ask the head for more time.

    Who: anybody who speaks for the unit. When: the sheet is not handed in and the table not open,
    even after the deadline. Does: stores the request and tells the head; while one waits, another
    changes nothing. Refuses: NotYourUnit, what `require_extendable` and `require_reason` refuse.
    """
    access.hold_period(session, sheet_id)
    open_sheet = access.load_own_sheet(session, me, sheet_id, get_local_date(now), lock=True)
    sheet = open_sheet.sheet
    period = open_sheet.period
    require_extendable(open_sheet)
    if sheet.time_asked_why:
        return
    sheet.time_asked_why = require_reason(why)
    log_change(session, me, period, "asked-time", now, sheet, why=sheet.time_asked_why)
    heads = list_period_heads(session, period, now)
    enqueue_letters(
        session, now, "time-asked", f"{sheet_id}:{now.isoformat()}", heads, sheet=sheet_id
    )
    refresh_period(session, me, period, now)


def grant_time(
    session: Session, me: Actor, sheet_id: int, due_at: datetime, why: str, now: datetime
) -> None:
    """Give one unit a deadline of its own, whether it asked or not.

    Who: the cluster's head. When: the sheet is not handed in and the table not open, even after
    self-scoring was closed. Does: lateness and reminders follow the new deadline; the unit is told
    why. Repeating it changes nothing. Refuses: NotForYou, NotYourCluster, what
    `require_extendable`, `require_later` and `require_reason` refuse.
    """
    open_sheet = _lock_sheet(session, me, sheet_id, now)
    sheet = open_sheet.sheet
    period = open_sheet.period
    if sheet.due_at == due_at and not sheet.time_asked_why:
        return
    require_later(open_sheet, due_at, now)
    why = require_reason(why)
    old, new = get_sheet_deadline(sheet, period).isoformat(), due_at.isoformat()
    sheet.due_at = due_at
    sheet.time_asked_why = ""
    if sheet.answered:  # its running total may hold a deduction for days that are no longer late
        sheet.points = load_period_sheets(session, period).compute_totals(sheet).final
    log_change(session, me, period, "granted-time", now, sheet, old=old, new=new, why=why)
    people = list_recipients(session, me, period, [sheet.unit_id], now)
    key = f"{sheet_id}:{new}:{now.isoformat()}"
    enqueue_letters(session, now, "time-granted", key, people, sheet=sheet_id, due=new, why=why)
    refresh_period(session, me, period, now)


def decline_time(session: Session, me: Actor, sheet_id: int, now: datetime) -> None:
    """Decline a unit's request for more time.

    Who: the cluster's head. When: a request waits. Does: keeps the deadline and tells the unit.
    Refuses: NotForYou, NotYourCluster, AnsweredAlready, what `require_extendable` refuses.
    """
    open_sheet = _lock_sheet(session, me, sheet_id, now)
    sheet = open_sheet.sheet
    period = open_sheet.period
    if not sheet.time_asked_why:
        raise AnsweredAlready
    sheet.time_asked_why = ""
    log_change(session, me, period, "declined-time", now, sheet)
    people = list_recipients(session, me, period, [sheet.unit_id], now)
    key = f"{sheet_id}:{now.isoformat()}"
    due = get_sheet_deadline(sheet, period).isoformat()
    enqueue_letters(session, now, "time-declined", key, people, sheet=sheet_id, due=due)
    refresh_period(session, me, period, now)


def _lock_sheet(session: Session, me: Actor, sheet_id: int, now: datetime) -> OpenSheet:
    access.hold_period(session, sheet_id)
    open_sheet = access.load_sheet_for_head(session, me, sheet_id, get_local_date(now), lock=True)
    require_extendable(open_sheet)
    return open_sheet
