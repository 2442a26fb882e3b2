"""Detects dead processes and frees what they held; finds the jobs that have work."""

from datetime import datetime
from typing import TYPE_CHECKING, Any, LiteralString

from sqlalchemy import (
    Engine,
    Select,
    bindparam,
    delete,
    event,
    func,
    literal,
    select,
    union_all,
    update,
)
from sqlmodel import Session, col
from sqlmodel.sql.sqltypes import UTCDateTime

from bot.sending import outbox
from bot.storage.postgresql_checks import LIVENESS_LOCK
from models.people.tables import NotificationAddress, PushSubscription
from models.reminders.rules.plan import AT_LEAST
from models.shared.issued_papers import PaperFile
from models.shared.messaging_tables import (
    HEARTBEAT_NAMES,
    IS_WAITING,
    RUNNING,
    Alarm,
    Card,
    GroupPost,
    Lease,
    Letter,
    Mark,
    PendingNotification,
)
from models.shared.tables import fetch_prepared, select_columns

# -- liveness -------------------------------------------------------------------------------------
# On PostgreSQL each process holds an advisory lock, which the server frees when the process dies.
#
# So its cards, leases and letters can be released at once instead of after their timeouts. SQLite
# has one process, and every other holder is dead.


if TYPE_CHECKING:
    import psycopg


class ProcessLiveness:
    """Shows other processes on the same database that this one is alive."""

    def __init__(self, engine: Engine, holder: str) -> None:
        self._engine = engine
        self._holder = holder
        self._connection: psycopg.Connection[Any] | None = None
        if engine.dialect.name != "sqlite":  # which takes no lock; a listener slows each statement
            event.listen(engine, "engine_disposed", self._close_connection)

    def hold_lock(self) -> None:
        """Take the liveness lock unless it is held. Raises DBAPIError while the server is down."""
        if self._engine.dialect.name == "sqlite" or self._is_held():
            return
        self._close_connection()
        pooled = self._engine.raw_connection()
        self._connection = pooled.driver_connection
        pooled.detach()  # no longer the pool's: the lock goes when this connection is closed
        self._execute(
            "SELECT pg_advisory_lock(%s, %s)", LIVENESS_LOCK, _make_lock_key(self._holder)
        )

    def _is_held(self) -> bool:
        try:
            self._execute("SELECT 1")
        except self._engine.dialect.loaded_dbapi.Error:
            return False
        return self._connection is not None

    def _execute(self, statement: LiteralString, *numbers: int) -> None:
        if self._connection is not None:
            self._connection.autocommit = True
            self._connection.execute(statement, numbers or None)

    def _close_connection(self, *_engine: Engine) -> None:
        if self._connection is not None:
            self._connection.close()
            self._connection = None

    def release_dead_holders(self, session: Session) -> datetime | None:
        """Release the cards, leases and letters that dead processes held.

        If any of them was recorded as running, return the earliest of their last heartbeats.
        """
        dead = [
            holder for holder in self._list_other_holders(session) if not _is_alive(session, holder)
        ]
        if not dead:
            return None
        cards = update(Card).where(col(Card.held_by).in_(dead))
        session.execute(cards.values(held_by=None, held_until=None))
        theirs = delete(Lease).where(col(Lease.owner).in_(dead))
        leases = session.execute(theirs.returning(col(Lease.name), col(Lease.until))).all()
        if any(name == outbox.SENDING for name, _ in leases):
            outbox.release_held_letters(session)
        return min((until for name, until in leases if name.startswith(RUNNING)), default=None)

    def _list_other_holders(self, session: Session) -> set[str]:
        holders = select(col(Card.held_by)).where(col(Card.held_by).is_not(None)).distinct()
        owners = select(col(Lease.owner)).where(col(Lease.name).not_in(HEARTBEAT_NAMES))
        names = {*session.execute(holders).scalars(), *session.execute(owners).scalars()}
        return {name for name in names if name is not None} - {self._holder}


def _make_lock_key(holder: str) -> int:
    """Return the lock's second key: 31 bits of the holder's random name."""
    return int(holder[:8], 16) >> 1


def _is_alive(session: Session, holder: str) -> bool:
    if session.get_bind().dialect.name == "sqlite":
        return False
    lock = func.pg_try_advisory_xact_lock(LIVENESS_LOCK, _make_lock_key(holder))
    return not session.execute(select(lock)).scalar_one()


# -- jobs with work -------------------------------------------------------------------------------


_NOW = bindparam("now", type_=UTCDateTime())
_NO_LATER = bindparam("no_later", type_=UTCDateTime())
"""No alarm is later than this, unless it was set before the clock stepped back."""


def _select_job_if_any(job: str, row: Any, *conditions: Any) -> Select[Any]:
    return select_columns(literal(job).label("job")).where(
        select_columns(row).where(*conditions).exists()
    )


_WAITING = union_all(
    _select_job_if_any("refresh", Mark.id),
    _select_job_if_any("remind", Alarm.cluster_id, col(Alarm.at) <= _NOW),
    _select_job_if_any("remind", Alarm.cluster_id, col(Alarm.at) > _NO_LATER),
    _select_job_if_any("papers", PaperFile.id, col(PaperFile.sha256) == ""),
    _select_job_if_any("edit", Letter.id, col(Letter.stale)),
    _select_job_if_any("letters", Letter.id, IS_WAITING, col(Letter.not_before) <= _NOW),
    _select_job_if_any("groups", GroupPost.id, col(GroupPost.due_at) <= _NOW),
    _select_job_if_any(
        "bells", PendingNotification.person_id, col(PendingNotification.due_at) <= _NOW
    ),
    _select_job_if_any(
        "bells", NotificationAddress.person_id, col(NotificationAddress.due_at) <= _NOW
    ),
    _select_job_if_any("push", PushSubscription.device, col(PushSubscription.due_at) <= _NOW),
    _select_job_if_any("push", PushSubscription.device, col(PushSubscription.due_at) > _NO_LATER),
    _select_job_if_any("push", PushSubscription.device, col(PushSubscription.confirm_by) <= _NOW),
)


def find_jobs_with_work(session: Session, now: datetime) -> frozenset[str]:
    """Return the names of the jobs that have something to do now, in one query."""
    rows = fetch_prepared(session, _WAITING, now=now, no_later=now + AT_LEAST)
    return frozenset(row.job for row in rows)
