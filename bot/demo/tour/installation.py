"""One playing of the tour: a database, a clock, a Telegram, a Zalo and a bot of its own.

It shares nothing with the free exploration, so that neither stalls or confuses the other, and
starting again is making a new one.
"""

import asyncio
import tempfile
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import httpx

from bot.database import Database
from bot.demo.bot_runner import BEGINS, DemoBot, DemoChannels
from bot.demo.pages import Pages, sign_in_with_address
from bot.demo.tour.cluster import TourCluster, seed_cluster
from bot.files.store import Store
from bot.key_places.ballot_key_store import KeyStore
from bot.playground.page_api.other_channels import Window
from bot.playground.server import serve
from bot.playground.telegram.state import World
from bot.playground.zalo.bot_platform import BotPlatform
from bot.timing.clock import MovableClock
from bot.wiring.app import App
from bot.zalo.channel import ZaloChats
from bot.zalo.incoming import Doorway
from bot.zalo.quota import Quota
from bot.zalo.service import receive_zalo_messages
from bot.zalo.zalo_bot import ZaloBot
from models.people.actions.signing_in import devices
from models.people.tables import AddressKind
from models.schema import METADATA

ZALO_TOKEN = "1783:tour"  # noqa: S105 - opens only the imitation
ZALO_ADDRESS = "tour"


@dataclass(frozen=True, slots=True)
class Installation:
    """The running bot, its cluster, and the ways into it."""

    app: App
    world: World
    pages: Pages
    cluster: TourCluster
    head: Window
    zalo: Window
    clock: MovableClock
    store: Store
    keys: KeyStore
    language: str


@asynccontextmanager
async def run_tour_installation(language: str) -> AsyncIterator[Installation]:
    """Seed the tour's cluster in a new database, and run a bot on it during a block."""
    clock = MovableClock()
    clock.set(BEGINS)
    world = World(clock)
    async with AsyncExitStack() as stack:
        temporary = tempfile.TemporaryDirectory(prefix="thidua-tour-", ignore_cleanup_errors=True)
        folder = Path(stack.enter_context(temporary))
        database = Database(f"sqlite:///{folder / 'tour.db'}", durable=False)
        store = Store(folder / "files")
        keys = KeyStore(folder / "keys")
        # The migrations take far longer, and this database is never opened again.
        await asyncio.to_thread(METADATA.create_all, database.engine)
        cluster = await database.run(lambda x: seed_cluster(x, store, world, language, clock()))
        for person in world.people.values():
            person.started = True

        bot = DemoBot(database, store, keys, clock)
        page_servers = await stack.enter_async_context(AsyncExitStack())
        pages = Pages(
            stack=page_servers,
            world=world,
            database=database,
            store=store,
            keys=keys,
            accept=bot.accept,
        )
        address = await pages.open_for_links()
        head, zalo = [
            await pages.open_window(persona.user_id, persona.seat.speaker.name)
            for persona in (cluster.head, cluster.in_zalo)
        ]
        world.windows = {head.id: head, zalo.id: zalo}
        await database.run(lambda x: devices.sign_in(x, head.id, head.cookie[1], clock()))

        kind = AddressKind.ZALO_BOT
        platform = BotPlatform(clock, ZALO_TOKEN)
        platform.introduce(ZALO_ADDRESS)
        zalo.arrived = partial(platform.arrivals.list_messages, ZALO_ADDRESS)
        zalo.write = partial(platform.write, ZALO_ADDRESS)
        await database.run(
            partial(
                sign_in_with_address, cluster.in_zalo, kind, ZALO_ADDRESS, zalo.cookie[1], clock
            )
        )
        notifiers = {kind: ZaloBot(ZALO_TOKEN, "http://zalo", httpx.ASGITransport(platform.app))}
        chats = ZaloChats(database, clock, address, notifiers, Quota())

        url = await stack.enter_async_context(serve(world))
        ways = DemoChannels(pages.channel, chats.notifiers, address, chats)
        app = await stack.enter_async_context(bot.run_during_block(url, ways))
        await stack.enter_async_context(
            receive_zalo_messages(notifiers, Doorway(database, clock, address, bot.accept))
        )
        stack.push_async_exit(page_servers)  # open pages must not outlast the database
        yield Installation(
            app=app,
            world=world,
            pages=pages,
            cluster=cluster,
            head=head,
            zalo=zalo,
            clock=clock,
            store=store,
            keys=keys,
            language=language,
        )
