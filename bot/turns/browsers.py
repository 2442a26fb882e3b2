"""What the running bot needs of the page beyond a channel: a browser waits for its answer."""

from typing import Protocol

from bot.channel import Channel
from bot.turns.dispatch import Dispatcher


class Browsers(Channel, Protocol):
    """The page's side of a turn."""

    dispatcher: Dispatcher
    """Set by the bot: the page draws screens with it outside any turn."""

    async def shelve(self, content: bytes) -> str:
        """Keep a file for downloading, and return its key."""

    def finish(self, update_id: int) -> None:
        """Wake the requests that wait for this update."""
