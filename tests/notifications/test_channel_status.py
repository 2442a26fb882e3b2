"""A channel counts as connected once a message has gone out and one has come back."""

import asyncio
import json
from datetime import timedelta
from functools import partial

import httpx
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from starlette.responses import JSONResponse

from bot.commands.doctor import examine_zalo_webhook, run_checks
from bot.jobs.webhook_watch import store_receiving
from bot.notifications.channel_traffic import CallLog
from bot.page.public_address import find_proxy_fault
from bot.playground.server import serve
from bot.playground.telegram.state import DEFAULT_TOKEN, World
from bot.playground.telegram.update_queue import WebhookSettings
from bot.playground.telegram.user_actions import send_user_text
from bot.playground.zalo.bot_platform import BotPlatform
from bot.sending.channel import ChannelError, MessageRejected
from bot.serving.serve import make_callbacks
from bot.telegram.channel import make_bot
from bot.telegram.error_reports import note_answer
from bot.telegram.service import connect_and_poll
from bot.zalo.error_reports import describe_reply
from bot.zalo.zalo_bot import ZaloBot
from handlers.toolkit.i18n import translator
from models.people.tables import AddressKind
from models.shared.channel_status import (
    MOST_ERRORS,
    CallError,
    Receiving,
    count_error,
    forget_proof,
    list_errors,
    load_proof,
    record_traffic,
)
from tests.notifications.mail_helpers import opens_a_period
from tests.notifications.push_helpers import pushing, report_shown, subscribe
from tests.page.visitor import Visitor, served
from tests.zalo.platforms import TOKEN, Chat
from tests.zalo.zalo_bot_helpers import sees
from tests.zalo.zalo_chat_helpers import start


@pytest.fixture
def doctor(stage, monkeypatch, tmp_path):
    """Examines the stage's installation, and returns the findings by their subjects."""

    async def ask():
        return {finding.what: finding for finding in await run_checks()}

    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("DATABASE_URL", stage.url)
    return ask


def read_proof(stage, channel):
    return stage.do(lambda session: load_proof(session, channel))


@pytest.mark.parametrize("kind", [AddressKind.ZALO_BOT, AddressKind.ZALO_OA])
async def test_zalo_is_proven_by_the_operators_message_and_its_answer(stage, kind):
    chat = Chat(await start(stage, kind), "operator")

    assert not read_proof(stage, kind).is_connected
    assert "hai chiều" in await chat.send("Kiem tra ket noi")
    assert read_proof(stage, kind).is_connected


async def test_an_answer_that_zalo_refuses_proves_one_direction_only(stage):
    chat = Chat(await start(stage), "operator")
    chat.platform.failures = 1
    await chat.send("kiểm tra kết nối")
    proof = read_proof(stage, "zalo-bot")

    assert (proof.heard_at, proof.sent_at) == (stage.clock(), None)


async def test_the_doctor_walks_through_telegram(stage, doctor, monkeypatch):
    monkeypatch.setenv("TELEGRAM_TOKEN", DEFAULT_TOKEN)
    async with serve(World()) as url:
        monkeypatch.setenv("TELEGRAM_API_URL", url)
        before = (await doctor())["Telegram, out and back"]
        await stage.stranger().send("/start")
        await stage.later(seconds=5)
        after = (await doctor())["Telegram, out and back"]

    assert before.is_open
    assert "/start" in before.mend
    assert not after.is_open
    assert after.said.count("08:30") == 2


async def test_push_is_proven_by_the_browsers_report_and_a_refusal_is_kept(stage):
    async with pushing(stage) as push:
        visitor = await Visitor(stage, push.url).joins("Kho bạc")
        subscription = await subscribe(stage, push, visitor)

        assert not read_proof(stage, "push").is_connected

        await report_shown(visitor, subscription)
        push.answers.append(JSONResponse({"reason": "BadJwtToken"}, 403))
        await opens_a_period(stage)

    assert read_proof(stage, "push").is_connected
    assert "403 BadJwtToken" in read_proof(stage, "push").report
    assert "403 BadJwtToken" in read_proof(stage, "push").send_failure
    assert (push.requests, len(push.tokens)) == (2, 1)


async def test_an_unknown_event_is_answered_and_kept_without_names_or_texts(stage):
    chat = Chat(await start(stage), "Lan")
    await chat.deliver(chat.write("điểm 95") | {"event_name": "message.link.received"})
    await stage.later(seconds=5)
    report = read_proof(stage, "zalo-bot").report

    assert '"event_name": "message.link.received"' in report
    assert '"text": "<str>"' in report
    assert "Lan" not in report
    assert len(chat.received) == 1


@settings(max_examples=60, derandomize=True)
@given(st.sampled_from(["text", "id", "event_name", "error", "Tên"]), st.integers(0, 7))
def test_a_report_holds_no_text_and_no_id_at_any_depth(field, depth):
    for secret in ("Lan 1783:secret", 84912345678):
        reply = {field: secret, str(secret): 1}
        for _ in range(depth):
            reply = {"result": [reply]}

        assert json.dumps(secret).strip('"') not in repr(describe_reply("getMe", reply))


