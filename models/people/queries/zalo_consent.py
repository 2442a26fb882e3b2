"""Who has agreed to work in a Zalo chat, and at which address."""

import hashlib
from dataclasses import dataclass

from sqlmodel import Session, col, select

from models.people.tables import ZALO_NUMBERS, Account, AddressKind, NotificationAddress
from models.shared.messaging_tables import ZaloGuest

ZALO_KINDS = (AddressKind.ZALO_BOT, AddressKind.ZALO_OA)


def get_chat_number(kind: AddressKind, address: str) -> int:
    """Return our number for a Zalo chat. Zalo's own ids are texts, and too long for a column."""
    digest = hashlib.sha256(f"{kind.value}/{address}".encode()).digest()
    return ZALO_NUMBERS + int.from_bytes(digest[:7])


@dataclass(frozen=True, slots=True)
class ZaloLink:
    """A Zalo address at which a person is reminded."""

    kind: AddressKind
    address: str
    may_talk: bool
    """The person has agreed to work there, too."""


def list_links(session: Session, number: int) -> tuple[ZaloLink, ...]:
    """Return the Zalo addresses of the person who has the account with this number."""
    person = select(Account.person_id).where(Account.user_id == number).scalar_subquery()
    accounts = session.exec(select(Account.user_id).where(Account.person_id == person)).all()
    address_rows = session.exec(
        select(NotificationAddress)
        .where(
            NotificationAddress.person_id == person,
            col(NotificationAddress.kind).in_(ZALO_KINDS),
            NotificationAddress.address != "",
        )
        .order_by(col(NotificationAddress.kind))
    )
    return tuple(
        ZaloLink(row.kind, row.address, get_chat_number(row.kind, row.address) in accounts)
        for row in address_rows
    )


def find_link(session: Session, chat: int) -> ZaloLink | None:
    """Return where a Zalo chat is reached; None unless its person agrees to work there."""
    links = list_links(session, chat)
    return next((x for x in links if get_chat_number(x.kind, x.address) == chat), None)


def find_reply_address(session: Session, chat: int) -> ZaloLink | None:
    """Return where a Zalo chat is answered; None unless somebody works or is joining there."""
    if link := find_link(session, chat):
        return link
    guest = session.get(ZaloGuest, chat)
    return ZaloLink(AddressKind(guest.kind), guest.address, may_talk=False) if guest else None


def is_bound(session: Session, kind: AddressKind, address: str) -> bool:
    """Say whether anybody is reminded at this address."""
    query = select(NotificationAddress.person_id).where(
        NotificationAddress.kind == kind, NotificationAddress.address == address
    )
    return bool(address) and session.exec(query).first() is not None


def is_reminded_in(session: Session, person_id: int, chat: int) -> bool:
    """Say whether one of a person's notification addresses is this Zalo chat."""
    rows = session.exec(select(NotificationAddress).filter_by(person_id=person_id))
    return any(get_chat_number(row.kind, row.address) == chat for row in rows)
