"""Work for many readers, such as a batch of letters, loads once what they have in common."""

from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial, wraps
from typing import Any, Concatenate
from weakref import WeakKeyDictionary

from sqlalchemy import Engine, event, inspect
from sqlalchemy.util import LRUCache
from sqlmodel import Session, SQLModel

from models.shared.kept_reads import forget_reads

_SHARING = "shared reads"
MOST_VERSIONS = 4
"""The versions that are kept of a database. A large score table takes some megabytes."""
_VERSIONS = WeakKeyDictionary[Engine, LRUCache[Hashable, Any]]()


@dataclass(slots=True)
class _Sharing:
    is_snapshot: bool
    results: dict[Hashable, Any] = field(default_factory=dict)
    rows: list[object] = field(default_factory=list)
    """The session itself forgets a row that nobody holds."""

    def hold_row(self, _session: Session, row: object) -> None:
        self.rows.append(row)


@contextmanager
def share_reads(session: Session, *, is_snapshot: bool = False) -> Iterator[None]:
    """Have each common fact loaded once in the block, which must change none of them.

    A snapshot writes nothing at all, so it also shares prepared statements and `Session.get`.
    """
    sharing = _Sharing(is_snapshot)
    session.info[_SHARING] = sharing
    if is_snapshot:
        event.listen(session, "loaded_as_persistent", sharing.hold_row)
    try:
        yield
    finally:
        if is_snapshot:
            event.remove(session, "loaded_as_persistent", sharing.hold_row)
        del session.info[_SHARING]


def is_sharing_reads(session: Session) -> bool:
    """Say whether the session is inside a `share_reads`."""
    return _SHARING in session.info


def is_in_snapshot(session: Session) -> bool:
    """Say whether the session is inside a `share_reads` that writes nothing."""
    return is_sharing_reads(session) and session.info[_SHARING].is_snapshot


def read_once[T](session: Session, key: Hashable, load: Callable[[], T]) -> T:
    """Return what `load` gives; inside `share_reads` it is called once for each key."""
    if not is_sharing_reads(session):
        return load()
    results: dict[Hashable, T] = session.info[_SHARING].results
    if key not in results:
        results[key] = load()
    return results[key]


def read_version_once[T](session: Session, version: Hashable, load: Callable[[], T]) -> T:
    """Like `read_once`, but later blocks get the result too: Zalo has a transaction for each chat.

    `version` must differ whenever the result could, and the result must hold no row. Other
    transactions share nothing, because they may undo a version and use its number again.
    """
    if not is_sharing_reads(session):
        return load()
    kept = _VERSIONS.setdefault(session.get_bind().engine, LRUCache(MOST_VERSIONS))
    result: T | None = kept.get(version)
    if result is None:
        forget_reads(session)  # they may be older than the version
        result = load()
        kept[version] = result
    return result


def mark_common_fact[**P, T](
    load: Callable[Concatenate[Session, P], T],
) -> Callable[Concatenate[Session, P], T]:
    """Mark a query whose result is frozen, and depends on no reader and no letter."""

    @wraps(load)
    def load_once(session: Session, /, *args: P.args, **options: P.kwargs) -> T:
        if not is_sharing_reads(session) or options:
            return load(session, *args, **options)
        key = (load, *map(_identify, args))
        return read_once(session, key, partial(load, session, *args, **options))

    return load_once


def _identify(argument: Any) -> Any:
    """Make an argument hashable: a row is known by its primary key, and a list by its members."""
    if isinstance(argument, list | tuple):
        return tuple(map(_identify, argument))
    return inspect(argument, raiseerr=True).key if isinstance(argument, SQLModel) else argument
