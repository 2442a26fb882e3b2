"""Offer a short message with one figure as the correction of the figure that was just given.

No wording marks such a message: “sorry, I meant 3” is one because it names nothing else, and asks
for nothing else. Where its figure may as well be meant for another item, neither is preferred.
"""

from dataclasses import replace

from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.fields.item_answers import PROPOSING, is_supposed, read_figures
from handlers.intents.fields.unconfirmed_text import get_kind, is_readable, read_draft, submit_text
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.slots import mark_slots
from handlers.intents.parsing.splitting import read_message
from handlers.intents.replies import ScreenOpening
from handlers.intents.reply_view import add_reply
from handlers.scoring.appraising.appraised_item_view import JUST_SAVED
from handlers.scoring.rulings.typed_points import ANSWER_FIELD, SCORING_FIELD, load_ruling
from handlers.scoring.sheets.loading import get_item_code, load_sheet
from handlers.scoring.sheets.proposed_answers import ProposedAnswers, propose_answers
from handlers.toolkit.grammar.examples import ITEM, UNIT
from handlers.toolkit.route import get_route_name, unpack
from handlers.toolkit.screen import Button, Screen, button
from handlers.toolkit.turn import Turn
from models.criteria.rules.item_names import find_item_names
from models.criteria.rules.partial_answers import is_answer
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.scoring.rules.appraiser_replies import names_points
from models.scoring.rules.item_mentions import counts_evidence
from models.shared.grammar.amounts import LoneFigure, find_lone_figure, list_possible_points
from models.shared.grammar.leftovers import find_leftovers
from models.shared.grammar.reasons import split_off_reason
from models.shared.grammar.vocabulary import strip_courtesies

_MOST_WORDS = 8
"""A longer message says more than a figure, and the rest of it must not be dropped."""
_OF_FIGURES = frozenset({"answer", "correct", "item", "score", "what_if"})
"""The intents that the classifier may give to a text which really only states a figure."""
_AS_CORRECTION = "{} mới đúng"
"""The wording “… mới đúng” (… is the right one), with which a figure goes to an appraiser's field.

The field then replaces the last points, and keeps their reason.
"""


def offer_correction(turn: Turn, place: TypingPlace) -> Reply | None:
    """Propose a text's figure in place of the last one; None if the text may mean anything else."""
    takes_points = get_kind(place.asks) in (SCORING_FIELD, ANSWER_FIELD)
    figure = _find_short_figure(turn.text)
    if figure is None:
        is_objection = get_route_name(place.asks) == "objections.said"
        return _correct_points_and_reason(turn, place) if takes_points or is_objection else None

    if takes_points:
        return _correct_points(turn, place, figure)
    if get_route_name(place.route) == "sheet.again":
        return _correct_listed_answer(turn, place, figure)
    # The field of the next item offers the figure for both items.
    is_at_list = place.is_at_sheet and not (place.is_at_item or place.awaits_confirmation)
    if is_at_list or get_route_name(place.route) == "sheet.check":
        return _correct_saved_answer(turn, place, figure)
    return None


def _find_short_figure(text: str) -> LoneFigure | None:
    """Return the only figure of a text that has a few words around it, and no more."""
    words = strip_courtesies(text).split()
    if not 1 < len(words) <= _MOST_WORDS or "=" in text:
        return None
    figure = find_lone_figure(text)
    if figure is None or counts_evidence(text) or find_leftovers([text.replace(figure.text, "")]):
        return None
    return figure


def _correct_points_and_reason(turn: Turn, place: TypingPlace) -> Reply | None:
    """While points are read back, take a text with a figure and a reason as their correction."""
    ruling = load_ruling(turn)
    statement, reason = split_off_reason(turn.text)
    figure = _find_short_figure(statement)
    if not ruling.value or figure is None or figure.is_count:
        return None

    # “đơn vị tự chấm 8 vì …” (the unit gave itself 8 because …) and “mới giải ngân 80% do …” (only
    # 80% was disbursed, due to …) are reasons as a whole.
    corrects_result = "%" in figure.text and "%" in ruling.value
    if not (corrects_result or figure.text in list_possible_points(statement)):
        return None
    awaits_reason = not read_draft(turn, place.asks)
    if awaits_reason and is_readable(turn, place.asks):
        return None
    if _has_other_matter(replace(turn, text=statement), place):
        return None

    correction = replace(turn, text=f"{figure.text} {reason}")
    if names_points(turn.text) or not is_readable(correction, place.asks):
        return None
    return submit_text(correction, place.route, place.asks)


