"""Who follows the tour while it is played for them, which sets its pace."""

import asyncio
from datetime import timedelta

from bot.demo.tour.background import notify_at_once
from bot.demo.tour.installation import Installation


class Audience:
    """Somebody at a browser, who sees the screens change and needs time to read them."""

    def note_press(self, place: str, label: str) -> None:
        """Take note of a button that is pressed in `head` or `telegram`. A browser shows it."""

    def note_page(self, text: str) -> None:
        """Take note that the head has come to another screen. A browser shows it."""

    async def wait(self, seconds: float) -> None:
        """Let time pass between two moves."""
        await asyncio.sleep(seconds)


class HurriedAudience(Audience):
    """Nobody is watching, so time passes only on the tour's clock."""

    def __init__(self, installation: Installation) -> None:
        self._installation = installation

    async def wait(self, seconds: float) -> None:
        """Wait for the messages that are on their way, and move the clock on."""
        app = self._installation.app
        await app.settle()
        await app.letter_sender.wait_until_idle()  # the scheduler may have taken the letters
        await notify_at_once(app)
        self._installation.clock.advance(timedelta(seconds=seconds))
