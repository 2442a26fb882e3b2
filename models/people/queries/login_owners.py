"""Whose a login is when a code is used there, and what its owner would lose with it.

A login is a Telegram account, a Zalo chat or one browser.
"""

from collections.abc import Collection
from datetime import datetime

from sqlmodel import Session, col, select

from models.people.access import Actor, Seat
from models.people.queries.consent import list_past_holders
from models.people.queries.logins import InvitationState, count_logins
from models.people.queries.seats import list_seat_holders
from models.people.queries.zalo_consent import find_reply_address
from models.people.tables import Mandate, NotificationAddress, Person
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
    is_in_her_name = is_same_name(owner.name, invitation.person_name)
    return _takes_her_seat(invitation, owner) or not is_in_her_name


def _takes_her_seat(invitation: InvitationState, owner: Actor) -> bool:
    return any(seat.mandate_id in invitation.displaces for seat in owner.everywhere)


def is_for_colleague(session: Session, invitation: InvitationState, owner: Actor) -> bool:
    """Say whether a code names another person of a unit for which the owner speaks, or once did.

    A seat's code always bears its present holder's name, so it is also for whoever has lost that
    very seat to him.
    """
    name = invitation.person_name
    if is_placeholder_name(name) or is_same_name(owner.name, name):
        return False
    mandate = session.get_one(Mandate, invitation.mandate_id)
    if owner.person_id in list_seat_holders(session, mandate):
        return False
    return any(
        (unit_id, person_id) == (invitation.unit_id, owner.person_id)
        for unit_id, _, person_id in list_past_holders(session, invitation.cluster_id)
    )


def must_confirm_unit(session: Session, invitation: InvitationState, owner: Actor) -> bool:
    """Say whether a login's user is asked about the code's unit before being asked who he is.

    That is needless only within one unit, where the owner's name cannot gain her a seat.
    """
    place = invitation.cluster_id, invitation.unit_id
    if any((seat.cluster_id, seat.unit_id) != place for seat in owner.everywhere):
        return True
    return not (_takes_her_seat(invitation, owner) or is_for_colleague(session, invitation, owner))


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
