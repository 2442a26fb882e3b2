"""Queries about access: invitations, sign-in codes, and a person's browsers and accounts."""

from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import Any

from sqlalchemy import ColumnElement, bindparam, func
from sqlalchemy.orm import aliased
from sqlmodel import Session, col
from sqlmodel.sql.sqltypes import UTCDateTime

from models.people.access import Actor
from models.people.queries.members import (
    MemberUnit,
    Speaker,
    list_member_units,
    list_representatives,
    map_unit_names,
)
from models.people.tables import (
    Account,
    Cluster,
    Device,
    Invitation,
    Mandate,
    Person,
    Role,
    has_account,
    is_usable_invitation,
)
from models.shared.messaging_tables import Card
from models.shared.tables import select_columns


@dataclass(frozen=True, slots=True)
class InvitationState:
    """What the holder of a code is being asked to confirm."""

    invitation_id: int
    person_name: str
    role: Role
    unit_name: str
    cluster_name: str
    is_held: bool
    """The seat's person has joined already."""
    locale: str
    """The cluster's language."""
    mandate_id: int
    replaces_id: int | None
    cluster_id: int
    unit_id: int | None

    @property
    def displaces(self) -> tuple[int, int | None]:
        """The mandates that their holders lose when the code is used."""
        return self.mandate_id, self.replaces_id


def find_invitation_state(
    session: Session, code_hash: str, now: datetime, today: date
) -> tuple[InvitationState, bool] | None:
    """Return a code's invitation and whether it is still valid; None for an unknown code."""
    return _load_invitation(session, col(Invitation.code_hash) == code_hash, now, today)


def find_valid_invitation(
    session: Session, invitation_id: int, now: datetime, today: date
) -> InvitationState | None:
    """Return an invitation whose code was presented before; None if it is no longer valid."""
    state_and_validity = _load_invitation(session, col(Invitation.id) == invitation_id, now, today)
    return state_and_validity[0] if state_and_validity and state_and_validity[1] else None


def holds_invited_seat(session: Session, me: Actor, invitation_id: int) -> bool:
    """Say whether an invitation has been used, and its seat is the actor's."""
    invitation = session.get(Invitation, invitation_id)
    if invitation is None or invitation.used_at is None:
        return False
    return any(seat.mandate_id == invitation.mandate_id for seat in me.everywhere)


def _load_invitation(
    session: Session, which: ColumnElement[bool], now: datetime, today: date
) -> tuple[InvitationState, bool] | None:
    row = session.execute(
        select_columns(
            Invitation.id,
            Invitation.mandate_id,
            is_usable_invitation(now).label("is_usable"),
            Person.name,
            Mandate.role,
            Mandate.cluster_id,
            Mandate.unit_id,
            Mandate.replaces_id,
            col(Cluster.name).label("cluster_name"),
            has_account(Mandate.person_id).label("is_held"),
            Cluster.locale,
        )
        .join(Mandate, col(Mandate.id) == Invitation.mandate_id)
        .join(Person, col(Person.id) == Mandate.person_id)
        .join(Cluster, col(Cluster.id) == Mandate.cluster_id)
        .where(which)
    ).first()
    if row is None:
        return None
    names = map_unit_names(session, [row.unit_id], today) if row.unit_id else {}
    return InvitationState(
        invitation_id=row.id,
        person_name=row.name,
        role=row.role,
        unit_name=names.get(row.unit_id, ("", ""))[0],
        cluster_name=row.cluster_name,
        is_held=row.is_held,
        locale=row.locale,
        mandate_id=row.mandate_id,
        replaces_id=row.replaces_id,
        cluster_id=row.cluster_id,
        unit_id=row.unit_id,
    ), row.is_usable


def is_own_invitation(session: Session, code_hash: str, user_id: int) -> bool:
    """Tell whether a code, valid or not, was made for a seat of this account's person."""
    rows = session.execute(
        select_columns(Invitation.id)
        .join(Mandate, col(Mandate.id) == Invitation.mandate_id)
        .join(Account, col(Account.person_id) == Mandate.person_id)
        .where(col(Invitation.code_hash) == code_hash, col(Account.user_id) == user_id)
    )
    return rows.first() is not None


@dataclass(frozen=True, slots=True)
class Unrepresented:
    """A unit of which nobody has joined. `speaker` is the person to invite, if one is named."""

    unit: MemberUnit
    speaker: Speaker | None
    invited: bool
    """One of its people holds a valid code."""


def list_unrepresented_units(
    session: Session, cluster_id: int, now: datetime, today: date
) -> tuple[Unrepresented, ...]:
    """List the units of which nobody has joined, in the roster's order."""
    people: dict[int | None, list[Speaker]] = {}
    for speaker in list_representatives(session, cluster_id, today):
        people.setdefault(speaker.unit_id, []).append(speaker)
    invited = map_unused_code_expiries(session, cluster_id, now)
    return tuple(
        Unrepresented(
            unit,
            next(iter(people.get(unit.unit_id, ())), None),
            any(speaker.mandate_id in invited for speaker in people.get(unit.unit_id, ())),
        )
        for unit in list_member_units(session, cluster_id, today)
        if not any(speaker.joined for speaker in people.get(unit.unit_id, ()))
    )


def map_unused_code_expiries(
    session: Session, cluster_id: int | None, now: datetime
) -> dict[int, datetime]:
    """Map each mandate that has a valid unused code to the latest expiry of such a code.

    Without `cluster_id`, all clusters are covered.
    """
    here = [col(Mandate.cluster_id) == cluster_id] if cluster_id is not None else []
    rows = session.execute(
        select_columns(Invitation.mandate_id, func.max(Invitation.expires_at).label("until"))
        .join(Mandate, col(Mandate.id) == Invitation.mandate_id)
        .where(*here, is_usable_invitation(now))
        .group_by(col(Invitation.mandate_id))
    ).all()
    return {row.mandate_id: row.until for row in rows}


