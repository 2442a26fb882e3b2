"""Answer a question or a remark that is typed while a field is open, and leave the field alone.

This only makes the conversation natural. What it misses goes to the field, whose kind keeps it
from taking effect (`unconfirmed_text.py`).
"""

from dataclasses import replace

from handlers.intents.answering.small_talk import Remark
from handlers.intents.commands.command import Verb
from handlers.intents.commands.confirmation import find_unmet_precondition
from handlers.intents.conference_days import link_conference_day
from handlers.intents.conversation_keys import Conversation, TextProposal
from handlers.intents.current_screen import Reply, TypingPlace, handle_control_word, reply_aside
from handlers.intents.facts import Facts
from handlers.intents.fields.item_answers import (
    PROPOSING,
    is_correction,
    is_supposed,
    link_saved_item,
)
from handlers.intents.fields.not_understood import is_unread, reply_to_unread
from handlers.intents.fields.unconfirmed_text import (
    get_kind,
    is_bare_value,
    is_readable,
    read_draft,
    submit_text,
    try_text,
    word_doubt,
)
from handlers.intents.follow_ups import LastQuestion
from handlers.intents.interpretation import Request
from handlers.intents.open_command import may_replace_confirmation
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.sentence_types import ControlWord
from handlers.intents.parsing.splitting import read_message
from handlers.intents.replies import ScreenOpening, compose_reply, keep_text, serve_requests
from handlers.intents.reply_view import add_reply
from handlers.intents.request import LONGEST, extract_meaningful_words
from handlers.intents.rulebook.questions import RuleTopic
from handlers.intents.rulebook.subjects import find_item_subject
from handlers.toolkit.field_kinds import ForOthers, OwnDraft, OwnValue
from handlers.toolkit.grammar.dates_and_times import DAY, TIMES, mark_times
from handlers.toolkit.grammar.english_times import NUMBER_WORDS
from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.screen import Button, Screen, button, join_lines, to_plain_text
from handlers.toolkit.turn import Turn
from models.criteria.rules.item_codes import list_item_codes
from models.criteria.rules.sentence_answers.answers import says_unknown, states_points_in_words
from models.criteria.rules.sentence_answers.sentences import is_remark
from models.shared.grammar.leftovers import refuse_leftovers
from models.shared.grammar.vocabulary import POLITE

_LONGEST_ANSWER = 5
"""A question of more words, without a figure, is no hesitant answer."""
_ABOUT_MEETING = (Verb.CALL_MEETING, Verb.MOVE_MEETING)
"""At a meeting's draft, these orders may be about that draft."""


def handle_request_in_open_field(turn: Turn, place: TypingPlace) -> Reply | None:
    """Serve a text that is meant for the bot; None if it is for the open field."""
    text = turn.text.strip()
    is_structured = any(sign in text for sign in ("=", "\n", "@", "://"))
    if is_structured or place.is_ballot or _is_number_word(turn) or is_bare_value(turn, place.asks):
        return None
    sentence = Sentence.read(text[:LONGEST])
    is_asked = len(text) <= LONGEST and sounds_like_question(sentence)
    if place.is_at_item and sentence_types.denies_any(sentence):
        is_asked = False
    kind = get_kind(place.asks)
    if not is_asked and isinstance(kind, ForOthers) and kind.claims and kind.claims(text):
        return None
    if not is_asked and (reply := _serve_new_order(turn, place)):
        return reply
    corrects = place.is_at_sheet and is_correction(sentence)
    requests = read_message(turn, text, place.exchange, "correct" if corrects else "")
    first = requests[0]
    if place.is_at_sheet and (reply := _serve_at_sheet(turn, place, requests)):
        return reply
    if place.is_at_sheet and is_asked and not first.is_settled:
        first = _ask_about_item(turn, place, sentence, first)
    if place.is_at_item and not (is_asked or is_supposed(sentence)):
        # A calculation that asks nothing states the result: “trừ 1 điểm, vậy còn 14”.
        if first.intents == ("what_if",):
            first = Request(text=text)
        if not (first.is_understood and first.is_clear) and (
            saved := link_saved_item(Facts(turn), text, place.exchange)
        ):
            return _offer_both_items(turn, place, saved)
    return _weigh_against_field(turn, place, [first, *requests[1:]], is_asked=is_asked)


def _is_number_word(turn: Turn) -> bool:
    """Say whether a reader of English has spelt out a number. For others, “ten” is “tên”."""
    return turn.t.locale == "en" and turn.text.lower().strip(" .!") in NUMBER_WORDS


def _serve_new_order(turn: Turn, place: TypingPlace) -> Reply | None:
    """Serve a clear order on another matter, if the field doubts that the text is its answer."""
    if not word_doubt(turn, place.asks):
        return None

    requests = read_message(turn, turn.text, LastQuestion())
    first = requests[0]
    if first.command is None or first.command.verb in _ABOUT_MEETING:
        return None
    return serve_requests(turn, requests) if may_replace_confirmation(Facts(turn), first) else None


