"""Notes in memory what the channels carry and how their calls fail, and stores it in batches."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import partial

from sqlmodel import Session

from bot.database import Database
from bot.sending.channel import Notifier
from bot.system.logs import LOG
from bot.timing.clock import Clock
from bot.timing.service_clock import ServiceClock
from models.people.tables import AddressKind
from models.shared.channel_status import (
    CallError,
    Direction,
    count_error,
    record_failure,
    record_traffic,
)

STORED_EVERY = timedelta(seconds=5)
UPDATE = "update"
"""The `CallError.call` of an incoming update whose shape is unknown."""


@dataclass(slots=True)
class CallLog:
    """How the calls of a channel's client have ended since they were last stored."""

    errors: Counter[CallError] = field(default_factory=Counter)
    failures: dict[Direction, CallError | None] = field(default_factory=dict)
    """The outcome of the last attempt to send, and to receive; None is a success."""
    times: dict[Direction, datetime] = field(default_factory=dict)
    clock: ServiceClock = field(default_factory=ServiceClock)
    """It is told the date of each of the service's own answers."""

    def note_error(self, error: CallError, stops: Direction | None = None) -> None:
        """Count an error. If it `stops` a direction, that fails until its next success."""
        self.errors[error] += 1
        if stops:
            self.failures[stops] = error

    def note_unknown_update(self, channel: str, shape: CallError) -> None:
        """Count and log an update of unknown shape, which may have been somebody's message."""
        LOG.warning("unknown update channel=%s outline=%s", channel, shape.outline)
        self.note_error(shape)

    def note_success(self, direction: Direction | None) -> None:
        """Note that a call has worked; without a direction, it neither sends nor receives."""
        if direction:
            self.failures[direction] = None

    def drain(self) -> CallLog:
        """Return all that was noted, and forget it."""
        noted = replace(self)
        self.errors = Counter()
        self.failures = {}
        self.times = {}
        return noted


class TrafficLog:
    """Keeps the proofs of busy channels off the path of their messages."""

    def __init__(
        self, database: Database, clock: Clock, notifiers: Mapping[AddressKind, Notifier]
    ) -> None:
        self._database = database
        self._clock = clock
        self.calls = {"telegram": CallLog()}
        for kind, notifier in notifiers.items():
            if isinstance(calls := getattr(notifier, "calls", None), CallLog):
                self.calls[kind.value] = calls

    def note(self, channel: str, direction: Direction) -> None:
        """Note that a message has just gone out or come in."""
        self.calls[channel].times[direction] = self._clock()
        self.calls[channel].note_success(direction)

    async def store(self) -> None:
        """Store what was noted since the last time."""
        for channel, calls in self.calls.items():
            if calls.errors or calls.failures:
                await self._database.run(partial(_write, channel, calls.drain(), self._clock()))


def _write(channel: str, calls: CallLog, now: datetime, session: Session) -> None:
    for error, times in calls.errors.items():
        count_error(session, channel, error, now, times)
    for direction, moment in sorted(calls.times.items()):
        record_traffic(session, channel, direction, moment)
    for direction, failure in calls.failures.items():
        record_failure(session, channel, direction, failure)
