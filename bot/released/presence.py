"""The calls by which released versions noticed absences. They lead to `Presence`."""

import time
from datetime import UTC, datetime, timedelta
from typing import Any

POLL_SILENCE = timedelta(seconds=75)


def steady_clock() -> datetime:
    """Return a time that is only good for differences: it counts sleep, but no clock step."""
    # Linux leaves sleep out of its monotonic clock; Windows does not.
    boot = getattr(time, "CLOCK_BOOTTIME", None)
    return datetime.fromtimestamp(time.clock_gettime(boot) if boot else time.monotonic(), UTC)


def extend_upkeep(cls: Any) -> None:
    """Give `Upkeep` the methods that have moved to its `presence`."""

    async def record_heartbeat(self: Any) -> None:
        await self.presence.record_heartbeat()

    def note_poll_answered(self: Any) -> None:
        self.presence.note_answer("telegram")

    def note_telegram_unavailable(self: Any) -> None:
        self.presence.answered_at["telegram"] = datetime.min.replace(tzinfo=UTC)

    def is_telegram_silent(self: Any) -> bool:
        answered_at = self.presence.answered_at.get("telegram")
        return answered_at is not None and not self.presence.is_within(answered_at, POLL_SILENCE)

    cls.record_heartbeat = record_heartbeat
    cls.note_poll_answered = note_poll_answered
    cls.note_telegram_unavailable = note_telegram_unavailable
    cls.is_telegram_silent = is_telegram_silent
