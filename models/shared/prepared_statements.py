"""Prepared statements: compiled once by SQLAlchemy, then run directly on the driver's cursor.

`Connection.execute` looks a statement up, binds its values and wraps its rows anew each time, which
takes longer than SQLite needs to answer. This module uses SQLAlchemy's compiler below its usual
interface, so `pyproject.toml` pins the version and `tests/bot/test_prepared_statements.py`
compares the two.

Statements are cached by identity: build them once. Python-side column defaults are not applied.
"""

import re
from collections import namedtuple
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import lru_cache
from operator import attrgetter, methodcaller
from typing import Any, cast

from sqlalchemy import CompoundSelect, Connection, Dialect, Insert, Select, Update
from sqlalchemy.exc import DBAPIError, StatementError
from sqlalchemy.pool import PoolProxiedConnection

Query = Select[Any] | CompoundSelect[Any]
Change = Insert | Update
LONGEST = 100
"""A longer IN list goes through `Connection.execute`: each length has its own cached SQL text."""
KEPT_CURSORS = 200
"""The most cursors cached for a connection. A cursor holds its last result."""
_SCALARS = (str, bytes, dict)
"""Values that have a length, but are not IN lists."""
_NOT_A_LIST = -1
_NAMED_PARAMETER = re.compile(r"%(?:\(([^)]+)\)s|%)")
_fetch_all = methodcaller("fetchall")
_count_rows = attrgetter("rowcount")


def fetch_rows(
    connection: Connection, statement: Query, values: Mapping[str, Any]
) -> Sequence[Any]:
    """Run a SELECT and return its rows as named tuples."""
    lengths = tuple(map(_measure_list, values.values()))
    if lengths and max(lengths) > LONGEST:
        return connection.execute(statement, values).all()
    prepared = _prepare_statement(statement, connection.dialect, tuple(values), lengths)
    rows = _execute_on_cursor(connection, prepared.sql, prepared.bind(values), _fetch_all)
    return prepared.compiled.convert_rows(rows)


def execute_change(connection: Connection, statement: Change, values: Mapping[str, Any]) -> int:
    """Run an INSERT or UPDATE without IN-list parameters; return the number of rows affected."""
    prepared = _prepare_statement(statement, connection.dialect, tuple(values), None)
    count: int = _execute_on_cursor(connection, prepared.sql, prepared.bind(values), _count_rows)
    return count


def execute_sql(connection: Connection, sql: str) -> None:
    """Run SQL text that has neither parameters nor a result."""
    _execute_on_cursor(connection, sql, (), _count_rows)


def _measure_list(value: Any) -> int:
    is_list = hasattr(value, "__len__") and not isinstance(value, _SCALARS)
    return len(value) if is_list else _NOT_A_LIST


class _Compiled:
    """A compiled statement, with the type conversions of its parameters and result columns."""

    def __init__(self, statement: Query | Change, dialect: Dialect, names: Sequence[str]) -> None:
        keys = None if isinstance(statement, Query) else list(names)
        self.compiler = cast("Any", statement.compile(dialect=dialect, column_keys=keys))
        self.bind_processors = {
            name: parameter.type.dialect_impl(dialect).bind_processor(dialect)
            for name, parameter in self.compiler.binds.items()
        }
        if isinstance(statement, Query):
            columns = list(statement.selected_columns)
            self._result_processors = [
                (index, process)
                for index, column in enumerate(columns)
                if (process := column.type.dialect_impl(dialect).result_processor(dialect, None))
            ]
            fields = [str(column.key) for column in columns]
            self._make_row: Any = namedtuple("Row", fields, rename=True)._make  # type: ignore[attr-defined] # noqa: PYI024

    def convert_rows(self, rows: Iterable[Any]) -> list[Any]:
        """Turn the driver's rows into named tuples of Python values."""
        if self._result_processors:
            rows = map(self._convert_cells, rows)
        return list(map(self._make_row, rows))

    def _convert_cells(self, row: Iterable[Any]) -> list[Any]:
        cells = list(row)
        for index, process in self._result_processors:
            if cells[index] is not None:  # most cells of an outer join or a union are
                cells[index] = process(cells[index])
        return cells


