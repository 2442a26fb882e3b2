"""Read what is typed on the screens of a sheet."""

import re

from handlers.scoring.sheets.answer_confirmation import (
    ask_before_saving,
    ask_for_rest,
    ask_which_figure,
    confirm_doubtful_answer,
)
from handlers.scoring.sheets.figure_list import explain_naming_items, propose_figure_list
from handlers.scoring.sheets.item import find_known_target_of, render_item
from handlers.scoring.sheets.item_fields import read_item_fields
from handlers.scoring.sheets.loading import find_meant_item, find_state, get_item_code, load_sheet
from handlers.scoring.sheets.next_step import find_page, list_page_items
from handlers.scoring.sheets.part import omit_known_list
from handlers.scoring.sheets.saving import (
    confirm_and_advance,
    save_count,
)
from handlers.scoring.sheets.typed_lines import (
    MAX_TYPED_LENGTH,
    save_typed_lines,
)
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnValue
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.criteria.refusals import AnswerNotRead, TargetNeeded
from models.criteria.rules import partial_answers
from models.criteria.rules.kinds import MEASURED
from models.criteria.rules.sentence_answers.answers import is_bare_answer, write_example
from models.scoring.access import load_own_sheet
from models.scoring.actions.sheets import sheet as act
from models.scoring.queries.sheets.sheet import load_sheet_table
from models.scoring.refusals import UnknownItem
from models.scoring.rules.typed_figures import split_figure_list
from models.shared.points import strip_hidden_characters
from models.shared.refusals import NotANumber, Refusal, UnknownButton

_FIGURES = re.compile(r"[0-9\s.,;:/%+-]*(?:[0-9] ?điểm)?(?: ạ)?")
_ITEM_WORD = re.compile(r"^\s*(?:mục|muc|số|so|item)\s+", re.IGNORECASE)


def _is_bare_answer(turn: Turn, sheet_id: int, key: str = "") -> bool:
    """Say whether the text, or each of its lines such as `3=8`, is an answer and nothing else."""
    lines = turn.parse_pairs(MAX_TYPED_LENGTH)
    worded = [pair for pair in lines or [(key, turn.text)] if not _FIGURES.fullmatch(pair[1])]
    if not worded:
        return True
    opened = load_own_sheet(turn.session, turn.me, sheet_id, turn.today)
    table = load_sheet_table(turn.session, opened, draft=True)
    if not lines:
        item = table.find_item(key)
        return item is not None and is_bare_answer(item, turn.text)
    # A line that cannot be read is refused, and must not hold up the others.
    return all(
        is_bare_answer(item, text)
        for number, text in worded
        for item in table.list_meant(number, *table.number_of.values())
        if partial_answers.is_answer(item, text, opened.targets.get(item.code))
    )


@on.text("sheet.typed", kind=OwnValue(_is_bare_answer))
def save_typed_answer(
    turn: Turn,
    sheet_id: int,
    key: str | None = None,
    expected_version: int | None = None,
    fault: int = 0,
    result: str = "",
    is_guarded: bool = False,
    listed: int = 0,
) -> Screen:
    """Save a typed answer to the item with this number or code, or lines such as `3=8` to any.

    After a second question, the text is the count of deduction `fault` or the target of `result`.
    A sentence is only proposed. So is any answer with `is_guarded`: the item has one already,
    which nobody chose to edit. `listed` is the running number of the first item in the list that
    the writer has read.
    """
    if pairs := turn.parse_pairs(MAX_TYPED_LENGTH):
        beside = int(key) if key and key.isdecimal() else listed
        return omit_known_list(turn, save_typed_lines(turn, sheet_id, pairs, beside), listed)
    if not key:
        return _read_text_at_list(turn, sheet_id, listed)
    if expected_version is None:
        raise UnknownButton
    if fault:
        return save_count(turn, sheet_id, key, turn.text, expected_version, fault)
    text = turn.text
    needs_press = is_guarded or (not result and not _is_bare_answer(turn, sheet_id, key))
    if needs_press and not result and (question := ask_which_figure(turn, sheet_id, key)):
        return question
    if needs_press and (question := ask_before_saving(turn, sheet_id, key, text)):
        return question
    if result:
        state = find_state(load_sheet(turn, sheet_id), key)
        if target := partial_answers.read_lone_amount(state.item, text, None):
            text = f"{result}/{target}"
    screen = _save_or_ask(turn, sheet_id, key, text, expected_version, fills_target=not needs_press)
    return omit_known_list(turn, screen, listed)


