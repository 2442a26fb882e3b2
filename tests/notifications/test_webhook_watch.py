"""A webhook is watched all the time, gives way to polling on repeated failure, and comes back."""

import asyncio
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import timedelta
from functools import partial

import httpx
import pytest

from bot.network.web_server import bind_socket
from bot.playground.server import serve
from bot.playground.telegram.state import DEFAULT_TOKEN, World
from bot.playground.telegram.update_queue import LIFETIMES
from bot.playground.telegram.user_actions import send_user_text
from bot.playground.zalo.bot_platform import WEBHOOK_OK, BotPlatform
from bot.serving.serve import make_callbacks
from bot.telegram.channel import make_bot
from bot.telegram.interface import WebhookEndpoint
from bot.telegram.service import Connection
from bot.zalo.incoming import Doorway
from bot.zalo.quota import record_accepted
from bot.zalo.service import receive_zalo_messages
from bot.zalo.zalo_bot import ZaloBot
from models.people.tables import AddressKind, NotificationAddress
from models.shared.channel_status import load_proof
from tests.admin.clerk import Clerk, served
from tests.notifications.mail_helpers import PAGE
from tests.zalo.platforms import TOKEN
from tests.zalo.zalo_bot_helpers import sees

TLS = "webhook.err.tls"


class Rounds:
    """Stands in for the watch's pause: it looks once each time that the test moves the clock."""

    def __init__(self, stage):
        self.stage, self.waits, self.go = stage, asyncio.Queue(), asyncio.Queue()

    async def pause(self, _stop, seconds):
        self.waits.put_nowait(seconds)
        await self.go.get()

    async def finish(self):
        self.seconds = await asyncio.wait_for(self.waits.get(), 60)

    async def later(self, **time):
        """Let so much time pass; by default, as much as the watch has asked for."""
        self.stage.clock.advance(timedelta(**time or {"seconds": self.seconds}))
        self.go.put_nowait(None)
        await self.finish()

    def read(self, channel="zalo-bot"):
        proof = self.stage.do(lambda session: load_proof(session, channel))
        return proof.receiving, proof.webhook_fault


@pytest.fixture
def rounds(stage, monkeypatch):
    rounds = Rounds(stage)
    monkeypatch.setattr("bot.jobs.webhook_watch.sleep_unless_stopped", rounds.pause)
    return rounds


# -- Zalo -----------------------------------------------------------------------------------------


@pytest.fixture
def zalo(stage):
    return BotPlatform(stage.clock, TOKEN, idle=0.01)


@asynccontextmanager
async def watched(stage, platform, rounds):
    bot = ZaloBot(TOKEN, "http://zalo", httpx.ASGITransport(platform.app))
    door = Doorway(stage.database, stage.clock, PAGE)
    platform.deliver = lambda body, headers: bot.receive(body, httpx.Headers(headers), door)
    async with receive_zalo_messages({AddressKind.ZALO_BOT: bot}, door, f"{PAGE}/zalo/bot"):
        await rounds.finish()
        yield door
    await bot.stop()


async def is_answered_by_webhook(platform):
    await platform.post(platform.compose("a", "chào"))
    return not platform.arrivals[-1].mine


async def test_zalos_webhook_dies_in_the_second_week_and_comes_back(stage, zalo, rounds, tmp_path):
    async with (
        watched(stage, zalo, rounds),
        served(stage, tmp_path, zalo_bot_token=TOKEN) as url,
    ):
        for _ in range(9):
            zalo.webhook_tests = 10
            for _ in range(4):
                await rounds.later(hours=6)
            assert await is_answered_by_webhook(zalo)
        await rounds.later()
        zalo.webhook_outcome = TLS
        await rounds.later(hours=6)

        assert (rounds.read(), zalo.polls) == (("webhook", ""), 0)

        await rounds.later()
        zalo.write("b", "chào")
        await sees(lambda: len(zalo.arrivals.list_messages("b")) == 2)
        admin = await Clerk(stage, url).sign_in()
        await admin.open("/cai-dat/zalo-bot")

        assert rounds.read() == ("polling", TLS)
        assert f"webhook gặp lỗi ({TLS})" in admin.words

        await rounds.later(minutes=15)  # tried in vain, so the next try waits twice as long
        zalo.webhook_outcome = WEBHOOK_OK
        await rounds.later(minutes=29)

        assert rounds.read() == ("polling", TLS)

        await rounds.later(minutes=1)
        await admin.open("/cai-dat/zalo-bot")

        assert await is_answered_by_webhook(zalo)
        assert "qua webhook từ" in admin.words


async def test_single_failures_at_the_start_and_later_keep_the_webhook(stage, zalo, rounds):
    zalo.webhook_outcome = TLS  # the proxy is not up yet
    async with watched(stage, zalo, rounds):
        for outcome, time in ((WEBHOOK_OK, {}), (TLS, {"hours": 6}), (WEBHOOK_OK, {})):
            zalo.webhook_outcome = outcome
            await rounds.later(**time)

        assert (zalo.webhook_tests, zalo.polls) == (7, 0)
        assert await is_answered_by_webhook(zalo)


