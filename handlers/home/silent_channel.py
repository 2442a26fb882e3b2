"""The head's letter about a channel that has too many people."""

from collections.abc import Mapping
from typing import Any

from handlers.home.silent_channel_view import render_limit_warning
from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.access import Right


@on.letter("channel-silent", daytime=True)
def write_limit_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Warn the head of a limit. Mere silence is left to the administrator's page."""
    access.require_right(turn.me, params["cluster"], Right.SEE_BOARD)
    if limit := params.get("limit"):
        return render_limit_warning(limit, turn.t)
    return None
