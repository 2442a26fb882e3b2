"""A channel counts as connected once a message has gone out and one has come back."""

import asyncio
import json

import httpx
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from starlette.responses import JSONResponse

from bot.commands.doctor import examine, examine_zalo_webhook
from bot.playground.acts import say
from bot.playground.server import serve
from bot.playground.state import DEFAULT_TOKEN, World
from bot.playground.zalo_bot import BotPlatform
from bot.telegram import service
from bot.telegram.channel import make_bot
from bot.telegram.interface import Callbacks, WebhookEndpoint
from bot.web import bound
from bot.zalo import zalo_bot
from bot.zalo.incoming import Doorway
from bot.zalo.reports import describe_reply
from bot.zalo.service import listening
from models.people.tables import Bell, BellKind
from models.shared.proofs import load_proof
from tests.notifications.mail_helpers import PAGE, opens_a_period
from tests.notifications.push_helpers import pushing, report_shown, subscribe
from tests.page.visitor import Visitor
from tests.zalo.platforms import TOKEN, Chat
from tests.zalo.zalo_bot_helpers import sees
from tests.zalo.zalo_chat_helpers import start


def read_proof(stage, channel):
    return stage.do(lambda session: load_proof(session, channel))


@pytest.mark.parametrize("kind", [BellKind.ZALO_BOT, BellKind.ZALO_OA])
async def test_zalo_is_proven_by_the_operators_message_and_its_answer(stage, kind):
    chat = Chat(await start(stage, kind), "operator")

    assert not read_proof(stage, kind).is_connected
    assert "hai chiều" in await chat.send("Kiem tra ket noi")
    assert read_proof(stage, kind).is_connected


async def test_an_answer_that_zalo_refuses_proves_one_direction_only(stage):
    chat = Chat(await start(stage), "operator")
    chat.platform.busy = 1
    await chat.send("kiểm tra kết nối")
    proof = read_proof(stage, "zalo-bot")

    assert (proof.heard_at, proof.sent_at) == (stage.clock(), None)


async def test_the_doctor_walks_through_telegram(stage, monkeypatch, tmp_path):
    async def ask_doctor():
        return [finding for finding in await examine() if "out and back" in finding.what]

    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("DATABASE_URL", stage.url)
    monkeypatch.setenv("TELEGRAM_TOKEN", DEFAULT_TOKEN)
    async with serve(World()) as url:
        monkeypatch.setenv("TELEGRAM_API_URL", url)
        (before,) = await ask_doctor()
        await stage.stranger().send("/start")
        await stage.later(seconds=5)
        (after,) = await ask_doctor()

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
    assert (push.requests, len(push.tokens)) == (2, 1)


async def test_an_unknown_event_is_kept_without_names_or_texts(stage):
    chat = Chat(await start(stage), "Lan")
    await chat.deliver(chat.write("điểm 95") | {"event_name": "message.link.received"})
    await stage.later(seconds=5)
    report = read_proof(stage, "zalo-bot").report

    assert '"event_name": "message.link.received"' in report
    assert '"text": "<str>"' in report
    assert "Lan" not in report


@settings(max_examples=60, derandomize=True)
@given(st.sampled_from(["text", "id", "event_name", "error", "Tên"]), st.integers(0, 7))
def test_a_report_holds_no_text_and_no_id_at_any_depth(field, depth):
    for secret in ("Lan 1783:secret", 84912345678):
        reply = {field: secret, str(secret): 1}
        for _ in range(depth):
            reply = {"result": [reply]}

        assert json.dumps(secret).strip('"') not in describe_reply("getMe", reply)


async def test_the_doctor_has_zalo_call_the_webhook(stage):
    zalo = await start(stage)
    (reached,) = await examine_zalo_webhook(stage.bells)
    zalo.platform.webhook_outcome = "webhook.err.tls"
    (failed,) = await examine_zalo_webhook(stage.bells)

    assert reached.good
    assert (failed.good, failed.said) == (False, "webhook.err.tls")


@pytest.mark.parametrize("sign", ["an unused code", "a failed test"])
async def test_a_zalo_webhook_that_delivers_nothing_gives_way_to_polling(stage, monkeypatch, sign):
    monkeypatch.setattr(zalo_bot, "WATCH_SECONDS", 0.01)
    monkeypatch.setattr(zalo_bot, "WATCHES_PER_TEST", 2)
    platform = BotPlatform(stage.clock, TOKEN, idle=0.05)
    platform.webhook_tests = 10**6
    bot = zalo_bot.ZaloBot(TOKEN, "http://zalo", httpx.ASGITransport(platform.app))
    door = Doorway(stage.database, stage.clock, PAGE)
    async with listening({BellKind.ZALO_BOT: bot}, door, f"{PAGE}/zalo/bot"):
        await sees(lambda: platform.webhook_tests < 10**6 - 1)

        assert platform.polls == 0

        if sign == "a failed test":
            platform.webhook_outcome = "webhook.err.unreachable"
        else:
            bell = Bell(person_id=1, kind=BellKind.ZALO_BOT, code_until=stage.clock())
            stage.do(lambda session: session.add(bell))
        await sees(lambda: platform.polls)
    await bot.stop()

    assert platform.webhook == ""


async def test_a_telegram_webhook_that_delivers_nothing_gives_way_to_polling(monkeypatch):
    monkeypatch.setattr(service, "WATCH_SECONDS", 0.05)
    world, stop, taken = World(), asyncio.Event(), []
    person = world.person(world.add_person("An"))

    async def accept(raws):
        taken.extend(raws)
        stop.set()

    async def is_ready():
        return True

    callbacks = Callbacks(accept, lambda: None, is_ready, lambda _: None)
    async with serve(world) as url, asyncio.timeout(60):
        say(world, person, world.chat_for(person), "/start")
        connection = service.Connection(make_bot(DEFAULT_TOKEN, url))
        listener = bound("127.0.0.1:0")
        wrong_path = f"http://127.0.0.1:{listener.getsockname()[1]}/elsewhere"
        await connection.listen(callbacks, stop, WebhookEndpoint(wrong_path, listener))
        await connection.close()

    assert [update["message"]["text"] for update in taken] == ["/start"]
