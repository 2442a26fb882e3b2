"""The scheduler's work: queue due reminders, and update those whose duties are done.

Each reminder is an outbox row that is keyed by person and time, so neither a crash nor a jump of
the clock can repeat it. The row holds no text: when it is sent, it lists what its reader still has
to do.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import exists, select, update
from sqlmodel import Session, col
from sqlmodel import select as select_rows

from models.announcements.queries import find_missing_confirmations
from models.people.outbox import enqueue_group_news, list_clusters_with_group
from models.people.tables import Cluster, Mandate
from models.reminders.actions.notifications import list_office_recipients
from models.reminders.actions.standing import follow_reviews
from models.reminders.queries import is_due, load_snapshots
from models.reminders.rules.group_reminders import plan_posts
from models.reminders.rules.plan import (
    Recipient,
    ReminderSnapshot,
    find_latest_reminders,
    find_next_check_time,
    find_step_to_pass_on,
)
from models.shared.dates import local_date
from models.shared.messaging_tables import Alarm, Letter, LetterState
from models.shared.tables import CLUSTERS, fetch_prepared, insert_all_new, select_columns

STAMP = "%Y%m%dT%H%MZ"

_OPEN = select_columns(Letter.id, Letter.tells).where(
    col(Letter.open),
    col(Letter.stale).is_(False),
    col(Letter.person_id).in_(
        select_columns(Mandate.person_id).where(col(Mandate.cluster_id).in_(CLUSTERS))
    ),
)


def due_clusters(
    session: Session, now: datetime, most: int = 100, but: Collection[int] = ()
) -> list[int]:
    """Return the ids of at most `most` clusters whose alarm is due, except those in `but`."""
    query = select_columns(Alarm.cluster_id).where(is_due(now), col(Alarm.cluster_id).not_in(but))
    query = query.order_by(col(Alarm.at), col(Alarm.cluster_id)).limit(most)
    return list(session.scalars(query).all())


def set_alarms(session: Session, now: datetime) -> None:
    """Create an alarm for each cluster that has none; steps before `now` send no reminders.

    Called when the bot starts.
    """
    known = exists().where(col(Alarm.cluster_id) == col(Cluster.id))
    missing = select(col(Cluster.id)).where(~known)
    rows = [
        {"cluster_id": cluster_id, "at": now, "ran_until": now}
        for cluster_id in session.execute(missing).scalars()
    ]
    insert_all_new(session, Alarm, rows)


def queue_due_reminders(
    session: Session, now: datetime, most: int = 100, but: Collection[int] = (), only: int = 0
) -> int:
    """Queue the due reminders of clusters whose alarm is due, and return how many clusters.

    Each person gets one letter, keyed by step and person, for the latest step since the cluster was
    last checked. The head is told whom to remind by hand; a linked group
    gets its posts. Sent letters about finished duties are marked stale, and the next alarm is set.
    Several processes may run this at once, as each locks its own clusters. `but` excludes clusters,
    and `only` selects one.
    """
    query = select_rows(Alarm).where(is_due(now), col(Alarm.cluster_id).not_in(but))
    if only:
        query = query.where(col(Alarm.cluster_id) == only)
    query = query.order_by(col(Alarm.at), col(Alarm.cluster_id)).limit(most)
    alarms = session.exec(query.with_for_update(skip_locked=True)).all()
    if not alarms:
        return 0
    cluster_books = load_snapshots(session, [alarm.cluster_id for alarm in alarms], now)
    due: dict[Recipient, datetime] = {}
    others: list[dict[str, Any]] = []
    linked = list_clusters_with_group(session, [*cluster_books])
    for alarm in alarms:
        book = cluster_books[alarm.cluster_id]
        since = min(alarm.ran_until, now)  # if the clock stepped back, keys prevent duplicates
        if alarm.at <= now:  # skip the steps from before a duty arose by the passing of time
            since = max(since, alarm.at - timedelta.resolution)
        step = find_latest_reminders(book, since, now)
        others += _to_pass_on(book, since, now, step)
        for person, slot in step.items():
            due[person] = max(slot, due.get(person, slot))
        for post in plan_posts(book, since, now) if alarm.cluster_id in linked else ():
            enqueue_group_news(
                session, post.at, post.kind, post.key, book.cluster_id, **post.params
            )
        alarm.ran_until = now
        alarm.at = find_next_check_time(book, now)
    letters = _merge_letters(_reminders(due, now), others)
    insert_all_new(session, Letter, sorted(letters, key=_rank_for_queue))
    _mark_done(session, cluster_books)
    follow_reviews(session, list(cluster_books), now)
    return len(alarms)


def _reminders(due: Mapping[Recipient, datetime], now: datetime) -> Iterable[dict[str, Any]]:
    """Yield one letter per person; it lists whatever is due when it is sent."""
    slots: dict[int, tuple[datetime, Recipient]] = {}
    for person, slot in due.items():
        if person.person_id not in slots or slot > slots[person.person_id][0]:
            slots[person.person_id] = slot, person
    for slot, person in slots.values():
        yield _letter("remind", slot.strftime(STAMP), person, slot, now)


def _merge_letters(
    reminders: Iterable[dict[str, Any]], others: Iterable[dict[str, Any]]
) -> list[dict[str, Any]]:
    """Let a person's reminder carry the list of whom to tell by hand.

    The carrier is a copy under the list's key, so the list is queued once, whether or not the
    reminder's own key is taken.
    """
    by_person = {letter["person_id"]: letter for letter in reminders}
    letters = list(by_person.values())
    for letter in others:
        reminder = by_person.get(letter["person_id"])
        if reminder is None:
            letters.append(letter)
        else:
            params = {**reminder["params"], "pass_on": letter["params"]["cluster"]}
            letters.append(reminder | {"key": letter["key"], "params": params})
    return letters


def _rank_for_queue(letter: Mapping[str, Any]) -> tuple[bool, str]:
    """Put the lists of whom to tell first, so that a carrier's original finds its duties told.

    The order depends only on the keys, so two processes that queue the same ones cannot deadlock.
    """
    key = letter["key"]
    return not key.startswith("pass-on:"), key


def _to_pass_on(
    book: ReminderSnapshot, since: datetime, now: datetime, reminded: dict[Recipient, datetime]
) -> Iterable[dict[str, Any]]:
    """Yield letters that tell the head's and secretary's people which units to remind by hand.

    A day's list and reminder come together at the earlier hour, which may add to `reminded`.
    """
    for person in list_office_recipients(book):
        duties = tuple(duty for duty in book.duties if duty.unit_id != person.unit_id)
        others = replace(book, duties=duties)
        slot = find_step_to_pass_on(others, since, now)
        if not (slot or person in reminded):
            continue
        later = (book.list_later_today(duty, person.zone, now) for duty in book.duties)
        for at in sorted({step.at for steps in later for step in steps}):
            if slot is None and find_step_to_pass_on(others, now, at):
                slot = now
            if slot and person in find_latest_reminders(book, now, at):
                reminded.setdefault(person, slot)
        if slot:
            key = f"{book.cluster_id}:{local_date(slot)}"
            yield _letter("pass-on", key, person, slot, now, cluster=book.cluster_id, people=[])


def _letter(
    kind: str, key: str, person: Recipient, slot: datetime, now: datetime, **params: Any
) -> dict[str, Any]:
    """Build the row of a letter that waits until the person's quiet hours are over."""
    meant = person.skip_quiet_hours(slot)
    return {
        "key": f"{kind}:{key}:{person.person_id}",
        "kind": kind,
        "person_id": person.person_id,
        "params": {"slot": slot.isoformat(), "meant": meant.isoformat(), **params},
        "made_at": now,
        "not_before": person.skip_quiet_hours(max(slot, now)),
        "attempts": 0,
        "state": LetterState.WAITING,
    }