def _ask_about_item(turn: Turn, place: TypingPlace, sentence: Sentence, unsure: Request) -> Request:
    """Take an unclear question for one about an item's rule, if it names one or is likeliest so."""
    if (
        unsure.intents[:1] in (("rule_item",), ("rule_evidence",), ("what_if",))
        and place.is_at_item
    ):
        likeliest = read_message(turn, turn.text, place.exchange, unsure.intents[0])[0]
        return likeliest if likeliest.is_answered else unsure
    if not place.is_at_item and find_item_subject(Facts(turn), sentence):
        return read_message(turn, turn.text, place.exchange, "rule_item")[0]
    return unsure


def _offer_both_items(turn: Turn, place: TypingPlace, saved: Button) -> Screen | None:
    """Ask whether a figure answers the item on screen or corrects the one just saved."""
    refusal = try_text(turn, place.asks).refusal
    if refusal is None:
        screen = submit_text(turn, place.route, place.asks, is_doubtful=True)
        rows = tuple(tuple(replace(link, style="") for link in row) for row in screen.rows)
        screen = replace(screen, rows=rows)
    elif is_unread(turn.text, refusal):
        screen = reply_to_unread(turn, place, is_asked=False)
    else:
        return None
    sentence = turn.t("Is that about this item, or the one just saved?")
    return add_reply(screen, sentence, [saved])


def _weigh_against_field(
    turn: Turn, place: TypingPlace, requests: list[Request], *, is_asked: bool
) -> Reply | None:
    """Serve a text as a request or a remark, by what the field would make of it; else None."""
    first = requests[0]
    may_be_for_bot = is_asked or first.is_settled
    if not (may_be_for_bot or is_remark(turn.text)):
        return None
    attempt = try_text(turn, place.asks)
    if attempt.refusal is not None:
        if may_be_for_bot and not _is_try_at_value(turn.text, first):
            return _reply_instead(turn, place, requests)
        has_no_value = is_unread(turn.text, attempt.refusal)
        return reply_to_unread(turn, place, is_asked=is_asked) if has_no_value else None
    if not (
        may_be_for_bot and _is_for_bot(turn, place, first, is_asked=is_asked, writes=attempt.writes)
    ):
        return None
    is_side_question = is_asked and place.exchange.appraised_sheet and not place.holds_input
    if place.is_at_sheet or (is_side_question and first.is_answered):
        return _reply_instead(turn, place, requests)
    return _set_text_aside(turn, place, first)


def sounds_like_question(sentence: Sentence) -> bool:
    """Say whether a sentence asks, also as “có … không” with a form of address after it."""
    return sentence_types.is_question(sentence) or bool(
        sentence.drop(POLITE).find(r"có(?: \S+)+ không$")
    )


def _is_try_at_value(text: str, request: Request) -> bool:
    """Say whether an unreadable text gets the field's refusal, which says how to write a value."""
    if request.is_understood or request.remark is Remark.LATER:
        return False
    return request.remark not in (None, Remark.NOTED, Remark.THANKS) or any(map(str.isdigit, text))


def _serve_at_sheet(turn: Turn, place: TypingPlace, requests: list[Request]) -> Reply | None:
    """Serve a text about another item, a correction of the last one, or “no figure yet”."""
    first = requests[0]
    if first.is_sure and first.offers[0].to.startswith(PROPOSING):
        return ScreenOpening(first.offers[0], is_explicit=True)
    if first.is_sure and first.intents == ("correct",) and place.exchange.answered:
        return serve_requests(turn, requests)
    if place.is_at_item and _only_names_other_item(turn, place):
        return _reply_instead(turn, place, requests)
    if place.is_at_item and says_unknown(turn.text) and not first.is_answered:
        return handle_control_word(turn, place, ControlWord.SKIP)
    return None


def _only_names_other_item(turn: Turn, place: TypingPlace) -> bool:
    """Say whether a text gives no answer but another item's code, which the field would read."""
    codes = list_item_codes(turn.text)
    if len(codes) != 1 or sentence_types.is_question(Sentence.read(turn.text[:LONGEST])):
        return False
    [code] = codes
    number = Facts(turn).find_item(code[code.lastindex or 0], place.exchange.beside)
    if number in (0, place.exchange.item):
        return False
    rest = turn.text.replace(code[0], "")
    return not (any(map(str.isdigit, rest)) or is_readable(replace(turn, text=rest), place.asks))


