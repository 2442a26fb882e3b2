"""What every table shares: naming of constraints, short-string enums, points in hundredths."""

from collections.abc import Sequence
from dataclasses import fields
from decimal import Decimal
from enum import StrEnum
from functools import cache, partial
from typing import TYPE_CHECKING, Any, get_type_hints

from sqlalchemy import (
    BigInteger,
    BindParameter,
    Column,
    ColumnElement,
    Date,
    Dialect,
    Enum,
    Insert,
    Integer,
    Row,
    Select,
    TypeDecorator,
    bindparam,
    insert,
    literal_column,
    select,
)
from sqlalchemy.dialects.postgresql import insert as postgres_insert
from sqlalchemy.dialects.sqlite import insert as sqlite_insert
from sqlmodel import Session, SQLModel

from models.shared.points import convert_from_hundredths, convert_to_hundredths
from models.shared.prepared_statements import Change, Query, execute_change, fetch_rows
from models.shared.shared_reads import is_in_snapshot, read_once

# Set before the first table is defined: migrations can only alter constraints that have names.
SQLModel.metadata.naming_convention = {
    "ix": "ix_%(column_0_N_label)s",
    "uq": "uq_%(table_name)s_%(column_0_N_name)s",
    "ck": "ck_%(table_name)s_%(constraint_name)s",
    "fk": "fk_%(table_name)s_%(column_0_N_name)s",
    "pk": "pk_%(table_name)s",
}


class Table(SQLModel):
    """The base class of our tables. Table classes do not validate: rules and actions do."""

    model_config = {"defer_build": True}  # so their validators need not be built

    if not TYPE_CHECKING:  # mypy would take any name for an attribute

        def __setattr__(self, name: str, value: Any) -> None:
            """Set a column's value once; SQLModel does it for SQLAlchemy, then for Pydantic."""
            if name in self.__pydantic_fields__:
                object.__setattr__(self, name, value)
                self.__pydantic_fields_set__.add(name)
            else:
                super().__setattr__(name, value)


class Points(TypeDecorator[Decimal]):
    """12.25 points <-> 1225 in the database: exact on every database, sums included."""

    impl = BigInteger
    cache_ok = True

    def process_bind_param(self, value: Decimal | None, dialect: Dialect) -> int | None:
        """Convert points to hundredths; raise ValueError for a third decimal."""
        del dialect
        return None if value is None else convert_to_hundredths(value)

    def process_result_value(self, value: Any | None, dialect: Dialect) -> Decimal | None:
        """Convert stored hundredths to points with two decimals."""
        del dialect
        return None if value is None else convert_from_hundredths(int(value))


def make_enum_column(
    kind: type[StrEnum],
    *,
    nullable: bool = False,
    default: StrEnum | None = None,
    primary_key: bool = False,
) -> Column[Any]:
    """Build a column that stores an enum's value (not its name) as a short string.

    `default` fills the rows that were there before the column.
    """
    return Column(
        Enum(
            kind,
            native_enum=False,
            length=20,
            create_constraint=False,
            values_callable=lambda members: [member.value for member in members],
        ),
        nullable=nullable,
        primary_key=primary_key,
        server_default=None if default is None else default.value,
    )


def make_long_id() -> Column[Any]:
    """Build a 64-bit auto-increment key; SQLite auto-increments only INTEGER keys."""
    kind = BigInteger().with_variant(Integer, "sqlite")
    return Column(kind, primary_key=True, autoincrement=True)


def insert_new(session: Session, table: type[SQLModel], **values: Any) -> bool:
    """Insert a row unless its key is taken, and return whether it was. Pass all columns."""
    statement = _build_insert_new(table, session.get_bind().dialect.name, told=True)
    return session.connection().execute(statement, values).first() is not None


def insert_all_new(session: Session, table: type[SQLModel], rows: list[dict[str, Any]]) -> int:
    """Insert with one statement the rows whose keys are free, and return how many.

    Pass all columns.
    """
    if not rows:
        return 0
    statement = _build_insert_new(table, session.get_bind().dialect.name, told=False)
    counted = {"preserve_rowcount": True}
    return session.connection().execute(statement, rows, execution_options=counted).rowcount


