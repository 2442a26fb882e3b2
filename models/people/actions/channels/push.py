"""Create, test, confirm and end a browser's Web Push subscription."""

from collections.abc import Collection, Mapping
from datetime import datetime

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.people.access import Actor
from models.people.actions.channels.notification_addresses import (
    TRIED_EVERY,
    invalidate_address_screens,
)
from models.people.queries.logins import SHOWN
from models.people.refusals import NoSuchAddress, UnknownPushService
from models.people.rules.push_endpoints import is_known_endpoint
from models.people.tables import Account, Device, PushSubscription
from models.shared.channel_status import record_traffic
from models.shared.tables import insert_new


def _lock_device(session: Session, me: Actor, device_id: str) -> Device:
    mine = select(Account.user_id).where(Account.person_id == me.person_id)
    device = session.exec(
        select(Device)
        .where(col(Device.user_id).in_(mine), col(Device.until).is_(None))
        .where(col(Device.token_hash).startswith(device_id, autoescape=True))
        .with_for_update()
    ).first()
    if device is None or len(device_id) != SHOWN:
        raise NoSuchAddress
    return device


def store_subscription(
    session: Session, me: Actor, device_id: str, endpoint: str, keys: tuple[str, str], now: datetime
) -> None:
    """Store the Web Push subscription of a browser that the actor is signed in to.

    `keys` are its `p256dh` and `auth`. A test message is queued, at most once a minute. Whoever
    used this browser before gets nothing there any more. Raises UnknownPushService, NoSuchAddress.
    """
    if not is_known_endpoint(endpoint):
        raise UnknownPushService
    device = _lock_device(session, me, device_id).token_hash
    session.execute(
        delete(PushSubscription).where(
            col(PushSubscription.endpoint) == endpoint, col(PushSubscription.device) != device
        )
    )
    insert_new(
        session,
        PushSubscription,
        device=device,
        since=now,
        due_at=now,
        endpoint=endpoint,
        p256dh=keys[0],
        auth=keys[1],
        confirmed=False,
        letters=[],
        attempts=0,
        fault="",
    )
    row = session.get_one(PushSubscription, device, with_for_update=True, populate_existing=True)
    is_new = row.endpoint != endpoint
    if is_new or not row.since <= now < row.since + TRIED_EVERY:
        row.endpoint = endpoint
        (row.p256dh, row.auth) = keys
        row.since = now
        row.due_at = now
        row.attempts = 0
        row.confirmed = False
        row.fault = ""
        row.fault_at = None
    invalidate_address_screens(session, me.person_id, now)


def delete_subscription(session: Session, me: Actor, device_id: str, now: datetime) -> None:
    """Delete the subscription of one of the actor's browsers, if any. Raises NoSuchAddress."""
    device = _lock_device(session, me, device_id).token_hash
    session.execute(delete(PushSubscription).where(col(PushSubscription.device) == device))
    invalidate_address_screens(session, me.person_id, now)


def confirm_shown(session: Session, me: Actor, device_id: str, now: datetime) -> None:
    """Record a service worker's report that its browser has shown a notification.

    Only then does the person count as reached, since push services may accept messages for a dead
    browser. Raises NoSuchAddress.
    """
    device = _lock_device(session, me, device_id).token_hash
    row = session.get(PushSubscription, device, with_for_update=True)
    if row is None:
        raise NoSuchAddress
    if not row.confirmed:
        invalidate_address_screens(session, me.person_id, now)
    row.confirmed = True
    row.confirm_by = None
    record_traffic(session, "push", "heard_at", now)


def enqueue_pushes(
    session: Session, letters: Mapping[int, Collection[int]], now: datetime, due_at: datetime
) -> None:
    """Queue one push message for each subscribed browser of these letters' recipients.

    Call it in the transaction that marks the letters as sent. If a message is pending already, the
    letters are added to it.
    """
    rows = session.exec(
        select(PushSubscription, Account.person_id)
        .join(Device)
        .join(Account, col(Account.user_id) == Device.user_id)
        .where(col(Account.person_id).in_(letters))
        .order_by(col(PushSubscription.device))
        .with_for_update(of=PushSubscription)
        .execution_options(populate_existing=True)
    ).all()
    for row, person_id in rows:
        row.letters = sorted({*row.letters, *letters[person_id]})
        row.since = now
        if row.due_at is None:
            row.due_at = due_at
            row.attempts = 0
