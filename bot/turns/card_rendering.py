"""Draws a card again from its route, with the current data."""

from contextlib import suppress
from dataclasses import replace

from bot.sending.cards import is_current_message
from bot.sending.screen_json import restore_buttons, restore_screen
from bot.turns.events import Event
from handlers.home import home
from handlers.home.concerned_seat import name_concerned_seat
from handlers.intents.conversation_keys import hide_conversation
from handlers.intents.fields.unconfirmed_text import keep_conversation
from handlers.routing_tables import on
from handlers.toolkit.errands import strip_return_route
from handlers.toolkit.route import get_route_name, unpack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.casting.ballot_routes import (
    BALLOT_SCREEN,
    is_ballot_screen,
    is_result_screen,
    picks_choice,
)
from handlers.voting.chair_screen.back_to_chair import keep_way_back
from models.shared.messaging_tables import Card
from models.shared.refusals import Refusal


def render_view(turn: Turn, name: str) -> Screen:
    """Call the handler of a route that changes nothing. An unknown name gets the home screen."""
    handler = on.ROUTES.get(name, home.show_home)
    screen = handler(hide_conversation(strip_return_route(turn), name))
    return name_concerned_seat(turn, screen)


def render_card_route(turn: Turn, card: Card) -> Screen:
    """Draw the card's screen again, so that it waits for the same text and file as before.

    The home screen takes its place if the card has no route, or if that route is now refused.
    """
    screen = _render_route(turn, card)
    if turn.by_zalo and screen.asks and _is_unopened(card):
        return restore_screen(card)

    # The step that has led here may have named the item that a photo proves.
    is_same_question = (screen.route, screen.asks) == (card.route, card.asks)
    has_file_handler = get_route_name(card.takes) in on.FILES
    keeps_file = is_same_question and has_file_handler and (screen.takes or turn.by_zalo)
    return replace(screen, takes=card.takes if keeps_file else screen.takes).with_chat(
        beside=card.route
    )


def _is_unopened(card: Card) -> bool:
    """Say whether a card is a notification: it asks for no text, and has no way back."""
    has_way_back = any(button.role == "back" for button in restore_buttons(card.screen))
    return bool(card.screen) and not (card.asks or has_way_back)


def _render_route(turn: Turn, card: Card) -> Screen:
    if not card.route:
        return home.show_home(turn)
    try:
        name, args = unpack(card.route)
        shown = replace(turn, args=args, kept=card.kept)
        screen = render_view(shown, name)
        return keep_way_back(shown, keep_conversation(strip_return_route(shown), screen))
    except Refusal:
        return home.show_home(turn)


def render_after_refusal(turn: Turn, event: Event, card: Card) -> Screen:
    """Return the screen that stands below a refusal. That is usually the card's own.

    If she has pressed a choice on an older ballot, it is that ballot: above the receipt of another
    vote, “voting has ended” would seem to be about the wrong one.
    """
    is_on_ballot = event.kind == "tap" and picks_choice(event.text)
    is_elsewhere = not is_current_message(card, event.message_id)
    shows_vote = is_ballot_screen(card.route) or is_result_screen(card.route)
    if is_on_ballot and is_elsewhere and shows_vote:
        with suppress(Refusal):
            pressed = replace(turn, args=unpack(event.text)[1][:1], kept={})
            return render_view(pressed, BALLOT_SCREEN)
    return render_card_route(turn, card)
