"""Offer to enter the missing sheets before a step that would leave their units unranked."""

from dataclasses import replace

from handlers.toolkit.screen import Screen, button
from handlers.toolkit.turn import Turn
from models.scoring.queries.progress_board import load_board
from models.scoring.tables import Period


def offer_proxy_sheet_entry(turn: Turn, period: Period, screen: Screen) -> Screen:
    """Make entering sheets the screen's main button, if the reader can enter a missing one."""
    overview = load_board(turn.session, period, turn.me, turn.now, turn.today)
    count = sum(row.may_enter for row in overview.owing)
    if not count:
        return screen
    label = turn.t("✍️ Enter for a unit (%(count)s missing)", count=count)
    others = (
        tuple(replace(other, style="") if other.style == "primary" else other for other in row)
        for row in screen.rows
    )
    enter = button(label, "proxy.units", period.id, style="primary")
    return replace(screen, rows=((enter,), *others))
