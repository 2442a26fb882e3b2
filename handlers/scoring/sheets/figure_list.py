"""Read back a bare list of figures, one for each item of a list. Nothing is saved or shifted."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.scoring.sheets.answer_confirmation_view import OR
from handlers.scoring.sheets.loading import get_item_code, load_sheet
from handlers.scoring.sheets.next_step import (
    WHOLE_SHEET,
    PartPage,
    find_page,
    is_extra,
    list_page_items,
)
from handlers.scoring.sheets.part import render_step
from handlers.scoring.sheets.proposed_answers import ProposedAnswers, propose_answers
from handlers.scoring.sheets.sheet import show_sheet
from handlers.scoring.sheets.typed_example import write_example
from handlers.scoring.sheets.typed_lines_view import explain_lines
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Screen, join_lines
from handlers.toolkit.turn import Turn
from models.criteria.rules.items import parse_answer
from models.criteria.rules.partial_answers import is_answer
from models.criteria.rules.readings import list_readings
from models.scoring.actions.sheets.sheet import lock_sheet_for_editing
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.shared.refusals import Refusal


def find_listed_page(sheet: SheetDetails, listed: int) -> PartPage | None:
    """Return the list on screen, which begins with item `listed`; with 0, the sheet's only list."""
    if listed:
        page = find_page(sheet, get_item_code(sheet, listed))
        return None if is_extra(sheet, page.part_index) else page
    is_only_list = list_page_items(sheet, PartPage(0)) == list_page_items(sheet, WHOLE_SHEET)
    return PartPage(0) if is_only_list else None


def propose_figure_list(turn: Turn, sheet_id: int, figures: Sequence[str], listed: int) -> Screen:
    """Read the figures back if each fits its item; otherwise say why none of them is taken."""
    t = turn.t
    lock_sheet_for_editing(turn.session, turn.me, sheet_id, turn.now)
    sheet = load_sheet(turn, sheet_id)
    page = find_listed_page(sheet, listed)
    if page is None:
        return explain_naming_items(turn, sheet, listed)

    states = list_page_items(sheet, page)
    if len(figures) != len(states):
        notice = _explain_count(sheet, states, len(figures), t)
        return render_step(turn, sheet, page).with_notice(notice)

    readings = {}
    for state, figure in zip(states, figures, strict=True):
        try:
            readings[state.number] = OR.join(list_valid_readings(state, figure))
        except Refusal as refusal:
            number = sheet.loaded.write_row_number(state.item.code)
            misfit = t(
                "⚠️ Nothing was saved: %(figure)s does not fit item %(item)s.",
                figure=figure,
                item=number,
            )
            return render_step(turn, sheet, page).with_notice(
                join_lines(misfit, refusal.describe(t))
            )
    return propose_answers(sheet, ProposedAnswers(readings), t) or render_step(turn, sheet, page)


def explain_naming_items(turn: Turn, sheet: SheetDetails, listed: int) -> Screen:
    """Answer figures that cannot be matched to items with an example, above the same screen."""
    if not listed:
        return show_sheet(turn, sheet.status.sheet_id).with_notice(explain_lines(sheet, turn.t))

    page = find_page(sheet, get_item_code(sheet, listed))
    example = write_example(sheet, list_page_items(sheet, page), turn.t)
    notice = example and turn.t(
        "⚠️ Nothing was saved. Please name the items, such as %(example)s.", example=example
    )
    return render_step(turn, sheet, page).with_notice(notice or explain_lines(sheet, turn.t))


def list_valid_readings(state: ItemState, figure: str) -> list[str]:
    """Return what a figure can mean for an item: its result, its points or both. Raises Refusal."""
    readings = list_readings(state.item, figure, state.target)
    valid = [reading for reading in readings if is_answer(state.item, reading, state.target)]
    if not valid:
        parse_answer(state.item, readings[-1], state.target)  # its refusal says why
    return valid


def _explain_count(
    sheet: SheetDetails, states: Sequence[ItemState], count: int, t: Translator
) -> Markup:
    mismatch = t.n(
        "⚠️ Nothing was saved: you sent %(figures)s figures, and this list has %(count)s item.",
        "⚠️ Nothing was saved: you sent %(figures)s figures, and this list has %(count)s items.",
        len(states),
        figures=count,
    )
    example = write_example(sheet, states, t)
    advice = example and t(
        "Send one figure for each, or name the items: %(example)s", example=example
    )
    return join_lines(mismatch, advice)