def find_last_inviter(session: Session, mandate_id: int) -> int | None:
    """Return who made a seat's newest code; None if the administrator did, or nobody."""
    makers = select_columns(Invitation.made_by).where(col(Invitation.mandate_id) == mandate_id)
    inviter: int | None = session.scalar(makers.order_by(col(Invitation.id).desc()).limit(1))
    return inviter


@dataclass(frozen=True, slots=True)
class LinkOffer:
    """The person to whom a sign-in code would link this account, once its holder confirms."""

    code_hash: str = field(repr=False)
    person_id: int
    name: str
    former: str = ""
    """The name of the login's present owner, who would be signed out of it."""


def find_link_offer(session: Session, code_hash: str, now: datetime) -> LinkOffer | None:
    """Return the offer of a sign-in code; None if the code is unknown or has expired."""
    row = session.execute(
        select_columns(Account.person_id, Person.name)
        .join(Person, col(Person.id) == Account.person_id)
        .join(Device, col(Device.user_id) == Account.user_id)
        .where(col(Device.token_hash) == code_hash, col(Device.until) > now)
    ).first()
    return LinkOffer(code_hash, row.person_id, row.name) if row else None


LASTS = timedelta(days=397)
"""A browser that is unused for 13 months is signed out: some people come only once a year.

Browsers keep no cookie for more than 400 days.
"""
SHOWN = 16
"""How many digits of a token's hash identify a browser. They cannot be used to sign in."""


@dataclass(frozen=True, slots=True)
class SignIn:
    """One of a person's signed-in browsers or Telegram accounts."""

    id: str
    kind: str
    seen_at: datetime | None
    """When the browser was last used; None for Telegram."""


def list_browsers(session: Session, user_id: int) -> tuple[SignIn, ...]:
    """List the browsers that are signed in to this page, the most recently used first."""
    rows = session.execute(
        select_columns(Device.token_hash, Device.kind, Device.seen_at)
        .where(col(Device.user_id) == user_id, col(Device.until).is_(None))
        .order_by(col(Device.seen_at).desc(), col(Device.token_hash))
    ).all()
    return tuple(SignIn(row.token_hash[:SHOWN], row.kind, row.seen_at) for row in rows)


def list_persons_browsers(session: Session, person_id: int) -> list[SignIn]:
    """List the browsers that are signed in to any page of a person."""
    pages = select_columns(Account.user_id).filter_by(person_id=person_id, channel="page")
    numbers = session.scalars(pages.order_by(col(Account.id))).all()
    return [browser for number in numbers for browser in list_browsers(session, number)]


def list_telegram_accounts(session: Session, user_id: int) -> tuple[SignIn, ...]:
    """List the Telegram accounts of the person who has this account."""
    mine = (
        select_columns(Account.person_id).where(col(Account.user_id) == user_id).scalar_subquery()
    )
    rows = session.execute(
        select_columns(Account.id)
        .where(col(Account.person_id) == mine, col(Account.channel) == "telegram")
        .order_by(col(Account.id))
    ).all()
    return tuple(SignIn(str(row.id), "Telegram", None) for row in rows)


def list_channels(session: Session, person_id: int, *, signed_in: bool) -> frozenset[str]:
    """Return the channels of a person's accounts; with `signed_in`, no page without a browser."""
    query = select_columns(Account.channel).where(col(Account.person_id) == person_id)
    if signed_in:
        browsers = select_columns(Device.token_hash).where(
            col(Device.user_id) == Account.user_id, col(Device.until).is_(None)
        )
        query = query.where((col(Account.channel) != "page") | browsers.exists())
    return frozenset(session.scalars(query).all())


def count_logins(session: Session, person_id: int, now: datetime) -> int:
    """Count the browsers and chats in which a person can act, without those that refuse the bot."""
    is_hers = col(Account.person_id) == person_id
    chats = select_columns(Account.id).where(
        is_hers, col(Account.channel) != "page", col(Account.unreachable_at).is_(None)
    )
    browsers = (
        select_columns(Device.token_hash)
        .join(Account, col(Account.user_id) == Device.user_id)
        .where(is_hers, col(Device.until).is_(None), col(Device.seen_at) >= now - LASTS)
    )
    return len(session.execute(chats).all()) + len(session.execute(browsers).all())


_OTHER = aliased(Account)
_CAME_AFTER = (
    select_columns(Account.id)
    .join(_OTHER, (col(_OTHER.person_id) == Account.person_id) & (col(_OTHER.id) != Account.id))
    .where(
        col(Account.user_id) == bindparam("chat"),
        col(Account.channel) == "telegram",  # an index begins with it
        col(Account.made_at) > bindparam("moment", type_=UTCDateTime()),
    )
)
IS_UNPROVED = _CAME_AFTER.exists()
"""A column that says whether the Telegram account `chat` was added to others after `moment`.

Telegram cannot ask for a PIN. The page asks for it itself, in each new browser.
"""


def list_unconfirmed_input(session: Session, person_id: int) -> list[dict[str, Any]]:
    """List what the screens of a person's chats keep, from the chat that was used last."""
    cards = select_columns(Card.kept).where(col(Card.person_id) == person_id)
    return list(session.scalars(cards.order_by(col(Card.used_at).desc().nulls_last())))
