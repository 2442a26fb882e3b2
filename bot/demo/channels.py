"""The demo's channels besides Telegram: the page, a mailbox and Zalo, all on this machine."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import replace
from functools import partial
from random import SystemRandom
from typing import TYPE_CHECKING

import httpx
from sqlmodel import Session

from bot.database import Database
from bot.demo.bot_runner import DemoChannels
from bot.demo.pages import Accept, Pages, sign_in_with_address
from bot.demo.personas import AT_CONFERENCE, BY_PAGE, Cast, Persona, load_persona_actor
from bot.files.store import Store
from bot.key_places.ballot_key_store import KeyStore
from bot.notifications.mail import Mail, MailServer
from bot.playground import mail_server
from bot.playground.page_api.other_channels import Window
from bot.playground.telegram.state import World
from bot.playground.zalo.bot_platform import BOT_NAME, BotPlatform
from bot.playground.zalo.official_account import AccountPlatform
from bot.timing.clock import Clock
from bot.zalo.access_tokens import OaApp
from bot.zalo.channel import ZaloChats
from bot.zalo.incoming import Doorway
from bot.zalo.official_account import OfficialAccount
from bot.zalo.quota import Quota
from bot.zalo.service import receive_zalo_messages
from bot.zalo.zalo_bot import ZaloBot
from handlers.toolkit.route import pack, url_of
from handlers.voting.conference.hall_codes import PATH as HALL_PATH
from models.people import access
from models.people.actions.channels.zalo_group import link_group, make_link_code
from models.people.queries.members import list_office_people
from models.people.tables import AddressKind
from models.shared.dates import get_local_date
from models.voting.actions.conferences.hall_codes import make_code
from models.voting.queries.preparing.agenda import find_running_meeting

if TYPE_CHECKING:
    from bot.sending.channel import Notifier

TOKEN = "1783:demo"  # noqa: S105 - opens only the imitation
SENDER = "Thi đua <thidua@tinh.example>"
WAYS = {
    AddressKind.MAIL: "Hộp thư",
    AddressKind.ZALO_BOT: "Zalo",
    AddressKind.ZALO_OA: "Zalo cơ quan",
}
GROUP = "Nhóm Zalo"
APP = "413"
SECRET = "demo"  # noqa: S105 - opens only the imitation
KEY = "demo"


@asynccontextmanager
async def run_pages_mail_and_zalo(
    world: World, cast: Cast, database: Database, store: Store, keys: KeyStore, accept: Accept
) -> AsyncIterator[DemoChannels]:
    """Run the pages, the mail server and the Zalo imitations for the length of a block."""
    clock = world.clock
    post = mail_server.LocalMailServer(clock)
    platform = BotPlatform(clock, TOKEN)
    office = AccountPlatform(clock, APP, SECRET, KEY, government=True)
    app = OaApp(APP, SECRET, KEY, office.issue_first_refresh_token())
    transport = httpx.ASGITransport(office.app)
    account = OfficialAccount(
        app=app,
        database=database,
        clock=clock,
        api="http://oa",
        oauth="http://oauth",
        transport=transport,
    )
    came = {AddressKind.MAIL: post.arrivals, AddressKind.ZALO_BOT: platform.arrivals}
    came[AddressKind.ZALO_OA] = office.arrivals
    async with AsyncExitStack() as stack:
        port = await stack.enter_async_context(post.listen())
        notifiers: dict[AddressKind, Notifier] = {
            AddressKind.MAIL: Mail(MailServer("127.0.0.1", port, SENDER, security="none")),
            AddressKind.ZALO_BOT: ZaloBot(TOKEN, "http://zalo", httpx.ASGITransport(platform.app)),
            AddressKind.ZALO_OA: account,
        }
        pages = Pages(
            stack=stack, world=world, database=database, store=store, keys=keys, accept=accept
        )
        address = await pages.open_for_links()

        async def open_window(persona: Persona, note: str, way: str = "") -> Window:
            window = await pages.open_window(persona.user_id, persona.seat.speaker.name, note, way)
            world.windows[persona.user_id] = window
            return window

        for persona, note in zip(cast.list_at_conference(), AT_CONFERENCE.values(), strict=True):
            window = await open_window(persona, note)
            await database.run(partial(pages.add_account, persona.seat.speaker.person_id, window))
            await database.run(partial(_enter_hall, persona, window, clock))
        for persona in cast.list_on_page():
            kind = BY_PAGE[persona.seat.key]
            window = await open_window(persona, persona.seat.note, WAYS[kind])
            bound = (
                f"{persona.user_id}@cum10.example"
                if kind is AddressKind.MAIL
                else persona.seat.speaker.name
            )
            window.arrived = partial(came[kind].list_messages, bound)
            if kind is AddressKind.ZALO_BOT:
                window.write = partial(platform.write, bound)
                window.group = _open_group(platform, window, bound)
                await database.run(partial(_link_group, persona.seat.cluster.id, clock))
            elif kind is AddressKind.ZALO_OA:
                window.write = partial(_write_later, office, bound, set())
            await database.run(
                partial(sign_in_with_address, persona, kind, bound, window.cookie[1], clock)
            )
        door = Doorway(database, clock, address, accept)
        office.deliver = lambda body, headers: account.receive(body, httpx.Headers(headers), door)
        await stack.enter_async_context(receive_zalo_messages(notifiers, door))
        chats = ZaloChats(database, clock, address, notifiers, Quota())
        yield DemoChannels(pages.channel, chats.notifiers, address, chats)


def _open_group(platform: BotPlatform, window: Window, person: str) -> Window:
    """Add the bot to the cluster's group, in which whatever the person types mentions it."""

    def write(text: str, _photo: bytes = b"") -> None:
        platform.write_in_group(GROUP, person, f"@{BOT_NAME} {text}")

    platform.groups.add(GROUP)
    return replace(
        window, way=GROUP, arrived=partial(platform.arrivals.list_messages, GROUP), write=write
    )


