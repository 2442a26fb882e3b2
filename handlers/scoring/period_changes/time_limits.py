"""The head ends the time for sheets, explanations or objections, now or at a typed moment."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from handlers.scoring.period_state import read_period_state
from handlers.scoring.periods.progress_board import show_board
from handlers.scoring.schedule import warn_of_date
from handlers.scoring.score_table import time_limits_view as view
from handlers.scoring.score_table.ranking import show_table
from handlers.scoring.score_table.stage_changes import confirm_closing, confirm_next_step
from handlers.scoring.sheets.on_behalf.proxy_offer import offer_proxy_sheet_entry
from handlers.scoring.wording.missing_sheets import split_missing_sheets
from handlers.toolkit import on
from handlers.toolkit.deadlines import parse_deadline
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.scoring import access
from models.scoring.actions.time_limits import end_timer, set_timer
from models.scoring.queries.progress_board import load_board
from models.scoring.queries.score_table.self_scores import can_skip_appraisal
from models.scoring.queries.time_limits import STAGES_OF, Timer, get_chosen_deadline, list_limits
from models.scoring.rules.stages import Stage
from models.shared.refusals import UnknownButton
from models.year.rules.review_deadlines import Milestone

MILESTONE_OF = {
    Timer.SHEETS: Milestone.LATE,
    Timer.EXPLANATIONS: Milestone.EXPLANATIONS,
    Timer.OBJECTIONS: Milestone.OBJECTIONS,
}


def _read_timer(name: str) -> Timer:
    try:
        return Timer(name)
    except ValueError as error:
        raise UnknownButton from error


def _ask_or_confirm_end(turn: Turn, period_id: int, name: str, until: datetime | None) -> Screen:
    period = access.load_period_to_finish(turn.session, turn.me, period_id)
    timer = _read_timer(name)
    state = read_period_state(turn, period)
    limits = list_limits(turn.session, period, timer, turn.now)
    if until is None:
        return offer_proxy_sheet_entry(
            turn, period, view.ask_new_time_limit(state, timer, limits, turn.t)
        )
    warning = warn_of_date(turn, period, MILESTONE_OF[timer], until)
    return view.confirm_new_time_limit(state, timer, limits, until, warning, turn.t)


@on.show("timer.show")
def show_running_time_limits(turn: Turn, period_id: int, name: str) -> Screen:
    """Show who still has time, and ask when it is to end."""
    return _ask_or_confirm_end(turn, period_id, name, None)


@on.text("timer.show", kind=ForOthers())
def read_typed_time_limit(turn: Turn, period_id: int, name: str) -> Screen:
    """Read a typed end, to be confirmed."""
    return _ask_or_confirm_end(turn, period_id, name, parse_deadline(turn.text, turn.written))


@on.show("timer.confirm")
def confirm_new_time_limit(turn: Turn, period_id: int, name: str, until: datetime) -> Screen:
    """Show a typed end again."""
    return _ask_or_confirm_end(turn, period_id, name, until)


@on.act("timer.set", returns_to="vote")
def set_new_time_limit(turn: Turn, period_id: int, name: str, until: datetime) -> Screen:
    """Set the end that was confirmed."""
    timer = _read_timer(name)
    set_timer(turn.session, turn.me, period_id, timer, until, turn.now)
    return show_board(turn, period_id).with_notice(
        view.describe_time_limit(timer, until, turn.now, turn.t)
    )


@on.act("timer.end", returns_to="vote")
def end_time_limit_now(turn: Turn, period_id: int, name: str) -> Screen:
    """End the time at once, and show the step that it held up."""
    period = access.load_period_to_finish(turn.session, turn.me, period_id)
    stage = period.stage
    end_timer(turn.session, turn.me, period_id, _read_timer(name), turn.now)
    if stage is Stage.SCORING and can_skip_appraisal(turn.session, period, turn.now):
        return confirm_closing(turn, period_id)
    if stage is Stage.SCORING:
        notice = turn.t("✅ Self-scoring is closed, and appraisal can begin.")
        return show_table(turn, period_id).with_notice(notice)
    notice = turn.t("✅ Ended. The units concerned are being told.")
    return confirm_next_step(turn, period_id).with_notice(notice)


@on.letter("timer-set")
def write_timer_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a unit of the new limit, unless something has overtaken it."""
    period = access.load_period(turn.session, turn.me, params["period"])
    timer = Timer(params["timer"])
    until = datetime.fromisoformat(params["until"])
    cut_short = until > turn.now and period.stage not in STAGES_OF[timer]
    # The letter about the locked table says that objections have ended.
    if cut_short or period.stage.is_fixed or get_chosen_deadline(period, timer) != until:
        return None

    returned: list[str] = []
    if timer is Timer.SHEETS:
        board = load_board(turn.session, period, turn.me, turn.now, turn.today)
        _, returned = split_missing_sheets(board)
    return view.render_time_limit_letter(
        read_period_state(turn, period), timer, until, turn.now, turn.t, returned
    )
