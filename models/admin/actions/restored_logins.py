"""List all logins of the installation, and end those that a restore has brought back."""

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.admin.actions.sign_in import end_key
from models.admin.tables import AdminKey
from models.people import access
from models.people.actions.channels import zalo_consent
from models.people.actions.channels.notification_addresses import set_zalo_address
from models.people.actions.mandates import close_mandate
from models.people.actions.seat_notices import Cause, announce_end
from models.people.actions.signing_in.devices import sign_out_browser
from models.people.actions.signing_in.logins import end_chat
from models.people.outbox import invalidate_screens, recheck_reminders
from models.people.queries.logins import SHOWN
from models.people.queries.standing_logins import Login, LoginKind, list_peoples_logins
from models.people.queries.zalo_consent import find_link
from models.people.tables import AddressKind, Device, Mandate, NotificationAddress
from models.shared.dates import get_local_date
from models.shared.topic_names import make_cluster_topic


def list_logins(session: Session, now: datetime) -> list[Login]:
    """List the logins of all people, and the browsers and links of the administration."""
    keys = session.exec(select(AdminKey.token_hash, AdminKey.made_at))
    return [
        *list_peoples_logins(session, get_local_date(now)),
        *(Login(LoginKind.ADMINISTRATOR, (hashed,), (hashed,), at) for hashed, at in keys),
    ]


def end_logins(session: Session, logins: Collection[Login], now: datetime) -> None:
    """End these logins once more. Who: the operator, while restoring a backup.

    Seats end first, because a unit and the record are told only of somebody who has an account.
    """
    for kind in LoginKind:
        for rows in dict.fromkeys(login.rows for login in logins if login.kind is kind):
            match kind, rows:
                case LoginKind.SEAT, (person_id, cluster_id, unit_id):
                    _end_seats(session, person_id, cluster_id, unit_id, now)
                case LoginKind.BROWSER, (user_id, token_hash):
                    sign_out_browser(session, user_id, token_hash[:SHOWN])
                case LoginKind.ACCOUNT, (user_id, _):
                    _end_account(session, user_id, now)
                case LoginKind.ADDRESS, (person_id, address_kind, _):
                    _end_address(session, person_id, AddressKind(address_kind), now)
                case LoginKind.ADMINISTRATOR, (token_hash,):
                    end_key(session, token_hash)


def _end_seats(
    session: Session, person_id: int, cluster_id: int, unit_id: int | None, now: datetime
) -> None:
    today = get_local_date(now)
    seats = select(Mandate).filter_by(person_id=person_id, cluster_id=cluster_id, unit_id=unit_id)
    for mandate in session.exec(seats).all():
        if mandate.to_on is None or mandate.to_on >= today:
            close_mandate(session, mandate, Cause(now), today)
            announce_end(session, mandate, Cause(now))
    invalidate_screens(session, make_cluster_topic(cluster_id))
    recheck_reminders(session, cluster_id, now)


def _end_account(session: Session, user_id: int, now: datetime) -> None:
    """Unlink a chat. A page only loses its browsers, since Zalo is told of the letters on it."""
    session.execute(delete(Device).where(col(Device.user_id) == user_id))
    account = access.find_account(session, user_id)
    if account is None or account.channel == "page":
        return
    if account.channel == "telegram":
        end_chat(session, user_id, account.id, now)
    elif link := find_link(session, user_id):
        zalo_consent.end_chat(session, account.person_id, link.kind, now)


def _end_address(session: Session, person_id: int, kind: AddressKind, now: datetime) -> None:
    if kind is AddressKind.MAIL:
        session.get_one(NotificationAddress, (person_id, kind)).signs_in = False
    else:
        set_zalo_address(session, person_id, kind, "", now)
