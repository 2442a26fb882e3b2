"""Copies all rows between two databases, each of which may be SQLite or PostgreSQL."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from typing import Any

from sqlalchemy import (
    JSON,
    Connection,
    Engine,
    MetaData,
    Table,
    Text,
    bindparam,
    cast,
    func,
    insert,
    select,
    text,
)
from sqlalchemy.exc import OperationalError
from sqlalchemy.schema import AddConstraint, DropConstraint

from bot.database import Database
from bot.system.refusals import DatabaseInUse, DatabaseUnreachable
from models.schema import METADATA

AT_ONCE = 500
TABLES = tuple(METADATA.tables.values())
Told = Callable[[int, int], None]
"""A progress callback, called with the number of items done and the total."""


def copy_rows(source: Engine, target: Engine, told: Told, tables: Sequence[Table] = TABLES) -> int:
    """Copy a consistent snapshot of all rows in one transaction; return their number.

    Both databases must have the schema of `tables`. Raises DatabaseInUse if the target already has
    clusters.
    """
    with source.connect() as reading, target.begin() as writing:
        if reading.dialect.name == "postgresql":
            reading.execute(text("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY"))
        if not is_empty(writing):
            raise DatabaseInUse(target.url.render_as_string(hide_password=True))
        whole = sum(_count(reading, table) for table in tables)
        done = 0
        with _defer_foreign_keys(writing):
            for table in tables:
                writing.execute(table.delete())
                for rows in _read_rows(reading, table):
                    writing.execute(_make_insert(writing, table), rows)
                    done += len(rows)
                    told(done, whole)
        if writing.dialect.name == "postgresql":
            _count_on(writing)
    return done


def move_into(source: Database, url: str, told: Told) -> int:
    """Create the schema at `url` and copy the database there; return the number of rows."""
    with closing(Database(url)) as target:
        try:
            target.engine.connect().close()
        except OperationalError:
            place = target.engine.url.render_as_string(hide_password=True)
            raise DatabaseUnreachable(place) from None
        target.upgrade()
        return copy_rows(source.engine, target.engine, told)


def is_empty(connection: Connection) -> bool:
    """Return whether the database has no clusters."""
    return _count(connection, METADATA.tables["cluster"]) == 0


def _count(connection: Connection, table: Table) -> int:
    return connection.execute(select(func.count()).select_from(table)).scalar_one()


def _read_rows(connection: Connection, table: Table) -> Iterator[Sequence[dict[str, Any]]]:
    """Yield a table's rows in batches. JSON is read as text, to keep JSON null apart from NULL."""
    wanted = [
        cast(column, Text).label(column.name) if _is_json(column) else column for column in table.c
    ]
    cursor = connection.execute(select(*wanted).execution_options(yield_per=AT_ONCE))
    for rows in cursor.mappings().partitions():
        yield [dict(row) for row in rows]


def _make_insert(connection: Connection, table: Table) -> Any:
    values: dict[str, Any] = {}
    for column in table.c:
        if not _is_json(column):
            values[column.name] = bindparam(column.name, type_=column.type)
            continue
        values[column.name] = bindparam(column.name, type_=Text)
        if connection.dialect.name != "sqlite":  # which would make numbers of them
            values[column.name] = cast(values[column.name], JSON)
    return insert(table).values(values)


def _is_json(column: Any) -> bool:
    return isinstance(column.type, JSON)


@contextmanager
def _defer_foreign_keys(connection: Connection) -> Iterator[None]:
    """Postpone foreign key checks, so that the block can insert rows in any order."""
    if connection.dialect.name == "sqlite":
        connection.execute(text("PRAGMA defer_foreign_keys=ON"))
        yield
        return
    schema = MetaData()
    schema.reflect(connection, only=list(METADATA.tables))  # with the names that this database has
    keys = [key for table in schema.tables.values() for key in table.foreign_key_constraints]
    for key in keys:
        connection.execute(DropConstraint(key))
    yield
    for key in keys:
        connection.execute(AddConstraint(key))


def _count_on(connection: Connection) -> None:
    """Advance PostgreSQL's id sequences past the copied rows."""
    for table in TABLES:
        if "id" in table.c:
            name = connection.dialect.identifier_preparer.format_table(table)
            counter = func.pg_get_serial_sequence(name, "id")
            newest = select(func.max(table.c.id)).scalar_subquery()
            connection.execute(select(func.setval(counter, newest)).where(newest > 0))
