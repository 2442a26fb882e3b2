"""Offer to enter the missing sheets before a step that would leave their units unranked."""

from dataclasses import replace

from handlers.screen import Screen, button
from handlers.turn import Turn
from models.scoring.queries.board import board
from models.scoring.tables import Period


def offer_entering(turn: Turn, period: Period, screen: Screen) -> Screen:
    """Make entering sheets the screen's main button, if the reader can enter a missing one."""
    state = board(turn.session, period, turn.me, turn.now, turn.today)
    count = sum(row.may_enter for row in state.owing)
    if not count:
        return screen
    words = turn.t("✍️ Enter for a unit (%(count)s missing)", count=count)
    others = (
        tuple(replace(one, style="") if one.style == "primary" else one for one in row)
        for row in screen.rows
    )
    enter = button(words, "proxy.units", period.id, style="primary")
    return replace(screen, rows=((enter,), *others))
