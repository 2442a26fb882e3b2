"""Sign administrators in by one-time links, and out again."""

import hashlib
import secrets
from datetime import datetime, timedelta

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.admin.refusals import LinkOver
from models.admin.tables import AdminKey, AdminRole
from models.people.actions.signing_in.devices import hash_token
from models.people.queries.logins import LASTS
from models.shared.audit import write_audit_entry

LINK_LASTS = {AdminRole.ADMIN: timedelta(minutes=30), AdminRole.DESK: timedelta(days=7)}
SIGN_IN_LASTS = LASTS
SPARE_LASTS = timedelta(days=5 * 365)


def make_link(session: Session, role: AdminRole, now: datetime) -> str:
    """Create a one-time link for the operator or an administrator, and return its secret.

    Stores only the hash, and deletes expired keys.
    """
    session.execute(delete(AdminKey).where(col(AdminKey.expires_at) <= now))
    secret = secrets.token_hex(16)
    hashed = hash_token(secret)
    until = now + LINK_LASTS[role]
    session.add(AdminKey(token_hash=hashed, role=role, is_link=True, made_at=now, expires_at=until))
    return secret


def make_spare_link(session: Session, now: datetime) -> str:
    """Create the one-time link that administrators keep for the loss of all their browsers.

    Returns its secret. It replaces the earlier one, so there is at most one to keep safe.
    """
    _end_spare_link(session)
    secret = make_link(session, AdminRole.ADMIN, now)
    session.flush()  # the row is changed below
    key = session.get_one(AdminKey, hash_token(secret))
    key.is_spare = True
    key.expires_at = now + SPARE_LASTS
    return secret


def _end_spare_link(session: Session) -> None:
    session.execute(delete(AdminKey).where(col(AdminKey.is_spare)))


def use_link(session: Session, secret: str, form_id: str, browser: str, now: datetime) -> str:
    """Redeem a one-time link, and return the browser's sign-in token.

    The same form sent twice gets the same token, so that a double tap does not lose the link;
    nobody else knows its random `form_id`. Raises LinkOver.
    """
    token = hashlib.sha256(f"{secret}:{form_id}".encode()).hexdigest()
    unused = delete(AdminKey).filter_by(token_hash=hash_token(secret), is_link=True)
    role = session.scalar(
        unused.where(col(AdminKey.expires_at) > now).returning(col(AdminKey.role))
    )
    if role is None:
        used = session.get(AdminKey, hash_token(token))
        if used is None or now - used.made_at > timedelta(minutes=1):
            raise LinkOver
        return token
    session.add(
        AdminKey(
            token_hash=hash_token(token),
            role=role,
            is_link=False,
            browser=browser,
            made_at=now,
            expires_at=now + SIGN_IN_LASTS,
        )
    )
    write_audit_entry(session, now, "signed in", "administration", new=role.value)
    return token


def find_role(session: Session, token: str, now: datetime) -> AdminRole | None:
    """Return the role that a browser is signed in with, extending its sign-in once a day."""
    key = session.get(AdminKey, hash_token(token))
    if key is None or key.is_link or key.expires_at <= now:
        return None
    if key.expires_at < now + SIGN_IN_LASTS - timedelta(days=1):
        key.expires_at = now + SIGN_IN_LASTS
    return key.role


def list_keys(session: Session, now: datetime) -> list[AdminKey]:
    """List the signed-in browsers and the unused links, oldest first."""
    query = select(AdminKey).where(AdminKey.expires_at > now).order_by(col(AdminKey.made_at))
    return list(session.exec(query))


def end_key(session: Session, token_hash: str) -> None:
    """Sign a browser out or revoke a link, on request of an administrator or that browser."""
    session.execute(delete(AdminKey).filter_by(token_hash=token_hash))


def withdraw_key(session: Session, token_hash: str) -> None:
    """End somebody else's sign-in or link.

    The spare link ends with an administrator's browser, whose owner may have kept it.
    """
    key = session.get(AdminKey, token_hash)
    if key is not None and key.role is AdminRole.ADMIN and not key.is_link:
        _end_spare_link(session)
    end_key(session, token_hash)
