"""`thidua run` in an empty folder, beside an imitated Telegram and Zalo in which people write."""

import asyncio
import sqlite3
from contextlib import asynccontextmanager, closing, suppress
from datetime import timedelta

from starlette.routing import Mount

from bot.playground.server import serve
from bot.playground.telegram.state import World
from bot.playground.zalo.bot_platform import BotPlatform
from bot.timing.clock import MovableClock
from models.people.tables import PAGE_NUMBERS, ZALO_NUMBERS
from tests.journeys.first_use_helpers import run_program
from tests.phone import Phone
from tests.zalo.platforms import TOKEN

PATIENCE = 180
"""Seconds within which the program must have done what is awaited, on a busy machine."""
NEWS_GATHERED = timedelta(seconds=30)
UNFINISHED = """
    SELECT 1 FROM inbox WHERE done_at IS NULL
    UNION SELECT 1 FROM card WHERE shown < wanted AND NOT (chat_id >= ? AND chat_id < ?)
"""


class SharedClock(MovableClock):
    """The imitations' clock, which takes the program's along."""

    server = None

    def advance(self, by):
        super().advance(by)
        self.server.set_clock(self())


class RealBot:
    """Stands in for both the installation and the stage of `people_helpers`."""

    by_page = ""

    def __init__(self, now):
        self.stage = self
        self.clock = SharedClock()
        self.clock.set(now)
        self.world = World(self.clock)
        self.zalo = BotPlatform(self.clock, TOKEN)
        self.server = self.url = None
        self._received = 0

    def stranger(self, name):
        return Phone(self, self.world.add_person(name, None, "en"))

    async def wait_for(self, find):
        """Return what `find` returns, once that is anything."""
        async with asyncio.timeout(PATIENCE):
            while not (found := find()):
                assert self.server.program.process.poll() is None, self.server.printed
                await asyncio.sleep(0.05)
        return found

    async def wait_for_news(self, has_come):
        """Wait for a notification. The clock skips the time for which the bot gathers news."""
        async with asyncio.timeout(PATIENCE):
            while not has_come():
                self.clock.advance(NEWS_GATHERED)
                with suppress(TimeoutError):
                    await asyncio.wait_for(self.wait_for(has_come), 2)

    async def settle(self):
        """Wait until the program has received one more message, and has answered all."""
        await self.wait_for(lambda: self._count_received() > self._received)
        await self.wait_for(lambda: not self._read(UNFINISHED, PAGE_NUMBERS, ZALO_NUMBERS))
        self._received = self._count_received()

    async def write_in_zalo(self, address, text):
        self.zalo.write(address, text)
        await self.wait_for_zalo_reply(address)

    async def wait_for_zalo_reply(self, chat):
        await self.wait_for(lambda: not self.zalo.arrivals.list_messages(chat)[-1].mine)
        await self.settle()

    def _count_received(self):
        return len(self._read("SELECT 1 FROM inbox"))

    def _read(self, query, *values):
        address = f"file:{self.server.home}/data/thidua.db?mode=ro"
        with closing(sqlite3.connect(address, uri=True)) as database:
            return database.execute(query, values).fetchall()


@asynccontextmanager
async def run_real_bot(folder, now, settings):
    """Run the program with `settings` as its `.env`, which is its only file."""
    bot = RealBot(now)
    (folder / "home").mkdir()
    (folder / "home" / ".env").write_text(settings, "utf-8")
    async with serve(bot.world, 0, [Mount("/zalo", bot.zalo.app)]) as bot.url:
        addresses = {"TELEGRAM_API_URL": bot.url, "ZALO_API_URL": f"{bot.url}/zalo"}
        async with run_program(folder, now, **addresses) as bot.server:
            bot.clock.server = bot.server
            yield bot
