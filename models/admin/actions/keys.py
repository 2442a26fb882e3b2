"""Sign administrators in by one-time links, and out again."""

import hashlib
import secrets
from datetime import datetime, timedelta

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.admin.refusals import LinkOver
from models.admin.tables import AdminKey, AdminRole
from models.people.actions.devices import hash_of_token
from models.shared.audit import note

LINK_LASTS = {AdminRole.ADMIN: timedelta(minutes=30), AdminRole.DESK: timedelta(days=7)}
SIGN_IN_LASTS = timedelta(days=90)
"""A browser that is unused for so long is signed out."""


def make_link(session: Session, role: AdminRole, now: datetime) -> str:
    """Return the secret of a new one-time link.

    Who: the operator, an administrator. Does: stores its hash, and forgets expired keys.
    """
    session.execute(delete(AdminKey).where(col(AdminKey.expires_at) <= now))
    secret = secrets.token_hex(16)
    hashed, until = hash_of_token(secret), now + LINK_LASTS[role]
    session.add(AdminKey(token_hash=hashed, role=role, is_link=True, made_at=now, expires_at=until))
    return secret


def use_link(session: Session, secret: str, form_id: str, browser: str, now: datetime) -> str:
    """Use a link up, and return the token that its browser holds from now on.

    Who: the link's holder. Does: the same form sent twice gets the same token, so that a double
    tap does not lose the link; nobody else knows its random `form_id`. Refuses: LinkOver.
    """
    token = hashlib.sha256(f"{secret}:{form_id}".encode()).hexdigest()
    unused = delete(AdminKey).filter_by(token_hash=hash_of_token(secret), is_link=True)
    role = session.scalar(
        unused.where(col(AdminKey.expires_at) > now).returning(col(AdminKey.role))
    )
    if role is None:
        used = session.get(AdminKey, hash_of_token(token))
        if used is None or now - used.made_at > timedelta(minutes=1):
            raise LinkOver
        return token
    key = {"token_hash": hash_of_token(token), "role": role, "is_link": False, "browser": browser}
    session.add(AdminKey(**key, made_at=now, expires_at=now + SIGN_IN_LASTS))
    note(session, now, "signed in", "administration", new=role.value)
    return token


def find_role(session: Session, token: str, now: datetime) -> AdminRole | None:
    """Return what a browser is signed in as. Does: extends its sign-in, once a day."""
    key = session.get(AdminKey, hash_of_token(token))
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
    """Sign a browser out, or withdraw a link. Who: an administrator; that browser."""
    session.execute(delete(AdminKey).filter_by(token_hash=token_hash))
