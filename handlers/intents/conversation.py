"""Decide what a typed text is: the answer to the open question, a control word, or a request.

A request only ever leads to a screen that shows or asks. It takes a press to change data.
"""

import zlib
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from markupsafe import Markup

from handlers import on
from handlers.arguments import with_args
from handlers.intents import grammar
from handlers.intents.commands import card
from handlers.intents.commands.command import COMMAND, Command, Slot
from handlers.intents.commands.corrections import correct_command
from handlers.intents.facts import Facts
from handlers.intents.fields import LOW, FieldKind, classify_field, find_intent_score_threshold
from handlers.intents.follow_ups import Exchange, recall_exchange
from handlers.intents.grammar import Control
from handlers.intents.guesses import GUESSED
from handlers.intents.intents import UNIT
from handlers.intents.names import find_item_code
from handlers.intents.replies import TYPED as TYPED  # noqa: PLC0414 - others import it from here
from handlers.intents.replies import (
    Opening,
    compose_reply,
    is_answer,
    render_offers,
    serve_requests,
    serve_without_opening,
)
from handlers.intents.reply_view import (
    add_reply,
    explain_control_words,
    list_examples,
    render_reply,
)
from handlers.intents.request import (
    BY_CUE,
    LONGEST,
    Request,
    extract_meaningful_words,
    match_text_to_intent,
)
from handlers.intents.sentence import Sentence
from handlers.intents.slots import mark_slots
from handlers.intents.small_talk import Remark, find_remark
from handlers.intents.spelling import Words
from handlers.intents.splitting import read_message
from handlers.route import unpack
from handlers.screen import Button, Screen, button, join_lines, to_plain_text
from handlers.turn import Turn
from models.criteria.rules.worded_answers import read_worded_answer
from models.shared.refusals import NotUnderstood, StaleCard

HOME = "home.show"
DONE = "done-command"
"""The key under which a receipt stores its command, which “Kho bạc cũng vậy” repeats."""
CONVERSATION_KEYS = frozenset({TYPED, GUESSED, COMMAND, DONE})
"""What a card keeps of the conversation. Only the `ask.` routes see it."""
_READ_BACK_ANYWAY = (FieldKind.MESSAGE, FieldKind.VERBATIM, FieldKind.REASON)
LONGEST_REMARK = 12
"""The most words in small talk that is kept out of a field."""

Reply = str | Opening | Screen
"""The route of a button whose label was typed, a guessed screen, or the reply itself."""


@dataclass(frozen=True, slots=True)
class Place:
    """The screen on which a text was typed."""

    route: str
    asks: str
    buttons: Sequence[Button]
    """The buttons that only show something."""
    choices: Sequence[str]
    """The labels of all other buttons."""
    takes_date: bool
    holds_input: bool
    """Whether leaving the screen would lose unconfirmed input."""
    redraw: Callable[[], Screen]

    @property
    def is_ballot(self) -> bool:
        """Whether a text typed here may tell of a vote."""
        return self.route.startswith("ballot.")


def interpret_text(turn: Turn, place: Place) -> Reply | None:
    """Return the screen to open, or the reply; None if the text answers the open question.

    Raises NotUnderstood for what can only be meant for the screen, which asks for nothing.
    """
    words = extract_meaningful_words(turn.text)
    control = grammar.match_control_phrase(words)
    if not control and place.route.startswith("sheet.item") and grammar.asks_to_skip(turn.text):
        control = Control.SKIP
    if control and (obeyed := _obey_control(turn, place, control)):
        return obeyed
    if not place.asks:
        return _serve_request(turn, place, words, is_control=control is not None)
    if place.asks.startswith("ask.slot:"):
        return _serve_beside_slot(turn, place)
    is_plain_answer = control or _is_answer_to_item(turn, place)
    reply = None if is_plain_answer else _catch_request(turn, place, words)
    return reply or _read_back_first_text(turn, place)


def _is_answer_to_item(turn: Turn, place: Place) -> bool:
    """Say whether a text begins with a figure or is a worded answer, and asks for nothing."""
    text, is_item = turn.text.strip(), place.asks.startswith("sheet.typed")
    if len(text) > LONGEST or not any(map(str.isalpha, text)):
        return text[:1].isdigit()
    sentence = Sentence.read(text)
    if is_item and sentence.find("(?:mấy|bao nhiêu|nhiêu) điểm|thì sao|thế nào|khi nào|bao giờ"):
        return False
    if text[:1].isdigit() or not is_item:
        return text[:1].isdigit()
    item = Facts(turn).get_item(recall_exchange(place.route).item)
    reading = item and read_worded_answer(item, text)
    return bool(
        reading and reading.is_sure and not find_item_code(text) and not find_remark(sentence)
    )


