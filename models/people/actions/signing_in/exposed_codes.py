"""Spend the codes that somebody has sent to a group, where any reader could use them."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import datetime

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from models.people.actions.audit_log import log_action
from models.people.actions.channels import notification_addresses, zalo_group
from models.people.actions.signing_in import devices
from models.people.actions.signing_in.invitation_codes import (
    CODE_LENGTH,
    hash_code,
    hash_possible_codes,
)
from models.people.actions.signing_in.start_codes import revoke_start_codes
from models.people.outbox import enqueue_letters, invalidate_screens
from models.people.queries.members import list_office_people
from models.people.tables import (
    Account,
    Device,
    Invitation,
    Mandate,
    NotificationAddress,
    is_usable_invitation,
    is_valid_on,
)
from models.shared.dates import get_local_date
from models.shared.messaging_tables import ZaloGroup
from models.shared.topic_names import make_cluster_topic

Exposed = defaultdict[int, defaultdict[str, list[int]]]
"""For each cluster: the mandates whose `invitations` or `personal` codes, or its `links`."""


def spend_exposed_codes(session: Session, text: str, now: datetime) -> bool:
    """End the valid start, invitation, sign-in and linking codes in a text; say if there were any.

    The group need not be linked. The head of each cluster concerned gets one letter. Repeating it
    changes nothing.
    """
    exposed: Exposed = defaultdict(lambda: defaultdict(list))
    hashes = hash_possible_codes(text, CODE_LENGTH)
    had_start_code = bool(hashes) and revoke_start_codes(session, hashes)
    invited = _revoke_invitations(session, hashes, now)
    owners = [
        *_end_sign_in_codes(session, hash_possible_codes(text, devices.CODE_LENGTH), now),
        *_end_zalo_codes(
            session, hash_possible_codes(text, notification_addresses.ZALO_CODE_LENGTH), now
        ),
    ]
    linking = _end_link_codes(session, hash_possible_codes(text, zalo_group.CODE_LENGTH), now)
    if not (invited or owners or linking):
        return had_start_code
    seats = select(Mandate).where(
        col(Mandate.id).in_(invited)
        | (col(Mandate.person_id).in_(owners) & is_valid_on(Mandate, get_local_date(now)))
    )
    for seat in session.exec(seats.order_by(col(Mandate.id))).all():
        if seat.id in invited:
            exposed[seat.cluster_id]["invitations"].append(seat.id)
        if seat.person_id in owners:
            exposed[seat.cluster_id]["personal"].append(seat.id)
    for cluster_id in linking:
        exposed[cluster_id]["links"].append(cluster_id)
    _tell_heads(session, exposed, hash_code(text)[:20], now)
    return True


def _tell_heads(session: Session, exposed: Exposed, key: str, now: datetime) -> None:
    for cluster_id, codes in sorted(exposed.items()):
        thing = f"cluster:{cluster_id}"
        log_action(session, None, cluster_id, thing, "code-exposed", now, new=codes)
        heads = list_office_people(session, cluster_id, get_local_date(now))
        enqueue_letters(
            session, now, "code-exposed", f"{cluster_id}:{key}", heads, cluster=cluster_id, **codes
        )
        invalidate_screens(session, make_cluster_topic(cluster_id))


def _revoke_invitations(session: Session, hashes: Collection[str], now: datetime) -> set[int]:
    """Return the mandates to which they invited. A mandate's other codes stay valid."""
    if not hashes:
        return set()
    valid = update(Invitation).where(
        col(Invitation.code_hash).in_(hashes), is_usable_invitation(now)
    )
    return set(session.scalars(valid.values(revoked_at=now).returning(col(Invitation.mandate_id))))


def _end_sign_in_codes(session: Session, hashes: Collection[str], now: datetime) -> Iterable[int]:
    """Return the people who made them."""
    if not hashes:
        return []
    valid = delete(Device).where(col(Device.token_hash).in_(hashes), col(Device.until) > now)
    makers = session.scalars(valid.returning(col(Device.user_id))).all()
    people = select(Account.person_id).where(col(Account.user_id).in_(makers))
    return session.exec(people).all() if makers else []


def _end_zalo_codes(session: Session, hashes: Collection[str], now: datetime) -> Iterable[int]:
    """Return the people whose Zalo they would have connected."""
    if not hashes:
        return []
    valid = update(NotificationAddress).where(
        col(NotificationAddress.code_hash).in_(hashes), col(NotificationAddress.code_until) > now
    )
    ended = valid.values(code_hash="", code_until=None).returning(
        col(NotificationAddress.person_id)
    )
    return session.scalars(ended).all()


def _end_link_codes(session: Session, hashes: Collection[str], now: datetime) -> list[int]:
    """Return the clusters to which they would have linked a Zalo group."""
    if not hashes:
        return []
    valid = update(ZaloGroup).where(
        col(ZaloGroup.code_hash).in_(hashes), col(ZaloGroup.code_until) > now
    )
    ended = valid.values(code_hash="", code_until=None).returning(col(ZaloGroup.cluster_id))
    return list(session.scalars(ended))
