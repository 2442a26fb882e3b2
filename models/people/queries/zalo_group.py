"""The state of a cluster's Zalo group, and the units that nothing else reaches."""

from dataclasses import dataclass
from datetime import date, datetime

from sqlalchemy import bindparam
from sqlmodel import Session, col, select

from models.people.rules.zalo_posts import PostTopic, read_topics
from models.people.tables import Mandate, can_be_notified, is_valid_on
from models.shared.messaging_tables import GroupProblem, ZaloGroup
from models.shared.tables import TODAY, fetch_prepared, select_columns

GROUP_INVITATION = "zalo-group"
"""Among a turn's contacts, the link that adds the bot to a group; absent if it cannot join any."""


@dataclass(frozen=True, slots=True)
class GroupState:
    """A cluster's Zalo group as its head sees it."""

    cluster_id: int
    is_linked: bool = False
    muted: frozenset[PostTopic] = frozenset()
    problem: GroupProblem | None = None
    posted_at: datetime | None = None

    def gets_posts(self, topic: PostTopic) -> bool:
        """Say whether posts about a topic arrive in the group."""
        return self.is_linked and self.problem is None and topic not in self.muted


_GROUP = select_columns(
    ZaloGroup.address, ZaloGroup.muted, ZaloGroup.trouble, ZaloGroup.posted_at
).where(col(ZaloGroup.cluster_id) == bindparam("cluster"))


def load_group(session: Session, cluster_id: int) -> GroupState:
    """Load the state of a cluster's group, linked or not."""
    row = next(iter(fetch_prepared(session, _GROUP, cluster=cluster_id)), None)
    if row is None:
        return GroupState(cluster_id)
    is_linked = row.address is not None
    return GroupState(cluster_id, is_linked, read_topics(row.muted), row.trouble, row.posted_at)


def find_group_cluster(session: Session, address: str) -> int | None:
    """Return the cluster that a Zalo group is linked to."""
    return session.exec(select(ZaloGroup.cluster_id).where(ZaloGroup.address == address)).first()


_NOTIFIED = select_columns(Mandate.unit_id).where(
    col(Mandate.cluster_id) == bindparam("cluster"),
    is_valid_on(Mandate, TODAY),
    can_be_notified(col(Mandate.person_id)),
)


def list_notified_units(session: Session, cluster_id: int, today: date) -> frozenset[int]:
    """Return the units in which somebody is notified by Telegram, mail, Zalo or push."""
    rows = fetch_prepared(session, _NOTIFIED, cluster=cluster_id, today=today)
    return frozenset(row.unit_id for row in rows if row.unit_id)