def _read_back_first_text(turn: Turn, place: Place) -> Screen | None:
    """Ask before a text goes to a question that a guess has opened."""
    field = classify_field(place.asks, takes_date=place.takes_date)
    names_its_item = field is FieldKind.VALUE and "=" in turn.text
    if turn.kept.get(GUESSED) != place.asks or field in _READ_BACK_ANYWAY or names_its_item:
        return None
    sentence = turn.t(
        "Is “%(text)s” your answer here? It is not saved yet.", text=to_plain_text(turn.text, 200)
    )
    return _offer_as_answer(turn, place, sentence, [])


def _serve_request(turn: Turn, place: Place, words: Words, *, is_control: bool) -> Reply:
    if route := _find_labelled(place.buttons, words):
        return route
    if corrected := _correct_command(turn):
        return corrected
    is_for_button = words and words in map(extract_meaningful_words, place.choices)
    if is_control or is_for_button or "=" in turn.text or not any(map(str.isalpha, turn.text)):
        raise NotUnderstood  # only a press does what a button says
    if place.is_ballot and mark_slots(Facts(turn), turn.text[:LONGEST]).find(UNIT):
        raise NotUnderstood
    requests = read_message(turn, turn.text, recall_exchange(place.route))
    first = requests[0]
    is_value = turn.text.lstrip()[0].isdigit() and not (
        first.offers or first.command or first.remark
    )
    if is_value or (place.is_ballot and not first.is_sure):
        raise NotUnderstood
    if first.remark and not place.route.startswith("ask.offer"):
        return place.redraw().with_notice(compose_reply(turn, first)[0])
    if place.holds_input:
        return _reply_aside(turn, place, requests)
    return serve_requests(turn, requests)


def _correct_command(turn: Turn) -> Screen | None:
    """Change the command on the card, or repeat the one just done for other units."""
    facts, command = Facts(turn), card.find_command(turn)
    if command is None and DONE in turn.kept:
        command = replace(Command.from_stored(turn.kept[DONE]), units=(), stamp=turn.draft_id)
    if command is None or command.cluster != facts.cluster or len(turn.text) > LONGEST:
        return None
    slots = card.list_slots(command) if COMMAND in turn.kept else (Slot.UNITS, Slot.AT)
    slots = tuple(slot for slot in slots if slot in card.list_slots(command))
    corrected = correct_command(facts, command, mark_slots(facts, turn.text), slots)
    if (
        corrected is None
        or card.find_lack(facts, corrected)
        or not (corrected.units or COMMAND in turn.kept)
    ):
        return None
    return card.render_command(facts, corrected)


def _serve_beside_slot(turn: Turn, place: Place) -> Reply | None:
    """Serve a text that is not the value of the slot for which a command asks."""
    # “đổi sang 3 giờ” is no place and no reason.
    changes = len(turn.text) <= LONGEST and Sentence.read(turn.text).find(
        "^(?:à|thôi|đổi|sửa|chuyển|lùi|nhầm|thêm)"
    )
    if changes and (corrected := _correct_command(turn)):
        return corrected
    requests = read_message(turn, turn.text, Exchange())
    first, is_prose = requests[0], unpack(place.asks)[1] == (Slot.TEXT,)
    if first.remark in (Remark.LATER, Remark.NOTED, Remark.THANKS) and not is_prose:
        return place.redraw().with_notice(compose_reply(turn, first)[0])
    if is_answer(first) and first.is_question:
        return _reply_aside(turn, place, requests)
    is_other = first.command or (first.is_sure and first.score >= BY_CUE and not is_answer(first))
    return serve_requests(turn, requests) if is_other and not is_prose else None


def _reply_aside(turn: Turn, place: Place, requests: list[Request]) -> Screen:
    """Reply above a screen that stays as it is."""
    screen = place.redraw()
    for request in reversed(requests):
        screen = add_reply(screen, *compose_reply(turn, request))
    if any(request.command for request in requests):
        screen = replace(screen, kept={**screen.kept, TYPED: ["", turn.text]})
    return screen


def _obey_control(turn: Turn, place: Place, control: Control) -> str | Screen | None:
    t, is_busy = turn.t, bool(place.asks or place.holds_input)
    match control:
        case Control.HOME:
            return HOME
        case Control.BACK | Control.CANCEL:
            back = [
                candidate.to
                for candidate in place.buttons
                if candidate.role == "back" or candidate.label.startswith("◀")
            ]
            return back[-1] if back else HOME
        case Control.SKIP:
            skips = (
                candidate
                for candidate in place.buttons
                if grammar.match_control_phrase(extract_meaningful_words(candidate.label))
                is control
            )
            sentence = t("Nothing was saved. Choose a button, or type “back”.")
            return next((skip.to for skip in skips), "") or place.redraw().with_notice(sentence)
        case Control.HELP:
            return place.redraw().with_notice(explain_control_words(t)) if is_busy else "help.show"
        case Control.THANKS if not place.asks:
            return place.redraw().with_notice(t("You are welcome."))
    return None


