"""The sheets for which a vote on the scores waits, and what the head can do about them."""

from markupsafe import Markup

from handlers.scoring.period_changes.time_limits_view import offer_timer
from handlers.screen import Button, button
from handlers.turn import Turn
from handlers.voting.words import join_short_names
from models.people.access import list_own_unit_ids
from models.scoring.queries.progress_board import load_board, sheets_in
from models.scoring.queries.score_table.unfinished_work import list_required_appraisals
from models.scoring.queries.sheet_deadlines import sheet_due
from models.scoring.queries.time_limits import Timer, list_limits
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, SheetState


def name_awaited_sheets(turn: Turn, period: Period) -> Markup:
    """Name the units that still have time, with the last deadline or else the last late day."""
    t = turn.t
    limits = list_limits(turn.session, period, Timer.SHEETS, turn.now)
    units = join_short_names([limit.short_name for limit in limits], t)

    awaited = {limit.unit_id for limit in limits}
    sheets = [sheet for sheet in sheets_in(turn.session, period) if sheet.unit_id in awaited]
    due_at = max(sheet_due(sheet, period) for sheet in sheets)
    if turn.now <= due_at:
        return t(
            "waiting for %(units)s, due %(time)s %(day)s",
            units=units,
            time=t.time(due_at),
            day=t.day(due_at),
        )

    until = max(limit.until for limit in limits)
    return t(
        "waiting for %(units)s; late sheets are accepted until %(time)s %(day)s",
        units=units,
        time=t.time(until),
        day=t.day(until),
    )


def list_ways_to_sheets(turn: Turn, period: Period) -> list[Button]:
    """List the ways to get the missing sheets or do without. Ending the time is never the first."""
    t = turn.t
    board = load_board(turn.session, period, turn.me, turn.now, turn.today)
    own = list_own_unit_ids(turn.me, period.cluster_id)
    ways = [
        button(t("📋 Our self-assessment"), "sheet.show", row.sheet_id)
        for row in board.awaited
        if row.unit_id in own
    ]
    if any(row.unit_id not in own for row in board.to_remind):
        label = t.n("🔔 Remind %(count)s unit", "🔔 Remind %(count)s units", len(board.to_remind))
        ways.append(button(label, "board.remind", period.id, 0))
    if any(row.may_enter for row in board.awaited):
        ways.append(button(t("✍️ Enter for a unit"), "proxy.units", period.id))
    if not ways:
        ways.append(button(t("📊 Progress board"), "board.show", period.id))
    return [*ways, offer_timer(period.id, Timer.SHEETS, t)]


def offer_required_appraisal(turn: Turn, period: Period) -> Button:
    """Return the way to the appraisals without which the table has no totals."""
    t = turn.t
    for sheet in list_required_appraisals(turn.session, period):
        if sheet.state == SheetState.RETURNED:  # it can be appraised once the return is undone
            return button(t("See the returned sheet"), "board.unit", sheet.id)

    route = "agreeing.close" if period.stage is Stage.SCORING else "appraisal.show"
    return button(t("Appraise first"), route, period.id)
