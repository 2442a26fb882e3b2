"""The imitation of Zalo's bot platform reads what published clients send, and can lose messages."""

import asyncio

import httpx
import pytest

from bot.playground.zalo.bot_platform import BotPlatform
from bot.timing.clock import read_system_clock
from tests.zalo.zalo_bot_helpers import sees

MESSAGE = {"chat_id": "lan", "text": "Chào chị"}


async def call(platform, method, **request):
    async with httpx.AsyncClient(transport=httpx.ASGITransport(platform.app)) as client:
        return (await client.post(f"http://zalo/bot1/{method}", **request)).json()


@pytest.mark.parametrize("encoding", ["json", "data", "params"])
async def test_parameters_come_as_json_form_or_query(encoding):
    platform = BotPlatform(read_system_clock, "1")
    platform.introduce("lan")
    await call(platform, "sendMessage", **{encoding: MESSAGE})

    assert [message.text for message in platform.arrivals.list_messages("lan")] == ["Chào chị"]
    assert (await call(platform, "sendMessage", content=b"{"))["error_code"] == 400


async def test_without_a_queue_only_the_first_message_of_an_open_poll_arrives():
    platform = BotPlatform(read_system_clock, "1")
    platform.keeps_messages = False
    platform.write("lan", "early")
    poll = asyncio.create_task(call(platform, "getUpdates"))
    await sees(lambda: platform.open_polls)
    platform.write("lan", "first")
    platform.write("lan", "second")

    assert (await poll)["result"]["message"]["text"] == "first"
    assert [event["message"]["text"] for event in platform.dropped] == ["early", "second"]


async def test_a_poll_whose_client_has_hung_up_takes_no_message():
    platform, incoming, outgoing = (
        BotPlatform(read_system_clock, "1"),
        asyncio.Queue(),
        asyncio.Queue(),
    )
    scope = {"type": "http", "method": "POST", "path": "/bot1/getUpdates"}
    scope |= {"headers": [], "query_string": b""}
    incoming.put_nowait({"type": "http.request"})
    abandoned = asyncio.create_task(platform.app(scope, incoming.get, outgoing.put))
    await sees(lambda: platform.open_polls)
    incoming.put_nowait({"type": "http.disconnect"})
    await sees(abandoned.done)
    platform.write("lan", "first")

    assert (await call(platform, "getUpdates"))["result"]["message"]["text"] == "first"


def test_a_seed_decides_which_messages_are_lost():
    def list_lost(seed):
        platform = BotPlatform(read_system_clock, "1")
        platform.lose_share(0.1, seed)
        for number in range(1000):
            platform.write("lan", str(number))
        return [event["message"]["text"] for event in platform.dropped]

    assert list_lost(1) == list_lost(1) != list_lost(2)
    assert len(list_lost(1)) == pytest.approx(100, abs=25)
