"""Where somebody lands after acting on a vote."""

from dataclasses import replace

from handlers.screen import Screen
from handlers.turn import Turn
from handlers.voting import running_view
from models.voting.queries.running import board_of


def follow_vote(turn: Turn, motion_id: int) -> Screen:
    """Show who has voted and who has not; once the vote has ended, the way to its result."""
    state = board_of(turn.session, turn.me, motion_id, turn.now)
    screen = running_view.board(state, turn.now, turn.t)
    return replace(screen, table=running_view.as_table(state, turn.t)) if turn.by_page else screen
