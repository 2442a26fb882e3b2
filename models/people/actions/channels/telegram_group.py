"""The cluster's group chat: linking it, following it when it becomes a supergroup."""

from datetime import datetime

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.people.queries.delivery_settings import Bar, find_group_restriction
from models.people.queries.lost_people import list_head_or_deputy_people
from models.people.refusals import GroupTaken
from models.people.tables import Account, Cluster
from models.shared import audit_verbs
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.messaging_tables import IS_WAITING, Card, Letter
from models.shared.topic_names import make_group_topic


def link_group(session: Session, me: Actor, cluster_id: int, chat_id: int, now: datetime) -> None:
    """Make a group the cluster's group.

    Who: the cluster's head. When: the group is no other cluster's. Does: the cluster's status card
    lives there from now on. Linking twice changes nothing. Refuses: NotForYou, NotYourCluster,
    GroupTaken.
    """
    cluster = access.load_cluster(session, me, cluster_id, Right.RUN)
    owner = _find_cluster(session, chat_id)
    if owner is not None and owner.id != cluster_id:
        raise GroupTaken
    if cluster.group_chat_id == chat_id:
        return
    thing = f"cluster:{cluster_id}"
    old = cluster.group_chat_id
    log_action(session, me, cluster_id, thing, "linked", now, old=old, new=chat_id)
    cluster.group_chat_id = chat_id
    invalidate_screens(session, make_group_topic(cluster_id))  # redraws the card in a former group
    recheck_reminders(session, cluster_id, now)


def _find_cluster(session: Session, chat_id: int) -> Cluster | None:
    return session.exec(select(Cluster).where(Cluster.group_chat_id == chat_id)).first()


def unlink_group(session: Session, chat_id: int, now: datetime) -> None:
    """Unlink a group from its cluster, when Telegram reports that the bot was removed."""
    cluster = _find_cluster(session, chat_id)
    # The row stays: should the bot come back, its next card is a new message, not an old edit.
    session.execute(
        update(Card)
        .where(col(Card.chat_id) == chat_id)
        .values(dead=True, message_id=None, route="", topic="", fresh_from=Card.wanted + 1)
    )
    if cluster is not None:
        log_action(session, None, cluster.id, f"cluster:{cluster.id}", "unlinked", now, old=chat_id)
        cluster.group_chat_id = None


def migrate_group(session: Session, old: int, new: int, now: datetime) -> None:
    """Move the cluster's link and card to the new id of a group that became a supergroup.

    Telegram reports this by a message or an error. The card is sent again in the new chat.
    Repeating it changes nothing.
    """
    is_linked = _find_cluster(session, old) is not None
    session.execute(
        update(Cluster).where(col(Cluster.group_chat_id) == old).values(group_chat_id=new)
    )
    if session.get(Card, new) is None:
        session.execute(
            update(Card)
            .where(col(Card.chat_id) == old)
            .values(
                chat_id=new,
                message_id=None,
                wanted=Card.wanted + 1,
                held_until=None,
                not_before=None,
            )
        )
    elif is_linked:
        _replace_greeting(session, new)
    session.execute(delete(Card).where(col(Card.chat_id) == old))
    write_audit_entry(session, now, "migrated", f"chat:{old}", new=new)


def record_group_restriction(session: Session, chat_id: int, bar: Bar, now: datetime) -> None:
    """Record what Telegram forbids the bot in a group until it is made an admin; empty: nothing.

    The group's card then explains the fix, and the heads are told, or whoever added the bot to an
    unlinked group. Repeating it changes nothing.
    """
    if bar == find_group_restriction(session, chat_id):
        return
    cluster = _find_cluster(session, chat_id)
    cluster_id = cluster.id if cluster else None
    write_audit_entry(
        session, now, audit_verbs.GROUP_BARRED, f"chat:{chat_id}", cluster_id=cluster_id, new=bar
    )
    if cluster_id is not None:
        invalidate_screens(session, make_group_topic(cluster_id))
    if bar:
        people = (
            list_head_or_deputy_people(session, cluster_id, get_local_date(now))
            if cluster_id is not None
            else _list_adding_people(session, chat_id)
        )
        key = f"{chat_id}:{bar}:{now:%y%m%d%H%M}"
        enqueue_letters(session, now, "barred", key, people, chat=chat_id, cluster=cluster_id)


def _list_adding_people(session: Session, chat_id: int) -> list[int]:
    card = session.get(Card, chat_id)
    user_id = card.kept.get("by", 0) if card else 0
    return list(session.exec(select(Account.person_id).where(Account.user_id == user_id)).all())


def retry_group_messages(session: Session, chat_id: int, now: datetime) -> bool:
    """Retry a group's messages after Telegram reports a change of the bot's rights there.

    Returns whether anything had been refused there. What is refused again is reported again, since
    whoever made the bot an admin has left out a right.
    """
    card = session.get(Card, chat_id, with_for_update=True)
    if card is None or not (card.shown < card.wanted or find_group_restriction(session, chat_id)):
        return False
    record_group_restriction(session, chat_id, "", now)
    card.dead = False
    card.not_before = None
    of_group = select(Cluster.id).where(Cluster.group_chat_id == chat_id)
    session.execute(
        update(Letter)
        .where(
            col(Letter.cluster_id).in_(of_group),
            IS_WAITING,
            col(Letter.not_before) > now,
        )
        .values(not_before=now)
    )
    return True


def _replace_greeting(session: Session, chat_id: int) -> None:
    """Have the status card sent in place of a supergroup's greeting; only a new card is pinned."""
    cluster = _find_cluster(session, chat_id)
    if cluster is not None:
        topic = make_group_topic(cluster.id)
        card = update(Card).where(col(Card.chat_id) == chat_id)
        session.execute(card.values(topic=topic, fresh_from=Card.wanted + 1))
        invalidate_screens(session, topic)
