"""Ask before a typed answer is saved: it is incomplete, implausible, or part of a sentence."""

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from handlers.scoring.sheets import answer_confirmation_view, follow_up_question_view
from handlers.scoring.sheets.item import (
    find_known_target_of,
    render_item,
    show_item,
)
from handlers.scoring.sheets.loading import find_state, get_item_code, load_sheet
from handlers.scoring.sheets.saving import (
    confirm_and_advance,
    save_answer,
)
from handlers.scoring.sheets.unsaved_answers import describe_answer
from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.criteria.rules import partial_answers
from models.criteria.rules.answers import IN_POINTS, LINE_LIMIT
from models.criteria.rules.items import parse_answer
from models.criteria.rules.plausibility import Doubt, find_doubt, replace_result
from models.criteria.rules.readings import list_readings
from models.criteria.rules.sentence_answers.answers import (
    list_choices,
    read_worded_answer,
    split_off_remark,
)
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.scoring.rules.clauses import Clause, list_unused, read_grounds
from models.shared.grammar.leftovers import refuse_leftovers

_CHOICES, _CHOICE_LENGTH = 4, 7
"""How many figures of a sentence are offered, and how long each may be: all fit into a route."""
_SHARE = re.compile(r"[0-9]{2}(?:[.,][0-9]{1,2})?|100")
"""A figure that may be a percentage without its sign."""


def ask_for_rest(turn: Turn, sheet_id: int, key: str, text: str) -> Screen | None:
    """Ask what a result or a count lacks to be an answer; None if the text is neither."""
    sheet = load_sheet(turn, sheet_id)
    if not sheet.status.editable:
        return None
    state = find_state(sheet, key)
    reading = read_worded_answer(state.item, text) if len(text) <= LINE_LIMIT else None
    if (
        reading
        and not reading.is_sure
        and partial_answers.is_answer(state.item, reading.figures, state.target)
    ):
        return _propose_typed_answer(turn, sheet, state, text, reading.figures)
    has_bands = any("%" in tier.vi for tier in state.item.tiers)
    is_share = has_bands and _SHARE.fullmatch(text)
    if (
        is_share
        and not partial_answers.is_answer(state.item, text, state.target)  # a level's points
        and (band := read_worded_answer(state.item, f"{text}%"))
    ):
        return _propose_typed_answer(turn, sheet, state, text, band.figures)
    # The question for the target shows the result, so an unsure one is read back there.
    lone = reading.figures if reading else text
    if result := partial_answers.read_lone_amount(state.item, lone, state.target):
        known = find_known_target_of(turn, sheet, state)
        return follow_up_question_view.ask_target(sheet, state, result, turn.t, known)
    if times := partial_answers.read_lone_count(state.item, text):
        return follow_up_question_view.ask_which_fault(sheet, state, times, turn.t)
    return None


def ask_which_figure(turn: Turn, sheet_id: int, key: str) -> Screen | None:
    """Offer the figures of a sentence as choices; None unless it leaves several open."""
    sheet = load_sheet(turn, sheet_id)
    state = find_state(sheet, key)
    figures = _keep_answers(state, list_choices(state.item, turn.text))
    if not (sheet.status.editable and len(figures) > 1):
        return None
    return _offer_figures(turn, sheet, state, figures)


def _keep_answers(state: ItemState, figures: list[str]) -> list[str]:
    """Return the first few figures that the item can take."""
    return [
        figure
        for figure in figures
        if len(figure.removesuffix(IN_POINTS)) <= _CHOICE_LENGTH
        and partial_answers.is_answer(state.item, figure, state.target)
    ][:_CHOICES]


def _offer_figures(turn: Turn, sheet: SheetDetails, state: ItemState, figures: list[str]) -> Screen:
    answers = {figure: parse_answer(state.item, figure, state.target) for figure in figures}
    screen = render_item(turn, sheet, state.item.code)
    return answer_confirmation_view.offer_figures(screen, sheet, state, answers, turn.t)


def ask_before_saving(turn: Turn, sheet_id: int, key: str, text: str) -> Screen | None:
    """Propose the whole answer that a text holds; None if it would not be saved anyway."""
    sheet = load_sheet(turn, sheet_id)
    state = find_state(sheet, key)
    item = state.item
    target = state.target
    if question := _propose_readings(turn, sheet, state, text):
        return question
    is_whole = sheet.status.editable and partial_answers.is_answer(item, text, target)
    if not is_whole or find_doubt(item, text, target):
        return None
    return _propose_typed_answer(turn, sheet, state, text, text)


def _propose_readings(
    turn: Turn, sheet: SheetDetails, state: ItemState, text: str
) -> Screen | None:
    """Offer what a number may stand for; None if it is plainly the result that was asked for."""
    readings = list_readings(state.item, text, state.target, is_asked=True)
    if readings == [text] or not sheet.status.editable:
        return None
    answers = [parse_answer(state.item, reading, state.target) for reading in readings]
    figures = [partial_answers.write_answer(state.item, answer) for answer in answers]
    if len(figures) > 1:
        return _offer_figures(turn, sheet, state, figures)
    return _propose_answer(turn, sheet, state, figures[0], is_doubtful=False)


