"""Describes a card and a file as plain values, since handlers know neither `Card` nor `Event`."""

from datetime import timedelta
from functools import partial

from bot.sending.screen_json import restore_buttons
from bot.turns.card_rendering import render_card_route
from bot.turns.events import Event, FileRef
from bot.turns.waiting_inputs import load_waiting, shows_waiting_input
from handlers.intents.conversation_keys import CONVERSATION_KEYS, Conversation
from handlers.intents.current_screen import TypingPlace
from handlers.routing_tables import on
from handlers.sheet_messages.message import SentFile, ShownScreen
from handlers.toolkit.errands import strip_return_route
from handlers.toolkit.route import get_route_name
from handlers.toolkit.turn import Turn
from models.shared.messaging_tables import Card
from models.shared.stored_screen import StoredScreen

SCREEN_KEPT_FOR = timedelta(hours=3)
"""After this time she no longer has her screen in mind, and a reply may start afresh."""


def describe_card(turn: Turn, card: Card) -> ShownScreen:
    """Return the screen that a card shows."""
    return ShownScreen(
        route=card.route,
        topic=card.topic,
        asks=card.asks,
        takes=card.takes,
        kept=card.kept,
        has_waiting_input=shows_waiting_input(turn, card),
        waiting=[waiting.kept for waiting in load_waiting(turn, card) if not waiting.is_spent],
    )


def describe_place(
    turn: Turn, event: Event, card: Card, shown: ShownScreen, asks: str
) -> TypingPlace:
    """Add to a card's description what the readers of a text need, such as its buttons.

    `asks` is the field that takes the text if no reader does. It need not be the card's own.
    """
    screen = get_seen_screen(event, card)
    buttons = restore_buttons(screen)
    showing = [button for button in buttons if get_route_name(button.to) in on.ROUTES]
    actions = [button for button in buttons if button not in showing]
    last_reply = Conversation.load(turn.kept).last_reply
    return TypingPlace(
        shown.route,
        asks,
        showing,
        [action.label for action in actions],
        holds_input=bool(strip_return_route(turn).kept.keys() - CONVERSATION_KEYS - {"cast"}),
        redraw=partial(render_card_route, turn, card),
        actions=actions,
        has_waiting_input=shown.has_waiting_input,
        is_covered=is_covered(turn, card),
        is_notification=is_notification(screen),
        awaits_file=bool(shown.takes),
        reply_route=last_reply.route if last_reply else "",
        is_in_telegram=not (turn.by_page or turn.by_zalo),
    )


def get_seen_screen(event: Event, card: Card) -> StoredScreen:
    """Return the screen that the writer had before her. It is empty if she wrote in a group."""
    return {} if event.from_group else card.screen


def is_covered(turn: Turn, card: Card) -> bool:
    """Say whether a message on another matter has come after the card.

    That is never so in the web app, which shows the card beside its messages.
    """
    if turn.by_zalo:
        return bool(card.screen.get("zalo", {}).get("is_covered"))
    return card.buried and not turn.by_page


def is_notification(screen: StoredScreen) -> bool:
    """Say whether a screen is news in Zalo, whose card has the route of what the news is about."""
    return bool(screen.get("zalo", {}).get("is_notification"))


def awaits_input(card: Card) -> bool:
    """Say whether a card asks for a text or a file, or reads back what a press would confirm."""
    if card.asks or card.takes:
        return True

    name = get_route_name(card.route)
    acts = [
        button for button in restore_buttons(card.screen) if get_route_name(button.to) in on.ACTS
    ]
    traits = on.get_traits(name)
    if not acts or traits.overview:
        return False
    return bool(traits.holds or traits.about) or any(act.style for act in acts)


def describe_file(file: FileRef) -> SentFile:
    """Return what a channel has told of a file."""
    return SentFile(
        caption=file.caption,
        is_document=file.kind == "document",
        is_workbook=file.name.lower().endswith(".xlsx") or "spreadsheet" in file.mime,
        is_of_album=bool(file.album),
        is_late=file.is_late,
        interrupted_handler=file.interrupted_handler,
        album=file.album or file.possible_album,
    )
