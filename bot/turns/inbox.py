"""The durable inbox, and the order in which it is served: one person's updates after another."""

import asyncio
import json
from collections import Counter
from collections.abc import Awaitable, Callable, Iterable, Mapping
from datetime import datetime, timedelta
from typing import Any, Protocol

from sqlalchemy import bindparam, delete, func, update
from sqlalchemy.dialects import postgresql, sqlite
from sqlmodel import Session, col, select

from bot.logs import log_trouble
from bot.turns.events import kept_of, lane_of
from bot.turns.outcome import Wanted
from models.people.tables import channel_of
from models.shared.post import Inbox
from models.shared.tables import columns, fetch, write

# -- inbox ----------------------------------------------------------------------------------------
# The durable inbox: raw updates are committed here before they are acknowledged.


KEEP_DONE = timedelta(days=9)
"""Telegram's ids restart after a week of silence; until then a repeated delivery is known."""

_NEW = (col(Inbox.update_id), col(Inbox.lane))
_INSERT = {
    "sqlite": sqlite.insert(Inbox).on_conflict_do_nothing().returning(*_NEW),
    "postgresql": postgresql.insert(Inbox).on_conflict_do_nothing().returning(*_NEW),
}


class Busy(Exception):  # noqa: N818 - a state of the lane, not an error
    """Another process is serving this lane just now."""


def accept(session: Session, raws: Iterable[Mapping[str, Any]], now: datetime) -> list[int]:
    """Write updates down; returns the lanes of those that are new.

    A repeated delivery is one row. An update that is none of ours is written down as done.
    """
    rows = [_row(raw, now) for raw in raws]
    if not rows:
        return []
    connection = session.connection()
    new = connection.execute(_INSERT[connection.dialect.name], rows).all()
    return [lane for _, lane in sorted((each.update_id, each.lane) for each in new) if lane]


def _row(raw: Mapping[str, Any], now: datetime) -> dict[str, Any]:
    lane = lane_of(raw)
    return {
        "update_id": raw["update_id"],
        "lane": lane,
        "received_at": now,
        "body": json.dumps(kept_of(raw), ensure_ascii=False, separators=(",", ":")) if lane else "",
        "done_at": None if lane else now,
    }


_WAITING = columns(Inbox.update_id, Inbox.body, Inbox.received_at).where(
    col(Inbox.done_at).is_(None)
)
_OF_LANE = _WAITING.where(col(Inbox.lane) == bindparam("lane")).limit(1)
_NEXT = {
    "telegram": _OF_LANE.order_by(col(Inbox.update_id)),
    "page": _OF_LANE.order_by(col(Inbox.received_at), col(Inbox.update_id)),  # its ids are hashes
}
_NEXT["zalo"] = _NEXT["page"]
_ONE = _WAITING.where(col(Inbox.update_id) == bindparam("update_id")).with_for_update()
_DONE = (
    update(Inbox)
    .where(col(Inbox.update_id) == bindparam("of"))
    .values(done_at=bindparam("now"), body="", error=bindparam("reference"))
)


class Waiting(Protocol):
    """An update that is not done."""

    update_id: int
    body: str
    received_at: datetime


def next_of(session: Session, lane: int) -> Waiting | None:
    """The lane's oldest update that is not done. Raises Busy if another process has the lane."""
    if session.get_bind().dialect.name == "postgresql":
        free = session.execute(columns(func.pg_try_advisory_xact_lock(lane))).scalar_one()
        if not free:
            raise Busy
    return next(iter(fetch(session, _NEXT[channel_of(lane)], lane=lane)), None)


def waiting(session: Session, update_id: int) -> Waiting | None:
    """One update, unless it is done by now."""
    return next(iter(fetch(session, _ONE, update_id=update_id)), None)


def done(session: Session, update_id: int, now: datetime, error: str | None = None) -> None:
    """The update has had its effect, or met a bug: its body, a personal message, is emptied."""
    write(session, _DONE, of=update_id, now=now, reference=error)


def waiting_lanes(session: Session) -> list[int]:
    """Lanes with updates that are not done: after a restart, or from another process."""
    rows = session.exec(select(Inbox.lane).where(col(Inbox.done_at).is_(None)).distinct()).all()
    return list(rows)


def forget(session: Session, now: datetime) -> None:
    """Delete rows whose repetition Telegram has long given up."""
    session.execute(delete(Inbox).where(col(Inbox.done_at) < now - KEEP_DONE))


# -- lanes ----------------------------------------------------------------------------------------
# Lanes: one person's updates in order, different people side by side.


AT_ONCE = 64
BUSY_PAUSE = 0.02
FIRST_PAUSE = 0.25
LONGEST_PAUSE = 5.0


class Lanes:
    """Serves each lane by one task at a time; `serve` takes one turn and says if there was one.

    Where a turn wants a file fetched or parsed, `fetch` does it, and the turn is taken again.
    """

    def __init__(
        self,
        serve: Callable[[int], Awaitable[bool]],
        fetch: Callable[[int, Wanted], Awaitable[None]],
    ) -> None:
        self._serve = serve
        self._fetch = fetch
        self._due: Counter[int] = Counter()
        self._tasks: dict[int, asyncio.Task[None]] = {}
        self._slots = asyncio.Semaphore(AT_ONCE)
        self._stopping = False

    def wake(self, lane: int) -> None:
        """An update of this lane is in the inbox."""
        self._due[lane] += 1
        if lane not in self._tasks and not self._stopping:
            self._tasks[lane] = asyncio.create_task(self._run(lane))

    def wake_all(self, lane: int) -> None:
        """Updates of this lane wait, nobody knows how many: serve until there are none."""
        self._due[lane] += 1_000_000
        self.wake(lane)

    def is_busy(self) -> bool:
        """Whether any lane is being served."""
        return bool(self._tasks)

    def is_served(self, lane: int) -> bool:
        """Whether this process is at it."""
        return lane in self._tasks

    async def settle(self) -> None:
        """Wait until every lane that was woken is served."""
        while self._tasks:
            await asyncio.gather(*self._tasks.values(), return_exceptions=True)

    async def stop(self) -> None:
        """Finish the turns under way; what has not begun stays in the inbox."""
        self._stopping = True
        await self.settle()

    async def _run(self, lane: int) -> None:
        try:
            while self._due[lane] > 0 and not self._stopping:
                await self._turn(lane)
        finally:
            del self._tasks[lane]
            if self._due[lane] <= 0 or self._stopping:
                del self._due[lane]
            elif lane not in self._tasks:
                self._tasks[lane] = asyncio.create_task(self._run(lane))

    async def _turn(self, lane: int) -> None:
        """One turn, however often the database has to be asked for it."""
        pause = FIRST_PAUSE
        wanted: Wanted | None = None
        while not self._stopping:
            due = self._due[lane]
            try:
                if wanted is not None:
                    await self._fetch(lane, wanted)
                    wanted = None
                async with self._slots:  # not held while the lane has to wait
                    found = await self._serve(lane)
            except Wanted as error:
                wanted = error
                continue
            except Busy:
                await asyncio.sleep(BUSY_PAUSE)
                continue
            except Exception as error:  # noqa: BLE001 - the row is still there: try again
                log_trouble("lane", error)
                await asyncio.sleep(pause)
                pause = min(pause * 2, LONGEST_PAUSE)
                continue
            self._due[lane] -= 1 if found else due  # what was woken meanwhile stays due
            return
