"""What a turn costs by itself: the dispatcher and the database, no HTTP."""

import cProfile
import pstats
import time
from collections import Counter
from contextlib import nullcontext
from datetime import timedelta
from functools import cache, partial
from random import Random
from statistics import median, quantiles

from telegram import Bot, User

from bot.database import Database
from bot.timing.clock import read_system_clock
from bot.turns import inbox
from bot.turns.dispatch import Dispatcher
from bot.turns.outcome import TurnRefused
from models.shared.messaging_tables import Card
from models.voting.ballot_sealing import NoKeys
from tests.bench.clusters import FIRST_PERSON
from tests.bench.programs import TOKEN
from tests.bench.stored import (
    expect_answers,
)

LANE = FIRST_PERSON
ITEMS = 42


class Desk:
    """One person's presses, taken turn by turn."""

    def __init__(self, url, person=LANE, clock=read_system_clock):
        self.database, self.person, self.clock = Database(url), person, clock
        self.dispatcher = Dispatcher(
            offline_bot(),
            Random(1),  # noqa: S311 - codes of nobody
            "bench",
            reading=timedelta(),  # a screen is pressed as soon as it is drawn
            keys=NoKeys(),
            page="",
            notifier_contacts={},
        )
        self._updates = time.time_ns() // 1000  # greater than those of an earlier desk

    def close(self):
        """Let go of the database."""
        self.database.close()

    def take(self, data):
        """Write a press down and take its turn; the seconds that the turn took."""
        self._updates += 1
        now = self.clock()
        raw = self._raw(data)
        self.database.do(lambda session: inbox.store_updates(session, [raw], now))
        began = time.perf_counter()
        try:
            effects = self.database.do(
                lambda session: self.dispatcher.handle_next_update(session, self.person, now)
            )
        except TurnRefused as end:
            refuse = partial(
                self.dispatcher.show_refusal, update_id=end.update_id, refusal=end.refusal
            )
            self.database.do(partial(refuse, now=now))
            raise
        took = time.perf_counter() - began
        if effects is None or effects.delivery is None:
            raise RuntimeError("the turn showed nothing")
        return took

    def _raw(self, data):
        user = {"id": self.person, "is_bot": False, "first_name": "Người"}
        chat = {"id": self.person, "type": "private", "first_name": "Người"}
        moment = int(time.time())
        if data == "/start":
            body = {
                "message": {
                    "message_id": 1,
                    "date": moment,
                    "chat": chat,
                    "from": user,
                    "text": data,
                }
            }
        else:
            message = {"message_id": 2, "date": moment, "chat": chat, "text": "…"}
            body = {
                "callback_query": {
                    "id": str(self._updates),
                    "from": user,
                    "data": data,
                    "message": message,
                    "chat_instance": "1",
                }
            }
        return {"update_id": self._updates} | body

    def payloads(self, prefix):
        """Payloads on the card as it is drawn now."""
        screen = self.database.do(lambda session: session.get_one(Card, self.person).screen)
        payloads = [button.get("to", "") for row in screen["rows"] for button in row]
        return [data for data in payloads if data.startswith(prefix)]

    def settle(self):
        """The card stands as message 2."""

        def work(session):
            card = session.get_one(Card, self.person)
            card.message_id, card.shown = 2, card.wanted

        self.database.do(work)


@cache
def offline_bot():
    """A bot that knows its name without asking Telegram."""
    bot = Bot(TOKEN)
    bot._bot_user = User(424242, "bench", is_bot=True, username="bench_bot")
    return bot


def measure(url, times):
    """Milliseconds: median and p99 of a turn that stores an answer, and of one that only shows."""
    desk = Desk(url)
    try:
        _open(desk)
        with expect_answers(url, times):
            storing = [desk.take(_answer(desk, n)) for n in range(times)]
        showing = [desk.take(_other_item(n)) for n in range(times)]
    finally:
        desk.close()
    return [
        (median(durations) * 1000, quantiles(durations, n=100)[98] * 1000)
        for durations in (storing, showing)
    ]


def _open(desk):
    desk.take("/start")
    desk.settle()
    for number in range(1, ITEMS + 1):  # a full sheet: the dearest one to add up
        desk.take(f"sheet.item:1:{number}")
        for data in desk.payloads("sheet.set")[:1]:
            desk.take(data)
    for number in range(20):  # warm: statements compiled, tables read
        desk.take(_answer(desk, number))


def _other_item(number):
    return f"sheet.item:1:{number % ITEMS + 1}"


def _answer(desk, number):
    """An answer to item 1 that changes it; the card is on that item afterwards."""
    desk.take(_other_item(0))
    return desk.payloads("sheet.set")[number % 4]


PARTS = {
    "sqlite3": "SQLite",
    "psycopg": "psycopg",
    "sqlalchemy": "SQLAlchemy",
    "sqlmodel": "SQLAlchemy",
    "pydantic": "SQLAlchemy",
    "/models/": "models",
    "/handlers/": "handlers",
    "/bot/": "bot",
}
"""Whose time a function's is, by what its place or name has in it; all else is Python's own."""
KINDS = {
    "the first screen": lambda _desk, _number: "/start",
    "an item shown": lambda _desk, number: _other_item(number),
    "an answer stored": _answer,
}


def profile(url, times):
    """Where the time of each kind of turn goes, as a table."""
    parts = [*dict.fromkeys(PARTS.values()), "Python"]
    lines = [["turn", "ms", *parts], ["---"] * (len(parts) + 2)]
    desk = Desk(url)
    try:
        _open(desk)
        for kind, press in KINDS.items():
            with expect_answers(url, times) if press is _answer else nullcontext():
                plain = [_taken(desk, press(desk, number)) for number in range(times)]
            shares = _shares(desk, press, times)
            whole = sum(shares.values())
            told = [f"{shares[part] / whole:.0%}" for part in parts]
            lines.append([kind, f"{median(plain) * 1000:.1f}", *told])
    finally:
        desk.close()
    return "\n".join(f"| {' | '.join(line)} |" for line in lines)


def _taken(desk, data):
    """Seconds of processor time of a press and its turn."""
    began = time.thread_time()
    desk.take(data)
    return time.thread_time() - began


def _shares(desk, press, times):
    profiler = cProfile.Profile()
    for number in range(times):
        data = press(desk, number)
        profiler.enable()
        desk.take(data)
        profiler.disable()
    seconds_by_part = Counter()
    for (place, _line, name), (_, _, own, _, _) in pstats.Stats(profiler).stats.items():
        whose = next((part for sign, part in PARTS.items() if sign in place + name), "Python")
        seconds_by_part[whose] += own
    return seconds_by_part
