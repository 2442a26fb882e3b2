"""Confirm, test and remove a person's notification addresses, and track their faults."""

import hmac
from collections.abc import Collection
from contextlib import suppress
from datetime import datetime, timedelta
from random import Random

from sqlalchemy import delete, func, update
from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor
from models.people.actions.channels.zalo_consent import end_chat
from models.people.actions.signing_in.invitation_codes import CODE_LETTERS, hash_code
from models.people.outbox import invalidate_screens
from models.people.refusals import NoSuchAddress, TooManyCodes
from models.people.rules.email_addresses import read_address
from models.people.tables import Account, AddressKind, AddressProblem, Device, NotificationAddress
from models.shared.channel_status import record_traffic
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.shared.tables import insert_new
from models.shared.topic_names import make_cluster_topic

MAIL_CODE_LASTS = timedelta(minutes=30)
ZALO_CODE_LASTS = timedelta(minutes=5)
ZALO_CODE_LENGTH = 8
MAIL_CODE_LENGTH = 6
MOST_WRONG = 5
FAULT_LENGTH = 200
MOST_CODES = 5
CODES_WITHIN = timedelta(days=1)
TRIED_EVERY = timedelta(minutes=1)


def make_addresses_topic(person_id: int) -> str:
    """Return the topic of the cards that show a person's notification addresses."""
    return f"bells:{person_id}"


def _lock_address(session: Session, person_id: int, kind: AddressKind) -> NotificationAddress:
    """Lock and return the person's address of this kind, creating an empty one if needed."""
    key = (person_id, kind)
    row = session.get(NotificationAddress, key, with_for_update=True)
    if row is None:
        insert_new(
            session,
            NotificationAddress,
            person_id=person_id,
            kind=kind,
            **_BLANK,
            codes=0,
            attempts=0,
        )
        row = session.get_one(NotificationAddress, key, with_for_update=True)
    return row


_BLANK = {"address": "", "asked": "", "code_hash": "", "wrong": 0}


def invalidate_address_screens(
    session: Session, person_id: int, now: datetime, but: int | None = None
) -> None:
    """Redraw the person's notification settings and their clusters' lists of people.

    `but` is the chat whose own turn draws its card.
    """
    invalidate_screens(session, make_addresses_topic(person_id), but=but)
    me = access.load_person_as_actor(session, person_id, get_local_date(now))
    clusters = {seat.cluster_id for seat in me.everywhere} if me else set()
    invalidate_screens(session, *map(make_cluster_topic, sorted(clusters)))


# -- e-mail ---------------------------------------------------------------------------------------


def ask_mail(session: Session, me: Actor, typed: str, now: datetime) -> None:
    """Queue a confirmation code to an e-mail address, at most five times a day.

    Anybody with a seat may do this. An address confirmed before stays in use until the new one is
    confirmed. Raises NotAnAddress, TooManyCodes.
    """
    address = read_address(typed)
    row = _lock_address(session, me.person_id, AddressKind.MAIL)
    _count_code(row, now)
    row.asked = address
    row.code_hash = ""
    row.code_until = None
    row.wrong = 0
    row.due_at = now
    row.attempts = 0


def _count_code(row: NotificationAddress, now: datetime) -> None:
    """Count a requested code against the daily limit. Raises TooManyCodes."""
    since = row.codes_since
    if since is None or not since <= now < since + CODES_WITHIN:
        row.codes_since = now
        row.codes = 0
    elif row.codes >= MOST_CODES:
        raise TooManyCodes(since + CODES_WITHIN)
    row.codes += 1


def ask_way_back(session: Session, typed: str, now: datetime) -> None:
    """Queue a sign-in code to an e-mail address, if it is known and its owner allows that.

    Anybody may ask, and learns nothing. An address gets at most five codes a day. A code that was
    to confirm another address is cancelled.
    """
    try:
        address = read_address(typed)
    except Refusal:
        return
    same = func.lower(NotificationAddress.address) == address.lower()
    mine = select(NotificationAddress).where(
        NotificationAddress.kind == AddressKind.MAIL, same, NotificationAddress.signs_in
    )
    for row in session.exec(mine.with_for_update()).all():
        with suppress(TooManyCodes):
            _count_code(row, now)
            _clear_fault(row)
            row.wants_in = True
            row.due_at = now


