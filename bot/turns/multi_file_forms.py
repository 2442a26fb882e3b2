"""Keeps a form with several files, or with text beside a file, from losing any of them."""

from bot.turns.events import Event
from bot.turns.routing import EVIDENCE_HANDLERS, UNASSIGNED_FILE_HANDLER
from handlers.route import get_route_name
from models.shared.messaging_tables import Card
from models.shared.refusals import OneFileOnly

_COLLECTING = (*EVIDENCE_HANDLERS, "sheetfiles.take", "meeting.paper", "dossier.file", "batch.take")
"""These add each file to the others; everywhere else a second file replaces the first."""
_CAPTIONED = (*EVIDENCE_HANDLERS, "announce.take")
"""These read the text that is sent with a file."""


def check_file_count(event: Event, card: Card) -> None:
    """Raise OneFileOnly if a browser has sent several files to a screen that holds one."""
    if (
        event.update_id
        and event.file
        and event.file.album
        and _get_file_handler_name(card) not in _COLLECTING
    ):
        raise OneFileOnly


def find_unused_text(event: Event, card: Card) -> str:
    """Return the text beside a file, if the screen will not read it."""
    return (
        event.file.caption if event.file and _get_file_handler_name(card) not in _CAPTIONED else ""
    )


def _get_file_handler_name(card: Card) -> str:
    return get_route_name(card.takes) or UNASSIGNED_FILE_HANDLER
