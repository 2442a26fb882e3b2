"""Show the questions that complete an answer; `typed_answers.py` saves the replies."""

from handlers.scoring.sheets import follow_up_question_view as view
from handlers.scoring.sheets.item import find_known_target_of, show_item
from handlers.scoring.sheets.loading import get_item_code, load_sheet
from handlers.scoring.sheets.unsaved_answers import describe_answer
from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.criteria.rules.partial_answers import read_lone_amount, read_lone_count
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails


def _load_item(turn: Turn, sheet_id: int, number: int) -> tuple[SheetDetails, ItemState]:
    sheet = load_sheet(turn, sheet_id)
    return sheet, sheet.items[get_item_code(sheet, number)]


@on.show("sheet.target", holds=describe_answer)
def ask_target(turn: Turn, sheet_id: int, number: int, result: str) -> Screen:
    """Ask for the target that goes with a result; show the item if it needs none."""
    sheet, state = _load_item(turn, sheet_id, number)
    amount = read_lone_amount(state.item, result, state.target)
    if amount is None or not sheet.status.editable:
        return show_item(turn, sheet_id, number)
    return view.ask_target(sheet, state, amount, turn.t, find_known_target_of(turn, sheet, state))


@on.show("sheet.faults")
def ask_count(turn: Turn, sheet_id: int, number: int, position: int = 1) -> Screen:
    """Ask how often a deduction applies; show the item if it has no result to deduct from."""
    sheet, state = _load_item(turn, sheet_id, number)
    has_result = state.answer is not None and state.answer.actual is not None
    if not (sheet.status.editable and has_result and 0 < position <= len(state.item.counted)):
        return show_item(turn, sheet_id, number)
    return view.ask_count(sheet, state, position, turn.t)


@on.show("sheet.which", holds=describe_answer)
def ask_which_fault(turn: Turn, sheet_id: int, number: int, times: int) -> Screen:
    """Ask which violation a count is for; show the item if it has only one."""
    sheet, state = _load_item(turn, sheet_id, number)
    if not (sheet.status.editable and read_lone_count(state.item, str(times))):
        return show_item(turn, sheet_id, number)
    return view.ask_which_fault(sheet, state, times, turn.t)