async def test_the_doctor_has_zalo_call_the_webhook(stage):
    zalo = await start(stage)
    (reached,) = await examine_zalo_webhook(stage.notifiers)
    zalo.platform.webhook_outcome = "webhook.err.tls"
    (failed,) = await examine_zalo_webhook(stage.notifiers)

    assert reached.good
    assert (failed.good, failed.said) == (False, "webhook.err.tls")


async def test_the_doctor_reports_what_keeps_telegram_from_the_webhook(stage, doctor, monkeypatch):
    world = World(stage.clock)
    person = world.get_person(world.add_person("An"))
    monkeypatch.setenv("TELEGRAM_TOKEN", DEFAULT_TOKEN)
    async with serve(world) as url:
        monkeypatch.setenv("TELEGRAM_API_URL", url)
        world.updates.delivery.outage = "SSL error"
        world.updates.set_webhook(webhook := WebhookSettings("https://thidua.example.vn/telegram"))
        before = (await doctor())["Telegram's webhook"]
        send_user_text(world, person, world.get_chat(person), "/start")
        await sees(lambda: webhook.last_error_date)
        after = (await doctor())["Telegram's webhook"]

    assert (before.good, after.good) == (True, False)
    assert after.said.startswith("updates waiting: 1; last error at")
    assert after.said.endswith("SSL error")


@pytest.mark.parametrize(
    ("minutes", "said"),
    [(1, "60 s off"), (-10, "600 s off; the bot follows the chat service's time")],
)
async def test_without_telegram_the_clock_is_compared_with_zalos(
    stage, doctor, monkeypatch, minutes, said
):
    platform = BotPlatform(stage.clock, TOKEN)
    bot = ZaloBot(TOKEN, "http://zalo", httpx.ASGITransport(platform.app))
    monkeypatch.setattr(
        "bot.commands.doctor.create_notifiers", lambda *_: {AddressKind.ZALO_BOT: bot}
    )
    monkeypatch.setattr(
        "bot.timing.service_clock.read_system_clock",
        lambda: stage.clock() + timedelta(minutes=minutes),
    )
    clock = (await doctor())["clock"]

    assert (clock.good, clock.is_open, clock.said) == (True, False, said)


async def test_without_a_chat_the_doctor_warns_of_the_clock(doctor):
    clock = (await doctor())["clock"]

    assert (clock.good, clock.is_open, "NTP" in clock.mend) == (True, True, True)


async def test_the_doctor_asks_for_a_contact_until_push_has_a_public_one(doctor, monkeypatch):
    monkeypatch.setenv("PUBLIC_URL", "https://192.168.1.10")
    monkeypatch.setattr("bot.commands.doctor._is_listening", lambda _: False)

    assert "PUSH_CONTACT" in (await doctor())["Browser notifications"].mend

    monkeypatch.setenv("PUSH_CONTACT", "it@tinh.gov.vn")

    assert "Browser notifications" not in await doctor()


async def test_the_doctor_says_that_a_bot_has_fallen_back_or_silent(stage, doctor, monkeypatch):
    monkeypatch.setenv("ZALO_BOT_TOKEN", TOKEN)
    monkeypatch.setattr("bot.commands.doctor.create_notifiers", lambda *_: {})
    store = partial(store_receiving, stage.database, stage.clock, "zalo-bot")
    await store(Receiving.WEBHOOK, "")

    assert (await doctor())["Zalo bot, incoming"].good

    await store(Receiving.POLLING, "")

    assert "may be lost" in (await doctor())["Zalo bot, incoming"].mend

    await store(Receiving.POLLING, "webhook.err.tls")
    for day in (0, 3, 6, 9):
        now = stage.clock() + timedelta(days=day)
        stage.do(partial(record_traffic, channel="zalo-bot", direction="sent_at", now=now))
    findings = await doctor()

    assert not findings["Zalo bot, incoming"].good
    assert "webhook.err.tls" in findings["Zalo bot, incoming"].said
    assert "ZALO_BOT_POLLING" in findings["Zalo bot, incoming"].mend
    assert "ZALO_BOT_POLLING" not in findings["Zalo bot, out and back"].mend
    assert "none has come back" in findings["Zalo bot, out and back"].mend


async def test_the_doctor_fails_from_a_refused_send_until_the_next_success(
    stage, doctor, monkeypatch
):
    monkeypatch.setenv("ZALO_BOT_TOKEN", TOKEN)
    monkeypatch.setattr("bot.commands.doctor.create_notifiers", lambda *_: {})
    zalo = await start(stage)

    async def examine_after_message(writer, failures):
        zalo.platform.failures = failures
        await Chat(zalo, writer).send("kiểm tra kết nối")
        with pytest.raises(ChannelError):  # one chat that is gone says nothing about the channel
            await zalo.ours.write("nobody", "chào")
        await stage.later(seconds=5)
        return (await doctor())["Zalo bot, out and back"]

    assert (await examine_after_message("a", 0)).good
    failing = await examine_after_message("b", 1)
    assert not failing.good
    assert "sendMessage: 403" in failing.mend
    assert (await examine_after_message("c", 0)).good
    counts = (await doctor())["Zalo bot, earlier errors"].said
    assert counts == "sendMessage: 410 (3x); sendMessage: 403 (1x)"


