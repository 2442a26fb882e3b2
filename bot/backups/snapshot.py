"""Copies of a live database. It is only read: an older version may still be serving it."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from sqlalchemy import Column, DateTime, Engine, MetaData, Table, inspect, text
from sqlalchemy.types import TypeEngine
from sqlmodel.sql.sqltypes import UTCDateTime

from bot.backups.archive import DATABASE, is_damage, open_sqlite
from bot.backups.database_copy import Told, copy_rows
from bot.backups.temp_folders import make_scratch
from bot.database import NEWEST, Database, make_alembic_config
from bot.system.refusals import BusyDatabase, DamagedDatabase, NewerDatabase


def copy_database(database: Database, path: Path, told: Told) -> None:
    """Write a database as it is at one moment, and with the schema that it has, to a SQLite file.

    Raises DamagedDatabase, NewerDatabase, BusyDatabase.
    """
    if database.is_sqlite:
        _copy_sqlite(Path(str(database.engine.url.database)), path)
    else:
        _copy_postgresql(database, path, told)


def measure_database(database: Database) -> int:
    """Return about how many bytes a copy of the database takes."""
    if database.is_sqlite:
        return Path(str(database.engine.url.database)).stat().st_size
    with database.engine.connect() as connection:
        return int(connection.scalar(text("SELECT pg_database_size(current_database())")))


def erase_envelopes(copy: Path) -> None:
    """Delete the envelopes of a copy, and rewrite it so that no page keeps a trace of them."""
    try:
        with closing(sqlite3.connect(copy, isolation_level=None)) as connection:
            tables = connection.execute("SELECT name FROM sqlite_master").fetchall()
            if ("envelope",) in tables and connection.execute("DELETE FROM envelope").rowcount:
                connection.execute("VACUUM")
    except sqlite3.OperationalError as error:
        raise OSError(f"{copy.parent.parent}: {error}") from None


@contextmanager
def open_with_newest_schema(database: Database, scratch: Path | None = None) -> Iterator[Database]:
    """Yield a database for reading: itself, or a migrated temporary copy if its schema is older."""
    if database.is_current():
        yield database
        return
    with make_scratch(scratch) as folder:
        copy_database(database, folder / DATABASE, lambda _done, _whole: None)
        with open_sqlite(folder / DATABASE) as copied:
            copied.upgrade()
            yield copied


def _copy_sqlite(source: Path, path: Path) -> None:
    try:
        with closing(sqlite3.connect(source)) as running:
            running.execute("VACUUM INTO ?", [str(path)])  # others write on meanwhile
    except sqlite3.DatabaseError as error:
        if is_damage(error):
            raise DamagedDatabase(source) from None
        raise OSError(f"{path.parent.parent}: {error}") from None


def _copy_postgresql(database: Database, path: Path, told: Told) -> None:
    from alembic import command  # loads slowly, and SQLite does without

    revision = database.read_revision()
    if not revision:
        return
    if revision > NEWEST:
        raise NewerDatabase(revision, NEWEST)
    with open_sqlite(path) as copied:
        command.upgrade(make_alembic_config(copied.url), revision)
        copy_rows(database.engine, copied.engine, told, _read_tables(copied.engine))
    if database.read_revision() != revision:  # migrated meanwhile: the copy may lack columns
        raise BusyDatabase


def _read_tables(engine: Engine) -> list[Table]:
    """Describe the tables that a database has, which need not be those of today's code."""
    inspector = inspect(engine)
    schema = MetaData()
    return [
        Table(
            name,
            schema,
            *(Column(column["name"], _widen_type(column["type"])) for column in columns),
        )
        for (_, name), columns in inspector.get_multi_columns().items()
        if name != "alembic_version"
    ]


def _widen_type(stored: TypeEngine[Any]) -> TypeEngine[Any]:
    """Return a type for both databases. SQLite does not record that our times are in UTC."""
    return UTCDateTime() if isinstance(stored, DateTime) else stored.as_generic()
