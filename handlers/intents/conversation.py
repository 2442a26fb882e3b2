"""Decide what a typed text is: the answer to the open question, a control word, or a request.

A request only ever leads to a screen that shows or asks. It takes a press to change data.
"""

import re
from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from handlers import on
from handlers.arguments import with_args
from handlers.intents import grammar
from handlers.intents.commands import card
from handlers.intents.commands.command import COMMAND, Command, Slot, Verb
from handlers.intents.commands.corrections import correct_command
from handlers.intents.commands.reading import read_duration
from handlers.intents.confirming import Press, serve_yes_or_no
from handlers.intents.facts import Facts
from handlers.intents.fields import (
    HIGH,
)
from handlers.intents.follow_ups import FILLERS, Exchange
from handlers.intents.guesses import GUESSED, READ_BACK
from handlers.intents.intents import UNIT
from handlers.intents.moments import MINUTES, SPAN
from handlers.intents.open_field import catch_request, hash_typed_text, read_back_text
from handlers.intents.place import (
    ASIDE,
    Place,
    Reply,
    find_labelled_route,
    obey_control,
    reply_aside,
)
from handlers.intents.replies import (
    TYPED,
    compose_reply,
    render_offers,
    serve_requests,
    serve_without_opening,
)
from handlers.intents.reply_view import (
    list_examples,
    render_reply,
)
from handlers.intents.request import LONGEST, SURE, extract_meaningful_words, match_text_to_intent
from handlers.intents.slots import mark_slots
from handlers.intents.small_talk import Remark
from handlers.intents.spelling import Words
from handlers.intents.splitting import read_message
from handlers.route import pack, unpack
from handlers.screen import Screen
from handlers.turn import Turn
from models.shared.refusals import NotUnderstood, StaleCard

DONE = "done-command"
"""The key under which a receipt stores its command, which “Kho bạc cũng vậy” repeats."""
CONVERSATION_KEYS = frozenset({TYPED, GUESSED, READ_BACK, ASIDE, COMMAND, DONE})
"""What a card keeps of the conversation. Only the `ask.` routes see it."""
_LONGEST_VALUE = 6
"""The most words in a text that fills one slot, though it resembles the whole command."""


def interpret_text(turn: Turn, place: Place) -> Reply | Press | None:
    """Return the screen to open, or the reply; None if the text answers the open question.

    Raises NotUnderstood for what can only be meant for the screen, which asks for nothing.
    """
    if confirmed := serve_yes_or_no(turn, place) or _choose_duration(turn, place):
        return confirmed
    words = extract_meaningful_words(turn.text)
    control = grammar.match_control_phrase(words)
    if control and (obeyed := obey_control(turn, place, control)):
        return obeyed
    if not place.asks:
        return _serve_request(turn, place, words, is_control=control is not None)
    if place.asks.startswith("ask.slot:"):
        return _serve_beside_slot(turn, place)
    is_figure = turn.text.lstrip()[:1].isdigit() and not (place.is_at_item and " " in turn.text)
    is_plain_answer = control or is_figure or not any(map(str.isalpha, turn.text))
    reply = None if is_plain_answer else catch_request(turn, place, words)
    may_be_for_aside = control is grammar.Control.YES_OR_NO and ASIDE in turn.kept
    return reply or read_back_text(turn, place, is_doubtful=may_be_for_aside)


def _choose_duration(turn: Turn, place: Place) -> str:
    """Take “1 ngày” on a quick vote's preview for its duration, and not for a new question."""
    if not (place.asks.startswith("quick.typed") and place.holds_input) or len(turn.text) > LONGEST:
        return ""
    sentence = mark_slots(Facts(turn), turn.text)
    minutes = read_duration(sentence)
    is_alone = not sentence.drop(f"{SPAN}|{MINUTES}|trong|vòng|để|cho|thôi|đi|{FILLERS}").tokens
    return pack("quick.new", unpack(place.asks)[1][0], minutes) if minutes and is_alone else ""


def _serve_request(turn: Turn, place: Place, words: Words, *, is_control: bool) -> Reply:
    if route := find_labelled_route(place.buttons, words):
        return route
    if corrected := _correct_command(turn):
        return corrected
    is_for_button = words and words in map(extract_meaningful_words, place.choices)
    if is_control or is_for_button or "=" in turn.text or not any(map(str.isalpha, turn.text)):
        raise NotUnderstood  # only a press does what a button says
    if place.is_ballot and mark_slots(Facts(turn), turn.text[:LONGEST]).find(UNIT):
        raise NotUnderstood
    requests = read_message(turn, turn.text, place.exchange)
    first = requests[0]
    is_value = turn.text.lstrip()[0].isdigit() and not (
        first.offers or first.command or first.remark
    )
    if is_value or (place.is_ballot and not first.is_sure):
        raise NotUnderstood
    may_be_for_head = first.remark is Remark.CHAT and turn.text.rstrip().endswith("?")
    if first.remark and not may_be_for_head and not place.route.startswith("ask.offer"):
        return place.redraw().with_notice(compose_reply(turn, first)[0])
    goes_elsewhere = first.command or (first.is_sure and not first.is_question)
    if place.holds_input or (COMMAND in turn.kept and not goes_elsewhere):
        return reply_aside(turn, place, requests)
    return serve_requests(turn, requests)


