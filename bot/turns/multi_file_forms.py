"""Keeps a form with several files, or with text beside a file, from losing any of them."""

from bot.turns.events import Event
from handlers.routing_tables import on
from handlers.sheet_messages.files import UNASSIGNED_FILE_HANDLER
from handlers.toolkit.route import get_route_name
from models.shared.messaging_tables import Card
from models.shared.refusals import OneFileOnly


def check_file_count(event: Event, card: Card) -> None:
    """Raise OneFileOnly if a browser has sent several files to a screen that holds one."""
    if (
        event.update_id
        and event.file
        and event.file.album
        and not on.is_accepted_by(_get_file_handler_name(card), "several files")
    ):
        raise OneFileOnly


def find_unused_text(event: Event, card: Card) -> str:
    """Return the text beside a file, if the screen will not read it."""
    if event.file is None or on.is_accepted_by(_get_file_handler_name(card), "caption"):
        return ""
    return event.file.caption


def _get_file_handler_name(card: Card) -> str:
    return get_route_name(card.takes) or UNASSIGNED_FILE_HANDLER
