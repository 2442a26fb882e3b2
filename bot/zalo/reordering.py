"""Puts polled messages back into their order, since one poll's answer can overtake another's."""

import asyncio
from collections.abc import Callable

from bot.zalo.incoming_messages import ZaloMessage

HOLD_SECONDS = 0.3


class Reordering:
    """Holds each message briefly, and releases it after those that Zalo has dated earlier."""

    def __init__(self, release: Callable[[ZaloMessage], None]) -> None:
        self._release = release
        self._held: list[ZaloMessage] = []

    def hold(self, message: ZaloMessage) -> None:
        """Take a message. One without a date stays behind those that have come before it."""
        place = len(self._held)
        while place and 0 < message.sent_at < self._held[place - 1].sent_at:
            place -= 1
        self._held.insert(place, message)
        asyncio.get_running_loop().call_later(HOLD_SECONDS, self._release_through, message)

    def release_all(self) -> None:
        """Release what is held, without waiting."""
        while self._held:
            self._release(self._held.pop(0))

    def _release_through(self, message: ZaloMessage) -> None:
        while any(held is message for held in self._held):
            self._release(self._held.pop(0))
