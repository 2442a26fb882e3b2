"""Keep requests and small talk out of the field that a screen has open."""

import re
import zlib
from dataclasses import replace

from markupsafe import Markup

from handlers.intents import grammar
from handlers.intents.facts import Facts
from handlers.intents.fields import (
    CERTAIN,
    HIGH,
    FieldKind,
    classify_field,
    find_intent_score_threshold,
)
from handlers.intents.grammar import Control
from handlers.intents.guesses import GUESSED, READ_BACK
from handlers.intents.item_answers import PROPOSING
from handlers.intents.meaning import Request
from handlers.intents.names import find_item_code
from handlers.intents.place import Place, Reply, find_labelled_route, obey_control, reply_aside
from handlers.intents.replies import (
    TYPED,
    Opening,
    compose_reply,
    serve_requests,
)
from handlers.intents.reply_view import (
    add_reply,
)
from handlers.intents.request import extract_meaningful_words
from handlers.intents.small_talk import Remark
from handlers.intents.spelling import Words
from handlers.intents.splitting import read_message
from handlers.screen import Button, Screen, button, join_lines, to_plain_text
from handlers.turn import Turn
from models.criteria.rules.worded_answers import read_worded_answer

_READ_BACK_ANYWAY = (FieldKind.MESSAGE, FieldKind.VERBATIM, FieldKind.REASON)


def read_back_text(turn: Turn, place: Place, *, is_doubtful: bool) -> Screen | None:
    """Ask before a doubtful text, or the first one, goes to a question that a guess has opened."""
    field = classify_field(place.asks, takes_date=place.takes_date)
    names_its_item = field is FieldKind.VALUE and "=" in turn.text
    is_safe = place.guards_itself or field in _READ_BACK_ANYWAY or names_its_item
    if is_safe or not (is_doubtful or turn.kept.get(GUESSED) == place.asks):
        return None
    sentence = turn.t(
        "Is “%(text)s” your answer here? It is not saved yet.", text=to_plain_text(turn.text, 200)
    )
    return _offer_as_answer(turn, place, sentence, [], is_question=True)