class _Prepared:
    """A compiled statement's SQL text for IN lists of given lengths."""

    def __init__(self, compiled: _Compiled, lengths: Mapping[str, int]) -> None:
        blanks = {name: None if n == _NOT_A_LIST else [None] * n for name, n in lengths.items()}
        expanded = compiled.compiler.construct_expanded_state(blanks)
        self.compiled = compiled
        self.sql: str = expanded.statement
        self._positions: Sequence[str] = expanded.positiontup
        if expanded.positiontup is None:
            self.sql, self._positions = _number_parameters(self.sql)
        lists: Mapping[str, Sequence[str]] = expanded.parameter_expansion
        processors = dict(compiled.bind_processors)
        processors |= {slot: processors[name] for name, slots in lists.items() for slot in slots}
        self._lists = [(name, lists[name], processors[name]) for name in lengths if name in lists]
        self._scalars = [
            (name, processors[name]) for name in lengths if name in processors and name not in lists
        ]
        given = {slot for _, slots, _ in self._lists for slot in slots} | lengths.keys()
        self._constants = {
            name: processors[name](value) if processors[name] else value
            for name, value in expanded.parameters.items()
            if name not in given
        }

    def bind(self, values: Mapping[str, Any]) -> tuple[Any, ...]:
        """Convert the values to the driver's parameters."""
        bound = self._constants.copy()
        try:
            for name, process in self._scalars:
                bound[name] = process(values[name]) if process else values[name]
            for name, slots, process in self._lists:
                items = map(process, values[name]) if process else values[name]
                bound.update(zip(slots, items, strict=True))
        except (TypeError, ValueError) as error:  # as SQLAlchemy reports a value of the wrong type
            raise StatementError(str(error), self.sql, None, error) from error
        return tuple(map(bound.__getitem__, self._positions))


def _number_parameters(sql: str) -> tuple[str, list[str]]:
    """Rewrite `%(name)s` as PostgreSQL's own `$1`; return the SQL and the names in that order.

    psycopg would do this too, but anew at every run of a statement that is longer than 4 KB.
    """
    numbers: dict[str, int] = {}

    def rewrite(match: re.Match[str]) -> str:
        if match[1] is None:  # an escaped per cent sign
            return "%"
        return f"${numbers.setdefault(match[1], len(numbers) + 1)}"

    return _NAMED_PARAMETER.sub(rewrite, sql), list(numbers)


_compile = lru_cache(maxsize=1000)(_Compiled)


@lru_cache(maxsize=2000)
def _prepare_statement(
    statement: Query | Change,
    dialect: Dialect,
    names: tuple[str, ...],
    lengths: tuple[int, ...] | None,
) -> _Prepared:
    by_name = dict(zip(names, lengths or [_NOT_A_LIST] * len(names), strict=True))
    return _Prepared(_compile(statement, dialect, names), by_name)


def _execute_on_cursor[T](
    connection: Connection, sql: str, parameters: Any, read: Callable[[Any], T]
) -> T:
    """Run SQL on the driver's cursor, with SQLAlchemy's cursor events and exception classes."""
    driver = connection.connection
    dialect = connection.dialect
    events = connection.dispatch
    cursor = _get_cursor(driver, dialect, sql)
    has_listeners = connection._has_events or connection.engine._has_events  # noqa: SLF001
    try:
        if has_listeners:
            events.before_cursor_execute(connection, cursor, sql, parameters, None, False)
        cursor.execute(sql, parameters)
        if has_listeners:
            events.after_cursor_execute(connection, cursor, sql, parameters, None, False)
        return read(cursor)
    except dialect.loaded_dbapi.Error as error:
        is_disconnect = dialect.is_disconnect(error, driver, cursor)
        wrapped = DBAPIError.instance(
            sql,
            None,  # parameters hold what people typed
            error,
            dialect.loaded_dbapi.Error,
            hide_parameters=True,
            connection_invalidated=is_disconnect,
            dialect=dialect,
        )
        if is_disconnect:
            connection.invalidate(error)
        raise wrapped from error


def _get_cursor(driver: PoolProxiedConnection, dialect: Dialect, sql: str) -> Any:
    """Return the connection's cursor for a statement: psycopg keeps its type adapters there."""
    cursors = driver.info.setdefault("cursors", {})
    if sql not in cursors:
        if len(cursors) >= KEPT_CURSORS:
            cursors.clear()
        if dialect.name == "postgresql":
            cursors[sql] = dialect.loaded_dbapi.RawCursor(driver.driver_connection)
        else:
            cursors[sql] = driver.cursor()
    return cursors[sql]
