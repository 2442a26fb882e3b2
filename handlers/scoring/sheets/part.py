"""Go through a sheet a part at a time: show its lists, confirm them, and lead to what is open."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.scoring.layouts import keep_to_notice
from handlers.scoring.sheets import part_view as view
from handlers.scoring.sheets.item import render_item
from handlers.scoring.sheets.loading import get_item_code, load_sheet
from handlers.scoring.sheets.next_step import (
    WHOLE_SHEET,
    PartPage,
    Step,
    find_first_step,
    find_page,
    find_step_after_item,
    find_step_after_page,
    has_one_part,
    is_extra,
    list_page_items,
)
from handlers.scoring.sheets.sheet import show_sheet
from handlers.scoring.sheets.submitting.submission import render_checklist
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.i18n import Translator
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.screen import Rows, Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import Work
from models.scoring.actions.sheets import parts as act
from models.scoring.queries.sheets.claims import identify_batch, list_claims
from models.scoring.queries.sheets.sheet import SheetDetails
from models.shared.refusals import UnknownButton


def render_step(turn: Turn, sheet: SheetDetails, step: Step, answered: int = 0) -> Screen:
    """Render a step; `answered` is the number of the item that was answered just before."""
    if isinstance(step, PartPage):
        return view.render_part(sheet, *step, turn.t, by_zalo=turn.by_zalo, now=turn.now)
    if step is None:
        return render_checklist(turn, sheet)
    return render_item(turn, sheet, step.item.code, answered)


def read_field_numbers(asks: str) -> tuple[int, int]:
    """Return the arguments `key` and `listed` of a `sheet.typed` field; 0 for a missing one."""
    _, key, _, _, _, _, listed, *_ = *unpack(asks)[1], *[""] * 7
    return int(key) if key.isdecimal() else 0, int(listed or 0)


def omit_known_list(turn: Turn, screen: Screen, listed: int) -> Screen:
    """Keep Zalo from sending the list again that begins with item `listed`, which was just read."""
    is_list = screen.route.startswith("sheet.part")
    is_known = is_list and read_field_numbers(screen.asks) == (0, listed)
    return keep_to_notice(screen) if turn.by_zalo and listed and is_known else screen


def add_follow_ups(screen: Screen, follow_ups: Rows) -> Screen:
    """Mark a screen as one that came by itself, and add buttons for the step before it."""
    *rows, back = screen.rows
    return replace(screen, rows=(*rows, *follow_ups, back)).with_chat(unasked=True)


@on.show("sheet.next", takes_reply="points")
def show_first_step(turn: Turn, sheet_id: int) -> Screen:
    """Show the first thing that is still open; the overview, if that has something to say."""
    sheet = load_sheet(turn, sheet_id)
    status = sheet.status
    if not status.editable or status.returned_why or status.handed_back_why or status.handed_up_at:
        return show_sheet(turn, sheet_id)
    step = find_first_step(sheet)
    screen = render_step(turn, sheet, step)
    return (
        screen.with_page(grid=pack("grid.sheet", sheet_id))
        if sheet.list_missing_items()
        else screen
    )


@on.show("sheet.part")
def show_part(turn: Turn, sheet_id: int, part_index: int, page: PageNumber = 0) -> Screen:
    """List a page of the items in one part of the sheet."""
    sheet = load_sheet(turn, sheet_id)
    return render_step(turn, sheet, _check_place(sheet, part_index, page))


def _check_place(sheet: SheetDetails, part_index: int, page: int) -> PartPage:
    table = sheet.loaded.table
    if not 0 <= part_index < len(table.parts):
        raise UnknownButton
    items = table.parts[part_index].items
    if is_extra(sheet, part_index - 1) and items:  # the penalties go on in the list of bonuses
        first = find_page(sheet, items[0].code)
        return first._replace(page=first.page + page)
    return PartPage(part_index, page)


@on.act("sheet.rest", light=True, concludes=Work.SHEET, word=Word.ALL_MET)
def confirm_rest(
    turn: Turn, sheet_id: int, part_index: int, page: PageNumber, batch: int
) -> Screen:
    """Store the claims of a list if they are still the `batch` that it showed, and go on."""
    t = turn.t
    sheet = load_sheet(turn, sheet_id)
    is_whole = (part_index, page) == WHOLE_SHEET
    place = PartPage(0) if is_whole else _check_place(sheet, part_index, page)
    claims = list_claims(sheet, list_page_items(sheet, WHOLE_SHEET if is_whole else place))
    checksums = [claim.stamp for claim in claims] if identify_batch(claims) == batch else []
    if stored := act.confirm_together(turn.session, turn.me, sheet_id, checksums, turn.now):
        batch = identify_batch(stored)  # a colleague may have been quicker at one of them
        turn = _choose_way(turn, sheet_id, item_by_item=False)
    sheet = load_sheet(turn, sheet_id)
    # A repeated press finds its batch stored, and leads where the first one did.
    parts = [state.part for state in sheet.items.values() if state.batch == batch]
    if not parts:
        notice = t("⚠️ This part has just changed, so nothing was saved. Please check it again.")
        return render_step(turn, sheet, place).with_chat(unasked=True).with_notice(notice)
    notice = _confirm_batch(sheet, parts, t)
    # As Zalo's first letter, it would be sent by those who only want to go on.
    undo = replace(
        view.offer_undoing_batch(sheet, batch, t), role="link" if turn.by_zalo else "notice"
    )
    screen = render_step(turn, sheet, find_step_after_page(sheet, place))
    return add_follow_ups(screen, ((undo,),)).with_notice(notice)


def _confirm_batch(sheet: SheetDetails, parts: Sequence[str], t: Translator) -> Markup:
    """Say how many items were confirmed; `parts` has the code of each one's part."""
    if has_one_part(sheet):
        return t.n("✓ %(count)s item confirmed.", "✓ %(count)s items confirmed.", len(parts))
    return t.n(
        "✓ Part %(code)s: %(count)s item confirmed.",
        "✓ Part %(code)s: %(count)s items confirmed.",
        len(parts),
        code=", ".join(map(sheet.loaded.table.get_label, dict.fromkeys(parts))),
    )


