"""Tell the heads that a channel which their clusters work in is full."""

from datetime import date, datetime

from sqlmodel import Session, col, select

from models.people.outbox import enqueue_daytime_letters
from models.people.queries.lost_people import list_head_or_deputy_people
from models.people.queries.zalo_consent import ZALO_KINDS
from models.people.tables import Account, AddressKind, Mandate, NotificationAddress, is_valid_on
from models.shared.dates import get_local_date
from models.shared.messaging_tables import ZaloGroup


def enqueue_channel_warning(
    session: Session, channel: str, key: str, now: datetime, limit: str = ""
) -> None:
    """Warn each head whose people answer in a channel that it has reached a `limit`.

    A cluster that is only reminded there loses nothing, so its head is left alone.
    """
    today = get_local_date(now)
    for cluster_id in _list_dependent_clusters(session, channel, today):
        heads = list_head_or_deputy_people(session, cluster_id, today)
        enqueue_daytime_letters(
            session,
            now,
            "channel-silent",
            key,
            heads,
            cluster=cluster_id,
            doubts=channel,
            limit=limit,
        )


def _list_dependent_clusters(session: Session, channel: str, today: date) -> list[int]:
    seats = (
        select(Mandate.cluster_id)
        .join(Account, col(Account.person_id) == Mandate.person_id)
        .where(is_valid_on(Mandate, today))
    )
    if channel in ZALO_KINDS:
        there = select(NotificationAddress.person_id).where(
            NotificationAddress.kind == AddressKind(channel), NotificationAddress.address != ""
        )
        seats = seats.where(Account.channel == "zalo", col(Account.person_id).in_(there))
    else:
        seats = seats.where(Account.channel == channel)
    clusters = set(session.exec(seats.distinct()).all())
    if channel == AddressKind.ZALO_BOT:
        linked = select(ZaloGroup.cluster_id).where(col(ZaloGroup.address).is_not(None))
        clusters.update(session.exec(linked).all())
    return sorted(clusters)
