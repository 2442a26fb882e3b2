"""Facts that are the same for every reader are loaded once for a transaction of letters."""

from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from functools import wraps
from typing import Any, Concatenate, ParamSpec, TypeVar

from sqlalchemy import inspect
from sqlmodel import Session, SQLModel

P = ParamSpec("P")
T = TypeVar("T")
_KNOWN = "common facts"


@contextmanager
def share_common_facts(session: Session) -> Iterator[None]:
    """Have each `mark_common_fact` loaded once in the block, which must change none of them."""
    session.info[_KNOWN] = {}
    try:
        yield
    finally:
        del session.info[_KNOWN]


def mark_common_fact(
    load: Callable[Concatenate[Session, P], T],
) -> Callable[Concatenate[Session, P], T]:
    """Mark a query whose result is frozen, and depends on no reader and no letter."""

    @wraps(load)
    def load_once(session: Session, /, *args: P.args, **options: P.kwargs) -> T:
        known: dict[Hashable, T] | None = session.info.get(_KNOWN)
        if known is None or options:
            return load(session, *args, **options)
        key = (load, *map(_identify, args))
        if key not in known:
            known[key] = load(session, *args, **options)
        return known[key]

    return load_once


def _identify(argument: Any) -> Any:
    """Make an argument hashable: a row is known by its primary key, and a list by its members."""
    if isinstance(argument, list | tuple):
        return tuple(map(_identify, argument))
    return inspect(argument, raiseerr=True).key if isinstance(argument, SQLModel) else argument
