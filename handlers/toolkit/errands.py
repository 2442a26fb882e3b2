"""Errands: side tasks that lead back to the screen from which they began.

The card remembers the way back, so that the screens on the way need not know who opened them.
"""

from dataclasses import replace

from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn


def strip_return_route(turn: Turn) -> Turn:
    """Return the turn as a handler sees it, with only what handlers have kept."""
    if on.WAYS_BACK.keys().isdisjoint(turn.kept):
        return turn
    kept = {key: value for key, value in turn.kept.items() if key not in on.WAYS_BACK}
    return replace(turn, kept=kept)


def return_from_errand(turn: Turn, request: str, screen: Screen) -> Screen:
    """Show where an errand began if this request has ended it; else `screen`, with a way back."""
    for key, lead_back in on.WAYS_BACK.items():
        if key in turn.kept:
            screen = lead_back(turn, request, screen)
    return screen
