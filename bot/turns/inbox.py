"""The transactional inbox: updates are committed before they are acknowledged.

A lane is one person's queue of updates. It is handled in order; different lanes run concurrently.

python-telegram-bot's `Updater` and `Application` are not used, because they acknowledge an update
before the work is done and lose their queue with the process.
"""

import asyncio
import json
from collections import Counter
from collections.abc import Awaitable, Callable, Iterable, Mapping
from datetime import datetime, timedelta
from typing import Any, Protocol

from sqlalchemy import BigInteger, bindparam, delete, func, update
from sqlalchemy.dialects import postgresql, sqlite
from sqlmodel import Session, col, select

from bot.system.logs import log_error
from bot.turns.events import get_lane_id, strip_quoted_messages
from bot.turns.outcome import PreparationNeeded
from models.people.tables import identify_channel
from models.shared.messaging_tables import Inbox
from models.shared.tables import execute_write, fetch_prepared, select_columns

KEEP_DONE = timedelta(days=9)
"""How long duplicates are recognised. Telegram's ids restart after a week of silence."""
_RESENT_FOR = timedelta(days=1)
"""How long Telegram tries to deliver an update."""
_OVERTAKEN_BY_AT_MOST = 1_000_000
"""Keeps a search by id away from the hashes that other channels have for ids."""

_NEW = (col(Inbox.update_id), col(Inbox.lane))
_INSERT = {
    "sqlite": sqlite.insert(Inbox).on_conflict_do_nothing().returning(*_NEW),
    "postgresql": postgresql.insert(Inbox).on_conflict_do_nothing().returning(*_NEW),
}


class LaneBusy(Exception):  # noqa: N818 - a state of the lane, not an error
    """Another process is handling this lane."""


def store_updates(session: Session, raws: Iterable[Mapping[str, Any]], now: datetime) -> list[int]:
    """Insert updates, ignoring duplicates, and return the lanes of the new ones.

    An update that the bot ignores is stored as done.
    """
    rows = [_make_row(raw, now) for raw in raws]
    if not rows:
        return []
    connection = session.connection()
    new = connection.execute(_INSERT[connection.dialect.name], rows).all()
    return [lane for _, lane in sorted((row.update_id, row.lane) for row in new) if lane]


def _make_row(raw: Mapping[str, Any], now: datetime) -> dict[str, Any]:
    lane = get_lane_id(raw)
    return {
        "update_id": raw["update_id"],
        "lane": lane,
        "received_at": now,
        "body": json.dumps(strip_quoted_messages(raw), ensure_ascii=False, separators=(",", ":"))
        if lane
        else "",
        "done_at": None if lane else now,
    }


_WAITING = select_columns(Inbox.update_id, Inbox.body, Inbox.received_at).where(
    col(Inbox.done_at).is_(None)
)
_OF_LANE = _WAITING.where(col(Inbox.lane) == bindparam("lane")).limit(1)
_NEXT = {
    "telegram": _OF_LANE.order_by(col(Inbox.update_id)),
    "page": _OF_LANE.order_by(col(Inbox.received_at), col(Inbox.update_id)),  # its ids are hashes
}
_NEXT["zalo"] = _NEXT["page"]
_LOCK_LANE = select_columns(
    func.pg_try_advisory_xact_lock(bindparam("lane", type_=BigInteger())).label("is_locked")
)
_IS_UPDATE = col(Inbox.update_id) == bindparam("update_id")
_WAIT_FOR_LANE = select_columns(func.pg_advisory_xact_lock(Inbox.lane).label("lock")).where(
    _IS_UPDATE
)
_ONE = _WAITING.where(_IS_UPDATE)
_DONE = (
    update(Inbox)
    .where(col(Inbox.update_id) == bindparam("of"))
    .values(done_at=bindparam("now"), body="", error=bindparam("reference"))
)


class PendingUpdate(Protocol):
    """An inbox row that has not been handled."""

    update_id: int
    body: str
    received_at: datetime


def find_next_update(session: Session, lane: int) -> PendingUpdate | None:
    """Return the lane's oldest pending update. Raises LaneBusy if another process has the lane."""
    is_shared = session.get_bind().dialect.name == "postgresql"
    if is_shared and not fetch_prepared(session, _LOCK_LANE, lane=lane)[0].is_locked:
        raise LaneBusy
    return next(iter(fetch_prepared(session, _NEXT[identify_channel(lane)], lane=lane)), None)


