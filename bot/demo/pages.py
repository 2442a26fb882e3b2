"""Serves each person's page on a port of its own, so that one browser can hold all cookies."""

import asyncio
import secrets
from collections.abc import Awaitable, Callable, Mapping
from contextlib import AsyncExitStack
from functools import partial
from typing import Any

from sqlmodel import Session
from starlette.types import ASGIApp

from bot.database import Database
from bot.demo.personas import Persona
from bot.files.store import Store
from bot.key_places.ballot_key_store import KeyStore
from bot.page.channel import PageChannel
from bot.page.service import serve_page
from bot.page.signing_in.visitor_cookies import name_plain_http_cookie
from bot.page.site import Site
from bot.playground.page_api.other_channels import Window
from bot.playground.telegram.state import World
from bot.timing.clock import Clock
from models.people import access
from models.people.actions.channels.zalo_consent import allow_chat
from models.people.actions.signing_in import devices
from models.people.queries.zalo_consent import ZALO_KINDS
from models.people.tables import PAGE_NUMBERS, Account, AddressKind, NotificationAddress
from models.shared.dates import get_local_date

FRAMED_BY = "http://127.0.0.1:* http://localhost:*"

Accept = Callable[[list[Mapping[str, Any]]], Awaitable[None]]


class Pages:
    """The pages of one bot. Their servers end with `stack`."""

    def __init__(
        self,
        stack: AsyncExitStack,
        world: World,
        database: Database,
        store: Store,
        keys: KeyStore,
        accept: Accept,
    ) -> None:
        self._stack = stack
        self._world = world
        self._database = database
        self._store = store
        self._keys = keys
        self._accept = accept
        self._of_telegram: dict[int, Window] = {}
        self._opening = asyncio.Lock()
        self.channel = PageChannel(database, world.clock, store.root / "page")

    def create_app(self) -> ASGIApp:
        """Create the page's application, which the demo may show in a frame."""
        return Site(
            self._database,
            self.channel,
            self._accept,
            self._keys,
            self._world.clock,
            frame=FRAMED_BY,
            mails=True,
            store=self._store,
            has_zalo=True,
        ).make_app()

    async def open_for_links(self) -> str:
        """Return the address for the links in messages, at which nobody is signed in.

        The playground leads a click on such a link to the page of the person whose chat it is in.
        """
        self._world.page_address = f"http://127.0.0.1:{await self._listen()}"
        self._world.open_page = self._open_for_telegram
        return self._world.page_address

    async def open_window(self, user_id: int, name: str, note: str = "", way: str = "") -> Window:
        """Open a port, and make the cookie with which a browser can be signed in there."""
        port = await self._listen()
        return Window(
            id=user_id,
            first_name=name,
            note=note,
            way=way,
            port=port,
            cookie=(name_plain_http_cookie(port), secrets.token_urlsafe(32)),
        )

    async def _listen(self) -> int:
        server = serve_page(self.create_app(), self.channel, "127.0.0.1:0")
        url = await self._stack.enter_async_context(server)
        return int(url.rpartition(":")[2])

    async def _open_for_telegram(self, user_id: int) -> Window | None:
        """Return the page of somebody in Telegram, opened at first use; None if not joined."""
        async with self._opening:
            if user_id not in self._of_telegram:
                today = get_local_date(self._world.clock())
                me = await self._database.run(lambda x: access.find_actor(x, user_id, today))
                if me is None:
                    return None
                name = self._world.get_person(user_id).first_name
                window = await self.open_window(PAGE_NUMBERS + 8 * user_id, name)
                await self._database.run(partial(self.add_account, me.person_id, window))
                self._of_telegram[user_id] = window
            return self._of_telegram[user_id]

    def add_account(self, person_id: int, window: Window, session: Session) -> None:
        """Give somebody who has joined in Telegram an account on the page, and sign it in."""
        session.add(Account(person_id=person_id, channel="page", user_id=window.id))
        session.flush()  # the actor is looked for by a plain query
        devices.sign_in(session, window.id, window.cookie[1], self._world.clock())


def sign_in_with_address(
    persona: Persona, kind: AddressKind, address: str, token: str, clock: Clock, session: Session
) -> None:
    """Sign in a persona's browser, set their notification address, and consent to Zalo."""
    now = clock()
    person_id = persona.seat.speaker.person_id
    devices.sign_in(session, persona.user_id, token, now)
    session.merge(NotificationAddress(person_id=person_id, kind=kind, address=address))
    if kind in ZALO_KINDS:
        session.flush()  # the consent locks that row
        allow_chat(session, person_id, kind, now)
