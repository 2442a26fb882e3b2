"""The readers that belong to no subject: of control words, of labels, and of any request."""

from dataclasses import replace

from handlers.intents.answering.small_talk import Remark
from handlers.intents.conversation_keys import Conversation
from handlers.intents.current_screen import (
    Reply,
    TypingPlace,
    find_labelled_route,
    handle_control_word,
    reply_aside,
    reply_to_small_talk,
)
from handlers.intents.facts import Facts
from handlers.intents.fields.open_field import handle_request_in_open_field
from handlers.intents.interpretation import Request
from handlers.intents.open_command import (
    cancel_open_command,
    change_command,
    may_replace_confirmation,
    serve_beside_slot,
    serve_on_card,
)
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.slots import exclude_leavers, mark_slots
from handlers.intents.parsing.splitting import read_message
from handlers.intents.readers.voting.orders_after_vote import ABOUT_CHOICE, is_order_after_vote
from handlers.intents.readers.voting.typed_votes import find_awaited_ballot, find_called_ballot
from handlers.intents.readers.voting.unchanged_screens import (
    is_question_after_vote,
    lead_to_objection,
    warn_of_no_vote,
    warn_of_unused_opinion,
)
from handlers.intents.readers.voting.vote_orders import serve_likely_vote_order
from handlers.intents.repair_requests import find_named_repairs, find_repair
from handlers.intents.replies import compose_reply, serve_requests
from handlers.intents.request import LONGEST, extract_meaningful_words
from handlers.intents.rulebook.questions import complete_item_code
from handlers.intents.withdrawals import is_giving_up
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.normalization import Words
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.shared.refusals import NotUnderstood
from models.voting.rules.motion import VotingForm
from models.voting.rules.typed_choice import read_yes_or_no


def serve_control_word(turn: Turn, place: TypingPlace) -> Reply | None:
    """Obey a word such as “back” or “help”; None for any other text, or if it is an answer here."""
    control = _match_control_word(turn.text)
    if control is None and place.is_at_announcement and is_giving_up(turn.text):
        control = sentence_types.ControlWord.CANCEL
    return handle_control_word(turn, place, control) if control else None


def _match_control_word(text: str) -> sentence_types.ControlWord | None:
    return sentence_types.match_control_phrase(extract_meaningful_words(text))


def find_labelled_link(turn: Turn, place: TypingPlace) -> str:
    """Return the route of the link whose label was typed; else an empty one.

    In a field, a list's row or a suggestion may be the answer, so these do not count.
    """
    links = [
        link
        for link in place.buttons
        if not place.asks or link.role not in ("entry", "choice", "option")
    ]
    return find_labelled_route(links, extract_meaningful_words(turn.text))


def find_repairs_from_field(turn: Turn, place: TypingPlace) -> str | None:
    """Return the route of the list of repairs if its name was typed into an open field."""
    return find_named_repairs(turn) if place.asks and not place.is_ballot else None


def serve_request_beside_question(turn: Turn, place: TypingPlace) -> Reply | None:
    """Serve a request that is typed at an open question; None if it may be the answer."""
    if not place.asks:
        return None
    if place.asks.startswith("ask.slot:"):
        return serve_beside_slot(turn, place)
    if _match_control_word(turn.text) or not any(map(str.isalpha, turn.text)):
        return None
    return handle_request_in_open_field(turn, place)


def serve_any_request(turn: Turn, place: TypingPlace) -> Reply | None:
    """Serve a text as a request if no question is open; else return None. Raises NotUnderstood."""
    if place.asks:
        return None
    words = extract_meaningful_words(turn.text)
    is_control = sentence_types.match_control_phrase(words) is not None
    return _serve_request(turn, place, words, is_control=is_control)


def _serve_request(turn: Turn, place: TypingPlace, words: Words, *, is_control: bool) -> Reply:
    if corrected := change_command(turn):
        return corrected
    if find_awaited_ballot(turn, place):
        raise NotUnderstood  # the reply is then that ballot
    turn = replace(turn, text=complete_item_code(turn.text, place.reply_route or place.route))
    is_for_button = words and words in map(extract_meaningful_words, place.choices)
    if is_control or is_for_button or "=" in turn.text or not any(map(str.isalpha, turn.text)):
        raise NotUnderstood  # only a press does what a button says
    if place.is_receipt and (reply := _serve_request_at_receipt(turn, place)):
        return reply
    if place.is_ballot and _names_member(turn):
        raise NotUnderstood
    requests = read_message(turn, turn.text, place.exchange)
    if place.is_ballot and (offer := lead_to_objection(turn, requests[0])):
        return offer
    if place.is_ballot and _asks_to_send_ballot(requests[0]):
        raise NotUnderstood  # the ballot then names the button that casts it
    if _may_answer_call(turn, place, requests[0]):
        raise NotUnderstood  # any other reply would sound as if the vote had been taken
    reply = _serve_read_message(turn, place, requests)
    # Zalo adds the ballot's codes instead.
    return reply if turn.by_zalo else _warn_if_meant_as_vote(turn, place, requests[0], reply)


