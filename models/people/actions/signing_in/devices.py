"""Sign browsers in to a person's page and out of it, and make codes for further browsers."""

import hashlib
import hmac
import re
from collections.abc import Collection
from datetime import datetime, timedelta
from random import Random
from typing import Any

from sqlalchemy import ColumnElement, Row, bindparam, delete, or_, update
from sqlmodel import Session, col, select

from models.people.actions.signing_in.invitation_codes import CODE_LETTERS, hash_code
from models.people.outbox import invalidate_screens
from models.people.queries.logins import LASTS, SHOWN
from models.people.tables import (
    PAGE_NUMBERS,
    Account,
    AddressKind,
    Device,
    NotificationAddress,
    PushSubscription,
)
from models.shared.tables import execute_write, fetch_prepared, select_columns
from models.shared.topic_versions import make_chat_topic

NOTED_EVERY = timedelta(hours=1)
CODE_LASTS = timedelta(minutes=5)
CODE_LENGTH = 8
_RENEWED = re.compile(rf"[0-9a-f]{{{SHOWN}}}\.")


def draw_account_number(rng: Random) -> int:
    """Draw a random account number for the page that JavaScript can represent exactly."""
    return PAGE_NUMBERS + 8 * rng.randrange(2**48)


def hash_token(token: str) -> str:
    """Hash a browser's token for storage.

    The hash begins with the browser's id. A renewed token carries that id, so that the letters and
    requests that name the browser stay true.
    """
    digest = hashlib.sha256(token.encode()).hexdigest()
    return token[:SHOWN] + digest[SHOWN:] if _RENEWED.match(token) else digest


def renew_inherited_token(session: Session, token: str, salt: str) -> str:
    """Return the token that a browser is to keep: a new one, if it has changed hands.

    A backup from before knows only the former owner's token, and would sign her in again. The
    answer may get lost, so that token fetches the same new one until the browser has used it.
    """
    hashed = hash_token(token)
    device = session.exec(
        select(Device)
        .where(
            col(Device.inherited_hash).is_not(None),
            or_(col(Device.inherited_hash) == hashed, col(Device.token_hash) == hashed),
        )
        .with_for_update()
    ).first()
    if device is None:
        return token
    if device.inherited_hash != hashed:
        device.inherited_hash = None
        device.token_salt = ""
        return token

    device.token_salt = device.token_salt or salt
    secret = hmac.new(token.encode(), device.token_salt.encode(), "sha256").hexdigest()
    renewed = f"{hashed[:SHOWN]}.{secret}"
    session.execute(delete(PushSubscription).where(col(PushSubscription.device) == hashed))
    device.token_hash = hash_token(renewed)
    session.flush()  # the browser is looked up by its new token next
    return renewed


def sign_in(session: Session, user_id: int, token: str, now: datetime, kind: str = "") -> None:
    """Sign the browser with this token in to somebody's page; the caller has checked a code.

    This stores the token's hash and the `kind` of browser, and deletes all browsers that have been
    unused for too long.
    """
    session.execute(delete(Device).where(col(Device.seen_at) < now - LASTS))
    hashed = hash_token(token)
    session.add(Device(token_hash=hashed, user_id=user_id, made_at=now, seen_at=now, kind=kind))


def find_signed_in_account(session: Session, token: str, now: datetime) -> int | None:
    """Return the account that this browser is signed in to, and record its use once an hour."""
    device = _find_signed_in(session, token, now)
    if device and now - device.seen_at > NOTED_EVERY:
        execute_write(session, _NOTE_USE, token=hash_token(token), now=now)
    return device.user_id if device else None


def select_signed_in(session: Session, tokens: Collection[str], now: datetime) -> set[str]:
    """Return the tokens that are signed in, and record their use once an hour."""
    by_hash = {hash_token(token): token for token in tokens}
    rows = fetch_prepared(session, _ALL_SIGNED_IN, tokens=list(by_hash), oldest=now - LASTS)
    for row in rows:
        if now - row.seen_at > NOTED_EVERY:
            execute_write(session, _NOTE_USE, token=row.token_hash, now=now)
    return {by_hash[row.token_hash] for row in rows}


