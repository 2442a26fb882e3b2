"""What Zalo is reported to do beside its documentation: replays, lists, withheld texts, limits."""

import json

import httpx
import pytest

from bot.playground.zalo.bot_platform import BotPlatform
from bot.sending.channel import ChatUnreachable, ConversationClosed, MessageRejected
from bot.zalo.incoming import Doorway
from bot.zalo.service import receive_zalo_messages
from bot.zalo.zalo_bot import ZaloBot
from models.people.tables import AddressKind, AddressProblem, NotificationAddress
from models.shared.channel_status import load_proof
from tests.notifications.mail_helpers import PAGE, opens_a_period, to_bells
from tests.page.visitor import served
from tests.zalo.platforms import TOKEN, Chat, Group
from tests.zalo.zalo_bot_helpers import sees
from tests.zalo.zalo_chat_helpers import start


@pytest.fixture
async def bot(stage):
    platform = BotPlatform(stage.clock, TOKEN, idle=0.05)
    ours = ZaloBot(TOKEN, "http://zalo", httpx.ASGITransport(platform.app))
    ours.pause = ours.poll_pause = 0.0
    yield platform, ours
    await ours.stop()


def read_heard_at(stage):
    return stage.do(lambda session: load_proof(session, "zalo-bot")).heard_at


@pytest.mark.parametrize("writer", ["stranger", "operator", "representative", "group"])
async def test_a_replayed_message_is_neither_traffic_nor_handled_again(stage, writer):
    zalo = await start(stage)
    chat = await zalo.join("Kho bạc") if writer == "representative" else Chat(zalo, writer)
    event = chat.write("kiểm tra kết nối" if writer == "operator" else "menu")
    if writer == "group":
        event = Group(zalo).write("hạn nộp khi nào")
    await chat.deliver(event)
    first, messages = stage.clock(), len(zalo.platform.arrivals)

    for hours in (1, 24 * 10):  # the second time, the inbox has forgotten it
        await stage.later(hours=hours)
        await stage.app.upkeep.delete_old_rows()
        await chat.deliver(event)

        assert (read_heard_at(stage), len(zalo.platform.arrivals)) == (first, messages)

    await chat.send("menu")

    assert read_heard_at(stage) == stage.clock()


async def test_a_polled_list_is_read_whole_and_once_even_if_a_reply_fails(stage, bot):
    platform, ours = bot
    platform.stuck = [platform.compose(person, "chào") for person in "abc"]
    platform.timeouts = 1
    async with receive_zalo_messages(
        {AddressKind.ZALO_BOT: ours}, Doorway(stage.database, stage.clock, PAGE)
    ):
        await sees(lambda: platform.polls >= 3)

    assert [arrival.address for arrival in platform.arrivals if not arrival.mine] == ["b", "c"]
    assert [str(error) for error in ours.calls.errors] == ["sendMessage: 408"]


async def test_a_list_at_the_webhook_is_read_whole(stage):
    zalo = await start(stage)
    chats = [Chat(zalo, person) for person in "ab"]
    body = json.dumps({"ok": True, "result": [chat.write("chào") for chat in chats]}).encode()
    proof = {"X-Bot-Api-Secret-Token": zalo.platform._secret}

    assert await zalo.call_webhook(body, proof) == 200
    assert [len(chat.received) for chat in chats] == [1, 1]


async def test_somebody_whose_texts_zalo_withholds_is_pointed_to_other_ways(stage):
    zalo = await start(stage)
    zalo.platform.protected.add("Kho bạc")
    chat = await zalo.join("Kho bạc", agrees=False)

    assert stage.rows(NotificationAddress)[0].address == ""
    assert all(way in chat.last for way in ("không cho bot đọc", "báo Cụm trưởng", PAGE))
    assert "không cho bot đọc" not in await Chat(zalo, "another").send("xin chào")


async def test_an_unknown_chat_is_gone_and_an_inactive_one_closed(bot):
    platform, ours = bot
    with pytest.raises(ChatUnreachable):
        await ours.write("a", "chào")

    platform.compose("a", "chào")
    platform.inactive.add("a")
    with pytest.raises(ConversationClosed):
        await ours.write("a", "chào")


async def test_an_emoji_takes_two_of_a_messages_2000_units(bot):
    platform, ours = bot
    platform.compose("a", "chào")

    assert await ours.write("a", "🔔" * 1000) > 0
    with pytest.raises(MessageRejected):
        await ours.write("a", "🔔" * 1000 + "a")


async def test_a_daily_limit_is_not_called_the_months_and_passes_with_the_day(stage):
    zalo = await start(stage)
    chat = await zalo.join("Kho bạc", agrees=False)
    zalo.platform.daily_quota = 1
    await opens_a_period(stage)
    for _ in range(5):
        await stage.later(minutes=16)
    async with served(stage) as url:
        visitor = chat.visit(url)
        await visitor.look()
        await to_bells(visitor)

    assert stage.rows(NotificationAddress)[0].trouble is AddressProblem.SPENT
    assert "hết số tin của ngày hoặc của tháng" in visitor.card

    await stage.later(days=1)

    assert stage.rows(NotificationAddress)[0].trouble is None