def _warn_if_meant_as_vote(turn: Turn, place: TypingPlace, request: Request, reply: Reply) -> Reply:
    may_be_vote = place.awaits_vote and not sentence_types.is_question(
        Sentence.read(turn.text[:LONGEST])
    )
    if may_be_vote and isinstance(reply, Screen):
        return warn_of_no_vote(turn, reply)
    return warn_of_unused_opinion(turn, request, reply)


def _may_answer_call(turn: Turn, place: TypingPlace, request: Request) -> bool:
    """Say whether a statement below a call may be a vote.

    That is so if it is unclear or names a choice, or disputes the scores that are put to the vote.
    """
    is_dissent = request.intents[:1] == ("object",) and not any(map(str.isdigit, turn.text))
    names_choice = request.intents[:1] == ("vote",) and read_yes_or_no(turn.text.split()[-1])
    fits_any_vote = names_choice or not request.is_understood
    if "?" in turn.text or not (fits_any_vote or is_dissent):
        return False

    called = find_called_ballot(turn, place)
    return called is not None and bool(fits_any_vote or called.is_about_scores)


def _names_member(turn: Turn) -> bool:
    facts = Facts(turn)
    sentence = mark_slots(facts, turn.text[:LONGEST])
    return bool(exclude_leavers(facts, sentence).find(UNIT))


def _serve_request_at_receipt(turn: Turn, place: TypingPlace) -> Reply | None:
    """Serve a question or a clear order below a cast vote, unless it could tell of a choice."""
    requests = read_message(turn, turn.text, place.exchange)
    first = requests[0]
    is_served = _asks_about_other_matter(turn, first) or is_order_after_vote(turn, first)
    return serve_requests(turn, requests) if is_served else None


def _asks_about_other_matter(turn: Turn, request: Request) -> bool:
    """Say whether a question has a reply or choices, and nothing to do with how she voted."""
    is_asked = request.is_answered or sentence_types.is_question(Sentence.read(turn.text[:LONGEST]))
    has_reply = request.offers or request.barred
    if not (is_asked and has_reply and ABOUT_CHOICE.isdisjoint(request.intents)):
        return False
    # Even a question may name a secret choice, which the route of its reply would store.
    return all(vote.form is not VotingForm.SECRET for vote in Facts(turn).votes)


def _serve_read_message(turn: Turn, place: TypingPlace, requests: list[Request]) -> Reply:
    first = requests[0]
    has_command = bool(Conversation.load(turn.kept).command)
    is_busy = place.is_ballot or place.holds_input or has_command
    if not is_busy and (repair := find_repair(turn, first)):
        return repair
    is_value = turn.text.lstrip()[0].isdigit() and not (
        first.offers or first.command or first.remark
    )
    may_be_choice = place.is_ballot and not (first.is_sure or is_question_after_vote(turn, place))
    if is_value or may_be_choice:
        raise NotUnderstood
    may_be_for_head = first.remark is Remark.CHAT and turn.text.rstrip().endswith("?")
    if first.remark and not may_be_for_head and not place.route.startswith("ask.offer"):
        dropped = cancel_open_command(turn, first)
        return dropped or reply_to_small_talk(turn, place, compose_reply(turn, first)[0])
    if place.holds_input or _keeps_confirmation(Facts(turn), place, first):
        return reply_aside(turn, place, requests)
    if has_command:
        return cancel_open_command(turn, first) or serve_on_card(turn, place, requests)
    return serve_likely_vote_order(turn, requests) or serve_requests(turn, requests)


def _asks_to_send_ballot(request: Request) -> bool:
    """Say whether a text on a ballot asks to submit, and does not say that it means the sheet."""
    names_sheet = Sentence.read(request.text).find("bảng|bài|điểm|chấm|sheet")
    return request.intents[:1] == ("hand_in",) and not names_sheet


def _keeps_confirmation(facts: Facts, place: TypingPlace, request: Request) -> bool:
    """Say whether a screen that waits for its main button stays below the reply."""
    if not place.is_confirmation or may_replace_confirmation(facts, request):
        return False
    if request.is_sure and not request.is_answered:
        return False
    return request.is_answered or not facts.votes  # any other text may be somebody's choice
