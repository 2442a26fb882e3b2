"""The keys under which a screen stores the state of a typed conversation."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.route import is_ballot_route, is_reply_route
from handlers.turn import Turn
from handlers.voting.casting.dissent import VOTE_REASON

TYPED = "typed-request"
"""The key under which a screen stores a typed text until its writer says what it is."""
GUESSED = "guessed-question"
"""The key under which a screen stores the question that nobody has asked for by a press."""
PROPOSAL = "proposed-text"
"""The key under which a screen stores the `TextProposal` that it shows."""
SET_ASIDE = "text-set-aside"
"""The key of a text that was taken for a request, and that a press may still give to the field."""
ASIDE = "side-question"
"""The key under which a screen notes the route of a side question that was answered above it."""
COMMAND = "typed-command"
"""The key under which a screen stores its command."""
DONE = "done-command"
"""The key under which a receipt stores its command, which “Kho bạc cũng vậy” repeats."""
REMINDER = "typed-reminder"
"""The key of the reminder that a screen asks about, or has just set."""
DISPUTED = "disputed-proposal"
"""The key of the routes that would confirm a proposal which its writer has failed to correct."""
LAST_REPLY = "last-reply"
"""The key of the route of the answer that stands above a screen, and those of its suggestions."""
EVIDENCE_FIELD = "evidence-field"
"""The key of the field that takes a link or a number for the evidence that was just received."""
SHEET_QUESTION = "sheet-question"
"""The key of the route to which she returns after a question about a file."""
SCREEN_ABOVE = "screen-above"
"""The key under which a reply in Telegram stores the screen above it, whose buttons stay."""
CONVERSATION_KEYS = frozenset(
    {
        TYPED,
        GUESSED,
        PROPOSAL,
        SET_ASIDE,
        ASIDE,
        COMMAND,
        DONE,
        REMINDER,
        DISPUTED,
        VOTE_REASON,
        LAST_REPLY,
        EVIDENCE_FIELD,
        SHEET_QUESTION,
        SCREEN_ABOVE,
    }
)
"""What a card keeps of the conversation. Only the `ask.` routes see all of it."""
ORDER_KEYS = frozenset({COMMAND, DONE, REMINDER})
"""A screen with one of these is about a typed order, or is its receipt."""
_PASSING_KEYS = CONVERSATION_KEYS - {PROPOSAL, DISPUTED}
_DRAFT_KEYS = frozenset({TYPED, COMMAND, REMINDER, VOTE_REASON})
"""Under these, the `ask.` routes store their own input."""


def select_input(route: str, kept: Mapping[str, Any]) -> dict[str, Any]:
    """Return what a screen keeps, without the state of a reply that stands above its input."""
    passing = _PASSING_KEYS - _DRAFT_KEYS if is_reply_route(route) else _PASSING_KEYS
    return {key: value for key, value in kept.items() if key not in passing}


def hide_conversation(turn: Turn, route: str) -> Turn:
    """Return the turn as a route's handler may see it: with only the input that it stored."""
    if is_reply_route(route) or CONVERSATION_KEYS.isdisjoint(turn.kept):
        return turn
    hidden = CONVERSATION_KEYS - {VOTE_REASON} if is_ballot_route(route) else CONVERSATION_KEYS
    kept = {key: value for key, value in turn.kept.items() if key not in hidden}
    return replace(turn, kept=kept)
