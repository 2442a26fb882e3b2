"""The session of a unit of work: locking refreshes a row, and SQLite does not read it twice."""

from functools import cache
from typing import Any

from sqlalchemy import Select, bindparam, event, inspect, select
from sqlalchemy.orm.util import identity_key
from sqlmodel import Session


class WorkSession(Session):
    """A session for one transaction, which differs from the stock one only in `get`."""

    def get(self, entity: Any, ident: Any, **options: Any) -> Any:
        """Like `Session.get`, but `with_for_update` also refreshes a row that is loaded already.

        Another transaction may have changed the row while this one waited for the lock. On SQLite,
        where BEGIN IMMEDIATE shuts others out, a row is read again only after a write of our own.
        """
        refresh = bool(options.get("with_for_update") or options.get("populate_existing"))
        if refresh:
            self.flush()
            options["populate_existing"] = True
        if isinstance(ident, dict) or not _are_plain(options):
            return super().get(entity, ident, **options)
        key = identity_key(entity, ident)
        current = self._find_current_rows() if self.get_bind().dialect.name == "sqlite" else {}
        if key in self.identity_map and (key in current or not refresh):
            return super().get(entity, ident)
        query = _select_by_key(entity, lock=bool(options.get("with_for_update")), refresh=refresh)
        current[key] = self.scalar(query, {f"key_{n}": value for n, value in enumerate(key[1])})
        return current[key]

    def _find_current_rows(self) -> dict[Any, Any]:
        """Return the rows read since SQLite's last write; the identity map holds them weakly."""
        writes = self.connection().connection.total_changes
        if self.info.get("writes") != writes:
            self.info.update(writes=writes, current_rows={})
        rows: dict[Any, Any] = self.info["current_rows"]
        return rows


def _are_plain(options: dict[str, Any]) -> bool:
    """Say whether the options of `get` ask for no more than an exclusive lock or a refresh."""
    return all(
        not value or (value is True and name in ("with_for_update", "populate_existing"))
        for name, value in options.items()
    )


@cache
def _select_by_key(entity: Any, *, lock: bool, refresh: bool) -> Select[Any]:
    """Build the query for one row once; the stock `get` builds and hashes it in every call."""
    matches = (key == bindparam(f"key_{n}") for n, key in enumerate(inspect(entity).primary_key))
    query = select(entity).where(*matches).execution_options(populate_existing=refresh)
    return query.with_for_update() if lock else query


@event.listens_for(WorkSession, "after_transaction_end")
def _forget_rows(session: Session, _transaction: object) -> None:
    """Rolling back a savepoint changes rows without counting as a write."""
    session.info.pop("writes", None)