def _find_labelled(buttons: Sequence[Button], words: Words) -> str:
    routes = {
        candidate.to
        for candidate in buttons
        if words and extract_meaningful_words(candidate.label) == words
    }
    return routes.pop() if len(routes) == 1 and not "".join(words).isdecimal() else ""


def _catch_request(turn: Turn, place: Place, words: Words) -> Reply | None:
    """Keep a request out of the open field; None if the text is its answer."""
    text, line = turn.text.strip(), f" {' '.join(words)} "
    if not words or any(sign in text for sign in ("=", "\n", "@", "://")):
        return None
    if route := _find_labelled(
        [candidate for candidate in place.buttons if candidate.role == "link"], words
    ):
        return route
    labels = (
        *place.choices,
        *(candidate.label for candidate in place.buttons if candidate.role == "choice"),
    )
    if any(line in f" {' '.join(extract_meaningful_words(label))} " for label in labels):
        return None
    field = classify_field(place.asks, takes_date=place.takes_date)
    threshold = find_intent_score_threshold(field, text, words)
    if (
        field is FieldKind.VALUE
        and len(text) <= LONGEST
        and grammar.asks_for_facts(Sentence.read(text))
    ):
        threshold = LOW
    if threshold is None and field in _READ_BACK_ANYWAY:
        return None
    requests = read_message(turn, text, recall_exchange(place.route))
    if _is_meant_for_field(requests[0], place, field, threshold):
        return None
    return _reply_in_field(turn, place, requests, field)


def _is_meant_for_field(
    request: Request, place: Place, field: FieldKind, threshold: float | None
) -> bool:
    words = extract_meaningful_words(request.text)
    if request.remark:
        return field is FieldKind.MESSAGE or len(words) > LONGEST_REMARK
    if threshold is None or request.score < threshold:
        return True
    is_addressed = request.is_question or grammar.is_question_or_command(request.text, words)
    if (
        field is FieldKind.VALUE
        and not request.is_understood
        and "?" not in request.text
        and not place.takes_date
    ):
        return True
    if field is FieldKind.VALUE and not is_addressed and not grammar.is_imperative(words):
        return request.score < BY_CUE or not request.is_understood
    # A try at a value gets the field's own refusal, which says how to write one.
    is_value = place.takes_date or field is FieldKind.VALUE
    return is_value and not (request.is_understood or is_addressed)


def _reply_in_field(turn: Turn, place: Place, requests: list[Request], field: FieldKind) -> Reply:
    """Reply above the open question; leave it for a clear command if nothing is lost by that."""
    first = requests[0]
    # In Zalo an offer costs a further message each way, and a sentence is never a value.
    is_unwanted = turn.kept.get(GUESSED) == place.asks and field is FieldKind.VALUE
    may_leave = (turn.by_zalo or is_unwanted) and field is FieldKind.VALUE and not place.holds_input
    if may_leave and (first.command or (first.is_sure and not is_answer(first))):
        return serve_requests(turn, requests)
    if field is FieldKind.VALUE:
        return _reply_aside(turn, place, requests)
    sentence, buttons = compose_reply(turn, first)
    unsaved = turn.t("“%(text)s” was not saved.", text=to_plain_text(turn.text.strip()))
    return _offer_as_answer(turn, place, join_lines(sentence, unsaved), buttons)


def _offer_as_answer(turn: Turn, place: Place, sentence: Markup, buttons: list[Button]) -> Screen:
    keep = button(
        turn.t("Use it as my answer"), "ask.keep", hash_typed_text(place.asks + turn.text)
    )
    screen = place.redraw()
    screen = replace(screen, kept={**screen.kept, TYPED: [place.asks, turn.text]})
    return add_reply(screen, sentence, [*buttons, keep])


def hash_typed_text(text: str) -> str:
    """Return a short name that ties a confirming button to the text that was read back."""
    return f"{zlib.crc32(text.encode()):08x}"


@on.act("ask.keep")
def use_text_as_answer(
    turn: Turn, digest: str, *, answers: Mapping[str, on.Handler] = on.ANSWERS
) -> Screen:
    """Give the text that was read back to the question on which it was typed."""
    stored = {key: value for key, value in turn.kept.items() if key != GUESSED}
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
def take_up_command(turn: Turn) -> Screen:
    """Leave the open question for the command that was typed into it."""
    _, text = turn.kept.get(TYPED, ("", ""))
    if not text:
        raise StaleCard
    return serve_without_opening(replace(turn, text=text), read_message(turn, text, Exchange()))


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