def _read_text_at_list(turn: Turn, sheet_id: int, listed: int) -> Screen:
    """At the overview or a list, read a row of figures back, or open the item that is named.

    In a list of one item, a figure is its answer. Its own number is read back first, except in
    Zalo, whose question asks for that number.
    """
    if figures := split_figure_list(turn.text):
        return propose_figure_list(turn, sheet_id, figures, listed)

    sheet = load_sheet(turn, sheet_id)
    rows = list_page_items(sheet, find_page(sheet, get_item_code(sheet, listed))) if listed else []
    key = _ITEM_WORD.sub("", turn.text).strip(" .")
    if len(rows) == 1 and _FIGURES.fullmatch(turn.text):
        only = rows[0]
        is_own_number = key == sheet.loaded.write_row_number(only.item.code)
        if not (is_own_number and turn.by_zalo):
            is_guarded = is_own_number or only.answer is not None
            return save_typed_answer(
                turn, sheet_id, str(listed), only.version, is_guarded=is_guarded
            )

    item = find_meant_item(sheet.loaded, key, listed)
    if item is None and _FIGURES.fullmatch(turn.text):
        return explain_naming_items(turn, sheet, listed)
    if item is None:
        raise UnknownItem(turn.text)

    # A number that is not in the list may be a slip, which must not replace an answer unasked.
    is_listed = not listed or sheet.items[item.code] in rows
    return render_item(
        turn,
        sheet,
        item.code,
        is_edit=is_listed,
        listed=listed if is_listed and turn.by_zalo else 0,
    )


@on.form("sheet.entered")
def save_fields(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Save the result and the target that were entered in an item's card."""
    get_item_code(load_sheet(turn, sheet_id), number)
    text, expected_version = read_item_fields(turn.filled)
    return _save_or_ask(turn, sheet_id, str(number), text, expected_version, fills_target=False)


def _add_known_target(turn: Turn, sheet_id: int, key: str, text: str) -> str | None:
    """Complete a lone result with the target that its question has named, if it named one."""
    sheet = load_sheet(turn, sheet_id)
    state = find_state(sheet, key)
    result = partial_answers.read_lone_amount(state.item, text, state.target)
    known = find_known_target_of(turn, sheet, state)
    return f"{result}/{partial_answers.write_amount(known.value)}" if result and known else None


def _save_or_ask(
    turn: Turn, sheet_id: int, key: str, text: str, expected_version: int, *, fills_target: bool
) -> Screen:
    """Save a typed answer; ask first if it is only a part of one, or looks like a slip."""
    try:
        saved = act.answer_if_clear(
            turn.session, turn.me, sheet_id, key, text, expected_version, turn.now
        )
    except Refusal as refusal:  # raised before anything is written
        may_fill = fills_target and isinstance(refusal, TargetNeeded)
        if may_fill and (whole := _add_known_target(turn, sheet_id, key, text)):
            return _save_or_ask(turn, sheet_id, key, whole, expected_version, fills_target=False)
        if question := ask_for_rest(turn, sheet_id, key, text):
            return question
        if isinstance(refusal, NotANumber):
            state = find_state(load_sheet(turn, sheet_id), key)
            if (state.item.kind not in MEASURED and "%" in text) or any(map(str.isalpha, text)):
                example = write_example(state.item, state.target)
                if "%" in text and not state.item.is_given and state.item.kind not in MEASURED:
                    # The rule may have been misread, and stated points are the way around it.
                    example = turn.t(
                        "%(result)s or %(points)s points",
                        result=example,
                        points=turn.t.points(state.item.max),
                    )
                raise AnswerNotRead(strip_hidden_characters(text), example) from None
        raise
    if saved:
        return confirm_and_advance(turn, sheet_id, saved)
    if not key.isdecimal():  # screens name their item by its number
        raise UnknownButton
    return confirm_doubtful_answer(turn, sheet_id, int(key), text, expected_version)
