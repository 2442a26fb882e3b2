"""The order in which a sheet is asked: its items, then bonuses and penalties, then the check."""

from handlers.route import pack
from models.scoring.queries.sheet import ItemState, SheetView


def list_extra_parts(view: SheetView) -> list[int]:
    """Return the positions of the bonus and deduction parts in which the unit states anything."""
    table = view.loaded.table
    return [
        index
        for index, part in enumerate(table.parts)
        if index >= len(table.sections) and any(map(_is_answered_by_unit, view.in_part(part.code)))
    ]


def list_blank_extra_parts(view: SheetView) -> list[int]:
    """Return those of `list_extra_parts` that have no answer at all."""
    parts = view.loaded.table.parts
    return [
        index
        for index in list_extra_parts(view)
        if not any(state.answer for state in view.in_part(parts[index].code))
    ]


def _is_answered_by_unit(state: ItemState) -> bool:
    return bool(state.item.counted) or not state.item.violations


def find_part_index(view: SheetView, code: str) -> int:
    """Return the position of the part that an item belongs to."""
    return [part.code for part in view.loaded.table.parts].index(view.items[code].part)


def find_part_to_ask(view: SheetView, code: str) -> int | None:
    """Return the bonus or deduction part that follows an item once no answer is missing."""
    own = find_part_index(view, code)
    return own if own in list_extra_parts(view) else next(iter(list_blank_extra_parts(view)), None)


def pack_route_after_item(view: SheetView, code: str) -> str:
    """Return the route to the next unanswered item, or else towards the check."""
    sheet_id = view.status.sheet_id
    if following := view.after(code):
        return pack("sheet.item", sheet_id, following.number)
    # Whoever mends an earlier item has been asked about bonuses and penalties already.
    is_at_end = view.items[code].number >= len(view.loaded.table.standard_codes)
    if is_at_end and (part := find_part_to_ask(view, code)) is not None:
        return pack("sheet.part", sheet_id, part)
    return pack("sheet.check", sheet_id)


def pack_route_after_part(view: SheetView, index: int) -> str:
    """Return the route from a bonus or deduction part to the next one, or to the check."""
    later = [other for other in list_extra_parts(view) if other > index]
    sheet_id = view.status.sheet_id
    return pack("sheet.part", sheet_id, later[0]) if later else pack("sheet.check", sheet_id)
