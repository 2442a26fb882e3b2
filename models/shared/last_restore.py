"""When the data were last restored from a backup.

The ids that were given out after that backup are given out again, while people still hold messages
that name them.
"""

from datetime import datetime

from sqlmodel import Session, select

from models.shared.messaging_tables import Lease

_NAME = "restored"
LAST_RESTORE = select(Lease.until).where(Lease.name == _NAME)


def record_restore(session: Session, now: datetime) -> None:
    """Store the time of a restore as the heartbeat's is stored: in a lease without an owner."""
    session.merge(Lease(name=_NAME, owner="", until=now))


def find_last_restore(session: Session) -> datetime | None:
    """Return the time of the last restore; None if there has been none."""
    return session.exec(LAST_RESTORE).first()
