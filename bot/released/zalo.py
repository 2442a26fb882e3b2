"""Released names of the Zalo channel that the program no longer uses."""

from datetime import datetime

from sqlmodel import Session

from bot.zalo.quota import lock_usage
from models.people.tables import AddressKind

LOOKUP_SECONDS = 10
RESERVE = 0.2


def record_sent(session: Session, kind: AddressKind, now: datetime) -> None:
    """Count one more message."""
    lock_usage(session, kind, now).sent += 1
