"""Serve the short orders that are typed on the screens of the writer's own sheet.

These are “đạt hết” (all met), “không có” (none), “như sơ kết” (as at mid-year) and “hoàn tác”
(undo). The first three only press a button that is on screen, so they claim nothing that was not
shown.
"""

from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.parsing import sentence_types
from handlers.intents.replies import ScreenOpening
from handlers.intents.typed_confirmations import TypedPress, point_to_button
from handlers.scoring.sheets.next_step import find_page, pack_step
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import get_route_name, pack, unpack
from handlers.toolkit.screen import Button
from handlers.toolkit.turn import Turn
from models.scoring.queries.sheets.claims import list_claims
from models.scoring.queries.sheets.sheet import SheetDetails, load_own_sheet_details
from models.scoring.refusals import ItemByItemRequired
from models.scoring.rules.sheet_shortcuts import (
    SheetOrder,
    find_part_in_full,
    may_give_rest_full_marks,
    read_sheet_order,
)

BUTTONS = {
    SheetOrder.ALL_MET: "sheet.rest",
    SheetOrder.NONE: "sheet.none",
    SheetOrder.AS_MIDYEAR: "sheet.midyear",
}
"""The route of the button that an order stands for."""


def serve_sheet_order(turn: Turn, place: TypingPlace) -> Reply | TypedPress | None:
    """Press what an order stands for, or say why not; None for any other text or screen."""
    is_on_sheet = place.is_at_sheet or get_route_name(place.route) == "sheet.check"
    if not is_on_sheet or (order := read_sheet_order(turn.text)) is None:
        return (
            (_confirm_part(turn, place) or _offer_rest(turn, place)) if place.is_at_sheet else None
        )
    for action in place.actions:
        if get_route_name(action.to) == BUTTONS.get(order):
            return TypedPress(action.to)
    if order is SheetOrder.NONE:
        return None
    sheet_id = int(unpack(place.asks if place.is_at_sheet else place.route)[1][0])
    sheet = load_own_sheet_details(turn.session, turn.me, sheet_id, turn.now)
    if order is SheetOrder.UNDO:
        return _undo(turn, place, sheet)
    if order is SheetOrder.ALL_MET:
        return _show_claims(turn, place, sheet)
    sentence = (
        turn.t("Open an item to take over its mid-year answer.")
        if sheet.midyear and not place.is_at_item
        else turn.t("There is no mid-year answer to take over here.")
    )
    return place.redraw().with_notice(sentence)


def _confirm_part(turn: Turn, place: TypingPlace) -> Reply | TypedPress | None:
    """Serve “phần IV đạt hết” (part IV all met).

    That part's list is confirmed if it is on screen, and is otherwise opened.
    """
    if not (name := find_part_in_full(turn.text)):
        return None
    sheet = load_own_sheet_details(turn.session, turn.me, int(unpack(place.asks)[1][0]), turn.now)
    for index, part in enumerate(sheet.loaded.table.sections):
        if name in (part.label, str(index + 1)):
            lists = (x.to for x in place.actions if get_route_name(x.to) == "sheet.rest")
            shown = next((route for route in lists if unpack(route)[1][1] == str(index)), "")
            return TypedPress(shown) if shown else _show_claims(turn, place, sheet, part.code)
    return None


def _offer_rest(turn: Turn, place: TypingPlace) -> Reply | None:
    """Show the unanswered items for confirmation if a text may mean that the rest is met.

    Such loose words must not be read as a new answer to an item that is already saved.
    """
    if not may_give_rest_full_marks(turn.text) or sentence_types.is_question(
        Sentence.read(turn.text)
    ):
        return None

    sheet = load_own_sheet_details(turn.session, turn.me, int(unpack(place.asks)[1][0]), turn.now)
    here = sheet.loaded.find_item_by_number(place.exchange.item)
    if place.is_at_item and here and here.code in sheet.totals.missing:
        return None  # the words may hold this item's answer too
    return _show_claims(turn, place, sheet)


def _undo(turn: Turn, place: TypingPlace, sheet: SheetDetails) -> Reply | TypedPress:
    """Undo the sheet's last change. If there is none, point to any button that undoes a list."""
    sheet_id = sheet.status.sheet_id
    last = sheet.undo
    if last and last.batch:
        return TypedPress(pack("sheet.unrest", sheet_id, last.batch))
    if last:
        return TypedPress(pack("sheet.undo", sheet_id, last.audit_id))
    for action in place.actions:
        if get_route_name(action.to) == "sheet.unrest":
            return point_to_button(turn, place, action)
    return place.redraw().with_notice(turn.t("There is nothing to undo."))


def _show_claims(turn: Turn, place: TypingPlace, sheet: SheetDetails, part: str = "") -> Reply:
    """Open the list of the items that “all met” would fill in, or say that there are none.

    It is the list of the given `part`, or else that of the item on screen, or else the first.
    """
    t = turn.t
    here = None if part else sheet.loaded.find_item_by_number(place.exchange.item)
    states = (state for state in sheet.items.values() if part in ("", state.part))
    if sheet.status.editable and not sheet.allows_parts:
        raise ItemByItemRequired
    claims = list_claims(sheet, states)
    pages = [find_page(sheet, claim.code) for claim in claims]
    own = find_page(sheet, here.code) if here else None
    if not pages or (own and own not in pages):
        sentence = (
            t("Nothing was saved: this item needs an answer of its own.")
            if here and here.code in sheet.totals.missing
            else t("Nothing was saved: no item here waits to be confirmed.")
        )
        return place.redraw().with_notice(sentence)
    link = Button("", pack_step(sheet, own or pages[0]))
    notice = t("Nothing is saved yet. Please look at these items, then confirm.")
    return ScreenOpening(link, notice=notice, is_explicit=True)
