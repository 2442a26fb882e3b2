"""Each long-running task outlives an error that nobody expects, and logs it without its text."""

import asyncio
import os
from datetime import timedelta
from types import SimpleNamespace
from unittest.mock import AsyncMock

import httpx
import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer
from starlette.responses import PlainTextResponse

from bot.admin import settings_reload
from bot.config import Config
from bot.jobs.webhook_watch import FAILURES, WebhookWatch
from bot.network.web_server import EmbeddedServer, bind_socket, serve_on_socket
from bot.page.long_polling import Changes
from bot.playground.zalo.bot_platform import BotPlatform
from bot.sending.write_batch import BatchWriter
from bot.serving.serve import make_callbacks
from bot.system.supervisor import supervise
from bot.telegram import service as telegram
from bot.telegram.interface import WebhookEndpoint
from bot.telegram.receiver import Poller
from bot.timing.clock import read_system_clock
from bot.timing.scheduler import Scheduler, repeat_every
from bot.turns.inbox import Lanes
from bot.zalo.ordered_worker import work_in_order
from bot.zalo.service import receive_zalo_messages
from bot.zalo.zalo_bot import ZaloBot
from models.people.tables import AddressKind
from tests.bot.tls_helpers import trust_office
from tests.zalo.simulated_time_helpers import SlowDoorway
from tests.zalo.zalo_bot_helpers import sees


class SurpriseError(Exception):
    pass


@pytest.fixture(autouse=True)
def short_pauses(monkeypatch):
    monkeypatch.setattr("bot.system.supervisor.RESTART_SECONDS", 0.001)
    monkeypatch.setattr("bot.timing.scheduler.WATCH_EVERY_SECONDS", 0.001)


@pytest.fixture
def fail_once(monkeypatch):
    """Return a function that makes a method's first call fail, and returns the list of calls."""

    def patch(owner, name):
        original = getattr(owner, name)
        calls = []

        def call(*args, **options):
            calls.append(args)
            if len(calls) == 1:
                raise SurpriseError("private words")
            return original(*args, **options)

        monkeypatch.setattr(owner, name, call)
        return calls

    return patch


def make_flaky_work():
    return AsyncMock(side_effect=[SurpriseError("private words"), True])


def list_logged_tasks(caplog):
    assert "private words" not in caplog.text
    return [record.args[0] for record in caplog.records if "SurpriseError" in record.getMessage()]


async def test_work_is_repeated_until_it_returns(caplog):
    work = AsyncMock(side_effect=[SurpriseError(), asyncio.CancelledError(), None])

    await supervise("work", work)

    assert work.await_count == 3
    assert caplog.text.count("where=work") == 2


async def test_a_stop_or_a_fatal_error_ends_the_task():
    work = AsyncMock(side_effect=SurpriseError)
    stop = asyncio.Event()
    stop.set()

    await supervise("work", work, stop)
    with pytest.raises(SurpriseError):
        await supervise("work", work, fatal=(SurpriseError,))

    assert work.await_count == 2


async def test_a_cancelled_task_ends_even_if_its_clean_up_fails(caplog):
    async def work():
        try:
            await asyncio.Future()
        finally:
            raise SurpriseError

    task = supervise("work", work)
    await asyncio.sleep(0)
    task.cancel()
    await asyncio.wait([task])

    assert task.cancelled()
    assert list_logged_tasks(caplog) == ["work"]


@pytest.mark.parametrize("step", ["listen", "fetch_update", "_read_messages"])
async def test_zalo_is_polled_again(fail_once, caplog, step):
    platform = BotPlatform(read_system_clock, "1")
    bot = ZaloBot("1", "http://zalo", httpx.ASGITransport(platform.app))
    door = SlowDoorway(0)
    fail_once(bot, step)

    async with receive_zalo_messages({AddressKind.ZALO_BOT: bot}, door):
        platform.write("lan", "chào")
        platform.write("lan", "P1")
        await sees(lambda: "P1" in door.stored)

    assert list_logged_tasks(caplog) == ["zalo-bot"]


@pytest.mark.parametrize("is_in_body", [False, True])
@pytest.mark.parametrize(
    "damage",
    [b"\x17\x03\x03\x00\x20" + bytes(32), b"\x15\x03\x03\x00\x02\x02\x28", b"HTTP/1.1 403 No"],
    ids=["damaged record", "alert", "plain text"],
)
async def test_zalo_is_polled_again_after_tls_breaks(
    tmp_path, monkeypatch, caplog, damage, is_in_body
):
    vote = BotPlatform(read_system_clock, "1").compose("lan", "P1")
    polls = []

    async def answer(request):
        await request.read()
        if not request.path.endswith("getUpdates"):
            return web.json_response({"ok": True, "result": {"id": "1"}})
        polls.append(request)
        if len(polls) > 1:
            return web.json_response({"ok": True, "result": vote})

        response = web.StreamResponse()
        if is_in_body:
            await response.prepare(request)
            await response.write(b'{"ok": tr')
        os.write(request.transport.get_extra_info("socket").fileno(), damage)
        return response

    server = RawTestServer(answer)
    await server.start_server(ssl=trust_office(tmp_path, monkeypatch))
    bot = ZaloBot("1", f"https://127.0.0.1:{server.port}")
    door = SlowDoorway(0)
    async with server, receive_zalo_messages({AddressKind.ZALO_BOT: bot}, door):
        await sees(lambda: door.stored)
    await bot.stop()

    [error] = bot.calls.errors
    assert str(error).startswith("getUpdates: TLS: ")
    assert "where=zalo-bot" in caplog.text
    assert door.stored == ["P1"]


