"""Proof that a channel is connected: a message has gone out, and one has come back.

A channel is a `AddressKind`, "telegram" or "push". Write its row last in a transaction, since all
senders of a channel share it. The proof expires when the channel falls silent: messages keep going
out, and none comes back. A channel fails while its last attempt to send or to receive has failed.
"""

import re
from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Literal

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.shared.dates import get_local_date
from models.shared.hearing import list_unheard_channels
from models.shared.messaging_tables import ChannelErrorCount, ChannelProof, ChannelTrial
from models.shared.tables import copy_fields, insert_new

Direction = Literal["sent_at", "heard_at"]
PRECISION = timedelta(minutes=1)
"""A time is rewritten at most this often, so that a busy channel does not queue for its row."""
LONGEST_REPORT = 1000
LONGEST_FAULT = 200
MOST_ERRORS = 50
"""So many kinds of error are counted for a channel; the oldest gives way."""
SILENT_DAYS, SILENT_SPAN = 4, timedelta(days=7)
"""A channel is silent after unanswered messages on so many days, which span at least this time."""
REPLY_WITHIN = timedelta(hours=1)
"""What goes out this soon after a message has come in is taken for its reply, and awaits none."""
ONE_WAY = "mail"
"""Nobody answers a mail, so its silence says nothing."""
PLAN_PEOPLE = 50
"""How many people a Zalo bot reportedly serves on the free plan."""
REPLY_REFUSED, NEARLY_FULL = "reply refused", "nearly full"
"""The signs that a Zalo bot is at the limit of its plan."""
NEARLY_SPENT = "nearly spent"
"""A Zalo bot has sent most of the messages that its plan allows in a month."""
_UNAUTHORIZED = re.compile(r": (?:HTTP )?401\b")


class Receiving(StrEnum):
    """How a bot gets its messages."""

    WEBHOOK = "webhook"
    POLLING = "polling"


@dataclass(frozen=True, slots=True)
class CallError:
    """A failed call to a channel, or an unexpected reply, without any secret, name or text."""

    call: str
    code: str
    outline: str = ""
    """The structure of the reply."""

    def __str__(self) -> str:
        """Name the call and its error."""
        return f"{self.call}: {self.code}"


@dataclass(frozen=True, slots=True)
class TrafficProof:
    """What is known of a channel's real traffic."""

    sent_at: datetime | None = None
    heard_at: datetime | None = None
    report: str = ""
    reported_at: datetime | None = None
    awaits_code: bool = False
    unanswered_since: datetime | None = None
    unanswered_days: int = 0
    is_operator_warned: bool = False
    receiving: str = ""
    receiving_since: datetime | None = None
    webhook_fault: str = ""
    send_failure: str = ""
    receive_failure: str = ""
    unheard_since: datetime | None = None
    """Since when the running program has not heard the channel; None while it does."""

    @property
    def failures(self) -> list[str]:
        """The errors of the last attempts to send and to receive."""
        return [failure for failure in (self.send_failure, self.receive_failure) if failure]

    @property
    def is_token_refused(self) -> bool:
        """Whether the channel has answered that it does not know the bot's token."""
        return any(_UNAUTHORIZED.search(failure) for failure in self.failures)

    @property
    def is_silent(self) -> bool:
        """Whether messages have gone out for long, and none has come back."""
        if self.sent_at is None or self.unanswered_since is None:
            return False
        span = self.sent_at - self.unanswered_since
        return self.unanswered_days >= SILENT_DAYS and span >= SILENT_SPAN

    @property
    def is_connected(self) -> bool:
        """Whether it has worked in both directions, and has not fallen silent since."""
        return self.sent_at is not None and self.heard_at is not None and not self.is_silent


def load_proof(session: Session, channel: str) -> TrafficProof:
    """Load what is known of a channel."""
    row = session.get(ChannelProof, channel)
    proof = TrafficProof() if row is None else _build_proof(row)
    outages = list_unheard_channels(session, [channel])
    return replace(proof, unheard_since=outages[0].since) if outages else proof


def list_silent_channels(session: Session, channels: Collection[str]) -> dict[str, TrafficProof]:
    """Load the proofs of those of the channels that are silent."""
    if not channels:
        return {}
    rows = select(ChannelProof).where(col(ChannelProof.channel).in_(channels))
    proofs = {row.channel: _build_proof(row) for row in session.exec(rows)}
    return {channel: proofs[channel] for channel in sorted(proofs) if proofs[channel].is_silent}


def _build_proof(row: ChannelProof) -> TrafficProof:
    return TrafficProof(**copy_fields(TrafficProof, row), awaits_code=bool(row.code_hash))


def _get_or_create(session: Session, channel: str) -> ChannelProof:
    if row := session.get(ChannelProof, channel):
        return row
    insert_new(session, ChannelProof, channel=channel, report="", code_hash="")
    return session.get_one(ChannelProof, channel)


