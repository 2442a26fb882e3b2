"""The heaviest home screens, which are the demo's, stay cheap. These limits only go down."""

import sqlite3
from contextlib import closing

import pytest
from sqlalchemy import event

from tests.bench.checkout_worker import migrate, play_demo, press_home
from tests.bench.turns import Desk

LIMITS = {
    "head during scoring": 17,
    "member during scoring": 14,
    "head during a vote": 24,
    "member during a vote": 19,
}


@pytest.fixture(scope="module")
def demo(tmp_path_factory):
    """The demo's database, its time, and the readers' chats."""
    folder = tmp_path_factory.mktemp("demo")
    url = f"sqlite:///{folder / 'demo.db'}"
    migrate(url)
    return url, *play_demo(url, folder)


@pytest.mark.parametrize(("reader", "limit"), LIMITS.items())
def test_home_stays_within_its_statements(demo, reader, limit):
    url, now, chats = demo

    [(_, statements)] = press_home(url, chats[reader], now, 1)

    assert 0 < statements <= limit


@pytest.mark.parametrize("reader", LIMITS)
def test_sqlite_compiles_no_statement_of_home_again(demo, reader):
    """It does at every run where a parameter decides whether a partial index applies."""
    url, now, chats = demo
    compiled = []

    def note_table(action, table, *_):  # SQLite asks for permission only while it compiles
        if action == sqlite3.SQLITE_READ:
            compiled.append(table)
        return sqlite3.SQLITE_OK

    with closing(Desk(url, chats[reader], lambda: now)) as desk:
        event.listen(
            desk.database.engine, "connect", lambda driver, _: driver.set_authorizer(note_table)
        )
        desk.take("/start")
        for _ in range(2):
            desk.take("home.show")
        assert "period" in compiled
        compiled.clear()

        desk.take("home.show")

    assert set(compiled) == set()
