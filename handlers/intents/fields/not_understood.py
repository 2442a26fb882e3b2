"""Reply to a sentence that is no request, and in which the open field finds no value."""

from handlers.intents.conversation_keys import Conversation, TextProposal, TypedText
from handlers.intents.current_screen import TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.reply_view import add_reply
from handlers.scoring.appraising.appraised_item_view import offer_as_reason
from handlers.scoring.sheets.sheet_routes import asks_for_item_of_file
from handlers.toolkit.formatting import office_name
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.screen import Screen, button
from handlers.toolkit.turn import Turn
from models.criteria.refusals import AnswerNotRead, UnknownLevel, YesOrNoNeeded
from models.criteria.rules.item_codes import find_item_code
from models.criteria.rules.sentence_answers.sentences import is_remark
from models.people.tables import Office
from models.scoring.refusals import UnknownItem
from models.shared.refusals import NotANumber, Refusal
from models.shared.text import WORDS_AT_MOST

_NO_VALUE = (NotANumber, AnswerNotRead, UnknownLevel, YesOrNoNeeded)


def is_unread(text: str, refusal: Refusal) -> bool:
    """Say whether a field has refused a sentence only because it states no value."""
    names_no_item = (
        isinstance(refusal, UnknownItem) and refusal.text == text and not find_item_code(text)
    )
    return (
        (names_no_item or isinstance(refusal, _NO_VALUE))
        and is_remark(text)
        and len(text) <= WORDS_AT_MOST
    )


def reply_to_unread(turn: Turn, place: TypingPlace, *, is_asked: bool) -> Screen:
    """Say above the open question that nothing was saved, and offer other uses of the text."""
    t = turn.t
    screen = place.redraw()
    if is_asked:
        return _offer_to_ask_head(turn, screen)
    name, args = unpack(place.asks)
    if name == "appraisal.typed" and args[1:2] not in ((), ("0",)):
        return offer_as_reason(screen, turn.text, t)
    if asks_for_item_of_file(place.asks):
        return screen.with_notice(t("It is not clear which item you mean, so nothing was changed."))
    sentence = t("The result in that message was not clear, so nothing was saved.")
    if not place.is_at_item:
        return screen.with_notice(sentence)
    note = TextProposal(pack("sheet.note", *args[:2]), pack("sheet.noted", *args[:2]), turn.text)
    screen = add_reply(screen, sentence, [button(t("Use it as the note"), "ask.keep", note.digest)])
    return Conversation(set_aside=note).add_to(screen)


def _offer_to_ask_head(turn: Turn, screen: Screen) -> Screen:
    t = turn.t
    facts = Facts(turn)
    sentence = t("I cannot answer that. Nothing was saved.")
    if facts.seat is None or facts.look_up("run"):
        return screen.with_notice(sentence)
    head = office_name(Office.HEAD, facts.seat.cluster_kind, t)
    ask = button(t("Ask the %(head)s", head=head), "ask.head", facts.cluster)
    # While a vote is open, a stray sentence may well be somebody's choice.
    typed = None if facts.votes else TypedText(text=turn.text)
    return Conversation(typed=typed).add_to(add_reply(screen, sentence, [ask]))
