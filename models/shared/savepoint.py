"""Run code in a savepoint, and learn whether it has written anything."""

import re
from collections.abc import Iterator
from contextlib import contextmanager

from sqlalchemy import event
from sqlalchemy.orm import SessionTransaction
from sqlmodel import Session

_WRITE = re.compile(r"\b(?:INSERT INTO|DELETE FROM|UPDATE \S+ SET)\b")


class Savepoint:
    """The writes of a block. They are kept unless it raises or calls `undo`."""

    def __init__(self, session: Session, nested: SessionTransaction) -> None:
        self._session = session
        self._nested = nested
        self._has_written = False

    def has_written(self) -> bool:
        """Say whether the block has inserted, updated or deleted so far."""
        self._session.flush()
        return self._has_written

    def undo(self) -> None:
        """Roll the block's writes back, and forget the rows that it has loaded."""
        self._nested.rollback()
        self._session.expire_all()

    def note_statement(self, _connection: object, _cursor: object, sql: str, *_: object) -> None:
        """Take note of a statement that is about to run."""
        self._has_written = self._has_written or bool(_WRITE.search(sql))


@contextmanager
def open_savepoint(session: Session) -> Iterator[Savepoint]:
    """Watch a block's statements inside a savepoint."""
    with session.begin_nested() as nested:
        savepoint = Savepoint(session, nested)
        connection = session.connection()
        event.listen(connection, "before_cursor_execute", savepoint.note_statement)
        try:
            yield savepoint
        finally:
            event.remove(connection, "before_cursor_execute", savepoint.note_statement)
