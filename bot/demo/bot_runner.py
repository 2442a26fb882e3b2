"""Runs the bot against a playground's Telegram, for the tour and for the free exploration."""

import asyncio
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from bot.database import Database
from bot.files.store import Store
from bot.key_places.ballot_key_store import KeyStore
from bot.page.channel import PageChannel
from bot.playground.telegram.state import DEFAULT_TOKEN
from bot.sending.channel import Notifier
from bot.serving.serve import make_callbacks
from bot.telegram.channel import Telegram, make_bot
from bot.telegram.service import initialise_bot, poll_updates, set_commands
from bot.timing.clock import Clock
from bot.wiring.app import App
from bot.zalo.channel import ZaloChats
from models.people.tables import AddressKind

BEGINS = datetime(2026, 11, 9, 1, 30, tzinfo=UTC)
"""Monday, 8:30 in Vietnam: a week into the year-end self-scoring."""


@dataclass(frozen=True, slots=True)
class DemoChannels:
    """What the app needs to reach the people without Telegram."""

    page: PageChannel
    notifiers: Mapping[AddressKind, Notifier]
    address: str
    """The URL of the page to which the links in messages lead."""
    zalo: ZaloChats | None = None


class DemoBot:
    """The bot. Its channels need `accept` before the app, which needs them, can be made."""

    app: App

    def __init__(self, database: Database, store: Store, keys: KeyStore, clock: Clock) -> None:
        self.database = database
        self.store = store
        self.keys = keys
        self.clock = clock

    async def accept(self, updates: list[Mapping[str, Any]]) -> None:
        """Store updates in the running app's inbox."""
        await self.app.accept(updates)

    @asynccontextmanager
    async def run_during_block(self, url: str, ways: DemoChannels) -> AsyncIterator[App]:
        """Run the app during a block; `url` is the playground's."""
        telegram = make_bot(DEFAULT_TOKEN, url)
        stop = asyncio.Event()
        app = self.app = App(
            self.database,
            Telegram(telegram),
            self.store,
            self.keys,
            self.clock,
            page=ways.page,
            notifiers=ways.notifiers,
            address=ways.address,
            zalo=ways.zalo,
        )
        await initialise_bot(telegram)
        await app.start()
        await set_commands(telegram)
        receiving = asyncio.create_task(poll_updates(telegram, make_callbacks(app), stop))
        try:
            yield app
        finally:
            stop.set()
            await receiving
            await app.stop()
