"""The page as a channel: a card is drawn on request, and letters are stored to show with it."""

import asyncio
import os
import re
import secrets
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from weakref import WeakValueDictionary

from markupsafe import Markup
from sqlmodel import Session, col, select

from bot.database import Database
from bot.files.store import write_durably
from bot.page.long_polling import Changes
from bot.page.polling_tickets import Tickets
from bot.sending.cards import CARD
from bot.sending.channel import MessageNotFound, MessageRejected, TextOnlyChannel
from bot.sending.page_letters import find_page_letter_id, store_page_letter
from bot.timing.clock import Clock
from bot.turns.dispatch import Dispatcher
from models.shared.messaging_tables import PageLetter
from models.shared.stored_screen import StoredScreen
from models.shared.topic_versions import add_changes, make_chat_topic

FILE_LASTS = timedelta(days=1)
CAME_LASTS = timedelta(days=2)
_KEY = re.compile(r"[A-Za-z0-9_-]{22}")
_PRIVATE = 0o700


class Shelf:
    """Temporary storage for uploads or downloads, under keys that cannot be guessed."""

    def __init__(self, folder: Path, lasts: timedelta) -> None:
        self._folder = folder
        self._lasts = lasts

    def put(self, content: bytes, now: datetime) -> str:
        """Store a file and return its key. Expired files are deleted first."""
        self._folder.mkdir(_PRIVATE, parents=True, exist_ok=True)
        for path in self._folder.iterdir():
            with suppress(FileNotFoundError):  # another request was quicker
                if path.stat().st_mtime < (now - self._lasts).timestamp():
                    path.unlink()
        key = secrets.token_urlsafe(16)
        write_durably(self._folder / key, content)
        os.utime(self._folder / key, (now.timestamp(), now.timestamp()))
        return key

    def get(self, key: str, now: datetime, within: timedelta | None = None) -> bytes | None:
        """Return a file's content; None if it is unknown, expired, or older than `within`."""
        path = self._folder / key
        oldest = now - (within or self._lasts)
        try:
            if not _KEY.fullmatch(key) or path.stat().st_mtime < oldest.timestamp():
                return None
            return path.read_bytes()
        except FileNotFoundError:
            return None


class PageChannel(TextOnlyChannel):
    """The channel of browsers. Cards are not sent: waiting requests are woken, and read them."""

    username = ""
    account = 0
    dispatcher: Dispatcher

    def __init__(self, database: Database, clock: Clock, folder: Path) -> None:
        self._database = database
        self._clock = clock
        self.out = Shelf(folder / "out", FILE_LASTS)
        self.came = Shelf(folder / "in", CAME_LASTS)
        self.changes = Changes(database, clock)
        self.tickets = Tickets(folder / "ticket-key", clock)
        self._expected: WeakValueDictionary[int, asyncio.Event] = WeakValueDictionary()

    def expect(self, update_id: int) -> asyncio.Event:
        """Return an event that is set if this process finishes the update."""
        return self._expected.setdefault(update_id, asyncio.Event())

    def wake_requests(self, update_id: int) -> None:
        """Wake the requests that wait for this update."""
        if finished := self._expected.get(update_id):
            finished.set()

    async def store_download(self, content: bytes) -> str:
        """Keep a file for downloading, and return its key."""
        return await asyncio.to_thread(self.out.put, content, self._clock())

    # -- the channel --------------------------------------------------------------------------

    async def send(
        self, chat: int, shown: StoredScreen, *, silent: bool = False, letter: int = 0
    ) -> int:
        """Store a letter for its reader and return its id. For a card, only return CARD."""
        del silent  # nothing makes a sound here
        number = CARD
        if letter:
            work = partial(_keep, chat=chat, letter=letter, shown=shown, now=self._clock())
            number = await self._database.run(work)
        return number

    async def edit(self, chat: int, message: int, shown: StoredScreen) -> None:
        """Replace a stored letter's screen; a card needs no edit. Raises MessageNotFound."""
        if message != CARD:
            work = partial(_reword, chat=chat, message=message, shown=shown)
            if not await self._database.run(work):
                raise MessageNotFound

    async def send_secret(self, chat: int, words: Markup) -> None:
        """Do nothing: secrets reach a browser only in the reply to its request."""

    async def download_file(self, chat: int, file: str) -> bytes:
        """Return a file that was uploaded on the page. Raises MessageRejected if it is gone."""
        del chat
        content = await asyncio.to_thread(self.came.get, file, self._clock())
        if content is None:
            raise MessageRejected
        return content

    async def stop(self) -> None:
        """Release the requests that wait for changes."""
        self.changes.stop()


def _keep(session: Session, chat: int, letter: int, shown: StoredScreen, now: datetime) -> int:
    store_page_letter(session, chat, letter, shown, now)
    add_changes(session, [make_chat_topic(chat)])
    return find_page_letter_id(session, letter)


def _reword(session: Session, chat: int, message: int, shown: StoredScreen) -> bool:
    row = session.exec(
        select(PageLetter).where(PageLetter.id == message, col(PageLetter.chat_id) == chat)
    ).first()
    if row is not None:
        row.screen = shown.copy()
        add_changes(session, [make_chat_topic(chat)])
    return row is not None