def _propose_typed_answer(
    turn: Turn, sheet: SheetDetails, state: ItemState, text: str, figures: str
) -> Screen:
    """Propose the figures of a text that was typed at the item, and keep a remark beside them."""
    reading = read_worded_answer(state.item, text)
    remark = split_off_remark(state.item, text)
    if reading and not remark:
        clause = Clause((state.item,), text, text)
        read = partial(read_worded_answer, state.item)
        refuse_leftovers(list_unused(clause, lambda x: (read(x.words) or ())[:1]))
    is_doubtful = bool(reading and not reading.is_sure and not remark)
    note = remark or read_grounds(text)
    turn = replace(turn, kept={answer_confirmation_view.make_remark_key(state.number): note})
    return _propose_answer(turn, sheet, state, figures, is_doubtful=is_doubtful)


@on.show("sheet.propose", holds=describe_answer, about={"item", "proposal"})
def propose_answer(
    turn: Turn, sheet_id: int, number: int, figures: str, is_doubtful: bool = False
) -> Screen:
    """Show an item with an answer that was typed elsewhere, or several, to be saved by a press."""
    sheet = load_sheet(turn, sheet_id)
    state = sheet.items[get_item_code(sheet, number)]
    choices = _keep_answers(state, figures.split(answer_confirmation_view.OR))
    figures = choices[0] if choices else figures
    if sheet.status.editable and len(choices) > 1:
        return _offer_figures(turn, sheet, state, choices)
    if sheet.status.editable and partial_answers.is_answer(state.item, figures, state.target):
        return _propose_answer(turn, sheet, state, figures, is_doubtful=is_doubtful)
    if question := ask_for_rest(turn, sheet_id, str(number), figures):
        return question
    parse_answer(state.item, figures, state.target)  # raises the field's own refusal
    sentence = turn.t("I could not use “%(words)s” here.", words=figures)
    return render_item(turn, sheet, state.item.code).with_notice(sentence)


def _propose_answer(
    turn: Turn, sheet: SheetDetails, state: ItemState, text: str, *, is_doubtful: bool
) -> Screen:
    """Ask whether the answer that a text holds is to be saved."""
    answer = parse_answer(state.item, text, state.target)
    screen = render_item(turn, sheet, state.item.code)
    remark = turn.get_kept_text(answer_confirmation_view.make_remark_key(state.number))
    if state.complete and answer == state.answer and remark in ("", state.note):
        saved = answer_confirmation_view.confirm_answer(sheet, state.item.code, turn.t)
        return screen.with_notice(saved)
    return answer_confirmation_view.propose_answer(
        screen, sheet, state, answer, turn.t, is_doubtful=is_doubtful, remark=remark
    )


def confirm_doubtful_answer(turn: Turn, sheet_id: int, number: int, text: str, seen: int) -> Screen:
    """Read an ambiguous or implausible answer back; show the item if it is neither."""
    sheet = load_sheet(turn, sheet_id)
    code = get_item_code(sheet, number)
    if question := _propose_readings(turn, sheet, sheet.items[code], text):
        return question
    doubt = find_doubts(sheet, [(str(number), text)]).get(code)
    if doubt is None or not sheet.status.editable:
        return render_item(turn, sheet, code)
    return answer_confirmation_view.confirm_doubtful_answer(sheet, code, text, doubt, seen, turn.t)


def find_doubts(sheet: SheetDetails, pairs: Sequence[tuple[str, str]]) -> dict[str, Doubt]:
    """Return the implausible ones of these (number or code, text) answers, by item code."""
    return {
        item.code: doubt
        for key, text in pairs
        if (item := sheet.loaded.find_item(key))
        and (doubt := find_doubt(item, text, sheet.items[item.code].target))
    }


@on.show("sheet.doubt", holds=describe_answer, about={"item"})
def confirm_implausible_answer(turn: Turn, sheet_id: int, number: int, seen: int) -> Screen:
    """Ask again whether the implausible answer was meant."""
    text = turn.get_kept_text(answer_confirmation_view.make_doubt_key(sheet_id, number))
    return confirm_doubtful_answer(turn, sheet_id, number, text, seen)


@on.act("sheet.meant", light=True, typable=True)
def save_as_meant(turn: Turn, sheet_id: int, number: int, seen: int, corrected: bool) -> Screen:
    """Store the answer that was read back, or the correction that was suggested for it."""
    sheet = load_sheet(turn, sheet_id)
    text = turn.get_kept_text(answer_confirmation_view.make_doubt_key(sheet_id, number))
    doubt = find_doubts(sheet, [(str(number), text)]).get(get_item_code(sheet, number))
    if doubt is None:
        return show_item(turn, sheet_id, number)
    if corrected and doubt.likely is not None:
        text = replace_result(text, doubt.likely)
    saved = save_answer(turn, sheet_id, str(number), text, seen)
    return confirm_and_advance(turn, sheet_id, saved)
