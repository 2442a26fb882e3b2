"""Directs a photo or a file to the item that its caption names, whichever item is on screen."""

import re
from dataclasses import replace
from unicodedata import normalize

from bot.turns.events import Event
from handlers.route import pack, unpack
from handlers.scoring.sheets.attachments.file_targets import (
    find_questioned_items,
    find_sheet_for_evidence,
    pack_item_handler,
)
from handlers.scoring.sheets.loading import find_meant_item
from handlers.scoring.sheets.part import read_field_numbers
from handlers.turn import Turn
from models.criteria.queries import Loaded
from models.criteria.rules.item_codes import list_item_codes
from models.criteria.rules.table import Item
from models.scoring.queries.sheets.sheet import SheetView
from models.scoring.refusals import UnknownItem
from models.shared.messaging_tables import Card
from models.shared.refusals import Refusal

_CAPTION = re.compile(
    r"(?P<label>(?:mục|muc|item)\s+)?(?P<code>[\w.]{0,19}\w)[\s.:,–-]*(?P<rest>.*)",
    re.IGNORECASE | re.DOTALL,
)
_DESCRIPTION = re.compile(r"(?![đd]i[ểe]m|t[ỷỉy]\b|tri[ệe]u)[^\W\d]+ [^\W\d]", re.IGNORECASE)
"""What tells the code in “2.1 biên bản” from the figure in “2.1 tỷ đồng”."""
_EXPLAINING = "explaining.take"
_OWN_SHEET_HANDLERS = ("evidence.take", "filing.take", "workbook.take", _EXPLAINING)


def direct_by_caption(turn: Turn, event: Event, card: Card) -> Event | None:
    """Point the card at the item in a file's caption, and return the event without that code.

    Returns None if no item is named, or the screen waits for another paper than evidence.
    """
    is_other_paper = card.takes and not card.takes.startswith(_OWN_SHEET_HANDLERS)
    if event.file is None or not event.file.caption or is_other_paper:
        return None
    sheet = find_sheet_for_evidence(turn, card.topic)
    if sheet is None:
        return None

    direct = _direct_beside_explanation if card.takes.startswith(_EXPLAINING) else _direct_to_item
    handler, caption = direct(turn, sheet, event.file.caption, card)
    if not handler:
        return None

    card.takes = handler
    return replace(
        event,
        file=replace(event.file, caption=caption),
        upload=event.upload and replace(event.upload, caption=caption),
    )


def _direct_to_item(turn: Turn, sheet: SheetView, caption: str, card: Card) -> tuple[str, str]:
    """Return the route for the item that a caption names, if any, and the file's description."""
    beside = read_field_numbers(card.asks) if card.asks.startswith("sheet.typed") else ()
    item, description = read_caption(caption, sheet.loaded, *beside)
    return pack_item_handler(turn, sheet, item.code) if item else "", description


def _direct_beside_explanation(
    turn: Turn, sheet: SheetView, caption: str, card: Card
) -> tuple[str, str]:
    """Return the route for a named item that can be explained, and the file's description.

    Any other caption may be the explanation of the item on screen, and gets no route.
    """
    try:
        item, description = read_caption(caption, sheet.loaded)
    except Refusal:
        return "", caption
    if item is None or item.code not in find_questioned_items(turn, sheet):
        return "", caption
    sheet_id, shown, *_ = unpack(card.takes)[1]
    return pack(_EXPLAINING, sheet_id, sheet.loaded.number_of[item.code], shown), description


def read_caption(caption: str, table: Loaded, *beside: int) -> tuple[Item | None, str]:
    """Return the item with whose code a caption begins or ends, and the file's description.

    Raises UnknownItem, ItemUnclear.
    """
    text = normalize("NFC", caption).strip()
    codes = list_item_codes(text)
    if first := _CAPTION.fullmatch(text):
        code = first["code"]
        if first["label"] or any(match[0] == code for match in codes):
            item = find_meant_item(table, code, *beside)
            if item is None and any(map(str.isdigit, code)):  # and not a word, as in “mục tiêu”
                raise UnknownItem(code)
            return item, first["rest"]

        is_plain = code.isalpha() or code.isdecimal()
        is_figure = code[0].isdigit() and not _DESCRIPTION.match(first["rest"])
        if not (is_plain or is_figure) and (item := find_meant_item(table, code, *beside)):
            return item, first["rest"]

    if len(codes) == 1 and codes[0].end() == len(text):
        return find_meant_item(table, codes[0][codes[0].lastindex or 0], *beside), text
    return None, text
