"""Lock a batch of letters without deadlocking with an action that outdates some of them."""

from collections.abc import Collection

from sqlmodel import Session, col, select

from models.shared.messaging_tables import Letter


def lock_letters(session: Session, letter_ids: Collection[int]) -> None:
    """Lock all these letters, holding none of them while waiting for another.

    Taking them by id would not do: a count outdates letters in several statements, kind by kind.
    """
    if session.get_bind().dialect.name != "postgresql":  # SQLite has only one writer
        return

    wanted = set(letter_ids)
    busy = set[int]()
    while True:
        with session.begin_nested() as attempt:
            if busy and not _lock(session, [min(busy)], waits=True):
                wanted.remove(min(busy))  # it was deleted
            busy = wanted - _lock(session, wanted, waits=False)
            if not busy:
                return
            attempt.rollback()  # releases the others


def _lock(session: Session, letter_ids: Collection[int], *, waits: bool) -> set[int]:
    """Lock those of the letters that can be had, and return their ids."""
    query = select(Letter.id).where(col(Letter.id).in_(letter_ids))
    return set(session.exec(query.with_for_update(key_share=True, skip_locked=not waits)))