def _is_for_bot(
    turn: Turn, place: TypingPlace, request: Request, *, is_asked: bool, writes: bool
) -> bool:
    """Say whether a text that the field could take is rather a question, a request or a pause."""
    kind = get_kind(place.asks)
    is_clear = request.is_clear
    is_declining = request.is_refusal or request.is_skip
    if (is_clear and (is_declining or _is_pause(turn, place, request))) or _is_step(turn, place):
        return True
    words = extract_meaningful_words(turn.text)
    is_addressed = is_asked or sentence_types.is_question_or_command(turn.text, words)
    is_order = is_clear and request.is_understood and sentence_types.is_imperative(words)
    if isinstance(kind, OwnValue):
        # A level that the item can take is its answer, unless something is asked about it.
        names_level = place.is_at_item and not any(map(str.isdigit, turn.text))
        if names_level and not is_addressed and _is_about_grades(request):
            return False
        if names_level and is_asked and len(words) > _LONGEST_ANSWER:
            return True
        may_be_title = not (is_addressed or is_order or place.is_at_sheet)
        return request.is_understood and (is_clear or is_asked) and not may_be_title
    # “Họp lúc 8 giờ” reads like a command, and is what people announce or put to a vote.
    is_request = is_clear and request.is_understood and is_addressed and not request.command
    # A mistake here costs a press; the other way it costs the proposed text.
    has_proposal = Conversation.load(turn.kept).proposal is not None
    guards_text = has_proposal and request.is_understood and not request.command
    if guards_text or kind.takes_questions:
        is_request = is_request or bool(is_order and request.command and request.command.units)
        return guards_text or (is_request and bool(read_draft(turn, place.asks)))
    is_stored = isinstance(kind, OwnDraft) and writes
    is_small_talk = is_clear and request.remark not in (None, Remark.CHAT)
    is_announcement = request.command is not None and request.command.verb is Verb.ANNOUNCE
    return is_asked or is_request or (is_stored and (is_order or is_small_talk or is_announcement))


def _is_step(turn: Turn, place: TypingPlace) -> bool:
    """Say whether an announcement's text only orders a step of the table: “công bố kết quả”."""
    words = extract_meaningful_words(turn.text)
    return place.is_at_announcement and load_matcher().find_exact(words) == "next_stage"


def _is_pause(turn: Turn, place: TypingPlace, request: Request) -> bool:
    """Say whether a text puts the question off. Points that it gives outweigh that guess."""
    if request.remark is not Remark.LATER:
        return False

    item = Facts(turn).get_item(place.exchange.item) if place.is_at_item else None
    return not (item and states_points_in_words(item, turn.text))


def _is_about_grades(request: Request) -> bool:
    return request.is_sure and request.offers[0].to.startswith(f"ask.rule:{RuleTopic.GRADES}")


def _reply_instead(turn: Turn, place: TypingPlace, requests: list[Request]) -> Reply | None:
    """Reply above the open question; leave it for a clear command if nothing is lost by that."""
    first = requests[0]
    if first.is_skip:
        return handle_control_word(turn, place, ControlWord.SKIP)
    may_leave = not (place.holds_input or Conversation.load(turn.kept).proposal)
    if first.command and find_unmet_precondition(Facts(turn), first.command):
        if answered := _take_deadline(turn, place, requests):
            return answered
        if link := link_conference_day(Facts(turn), first.command):
            refuse_leftovers((), first.unused)
            if may_leave and len(requests) <= 1:
                return ScreenOpening(link)
        return reply_aside(turn, place, requests)

    goes_elsewhere = first.command or (first.is_sure and not first.is_answered)
    if may_leave and goes_elsewhere:
        return serve_requests(turn, requests)
    return reply_aside(turn, place, requests)


def _take_deadline(turn: Turn, place: TypingPlace, requests: list[Request]) -> Screen | None:
    """Answer the question for a new period's deadline with the one date of an order to set it."""
    command = requests[0].command
    sets_deadline = command and command.verb is Verb.MOVE_DEADLINE and not command.units
    if len(requests) > 1 or not (sets_deadline and place.asks.startswith("period.due:")):
        return None

    sentence = mark_times(Sentence.read(turn.text))
    answer = replace(turn, text=" ".join(sentence.list_typed(*TIMES)))
    if len(sentence.list_values(DAY)) != 1 or not is_readable(answer, place.asks):
        return None
    return submit_text(answer, place.route, place.asks, is_doubtful=True)


def _set_text_aside(turn: Turn, place: TypingPlace, request: Request) -> Screen:
    """Reply above the open question, and offer to take the text as its answer after all."""
    t = turn.t
    text = TextProposal(place.route, place.asks, turn.text)
    sentence, buttons = compose_reply(turn, request)
    unsaved = t("“%(text)s” was not saved.", text=to_plain_text(turn.text.strip()))
    use = button(t("Use it as my answer"), "ask.keep", text.digest)
    screen = add_reply(place.redraw(), join_lines(sentence, unsaved), [*buttons, use])
    return keep_text(turn, Conversation(set_aside=text).add_to(screen))
