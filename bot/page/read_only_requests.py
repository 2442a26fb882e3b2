"""Reads on behalf of a signed-in browser. Whatever a handler writes meanwhile is rolled back."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from datetime import datetime

from sqlalchemy import text
from sqlmodel import Session
from starlette.requests import Request

from bot.database import Database
from bot.page.channel import PageChannel
from bot.page.errors import SignedOutError
from bot.page.signing_in.language_choice import read_chosen_language
from bot.page.signing_in.visitor_cookies import Visits
from bot.timing.clock import Clock
from bot.turns.events import Event
from handlers.toolkit.turn import Turn
from models.people.actions.signing_in import devices
from models.shared.shared_reads import is_in_snapshot, share_reads


@contextmanager
def roll_back_afterwards(session: Session) -> Iterator[None]:
    """Undo all that the block writes."""
    if is_in_snapshot(session):  # a snapshot keeps no write either
        yield
        return
    savepoint = session.begin_nested()
    try:
        yield
    finally:
        savepoint.rollback()


@contextmanager
def begin_snapshot(session: Session) -> Iterator[None]:
    """Begin a transaction that sees one moment and reads nothing twice. Its work must not write."""
    with ExitStack() as stack:
        if session.get_bind().dialect.name == "sqlite":
            stack.enter_context(roll_back_afterwards(session))
        else:
            session.execute(text("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY"))
        stack.enter_context(share_reads(session, is_snapshot=True))
        yield


class PageReader:
    """Runs work for a signed-in browser in a `Turn` that no update has caused."""

    def __init__(self, database: Database, page: PageChannel, clock: Clock) -> None:
        self._database = database
        self._page = page
        self.clock = clock
        self._visits = Visits(database, clock)

    def identify(self, session: Session, request: Request) -> int:
        """Return the chat that the browser is signed in to. Raises SignedOutError."""
        chat = devices.find_signed_in_account(
            session, self._visits.read_token(request), self.clock()
        )
        if chat is None:
            raise SignedOutError
        return chat

    def make_turn(
        self, session: Session, request: Request, chat: int = 0, now: datetime | None = None
    ) -> Turn:
        """Return the turn of the browser's person; `chat` is given if it is identified already."""
        who = chat or self.identify(session, request)
        device = self._visits.identify_device(request)
        language = read_chosen_language(request)
        event = Event("tap", who, private=True, user_id=who, language=language, device=device)
        return self._page.dispatcher.make_read_only_turn(session, event, now or self.clock())

    async def run[T](self, request: Request, work: Callable[[Turn], T], chat: int = 0) -> T:
        """Run work in one transaction, bypassing the inbox. Its writes are committed."""
        return await self._database.run(
            lambda session: work(self.make_turn(session, request, chat))
        )

    async def read[T](self, request: Request, work: Callable[[Turn], T]) -> T:
        """Run work and return its result, rolling back whatever it writes."""

        def read(turn: Turn) -> T:
            with roll_back_afterwards(turn.session):
                return work(turn)

        return await self.run(request, read)
