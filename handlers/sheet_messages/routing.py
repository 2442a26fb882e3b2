"""Decides for which sheet and item a file, a paste or a line such as `3=95` is meant.

It also decides whether that is saved at once. A sentence about an item is read later, in
`handlers/intents/readers/sheet`.
"""

from handlers.sheet_messages.figure_lists import find_figures_destination
from handlers.sheet_messages.files import find_file_destination
from handlers.sheet_messages.message import Destination, SentFile, ShownScreen
from handlers.sheet_messages.pastes import find_paste_destination
from handlers.sheet_messages.texts import find_text_destination
from handlers.toolkit.turn import Turn


def find_destination(turn: Turn, shown: ShownScreen, message: str | SentFile) -> Destination | None:
    """Decide where a text or a file goes; None leaves it to the screen. Nothing is changed.

    Raises Refusal if it is for an item that is unknown or closed.
    """
    if isinstance(message, SentFile):
        return find_file_destination(turn, shown, message)
    return (
        find_figures_destination(turn, shown, message)
        or find_paste_destination(turn, shown, message)
        or find_text_destination(turn, shown, message)
    )