def record_traffic(session: Session, channel: str, direction: Direction, now: datetime) -> None:
    """Record that a message has gone out or come in."""
    row = _get_or_create(session, channel)
    record_failure(session, channel, direction, None)
    before = getattr(row, direction)
    if before is not None and before <= now < before + PRECISION:
        return
    if direction == "heard_at":
        row.unanswered_since = None
        row.unanswered_days = 0
        row.is_operator_warned = False
    elif channel != ONE_WAY:
        _count_unanswered(row, now)
    setattr(row, direction, now)


def _count_unanswered(row: ChannelProof, now: datetime) -> None:
    if row.heard_at is not None and abs(now - row.heard_at) < REPLY_WITHIN:
        return
    if row.unanswered_since is None or row.sent_at is None:
        row.unanswered_since = now
        row.unanswered_days = 1
    elif get_local_date(now) > get_local_date(row.sent_at):
        row.unanswered_days += 1


def record_warning(session: Session, channel: str) -> None:
    """Record that the operator has been told of a channel's present silence."""
    row = _get_or_create(session, channel)
    row.is_operator_warned = row.unanswered_since is not None


def record_receiving(
    session: Session, channel: str, receiving: Receiving, fault: str, now: datetime
) -> None:
    """Record how a bot receives, and the `fault` of a webhook that it cannot use."""
    row = _get_or_create(session, channel)
    if row.receiving != receiving:
        row.receiving = receiving.value
        row.receiving_since = now
    row.webhook_fault = fault[:LONGEST_FAULT]


def record_report(session: Session, channel: str, report: str, now: datetime) -> None:
    """Keep the description of the last error, in place of the one before."""
    row = _get_or_create(session, channel)
    row.report = report[:LONGEST_REPORT]
    row.reported_at = now


def record_failure(
    session: Session, channel: str, direction: Direction, error: CallError | None
) -> None:
    """Record the error that keeps a channel from sending or receiving; None once it works."""
    row = _get_or_create(session, channel)
    failure = str(error or "")[:LONGEST_FAULT]
    if direction == "sent_at":
        row.send_failure = failure
    else:
        row.receive_failure = failure


def record_send_error(session: Session, channel: str, code: str, now: datetime) -> None:
    """Count an error in sending, and record that the channel fails."""
    error = CallError("send", code)
    count_error(session, channel, error, now)
    record_failure(session, channel, "sent_at", error)


def count_error(
    session: Session, channel: str, error: CallError, now: datetime, times: int = 1
) -> None:
    """Add an error to the count of its call and code."""
    _get_or_create(session, channel)
    session.get(ChannelProof, channel, with_for_update=True)  # it guards the channel's counts
    record_report(session, channel, f"{error} {error.outline}".strip(), now)
    key = {"channel": channel, "call": error.call, "code": error.code[:LONGEST_FAULT]}
    row = session.get(ChannelErrorCount, tuple(key.values()))
    if row is None:
        for oldest in _list_error_rows(session, channel)[MOST_ERRORS - 1 :]:
            session.delete(oldest)
        row = ChannelErrorCount(**key, times=0, last_at=now, outline="")
        session.add(row)
    row.times += times
    row.last_at = now
    row.outline = error.outline[:LONGEST_REPORT]


def list_errors(session: Session, channel: str) -> list[tuple[CallError, int, datetime]]:
    """List a channel's errors with their counts and last times, the latest first."""
    return [
        (CallError(row.call, row.code, row.outline), row.times, row.last_at)
        for row in _list_error_rows(session, channel)
    ]


def _list_error_rows(session: Session, channel: str) -> list[ChannelErrorCount]:
    rows = session.exec(select(ChannelErrorCount).where(ChannelErrorCount.channel == channel))
    return sorted(rows, key=lambda row: (row.last_at, row.call, row.code), reverse=True)


def record_trial(session: Session, channel: str, code_hash: str, now: datetime) -> None:
    """Record that a trial message has gone out, whose code is to be typed back."""
    record_traffic(session, channel, "sent_at", now)
    _get_or_create(session, channel).code_hash = code_hash


def confirm_trial(session: Session, channel: str, code_hash: str, now: datetime) -> bool:
    """Count the trial message as received if this is its code, and say whether it is."""
    row = _get_or_create(session, channel)
    if row.code_hash != code_hash:
        return False
    row.code_hash = ""
    row.heard_at = now
    return True


def forget_proof(session: Session, channel: str) -> None:
    """Forget a channel's trial, traffic and errors, which say nothing about its new settings."""
    for table in (ChannelTrial, ChannelProof, ChannelErrorCount):
        session.execute(delete(table).filter_by(channel=channel))
