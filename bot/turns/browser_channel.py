"""The page's interface beyond `Channel`: a browser's request waits for its turn."""

from typing import Protocol

from bot.sending.channel import Channel
from bot.turns.dispatch import Dispatcher


class DirectChannel(Channel, Protocol):
    """A channel whose requests receive the result of their turn directly."""

    dispatcher: Dispatcher
    """Set by the bot: the page draws screens with it outside any turn."""

    async def store_download(self, content: bytes) -> str:
        """Store a file for downloading, and return its key."""

    def wake_requests(self, update_id: int) -> None:
        """Wake the requests that wait for this update."""
