"""Presses a button for a Zalo message, once it is clear which button the message stands for."""

from bot.turns.events import Event
from bot.turns.routing import handle_event, make_press, make_press_on_old_message
from bot.turns.zalo_chat import allowed_routes
from handlers.route import get_route_name
from handlers.routing_tables import on
from handlers.screen import Screen
from handlers.turn import Turn
from models.shared.messaging_tables import Card


def press_button(turn: Turn, event: Event, card: Card, route: str, label: str = "") -> Screen:
    """Press a button of the card. If Zalo cannot carry its screen, refer to the web app."""
    if not allowed_routes.is_offered(turn.session, route):
        place = route if get_route_name(route) in on.ROUTES else card.route
        return allowed_routes.refer_to_page(turn, label, place, card.route)
    return handle_event(turn, make_press(event, card, route), card).screen


def open_typed_route(turn: Turn, event: Event, card: Card, route: str) -> Screen:
    """Show the screen that a text asks for, as a press on an old message would."""
    return handle_event(turn, make_press_on_old_message(event, route), card).screen
