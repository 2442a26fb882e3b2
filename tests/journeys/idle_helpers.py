"""Tries each key of a screen after a harmless message, and compares with a run without it."""

import re
from collections import Counter
from random import Random
from typing import NamedTuple

from handlers.intents.fields.unconfirmed_text import get_kind
from handlers.toolkit.field_kinds import OwnValue
from models.people.tables import Person
from models.shared.messaging_tables import Card
from tests.journeys.people_helpers import READING, Press
from tests.journeys.slip_helpers import count_changes, read_facts

IDLE_TEXTS = {
    "thanks": "cảm ơn",
    "remark": "để tôi xem lại đã",
    "question": "khi nào hết hạn nộp?",
    "gibberish": "lorem xyzt qwrp zzkk",
    "letter": "Y",
}
TAKEN_AS_TEXT = "read back as the text that was asked for"
"""Where any text is an answer, such as a venue or a reason, gibberish is no idle message."""
SIGNER_FIELD = "chair.signer"
"""It saves a plain name at once, and reads any other words back."""
DOUBTED_VOTE = "marked her vote as doubted"
"""The one intended effect: the head can see that a voter may have wanted to change her vote."""


class Outcome(NamedTuple):
    facts: set
    screen: str


class IdleTrials:
    """Stands before each message of a journey, and leaves the program as it found it.

    A pair is a screen and an idle text. It breaks if any key of the screen, or the journey's next
    message, then stores other rows or leads to another screen.
    """

    def __init__(self, installation, share, seed):
        self.installation = installation
        self.stage = installation.stage
        self.share = share
        self.rng = Random(seed)  # noqa: S311 - the same sample each time
        self.tried = Counter()
        self.intended = Counter()
        self.faults = []

    async def try_pairs(self, message):
        person = message.person
        names = [name for name in IDLE_TEXTS if self.rng.random() < self.share]
        if not self.stage.rows(Person, name=person.name):  # she is still joining
            return
        if not names:
            return

        screen = person.screen
        keys = [*{str(key): key for key in (*person.list_keys(), message)}.values()]
        restore = self.installation.take_snapshot()
        expected = []
        for key in keys:
            self.stage.clock.advance(READING)
            expected.append(await self._send(key))
            restore()
        for name in names:
            self.tried[name] += 1
            fault = await self._try_pair(person, IDLE_TEXTS[name], keys, expected)
            restore()
            if fault in (DOUBTED_VOTE, TAKEN_AS_TEXT):
                self.intended[fault] += 1
            elif fault:
                self.faults.append(f"{name} below {screen!r}: {fault}")
                print("FAULT", self.faults[-1], flush=True)

    def _asks_for_text(self, person):
        [row] = self.stage.rows(Person, name=person.name)
        [card] = (x for x in self.stage.rows(Card, person_id=row.id) if x.route)
        takes_words = card.asks and not isinstance(get_kind(card.asks), OwnValue)
        return takes_words or card.asks.startswith(SIGNER_FIELD) or _asks_in_words(person.screen)

    async def _try_pair(self, person, text, keys, expected):
        before = read_facts(self.stage)
        is_meaningless = text in (IDLE_TEXTS["gibberish"], IDLE_TEXTS["letter"])
        may_be_answer = is_meaningless and self._asks_for_text(person)
        chance = self.stage.rng.getstate()
        idle = await self._send(person.write(text))
        self.stage.rng.setstate(chance)
        is_read_back = re.search(rf"\b{text}\b", idle.screen) and "⚠️" not in idle.screen[:2]
        if may_be_answer and is_read_back:
            return TAKEN_AS_TEXT
        if idle.facts != before:
            is_doubt = {*count_changes(before, idle.facts)} == {"openvote"}
            return DOUBTED_VOTE if is_doubt else f"stored {idle.facts - before}"

        restore = self.installation.take_snapshot()
        for key, clean in zip(keys, expected, strict=True):
            if fault := await self._try_key(key, before, clean):
                return f"after {idle.screen!r}, {key} {fault}"
            restore()
        return ""

    async def _try_key(self, key, before, clean):
        if isinstance(key, Press) and key.caption in key.person.phone.buttons:
            key = key.find_again()  # she presses the lowest button that has this caption
        outcome = await self._send(key)
        is_read_back_again = key.is_verb and outcome != clean and outcome.facts == before
        if is_read_back_again:
            # A verb acts only directly below its read-back, which it has now brought again.
            if not (key := key.find_again()):
                return f"is not asked for again in {outcome.screen!r}"
            outcome = await self._send(key)

        is_same = outcome.facts == clean.facts
        is_secret = "phiếu kín" in f"{key} {outcome.screen}"
        if is_read_back_again or is_secret:  # later times, or a random seal
            is_same = count_changes(before, outcome.facts) == count_changes(before, clean.facts)
        if not is_same:
            return f"stores other rows, and gets {outcome.screen!r}"
        if outcome.screen != clean.screen:
            return f"gets {outcome.screen!r} instead of {clean.screen!r}"
        return ""

    async def _send(self, message):
        self.stage.clock.advance(READING)
        await message.deliver()
        return Outcome(read_facts(self.stage), drop_counters(message.person.screen))


def _asks_in_words(screen):
    """Say whether a screen without a field asks for a text: a vote's matter, or an answer."""
    return "Biểu quyết việc gì?" in screen or "có ý kiến về điểm của mình" in screen


def drop_counters(screen):
    """Leave out what one more message may move on: the minute, a hash, and a verb's repeat."""
    screen = re.sub(r"\b\d\d:\d\d\b|\b[0-9a-f]{16}\b", "…", screen)
    return re.sub(r"\b(CHỐT|GỬI|MỞ|NHẮC) \d+", r"\1", screen)
