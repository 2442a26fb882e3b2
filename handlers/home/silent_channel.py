"""The head's letter about a channel that gets nothing back, or has too many people."""

from collections.abc import Mapping
from typing import Any

from handlers import on
from handlers.home.silent_channel_view import render_head_warning, render_limit_warning
from handlers.screen import Screen
from handlers.turn import Turn
from models.people import access
from models.people.access import Right
from models.shared.channel_status import load_proof


@on.letter("channel-silent", daytime=True)
def write_silence_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Warn the head; of silence only if no message has come in meanwhile."""
    access.require(turn.me, params["cluster"], Right.RUN)
    if limit := params.get("limit"):
        return render_limit_warning(limit, turn.t)
    channel = params["doubts"]
    proof = load_proof(turn.session, channel)
    return render_head_warning(channel, proof, turn.t) if proof.is_silent else None
