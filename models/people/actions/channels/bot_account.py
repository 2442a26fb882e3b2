"""Handle a change of the bot's Telegram account: a new bot reaches nobody until they open it."""

from datetime import datetime

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from models.people.outbox import enqueue_letters, invalidate_screens
from models.people.queries.delivery_settings import find_bot_account
from models.people.queries.members import list_office_people
from models.people.tables import PAGE_NUMBERS, Account, Cluster
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card, Inbox, Letter
from models.shared.topic_names import make_cluster_topic


def record_bot_account(session: Session, account: int, now: datetime) -> None:
    """Record the bot's id as Telegram reports it, and handle a change to another bot.

    After a change, Telegram users are unreachable until they open the new bot, and the old bot's
    messages are no longer edited. Reachable heads get one list of these people, the others when
    they come back. The same id again changes nothing.
    """
    known = find_bot_account(session)
    if known is not None and known.number == account:
        return
    write_audit_entry(
        session, now, "known", "bot", old=known.number if known else None, new=account
    )
    if known is None:
        return
    of_telegram = col(Account.user_id) < PAGE_NUMBERS
    session.execute(
        update(Account)
        .where(of_telegram, col(Account.unreachable_at).is_(None))
        .values(unreachable_at=now)
    )
    session.execute(
        update(Card)
        .where(col(Card.chat_id) < PAGE_NUMBERS)
        .values(dead=True, message_id=None, fresh_from=Card.wanted + 1)
    )
    session.execute(
        update(Letter)
        .where(col(Letter.open) | col(Letter.stale), col(Letter.chat_id) < PAGE_NUMBERS)
        .values(open=False, stale=False)
    )
    # The new bot's update ids may repeat the old bot's.
    session.execute(delete(Inbox).where(col(Inbox.done_at).is_not(None)))
    for cluster_id in session.exec(select(Cluster.id).order_by(col(Cluster.id))).all():
        invalidate_screens(session, make_cluster_topic(cluster_id))
        send_missing_people_list(
            session,
            cluster_id or 0,
            list_office_people(session, cluster_id or 0, get_local_date(now)),
            now,
        )


def send_missing_people_list(
    session: Session, cluster_id: int, heads: list[int], now: datetime
) -> None:
    """Send the reachable `heads` a list of the people who have not opened the new bot yet.

    It does nothing unless the bot's account has changed, and writes once for each new account.
    """
    known = find_bot_account(session)
    if known is None or known.before is None:
        return
    reached = select(Account.person_id).where(
        col(Account.person_id).in_(heads), col(Account.unreachable_at).is_(None)
    )
    people = sorted(set(session.exec(reached).all()))
    enqueue_letters(
        session, now, "missing", f"{cluster_id}:{known.number}", people, cluster=cluster_id
    )
