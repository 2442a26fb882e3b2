"""Reads on behalf of a signed-in browser. Whatever a handler writes meanwhile is rolled back."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TypeVar

from sqlmodel import Session
from starlette.requests import Request

from bot.clock import Clock
from bot.database import Database
from bot.page.channel import Page
from bot.page.errors import SignedOutError
from bot.page.visits import Visits
from bot.turns.events import Event
from handlers.turn import Turn
from models.people.actions import devices

T = TypeVar("T")


@contextmanager
def rolled_back(session: Session) -> Iterator[None]:
    """Undo all that the block writes."""
    savepoint = session.begin_nested()
    try:
        yield
    finally:
        savepoint.rollback()


class Reader:
    """Gives a request a turn without an event."""

    def __init__(self, database: Database, page: Page, clock: Clock) -> None:
        self._database, self._page, self._clock = database, page, clock
        self._visits = Visits(database, clock)

    def identify(self, session: Session, request: Request) -> int:
        """Return the chat that the browser is signed in to. Raises SignedOutError."""
        chat = devices.who_has(session, self._visits.token(request), self._clock())
        if chat is None:
            raise SignedOutError
        return chat

    def make_turn(self, session: Session, request: Request, chat: int = 0) -> Turn:
        """Return the turn of the browser's person; `chat` is given if it is identified already."""
        who, device = chat or self.identify(session, request), self._visits.device(request)
        event = Event("tap", who, private=True, user_id=who, device=device)
        return self._page.dispatcher.make_read_only_turn(session, event, self._clock())

    async def run(self, request: Request, work: Callable[[Turn], T], chat: int = 0) -> T:
        """Run work in one transaction, past the inbox."""
        return await self._database.run(lambda each: work(self.make_turn(each, request, chat)))

    async def read(self, request: Request, work: Callable[[Turn], T]) -> T:
        """Run a handler for its result alone."""

        def read(turn: Turn) -> T:
            with rolled_back(turn.session):
                return work(turn)

        return await self.run(request, read)
