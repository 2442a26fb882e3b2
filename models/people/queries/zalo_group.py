"""The state of a cluster's Zalo group, and the units that nothing else reaches."""

from dataclasses import dataclass
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.people.rules.group_posts import PostTopic, read_topics
from models.people.tables import Mandate, is_rung, valid_on
from models.shared.post import GroupTrouble, ZaloGroup

GROUP_INVITATION = "zalo-group"
"""Among a turn's contacts, the link that adds the bot to a group; absent if it cannot join any."""


@dataclass(frozen=True, slots=True)
class GroupState:
    """A cluster's Zalo group as its head sees it."""

    cluster_id: int
    is_linked: bool = False
    muted: frozenset[PostTopic] = frozenset()
    trouble: GroupTrouble | None = None
    posted_at: datetime | None = None

    def gets(self, topic: PostTopic) -> bool:
        """Say whether posts about a topic arrive in the group."""
        return self.is_linked and self.trouble is None and topic not in self.muted


def get_topic(cluster_id: int) -> str:
    """Return the topic of the screens that show a cluster's Zalo group."""
    return f"zalo-group:{cluster_id}"


def load_group(session: Session, cluster_id: int) -> GroupState:
    """Load the state of a cluster's group, linked or not."""
    row = session.get(ZaloGroup, cluster_id)
    if row is None:
        return GroupState(cluster_id)
    is_linked = row.address is not None
    return GroupState(cluster_id, is_linked, read_topics(row.muted), row.trouble, row.posted_at)


def find_group_cluster(session: Session, address: str) -> int | None:
    """Return the cluster that a Zalo group is linked to."""
    return session.exec(select(ZaloGroup.cluster_id).where(ZaloGroup.address == address)).first()


def list_notified_units(session: Session, cluster_id: int, today: date) -> frozenset[int]:
    """Return the units in which somebody is notified by Telegram, mail, Zalo or push."""
    units = select(Mandate.unit_id).where(
        Mandate.cluster_id == cluster_id, valid_on(Mandate, today), is_rung(col(Mandate.person_id))
    )
    return frozenset(filter(None, session.exec(units)))
