"""Decides when a starting program prints the ways to set it up."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from datetime import datetime
from functools import partial
from typing import NamedTuple

from bot.config import Config
from bot.database import Database
from bot.system.supervisor import supervise
from bot.wiring.app import App
from models.people.queries.members import has_any_cluster
from models.people.queries.zalo_consent import ZALO_KINDS

CHAT_AWAITED = 10.0
"""Seconds for which the browser's link waits, so that it stands below a chat's start code."""
LOOK_SECONDS = 0.2


class Welcome(NamedTuple):
    """Prints the ways to set up. They last half an hour, so the clock must be corrected first."""

    print_link: Callable[[Database, datetime], None]
    print_code: Callable[[Database, datetime, str], object]
    """Its last argument is one of `Config.list_chats`."""


async def starts_in_chat(app: App, config: Config) -> bool:
    """Say whether there is a bot, and no cluster yet."""
    return config.has_bot and not await app.database.run(has_any_cluster)


async def print_link(app: App, welcome: Welcome) -> None:
    """Print the browser's link. Making it is a write, so that runs in the database's thread."""
    await app.database.run_in_thread(partial(welcome.print_link, app.database, app.clock()))


@asynccontextmanager
async def offer_start_in_chat(app: App, config: Config, welcome: Welcome) -> AsyncIterator[None]:
    """During a block, print a start code for each chat once it is connected, and then the link."""
    offering = supervise("start", partial(_print_offers, app, config, welcome))
    try:
        yield
    finally:
        offering.cancel()


async def _print_offers(app: App, config: Config, welcome: Welcome) -> None:
    if not await starts_in_chat(app, config):
        return
    async with asyncio.TaskGroup() as tasks:
        codes = [tasks.create_task(_print_code(app, chat, welcome)) for chat in config.list_chats()]
        await asyncio.wait(codes, timeout=CHAT_AWAITED)
        await print_link(app, welcome)


async def _print_code(app: App, chat: str, welcome: Welcome) -> None:
    while not _is_connected(app, chat):  # noqa: ASYNC110 - Zalo's clients announce nothing
        await asyncio.sleep(LOOK_SECONDS)
    await app.database.run_in_thread(partial(welcome.print_code, app.database, app.clock(), chat))


def _is_connected(app: App, chat: str) -> bool:
    if chat == "Telegram":
        return bool(app.ways.username)
    return any(app.notifiers[kind].contact for kind in ZALO_KINDS if kind in app.notifiers)