def allow_sign_in(session: Session, me: Actor, now: datetime, *, allowed: bool) -> None:
    """Set whether sign-in codes may be sent to the actor's e-mail address.

    Who: its owner. When: the address is confirmed. Does: stores the choice for this address only;
    a no also ends a code that is on its way. Refuses: NoSuchAddress.
    """
    row = session.get(NotificationAddress, (me.person_id, AddressKind.MAIL), with_for_update=True)
    if row is None or not row.address:
        raise NoSuchAddress
    row.signs_in = allowed
    if not allowed:
        if row.wants_in:
            row.wants_in = False
            row.due_at = None
        mine = select(Account.user_id).where(Account.person_id == me.person_id)
        session.execute(
            delete(Device).where(col(Device.user_id).in_(mine), col(Device.until).is_not(None))
        )
    invalidate_address_screens(session, me.person_id, now, me.chat)


def make_mail_code(row: NotificationAddress, now: datetime, rng: Random) -> str:
    """Make the confirmation code that is about to be mailed; its hash replaces an earlier one."""
    code = "".join(rng.choice("0123456789") for _ in range(MAIL_CODE_LENGTH))
    row.code_hash = hash_code(code)
    row.code_until = now + MAIL_CODE_LASTS
    row.wrong = 0
    return code


def confirm_mail(session: Session, me: Actor, typed: str, now: datetime) -> bool:
    """Confirm the actor's new e-mail address by its code; return whether the code was right.

    A code lasts half an hour and allows five wrong tries. Raises NoSuchAddress.
    """
    row = session.get(NotificationAddress, (me.person_id, AddressKind.MAIL), with_for_update=True)
    if row is None or not row.asked:
        raise NoSuchAddress
    good = row.code_until is not None and now < row.code_until and row.wrong < MOST_WRONG
    digits = "".join(letter for letter in typed if letter.isascii() and letter.isdigit())
    if not good or not hmac.compare_digest(hash_code(digits), row.code_hash):
        row.wrong += 1
        return False
    row.signs_in = row.signs_in and row.address == row.asked
    row.address = row.asked
    _clear_fault(row)
    invalidate_address_screens(session, me.person_id, now, me.chat)
    record_traffic(session, AddressKind.MAIL.value, "heard_at", now)
    return True


def _clear_fault(row: NotificationAddress) -> None:
    row.asked = ""
    row.code_hash = ""
    row.code_until = None
    row.wrong = 0
    row.trouble = None
    row.again_at = None
    row.due_at = None
    row.attempts = 0
    row.wants_in = False
    row.fault = ""
    row.fault_at = None


# -- Zalo -----------------------------------------------------------------------------------------


def make_zalo_code(
    session: Session, me: Actor, kind: AddressKind, now: datetime, rng: Random
) -> str:
    """Make a one-time code for the actor to send from Zalo within five minutes.

    Anybody with a seat may do this. Only its hash is stored, and it replaces an earlier code.
    """
    code = "".join(rng.choice(CODE_LETTERS) for _ in range(ZALO_CODE_LENGTH))
    row = _lock_address(session, me.person_id, kind)
    row.code_hash = hash_code(code)
    row.code_until = now + ZALO_CODE_LASTS
    return f"{code[:4]}-{code[4:]}"


def link_zalo_address(
    session: Session, kind: AddressKind, address: str, text: str, now: datetime
) -> bool:
    """Link a Zalo address to the person whose valid code the text is; return whether it was.

    Anybody in Zalo may write. Any message also makes an address that is linked already usable
    again.
    """
    if not address:
        return False
    session.execute(
        update(NotificationAddress)
        .where(col(NotificationAddress.kind) == kind, col(NotificationAddress.address) == address)
        .where(col(NotificationAddress.trouble).in_((AddressProblem.CLOSED, AddressProblem.GONE)))
        .values(trouble=None, again_at=None)
    )
    digits = "".join(text.split())
    if not ZALO_CODE_LENGTH <= len(digits) <= ZALO_CODE_LENGTH + 4:
        return False
    row = session.exec(
        select(NotificationAddress)
        .where(
            NotificationAddress.kind == kind,
            NotificationAddress.code_hash == hash_code(text),
            col(NotificationAddress.code_until) > now,
        )
        .with_for_update()
    ).first()
    if row is None:
        return False
    set_zalo_address(session, row.person_id, kind, address, now)
    return True


def set_zalo_address(
    session: Session, person_id: int, kind: AddressKind, address: str, now: datetime
) -> None:
    """Notify a person at this address, and sign their previous Zalo chat out.

    The caller has checked a code that came from the address.
    """
    row = _lock_address(session, person_id, kind)
    if row.address != address:
        end_chat(session, person_id, kind, now)
    row.address = address
    _clear_fault(row)
    invalidate_address_screens(session, person_id, now)


