"""Which way a chat is reached: told by its number. Uncast choices come to light only here."""

from collections.abc import Sequence
from typing import Literal

from markupsafe import Markup

from bot.channel import Away, Channel, Photo, Shown
from bot.sending.stored import unveiled
from models.people.tables import channel_of
from models.voting.keys import Keys


class Switchboard:
    """All channels as one. One that is not there, or has not answered yet, is away."""

    def __init__(
        self,
        keys: Keys,
        telegram: Channel | None,
        page: Channel | None,
        zalo: Channel | None = None,
    ) -> None:
        self.telegram, self.page, self.zalo, self._keys = telegram, page, zalo, keys

    def _to(self, chat: int) -> Channel:
        found = {"page": self.page, "zalo": self.zalo}.get(channel_of(chat), self.telegram)
        if found is None:
            raise Away
        return found

    @property
    def username(self) -> str:
        """The bot's name at Telegram; empty as long as nobody knows it."""
        return self.telegram.username if self.telegram else ""

    @property
    def account(self) -> int:
        """The bot's number at Telegram; 0 as long as nobody knows it."""
        return self.telegram.account if self.telegram else 0

    async def send(self, chat: int, shown: Shown, *, silent: bool = False, letter: int = 0) -> int:
        """A new message; its number."""
        shown = unveiled(shown, self._keys)
        return await self._to(chat).send(chat, shown, silent=silent, letter=letter)

    async def edit(self, chat: int, message: int, shown: Shown) -> None:
        """Change a message in place."""
        await self._to(chat).edit(chat, message, unveiled(shown, self._keys))

    async def disarm(self, chat: int, message: int) -> None:
        """Take the buttons from a message that is no longer the card."""
        await self._to(chat).disarm(chat, message)

    async def pin(self, chat: int, message: int) -> None:
        """Have a group's card at hand."""
        await self._to(chat).pin(chat, message)

    async def remove(self, chat: int, message: int) -> None:
        """Delete what a person has typed or sent."""
        await self._to(chat).remove(chat, message)

    async def say(self, chat: int, words: Markup) -> None:
        """A message that is kept nowhere by us."""
        await self._to(chat).say(chat, words)

    async def answer(self, chat: int, press: str, words: str, *, loud: bool) -> None:
        """What a press has led to, in a line."""
        await self._to(chat).answer(chat, press, words, loud=loud)

    async def announce(self, chat: int, kind: Literal["photo", "document"]) -> None:
        """That a file is being made."""
        await self._to(chat).announce(chat, kind)

    async def document(self, chat: int, name: str, content: bytes, caption: Markup) -> None:
        """A file."""
        await self._to(chat).document(chat, name, content, caption)

    async def photos(self, chat: int, photos: Sequence[Photo]) -> None:
        """One picture, or an album of up to ten."""
        await self._to(chat).photos(chat, photos)

    async def fetch(self, chat: int, file: str) -> bytes:
        """A file that was sent in this chat."""
        return await self._to(chat).fetch(chat, file)

    async def stop(self) -> None:
        """Let go of what they hold."""
        for each in (self.telegram, self.page):
            if each is not None:
                await each.stop()
