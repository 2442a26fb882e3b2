"""`python -m tests.bench decade`: what a turn and an idle second cost in the tenth year.

The demo's database is copied into itself by plain inserts: first its year once more as each of the
years before, which are over, then all of it beside itself, again and again. What was there at first
stays as it was, so the same people press the same buttons in the small database and in the large.
"""

# ruff: noqa: S608 - the names are those of our own tables

import shutil
import sqlite3
import time
from contextlib import closing
from datetime import date, datetime, timedelta
from functools import partial
from pathlib import Path
from statistics import median

from sqlalchemy import UniqueConstraint

from bot.database import Database
from bot.demo.free_exploration import BEGINS, prepare_demo
from bot.files.store import Store
from bot.jobs.dead_processes import find_jobs_with_work
from bot.key_places.ballot_key_store import KeyStore
from bot.playground.telegram.state import World
from bot.sending import cards
from bot.timing.clock import MovableClock
from bot.turns.outcome import TurnRefused
from handlers.routing_tables import on
from models.schema import METADATA
from tests.bench.stored import (
    expect_answers,
)
from tests.bench.turns import Desk

LASTS = frozenset(
    {"cluster", "unit", "unitname", "membership", "person", "account", "mandate", "officeterm"}
    | {"card", "device", "pin", "bell", "ring", "alarm", "acknowledgement"}
)
"""What a cluster has once, and not each year anew."""
ONCE = frozenset({"lease", "mark", "zalotoken"})
CHATS = frozenset({"chat_id", "user_id", "group_chat_id", "lane", "update_id", "letter_id"})
"""Numbers that point to somebody or something without a foreign key."""
OVER = {("period", "stage"): "'published'", ("motion", "state"): "'closed'"}
"""How things ended in the years before."""
CACHE = "cache_size=-1000000"
"""A gigabyte: indexes are filled in no order."""
SENT = {("letter", "state"): "'sent'"}


def grow(path, years, doublings):
    """Let a SQLite file hold so many years, and twice its clusters so many times."""
    small = shutil.copy(path, f"{path}-small")
    with closing(sqlite3.connect(path, isolation_level=None)) as database:
        for pragma in ("foreign_keys=OFF", "journal_mode=OFF", "synchronous=OFF", CACHE):
            database.execute(f"PRAGMA {pragma}")
        database.execute("ATTACH ? AS small", (small,))
        step = _above(database)
        for back in range(1, years):
            _copy(database, "small", step * back, f"-{back}", LASTS | ONCE, back)
        step = _above(database)
        for number in range(doublings):
            _copy(database, "main", step << number, f"+{number}", ONCE)
    Path(small).unlink()


def _above(database):
    """A number above every id."""
    tables = [table for table in METADATA.sorted_tables if "id" in table.columns]
    ids = " UNION ALL ".join(f"SELECT max(id) AS id FROM {table.name}" for table in tables)
    return database.execute(f"SELECT max(id) + 1 FROM ({ids})").fetchone()[0]


def _copy(database, source, shift, mark, but, back=0):
    """Every row once more, as another one: its ids moved on, its years put back."""
    database.execute("BEGIN")
    for table in METADATA.sorted_tables:
        if table.name not in but:
            names = ", ".join(f'"{column.name}"' for column in table.columns)
            values = ", ".join(_value(column, shift, mark, but, back) for column in table.columns)
            database.execute(
                f'INSERT INTO main."{table.name}" ({names}) '
                f'SELECT {values} FROM {source}."{table.name}"'
            )
    database.execute("COMMIT")


def _value(column, shift, mark, but, back):
    name, table = f'"{column.name}"', column.table
    if told := (SENT | (OVER if back else {})).get((table.name, column.name)):
        return told
    if back and column.name == "year":
        return f"{name} - {back}"
    if back and column.type.python_type in (date, datetime):
        return f"(substr({name}, 1, 4) - {back}) || substr({name}, 5)"
    if column.foreign_keys:
        (key,) = column.foreign_keys
        return name if key.column.table.name in but else f"{name} + {shift}"
    if column.name == "id" or column.name in CHATS:
        return f"{name} + {shift} * CASE WHEN {name} < 0 THEN -1 ELSE 1 END"
    return f"{name} || '{mark}'" if _is_alone(column) else name


