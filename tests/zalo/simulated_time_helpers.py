"""A polling bot, a network with latency and a slow database, on a loop that never really waits."""

import asyncio
import re
import selectors
from contextlib import asynccontextmanager

import httpx

from bot.playground.zalo.bot_platform import BotPlatform, Overlap
from bot.timing.clock import read_system_clock
from bot.zalo.zalo_bot import ZaloBot

ROUND_TRIP = 0.08


class SkippingSelector(selectors.DefaultSelector):
    now = 0.0

    def select(self, timeout=None):
        assert timeout is not None, "everything waits for ever"
        self.now += timeout
        return []


def run_in_simulated_time(coroutine):
    selector = SkippingSelector()
    loop = asyncio.SelectorEventLoop(selector)
    loop.time = lambda: selector.now
    with asyncio.Runner(loop_factory=lambda: loop) as runner:
        return runner.run(coroutine)


class Network(httpx.ASGITransport):
    is_down = False
    empty_poll = None
    """The arguments of a response that replaces the imitation's own “nothing new”."""
    round_trip = ROUND_TRIP
    jitter = 0.0
    """The answer with a text that ends in an even digit takes so much longer, any other less."""
    calls = open_polls = most_polls = cancelled_polls = 0
    bot = None

    async def handle_async_request(self, request):
        is_poll = request.url.path.endswith("getUpdates")
        self.calls += 1
        self.open_polls += is_poll
        self.most_polls = max(self.most_polls, self.open_polls)
        try:
            return await self._carry(request)
        except asyncio.CancelledError:
            self.cancelled_polls += is_poll
            raise
        finally:
            self.open_polls -= is_poll

    async def _carry(self, request):
        await asyncio.sleep(self.round_trip / 2)
        if self.is_down:
            raise httpx.ConnectError("down")
        response = await super().handle_async_request(request)
        is_slow = re.search(rb'"text":"\d*[02468]"', await response.aread())
        await asyncio.sleep(self.round_trip / 2 + (self.jitter if is_slow else -self.jitter))
        if self.empty_poll and b"Request timeout" in await response.aread():
            return httpx.Response(408, **self.empty_poll)
        return response


class SlowDoorway:
    """Takes `seconds` to store a message, after raising each of `errors`. It has no trial."""

    def __init__(self, seconds):
        self.seconds, self.stored, self.errors = seconds, [], []
        self.database, self.clock, self.quota = self, read_system_clock, None

    async def run(self, _work):
        return None

    async def receive(self, message):
        await asyncio.sleep(self.seconds)
        if self.errors:
            raise self.errors.pop()
        self.stored.append(message.text)
        return ""


@asynccontextmanager
async def poll_without_queue(door, overlap=Overlap.SPLITS, stop=None):
    """Yield a Zalo that keeps no message between polls, and the network to it; then cancel."""
    platform = BotPlatform(door.clock, "1")
    platform.overlap = overlap
    platform.keeps_messages = False
    network = Network(platform.app)
    bot = network.bot = ZaloBot("1", "http://zalo", network)
    polling = asyncio.create_task(bot.poll(door, stop or asyncio.Event()))
    await asyncio.sleep(1)
    yield platform, network
    polling.cancel()
    await asyncio.wait([polling])
    await bot.stop()
