"""The head's corrections to a period: their menu, cancelling, restoring, undoing a return."""

from collections.abc import Mapping
from typing import Any

from handlers.scoring.period_changes import cancelling_view as view
from handlers.scoring.period_state import read_own_status, read_period_state
from handlers.scoring.periods.progress_board import show_board
from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people.access import Right, load_row
from models.scoring import access
from models.scoring.actions import cancelling as act
from models.scoring.actions.period_helpers import require_running
from models.scoring.queries.progress_board import load_board
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, SheetState


@on.show("period.manage")
def show_period_options(turn: Turn, period_id: int) -> Screen:
    """List what the head can change about the period at its stage."""
    period = access.load_period(turn.session, turn.me, period_id, Right.MANAGE)
    return view.list_period_options(read_period_state(turn, period), turn.t)


@on.show("period.cancel")
def confirm_cancelling(turn: Turn, period_id: int) -> Screen:
    """Show what units have entered before the period is cancelled."""
    period = access.load_period(turn.session, turn.me, period_id, Right.MANAGE)
    require_running(period)
    return view.confirm_cancelling(
        load_board(turn.session, period, turn.me, turn.now, turn.today), turn.t
    )


@on.act("period.cancelled")
def cancel_period(turn: Turn, period_id: int) -> Screen:
    """Cancel the period, and offer to open the right one."""
    period = access.load_period(turn.session, turn.me, period_id, Right.MANAGE)
    act.cancel_period(turn.session, turn.me, period_id, turn.now)
    return view.render_cancelled_period(read_period_state(turn, period), turn.t)


@on.act("period.restore")
def restore_period(turn: Turn, period_id: int) -> Screen:
    """Bring a cancelled period back."""
    act.restore_period(turn.session, turn.me, period_id, turn.now)
    return show_board(turn, period_id).with_notice(turn.t("✅ The period has been restored."))


@on.act("board.unreturn")
def undo_sheet_return(turn: Turn, sheet_id: int) -> Screen:
    """Let a returned sheet count again as it was handed in."""
    act.undo_return(turn.session, turn.me, sheet_id, turn.now)
    sheet = access.load_sheet_for_head(turn.session, turn.me, sheet_id, turn.today).sheet
    notice = turn.t("✅ The return is taken back; the sheet counts as it was submitted.")
    return show_board(turn, sheet.period_id).with_notice(notice)


@on.letter("period-cancelled")
def write_cancelled_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Say that a period is cancelled, unless it has been restored."""
    period = load_row(turn.session, turn.me, Period, params["period"])
    if period.stage is not Stage.CANCELLED:
        return None
    return view.render_cancelled_letter(read_period_state(turn, period), turn.t)


@on.letter("period-restored")
def write_restored_letter(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Say that a cancelled period is back."""
    period = access.load_period(turn.session, turn.me, params["period"])
    return view.render_restored_letter(read_period_state(turn, period), turn.t)


@on.letter("return-undone")
def write_undone_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Say that a sheet needs no correction, unless it is no longer submitted."""
    status = read_own_status(turn, params["sheet"])
    if status.state != SheetState.SUBMITTED:
        return None
    return view.render_return_undone_letter(status, turn.t, is_lapsed=params.get("lapsed", False))
