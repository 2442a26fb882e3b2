"""Read a sentence that answers an item which is not on screen: “sửa mục I.1.1 thành 98%”."""

import re

from handlers.intents.facts import Facts
from handlers.intents.follow_ups import LastQuestion
from handlers.intents.parsing import sentence_types
from handlers.intents.rulebook.subjects import find_item_subject
from handlers.scoring.sheets.answer_confirmation_view import OR
from handlers.scoring.sheets.loading import load_sheet
from handlers.toolkit.grammar.examples import ITEM, UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.screen import Button, button
from models.criteria.rules.readings import list_readings
from models.criteria.rules.sentence_answers.answers import (
    list_choices,
    list_figures,
    read_worded_answer,
)
from models.criteria.rules.sentence_answers.idioms import standardize_name
from models.criteria.rules.sentence_answers.sentences import names_item, write_figure
from models.criteria.rules.spoken_answers import strip_wording
from models.scoring.queries.sheets.sheet import ItemState
from models.scoring.rules.clauses import Clause, list_unused
from models.scoring.rules.sheet_shortcuts import drop_rest_clause
from models.shared.grammar.amounts import split_off_difference
from models.shared.grammar.leftovers import find_leftovers

PROPOSING = "sheet.propose"
_FIGURES_AT_MOST = 24
_BARE_FIGURE = re.compile(r"[0-9][0-9.,/]{0,15}")
_STATES_VALUE = r"[0-9]\S*|thành|là|đạt|được|sang|xếp loại|nửa điểm"


def is_correction(sentence: Sentence) -> bool:
    """Say whether a sentence begins by taking back what was just said: “à nhầm, 36”."""
    return bool(sentence.find(r"^(?:\S+ ){0,3}nhầm")) and not sentence_types.is_question(sentence)


def is_supposed(sentence: Sentence) -> bool:
    """Say whether a sentence only supposes its figures, or plans them for next year."""
    return bool(sentence.find("nếu|giả sử|ví dụ|if|suppose|might|^(?:sang năm|năm sau|năm tới)"))


def link_saved_item(facts: Facts, text: str, last: LastQuestion) -> Button | None:
    """Return the button that proposes a text's figure for the item that has just been saved."""
    if not (last.answered and any(map(str.isdigit, text))):
        return None
    saved = facts.get_item(last.answered)
    shown = facts.get_item(last.item)
    if saved is None or shown is None or names_item(shown, standardize_name(text)):
        return None
    figures = read_figures(load_sheet(facts.turn, facts.sheet or 0).items[saved.code], text)
    if not (figures and (saved.tiers or list_figures(saved, text))):
        return None
    is_plain = not (saved.tiers or saved.counted or OR in figures)
    label = facts.turn.t("Change answer") + f" {saved.label}" + f": {figures}" * is_plain
    return button(label, PROPOSING, facts.sheet, last.answered, figures)


def read_figures(state: ItemState, text: str) -> str:
    """Return a text's answer, or the choices that it leaves, for a button; empty if it has none."""
    item = state.item
    text = drop_rest_clause(text)
    difference, rest = split_off_difference(text)
    # “bớt 1 điểm” counts from the saved points, but “chậm 2 lần, trừ 1 điểm” is a new result.
    if difference and state.answer and state.points is not None and state.points >= 0:
        points = write_figure(state.points + difference.points)
        if item.is_given or points.startswith("-"):
            return points
        text = text if re.search("[0-9]", rest) else f"{points} điểm"
    readings = list_readings(item, text, state.target)
    if readings != [text] or _BARE_FIGURE.fullmatch(text):
        return OR.join(x if x != text else strip_wording(x) for x in readings)
    reading = read_worded_answer(item, text)
    figures = (OR.join(list_choices(item, text)) or reading.figures) if reading else ""
    return figures if len(figures) <= _FIGURES_AT_MOST else ""


def link_proposal(
    facts: Facts, sentence: Sentence, last: LastQuestion, intent: str
) -> Button | None:
    """Return the button that proposes the sentence's answer for its item, if it has both."""
    if intent not in ("item", "correct", "answer", "what_if") or is_supposed(sentence):
        return None
    if last.appraised_sheet or (
        facts.look_up("run") and {*sentence.list_values(UNIT)} - {facts.unit}
    ):
        return None  # the figure is about another unit's sheet
    sheet = facts.sheet or 0
    number = _find_item(facts, sentence, last, intent)
    item = facts.get_item(number) if number else None
    if item is None or not sentence.find(_STATES_VALUE) or not facts.unsent:
        return None
    text = remove_item_codes(sentence)
    state = load_sheet(facts.turn, sheet).items[item.code]
    unused = list_unused(Clause((item,), text, text), lambda x: [read_figures(state, x.words)])
    if not (figures := read_figures(state, text)) or find_leftovers(unused):
        return None
    label = facts.turn.t("Enter it for %(code)s", code=item.label)
    return button(label, PROPOSING, sheet, number, figures)


def _find_item(facts: Facts, sentence: Sentence, last: LastQuestion, intent: str) -> int:
    if codes := sentence.list_values(ITEM):
        return facts.find_item(codes[0], last.beside)
    if intent == "what_if" or (intent == "answer" and last.item):
        return 0
    if subject := find_item_subject(facts, sentence):
        return subject
    if intent != "correct":
        return 0
    # After a part's last item the screen is a list, which names none.
    return last.corrected or (facts.last_answered if last.question == "item" else 0)


def remove_item_codes(sentence: Sentence) -> str:
    """Return a sentence as it was typed, without the codes whose digits are no result."""
    text = sentence.typed
    for code in sentence.list_typed(ITEM):
        text = text.replace(code, " ")
    return text
