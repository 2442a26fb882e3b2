"""Queue and finish the notifications that tell people of letters waiting on their page."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime, timedelta

from sqlalchemy import func, update
from sqlmodel import Session, col, select

from models.people import access
from models.people.actions.channels.push import enqueue_pushes
from models.people.actions.channels.reachability import report_lost_head
from models.people.outbox import enqueue_daytime_letter
from models.people.queries.delivery_settings import find_quiet_hours_ends
from models.people.tables import AddressProblem, NotificationAddress
from models.reminders.queries import load_snapshots
from models.reminders.rules.plan import Recipient, ReminderSnapshot
from models.shared.dates import convert_to_local, get_local_date
from models.shared.messaging_tables import (
    IS_WAITING,
    NOT_NOTIFIED,
    Letter,
    LetterState,
    PendingNotification,
)
from models.shared.tables import insert_new

GATHERED = timedelta(seconds=20)
"""Letters that arrive within this time share one notification."""
GATHERED_IN_HALL = timedelta(seconds=1)
"""The same for a question whose answer a meeting may be waiting for."""
REFUSED_BY_CHANNEL = (AddressProblem.SPENT, AddressProblem.CLOSED)
"""The problems of an address whose owner has not turned its messages off."""


def enqueue_notifications(
    session: Session,
    letters: Mapping[int, Collection[int]],
    now: datetime,
    urgent: Collection[int | None],
) -> None:
    """Queue notifications and pushes for letters delivered to pages, given by person id.

    Runs in the transaction that marks the letters as sent. Only people with a working notification
    address get a `PendingNotification`; the letters are added to a pending one, if there is one.
    That of the `urgent` people leaves at once.
    """
    if not letters:
        return
    enqueue_pushes(session, letters, now, now + (GATHERED_IN_HALL if urgent else GATHERED))
    for person_id in _find_refused_people(session, letters):
        mark_not_notified(session, letters[person_id])
    for person_id in _find_people_with_address(session, letters):
        _add_to_notification(
            session, person_id, letters[person_id], now, is_urgent=person_id in urgent
        )


def defer_notifications(session: Session, letters: Sequence[Letter], now: datetime) -> None:
    """Have the readers' next notifications tell of these letters, by their `notify_within`."""
    if not letters:
        return
    readers = {letter.person_id or 0 for letter in letters}
    for person_id in _find_people_with_address(session, readers):
        own = [letter for letter in letters if letter.person_id == person_id]
        delay = timedelta(seconds=min(letter.params["notify_within"] for letter in own))
        _add_to_notification(session, person_id, [letter.id for letter in own], now, delay)


def _find_people_with_address(session: Session, people: Collection[int]) -> list[int]:
    works = select(NotificationAddress.person_id).where(
        col(NotificationAddress.person_id).in_(people),
        col(NotificationAddress.address) != "",
        col(NotificationAddress.trouble).is_(None),
    )
    return sorted(set(session.exec(works).all()))


def _find_refused_people(session: Session, people: Collection[int]) -> list[int]:
    refused = select(NotificationAddress.person_id).where(
        col(NotificationAddress.person_id).in_(people),
        col(NotificationAddress.trouble).in_(REFUSED_BY_CHANNEL),
    )
    return sorted(set(session.exec(refused).all()))


def mark_not_notified(session: Session, letter_ids: Collection[int]) -> None:
    """Note on sent letters that their notification could not leave."""
    letters = update(Letter).where(col(Letter.id).in_(letter_ids))
    session.execute(letters.filter_by(state=LetterState.SENT).values(error=NOT_NOTIFIED))


def mark_notified(session: Session, letter_ids: Collection[int]) -> None:
    """Note on letters that their notification has left, in case an earlier attempt failed."""
    letters = update(Letter).where(col(Letter.id).in_(letter_ids))
    session.execute(letters.filter_by(error=NOT_NOTIFIED).values(error=None))


