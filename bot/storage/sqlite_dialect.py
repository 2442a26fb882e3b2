"""SQLAlchemy's dialect for SQLite, adapted to group commits and to frequent savepoints."""

from typing import Any

from sqlalchemy import Connection
from sqlalchemy.dialects import registry
from sqlalchemy.dialects.sqlite.pysqlite import SQLiteDialect_pysqlite

from models.shared.prepared_statements import execute_sql

SQLITE_DRIVER = "sqlite+thidua"


class SqliteDialect(SQLiteDialect_pysqlite):
    """Sends transaction control as plain SQL; the stock dialect compiles each savepoint anew."""

    supports_statement_cache = True

    def do_begin(self, dbapi_connection: Any) -> None:
        """Begin a transaction, or a savepoint inside a group commit.

        A listener for "begin" would do too, but any listener slows every statement of its engine.
        """
        driver = dbapi_connection.driver_connection
        driver.execute(driver.begin_statement)

    def do_savepoint(self, connection: Connection, name: str) -> None:
        """Open a savepoint under the name that SQLAlchemy has generated."""
        execute_sql(connection, f"SAVEPOINT {name}")

    def do_rollback_to_savepoint(self, connection: Connection, name: str) -> None:
        """Undo what was written since a savepoint."""
        execute_sql(connection, f"ROLLBACK TO SAVEPOINT {name}")

    def do_release_savepoint(self, connection: Connection, name: str) -> None:
        """Keep what was written since a savepoint."""
        execute_sql(connection, f"RELEASE SAVEPOINT {name}")


registry.register(SQLITE_DRIVER.replace("+", "."), __name__, SqliteDialect.__name__)
