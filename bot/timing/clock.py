"""Clocks. Only this module reads the system time; other code is given a clock or a time."""

from collections.abc import Callable
from datetime import UTC, datetime, timedelta

Clock = Callable[[], datetime]


def read_system_clock() -> datetime:
    """Return the system time as an aware datetime in UTC."""
    return datetime.now(UTC)  # noqa: TID251 - the one place that reads the time


class MovableClock:
    """The system time plus an adjustable offset, for the demo and for tests.

    It keeps ticking. Moving it back is allowed, as a host's clock may step back.
    """

    def __init__(self, source: Clock = read_system_clock) -> None:
        self._source = source
        self._offset = timedelta()

    def __call__(self) -> datetime:
        """Return this clock's time as an aware datetime in UTC."""
        return self._source() + self._offset

    def set(self, now: datetime) -> None:
        """Set the clock to `now`. Raises ValueError if that has no time zone."""
        if now.tzinfo is None:
            raise ValueError("a moment needs its time zone")
        self._offset = now - self._source()

    def advance(self, by: timedelta) -> None:
        """Move the clock forward, or back if `by` is negative."""
        self._offset += by
