"""Keeps the buttons of the Telegram screen above a reply that stands alone.

The reply becomes the card, and remembers that screen. A press there is served as if the reply had
not come. If the screen has changed meanwhile, an act is refused, and the screen is shown anew.
"""

from dataclasses import replace

from bot.sending.cards import is_current_message
from bot.sending.redrawing import is_reply
from bot.sending.screen_json import checksum_screen, serialize_screen
from bot.turns.card_rendering import render_card_route
from bot.turns.events import Event
from bot.turns.routing import HandlerResult, handle_event
from handlers.intents.conversation_keys import Conversation, ScreenAbove
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.shared.messaging_tables import Card


def remember_screen_above(card: Card, reply: Screen) -> Screen:
    """Return a reply that remembers the card's screen, or the one above an earlier reply."""
    return _attach(reply, Conversation.load(card.kept).screen_above or _describe_screen(card))


def carry_screen_above(card: Card, reply: Screen) -> Screen:
    """Let a reply that is only drawn again, as below thanks, go on remembering the screen above."""
    above = Conversation.load(card.kept).screen_above
    return _attach(reply, above) if reply.chat.beside == card.route else reply


def move_card_to_screen_above(event: Event, card: Card) -> ScreenAbove | None:
    """If a button of the screen above was pressed, put the card back there; return that screen."""
    above = Conversation.load(card.kept).screen_above
    if above is None or event.kind != "tap" or event.message_id != above.message_id:
        return None
    if is_current_message(card, event.message_id):  # the reply has not been sent yet
        return None

    card.route = above.route
    card.kept = above.kept
    return above


def serve_press_above(turn: Turn, event: Event, card: Card) -> HandlerResult | None:
    """Serve a press on the screen above; None for any other event. Raises StaleCard."""
    above = move_card_to_screen_above(event, card)
    if above is None:
        return None

    turn = replace(turn, kept=card.kept)
    drawn = serialize_screen(render_card_route(turn, card), with_layout=False)
    if checksum_screen(drawn) == above.checksum:
        event = replace(event, message_id=card.message_id or 0)
    return replace(handle_event(turn, event, card), below=True)


def _attach(reply: Screen, above: ScreenAbove | None) -> Screen:
    if above is None:
        return reply
    return Conversation(screen_above=above).add_to(reply).with_chat(below=True)


def _describe_screen(card: Card) -> ScreenAbove | None:
    """Describe the card's screen; None for a reply, or if its message may show another."""
    if is_reply(card.screen) or card.message_id is None or card.shown < card.wanted:
        return None
    return ScreenAbove(card.message_id, card.route, dict(card.kept), checksum_screen(card.screen))
