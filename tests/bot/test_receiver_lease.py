"""Of several processes on PostgreSQL, one polls a channel, and another takes over."""

import asyncio
from contextlib import AsyncExitStack, asynccontextmanager, closing
from dataclasses import replace
from types import SimpleNamespace
from uuid import uuid4

import httpx
import pytest
from sqlalchemy import update
from sqlalchemy.exc import OperationalError

from bot.database import Database
from bot.jobs.dead_processes import ProcessLiveness
from bot.jobs.receiver_lease import UNRIVALLED, ReceiverLease
from bot.playground.server import serve
from bot.playground.telegram.state import DEFAULT_TOKEN, World
from bot.playground.telegram.user_actions import send_user_text
from bot.playground.zalo.bot_platform import BotPlatform
from bot.telegram.channel import make_bot
from bot.telegram.interface import Callbacks
from bot.telegram.service import Connection
from bot.timing.clock import read_system_clock
from bot.zalo.incoming import Doorway
from bot.zalo.service import receive_zalo_messages
from bot.zalo.zalo_bot import ZaloBot
from models.people.tables import AddressKind
from models.shared.messaging_tables import Lease
from tests.zalo.platforms import TOKEN
from tests.zalo.zalo_bot_helpers import sees

pytestmark = pytest.mark.race
ROUND = 0.02


async def report_nowhere(*_args):
    pass


@pytest.fixture
def database(postgresql_url, monkeypatch):
    monkeypatch.setattr("bot.jobs.receiver_lease.RENEW_SECONDS", ROUND)
    with closing(Database(postgresql_url)) as shared:
        yield shared


@asynccontextmanager
async def run_until_left(work):
    task = asyncio.create_task(work)
    try:
        yield
    finally:
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)


def release_dead_holders(database, survivor):
    database.do(ProcessLiveness(database.engine, survivor.holder).release_dead_holders)


@asynccontextmanager
async def poll_telegram(url, lease, taken, answers):
    async def accept(raws):
        taken.extend(raw["message"]["text"] for raw in raws)

    callbacks = Callbacks(
        accept,
        lambda: answers.append(1),
        None,
        lambda _: None,
        on_token=lambda _valid: None,
        on_receiving=report_nowhere,
        clock=read_system_clock,
        lease=UNRIVALLED,
    )
    connection = Connection(make_bot(DEFAULT_TOKEN, url))
    listening = connection.listen(replace(callbacks, lease=lease), asyncio.Event(), None)
    async with run_until_left(listening):
        yield
    await connection.close()


async def test_one_process_polls_telegram_until_it_dies(database, caplog):
    world, by_first, by_second, answers = World(read_system_clock), [], [], []
    person = world.get_person(world.add_person("An"))
    first, second = (ReceiverLease(database, "telegram", uuid4().hex) for _ in range(2))

    async def write(text):
        send_user_text(world, person, world.get_chat(person), text)
        await sees(lambda: not world.updates.pending)

    async with serve(world) as url, AsyncExitStack() as survivor:
        async with poll_telegram(url, first, by_first, []):
            await write("one")
            await survivor.enter_async_context(poll_telegram(url, second, by_second, answers))
            await sees(lambda: len(answers) > 2)  # it knows all the same that Telegram answers
            await write("two")
        release_dead_holders(database, second)
        await write("three")

    assert (by_first, by_second) == (["one", "two"], ["three"])
    assert [record.message for record in caplog.records if record.levelname == "ERROR"] == []


async def test_one_process_polls_zalo_until_it_dies(database, monkeypatch):
    monkeypatch.setattr("bot.zalo.polls.POLL_SECONDS", (30,))
    zalo, door = BotPlatform(read_system_clock, TOKEN), Doorway(database, read_system_clock, "")
    first, second = (ReceiverLease(database, "zalo-bot", uuid4().hex) for _ in range(2))

    @asynccontextmanager
    async def receive(lease):
        bot = ZaloBot(TOKEN, "http://zalo", httpx.ASGITransport(zalo.app))
        async with receive_zalo_messages({AddressKind.ZALO_BOT: bot}, door, "", lease):
            await sees(lambda: bot.contact)  # every process writes invitations with its link
            yield
        await bot.stop()

    async with AsyncExitStack() as survivor:
        async with receive(first):
            await survivor.enter_async_context(receive(second))
            await asyncio.sleep(10 * ROUND)

            assert (zalo.polls, zalo.open_polls) == (1, 1)

        release_dead_holders(database, second)
        zalo.write("a", "chào")
        await sees(lambda: len(zalo.arrivals.list_messages("a")) == 2)


async def test_the_holder_goes_on_without_its_database_and_yields_to_a_successor(database):
    events, failures, stop = [], [], asyncio.Event()

    async def run(work):
        if failures:
            raise failures.pop()
        return await database.run(work)

    async def receive():
        events.append("receives")
        try:
            await stop.wait()
        finally:
            events.append("ends")

    async def stand_by():
        events.append("stands by")
        stop.set()

    lease = ReceiverLease(SimpleNamespace(is_sqlite=False, run=run), "telegram", "one")
    running = asyncio.create_task(lease.run(receive, stand_by, stop))
    await sees(lambda: events)
    failures += [OperationalError("", None, OSError())] * 3
    await sees(lambda: not failures)

    assert events == ["receives"]

    database.do(lambda session: session.execute(update(Lease).values(owner="two")))
    await running

    assert events == ["receives", "ends", "stands by"]