def _correct_command(turn: Turn, asked: str = "") -> Screen | None:
    """Change a slot other than the one `asked` for, or repeat the last command for other units."""
    facts, command = Facts(turn), card.find_command(turn)
    if command is None and DONE in turn.kept:
        command = replace(Command.from_stored(turn.kept[DONE]), units=(), stamp=turn.draft_id)
    if command is None or command.cluster != facts.cluster or len(turn.text) > LONGEST:
        return None
    slots = card.list_slots(command) if COMMAND in turn.kept else (Slot.UNITS, Slot.AT)
    slots = tuple(slot for slot in slots if slot in card.list_slots(command) and slot != asked)
    corrected = correct_command(facts, command, mark_slots(facts, turn.text), slots)
    if (
        corrected is None
        or card.find_lack(facts, corrected)
        or not (corrected.units or COMMAND in turn.kept)
    ):
        return None
    return card.render_command(facts, corrected)


def _send_substitute(turn: Turn) -> Screen | None:
    """Turn an excuse into a substitute if “để chị Hạnh đi thay vậy” is typed for its reason."""
    present = card.find_command(turn)
    if present is None or present.verb is not Verb.EXCUSE:
        return None
    is_sending = re.search(r"(?i)\b(để|de|cử|cu|nhờ|nho)\b.* (đi|di|dự|du|thay)\b", turn.text)
    chosen = "substitute" if is_sending else ""
    command = read_message(turn, turn.text, Exchange("meeting"), chosen)[0].command
    return card.render_command(Facts(turn), command) if command and command.name else None


def _serve_beside_slot(turn: Turn, place: Place) -> Reply | None:
    """Serve a text that is not the value of the slot for which a command asks."""
    # “đổi sang 3 giờ” is no place and no reason.
    if corrected := _correct_command(turn, unpack(place.asks)[1][0]) or _send_substitute(turn):
        return corrected
    present = card.find_command(turn)
    requests = read_message(turn, turn.text, place.exchange)
    first, is_prose = requests[0], unpack(place.asks)[1] == (Slot.TEXT,)
    may_be_reason = is_prose and first.remark is Remark.CHAT
    if (
        first.certainty < (HIGH if is_prose else SURE)
        or first.intents == ("unit",)
        or may_be_reason
    ):
        return None
    if first.remark or first.is_refusal or (first.is_answered and first.is_question):
        return reply_aside(turn, place, requests)
    is_same = first.command and present and first.command.verb is present.verb
    if is_same and first.command and is_prose:  # the whole command once more, or just its reason
        is_whole = first.command.text and (first.command.at or first.command.days)
        return serve_requests(turn, requests) if is_whole else None
    # “địa điểm là hội trường A” is this meeting's place, and moves no other one.
    is_place = unpack(place.asks)[1] == (Slot.PLACE,) and first.intents == ("change_meeting",)
    is_other = first.is_understood and not (first.is_answered or is_prose or is_place)
    is_value = is_same and len(extract_meaningful_words(turn.text)) <= _LONGEST_VALUE
    return serve_requests(turn, requests) if is_other and not is_value else None


@on.act("ask.keep")
def use_text_as_answer(
    turn: Turn, digest: str, *, answers: Mapping[str, on.Handler] = on.ANSWERS
) -> Screen:
    """Give the text that was read back to the question on which it was typed."""
    stored = {
        key: value for key, value in turn.kept.items() if key not in (GUESSED, READ_BACK, ASIDE)
    }
    asks, text = stored.pop(TYPED, ("", ""))
    if not asks or hash_typed_text(asks + text) != digest:
        raise StaleCard
    name, args = unpack(asks)
    return answers[name](replace(turn, args=args, text=text, kept=stored))


def keep_as_answer(answers: Mapping[str, on.Handler], turn: Turn) -> Screen:
    """Call `use_text_as_answer` with the turn's payload and these handlers; kept for scripts."""
    return with_args(partial(use_text_as_answer, answers=answers))(turn)


@on.show("ask.offer")
def show_suggested_actions(turn: Turn) -> Screen:
    """Draw the reply to a text again; without the text, say what can be asked."""
    _, text = turn.kept.get(TYPED, ("", ""))
    if not text:
        return render_reply(list_examples(turn.t), [], turn.t, route="ask.offer")
    request = match_text_to_intent(Facts(turn), text)
    return render_offers(replace(turn, text=text), replace(request, is_sure=False))


@on.act("ask.take")
def take_up_command(turn: Turn, intent: str = "") -> Screen:
    """Read the stored text again as the command that its writer chose, and fill in its card."""
    _, text = turn.kept.get(TYPED, ("", ""))
    if not text:
        raise StaleCard
    requests = read_message(turn, text, Exchange(), intent)
    chosen = [replace(request, is_question=False) for request in requests]
    return serve_without_opening(replace(turn, text=text), chosen)


@on.act("ask.run")
def run_confirmed_command(turn: Turn, digest: str) -> Screen:
    """Run the command on the card, and go on to the message's second request."""
    command, receipt, link = card.run_command(turn, digest)
    if command.then:
        requests = read_message(turn, command.then, Exchange(units=command.units))
        following = serve_without_opening(replace(turn, text=command.then), requests)
        return following.with_notice(receipt)
    stored = {DONE: card.store_command(command)[COMMAND]}
    return render_reply(receipt, [link], turn.t, route="ask.offer", kept=stored)
