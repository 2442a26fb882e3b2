"""The head takes back a mistake: an opened period, a cancellation, a returned sheet.

A cancelled period keeps its row, so the ids in old buttons are never reused.
"""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor, Right, load_yearly_row
from models.people.outbox import enqueue_group_news, enqueue_letters
from models.people.queries.members import list_other_people
from models.scoring import access
from models.scoring.actions.membership import align_sheets
from models.scoring.actions.period_helpers import (
    lock_sheets,
    log_change,
    refresh_period,
    require_running,
)
from models.scoring.actions.sheets.reinstating import reinstate_sheet
from models.scoring.actions.sheets.submission import compute_leaders
from models.scoring.queries.period import find_period
from models.scoring.queries.returned_sheets import can_undo_return, find_undoable_return
from models.scoring.refusals import PeriodExists, ReturnStands
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, SheetState
from models.shared.dates import get_local_date


def cancel_period(session: Session, me: Actor, period_id: int, now: datetime) -> None:
    """Cancel a period that was opened by mistake.

    Who: the cluster's head. When: its table is not open yet. Does: takes it off every screen and
    reminder, frees its name for a new period, tells everybody. No row is deleted, so it can be
    restored and its ids never come to mean anything else. Refuses: NotForYou, NotYourCluster,
    PeriodCancelled, WrongStage.
    """
    period = access.lock_period_with_right(session, me, period_id, Right.MANAGE)
    require_running(period)
    lock_sheets(session, period)
    log_change(session, me, period, "cancelled", now, old={"stage": period.stage.value})
    period.stage = Stage.CANCELLED
    people = list_other_people(session, me, period.cluster_id, get_local_date(now))
    enqueue_letters(
        session, now, "period-cancelled", f"{period_id}:{now.isoformat()}", people, period=period_id
    )
    key = f"{period_id}:{now}"
    enqueue_group_news(session, now, "period-cancelled", key, period.cluster_id, period=period_id)
    refresh_period(session, me, period, now)


def restore_period(session: Session, me: Actor, period_id: int, now: datetime) -> None:
    """Bring a cancelled period back, with its deadlines and all that units had entered.

    Who: the cluster's head. When: no other period has taken its place. Does: tells everybody.
    Repeating it changes nothing. Refuses: NotForYou, NotYourCluster, PeriodExists.
    """
    period = load_yearly_row(session, me, Period, period_id, Right.MANAGE, lock=True)
    if period.stage is not Stage.CANCELLED:
        return
    if find_period(session, period.cluster_id, period.year, period.code) is not None:
        raise PeriodExists
    period.stage = Stage.APPRAISAL if period.closed_at else Stage.SCORING
    log_change(session, me, period, "restored", now, new={"stage": period.stage.value})
    people = list_other_people(session, me, period.cluster_id, get_local_date(now))
    enqueue_letters(
        session, now, "period-restored", f"{period_id}:{now.isoformat()}", people, period=period_id
    )
    thing = f"sheet:{period_id}"
    enqueue_group_news(session, now, "due", f"{thing}:{now}", period.cluster_id, thing=thing)
    align_sheets(session, period.cluster_id, now)
    refresh_period(session, me, period, now)


def undo_return(session: Session, me: Actor, sheet_id: int, now: datetime) -> None:
    """Take back the return of a sheet: it counts again as it was handed in.

    Who: the cluster's head. When: the table is not open, and the sheet is unchanged since or out of
    time. Does: restores its answers, receipt and lateness, and an unchanged sheet's deadline; tells
    the unit. Repeating it changes nothing. Refuses: NotForYou, NotYourCluster, WrongStage,
    ReturnStands.
    """
    access.hold_period(session, sheet_id, alone=True)
    open_sheet = access.load_sheet_for_head(session, me, sheet_id, get_local_date(now), lock=True)
    sheet = open_sheet.sheet
    period = open_sheet.period
    require_running(period)
    if sheet.state == SheetState.SUBMITTED:
        return
    if not can_undo_return(session, sheet, period, now):
        raise ReturnStands

    returned = find_undoable_return(session, sheet)
    reinstate_sheet(session, me, period, sheet, now)
    if returned:
        due_at = datetime.fromisoformat(returned.old["due_at"])
        due_at = min(due_at, sheet.due_at or due_at)
        sheet.due_at = due_at if due_at > period.due_at else None
    if period.stage is Stage.APPRAISAL:
        compute_leaders(session, period, now)
    refresh_period(session, me, period, now)