def lock_pending_update(session: Session, update_id: int) -> PendingUpdate | None:
    """Lock an update's lane, and return the update; None if it has been handled meanwhile.

    A turn takes its lane, its card and then its row. Whoever took the row first could deadlock.
    """
    if session.get_bind().dialect.name == "postgresql":
        session.execute(_WAIT_FOR_LANE, {"update_id": update_id})
    return next(iter(fetch_prepared(session, _ONE, update_id=update_id)), None)


def mark_done(session: Session, update_id: int, now: datetime, error: str | None = None) -> None:
    """Mark an update as handled, and erase its body, which is a personal message."""
    execute_write(session, _DONE, of=update_id, now=now, reference=error)


def list_overtaking_times(
    session: Session, lane: int, update_id: int, now: datetime
) -> frozenset[datetime]:
    """List when those of a Telegram lane's later updates arrived that are already handled.

    A webhook has several connections, so an update can arrive after its successor.
    """
    later = select(Inbox.received_at).where(
        col(Inbox.update_id).between(update_id + 1, update_id + _OVERTAKEN_BY_AT_MOST),
        Inbox.lane == lane,
        col(Inbox.done_at) > now - _RESENT_FOR,
    )
    return frozenset(session.exec(later))


def list_pending_lanes(session: Session) -> list[int]:
    """List the lanes with pending updates, such as those left by a restart or another process."""
    rows = session.exec(select(Inbox.lane).where(col(Inbox.done_at).is_(None)).distinct()).all()
    return list(rows)


def delete_old_updates(session: Session, now: datetime) -> None:
    """Delete handled updates that are too old to be delivered again."""
    session.execute(delete(Inbox).where(col(Inbox.done_at) < now - KEEP_DONE))


# -- lanes ----------------------------------------------------------------------------------------


AT_ONCE = 64
BUSY_PAUSE = 0.02
FIRST_PAUSE = 0.25
LONGEST_PAUSE = 5.0


class Lanes:
    """Runs one task for each lane that has pending updates.

    `serve` handles one update and says whether there was one. If it raises PreparationNeeded,
    `fetch` downloads or parses the file and the update is handled again.
    """

    def __init__(
        self,
        serve: Callable[[int], Awaitable[bool]],
        fetch: Callable[[int, PreparationNeeded], Awaitable[None]],
    ) -> None:
        self._serve = serve
        self._fetch = fetch
        self._due: Counter[int] = Counter()
        self._tasks: dict[int, asyncio.Task[None]] = {}
        self._slots = asyncio.Semaphore(AT_ONCE)
        self._stopping = False

    def schedule_update(self, lane: int) -> None:
        """Have one more update of this lane handled."""
        self._due[lane] += 1
        if lane not in self._tasks and not self._stopping:
            self._tasks[lane] = asyncio.create_task(self._run_lane(lane))

    def schedule_backlog(self, lane: int) -> None:
        """Have this lane's updates handled until none is left."""
        self._due[lane] += 1_000_000
        self.schedule_update(lane)

    def is_busy(self) -> bool:
        """Say whether any lane is being handled."""
        return bool(self._tasks)

    def is_running(self, lane: int) -> bool:
        """Say whether this process is handling the lane."""
        return lane in self._tasks

    async def wait_until_idle(self) -> None:
        """Wait until all scheduled updates have been handled."""
        while self._tasks:
            await asyncio.gather(*self._tasks.values(), return_exceptions=True)

    async def stop(self) -> None:
        """Finish the running turns; the other updates stay in the inbox."""
        self._stopping = True
        await self.wait_until_idle()

    async def _run_lane(self, lane: int) -> None:
        try:
            while self._due[lane] > 0 and not self._stopping:
                await self._handle_with_retries(lane)
        finally:
            del self._tasks[lane]
            if self._due[lane] <= 0 or self._stopping:
                del self._due[lane]
            elif lane not in self._tasks:
                self._tasks[lane] = asyncio.create_task(self._run_lane(lane))

    async def _handle_with_retries(self, lane: int) -> None:
        """Handle one update, retrying with backoff until the database takes it."""
        pause = FIRST_PAUSE
        wanted: PreparationNeeded | None = None
        while not self._stopping:
            due = self._due[lane]
            try:
                if wanted is not None:
                    await self._fetch(lane, wanted)
                    wanted = None
                async with self._slots:  # not held while the lane has to wait
                    was_served = await self._serve(lane)
            except PreparationNeeded as error:
                wanted = error
                continue
            except LaneBusy:
                await asyncio.sleep(BUSY_PAUSE)
                continue
            except Exception as error:  # noqa: BLE001 - the row is still there: try again
                log_error("lane", error)
                await asyncio.sleep(pause)
                pause = min(pause * 2, LONGEST_PAUSE)
                continue
            self._due[lane] -= 1 if was_served else due  # updates scheduled meanwhile stay due
            return
