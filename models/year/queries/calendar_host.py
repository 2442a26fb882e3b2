"""The part of a calendar event's identifier that differs between installations."""

from datetime import UTC, datetime
from hashlib import sha256

from sqlmodel import Session, col, select

from models.people.tables import Cluster
from models.shared.audit import Audit

HASHED_SINCE = datetime(2026, 12, 31, tzinfo=UTC)
"""The day after 0.6.0 was released. An event that people got earlier keeps its identifier."""


def find_calendar_host(session: Session, bot_name: str, sent_at: datetime | None = None) -> str:
    """Return the Telegram bot's name; without one, a hash of how the installation began."""
    if bot_name or (sent_at and sent_at < HASHED_SINCE):
        return bot_name
    began_at = session.exec(select(Audit.at).order_by(col(Audit.id)).limit(1)).first()
    code = session.exec(select(Cluster.code).order_by(col(Cluster.id)).limit(1)).first()
    digest = sha256(f"{code} {began_at and began_at.timestamp()}".encode()).hexdigest()
    return f"{digest[:16]}.thidua"