def unlink_zalo_address(session: Session, kind: AddressKind, address: str, now: datetime) -> None:
    """Delete an address whose user, as Zalo reports, has unfollowed or withdrawn their data."""
    query = select(NotificationAddress).where(
        NotificationAddress.kind == kind, NotificationAddress.address == (address or None)
    )
    for row in session.exec(query.with_for_update()).all():
        end_chat(session, row.person_id, kind, now)
        row.address = ""
        _clear_fault(row)
        invalidate_address_screens(session, row.person_id, now)


# -- both -----------------------------------------------------------------------------------------


def queue_test_message(session: Session, me: Actor, kind: AddressKind, now: datetime) -> bool:
    """Queue a test message to the actor's address, at most once a minute.

    Returns False if one was sent a moment ago or is pending. Raises NoSuchAddress.
    """
    row = session.get(NotificationAddress, (me.person_id, kind), with_for_update=True)
    if row is None or not row.address:
        raise NoSuchAddress
    lately = row.rang_at is not None and row.rang_at <= now < row.rang_at + TRIED_EVERY
    if lately or row.due_at is not None:
        return False
    row.due_at = now
    row.attempts = 0
    return True


def remove_address(session: Session, me: Actor, kind: AddressKind, now: datetime) -> None:
    """Delete the actor's notification address of this kind, and any pending code for it."""
    row = session.get(NotificationAddress, (me.person_id, kind), with_for_update=True)
    if row is not None:
        end_chat(session, me.person_id, kind, now)
        row.address = ""
        row.rang_at = None
        row.signs_in = False
        _clear_fault(row)
        invalidate_address_screens(session, me.person_id, now, me.chat)


def record_address_delivery(session: Session, row: NotificationAddress, now: datetime) -> None:
    """Record a delivery to the address, and clear its problem and fault."""
    row.rang_at = now
    if row.trouble is not None or row.fault:
        row.trouble = row.again_at = row.fault_at = None
        row.fault = ""
        invalidate_address_screens(session, row.person_id, now)


def note_fault(session: Session, row: NotificationAddress, fault: str, now: datetime) -> None:
    """Record a delivery failure that is not the address's fault.

    The reason is kept for the operator. Until a message arrives, the person does not count as
    reached there.
    """
    if not row.fault:
        invalidate_address_screens(session, row.person_id, now)
    row.fault = fault[:FAULT_LENGTH]
    row.fault_at = now


def suspend_address(
    session: Session,
    row: NotificationAddress,
    trouble: AddressProblem,
    now: datetime,
    again_at: datetime | None = None,
) -> None:
    """Suspend an address that refuses messages, until `again_at` if that is given.

    The reason is kept for its owner and the heads to see.
    """
    row.trouble = trouble
    row.again_at = again_at
    row.due_at = None
    row.wants_in = False
    invalidate_address_screens(session, row.person_id, now)


def resume_spent(session: Session, kind: AddressKind) -> None:
    """Reactivate the addresses that were suspended because their channel's quota was used up."""
    spent = (
        col(NotificationAddress.kind) == kind,
        col(NotificationAddress.trouble) == AddressProblem.SPENT,
    )
    session.execute(update(NotificationAddress).where(*spent).values(trouble=None, again_at=None))


def cancel_undelivered_code(session: Session, row: NotificationAddress) -> None:
    """Cancel a code that could not be sent; its owner sees that, with the address typed."""
    row.code_hash = ""
    row.code_until = None
    row.due_at = None
    row.attempts = 0
    row.wants_in = False
    invalidate_screens(session, make_addresses_topic(row.person_id))


def refresh_address_suspensions(
    session: Session, offered: Collection[AddressKind], now: datetime
) -> None:
    """Reactivate addresses whose suspension is over, and suspend kinds that are not `offered`."""
    over = (col(NotificationAddress.again_at) <= now) | (
        (col(NotificationAddress.trouble) == AddressProblem.OFF)
        & col(NotificationAddress.kind).in_(offered)
    )
    session.execute(
        update(NotificationAddress)
        .where(col(NotificationAddress.trouble).is_not(None), over)
        .values(trouble=None, again_at=None)
    )
    session.execute(
        update(NotificationAddress)
        .where(
            col(NotificationAddress.address) != "", col(NotificationAddress.kind).not_in(offered)
        )
        .where(col(NotificationAddress.trouble).is_distinct_from(AddressProblem.OFF))
        .values(trouble=AddressProblem.OFF, again_at=None, due_at=None)
    )
