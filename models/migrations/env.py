"""Alembic's way in: connects, and runs the migrations in one transaction.

Whoever is killed on the way leaves the database as it was.
"""

from typing import Any

from alembic import context
from sqlalchemy import Connection, create_engine, event, inspect, text

from models.schema import METADATA
from models.shared.tables import Points

_MIGRATING = 7_002
"""The number of PostgreSQL's lock: of processes that start together, one migrates."""


def _run_migrations(connection: Connection) -> None:
    context.configure(
        connection=connection,
        target_metadata=METADATA,
        render_as_batch=True,
        render_item=_render_type,
        transactional_ddl=True,
    )
    with context.begin_transaction():
        sqlite = connection.dialect.name == "sqlite"
        if not sqlite:
            connection.execute(text(f"SELECT pg_advisory_xact_lock({_MIGRATING})"))
        if sqlite:
            _clear_what_was_never_finished(connection)
        context.run_migrations()
        if sqlite and connection.execute(text("PRAGMA foreign_key_check")).first():
            raise RuntimeError("a migration left rows that point nowhere")


def _clear_what_was_never_finished(connection: Connection) -> None:
    """Earlier versions could be killed amid their first schema, and then met their own tables."""
    tables = [name for name in inspect(connection).get_table_names() if name != "alembic_version"]
    versions = "alembic_version" in inspect(connection).get_table_names()
    if versions and connection.execute(text("SELECT 1 FROM alembic_version")).first():
        return
    if not any(_has_rows(connection, name) for name in tables):
        for name in tables:
            connection.execute(text(f'DROP TABLE "{name}"'))


def _has_rows(connection: Connection, table: str) -> bool:
    return connection.execute(text(f'SELECT 1 FROM "{table}" LIMIT 1')).first() is not None  # noqa: S608


def _render_type(kind: str, item: Any, _context: Any) -> Any:
    """A migration stands by itself: it does not import today's column types."""
    return "sa.BigInteger()" if kind == "type" and isinstance(item, Points) else False


def _leave_transactions_to_us(connection: Any, _record: Any) -> None:
    """SQLite's driver would begin none before a table is made or dropped.

    Foreign keys stay off, as they are in a new connection: rebuilding a table drops it, and its
    children would be emptied.
    """
    connection.isolation_level = None


def main() -> None:
    """Run with a connection of our own."""
    attributes = context.config.attributes
    engine = create_engine(attributes["url"], connect_args=attributes.get("connect_args", {}))
    if engine.dialect.name == "sqlite":
        event.listen(engine, "connect", _leave_transactions_to_us)
        event.listen(
            engine, "begin", lambda connection: connection.exec_driver_sql("BEGIN IMMEDIATE")
        )
    try:
        with engine.connect() as connection:
            _run_migrations(connection)
    finally:
        engine.dispose()


main()
