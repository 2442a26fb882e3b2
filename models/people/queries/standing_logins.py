"""Everything by which somebody gets in today, named so that a restored backup can be compared."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime
from enum import StrEnum
from typing import Any, NamedTuple

from sqlalchemy import Row, or_
from sqlmodel import Session, col

from models.people.queries.zalo_consent import ZALO_KINDS
from models.people.tables import (
    Account,
    Cluster,
    Device,
    Mandate,
    Membership,
    NotificationAddress,
    Unit,
)
from models.shared.tables import select_columns


class LoginKind(StrEnum):
    """A way to get in, or to be sent private messages."""

    SEAT = "seat"
    BROWSER = "browser"
    ACCOUNT = "account"
    ADDRESS = "address"
    """A Zalo chat in which a person is notified, or a mailbox that gets her sign-in codes."""
    ADMINISTRATOR = "administrator"


class Login(NamedTuple):
    """One way in. A person's seat or address is listed once for each of her accounts."""

    kind: LoginKind
    name: tuple[object, ...]
    """Means the same in every backup: it holds no row id, since a restore gives those out again."""
    rows: tuple[Any, ...]
    """The keys of its rows in this database. It has ended when no login has these any more."""
    since: datetime | None
    """When its account or browser became this person's; None if that is not known."""


_Accounts = Mapping[int, Sequence[Row[Any]]]
"""Accounts by the id of their person."""


def list_peoples_logins(session: Session, today: date) -> list[Login]:
    """List the seats, browsers, accounts and addresses of all people."""
    accounts = defaultdict[int, list[Row[Any]]](list)
    logins = []
    columns = select_columns(Account.person_id, Account.user_id, Account.made_at)
    for row in session.execute(columns):
        accounts[row.person_id].append(row)
        rows = (row.user_id, row.person_id)
        logins.append(Login(LoginKind.ACCOUNT, (row.user_id,), rows, row.made_at))
    return [
        *logins,
        *_list_browsers(session),
        *_list_seats(session, accounts, today),
        *_list_addresses(session, accounts),
    ]


def _list_browsers(session: Session) -> Iterator[Login]:
    browsers = select_columns(Device.token_hash, Device.user_id, Device.made_at)
    for row in session.execute(browsers.where(col(Device.until).is_(None))):
        name = (row.user_id, row.token_hash)
        yield Login(LoginKind.BROWSER, name, name, row.made_at)


def _list_seats(session: Session, accounts: _Accounts, today: date) -> Iterator[Login]:
    # A seat that ends with its unit was taken from nobody, and a restore brings the unit back.
    ends_with_unit = select_columns(Membership.id).where(
        col(Membership.cluster_id) == Mandate.cluster_id,
        col(Membership.unit_id) == Mandate.unit_id,
        col(Membership.to_on) == Mandate.to_on,
    )
    last_day = col(Mandate.to_on)
    seats = (
        select_columns(
            Mandate.person_id, Mandate.cluster_id, Mandate.unit_id, Cluster.code, Unit.code
        )
        .join(Cluster, col(Cluster.id) == Mandate.cluster_id)
        .outerjoin(Unit, col(Unit.id) == Mandate.unit_id)
        .where(or_(last_day.is_(None), last_day >= today, ends_with_unit.exists()))
    )
    for person_id, cluster_id, unit_id, cluster, unit in session.execute(seats):
        for account in accounts.get(person_id, ()):
            name = (account.user_id, cluster, unit)
            yield Login(LoginKind.SEAT, name, (person_id, cluster_id, unit_id), account.made_at)


def _list_addresses(session: Session, accounts: _Accounts) -> Iterator[Login]:
    addresses = select_columns(
        NotificationAddress.person_id, NotificationAddress.kind, NotificationAddress.address
    ).where(
        col(NotificationAddress.address) != "",
        col(NotificationAddress.kind).in_(ZALO_KINDS) | col(NotificationAddress.signs_in),
    )
    for person_id, kind, address in session.execute(addresses):
        for account in accounts.get(person_id, ()):
            name = (account.user_id, kind.value, address)
            rows = (person_id, kind.value, address)
            yield Login(LoginKind.ADDRESS, name, rows, account.made_at)
