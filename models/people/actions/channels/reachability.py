"""Record whether an account can be written to, and tell the heads or their deputies."""

from datetime import datetime

from sqlalchemy import update
from sqlmodel import Session, col

from models.people import access
from models.people.actions.channels.bot_account import send_missing_people_list
from models.people.outbox import enqueue_daytime_letters, enqueue_letters, invalidate_screens
from models.people.queries.lost_people import (
    is_head_lost,
    list_head_or_deputy_people,
    list_stand_ins,
)
from models.people.tables import (
    Office,
)
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.shared.topic_names import make_cluster_topic


def set_reachable(session: Session, user_id: int, now: datetime, *, reachable: bool) -> int | None:
    """Record Telegram's report that an account blocked the bot or came back; return its person.

    When it becomes unreachable, the heads of its clusters get a letter, at most once a day.
    Repeating it changes nothing.
    """
    account = access.find_account(session, user_id)
    if account is None:
        return None
    if reachable != (account.unreachable_at is None):
        account.unreachable_at = None if reachable else now
        _tell_heads(session, account.person_id, now, lost=not reachable)
    return account.person_id


def _tell_heads(session: Session, person_id: int, now: datetime, *, lost: bool) -> None:
    """Redraw the lists of people, and tell the heads if the person has become unreachable."""
    session.flush()  # who is lost is read from the accounts
    today = get_local_date(now)
    person = access.load_person_as_actor(session, person_id, today)
    for seat in person.everywhere if person else ():
        invalidate_screens(session, make_cluster_topic(seat.cluster_id))
        if not lost and Office.HEAD in seat.offices:
            send_missing_people_list(session, seat.cluster_id, [person_id], now)
        if not lost:
            continue
        if Office.HEAD in seat.offices and report_lost_head(session, seat.cluster_id, now):
            continue
        heads = list_head_or_deputy_people(session, seat.cluster_id, today)
        enqueue_letters(
            session,
            now,
            "unreachable",
            f"{person_id}:{today.isoformat()}",
            [head_id for head_id in heads if head_id != person_id],
            mandate=seat.mandate_id,
        )


def report_lost_head(session: Session, cluster_id: int, now: datetime) -> bool:
    """Tell the deputy, at most once a week, if nothing reaches the head; return whether so."""
    today = get_local_date(now)
    if not is_head_lost(session, cluster_id, today):
        return False
    readers = list_stand_ins(session, cluster_id, today)
    key = f"{cluster_id}:{today:%G-%V}"
    enqueue_daytime_letters(session, now, "head-lost", key, readers, cluster=cluster_id)
    return True


def mark_unreachable(session: Session, chat_id: int, now: datetime) -> None:
    """Record that Telegram refused a message to a chat.

    The chat's card is suspended, its person counts as unreachable, and the heads of their clusters
    are told.
    """
    session.execute(update(Card).where(col(Card.chat_id) == chat_id).values(dead=True))
    set_reachable(session, chat_id, now, reachable=False)
