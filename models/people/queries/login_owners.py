"""Whose a login is when a code is used there, and what its owner would lose with it.

A login is a Telegram account, a Zalo chat or one browser.
"""

from collections.abc import Collection
from datetime import datetime

from sqlmodel import Session, col, select

from models.people.access import Actor, Seat
from models.people.queries.logins import InvitationState, count_logins
from models.people.queries.zalo_consent import find_reply_address
from models.people.tables import NotificationAddress, Person
from models.shared.text import fold_text, is_placeholder_name, make_spelling_key


def is_same_name(one: str, other: str) -> bool:
    """Say whether two names are one person's. Accents tell Hùng from Hưng, unless one has none."""
    if is_placeholder_name(one) or is_placeholder_name(other):
        return False
    spell = fold_text if one.isascii() or other.isascii() else make_spelling_key
    return spell(one) == spell(other)


def may_invite_another(invitation: InvitationState, owner: Actor) -> bool:
    """Say whether an invitation may be meant for somebody other than a login's owner.

    A code that gives away her own seat may be, whatever name it bears.
    """
    takes_her_seat = any(seat.mandate_id in invitation.displaces for seat in owner.everywhere)
    return takes_her_seat or not is_same_name(owner.name, invitation.person_name)


def list_stranded_seats(
    session: Session, owner: Actor, now: datetime, *, ending: Collection[int | None] = ()
) -> list[Seat]:
    """List the seats that a person would keep without a way in, if she lost the login in use.

    `ending` are the mandates that she loses at the same time.
    """
    if count_logins(session, owner.person_id, now) > 1:
        return []
    return [seat for seat in owner.everywhere if seat.mandate_id not in ending]


def list_others_reminded(session: Session, chat: int, name: str) -> list[Person]:
    """List who is reminded in a Zalo chat in which nobody works yet, except anybody so named."""
    link = find_reply_address(session, chat)
    if link is None or link.may_talk:
        return []
    reminded = (
        select(Person)
        .join(NotificationAddress)
        .where(NotificationAddress.kind == link.kind, NotificationAddress.address == link.address)
        .order_by(col(Person.id))
    )
    return [person for person in session.exec(reminded) if not is_same_name(person.name, name)]
