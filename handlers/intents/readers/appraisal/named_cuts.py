"""Propose the points that an appraiser dictates for a unit's sheet.

An example is “Hải quan mục I.4 cho 5 vì …” (Customs, item I.4, give 5 because …).
"""

import re
from dataclasses import replace

from handlers.intents.conversation_keys import Conversation
from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.fields.item_answers import is_supposed
from handlers.intents.fields.unconfirmed_text import submit_text
from handlers.intents.follow_ups import FILLERS, OWN_UNIT
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.slots import mark_slots
from handlers.intents.parsing.splitting import read_message
from handlers.intents.replies import ScreenOpening, pass_on_dictated
from handlers.intents.request import LONGEST, extract_meaningful_words
from handlers.intents.rulebook.subjects import find_item_subject
from handlers.scoring.rulings.proposed_rulings import load_rulings
from handlers.toolkit.grammar.examples import ITEM, UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button
from handlers.toolkit.turn import Turn
from models.scoring.queries.appraisal import load_appraisal
from models.scoring.queries.appraisal_overview import UnitAppraisal
from models.scoring.refusals import ItemNeeded
from models.scoring.rules.appraiser_replies import (
    Order,
    Stance,
    names_points,
    parse_appraisal_command,
    parse_points_and_reason,
    restores_points,
)
from models.scoring.rules.clauses import GROUNDS, Clause, read_clauses
from models.shared.grammar.amounts import split_off_difference
from models.shared.grammar.leftovers import refuse_leftovers

_FIELDS = ("appraisal.typed", "appraisal.because")
_ANSWERING = re.compile(r"^tr[ảa] l[ờo]i\b\W*", re.IGNORECASE)
_WRONG_UNIT = "không|phải|nhầm|sai|là|mà|chứ|mới đúng|đây|này|ý|tôi"


def propose_named_cuts(turn: Turn, place: TypingPlace) -> Reply | None:
    """Propose points for items of the named unit, or of the sheet on screen; else return None."""
    facts = Facts(turn)
    is_in_field = place.asks.startswith(_FIELDS)
    command = Conversation.load(turn.kept).command
    is_busy = place.asks or place.holds_input or place.is_ballot or command
    if (is_busy and not is_in_field) or not (facts.look_up("appraisal") and facts.criteria):
        return None
    statement = mark_slots(facts, GROUNDS.split(turn.text)[0][:LONGEST])
    is_asked = sentence_types.expects_answer(Sentence.read(turn.text[:LONGEST]))
    if is_asked or is_supposed(statement) or statement.find("giải trình"):
        return None
    units = [*dict.fromkeys(statement.list_values(UNIT))]
    meant = units or place.exchange.list_judged_units(facts)
    text = _drop_names(turn.text, statement)
    clauses = read_clauses(text, facts.criteria)
    has_points = any(x.items and names_points(x.words) for x in clauses)
    if not meant:
        return _ask_which_unit(facts, place, statement) if has_points else None
    sheet = facts.waiting.find_sheet(meant[0])
    is_order = units and parse_appraisal_command(text)
    is_shown = is_in_field and sheet and sheet.sheet_id == place.exchange.appraised_sheet
    is_itemless = not any(x.items or x.code for x in clauses) and _gives_points(turn, place, text)
    if sheet and units and not (is_shown and (place.exchange.item or place.holds_input)):
        if place.holds_input:
            reply = _move_points(facts, place, sheet, text)
        else:
            reply = _draft_answer(facts, sheet, text, is_itemless=is_itemless)
        if reply:
            return reply
    # What names a unit and an item must never reach the field of another unit.
    is_stated = "=" in text or any(
        x.items and (is_in_field or restores_points(x.words) or _states_result(x)) for x in clauses
    )
    is_agreed = is_order is Order.AGREE_WITH_REST and not facts.votes
    is_ruling = (
        has_points
        or (units and (is_stated or is_itemless))
        or (is_order and is_in_field)
        or is_agreed
    )
    if sheet is None or not (is_ruling or _sends_too_early(turn, text)):
        return None
    refuse_leftovers((), statement.list_typed(UNIT)[1:] if len(meant) > 1 else ())
    return _submit(turn, place, sheet, text)


def _submit(turn: Turn, place: TypingPlace, sheet: UnitAppraisal, text: str) -> Screen:
    """Pass a text to the field of a unit's appraisal, unless that would lose unsaved points.

    In that case the appraiser is asked to save them first.
    """
    is_shown = place.asks and sheet.sheet_id == place.exchange.appraised_sheet
    if is_shown and not _sends_too_early(turn, text):
        return submit_text(replace(turn, text=text), place.route, place.asks)
    if turn.get_kept_text("typed"):
        return place.redraw().with_notice(turn.t("Save these points first, or go back."))
    return _submit_to_sheet(turn, sheet, text)


