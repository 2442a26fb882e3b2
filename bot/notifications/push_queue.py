"""Web Push messages in the database: claiming, rendering, and recording their outcome."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from sqlalchemy import update
from sqlmodel import Session, col, select

from bot.notifications.queue import (
    FIRST_PAUSE,
    FURTHEST,
    GIVE_UP_AFTER,
    HOLD,
    LONGEST_PAUSE,
    find_quiet_hours_end,
    make_reader_turn,
    render_alert,
)
from bot.sending.channel import PushMessage, VapidKey
from bot.sending.outbox import waits_for_daytime
from handlers.home.account import notifications_view
from handlers.reminders.notification_text import MAX_ALERT_LENGTH, Alert
from handlers.toolkit.screen import to_plain_text
from handlers.toolkit.turn import Turn
from models.people.actions.channels.notification_addresses import (
    FAULT_LENGTH,
    invalidate_address_screens,
)
from models.people.queries.delivery_settings import is_reached
from models.people.queries.logins import SHOWN
from models.people.tables import Account, Device, PushKey, PushSubscription
from models.reminders.actions.notifications import GATHERED, ask_to_tell_by_hand
from models.shared.channel_status import record_traffic
from models.shared.messaging_tables import Letter
from models.shared.tables import insert_new

AT_ONCE = 20
CONFIRM_WITHIN = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class OutgoingPush:
    """A claimed message for one browser. Without `letters` it is a test."""

    device: str = field(repr=False)
    person_id: int
    letters: tuple[int, ...]
    message: PushMessage


def get_or_store_key(session: Session, make_key: Callable[[], VapidKey]) -> VapidKey:
    """Return the installation's key; the first process to ask generates and stores it."""
    if session.get(PushKey, 1) is None:  # generating loads a large library
        insert_new(session, PushKey, number=1, **make_key()._asdict())
    row = session.get_one(PushKey, 1)
    return VapidKey(row.private_pem, row.public_pem, row.application_server_key)


def suspend_subscriptions(session: Session) -> None:
    """Drop pending messages while push is off. Subscriptions stay for when it is on again."""
    session.execute(
        update(PushSubscription).values(confirmed=False, confirm_by=None, letters=[], due_at=None)
    )


def claim_due_pushes(blank: Turn) -> list[OutgoingPush]:
    """Hold and render the messages that are due, and expire receipts that have not come."""
    session = blank.session
    now = blank.now
    due_at = col(PushSubscription.due_at)
    confirm_by = col(PushSubscription.confirm_by)
    rows = session.exec(
        select(PushSubscription, Account.person_id)
        .join(Device)
        .join(Account, col(Account.user_id) == Device.user_id)
        .where((due_at <= now) | (due_at > now + FURTHEST) | (confirm_by <= now))
        .order_by(due_at)
        .limit(AT_ONCE)
        .with_for_update(of=PushSubscription, skip_locked=True)
    ).all()
    return [push for row, person_id in rows for push in _prepare_push(blank, row, person_id)]


def _prepare_push(blank: Turn, row: PushSubscription, person_id: int) -> Iterator[OutgoingPush]:
    turn = make_reader_turn(blank, person_id)
    session = turn.session
    now = turn.now
    if row.confirm_by is not None and row.confirm_by <= now:
        row.confirmed = False
        row.confirm_by = None
        _report_unreached(session, person_id, now)
    if row.due_at is None or now < row.due_at <= now + FURTHEST:
        return
    mine = select(Letter).where(col(Letter.id).in_(row.letters), Letter.person_id == person_id)
    letters = session.exec(mine.order_by(col(Letter.id))).all()
    alert = (
        render_alert(turn, letters) if row.letters else notifications_view.render_trial_push(turn.t)
    )
    if alert is None or (row.attempts and row.since <= now - GIVE_UP_AFTER):
        row.letters = []
        row.due_at = None
        row.attempts = 0
        return
    later = find_quiet_hours_end(session, person_id, now)
    if letters and later > now and all(waits_for_daytime(letter, now) for letter in letters):
        row.due_at = later
        return
    # Set before sending: the browser's report may overtake the push service's answer.
    row.due_at = now + HOLD
    row.confirm_by = row.confirm_by or now + CONFIRM_WITHIN
    payload = {
        "title": alert.cluster or turn.t("Emulation cluster").striptags(),
        "body": write_push_body(alert),
        "url": alert.link or "/",
        "tag": f"letter-{max(row.letters, default=0)}",
        "device": row.device[:SHOWN],
    }
    message = PushMessage(row.endpoint, row.p256dh, row.auth, payload)
    yield OutgoingPush(row.device, person_id, tuple(row.letters), message)


def write_push_body(alert: Alert) -> str:
    """Return a push's text; its further lines are cut, because a push holds only 4 KB."""
    also = to_plain_text(alert.also, MAX_ALERT_LENGTH)
    return "\n".join(filter(None, (alert.what, also, alert.checkpoint)))


def _report_unreached(session: Session, person_id: int, now: datetime) -> None:
    """Ask the head to pass the word on, unless something else reaches the person."""
    session.flush()
    invalidate_address_screens(session, person_id, now)
    if not is_reached(session, person_id):
        ask_to_tell_by_hand(session, person_id, now)


def _lock_subscription(session: Session, claimed: OutgoingPush) -> PushSubscription | None:
    """Return the subscription, unless it has been ended or replaced since the claim."""
    row = session.get(PushSubscription, claimed.device, with_for_update=True)
    return row if row is not None and row.endpoint == claimed.message.endpoint else None


def record_sent(session: Session, claimed: OutgoingPush, now: datetime) -> None:
    """Record that the push service took a message; letters that came since stay pending."""
    if row := _lock_subscription(session, claimed):
        row.letters = [letter_id for letter_id in row.letters if letter_id not in claimed.letters]
        row.due_at = now + GATHERED if row.letters else None
        row.attempts = 0
        row.fault = ""
        row.fault_at = None
        record_traffic(session, "push", "sent_at", now)


def delete_expired_subscription(session: Session, claimed: OutgoingPush, now: datetime) -> None:
    """Delete a subscription that its push service no longer knows."""
    if row := _lock_subscription(session, claimed):
        session.delete(row)
        _report_unreached(session, claimed.person_id, now)


def record_failure(
    session: Session,
    claimed: OutgoingPush,
    now: datetime,
    fault: str,
    wait: timedelta = timedelta(),
) -> None:
    """Try again after a growing pause, or after the longer one that the service asks for."""
    if row := _lock_subscription(session, claimed):
        if not row.fault:
            invalidate_address_screens(session, claimed.person_id, now)
        row.attempts += 1
        row.due_at = now + max(wait, min(FIRST_PAUSE * (1 << min(row.attempts, 8)), LONGEST_PAUSE))
        row.confirmed = False
        row.fault = fault[:FAULT_LENGTH]
        row.fault_at = now
