"""Remember that a screen was opened by typed words, so that its first text is read back."""

from handlers.intents.conversation_keys import Conversation
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn


def mark_as_guessed(screen: Screen) -> Screen:
    """Return the screen with the mark, if it asks for a text."""
    return Conversation(guessed_field=screen.asks).add_to(screen) if screen.asks else screen


def keep_guess(turn: Turn, screen: Screen) -> Screen:
    """Carry the mark over to a new drawing of the same question."""
    is_guessed = Conversation.load(turn.kept).guessed_field == screen.asks
    return mark_as_guessed(screen) if is_guessed else screen
