"""Load the sheet and the item that a route names."""

from handlers.toolkit.field_kinds import is_plain_value
from handlers.toolkit.turn import Turn
from models.criteria.queries import LoadedCriteria
from models.criteria.rules.table import Item
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, load_own_sheet_details
from models.scoring.refusals import ItemUnclear, UnknownItem
from models.scoring.rules.captions import has_reservation
from models.scoring.rules.item_mentions import is_bare_item_name
from models.scoring.rules.item_references import list_meant_items
from models.shared.refusals import UnknownButton


def load_sheet(turn: Turn, sheet_id: int) -> SheetDetails:
    """Load a sheet of the person's own unit."""
    return load_own_sheet_details(turn.session, turn.me, sheet_id, turn.now)


def get_item_code(sheet: SheetDetails, number: int) -> str:
    """Return the code of the item that a button names by its number."""
    item = sheet.loaded.find_item_by_number(number)
    if item is None:
        raise UnknownButton
    return item.code


def find_meant_item(table: LoadedCriteria, key: str, *beside: int) -> Item | None:
    """Return the one item of `LoadedCriteria.list_meant`, if there is any. Raises ItemUnclear."""
    items = table.list_meant(key, *beside)
    if len(items) > 1:
        raise ItemUnclear(key, ", ".join(item.label for item in items))
    return items[0] if items else None


def find_named_item(table: LoadedCriteria, text: str, *beside: int) -> Item:
    """Return the item that a text names in words, by its code or by its number.

    A number is that of the parts of the items `beside`, or else of any part. Raises
    UnknownItem, ItemUnclear.
    """
    if item := find_meant_item(table, text.strip(), *beside):
        return item

    items = list_meant_items(text, table, *beside)
    if len(items) > 1:
        raise ItemUnclear(text, ", ".join(item.label for item in items))
    if not items or has_reservation(text, items[0]):
        raise UnknownItem(text)
    return items[0]


def only_names_item(turn: Turn, table: LoadedCriteria) -> bool:
    """Say whether the turn's text is an item's name, code or number, and no remark on it."""
    return is_plain_value(turn) or is_bare_item_name(turn.text, table.table.items)


def find_state(sheet: SheetDetails, key: str) -> ItemState:
    """Return the item with this running number or code. Raises UnknownItem."""
    item = sheet.loaded.find_item(key)
    if item is None:
        raise UnknownItem(key)
    return sheet.items[item.code]