def _sends_too_early(turn: Turn, text: str) -> bool:
    """Say whether a text asks to send the result while points are only proposed."""
    return bool(turn.get_kept_text("typed")) and parse_appraisal_command(text) is Order.SEND


def _drop_names(text: str, statement: Sentence) -> str:
    """Return a text without the units that it is about, whose names may hold a figure."""
    for name in statement.list_typed(UNIT):
        text = re.sub(
            rf"(?i)(?:v[àa] |c[ủu]a )?(?:b[êe]n )?{re.escape(name)}:? ?", "", text, count=1
        )
    return text.strip()


def _states_result(clause: Clause) -> bool:
    """Say whether a clause states an item's result, and is no request with a figure in it.

    A result is a percentage or, for an item that counts violations, any figure.
    """
    words = extract_meaningful_words(clause.text)
    is_request = sentence_types.is_imperative(words) or sentence_types.is_question_or_command(
        clause.text, words
    )
    is_counted = clause.items[0].counted and not Sentence.read(clause.text).find("ngày|hạn|nhắc")
    return bool(re.search("[0-9]" if is_counted else "[0-9] ?%", clause.value)) and not is_request


def _ask_which_unit(facts: Facts, place: TypingPlace, statement: Sentence) -> Reply | None:
    """Ask an appraiser which unit her points are for; None if she may mean her own unit."""
    if not facts.appraises or statement.find(OWN_UNIT) or place.route.startswith("explaining."):
        return None
    question = facts.turn.t(
        "Which unit do you mean? Choose it, or type the sentence with its full name."
    )
    return ScreenOpening(button("", "appraisal.show", facts.period), question, is_explicit=True)


def _gives_points(turn: Turn, place: TypingPlace, text: str) -> bool:
    """Say whether a text cuts, adds or sets points, and is no other request with a figure in it."""
    if not names_points(text):
        return False
    request = read_message(turn, turn.text, place.exchange)[0]
    is_difference = split_off_difference(text)[0] is not None
    return request.intents == ("appraise",) or (is_difference and request.command is None)


def _move_points(facts: Facts, place: TypingPlace, sheet: UnitAppraisal, text: str) -> Reply | None:
    """Move proposed points to another unit at “nhầm, Hải quan” (wrong one, Customs); else None."""
    turn = facts.turn
    sentence = Sentence.read(text[:LONGEST])
    rulings = load_rulings(turn, place.exchange.item, 0).rows
    is_moved = sentence.find(_WRONG_UNIT) and not sentence.drop(f"{_WRONG_UNIT}|{FILLERS}").tokens
    if not (rulings and place.asks.startswith(_FIELDS) and is_moved):
        return None
    lines = (
        f"{item.code}={ruling.value} vì {ruling.reason}".removesuffix(" vì ")
        for number, (ruling, _) in rulings.items()
        if (item := facts.get_item(number))
    )
    return _submit_to_sheet(turn, sheet, "\n".join(lines))


def _draft_answer(
    facts: Facts, sheet: UnitAppraisal, text: str, *, is_itemless: bool
) -> Reply | None:
    """Draft the answer to a unit's waiting explanation; None if a text is about something else.

    The text calls itself an answer, restates a cut, accepts, declines, or gives points for no item.
    """
    turn = facts.turn
    answer = _ANSWERING.sub("", text)
    stance = parse_points_and_reason(answer).stance
    difference = split_off_difference(answer)[0]
    is_restated = stance is Stance.DECLINES and difference and difference.is_restated
    is_about_cut = is_restated or answer != text
    is_verdict = stance in (Stance.ACCEPTS, Stance.DECLINES)
    if not (is_about_cut or is_verdict or is_itemless) or parse_appraisal_command(text):
        return None

    named = facts.renew()
    named.focus((sheet.unit_id,), "")
    sentence = mark_slots(facts, answer[:LONGEST])
    opening = next(sentence.split(",|;"), sentence)
    if codes := opening.list_values(ITEM):
        named.named_item = facts.find_item(codes[0])
    elif number := find_item_subject(named, opening):
        # An item that was never cut shares its words with the reason only by chance.
        cuts = load_appraisal(turn.session, turn.me, sheet.sheet_id, turn.now).differing
        is_cut = any(item.state.number == number for item in cuts)
        named.named_item = number if is_cut or not is_about_cut else 0
    if named.named_explanation:
        link = button("", "appraisal.exchange", named.named_explanation)
        return pass_on_dictated(turn, link, answer) or ScreenOpening(link, is_explicit=True)
    is_waiting = any(x.short_name == sheet.short_name for x in facts.waiting.explanations)
    if is_about_cut and is_waiting and not named.named_item:
        raise ItemNeeded
    return None


def _submit_to_sheet(turn: Turn, sheet: UnitAppraisal, text: str) -> Screen:
    route, asks = (pack(name, sheet.sheet_id) for name in ("appraisal.sheet", "appraisal.typed"))
    return submit_text(replace(turn, text=text, kept={}), route, asks)
