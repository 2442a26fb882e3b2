"""The restores that these data have been through, each with the time that it has lost.

The ids of that time are given out again, while people still hold messages that name them.
"""

from datetime import datetime, timedelta

from sqlalchemy import func
from sqlmodel import Field, Session, select

from models.shared.tables import Table

CODES_RESERVED_FOR = timedelta(days=7)
"""How long a question in Zalo keeps its codes after its vote has ended, or after it was put."""


class Restore(Table, table=True):
    """A restore from a backup. Whatever happened between `lost_from` and `at` is lost."""

    at: datetime = Field(primary_key=True)
    lost_from: datetime


def list_restores(session: Session) -> list[Restore]:
    """List all restores, including those that a restored backup had been through."""
    return list(session.exec(select(Restore)))


def redate_future_restore(session: Session, now: datetime) -> None:
    """End the lost time now if a PC whose clock was ahead has dated the last restore later."""
    at = find_last_restore(session)
    if at is not None and at > now:
        session.get_one(Restore, at).at = now


def find_last_restore(session: Session) -> datetime | None:
    """Return the time of the last restore; None if there has been none."""
    return session.exec(select(func.max(Restore.at))).one()
