"""Routes each call to the channel that a chat id belongs to, and decrypts screens for it."""

from collections.abc import Callable, Sequence
from typing import Literal

from markupsafe import Markup

from bot.sending.channel import Channel, ChannelUnavailable, Photo
from bot.sending.screen_json import decrypt_screen
from models.people.tables import identify_channel
from models.shared.stored_screen import StoredScreen
from models.voting.ballot_sealing import Keys


class ChannelRouter:
    """A `Channel` over all channels. One that is missing raises ChannelUnavailable."""

    def __init__(
        self,
        keys: Keys,
        telegram: Channel | None,
        page: Channel | None,
        zalo: Channel | None,
        on_telegram_send: Callable[[], None],
    ) -> None:
        self.telegram = telegram
        self.page = page
        self.zalo = zalo
        self._keys = keys
        self._on_telegram_send = on_telegram_send

    def _find_channel(self, chat: int) -> Channel:
        channel = {"page": self.page, "zalo": self.zalo}.get(identify_channel(chat), self.telegram)
        if channel is None:
            raise ChannelUnavailable
        return channel

    @property
    def username(self) -> str:
        """The bot's name on Telegram; empty until it is known."""
        return self.telegram.username if self.telegram else ""

    @property
    def account(self) -> int:
        """The bot's id on Telegram; 0 until it is known."""
        return self.telegram.account if self.telegram else 0

    async def send(
        self, chat: int, shown: StoredScreen, *, silent: bool = False, letter: int = 0
    ) -> int:
        """Decrypt and send a screen, and return the message's id."""
        shown = decrypt_screen(shown, self._keys)
        channel = self._find_channel(chat)
        message = await channel.send(chat, shown, silent=silent, letter=letter)
        if channel is self.telegram:
            self._on_telegram_send()
        return message

    async def edit(self, chat: int, message: int, shown: StoredScreen) -> None:
        """Decrypt a screen, and replace a message with it."""
        await self._find_channel(chat).edit(chat, message, decrypt_screen(shown, self._keys))

    async def remove_buttons(self, chat: int, message: int) -> None:
        """Remove the buttons from a message."""
        await self._find_channel(chat).remove_buttons(chat, message)

    async def pin(self, chat: int, message: int) -> None:
        """Pin a message in a group."""
        await self._find_channel(chat).pin(chat, message)

    async def delete_message(self, chat: int, message: int) -> None:
        """Delete a message from the chat."""
        await self._find_channel(chat).delete_message(chat, message)

    async def send_secret(self, chat: int, words: Markup) -> None:
        """Send a text that must not be stored."""
        await self._find_channel(chat).send_secret(chat, words)

    async def answer_callback(self, chat: int, press: str, words: str, *, loud: bool) -> None:
        """Acknowledge a button press."""
        await self._find_channel(chat).answer_callback(chat, press, words, loud=loud)

    async def show_upload_status(self, chat: int, kind: Literal["photo", "document"]) -> None:
        """Show that a file is on its way."""
        await self._find_channel(chat).show_upload_status(chat, kind)

    async def send_document(self, chat: int, name: str, content: bytes, caption: Markup) -> None:
        """Send a file."""
        await self._find_channel(chat).send_document(chat, name, content, caption)

    async def send_photos(self, chat: int, photos: Sequence[Photo]) -> None:
        """Send one picture, or an album of up to ten."""
        await self._find_channel(chat).send_photos(chat, photos)

    async def download_file(self, chat: int, file: str) -> bytes:
        """Return the content of a file that was sent in this chat."""
        return await self._find_channel(chat).download_file(chat, file)

    async def stop(self) -> None:
        """Close Telegram and the page. Zalo shares its connections with its notifier."""
        for channel in (self.telegram, self.page):
            if channel is not None:
                await channel.stop()