def _correct_points(turn: Turn, place: TypingPlace, figure: LoneFigure) -> Reply | None:
    """Propose a figure as the correction of an appraiser's last points.

    Return None if the figure counts something, or if the field understands the text as it is.
    """
    kind = SCORING_FIELD if get_kind(place.asks) is SCORING_FIELD else ANSWER_FIELD
    if figure.is_count or (kind.claims and kind.claims(turn.text)):
        return None
    if kind is ANSWER_FIELD and not load_ruling(turn).value:  # nothing was read back
        return None

    correction = replace(turn, text=_AS_CORRECTION.format(figure.text))
    if _has_other_matter(turn, place) or not is_readable(correction, place.asks):
        return None
    proposal = submit_text(correction, place.route, place.asks)
    alone = replace(turn, text=figure.text)
    if load_ruling(turn).value or not is_readable(alone, place.asks):
        return proposal
    return _offer_both_readings(turn, proposal, submit_text(alone, place.route, place.asks))


def _offer_both_readings(turn: Turn, proposal: Screen, rival: Screen) -> Screen:
    """Return a screen that offers a figure both as a correction and in its other meaning.

    `proposal` is the correction. `rival` is what the figure alone would do: score the open item, or
    open the row with that number.
    """
    if JUST_SAVED in rival.kept:  # it offers both items
        return rival
    if rival.route == proposal.route:
        return proposal
    other_item = Button(str(turn.t("I meant another item")), to=rival.route)
    return replace(proposal, rows=(*proposal.rows[:1], (other_item,), *proposal.rows[1:]))


def _correct_listed_answer(turn: Turn, place: TypingPlace, figure: LoneFigure) -> Reply | None:
    """Read a list of answers back again, with the figure in its last row."""
    sheet = load_sheet(turn, int(unpack(place.route)[1][0]))
    lines = replace(turn, text=turn.get_kept_text("typed")).parse_pairs(
        len(turn.get_kept_text("typed"))
    )
    items = [(sheet.loaded.find_item(key), text) for key, text in lines]
    figures = {sheet.items[item.code].number: text for item, text in items if item}
    if not figures or len(figures) != len(lines) or _has_other_matter(turn, place):
        return None

    number = [*figures][-1]
    if not (answer := _read_answer(turn, sheet.items[get_item_code(sheet, number)], figure)):
        return None
    rest = ProposedAnswers.load(turn).rest
    return propose_answers(sheet, ProposedAnswers({**figures, number: answer}, rest), turn.t)


def _correct_saved_answer(turn: Turn, place: TypingPlace, figure: LoneFigure) -> Reply | None:
    """Propose the figure for the item that was saved last, unless a whole list was confirmed."""
    sheet_id = int(unpack(place.asks or place.route)[1][0])
    sheet = load_sheet(turn, sheet_id)
    if sheet.undo is None or sheet.undo.batch or _has_other_matter(turn, place):
        return None

    state = sheet.items[sheet.undo.code]
    if not (answer := _read_answer(turn, state, figure)):
        return None
    label = turn.t("Change answer") + f" {state.item.label}: {figure.text}"
    correction = button(label, PROPOSING, sheet_id, state.number, answer)
    if rows := _link_numbered_rows(turn, place, sheet, figure):
        return add_reply(place.redraw(), turn.t("Did you mean one of these?"), [*rows, correction])
    return ScreenOpening(correction, is_explicit=True)


def _link_numbered_rows(
    turn: Turn, place: TypingPlace, sheet: SheetDetails, figure: LoneFigure
) -> list[Button]:
    """Return buttons to the items whose number the figure may be; none if it is clearly a value."""
    if figure.is_count or figure.has_unit or names_points(turn.text):
        return []

    listed = place.exchange.beside
    rows = [sheet.items[item.code] for item in sheet.loaded.list_meant(figure.text, listed)]
    if listed:  # she sees only this part's numbers
        part = sheet.items[get_item_code(sheet, listed)].part
        rows = [row for row in rows if row.part == part]
    sheet_id = sheet.status.sheet_id
    return [
        button(turn.t("Item %(code)s", code=row.item.label), "sheet.item", sheet_id, row.number)
        for row in rows
    ]


def _read_answer(turn: Turn, state: ItemState, figure: LoneFigure) -> str:
    """Return the answer that the text gives an item; empty if the item can take none from it."""
    texts = [turn.text] if figure.is_count else [turn.text, figure.text]
    answers = (read_figures(state, text) for text in texts)
    return next((x for x in answers if x and is_answer(state.item, x, state.target)), "")


def _has_other_matter(turn: Turn, place: TypingPlace) -> bool:
    """Say whether a text names an item or a unit, asks something, or is clearly a request."""
    facts = Facts(turn)
    sentence = mark_slots(facts, turn.text)
    names_item = facts.criteria and find_item_names(turn.text, facts.criteria.table.items)
    if names_item or sentence.find(f"{ITEM}|{UNIT}"):
        return True
    if sentence_types.is_question(sentence) or is_supposed(sentence):
        return True
    request = read_message(turn, turn.text, place.exchange)[0]
    return request.is_understood and _OF_FIGURES.isdisjoint(request.intents)
