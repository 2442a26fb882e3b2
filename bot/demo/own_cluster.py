"""The empty demo: the bot without any cluster, and five people in Telegram who can start one."""

import asyncio
import tempfile
from contextlib import AsyncExitStack
from datetime import timedelta
from functools import partial
from pathlib import Path
from random import SystemRandom

from rich.console import Console

from bot.database import Database
from bot.demo.bot_runner import BEGINS, DemoBot, DemoChannels
from bot.demo.clock_controls import connect_clock_controls
from bot.demo.language import adopt_language
from bot.demo.pages import Pages
from bot.files.store import Store
from bot.key_places.ballot_key_store import KeyStore
from bot.playground.server import serve
from bot.playground.telegram.formatting import normalize_entities
from bot.playground.telegram.state import World
from bot.playground.telegram.user_actions import create_group
from bot.system.signals import listen_for_stop
from bot.timing.clock import MovableClock
from handlers.people.invitation_view import list_invitation_links
from handlers.toolkit.i18n import set_default_language, translator
from models.people.actions.signing_in.start_codes import make_start_code
from models.schema import METADATA

NAMES = {
    "vi": ("Lê Thu Hoa", "Vũ Đức Nam", "Trần Thị Bình", "Phạm Văn Cường", "Đỗ Minh Anh"),
    "en": ("Ann Lee", "Bob Ray", "Cara Diaz", "Dan Cole", "Eva Kim"),
}
LINK_LASTS = timedelta(days=3650)
"""She may move the clock before she opens the link, and has no command that prints another."""


async def run_empty_demo(port: int, language: str, out: Console) -> None:
    """Run the bot on a temporary database against the playground, until interrupted."""
    stop = listen_for_stop()
    set_default_language(language)
    clock = MovableClock()
    clock.set(BEGINS)
    world = World(clock)
    world.language = language
    async with AsyncExitStack() as stack:
        temporary = tempfile.TemporaryDirectory(prefix="thidua-demo-", ignore_cleanup_errors=True)
        folder = Path(stack.enter_context(temporary))
        database = Database(f"sqlite:///{folder / 'demo.db'}", durable=False)
        await asyncio.to_thread(METADATA.create_all, database.engine)
        bot = DemoBot(database, Store(folder / "files"), KeyStore(folder / "keys"), clock)
        url = await stack.enter_async_context(serve(world, port))
        page_servers = await stack.enter_async_context(AsyncExitStack())
        pages = Pages(page_servers, world, database, bot.store, bot.keys, bot.accept)
        ways = DemoChannels(pages.channel, {}, await pages.open_for_links())
        app = await stack.enter_async_context(bot.run_during_block(url, ways))
        stack.push_async_exit(page_servers)  # open pages must not outlast the database

        connect_clock_controls(world, app)
        world.language_changed.append(partial(adopt_language, world, database))
        await _open_chats(world, database)
        t = translator(language)
        out.print(t("Open this address in a browser; Ctrl+C stops the demo and deletes its data:"))
        out.print(f"\n    {url}\n", highlight=False)
        await stop.wait()


async def _open_chats(world: World, database: Database) -> None:
    """Add the people and their group, and put the start link into the first one's chat."""
    t = translator(world.language)
    people = [world.add_person(name, None, world.language) for name in NAMES[world.language]]
    create_group(world, t("Our group"), people, bot_admin=True)

    make_code = partial(make_start_code, now=world.clock() + LINK_LASTS, rng=SystemRandom())
    code = await database.run(make_code)
    [link] = list_invitation_links(code, "", world.bot["username"])
    advice = t(
        "Open this link to start your cluster. Later, to forward an invitation here, copy its "
        "link and send it in that person's chat."
    )
    text, entities = normalize_entities(f"{advice.unescape()}\n\n{link}", [])
    world.post(world.chats[people[0]], world.bot_id, {"text": text, "entities": entities})
