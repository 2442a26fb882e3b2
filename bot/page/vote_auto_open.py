"""Brings a vote that has just opened to the tabs of a whole hall.

When a vote opens in a meeting, the waiting request is answered with the ballot itself. The letter
that announces the vote is still enqueued with the opening, since a crash could lose a later one. It
is dropped if the ballot has arrived first.
"""

import asyncio
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from urllib.parse import unquote

from sqlmodel import Session
from starlette.requests import Request

from bot.database import TRANSIENT, Database
from bot.network.browser_key import BrowserKey
from bot.page.channel import PageChannel
from bot.page.errors import FRAGMENT
from bot.page.read_only_requests import PageReader, begin_snapshot
from bot.page.screens import Screens, TabDelivery, TabVersion
from bot.page.signing_in.sign_in import must_enter_pin
from bot.page.signing_in.visitor_cookies import Visits
from bot.system.logs import log_error
from bot.timing.clock import Clock
from models.people.actions.signing_in import devices
from models.shared.refusals import Refusal
from models.voting.actions.opening_letters import drop_opening_letter

TABS_AT_ONCE = 32
"""Tabs per transaction: a usual hall, so that the first phones' next polls delay no others."""
_BALLOT = re.compile(r"ballot\.(?:show|vote|sure):([0-9]{1,9})(?::.*)?")

NewVote = TabDelivery | str | None
"""A ballot, the address of a screen that the tab must ask for itself, or no new vote."""


@dataclass(frozen=True, slots=True, repr=False)
class _Tab:
    request: Request
    seen: TabVersion


class TabFollower:
    """Serves tabs that woke together in one read-only transaction, so that they share their reads.

    Only rows are shared, and only between equal queries. Each tab is identified, checked for its
    PIN and drawn by itself.
    """

    def __init__(self, database: Database, page: PageChannel, clock: Clock) -> None:
        self._database = database
        self._page = page
        self._clock = clock
        self._visits = Visits(database, clock)
        self._reader = PageReader(database, page, clock)
        self._gathering: tuple[list[_Tab], asyncio.Task[list[NewVote]]] | None = None

    async def find_new_vote(self, request: Request, seen: TabVersion) -> NewVote:
        """Return the vote that has opened since the tab's screen was drawn and should come up."""
        if self._gathering is None or len(self._gathering[0]) == TABS_AT_ONCE:
            new: list[_Tab] = []
            self._gathering = new, asyncio.create_task(self._serve_tabs(new))
        tabs, serving = self._gathering
        place = len(tabs)
        tabs.append(_Tab(request, seen))
        return (await asyncio.shield(serving))[place]

    def note_shown_ballot(self, session: Session, request: Request, chat: int, route: str) -> None:
        """Drop the letter about a vote if a script's poll proves that its ballot is shown."""
        if FRAGMENT in request.headers and (ballot := _BALLOT.fullmatch(route)):
            drop_opening_letter(session, chat, int(ballot[1]), self._clock())

    async def _serve_tabs(self, tabs: Sequence[_Tab]) -> list[NewVote]:
        if self._gathering and self._gathering[0] is tabs:
            self._gathering = None
        try:
            return await self._database.run(partial(self._read_all, tabs=tabs))
        except TRANSIENT:
            raise
        except Exception as error:  # noqa: BLE001 - each tab is then refreshed by itself
            log_error("follow", error)
            return [None] * len(tabs)

    def _read_all(self, session: Session, tabs: Sequence[_Tab]) -> list[NewVote]:
        with begin_snapshot(session):
            now = self._clock()
            return [self._read_one(session, tab, now) for tab in tabs]

    def _read_one(self, session: Session, tab: _Tab, now: datetime) -> NewVote:
        token = self._visits.read_token(tab.request)
        chat = devices.find_chat(session, token, now)
        if chat is None:  # signed out while it waited; refreshing the tab will say so
            return None
        turn = self._reader.make_turn(session, tab.request, chat, now)
        screens = Screens(turn, BrowserKey(token), self._page.dispatcher.reading)
        url = screens.find_new_vote(tab.seen)
        route = unquote(url.removeprefix("/s/"))
        if _BALLOT.fullmatch(route):
            with suppress(Refusal):  # its address will say why
                if not must_enter_pin(session, token, route, now):
                    return replace(screens.open(route), followed=url)
        return url or None
