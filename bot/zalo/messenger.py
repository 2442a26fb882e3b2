"""What the clients of Zalo's two platforms have in common."""

from typing import Protocol, runtime_checkable

from bot.sending.channel import BoldRuns, Notifier
from bot.sending.paced_queue import PacedQueue


@runtime_checkable
class Messenger(Notifier, Protocol):
    """One of Zalo's two platforms."""

    queue: PacedQueue
    """All that the platform is to send waits for its turn here."""

    async def write(self, address: str, text: str, bold: BoldRuns = ()) -> int:
        """Send a text; return when Zalo took it in milliseconds, or 0 if it does not say."""

    async def fetch(self, url: str) -> bytes:
        """Download a photo that somebody has sent."""