@on.act("sheet.unrest", light=True, amends=True)
def undo_rest(turn: Turn, sheet_id: int, batch: int) -> Screen:
    """Take back the answers that one press has confirmed, and show their list again."""
    codes = act.undo_batch(turn.session, turn.me, sheet_id, batch, turn.now)
    sheet = load_sheet(turn, sheet_id)
    place = min(find_page(sheet, code) for code in codes)
    notice = turn.t.n(
        "↩️ Undone: %(count)s item is unanswered again.",
        "↩️ Undone: %(count)s items are unanswered again.",
        len(codes),
    )
    return render_step(turn, sheet, place).with_chat(unasked=True).with_notice(notice)


@on.act("sheet.later", idempotent=True, light=True)
def postpone_item(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Put an item off, so that “full marks” for its part leaves it open, and go on."""
    code = get_item_code(load_sheet(turn, sheet_id), number)
    act.postpone_item(turn.session, turn.me, sheet_id, code, turn.now)
    sheet = load_sheet(turn, sheet_id)
    screen = render_step(turn, sheet, find_step_after_item(sheet, code))
    return screen.with_chat(unasked=True, follows_answer=True)


@on.act("sheet.singly", light=True)
def go_item_by_item(turn: Turn, sheet_id: int, part_index: int, page: PageNumber) -> Screen:
    """Ask the items one after the other, from this list on."""
    turn = _choose_way(turn, sheet_id, item_by_item=True)
    sheet = load_sheet(turn, sheet_id)
    place = _check_place(sheet, part_index, page)
    blank = (state for state in list_page_items(sheet, place) if state.answer is None)
    return render_step(turn, sheet, next(blank, None) or find_step_after_page(sheet, place))


def _choose_way(turn: Turn, sheet_id: int, *, item_by_item: bool) -> Turn:
    """Remember the way that the person has just taken, and return the turn that knows it."""
    if turn.me.item_by_item == item_by_item:
        return turn
    act.set_item_by_item_preference(
        turn.session, turn.me, sheet_id, turn.now, item_by_item=item_by_item
    )
    return replace(turn, person=replace(turn.me, item_by_item=item_by_item))


@on.act("sheet.none", light=True)
def declare_extras(turn: Turn, sheet_id: int) -> Screen:
    """Remember that there are no further bonuses or penalties, and go on."""
    act.declare_extras(turn.session, turn.me, sheet_id, turn.now)
    sheet = load_sheet(turn, sheet_id)
    return render_step(turn, sheet, find_first_step(sheet)).with_chat(unasked=True)