async def test_refused_polls_are_a_failure_and_a_refused_menu_is_none(stage, monkeypatch):
    monkeypatch.setattr("bot.telegram.receiver.LONGEST_PAUSE", 0.01)
    world, stop, calls = World(), asyncio.Event(), stage.app.traffic.calls["telegram"]
    world.faults.order({"method": "setMyCommands", "error_code": 400})
    world.faults.order({"method": "getUpdates", "error_code": 409})
    person = world.get_person(world.add_person("An"))
    send_user_text(world, person, world.get_chat(person), "/start")
    async with serve(world) as url:
        bot = make_bot(DEFAULT_TOKEN, url, calls)
        polling = asyncio.create_task(connect_and_poll(bot, make_callbacks(stage.app), stop))
        await sees(lambda: calls.failures.get("heard_at"))
        await stage.app.traffic.store()
        failures = read_proof(stage, "telegram").failures
        world.faults.mend()
        await sees(lambda: "sent_at" in calls.times)
        stop.set()
        await polling
        await stage.later(seconds=5)
        await bot.shutdown()

    assert failures == ["getUpdates: 409"]
    assert read_proof(stage, "telegram").failures == []


@pytest.mark.parametrize(
    ("status", "description", "code", "fails"),
    [
        (400, "can't parse entities: Unsupported start tag Lan", "400 can't parse entities", True),
        (400, "inline keyboard button URL 'http://lan' is invalid", "400 button url", True),
        (400, "BUTTON_DATA_INVALID", "400 BUTTON_DATA_INVALID", True),
        (400, "something new about NGUYEN_LAN", "400", True),
        (400, "chat not found", "400 chat not found", False),
        (403, "bot was blocked by the user", "403", False),
    ],
)
def test_telegrams_errors_are_told_apart_without_their_quotes(status, description, code, fails):
    calls, body = CallLog(), json.dumps({"description": f"Bad Request: {description}"})
    note_answer(calls, "sendMessage", status, body.encode())

    assert list(calls.errors) == [CallError("sendMessage", code)]
    assert bool(calls.failures) is fails


@pytest.mark.parametrize(
    ("status", "code"), [(403, "HTTP 403"), (302, "unlisted host https://*.cdn.example")]
)
async def test_a_photo_that_is_refused_or_has_moved_is_counted(status, code):
    response = httpx.Response(status, headers={"Location": "https://f1.cdn.example/lan.jpg?key=1"})
    bot = ZaloBot(TOKEN, "http://zalo", httpx.MockTransport(lambda _: response))
    with pytest.raises(MessageRejected):
        await bot.fetch("https://f20.zdn.vn/lan.jpg")
    await bot.stop()

    assert list(bot.calls.errors) == [CallError("download", code)]


@pytest.mark.parametrize(("code", "advice"), [(-224, "plan"), (-212, "register the app")])
async def test_an_accounts_first_errors_are_explained_and_make_it_fail(
    stage, monkeypatch, code, advice
):
    account = (await start(stage, AddressKind.ZALO_OA)).ours
    refusing = httpx.MockTransport(lambda _: httpx.Response(200, json={"error": code}))
    monkeypatch.setattr(account._wire, "_transport", refusing)
    with pytest.raises(ChannelError, match=advice):
        await account.write("lan", "chào")
    await stage.later(seconds=5)

    assert read_proof(stage, "zalo-oa").send_failure.endswith(f": {code}")


async def test_a_gateways_json_is_no_delivery_by_an_account(stage, monkeypatch):
    account = (await start(stage, AddressKind.ZALO_OA)).ours
    firewall = httpx.MockTransport(lambda _: httpx.Response(403, json={"message": "blocked"}))
    monkeypatch.setattr(account._wire, "_transport", firewall)
    with pytest.raises(ChannelError):
        await account.write("lan", "chào")
    await stage.later(seconds=5)

    assert read_proof(stage, "zalo-oa").send_failure.endswith(": gateway: HTTP 403")


async def test_errors_are_counted_by_call_and_code_and_the_oldest_gives_way(either_stage):
    def count(session):
        for second, code in enumerate([0, 0, *range(1, MOST_ERRORS), 0, 99]):
            now = either_stage.clock() + timedelta(seconds=second)
            count_error(session, "mail", CallError("send", str(code)), now)

    load = partial(either_stage.do, partial(list_errors, channel="mail"))
    either_stage.do(count)
    counts = {int(error.code): times for error, times, _ in load()}
    either_stage.do(partial(forget_proof, channel="mail"))

    assert counts == {0: 3, 99: 1} | dict.fromkeys(range(2, MOST_ERRORS), 1)
    assert load() == []


async def test_the_upload_probe_is_not_logged_as_a_refused_form(stage, caplog):
    async with served(stage) as url:
        assert await find_proxy_fault(url, translator("en")) is None

    assert "form refused" not in caplog.text
