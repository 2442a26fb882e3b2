"""Serve texts about an appraiser's questions to a unit.

The appraiser may put a question, or ask whether it has been answered. The unit may answer it.
"""

import re

from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.parsing import sentence_types
from handlers.intents.replies import ScreenOpening, pass_on_dictated
from handlers.intents.rulebook.subjects import find_item_subject
from handlers.toolkit.grammar.examples import ITEM, UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.screen import button, join_lines, to_plain_text
from models.scoring.queries.appraisal import load_appraisal, load_own_appraisal
from models.scoring.rules.clauses import read_clauses
from models.scoring.tables import ExchangeKind

_REPLIES_SHOWN = 3
_REPLY_LENGTH = 200


def serve_question_to_unit(facts: Facts, place: TypingPlace, sentence: Sentence) -> Reply | None:
    """Draft an appraiser's question to a unit, or tell her whether the unit has answered.

    A question begins like “hỏi Hải quan xem …” (ask Customs whether …). Return None for other
    texts.
    """
    turn = facts.turn
    t = facts.turn.t
    units = sentence.list_values(UNIT)
    sheet = facts.waiting.find_sheet(units[0]) if len(units) == 1 else None
    if sheet is None:
        return None
    if sentence.find(f"^hỏi (?:lại )?{UNIT}") and (number := _find_item(facts, sentence)):
        link = button("", "appraisal.question", sheet.sheet_id, number)
        words = turn.text.partition(sentence.list_typed(UNIT)[0])[2]
        draft = pass_on_dictated(turn, link, re.sub(r"^\W*(?:xem )?", "", words))
        return draft or ScreenOpening(link, is_explicit=True)
    if not (sentence.find("trả lời") and sentence_types.is_question(sentence)) or sentence.find(
        "họp"
    ):
        return None
    appraisal = load_appraisal(turn.session, turn.me, sheet.sheet_id, turn.now)
    questions = [
        x for y in appraisal.items.values() for x in y.list_exchanges(ExchangeKind.QUESTION)
    ]
    lines = []
    for question in sorted(questions, key=lambda x: x.at)[-_REPLIES_SHOWN:]:
        matter = f"“{to_plain_text(question.said)}”"
        reply = to_plain_text(question.answer, _REPLY_LENGTH)
        line = (
            t("%(matter)s has no answer yet.", matter=matter)
            if question.waits
            else t("%(matter)s has been answered: %(reply)s", matter=matter, reply=reply)
        )
        lines.append(line)
    return place.redraw().with_notice(join_lines(*lines)) if lines else None


def _find_item(facts: Facts, sentence: Sentence) -> int:
    codes = sentence.list_values(ITEM)
    return facts.find_item(codes[0]) if codes else find_item_subject(facts, sentence)


def serve_appraised_unit(facts: Facts, sentence: Sentence) -> Reply | None:
    """Open the appraiser's question that the writer's unit has yet to answer, or draft the answer.

    It is opened for “hỏi gì” (what was asked). A statement about its item becomes the draft. Return
    None for other texts.
    """
    turn = facts.turn
    is_asked = sentence_types.is_question(sentence)
    if not (facts.sheet and facts.sent) or facts.appraises or sentence.find(UNIT):
        return None
    appraisal = load_own_appraisal(turn.session, turn.me, facts.sheet, turn.now)
    waiting = {x.code: x.exchange_id for x in appraisal.list_waiting(ExchangeKind.QUESTION)}
    if waiting and sentence.find("hỏi (?:\\S+ )?gì"):
        link = button("", "explaining.question", next(iter(waiting.values())))
        return ScreenOpening(link, is_explicit=True)
    if is_asked or not waiting or sentence.find("giải trình"):
        return None
    clause = read_clauses(turn.text, appraisal.sheet.loaded, nearby=waiting)[0]
    if not (clause.item and clause.item.code in waiting and len(clause.words.split()) > 1):
        return None
    link = button("", "explaining.question", waiting[clause.item.code])
    return pass_on_dictated(turn, link, turn.text)
