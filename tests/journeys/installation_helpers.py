"""A fresh installation on an office PC without a public address, beside imitated platforms."""

import asyncio
from contextlib import AsyncExitStack, asynccontextmanager
from copy import copy
from datetime import timedelta
from functools import partial

import httpx
from telegram import Bot

from bot.admin.admin_request import AdminVisits, Services
from bot.admin.routes import list_admin_routes
from bot.config import Config
from bot.page.site import Site
from bot.playground.zalo.bot_platform import BotPlatform
from bot.wiring.notifiers import create_notifiers
from bot.zalo.incoming import Doorway
from bot.zalo.service import receive_zalo_messages
from bot.zalo.zalo_bot import ZaloBot
from tests.inprocess import InProcess
from tests.remembered import take_snapshot
from tests.stage import Stage
from tests.zalo.platforms import TOKEN
from tests.zalo.zalo_bot_helpers import sees


class ObservedDoorway(Doorway):
    """Lets a test wait until a polled message has been stored."""

    def __init__(self, *args):
        super().__init__(*args)
        self.received = asyncio.Queue()

    async def receive(self, message):
        reply = await super().receive(message)
        self.received.put_nowait(message)
        return reply


class Installation:
    """The program's parts, wired from the stored settings as in a real run, on a test clock."""

    def __init__(self, stage, folder):
        self.stage, self.folder, self.polling = stage, folder, AsyncExitStack()
        self.zalo = BotPlatform(stage.clock, TOKEN)
        self.zalo.keeps_messages = False

    async def load_settings(self):
        """Start anew, as the program does whenever its settings change."""
        await self.polling.aclose()
        await sees(lambda: not self.zalo.open_polls)
        stage, config = self.stage, Config(_env_file=None).resolve_paths(self.folder).with_stored()
        stage.address, stage.talks_in_zalo = config.link_url, True
        stage.notifiers = create_notifiers(config, stage.database, stage.clock)
        for notifier in stage.notifiers.values():
            notifier.pause = 0.0
        await stage.restart()
        stage.app.dispatcher.reading = timedelta(seconds=config.reading_seconds)
        database, clock, app = stage.database, stage.clock, stage.app
        if not config.telegram_token:
            app.ways.telegram = None
        services = Services(
            config, database, stage.store, clock, AdminVisits(database, clock),
            lambda: app.ways.username, app.dispatcher.notifier_contacts,
        )  # fmt: skip
        stage.site = Site(
            database, stage.page, app.accept, stage.keys, clock,
            store=stage.store, more_routes=list_admin_routes(services),has_zalo=False,
        ).make_app()  # fmt: skip
        self.door = ObservedDoorway(database, clock, stage.address, app.accept, stage.quota)
        if stage.notifiers:
            await self.polling.enter_async_context(
                receive_zalo_messages(stage.notifiers, self.door)
            )
            await sees(lambda: self.zalo.open_polls)

    def take_snapshot(self):
        """Return a function that puts the program and the platforms back as they are now."""
        self.stage.world.calls.rows.clear()  # their log would be most of each copy
        restore_stage = take_snapshot(self.stage)
        platform = {
            name: copy(getattr(self.zalo, name)) for name in ("arrivals", "_times", "_spent")
        }

        def restore():
            restore_stage()
            for name, value in platform.items():
                setattr(self.zalo, name, copy(value))

        return restore

    async def write_in_zalo(self, address, text, photo=b""):
        """Send a message, and wait for what comes of it unless Zalo loses it."""
        await sees(lambda: self.zalo.open_polls)
        lost = len(self.zalo.dropped)
        self.zalo.write(address, text, photo)
        if len(self.zalo.dropped) == lost:
            await asyncio.wait_for(self.door.received.get(), 60)
            await self.stage.settle()


@asynccontextmanager
async def install(url, folder, monkeypatch):
    """Run the program on an empty database. Whatever token is entered leads to an imitation."""
    stage = Stage(url)
    installation = Installation(stage, folder)
    transport = httpx.ASGITransport(installation.zalo.app)
    monkeypatch.setattr(
        "bot.zalo.zalo_bot.ZaloBot", partial(ZaloBot, api="http://zalo", transport=transport)
    )
    monkeypatch.setattr("bot.zalo.reordering.HOLD_SECONDS", 0)  # people write one at a time
    requests = {"request": InProcess(stage.world), "get_updates_request": InProcess(stage.world)}
    monkeypatch.setattr("bot.telegram.channel.make_bot", lambda token, *_: Bot(token, **requests))
    try:
        async with installation.polling:
            await installation.load_settings()
            yield installation
    finally:
        await stage.end()
