"""Proof that a channel is connected: a message has gone out, and one has come back.

A channel is a `BellKind`, "telegram" or "push". Write its row last in a transaction, since all
senders of a channel share it.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from sqlalchemy import delete
from sqlmodel import Session, col

from models.shared.post import ChannelProof
from models.shared.tables import insert_new

Direction = Literal["sent_at", "heard_at"]
PRECISION = timedelta(minutes=1)
"""A time is rewritten at most this often, so that a busy channel does not queue for its row."""
LONGEST_REPORT = 1000


@dataclass(frozen=True, slots=True)
class Proof:
    """What is known of a channel's real traffic."""

    sent_at: datetime | None = None
    heard_at: datetime | None = None
    report: str = ""
    reported_at: datetime | None = None
    awaits_code: bool = False

    @property
    def is_connected(self) -> bool:
        """Whether it has worked in both directions."""
        return self.sent_at is not None and self.heard_at is not None


def load_proof(session: Session, channel: str) -> Proof:
    """Load what is known of a channel."""
    row = session.get(ChannelProof, channel)
    if row is None:
        return Proof()
    return Proof(row.sent_at, row.heard_at, row.report, row.reported_at, bool(row.code_hash))


def _get_or_create(session: Session, channel: str) -> ChannelProof:
    if row := session.get(ChannelProof, channel):
        return row
    insert_new(session, ChannelProof, channel=channel, report="", code_hash="")
    return session.get_one(ChannelProof, channel)


def record_traffic(session: Session, channel: str, direction: Direction, now: datetime) -> None:
    """Record that a message has gone out or come in."""
    row = _get_or_create(session, channel)
    before = getattr(row, direction)
    if before is None or not before <= now < before + PRECISION:
        setattr(row, direction, now)


def record_report(session: Session, channel: str, report: str, now: datetime) -> None:
    """Keep the description of an unexpected reply, in place of the one before."""
    row = _get_or_create(session, channel)
    row.report, row.reported_at = report[:LONGEST_REPORT], now


def record_trial(session: Session, channel: str, code_hash: str, now: datetime) -> None:
    """Record that a trial message has gone out, whose code is to be typed back."""
    record_traffic(session, channel, "sent_at", now)
    _get_or_create(session, channel).code_hash = code_hash


def confirm_trial(session: Session, channel: str, code_hash: str, now: datetime) -> bool:
    """Count the trial message as received if this is its code, and say whether it is."""
    row = _get_or_create(session, channel)
    if row.code_hash != code_hash:
        return False
    row.code_hash, row.heard_at = "", now
    return True


def forget_proof(session: Session, channel: str) -> None:
    """Forget a channel's traffic, which says nothing about its new settings."""
    session.execute(delete(ChannelProof).where(col(ChannelProof.channel) == channel))
