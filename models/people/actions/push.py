"""A browser's Web Push subscription: made, tried, confirmed and ended."""

from collections.abc import Collection, Mapping
from datetime import datetime

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.people.access import Actor
from models.people.actions.bells import TRIED_EVERY, show_reach
from models.people.queries.ways import SHOWN
from models.people.refusals import NoSuchBell, UnknownPushService
from models.people.rules.push import is_known_endpoint
from models.people.tables import Account, Device, PushSubscription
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
        raise NoSuchBell
    return device


def subscribe(
    session: Session, me: Actor, device_id: str, endpoint: str, keys: tuple[str, str], now: datetime
) -> None:
    """Store where one of my browsers takes notifications; `keys` are its `p256dh` and `auth`.

    Who: the person signed in there. Does: owes a trial, at most one a minute; whoever used this
    browser before gets nothing there any more. Refuses: UnknownPushService, NoSuchBell.
    """
    if not is_known_endpoint(endpoint):
        raise UnknownPushService
    device = _lock_device(session, me, device_id).token_hash
    session.execute(
        delete(PushSubscription).where(
            col(PushSubscription.endpoint) == endpoint, col(PushSubscription.device) != device
        )
    )
    address = {"endpoint": endpoint, "p256dh": keys[0], "auth": keys[1]}
    blank = {"confirmed": False, "letters": [], "attempts": 0, "fault": ""}
    insert_new(session, PushSubscription, device=device, since=now, due_at=now, **address, **blank)
    row = session.get_one(PushSubscription, device, with_for_update=True, populate_existing=True)
    is_new = row.endpoint != endpoint
    if is_new or not row.since <= now < row.since + TRIED_EVERY:
        row.endpoint, (row.p256dh, row.auth) = endpoint, keys
        row.since, row.due_at, row.attempts = now, now, 0
        row.confirmed, row.fault, row.fault_at = False, "", None
    show_reach(session, me.person_id, now)


def unsubscribe(session: Session, me: Actor, device_id: str, now: datetime) -> None:
    """Send nothing more to one of my browsers.

    Who: its person. Does: forgets the subscription; twice changes nothing. Refuses: NoSuchBell.
    """
    device = _lock_device(session, me, device_id).token_hash
    session.execute(delete(PushSubscription).where(col(PushSubscription.device) == device))
    show_reach(session, me.person_id, now)


def confirm_shown(session: Session, me: Actor, device_id: str, now: datetime) -> None:
    """Note that a browser has shown a notification: push services may accept it for a dead one.

    Who: that browser's service worker. Does: the person counts as reached. Refuses: NoSuchBell.
    """
    device = _lock_device(session, me, device_id).token_hash
    row = session.get(PushSubscription, device, with_for_update=True)
    if row is None:
        raise NoSuchBell
    if not row.confirmed:
        show_reach(session, me.person_id, now)
    row.confirmed, row.confirm_by = True, None


def owe_pushes(
    session: Session, letters: Mapping[int, Collection[int]], now: datetime, due_at: datetime
) -> None:
    """Owe one message to each subscribed browser of the people who have got these letters.

    Who: the clock, in the transaction that notes the letters as sent. Does: adds to the message
    that is owed already, if there is one.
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
        row.letters, row.since = sorted({*row.letters, *letters[person_id]}), now
        if row.due_at is None:
            row.due_at, row.attempts = due_at, 0
