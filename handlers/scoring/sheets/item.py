"""Show one item of a sheet, with its note and its history."""

from dataclasses import replace

from handlers.scoring.rule_repair import add_rule_repair
from handlers.scoring.sheets import (
    history_view,
    question_view,
)
from handlers.scoring.sheets import sheet_view as view
from handlers.scoring.sheets.item_hints_view import KnownTarget, find_known_target
from handlers.scoring.sheets.loading import get_item_code, load_sheet
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.reply_words import Word
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.pledges.queries.goal_items import GoalOffer, find_item_offer
from models.scoring.actions.sheets import sheet as act
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, list_item_history


@on.show("sheet.item", about={"item"})
def show_item(
    turn: Turn,
    sheet_id: int,
    number: int,
    answered: int = 0,
    is_edit: bool = False,
    listed: int = 0,
) -> Screen:
    """Ask for an item; `answered` is the number of the item that was answered just before."""
    sheet = load_sheet(turn, sheet_id)
    return render_item(
        turn, sheet, get_item_code(sheet, number), answered, is_edit=is_edit, listed=listed
    )


def render_item(
    turn: Turn,
    sheet: SheetDetails,
    code: str,
    answered: int = 0,
    *,
    is_edit: bool = False,
    listed: int = 0,
) -> Screen:
    """Render an item's question, with the result that can be copied from the year's goals."""
    goal = find_goal_offer(turn, sheet, code)
    screen = question_view.ask_item(
        sheet,
        code,
        turn.t,
        answered,
        goal,
        by_page=turn.by_page,
        is_edit=is_edit,
        by_zalo=turn.by_zalo,
        listed=listed,
    )
    return add_rule_repair(screen, turn, sheet, sheet.items[code])


def find_goal_offer(turn: Turn, sheet: SheetDetails, code: str) -> GoalOffer | None:
    """Return what the year's goals or good practices can contribute to an item."""
    status = sheet.status
    state = sheet.items[code]
    if not status.editable or state.not_assigned:
        return None
    key = (status.period.cluster_id, status.period.year, status.unit_id)
    set_id = status.period.criteria_set_id
    return find_item_offer(turn.session, turn.me, key, set_id, state.item, state.target, turn.now)


def find_known_target_of(turn: Turn, sheet: SheetDetails, state: ItemState) -> KnownTarget | None:
    """Return the target that the unit has stated for an item before, here or elsewhere."""
    return find_known_target(sheet, state, find_goal_offer(turn, sheet, state.item.code), turn.t)


@on.show("sheet.note", word=Word.NOTE)
def ask_note(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Ask for an item's note."""
    sheet = load_sheet(turn, sheet_id)
    return view.ask_note(sheet, get_item_code(sheet, number), turn.t)


def _read_note(turn: Turn, sheet_id: int, number: int) -> str:
    sheet = load_sheet(turn, sheet_id)
    return sheet.items[get_item_code(sheet, number)].note


@on.text("sheet.noted", kind=OwnDraft(_read_note))
def save_note(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Save the typed text as the item's note."""
    sheet = load_sheet(turn, sheet_id)
    code = get_item_code(sheet, number)
    text = " ".join(turn.text.split())
    act.set_note(turn.session, turn.me, sheet.status.sheet_id, code, text, turn.now)
    return show_item(turn, sheet_id, number).with_notice(turn.t("✅ The note has been saved."))


@on.act("sheet.unnote", light=True, amends=True)
def remove_note(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Remove the item's note."""
    return save_note(replace(turn, text=""), sheet_id, number)


@on.show("sheet.history")
def show_history(turn: Turn, sheet_id: int, number: int) -> Screen:
    """List the changes of an item."""
    sheet = load_sheet(turn, sheet_id)
    code = get_item_code(sheet, number)
    changes = list_item_history(turn.session, sheet.status.sheet_id, code)
    return history_view.render_history(sheet, code, changes, turn.t)