def find_chat(session: Session, token: str, now: datetime) -> int | None:
    """Return the chat that this browser is signed in to, without recording its use."""
    device = _find_signed_in(session, token, now)
    return device.user_id if device else None


_HAS_TOKEN = col(Device.token_hash) == bindparam("token")
_SIGNED_IN = select_columns(Device.user_id, Device.seen_at).where(
    _HAS_TOKEN, col(Device.until).is_(None)
)
_ALL_SIGNED_IN = (
    select_columns(Device.token_hash, Device.seen_at)
    .where(
        col(Device.token_hash).in_(bindparam("tokens", expanding=True)),
        col(Device.until).is_(None),
        col(Device.seen_at) >= bindparam("oldest"),
    )
    .order_by(col(Device.token_hash))  # so that two processes lock the rows in the same order
)
_NOTE_USE = update(Device).where(_HAS_TOKEN).values(seen_at=bindparam("now"))


def _find_signed_in(session: Session, token: str, now: datetime) -> Row[Any] | None:
    rows = fetch_prepared(session, _SIGNED_IN, token=hash_token(token))
    return next((row for row in rows if row.seen_at >= now - LASTS), None)


def sign_out(session: Session, user_id: int, token: str, *, others: bool) -> None:
    """Sign this browser out of a person's page, or with `others` all browsers but this one."""
    this = col(Device.token_hash) == hash_token(token)
    _end_browsers(session, user_id, ~this if others else this)


def sign_out_browser(session: Session, user_id: int, browser: str) -> None:
    """Sign out the browser with this `SignIn.id`. Repeating it changes nothing."""
    if len(browser) == SHOWN:
        _end_browsers(session, user_id, col(Device.token_hash).startswith(browser))


def _end_browsers(session: Session, user_id: int, which: ColumnElement[bool]) -> None:
    """Sign browsers out, and end their page's codes, with which their user could come back."""
    ended = delete(Device).where(col(Device.user_id) == user_id, which)
    if not session.execute(ended.returning(col(Device.token_hash))).all():
        return
    end_sign_in_code(session, user_id)
    owner = select(Account.person_id).where(Account.user_id == user_id)
    session.execute(
        update(NotificationAddress)
        .where(col(NotificationAddress.person_id).in_(owner))
        .where(col(NotificationAddress.kind) != AddressKind.MAIL)
        .values(code_hash="", code_until=None)
    )
    invalidate_screens(session, make_chat_topic(user_id))


def end_sign_in_code(session: Session, user_id: int) -> None:
    """End the sign-in code that an account has made, if it has one."""
    session.execute(
        delete(Device).where(col(Device.user_id) == user_id, col(Device.until).is_not(None))
    )


def create_sign_in_code(
    session: Session,
    user_id: int,
    now: datetime,
    rng: Random,
    lasts: timedelta = CODE_LASTS,
) -> str:
    """Make a short-lived one-time code that signs another browser in to the same page.

    Only its hash is stored, and it replaces the account's earlier code.
    """
    end_sign_in_code(session, user_id)
    code = "".join(rng.choice(CODE_LETTERS) for _ in range(CODE_LENGTH))
    until = now + lasts
    session.add(
        Device(token_hash=hash_code(code), user_id=user_id, made_at=now, seen_at=now, until=until)
    )
    return f"{code[:4]}-{code[4:]}"


def take_code(session: Session, code: str, now: datetime) -> int | None:
    """Use up a sign-in code, and return the account that made it; None if it is not valid."""
    taken = session.execute(
        delete(Device)
        .where(col(Device.token_hash) == hash_code(code), col(Device.until) > now)
        .returning(col(Device.user_id))
    ).scalar()
    return int(taken) if taken is not None else None