def put_row(session: Session, table: type[SQLModel], **values: Any) -> None:
    """Insert a row, or replace the one with the same key. Pass all columns."""
    execute_write(session, _build_upsert(table, session.get_bind().dialect.name), **values)


def put_row_if_new(session: Session, table: type[SQLModel], **values: Any) -> None:
    """Insert a row unless its key is taken. Faster than `insert_new`, but applies no defaults."""
    execute_write(
        session, _build_insert_new(table, session.get_bind().dialect.name, told=False), **values
    )


def _insert_into(table: type[SQLModel], dialect: str) -> Any:
    insert = sqlite_insert if dialect == "sqlite" else postgres_insert
    return insert(SQLModel.metadata.tables[str(table.__tablename__)])


@cache
def _build_insert_new(table: type[SQLModel], dialect: str, *, told: bool) -> Any:
    statement = _insert_into(table, dialect).on_conflict_do_nothing()
    return statement.returning(*statement.table.primary_key) if told else statement


@cache
def _build_upsert(table: type[SQLModel], dialect: str) -> Any:
    statement = _insert_into(table, dialect)
    columns_ = statement.table.columns
    new = {
        column.name: statement.excluded[column.name]
        for column in columns_
        if not column.primary_key
    }
    key = list(statement.table.primary_key)
    return statement.on_conflict_do_update(index_elements=key, set_=new)


def select_columns(*wanted: Any) -> Select[Any]:
    """Build a `select`; untyped, as type checkers take SQLModel's fields for plain values."""
    return select(*wanted)


def inline_enum(member: StrEnum) -> ColumnElement[Any]:
    """Write an enum's value into the SQL text, for a condition that a partial index has too.

    With a parameter in its place, SQLite compiles the whole statement anew at every run, and
    PostgreSQL cannot use the index in a cached plan.
    """
    return literal_column(f"'{member.value}'")


CLUSTERS: BindParameter[Sequence[int]] = bindparam("clusters", expanding=True)
YEARS: BindParameter[Sequence[int]] = bindparam("years", expanding=True)
TODAY = bindparam("today", type_=Date())
"""`CLUSTERS`, `YEARS` and `TODAY` are parameters that many prepared statements share."""


def fetch_prepared(session: Session, statement: Query, **values: Any) -> Sequence[Row[Any]]:
    """Run a prebuilt SELECT without the ORM and return its rows; for reads in every turn.

    The session is flushed first, as before an ORM query.
    """
    session.flush()
    if not is_in_snapshot(session):
        return fetch_rows(session.connection(), statement, values)
    load = partial(fetch_rows, session.connection(), statement, values)
    return read_once(session, (statement, repr(values)), load)


def execute_write(session: Session, statement: Change, **values: Any) -> int:
    """Run a prebuilt INSERT or UPDATE without the ORM; return the number of rows affected."""
    return execute_change(session.connection(), statement, values)


def build_insert(table: type[SQLModel]) -> Insert:
    """Build the INSERT statement of a table, for `execute_write`."""
    return insert(SQLModel.metadata.tables[str(table.__tablename__)])


def copy_fields(state: type, row: Table) -> dict[str, Any]:
    """Return the row's values for the fields of `state` that have the same name and type.

    The caller passes the others: `MeetingState(**same_fields(…), cluster_name=…)`.
    """
    return {name: getattr(row, name) for name in _list_shared_fields(state, type(row))}


@cache
def _list_shared_fields(state: type, table: type[Table]) -> tuple[str, ...]:
    """List the fields that agree in name and type: `by` may be an id here and a name there."""
    types = get_type_hints(state)
    columns_of = {name: field.annotation for name, field in table.model_fields.items()}
    names = [field.name for field in fields(state)]
    return tuple(name for name in names if types[name] == columns_of.get(name))