@pytest.mark.parametrize("reason", ["an unused code", "a reminder"])
async def test_a_reason_for_doubt_costs_one_test_and_not_the_webhook(stage, zalo, rounds, reason):
    async with watched(stage, zalo, rounds):
        await rounds.later(hours=1)

        assert zalo.webhook_tests == 10

        stage.clock.advance(timedelta(seconds=1))
        if reason == "a reminder":
            stage.do(partial(record_accepted, kind=AddressKind.ZALO_BOT, now=stage.clock()))
        else:
            bell = NotificationAddress(
                person_id=1, kind=AddressKind.ZALO_BOT, code_until=stage.clock()
            )
            stage.do(lambda session: session.add(bell))
        for _ in range(3):
            await rounds.later()

        assert (zalo.webhook_tests, zalo.polls) == (9, 0)


async def test_a_deleted_webhook_is_set_again_and_a_dead_one_found_without_tests(
    stage, zalo, rounds
):
    async with watched(stage, zalo, rounds):
        zalo.webhook = ""
        await rounds.later(hours=6)

        assert zalo.webhook == f"{PAGE}/zalo/bot"

        zalo.webhook_tests, zalo.webhook_outcome = 0, TLS
        await rounds.later(hours=6)
        await rounds.later()

        assert rounds.read() == ("polling", TLS)


async def test_a_refused_address_is_tried_again_also_after_a_step_back(stage, zalo, rounds):
    zalo.reaches_webhooks = False
    async with watched(stage, zalo, rounds):
        await rounds.later()

        assert rounds.read() == ("polling", "Zalo refuses the address")

        zalo.reaches_webhooks = True
        await rounds.later(days=-30)

        assert await is_answered_by_webhook(zalo)


async def test_zalos_own_outage_at_the_start_is_outlasted(stage, zalo, rounds, monkeypatch):
    monkeypatch.setattr("bot.zalo.zalo_bot.FIRST_PAUSE", 0.0)
    zalo.failures = 5
    async with watched(stage, zalo, rounds):
        assert zalo.webhook == ""

        await rounds.later()

        assert await is_answered_by_webhook(zalo)


# -- Telegram -------------------------------------------------------------------------------------


class Telegram:
    """A bot with a webhook at the imitated Telegram, and somebody who writes to it."""

    def __init__(self, stage):
        self.world, self.taken = World(stage.clock), []
        self.person = self.world.get_person(self.world.add_person("An"))
        self.delivery = self.world.updates.delivery
        self.delivery.first_retry = 0.01

    async def accept(self, raws):
        self.taken += [raw["message"]["text"] for raw in raws]

    async def write(self, text):
        """Return once Telegram has delivered the text, or failed to."""
        webhook, now = self.delivery.webhook, int(self.world.clock().timestamp())
        send_user_text(self.world, self.person, self.world.get_chat(self.person), text)
        if self.delivery.outage:
            await sees(lambda: webhook.last_error_date == now)
        else:
            await sees(lambda: not self.world.updates.pending)


@pytest.fixture
async def telegram(stage, rounds, monkeypatch):
    monkeypatch.setattr("bot.playground.telegram.update_queue.MOVE_SECONDS", 0.0)
    telegram, stop, listener = Telegram(stage), asyncio.Event(), bind_socket("127.0.0.1:0")
    callbacks = replace(make_callbacks(stage.app), accept=telegram.accept)
    hook = WebhookEndpoint(f"http://127.0.0.1:{listener.getsockname()[1]}", listener)
    async with serve(telegram.world) as url:
        connection = Connection(make_bot(DEFAULT_TOKEN, url))
        await connection.greet_first(replace(callbacks, on_telegram=lambda _: None))
        receiving = asyncio.create_task(connection.listen(callbacks, stop, hook))
        await rounds.finish()
        yield telegram
        stop.set()
        rounds.go.put_nowait(None)
        await receiving
        await connection.close()


async def test_telegrams_webhook_dies_in_the_second_week_and_comes_back(stage, telegram, rounds):
    for day in range(9):
        await rounds.later(days=1)
        await telegram.write(f"day {day}")
    telegram.delivery.outage, died_at = "SSL error", stage.clock()
    await telegram.write("a ballot")
    for _ in range(3):
        assert rounds.read("telegram") == ("webhook", "")
        await rounds.later()
    await sees(lambda: "a ballot" in telegram.taken and not telegram.world.updates.pending)

    assert rounds.read("telegram") == ("polling", "SSL error")
    assert stage.clock() - died_at < LIFETIMES["callback_query"]

    telegram.delivery.outage = ""
    await rounds.later(minutes=15)
    await telegram.write("again")
    for _ in range(4):
        await rounds.later()

    assert telegram.taken == [*(f"day {day}" for day in range(9)), "a ballot", "again"]
    assert rounds.read("telegram") == ("webhook", "")
    assert stage.app.presence.answered_at == {"telegram": stage.clock()}


async def test_one_failed_delivery_keeps_telegrams_webhook(telegram, rounds):
    for text in ("first", "second"):
        telegram.delivery.outage = "Connection refused"
        await telegram.write(text)
        await rounds.later()
        telegram.delivery.outage = ""
        await sees(lambda: not telegram.world.updates.pending)
        await rounds.later()

    assert telegram.taken == ["first", "second"]
    assert rounds.read("telegram") == ("webhook", "")


async def test_a_webhook_that_another_process_has_deleted_leaves_nobody_deaf(telegram, rounds):
    telegram.world.updates.set_webhook(None)
    await rounds.later()
    await rounds.later()
    await telegram.write("polled")

    assert telegram.taken == ["polled"]
    assert rounds.read("telegram") == ("polling", "Telegram does not have this webhook")
