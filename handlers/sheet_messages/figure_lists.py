"""Figures for several items that are typed without equals signs: `46, 30, 18` or `1: 46, 2: 30`."""

from dataclasses import replace

from handlers.intents.conversation_keys import Conversation
from handlers.intents.facts import Facts
from handlers.routing_tables import on
from handlers.scoring.sheets.attachments.file_targets import find_open_sheet
from handlers.scoring.sheets.figure_list import find_listed_page
from handlers.scoring.sheets.importing.pasting.coded_rows import find_coded_answers
from handlers.scoring.sheets.importing.pasting.recognition import is_column
from handlers.scoring.sheets.loading import load_sheet
from handlers.scoring.sheets.next_step import list_page_items
from handlers.scoring.sheets.part import read_field_numbers
from handlers.scoring.sheets.sheet_routes import is_sheet_step
from handlers.sheet_messages.message import (
    SHEET_FIELD,
    Destination,
    Handling,
    ShownScreen,
    is_sheet_field,
)
from handlers.sheet_messages.texts import find_text_destination
from handlers.toolkit.route import is_reply_route, unpack
from handlers.toolkit.turn import Turn
from models.scoring.queries.sheets.sheet import SheetDetails
from models.scoring.rules.typed_figures import rewrite_colon_pairs, split_figure_list


def find_figures_destination(turn: Turn, shown: ShownScreen, text: str) -> Destination | None:
    """Decide where such figures go; None for any other text, and for a pasted column."""
    return _direct_colon_pairs(turn, shown, text) or _direct_bare_list(turn, shown, text)


def _direct_colon_pairs(turn: Turn, shown: ShownScreen, text: str) -> Destination | None:
    """Send `1: 46, 2: 30` where `1=46 2=30` would go.

    One pair alone counts only at the sheet's lists: at an item's question, `3:4` may mean `3,4`.
    """
    lines = rewrite_colon_pairs(text)
    is_at_item = is_sheet_field(shown.asks) and read_field_numbers(shown.asks)[0]
    takes_one_pair = is_sheet_step(shown.route) and not is_at_item
    if lines == text or not (takes_one_pair or "\n" in lines):
        return None

    destination = find_text_destination(turn, shown, lines)
    if destination is None and is_sheet_field(shown.asks):
        return Destination(Handling.SAVE, SHEET_FIELD, lines, options=unpack(shown.asks)[1])
    if destination and destination.handling is Handling.ANSWER:  # which reads the text as typed
        return replace(destination, handling=Handling.SAVE)
    return destination


def _direct_bare_list(turn: Turn, shown: ShownScreen, text: str) -> Destination | None:
    """Have a bare list read back for the items on screen."""
    figures = split_figure_list(text)
    if not figures:
        return None
    listed = _find_listed_item(shown)
    if listed is None:
        return _direct_whole_sheet(turn, shown, text)

    sheet = load_sheet(turn, int(unpack(shown.route)[1][0]))
    if find_coded_answers(text, sheet.loaded.table):
        return None
    if is_column(text, sheet.loaded.table) and not _fills_one_list(sheet, listed, text):
        return None
    field_arguments = ("", 0, 0, "", 0, listed)
    sheet_id = sheet.status.sheet_id
    return Destination(Handling.PREVIEW, SHEET_FIELD, text, sheet_id, options=field_arguments)


def _direct_whole_sheet(turn: Turn, shown: ShownScreen, text: str) -> Destination | None:
    """Away from the sheet, have a list read back if it has one figure for each item.

    While a vote is open, the figures may be a choice or a count of hands.
    """
    is_idle = on.get_traits(shown.route).overview or is_reply_route(shown.route)
    if not is_idle or shown.asks or Conversation.load(shown.kept).command or Facts(turn).votes:
        return None
    sheet_id = find_open_sheet(turn, shown.topic)
    if not sheet_id:
        return None

    sheet = load_sheet(turn, sheet_id)
    page = find_listed_page(sheet, 0)
    if page is None or len(split_figure_list(text)) != len(list_page_items(sheet, page)):
        return None
    return Destination(Handling.PREVIEW, SHEET_FIELD, text, sheet_id)


def _find_listed_item(shown: ShownScreen) -> int | None:
    """Return the number of an item in the list on screen, or 0 if it shows the whole sheet.

    None means that the screen is no list of the own sheet.
    """
    if shown.route.startswith("sheet.part:") and is_sheet_field(shown.asks):
        return read_field_numbers(shown.asks)[1]
    if shown.route.startswith("sheet.again:"):  # she corrects the list that is read back
        key = shown.kept.get("typed", "").partition("=")[0]
        return int(key) if key.isdecimal() else None
    return 0 if shown.route.startswith(("sheet.show:", "sheet.check:")) else None


def _fills_one_list(sheet: SheetDetails, listed: int, text: str) -> bool:
    """Say whether a column has no empty cell, and fits the list on screen but not the table."""
    page = find_listed_page(sheet, listed)
    if page is None or not all(map(str.strip, text.strip().splitlines())):
        return False
    count = len(split_figure_list(text))
    return count == len(list_page_items(sheet, page)) < len(sheet.loaded.table.standard_codes)
