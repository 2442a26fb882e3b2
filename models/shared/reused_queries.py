"""A slow query's result is reused in its transaction until a table that it has read is written."""

import re
from collections.abc import Callable, Hashable
from functools import wraps
from typing import Any, Concatenate, ParamSpec, TypeVar

from sqlalchemy import event, inspect
from sqlalchemy.orm import SessionTransaction
from sqlmodel import Session, SQLModel

P = ParamSpec("P")
T = TypeVar("T")
_MEMORY = "reused queries"
_WORD = re.compile(r"\w+")
_WRITE = re.compile(r'(?:INSERT INTO|DELETE FROM|UPDATE) "?(\w+)')
_HARMLESS = ("SELECT", "SAVEPOINT", "RELEASE")


def reuse_until_written(
    load: Callable[Concatenate[Session, P], T],
) -> Callable[Concatenate[Session, P], T]:
    """Mark a query whose result nobody alters, and that reads only by SQL and from its arguments.

    Only calls whose arguments are rows or None share a result, and only on SQLite: on PostgreSQL, a
    transaction that has waited for a lock must see what others have written meanwhile.
    """

    @wraps(load)
    def load_or_reuse(session: Session, /, *args: P.args, **options: P.kwargs) -> T:
        rows = [argument for argument in args if argument is not None]
        has_only_rows = not options and all(isinstance(row, SQLModel) for row in rows)
        if not has_only_rows or session.get_bind().dialect.name != "sqlite":
            return load(session, *args, **options)

        session.flush()  # a pending change must drop what it outdates
        memory = session.info.get(_MEMORY) or _Memory(session)
        states = [inspect(row, raiseerr=True) for row in rows]
        if not all(state.persistent for state in states):
            return load(session, *args, **options)
        memory.tables.update(state.mapper.local_table.name for state in states)
        key = (load, *(state.key for state in states))
        return memory.recall(key, lambda: load(session, *args, **options))

    return load_or_reuse


class _Memory:
    """The results of one transaction, and the watch over its statements."""

    def __init__(self, session: Session) -> None:
        self.tables: set[str] = set()
        """Every word of the queries' SQL, and so every table that they have read."""
        self._results: dict[Hashable, Any] = {}
        self._running = 0
        self._connection = session.connection()
        session.info[_MEMORY] = self
        event.listen(self._connection, "before_cursor_execute", self._note_statement)

    def recall(self, key: Hashable, load: Callable[[], T]) -> T:
        if key not in self._results:
            self._running += 1
            try:
                self._results[key] = load()
            finally:
                self._running -= 1
        result: T = self._results[key]
        return result

    def close(self) -> None:
        event.remove(self._connection, "before_cursor_execute", self._note_statement)

    def _note_statement(self, _connection: object, _cursor: object, sql: str, *_: object) -> None:
        if self._running:
            self.tables.update(_WORD.findall(sql))
        if sql.startswith(_HARMLESS):
            return
        write = _WRITE.match(sql)
        if write is None or write[1] in self.tables:  # a rollback, say, may change any table
            self._results.clear()


@event.listens_for(Session, "after_transaction_end")
def _forget_results(session: Session, transaction: SessionTransaction) -> None:
    if transaction.parent is None and _MEMORY in session.info:
        session.info.pop(_MEMORY).close()
