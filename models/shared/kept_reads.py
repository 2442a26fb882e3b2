"""Keep a costly read until its transaction changes it. Nothing outlives the transaction."""

import re
from collections.abc import Callable, Collection, Hashable
from typing import Any

from sqlalchemy import Connection, event
from sqlalchemy.orm import SessionTransaction
from sqlmodel import Session, SQLModel

from models.shared.memo import Memo

_KEPT = "kept reads"
_ANY_TABLE = "*"
_WRITTEN_TABLE = re.compile(r'\b(?:INSERT INTO|DELETE FROM|UPDATE(?= \S+ SET)) "?(\w+)')
_LOCK = re.compile(r"\bFOR (?:NO KEY UPDATE|UPDATE|KEY SHARE|SHARE)\b|advisory")

type Results = dict[tuple[str, Hashable], Any]
"""By the name of the table that they were read from, and their key."""


class KeptReads:
    """A transaction's results. It sees each statement, so no action has to report a change."""

    def __init__(self, connection: Connection) -> None:
        self.connection = connection
        self.memo = Memo()
        self.results: Results = {}
        self._written: set[str] = set()
        self._at_savepoint: dict[str, Results] = {}

    def note_statement(self, _connection: object, _cursor: object, sql: str, *_: object) -> None:
        """Forget whatever a statement that is about to run may outdate."""
        if self._may_wait_for_others(sql):
            self.results = {}
            self._at_savepoint = {}
        elif sql.startswith("SAVEPOINT"):
            self._at_savepoint[sql.rsplit(maxsplit=1)[-1]] = dict(self.results)
        elif sql.startswith("ROLLBACK"):
            self._return_to(sql.rsplit(maxsplit=1)[-1])
        elif not sql.startswith("SELECT") and (tables := _WRITTEN_TABLE.findall(sql)):
            self._written.update(tables)
            self._forget_tables(tables)

    def _may_wait_for_others(self, sql: str) -> bool:
        """Say whether later reads must show what others have committed. SQLite shuts them out."""
        if self.connection.dialect.name == "sqlite":
            return False
        return not sql.startswith("SELECT") or bool(_LOCK.search(sql))

    def _return_to(self, savepoint: str) -> None:
        if savepoint in self._at_savepoint:
            self._forget_tables(self._written)
            self.results |= self._at_savepoint[savepoint]
        else:  # it began unwatched, so it may have written anything
            self.results = {}

    def _forget_tables(self, tables: Collection[str]) -> None:
        outdated = {*tables, _ANY_TABLE}
        self.results = {key: x for key, x in self.results.items() if key[0] not in outdated}


def watch_statements(session: Session) -> KeptReads:
    """Return the transaction's results. They outlast only savepoints that begin after this call."""
    if _KEPT not in session.info:
        kept = KeptReads(session.connection())
        event.listen(kept.connection, "before_cursor_execute", kept.note_statement)
        session.info[_KEPT] = kept
    watched: KeptReads = session.info[_KEPT]
    return watched


def read_until_written[T](
    session: Session, key: Hashable, load: Callable[[], T], table: type[SQLModel] | None = None
) -> T:
    """Return what `load` gave before, unless this table, or by default any, was written since.

    The result must hold no row, and nobody may alter it.
    """
    kept = watch_statements(session)
    session.flush()  # a change that still waits in the session outdates the result too
    place = (str(table.__tablename__) if table else _ANY_TABLE, key)
    if place not in kept.results:
        loaded = load()  # its statements may replace `results`
        kept.results[place] = loaded
    result: T = kept.results[place]
    return result


def forget_reads(session: Session) -> None:
    """Have everything read anew, since others may have committed after it was kept."""
    watch_statements(session).results = {}


@event.listens_for(Session, "after_transaction_end")
def _stop_watching(session: Session, transaction: SessionTransaction) -> None:
    if transaction.parent is None and (kept := session.info.pop(_KEPT, None)):
        event.remove(kept.connection, "before_cursor_execute", kept.note_statement)