def _add_to_notification(
    session: Session,
    person_id: int,
    letter_ids: Collection[int],
    now: datetime,
    delay: timedelta = timedelta(),
    *,
    is_urgent: bool = False,
) -> None:
    """Add letters to a person's notification, which comes forward if it was deferred further."""
    insert_new(
        session,
        PendingNotification,
        person_id=person_id,
        letters=[],
        number=0,
        since=now,
        attempts=0,
        passed=[],
    )
    ring = session.get_one(
        PendingNotification, person_id, with_for_update=True, populate_existing=True
    )
    since = now + delay
    if ring.due_at is None or ring.since > since:
        ring.since = since
        ring.due_at = since + GATHERED
        ring.attempts = 0
        ring.passed = []
    if is_urgent:
        ring.due_at = min(ring.due_at, now + GATHERED_IN_HALL)
    ring.letters = [*ring.letters, *sorted(set(letter_ids) - set(ring.letters))]
    session.flush()  # further letters of this transaction read the row afresh


def finish_notification(ring: PendingNotification, letters: Iterable[int], now: datetime) -> None:
    """Finish a notification that was sent for these letters, or is no longer needed.

    If other letters have arrived since, it is queued again for them.
    """
    ring.letters = [letter_id for letter_id in ring.letters if letter_id not in set(letters)]
    ring.number += 1
    ring.attempts = 0
    ring.passed = []
    ring.since = now
    # An urgent letter that came during the sending has brought the time forward.
    ring.due_at = min(ring.due_at or now, now + GATHERED) if ring.letters else None


def ask_to_tell_by_hand(
    session: Session, person_id: int, now: datetime, round_at: datetime | None = None
) -> None:
    """Ask the head's and secretary's people to tell a person by hand.

    Called when the person's last address has failed to carry a notification that was queued at
    `round_at`. The letter lists everybody who is not reached, so one is enough for each round. It
    is dropped if none of them has a duty. If the person is the head, the deputy is told.
    """
    round_at = round_at or now
    failing_since = _find_first_failure(session, person_id) or round_at
    day_began = convert_to_local(round_at).replace(hour=0, minute=0)
    listed_since = max(failing_since, day_began)
    today = get_local_date(now)
    person = access.load_person_as_actor(session, person_id, today)
    clusters = {seat.cluster_id for seat in person.everywhere if seat.unit_id} if person else set()
    for cluster_id, book in sorted(load_snapshots(session, sorted(clusters), now).items()):
        if book.is_at_desk(person_id):
            report_lost_head(session, cluster_id, now)
        desk = {recipient.person_id for recipient in list_office_recipients(book)} - {person_id}
        unasked = desk - _find_readers_of_list(session, cluster_id, desk, listed_since)
        moments = find_quiet_hours_ends(session, sorted(unasked), now)
        facts = {"cluster": cluster_id, "people": [person_id]}
        for recipient_id in sorted(moments):
            key = f"{cluster_id}:{today.isoformat()}:{person_id}"
            enqueue_daytime_letter(
                session, now, moments[recipient_id], "pass-on", key, recipient_id, facts
            )


def _find_first_failure(session: Session, person_id: int) -> datetime | None:
    """Return since when all of a person's notifications have failed; None if that is not known."""
    last_delivery = select(func.max(NotificationAddress.rang_at)).where(
        NotificationAddress.person_id == person_id
    )
    failed = select(func.min(Letter.sent_at)).where(
        Letter.person_id == person_id, Letter.error == NOT_NOTIFIED
    )
    if delivered_at := session.exec(last_delivery).one():
        failed = failed.where(col(Letter.sent_at) > delivered_at)
    return session.exec(failed).one()


def _find_readers_of_list(
    session: Session, cluster_id: int, people: Collection[int], since: datetime
) -> set[int | None]:
    """Return those of the people who get a list of whom to tell by hand that is newer than this."""
    is_newer = (col(Letter.state) == LetterState.SENT) & (col(Letter.made_at) > since)
    readers = select(Letter.person_id).where(
        col(Letter.person_id).in_(people),
        col(Letter.key).startswith(f"pass-on:{cluster_id}:"),
        IS_WAITING | is_newer,
    )
    return set(session.exec(readers))


def list_office_recipients(book: ReminderSnapshot) -> list[Recipient]:
    """Return the head's and secretary's people who get notifications; all of them if none does.

    The deputy's people are among them while nothing reaches the head.
    """
    desk = [person for person in book.people if person.unit_id in book.desk | book.stand_ins]
    return [recipient for recipient in desk if recipient.has_notifications] or desk
