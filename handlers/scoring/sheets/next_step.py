"""The order in which a sheet is asked: part by part, then bonuses and penalties, then the check.

A part begins with its list, where full marks are confirmed together; the items that need a figure
follow one by one. Going item by item only leaves out the lists.

The next screen is derived from the sheet, and from whether the person last chose to work by parts
or by items, because a button's payload has no room to carry the way back.
"""

from math import ceil
from typing import NamedTuple

from handlers.scoring.wording.item_view import ITEMS_PER_PAGE
from handlers.toolkit.route import pack
from models.scoring.queries.sheets.claims import find_claim
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails


class PartPage(NamedTuple):
    """A page of a part's list. Bonuses and penalties share one list, at the first one's index."""

    part_index: int
    page: int = 0


WHOLE_SHEET = PartPage(-1)
"""In place of a page: all parts but the bonuses and penalties."""
Step = ItemState | PartPage | None
"""An item's question, a list, or the check (None)."""


def has_one_part(view: SheetDetails) -> bool:
    """Say whether the table is one plain list, whose part needs no heading."""
    return len(view.loaded.table.parts) == 1


def list_extra_parts(view: SheetDetails) -> list[int]:
    """Return the positions of the bonus and deduction parts in which the unit states anything."""
    table = view.loaded.table
    return [
        index
        for index, part in enumerate(table.parts)
        if index >= len(table.sections)
        and any(map(_is_answered_by_unit, view.list_in_part(part.code)))
    ]


def list_blank_extra_parts(view: SheetDetails) -> list[int]:
    """Return those of `list_extra_parts` about which the unit has said nothing, not even "none"."""
    parts = view.loaded.table.parts
    return [
        index
        for index in list_extra_parts(view)
        if not view.extras_declared
        and not any(state.answer for state in view.list_in_part(parts[index].code))
    ]


def _is_answered_by_unit(state: ItemState) -> bool:
    return bool(state.item.counted) or not state.item.violations


def find_part_index(view: SheetDetails, code: str) -> int:
    """Return the position of the part that an item belongs to."""
    return [part.code for part in view.loaded.table.parts].index(view.items[code].part)


def is_extra(view: SheetDetails, part_index: int) -> bool:
    """Say whether the part at this position holds bonuses or penalties."""
    return part_index >= len(view.loaded.table.sections)


def list_part_items(view: SheetDetails, part_index: int) -> list[ItemState]:
    """Return the items on all pages of a part's list."""
    table = view.loaded.table
    is_shared = is_extra(view, part_index)
    parts = table.parts[len(table.sections) :] if is_shared else [table.parts[part_index]]
    return [state for part in parts for state in view.list_in_part(part.code)]


def list_page_items(view: SheetDetails, place: PartPage) -> list[ItemState]:
    """Return the items on one page of a part's list."""
    if place == WHOLE_SHEET:
        return [x for code, x in view.items.items() if code in view.loaded.table.standard_codes]
    return list_part_items(view, place.part_index)[place.page * ITEMS_PER_PAGE :][:ITEMS_PER_PAGE]


def find_page(view: SheetDetails, code: str) -> PartPage:
    """Return the page of the list on which an item stands."""
    part_index = min(find_part_index(view, code), len(view.loaded.table.sections))
    codes = [state.item.code for state in list_part_items(view, part_index)]
    return PartPage(part_index, codes.index(code) // ITEMS_PER_PAGE)


def number_page(view: SheetDetails, place: PartPage) -> int:
    """Return a page's position among the lists of all parts, counted from 1."""
    earlier = (len(list_part_items(view, index)) for index in range(place.part_index))
    return sum(ceil(count / ITEMS_PER_PAGE) for count in earlier) + place.page + 1


def list_missing(view: SheetDetails, place: PartPage) -> list[ItemState]:
    """Return the items on a page that still need an answer."""
    return [
        state for state in list_page_items(view, place) if state.item.code in view.totals.missing
    ]


def has_items_to_confirm_together(view: SheetDetails, place: PartPage) -> bool:
    """Say whether the reader goes by parts, and a page has items that wait to be confirmed."""
    states = list_page_items(view, place) if view.goes_by_parts else ()
    return any(find_claim(view, state) for state in states)


def _lead_to(view: SheetDetails, state: ItemState | None) -> Step:
    """Return the step that deals with an unanswered item; without one, what is left at the end."""
    if state is None:
        return PartPage(len(view.loaded.table.sections)) if list_blank_extra_parts(view) else None
    place = find_page(view, state.item.code)
    return place if has_items_to_confirm_together(view, place) else state


def find_first_step(view: SheetDetails) -> Step:
    """Return the first thing that is still open."""
    return _lead_to(view, next(iter(view.list_missing_items()), None))


def find_step_after_item(view: SheetDetails, code: str) -> Step:
    """Return the step after an item was answered or skipped: its list, while that is open."""
    place = find_page(view, code)
    if is_extra(view, place.part_index) or has_items_to_confirm_together(view, place):
        return place
    return _lead_to(view, view.find_next_item(code))


def find_step_after_evidence(view: SheetDetails, code: str) -> Step:
    """Return the step after an item's evidence. Bonuses that are settled are not asked again."""
    if view.extras_declared and is_extra(view, find_part_index(view, code)):
        return find_first_step(view)
    return find_step_after_item(view, code)


def find_step_after_page(view: SheetDetails, place: PartPage) -> Step:
    """Return the step after a list: its items that need a figure, then whatever is open."""
    for state in list_missing(view, place):
        if state.item.code not in view.postponed:
            return state
    listed = list_page_items(view, place)
    return (
        _lead_to(view, view.find_next_item(listed[-1].item.code))
        if listed
        else find_first_step(view)
    )


def pack_step(view: SheetDetails, step: Step) -> str:
    """Return the route that shows a step."""
    sheet_id = view.status.sheet_id
    if isinstance(step, PartPage):
        return pack("sheet.part", sheet_id, *step)
    return pack("sheet.item", sheet_id, step.number) if step else pack("sheet.check", sheet_id)
