"""A text that comes twice does not also answer the question that the first one has brought.

The reply notes the text that led to it. If the same text comes next, it is refused once: its
writer gets her receipt and the question again, and may then send it on purpose.

Neighbouring items of a sheet often have equal answers, which are echoed and checked before the
sheet is submitted; so have the questions of a write-up. There a text is a double only if its writer
cannot have seen the next question.
"""

import re
from datetime import datetime, timedelta

from bot.sending.screen_json import restore_buttons
from handlers.intents.conversation_keys import hash_typed_text
from handlers.intents.parsing.sentence_types import ControlWord, match_control_phrase
from handlers.intents.request import extract_meaningful_words
from handlers.toolkit.route import is_ballot_route
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.shared.messaging_tables import Card
from models.shared.refusals import SentTwice
from models.shared.stored_screen import is_encrypted

REPEATED_WITHIN = timedelta(seconds=90)
"""Somebody who sees no reply sends her text again within this time."""
READINGS = 3
"""A reply within so many reading times may have been on its way before the message was seen."""
_LABEL_COMPARED = 30
"""Characters of a label that remain when it is cut, whichever sign stands before it."""


def note_leading_text(turn: Turn, text: str, card: Card, reply: Screen) -> Screen:
    """Note a chat's text on its reply, if the text would mean something else there.

    `card` still holds the screen on which the text was written.
    """
    if turn.by_page or not turn.is_seated or _may_be_choice(card, reply):
        return reply

    opens_field = bool(reply.asks) and reply.asks != card.asks
    if reply.chat.unasked or opens_field or _changes_tick(card, reply):
        return reply.with_chat(led_by=_hash_text(text))
    return reply


def refuse_repeated_text(
    turn: Turn, text: str, card: Card, reading: timedelta, *, was_read: bool
) -> None:
    """Raise SentTwice if the same text has just led to the card's screen.

    `was_read`: the text was written in view of that screen. Without a `reading` time nothing counts
    as a slip, as with presses.
    """
    if is_next_answer(card, was_read=was_read):
        return

    is_recent = card.used_at is not None and turn.now - card.used_at < REPEATED_WITHIN
    if not (reading and is_recent and card.screen.get("led_by") == _hash_text(text)):
        return

    # Going back twice is usual, and stores nothing.
    if match_control_phrase(extract_meaningful_words(text)) is not ControlWord.BACK:
        raise SentTwice


def is_next_answer(card: Card, *, was_read: bool) -> bool:
    """Say whether a text is meant for a draft's next step, even if it equals the last answer."""
    return was_read and card.screen.get("follows_answer", False)


def could_be_read(card: Card, now: datetime, reading: timedelta) -> bool:
    """Say whether Telegram has shown a card's question for long enough to be answered."""
    is_sent = card.made >= card.fresh_from
    return is_sent and card.unasked_at is not None and now - card.unasked_at >= reading * READINGS


def _hash_text(text: str) -> str:
    return hash_typed_text(" ".join(text.casefold().split()))


def _may_be_choice(card: Card, reply: Screen) -> bool:
    """Say whether the text may tell of a vote, which even its hash would give away."""
    is_at_ballot = is_ballot_route(card.route) or is_ballot_route(reply.route)
    return is_at_ballot or is_encrypted(card.screen)


def _changes_tick(card: Card, reply: Screen) -> bool:
    """Say whether a button has only changed its sign, so that its label now undoes the choice."""
    before = dict(_split_label(button.label) for button in restore_buttons(card.screen))
    after = dict(_split_label(button.label) for button in reply.buttons)
    return any(before[words] != after[words] for words in before.keys() & after.keys())


def _split_label(label: str) -> tuple[str, str]:
    """Return the beginning of a label's words, and the sign that stands before them."""
    words = re.sub(r"^\W+", "", label)
    return words[:_LABEL_COMPARED], label.removesuffix(words)
