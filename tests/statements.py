"""Record the SQL that an engine sends."""

from contextlib import contextmanager

from sqlalchemy import event


@contextmanager
def record_statements(engine):
    """Collect the SQL of the block, without the statements that begin transactions."""
    statements = []

    def record(_connection, _cursor, sql, *_):
        if not sql.startswith(("BEGIN", "SAVEPOINT", "RELEASE")):
            statements.append(sql)

    event.listen(engine, "before_cursor_execute", record)
    try:
        yield statements
    finally:
        event.remove(engine, "before_cursor_execute", record)
