"""What a PostgreSQL database must offer, and whether a process is serving it."""

from typing import TYPE_CHECKING, Any

from sqlalchemy import Connection, text
from sqlmodel import Session

from bot.system.refusals import CannotCreateTables, DatabaseNotUtf8

if TYPE_CHECKING:
    import psycopg

LIVENESS_LOCK = 7_001
"""The first key of each process's advisory lock. Lanes use single keys, which cannot collide."""


def require_utf8(connection: psycopg.Connection[Any], _record: object) -> None:
    """Check that a new connection can store Vietnamese. Raises DatabaseNotUtf8.

    SQL_ASCII stores bytes as they come, so it works if the operator has set the client to UTF-8.
    """
    server = connection.info.parameter_status("server_encoding") or "UTF8"
    client = connection.info.parameter_status("client_encoding")
    if server != "UTF8" and (server, client) != ("SQL_ASCII", "UTF8"):
        connection.close()
        raise DatabaseNotUtf8(server)


def require_right_to_create(connection: Connection) -> None:
    """Check that the database's user may create tables. Raises CannotCreateTables."""
    query = text(
        "SELECT current_user, coalesce(current_schema(), 'public'), "
        "has_schema_privilege(current_schema(), 'CREATE')"
    )
    user, schema, may_create = connection.execute(query).one()
    if not may_create:
        raise CannotCreateTables(user=user, schema=schema)


def is_any_running(session: Session) -> bool:
    """Tell whether any process serves this PostgreSQL database."""
    held = text(
        "SELECT count(*) FROM pg_locks JOIN pg_database ON pg_database.oid = database "
        "WHERE datname = current_database() AND locktype = 'advisory' AND classid = :lives "
        "AND objsubid = 2"
    )
    return bool(session.execute(held, {"lives": LIVENESS_LOCK}).scalar_one())