async def test_an_official_account_listens_again(caplog):
    account = SimpleNamespace(listen=make_flaky_work())

    async with receive_zalo_messages({AddressKind.ZALO_OA: account}, SlowDoorway(0)):
        await sees(lambda: account.listen.await_count == 2)

    assert list_logged_tasks(caplog) == ["zalo-oa"]


async def test_zalos_worker_takes_the_job_after_a_cancelled_one():
    job = AsyncMock(side_effect=[asyncio.CancelledError(), None])

    async with work_in_order() as submit:
        submit(job)
        submit(job)

    assert job.await_count == 2


async def test_polling_in_place_of_a_webhook_begins_again(caplog):
    refuse = AsyncMock(return_value="refused")
    source = SimpleNamespace(register=refuse, check=refuse, poll=make_flaky_work())
    watch = WebhookWatch("Zalo", source, read_system_clock, AsyncMock())

    for _ in range(FAILURES):
        await watch.look()
    await sees(lambda: source.poll.await_count == 2)

    assert list_logged_tasks(caplog) == ["Zalo polling"]


@pytest.mark.parametrize(
    ("owner", "step", "name"),
    [
        (telegram, "set_commands", "telegram"),
        (Poller, "run", "polling"),
        (WebhookWatch, "run", "telegram"),
    ],
)
async def test_telegram_is_heard_again(stage, fail_once, monkeypatch, caplog, owner, step, name):
    monkeypatch.setattr(WebhookWatch, "look", AsyncMock())
    calls = fail_once(owner, step)
    hook = None
    if owner is WebhookWatch:
        hook = WebhookEndpoint("https://127.0.0.1", bind_socket("127.0.0.1:0"))
    stop = asyncio.Event()

    async with asyncio.TaskGroup() as tasks:
        tasks.create_task(
            telegram.Connection(stage.bot).listen(make_callbacks(stage.app), stop, hook)
        )
        await sees(lambda: len(calls) == 2)
        stop.set()

    assert list_logged_tasks(caplog) == [name]


@pytest.mark.parametrize("step", ["startup", "on_tick"])
async def test_the_web_server_answers_again(fail_once, caplog, step):
    calls = fail_once(EmbeddedServer, step)
    listener = bind_socket("127.0.0.1:0")

    async with (
        serve_on_socket(PlainTextResponse("live"), listener),
        httpx.AsyncClient(trust_env=False) as client,
    ):
        await sees(lambda: len(calls) > 1)
        answer = await client.get(f"http://127.0.0.1:{listener.getsockname()[1]}")

    assert answer.text == "live"
    assert list_logged_tasks(caplog) == ["web server"]


async def test_a_waiting_page_still_hears_of_its_change(stage, fail_once, monkeypatch, caplog):
    monkeypatch.setattr("bot.page.long_polling.SWEEP_SECONDS", 0)
    changes = Changes(stage.database, clock=read_system_clock)
    fail_once(changes, "_look")
    request = SimpleNamespace(headers={}, receive=asyncio.Future)

    assert await changes.wait(["sheet:1"], -1, request)
    assert list_logged_tasks(caplog) == ["long polling"]


async def test_the_schedulers_watchdog_looks_again(fail_once, caplog):
    scheduler = Scheduler()
    calls = fail_once(scheduler, "_correct_run_times")

    scheduler.start()
    await sees(lambda: len(calls) > 1)
    await scheduler.stop()

    assert list_logged_tasks(caplog) == ["watchdog"]


async def test_the_settings_watcher_still_passes_a_stop_on(tmp_path, fail_once, caplog):
    calls = fail_once(settings_reload, "sleep_unless_stopped")
    ending = asyncio.Event()

    async def serve(_config, stop, _bind):
        await sees(lambda: calls)
        ending.set()
        await stop.wait()

    await settings_reload.serve_with_stored_settings(Config(keys_dir=tmp_path), serve, ending)

    assert list_logged_tasks(caplog) == ["settings"]


async def test_a_lane_and_a_batch_try_their_item_again(caplog):
    serve = make_flaky_work()
    write = make_flaky_work()
    lanes = Lanes(serve, AsyncMock())
    batch = BatchWriter(write)

    lanes.schedule_update(7)
    await lanes.wait_until_idle()
    batch.add("result")
    await batch.flush()

    assert (serve.await_count, write.await_count) == (2, 2)
    assert list_logged_tasks(caplog) == ["lane", "batch"]


async def test_the_sender_of_letters_runs_again(stage, fail_once, caplog):
    member = await stage.joins("Cục Hải quan")
    known = len(member.texts)
    fail_once(stage.app.letter_sender, "_claim_batch")
    stage.open_period()
    scheduler = Scheduler()
    scheduler.add_job(
        "letters", stage.app.letter_sender.send_due, repeat_every(timedelta(milliseconds=10))
    )

    scheduler.start()
    await sees(lambda: len(member.texts) > known)
    await scheduler.stop()

    assert list_logged_tasks(caplog) == ["letters"]


async def test_the_relay_listens_again(postgresql_stage, fail_once, caplog):
    relay = postgresql_stage.database.relay
    heard = []
    relay.subscribe(heard.append)
    fail_once(relay, "_exchange")

    relay.start()
    await sees(lambda: None in heard)

    assert list_logged_tasks(caplog) == ["relay"]
