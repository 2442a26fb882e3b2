"""Consent to work in a Zalo chat. It is stored as an account, and ends with its address."""

from datetime import datetime

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from models.people import access
from models.people.queries.zalo_consent import ZALO_KINDS, get_chat_number
from models.people.refusals import NoSuchAddress, ZaloInUse
from models.people.tables import Account, AddressKind, NotificationAddress
from models.shared.audit import write_audit_entry
from models.shared.messaging_tables import Card
from models.shared.tables import insert_new


def allow_chat(session: Session, person_id: int, kind: AddressKind, now: datetime) -> None:
    """Let the Zalo chat in which a person is reminded act in their name.

    Who: the person, on their page. Does: adds the account; twice changes nothing. Refuses:
    NoSuchAddress, ZaloInUse.
    """
    row = session.get(NotificationAddress, (person_id, kind), with_for_update=True)
    if kind not in ZALO_KINDS or row is None or not row.address:
        raise NoSuchAddress
    chat = get_chat_number(kind, row.address)
    way = {"channel": "zalo"}
    if insert_new(session, Account, person_id=person_id, user_id=chat, made_at=now, **way):
        write_audit_entry(
            session, now, "way-added", f"person:{person_id}", person_id=person_id, new=way
        )
    elif (account := access.find_account(session, chat)) and account.person_id != person_id:
        raise ZaloInUse


def end_chat(session: Session, person_id: int, kind: AddressKind, now: datetime) -> None:
    """Withdraw a person's consent to work in a Zalo chat; reminders continue.

    The person does this, and so does any action that removes the address. It deletes the account
    and clears its card. Repeating it changes nothing.
    """
    mine = select(NotificationAddress.address).where(
        NotificationAddress.person_id == person_id, NotificationAddress.kind == kind
    )
    chat = get_chat_number(kind, session.exec(mine).first() or "")
    ended = session.execute(
        delete(Account)
        .where(col(Account.person_id) == person_id, col(Account.user_id) == chat)
        .returning(col(Account.id))
    )
    if ended.first() is None:
        return
    session.execute(
        update(Card)
        .where(col(Card.chat_id) == chat)
        .values(person_id=None, route="", topic="", asks="", takes="", shown=Card.wanted)
        .values(kept={}, screen={}, drafts=None)
    )
    write_audit_entry(session, now, "way-ended", f"person:{person_id}", person_id=person_id)