def _is_alone(column):
    """Whether it is a text that nothing but itself tells from another row's."""
    unique = [
        constraint
        for constraint in column.table.constraints
        if isinstance(constraint, UniqueConstraint)
    ]
    alone = [constraint.columns.keys() for constraint in (*unique, column.table.primary_key)]
    return [column.name] in alone


HEAD, LEADER = 1_000_006, 1_000_010
"""Of the demo's first cluster: who has handed in, and who still answers."""
EACH = 2
"""Screens of one kind that are looked at."""


def run(folder, *, quick):
    """Make both databases, and print how much more the large one takes: processor time alone."""
    small, large = folder / "small.db", folder / "large.db"
    _play(small, folder)
    shutil.copy(small, large)
    grow(large, 10, 3 if quick else 8)
    print(f"{large.stat().st_size / 2**20:.0f} MiB beside {small.stat().st_size / 2**20:.0f}")
    times = 3 if quick else 9
    desks = [_desk(path, HEAD) for path in (small, large)]
    screens = [_compared(desks, data, times) for data in _screens(desks)]
    _tell(f"{len(screens)} screens of a head", screens)
    for name, work in (
        ("a look for work", find_jobs_with_work),
        ("what was left", partial(cards.claim_undelivered_cards, holder="bench")),
    ):
        _tell(name, [_alternating([partial(_timed, desk, work) for desk in desks], 20 * times)])
    desks = [_desk(path, LEADER) for path in (small, large)]
    _tell("an answer stored", [_alternating([partial(_stored, desk) for desk in desks], 5 * times)])


def _play(path, folder):
    database, world = Database(f"sqlite:///{path}", durable=False), World(MovableClock())
    try:
        database.upgrade()
        prepare_demo(database, Store(folder / "files"), KeyStore(folder / "keys"), world, BEGINS)
        database.do(lambda session: session.execute(METADATA.tables["mark"].delete()))
    finally:
        database.close()


def _desk(path, person):
    seconds = iter(range(10**9))
    desk = Desk(f"sqlite:///{path}", person, lambda: BEGINS + timedelta(seconds=next(seconds)))
    desk.take("/start")
    return desk


def _screens(desks):
    """What can be looked at from the first screen on, as long as there is something new."""
    waiting, seen, kinds = desks[0].payloads(""), set(), []
    while waiting:
        data = waiting.pop(0)
        kind = data.partition(":")[0]
        if data in seen or kind not in on.ROUTES or kinds.count(kind) == EACH:
            continue
        seen.add(data)
        try:
            desks[0].take(data)
        except TurnRefused, RuntimeError:  # not to be seen yet, or just what is there
            continue
        kinds.append(kind)
        yield data
        waiting += desks[0].payloads("")


def _compared(desks, data, times):
    return _alternating([partial(_taken, desk, data) for desk in desks], times)


def _alternating(ways, times):
    """Seconds of processor time by each way, in turn; the first round only warms."""
    rounds = [[way() for way in ways] for _ in range(times + 1)][1:]
    return [median(durations) for durations in zip(*rounds, strict=True)]


def _taken(desk, data):
    began = time.thread_time()
    desk.take(data)
    return time.thread_time() - began


def _timed(desk, work):
    began = time.thread_time()
    desk.database.do(partial(work, now=desk.clock()))
    return time.thread_time() - began


def _stored(desk):
    """An answer to the first item that changes it."""
    desk.take("sheet.item:22:1")
    desk.take(desk.payloads("sheet.set")[0])
    desk.take("sheet.item:22:1")
    with expect_answers(desk.database.engine.url, 1):
        return _taken(desk, desk.payloads("sheet.set")[1])


def _tell(name, timings):
    small, large = (sum(durations) for durations in zip(*timings, strict=True))
    worst = max(there / here for here, there in timings)
    print(f"{name}: {small * 1000:.1f} -> {large * 1000:.1f} ms, {large / small:.2f}; {worst:.2f}")