def catch_request(turn: Turn, place: Place, words: Words) -> Reply | None:
    """Keep a request out of the open field; None if the text is its answer."""
    text, line = turn.text.strip(), f" {' '.join(words)} "
    if not words or any(sign in text for sign in ("=", "\n", "@", "://")):
        return None
    if route := find_labelled_route(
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
    if threshold is None and (field is FieldKind.MESSAGE or place.asks.startswith("quick.")):
        return _guard_message(turn, place)
    return None if threshold is None else _serve_in_field(turn, place, field, threshold)


def _guard_message(turn: Turn, place: Place) -> Reply | None:
    """Keep “thôi để sau” from becoming a message, and any clear request from replacing a draft."""
    requests = read_message(turn, turn.text.strip(), place.exchange)
    first = requests[0]
    is_stop = first.is_refusal or first.remark is Remark.LATER
    # “Họp lúc 8 giờ” reads like a command, and is what people announce.
    is_request = first.is_understood and not first.command and _is_addressed(turn)
    is_caught = (is_stop or (is_request and place.holds_input)) and first.certainty >= HIGH
    return _reply_in_field(turn, place, requests, FieldKind.MESSAGE) if is_caught else None


def _serve_in_field(turn: Turn, place: Place, field: FieldKind, threshold: float) -> Reply | None:
    requests = read_message(turn, turn.text.strip(), place.exchange)
    first = requests[0]
    if first.is_sure and first.offers[0].to.startswith(PROPOSING) and place.is_at_sheet:
        return Opening(first.offers[0])
    is_for_field = (
        _is_try_at_value(turn, place, first)
        if field is FieldKind.VALUE
        else _may_be_content(turn, first, field)
    )
    if first.score < threshold or is_for_field:
        return None
    if first.is_skip:
        return obey_control(turn, place, Control.SKIP)
    return _reply_in_field(turn, place, requests, field)


def _is_addressed(turn: Turn) -> bool:
    return grammar.is_question_or_command(turn.text, extract_meaningful_words(turn.text))


def _may_be_content(turn: Turn, request: Request, field: FieldKind) -> bool:
    """Say whether a statement may be a note or a title, which often name a screen, too."""
    words = extract_meaningful_words(turn.text)
    is_order = grammar.is_imperative(words)
    if field in (FieldKind.NAME, FieldKind.MESSAGE) or is_order or _is_addressed(turn):
        return False
    if not words[1:]:
        is_request = request.is_understood and field is not FieldKind.TITLE
        return not (is_request or request.remark in (Remark.LATER, Remark.NOTED))
    return field is FieldKind.TITLE and not (request.remark or request.is_refusal)


def _is_try_at_value(turn: Turn, place: Place, request: Request) -> bool:
    """Say whether a text is for the field's own parser, whose refusal says how to write a value."""
    if request.intents == ("correct",) and place.exchange.answered:
        return False
    if request.remark is Remark.THANKS:  # “nhiều lắm” and “tốt lắm” may well be meant as results
        return not re.search("ơn|thank|tks|cam on", turn.text.lower())
    if request.is_refusal or (request.remark and not place.is_at_sheet):
        return not re.match("thôi|thoi|khoan|để|đừng", turn.text.lower())
    item = Facts(turn).get_item(place.exchange.item) if place.is_at_item else None
    reading = item and not find_item_code(turn.text) and read_worded_answer(item, turn.text)
    is_asked = _is_addressed(turn)
    if not reading:
        is_clear = request.is_settled and (place.is_at_sheet or request.certainty >= CERTAIN)
        return not (is_clear or is_asked)
    is_aside = is_asked or request.remark is Remark.LATER or request.is_skip
    # “70 à” is proposed, and so is a number among an item's words, which also name screens.
    return (
        request.remark is Remark.NOTED
        or not request.is_settled
        or (request.is_answered and not is_aside)
        or ((reading.is_sure or not is_aside) and request.certainty < CERTAIN)
    )


def _reply_in_field(turn: Turn, place: Place, requests: list[Request], field: FieldKind) -> Reply:
    """Reply above the open question; leave it for a clear command if nothing is lost by that."""
    first = requests[0]
    # In Zalo an offer costs a further message each way, and a sentence is never a value.
    is_unwanted = turn.kept.get(GUESSED) == place.asks and field is FieldKind.VALUE
    may_leave = (turn.by_zalo or is_unwanted) and field is FieldKind.VALUE and not place.holds_input
    may_leave = may_leave or (first.intents == ("correct",) and place.is_at_sheet)
    if may_leave and (first.command or (first.is_sure and not first.is_answered)):
        return serve_requests(turn, requests)
    if field is FieldKind.VALUE:
        return reply_aside(turn, place, requests)
    sentence, buttons = compose_reply(turn, first)
    unsaved = turn.t("“%(text)s” was not saved.", text=to_plain_text(turn.text.strip()))
    return _offer_as_answer(turn, place, join_lines(sentence, unsaved), buttons)


def _offer_as_answer(
    turn: Turn, place: Place, sentence: Markup, buttons: list[Button], *, is_question: bool = False
) -> Screen:
    keep = button(
        turn.t("Use it as my answer"), "ask.keep", hash_typed_text(place.asks + turn.text)
    )
    screen = place.redraw()
    asked = {READ_BACK: True} if is_question else {}
    screen = replace(screen, kept={**screen.kept, TYPED: [place.asks, turn.text], **asked})
    return add_reply(screen, sentence, [*buttons, keep])


def hash_typed_text(text: str) -> str:
    """Return a short name that ties a confirming button to the text that was read back."""
    return f"{zlib.crc32(text.encode()):08x}"
