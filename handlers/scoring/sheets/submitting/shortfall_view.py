"""The items that are scored below their maximum: a row of the check, and their list."""

from handlers.scoring.layouts import name_item, name_row
from handlers.scoring.sheets.answer_confirmation_view import TO_EDIT
from handlers.scoring.sheets.next_step import has_one_part
from handlers.scoring.wording.item_view import ITEMS_PER_PAGE, format_answer, is_in_points
from handlers.toolkit.formatting import format_standard_points, period_of
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, compose, to_plain_text
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.shared.points import ZERO
from models.shared.topic_names import make_sheet_topic

ITEMS_NAMED = 3
ITEMS_LISTED = 8


def list_scored(view: SheetDetails) -> list[ItemState]:
    """Return the standard items whose points are known, without those that were not assigned."""
    return [
        state
        for code in view.loaded.table.standard_codes
        if (state := view.items[code]).points is not None
        and code not in view.totals.pending
        and not (state.answer and state.answer.not_assigned)
    ]


def list_shortfalls(view: SheetDetails) -> list[ItemState]:
    """Return the scored items below their maximum, those that lose most first."""
    lost = {state.number: state.item.max - (state.points or ZERO) for state in list_scored(view)}
    short = (state for state in view.items.values() if lost.get(state.number, ZERO) > 0)
    return sorted(short, key=lambda state: -lost[state.number])


def names_all_shortfalls(view: SheetDetails) -> bool:
    """Say whether the check gives each item below its maximum a row of its own."""
    return has_one_part(view) and len(list_shortfalls(view)) <= ITEMS_LISTED


def sum_up_shortfalls(view: SheetDetails, t: Translator) -> tuple[Entry, ...]:
    """Return a row for each loss, or one that names the greatest and leads to all."""
    states = list_shortfalls(view)
    if names_all_shortfalls(view):
        in_order = sorted(states, key=lambda state: state.number)
        return tuple(_make_shortfall_row(view, state, t) for state in in_order)
    if not states:
        return ()
    named = [f"{state.item.label} ({_format_points(state, t)})" for state in states[:ITEMS_NAMED]]
    row = Entry(
        t("Below full marks"),
        note=", ".join(named) + (", …" if len(states) > ITEMS_NAMED else ""),
        to=pack("sheet.short", view.status.sheet_id),
    )
    return (row,)


def _make_shortfall_row(view: SheetDetails, state: ItemState, t: Translator) -> Entry:
    return Entry(
        name_row(view.loaded, state.item, t),
        _format_points(state, t),
        to=pack("sheet.item", view.status.sheet_id, state.number, *TO_EDIT),
        short=t("Change answer") + f" {state.item.label}",
        falls_short=True,
    )


def render_shortfalls(view: SheetDetails, page: int, t: Translator) -> Screen:
    """List a page of the items below their maximum; each row opens its item."""
    sheet_id = view.status.sheet_id
    states = list_shortfalls(view)
    listed = select_page(states, page, ITEMS_PER_PAGE, "sheet.short", sheet_id)
    entries = (
        Entry(
            name_item(state.item, t, 50),
            _format_points(state, t),
            note=_format_result(state, t),
            to=pack("sheet.item", sheet_id, state.number, *TO_EDIT),
            short=state.item.label,
        )
        for state in listed.rows
    )
    layout = Layout(
        t.n("%(count)s item below full marks", "%(count)s items below full marks", len(states)),
        context=period_of(view.status.period, t),
        entries=tuple(entries),
        section=t("Self-assessment"),
    )
    rows = (*listed.turning, make_back_row(t, "sheet.check", sheet_id))
    return compose(layout, rows, route=listed.route, topic=make_sheet_topic(sheet_id))


def _format_result(state: ItemState, t: Translator) -> str:
    """Format an item's answer; empty if there is none, or it only states the points."""
    if not state.answer or is_in_points(state.item, state.answer):
        return ""
    return to_plain_text(format_answer(state.item, state.answer, t))


def _format_points(state: ItemState, t: Translator) -> str:
    return f"{t.points(state.points or ZERO)}/{format_standard_points(state.item, t)}"