def _link_group(cluster_id: int, clock: Clock, session: Session) -> None:
    """Link the group with a code, as the cluster's head would."""
    now = clock()
    head_id = list_office_people(session, cluster_id, get_local_date(now))[0]
    if head := access.load_person_as_actor(session, head_id, get_local_date(now)):
        code = make_link_code(session, head, cluster_id, now, SystemRandom())
        link_group(session, GROUP, code, now)


def _write_later(
    office: AccountPlatform,
    person: str,
    under_way: set[asyncio.Task[int]],
    text: str,
    photo: bytes = b"",
) -> None:
    """Send a person's message to the Official Account in a background task."""
    task = asyncio.create_task(office.write(person, text, photo))
    under_way.add(task)
    task.add_done_callback(under_way.discard)


async def open_pages(cast: Cast, accept: Accept, clock: Clock) -> None:
    """Send /start for each page persona, so that their first screen is ready."""
    began = int(clock().timestamp() * 1000) << 20
    for number, persona in enumerate((*cast.list_at_conference(), *cast.list_on_page())):
        who = {"id": persona.user_id, "first_name": "", "is_bot": False, "language_code": "vi"}
        message = {"message_id": 1, "text": "/start", "from": who}
        message["chat"] = {"id": persona.user_id, "type": "private"}
        await accept([{"update_id": began + number, "message": message}])


def begin_zalo_chats(world: World) -> None:
    """Have everybody in Zalo write once, without which nothing can be sent to them."""
    for window in world.windows.values():
        if window.write is not None:
            window.write("Help" if world.language == "en" else "Hướng dẫn")


def _enter_hall(persona: Persona, window: Window, clock: Clock, session: Session) -> None:
    """Open the chair's page at the chair's screen, and give her the hall's."""
    now = clock()
    me = load_persona_actor(session, persona, now)
    cluster_id = persona.seat.cluster.id
    meeting = find_running_meeting(session, cluster_id, now)
    if meeting and meeting.id and access.holds_right(me, cluster_id, access.Right.RUN):
        window.path = url_of(pack("chair.show", meeting.id))
        window.hall = f"{HALL_PATH}#{make_code(session, me, meeting.id, now, SystemRandom())}"
