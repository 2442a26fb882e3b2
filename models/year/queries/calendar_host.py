"""The part of a calendar event's identifier that differs between installations."""

from hashlib import sha256

from sqlmodel import Session, col, select

from models.people.tables import Cluster
from models.shared.audit import Audit


def find_calendar_host(session: Session, bot_name: str) -> str:
    """Return the Telegram bot's name; without one, a hash of how the installation began."""
    if bot_name:
        return bot_name
    began_at = session.exec(select(Audit.at).order_by(col(Audit.id)).limit(1)).first()
    code = session.exec(select(Cluster.code).order_by(col(Cluster.id)).limit(1)).first()
    digest = sha256(f"{code} {began_at and began_at.timestamp()}".encode()).hexdigest()
    return f"{digest[:16]}.thidua"
