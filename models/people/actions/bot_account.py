"""The bot's own account at Telegram: another one knows nobody, until they open it."""

from datetime import datetime

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from models.people.outbox import enqueue_letters, invalidate_screens
from models.people.queries.members import office_people
from models.people.queries.reach import bot_account
from models.people.tables import PAGE_NUMBERS, Account, Cluster
from models.shared.audit import note
from models.shared.days import local_date
from models.shared.post import Card, Inbox, Letter


def known_as(session: Session, account: int, now: datetime) -> None:
    """Notice that Telegram calls the bot by another number than before.

    Who: the bot itself. When: Telegram has answered; the same number again changes nothing. Does:
    its people there are out of reach until they open the new bot; no message of the old one is
    edited any more. Heads who can be reached get one list, the others as soon as they come.
    """
    known = bot_account(session)
    if known is not None and known.number == account:
        return
    note(session, now, "known", "bot", old=known.number if known else None, new=account)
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
    # Its updates have numbers of their own, which may be those of earlier ones.
    session.execute(delete(Inbox).where(col(Inbox.done_at).is_not(None)))
    for cluster_id in session.exec(select(Cluster.id).order_by(col(Cluster.id))).all():
        invalidate_screens(session, f"people:{cluster_id}")
        tell_who_is_missing(
            session, cluster_id or 0, office_people(session, cluster_id or 0, local_date(now)), now
        )


def tell_who_is_missing(session: Session, cluster_id: int, heads: list[int], now: datetime) -> None:
    """After such a change: who has not opened the new bot yet, as one list.

    Who: as `known_as`, or a head who comes back. When: the account has changed. Does: owes those
    heads who can be reached a letter, once for each account.
    """
    known = bot_account(session)
    if known is None or known.before is None:
        return
    reached = select(Account.person_id).where(
        col(Account.person_id).in_(heads), col(Account.unreachable_at).is_(None)
    )
    people = sorted(set(session.exec(reached).all()))
    enqueue_letters(
        session, now, "missing", f"{cluster_id}:{known.number}", people, cluster=cluster_id
    )
