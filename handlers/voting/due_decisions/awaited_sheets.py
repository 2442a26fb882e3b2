"""The sheets for which a vote on the scores waits, and what the head can do about them."""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from markupsafe import Markup

from handlers.scoring.score_table.time_limits_view import offer_timer
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Button, button
from handlers.toolkit.turn import Turn
from handlers.voting.wording.motion_words import join_short_names
from models.people.access import list_own_unit_ids
from models.scoring.queries.progress_board import list_sheets, load_board
from models.scoring.queries.sheet_deadlines import get_sheet_deadline
from models.scoring.queries.time_limits import Timer, list_limits
from models.scoring.tables import Period


class _Deadline(NamedTuple):
    """When a sheet is due, or once that is past, until when it is accepted late."""

    at: datetime
    is_late: bool


def name_awaited_sheets(turn: Turn, period: Period) -> Markup:
    """Name the units that still have time, each with its own deadline, the earliest first."""
    sheets = {sheet.unit_id: sheet for sheet in list_sheets(turn.session, period)}
    names: dict[_Deadline, list[str]] = {}
    for limit in list_limits(turn.session, period, Timer.SHEETS, turn.now):
        due_at = get_sheet_deadline(sheets[limit.unit_id], period)
        is_late = turn.now > due_at
        deadline = _Deadline(limit.until if is_late else due_at, is_late)
        names.setdefault(deadline, []).append(limit.short_name)

    waits = (_describe_wait(names[deadline], deadline, turn.t) for deadline in sorted(names))
    return Markup("; ").join(waits)


def _describe_wait(names: Sequence[str], deadline: _Deadline, t: Translator) -> Markup:
    params = {
        "units": join_short_names(names, t),
        "time": t.time(deadline.at),
        "day": t.day(deadline.at),
    }
    if deadline.is_late:
        return t("waiting for %(units)s; late sheets are accepted until %(time)s %(day)s", **params)
    return t("waiting for %(units)s, due %(time)s %(day)s", **params)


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
