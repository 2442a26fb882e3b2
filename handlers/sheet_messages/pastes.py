"""Pasted tables, which the unit's sheet takes wherever no other question could want them."""

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.scoring.sheets.attachments import file_targets
from handlers.scoring.sheets.importing.pasting import recognition
from handlers.scoring.sheets.importing.pasting.kept_paste import PASTE, KeptPaste
from handlers.scoring.sheets.loading import load_sheet
from handlers.scoring.sheets.sheet_routes import asks_for_item_of_file
from handlers.scoring.sheets.typed_lines import MAX_TYPED_LENGTH
from handlers.sheet_messages.message import Destination, Handling, ShownScreen, is_sheet_field
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.shared.refusals import Refusal
from models.shared.topic_names import make_sheet_topic, read_topic_id

_PASTE_HANDLER = "workbook.paste"
_UNFINISHED_FIGURE = re.compile(r"[0-9][.,]")


def find_paste_destination(turn: Turn, shown: ShownScreen, text: str) -> Destination | None:
    """Give a table, or a piece of one, to its sheet's preview; None for any other text."""
    if shown.asks and not (is_sheet_field(shown.asks) or asks_for_item_of_file(shown.asks)):
        return None
    goes_on = _continues_paste(turn, shown, text)
    if not (goes_on or recognition.may_be_table(text)):
        return None
    if replace(turn, text=text).parse_pairs(MAX_TYPED_LENGTH):
        return None

    sheet_id = shown.kept["workbook"] if goes_on else _find_sheet_of_table(turn, shown, text)
    if sheet_id is None:
        return None
    earlier = _find_earlier_paste(shown, sheet_id)
    return Destination(Handling.PREVIEW, _PASTE_HANDLER, text, sheet_id, kept=earlier)


def needs_visible_reply(turn: Turn, reply: Screen) -> bool:
    """Say whether a paste's preview must be sent again, should a text have left it unchanged.

    It need not be for the further pieces of a long table, which she has sent as one message.
    """
    earlier = KeptPaste.load(turn.kept)
    is_further_piece = earlier is not None and turn.now.timestamp() < earlier.rest_until
    return PASTE in reply.kept and not is_further_piece


def _continues_paste(turn: Turn, shown: ShownScreen, text: str) -> bool:
    """Say whether a text that need not look like a table is the rest of the one on screen."""
    paste = KeptPaste.load(shown.kept)
    if paste is None or not paste.stretches:
        return False
    if turn.now.timestamp() < paste.rest_until or recognition.is_fragment(text):
        return True
    # A lone number, or “1.1 5”, is her own message unless the table has broken off.
    return recognition.ends_in_figures(text) and _awaits_figures(paste, text)


def _awaits_figures(paste: KeptPaste, text: str) -> bool:
    """Say whether the last piece was cut by the chat or inside a figure, or has come again."""
    piece = paste.stretches[-1].pieces[-1]
    was_cut = bool(paste.rest_until and paste.rest_codes)
    return was_cut or text == piece or bool(_UNFINISHED_FIGURE.search(piece[-2:]))


def _find_sheet_of_table(turn: Turn, shown: ShownScreen, text: str) -> int | None:
    """Return the unit's open sheet, or its closed one on screen, if a text is a copy of it."""
    sheet_id = file_targets.find_open_sheet(turn, shown.topic)
    sheet_id = sheet_id or read_topic_id(shown.topic, make_sheet_topic)
    if sheet_id is None:
        return None
    try:
        table = load_sheet(turn, sheet_id).loaded.table
    except Refusal:  # the sheet on screen is another unit's
        return None
    return sheet_id if recognition.is_paste(text, table) else None


def _find_earlier_paste(shown: ShownScreen, sheet_id: int) -> Mapping[str, Any]:
    """Return what is kept of the earlier pieces, even if news has replaced their preview."""
    inputs = (shown.kept, *shown.waiting)
    return next((kept for kept in inputs if PASTE in kept and kept["workbook"] == sheet_id), {})