def mark_reminders_stale(session: Session, cluster_ids: Sequence[int], now: datetime) -> None:
    """Mark these clusters' sent letters as stale if a duty in them has since been done.

    Called after sending or editing letters, to catch duties that were finished meanwhile.
    """
    if cluster_ids:
        _mark_done(session, load_snapshots(session, cluster_ids, now))


def _mark_done(session: Session, cluster_books: Mapping[int, ReminderSnapshot]) -> None:
    """Mark letters as stale if they mention a duty that is no longer open."""
    rows = fetch_prepared(session, _OPEN, clusters=list(cluster_books))
    if not rows:
        return
    finished = _select_finished(
        session, cluster_books, (key for row in rows for key, _ in row.tells)
    )
    stale = [row.id for row in rows if any(key in finished for key, _ in row.tells)]
    if stale:
        session.execute(update(Letter).where(col(Letter.id).in_(stale)).values(stale=True))


def _select_finished(
    session: Session, cluster_books: Mapping[int, ReminderSnapshot], keys: Iterable[str]
) -> set[str]:
    """Keep the keys of these clusters' duties that are no longer open."""
    owed = {duty.key for book in cluster_books.values() for duty in book.duties}
    owed |= find_missing_confirmations(session, list(cluster_books))
    return {key for key in keys if int(key.partition("/")[0]) in cluster_books} - owed


def find_finished_duties(session: Session, keys: Collection[str], now: datetime) -> set[str]:
    """Return those of the duty keys that are no longer open, for rewriting a sent message."""
    cluster_ids = sorted({int(key.partition("/")[0]) for key in keys})
    return _select_finished(session, load_snapshots(session, cluster_ids, now), keys)
