"""The scheduler's work: queue due reminders, and update those whose duties are done.

A duty is a task that a unit has yet to do, and a step is a time at which it is reminded of it. Each
cluster has an alarm: a row that says when to look for due steps next.

A reminder is a letter, which is a message in the outbox. It is keyed by person and step, so neither
a crash nor a jump of the clock can repeat it. It holds no text: when it is sent, it lists what its
reader still has to do. A sent letter that is marked stale gets edited.

The head also gets a list of the units that she must remind by hand, since no message reaches them.
Its letter has the kind `pass-on`.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import exists, select, update
from sqlmodel import Session, col
from sqlmodel import select as select_rows

from models.announcements.queries import find_missing_confirmations
from models.people.actions.channels.reachability import report_lost_head
from models.people.outbox import enqueue_group_news, invalidate_screens, list_clusters_with_group
from models.people.tables import Cluster, Mandate
from models.reminders.actions.notifications import list_office_recipients
from models.reminders.actions.standing import follow_reviews
from models.reminders.duties.meetings import make_reply_key
from models.reminders.queries import is_due, load_snapshots
from models.reminders.rules.group_reminders import plan_posts
from models.reminders.rules.plan import (
    Recipient,
    ReminderSnapshot,
    find_latest_reminders,
    find_next_check_time,
    find_step_to_pass_on,
    has_step_for_head,
)
from models.shared.dates import get_local_date
from models.shared.duties import make_duties_topic
from models.shared.messaging_tables import Alarm, Letter, LetterState
from models.shared.tables import CLUSTERS, fetch_prepared, insert_all_new, select_columns

STAMP = "%Y%m%dT%H%MZ"

_LETTERS_WITH_OPEN_DUTIES = select_columns(Letter.id, Letter.tells).where(
    col(Letter.open),
    col(Letter.stale).is_(False),
    col(Letter.person_id).in_(
        select_columns(Mandate.person_id).where(col(Mandate.cluster_id).in_(CLUSTERS))
    ),
)


def list_due_clusters(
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
    has_alarm = exists().where(col(Alarm.cluster_id) == col(Cluster.id))
    missing = select(col(Cluster.id)).where(~has_alarm)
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
    last checked. The head is told whom to remind by hand; a linked group gets its posts. Sent
    letters about finished duties are marked stale, and the next alarm is set.

    Several processes may run this at once, as each locks its own clusters. `but` excludes clusters,
    and `only` selects one.
    """
    alarms = _lock_due_alarms(session, now, most, but, only)
    if not alarms:
        return 0
    snapshots = load_snapshots(session, [alarm.cluster_id for alarm in alarms], now)
    clusters_with_group = list_clusters_with_group(session, list(snapshots))

    due: dict[Recipient, datetime] = {}
    by_hand_lists: list[dict[str, Any]] = []
    for alarm in alarms:
        snapshot = snapshots[alarm.cluster_id]
        since = _find_unchecked_since(alarm, now)
        reminded = find_latest_reminders(snapshot, since, now)
        by_hand_lists += _make_by_hand_lists(snapshot, since, now, reminded)
        for person, step_at in reminded.items():
            due[person] = max(step_at, due.get(person, step_at))
        if snapshot.stand_ins and has_step_for_head(snapshot, since, now):
            report_lost_head(session, alarm.cluster_id, now)
        if alarm.cluster_id in clusters_with_group:
            _queue_group_posts(session, snapshot, since, now)
        alarm.ran_until = now
        alarm.at = find_next_check_time(snapshot, now)

    letters = _attach_by_hand_lists(_make_reminder_letters(due, now), by_hand_lists)
    insert_all_new(session, Letter, sorted(letters, key=_rank_for_queue))

    _mark_outdated_letters(session, snapshots)
    follow_reviews(session, list(snapshots), now)
    return len(alarms)


def _lock_due_alarms(
    session: Session, now: datetime, most: int, but: Collection[int], only: int
) -> Sequence[Alarm]:
    query = select_rows(Alarm).where(is_due(now), col(Alarm.cluster_id).not_in(but))
    if only:
        query = query.where(col(Alarm.cluster_id) == only)
    query = query.order_by(col(Alarm.at), col(Alarm.cluster_id)).limit(most)
    return session.exec(query.with_for_update(skip_locked=True)).all()


def _find_unchecked_since(alarm: Alarm, now: datetime) -> datetime:
    """Return the time after which a cluster's steps have not been looked at."""
    since = min(alarm.ran_until, now)  # if the clock stepped back, keys prevent duplicates
    if alarm.at <= now:  # skip the steps from before a duty arose by the passing of time
        since = max(since, alarm.at - timedelta.resolution)
    return since


def _queue_group_posts(
    session: Session, snapshot: ReminderSnapshot, since: datetime, now: datetime
) -> None:
    for post in plan_posts(snapshot, since, now):
        enqueue_group_news(
            session, post.at, post.kind, post.key, snapshot.cluster_id, **post.params
        )


def _make_reminder_letters(
    due: Mapping[Recipient, datetime], now: datetime
) -> Iterable[dict[str, Any]]:
    """Yield one letter per person; it lists whatever is due when it is sent."""
    latest: dict[int, tuple[datetime, Recipient]] = {}
    for person, step_at in due.items():
        if person.person_id not in latest or step_at > latest[person.person_id][0]:
            latest[person.person_id] = step_at, person

    for step_at, person in latest.values():
        yield _make_letter_row("remind", step_at.strftime(STAMP), person, step_at, now)


def _attach_by_hand_lists(
    reminders: Iterable[dict[str, Any]], by_hand_lists: Iterable[dict[str, Any]]
) -> list[dict[str, Any]]:
    """Combine a person's reminder and her list of whom to remind by hand into one letter.

    That letter is a copy of the reminder under the list's key. So the list is queued once, even if
    the reminder itself has been queued before.
    """
    by_person = {letter["person_id"]: letter for letter in reminders}
    letters = list(by_person.values())
    for letter in by_hand_lists:
        reminder = by_person.get(letter["person_id"])
        if reminder is None:
            letters.append(letter)
        else:
            params = {**reminder["params"], "pass_on": letter["params"]["cluster"]}
            letters.append(reminder | {"key": letter["key"], "params": params})
    return letters


def _rank_for_queue(letter: Mapping[str, Any]) -> tuple[bool, str]:
    """Return a sort key that puts the letters with a list of whom to remind by hand first.

    A plain reminder that follows one then finds its duties mentioned already.
    The order depends only on the keys, so two processes that queue the same ones cannot deadlock.
    """
    key = letter["key"]
    return not key.startswith("pass-on:"), key


def _make_by_hand_lists(
    snapshot: ReminderSnapshot, since: datetime, now: datetime, reminded: dict[Recipient, datetime]
) -> Iterable[dict[str, Any]]:
    """Yield letters that tell the head's and secretary's people which units to remind by hand.

    If a person's list and her own reminder are due on the same day, both come at the earlier hour.
    That may add her to `reminded`.
    """
    for person in list_office_recipients(snapshot):
        duties = tuple(duty for duty in snapshot.duties if duty.unit_id != person.unit_id)
        other_units = replace(snapshot, duties=duties)
        step_at = find_step_to_pass_on(other_units, since, now)
        if not (step_at or person in reminded):
            continue

        later_today = {
            step.at
            for duty in snapshot.duties
            for step in snapshot.list_later_today(duty, person.zone, now)
        }
        for at in sorted(later_today):
            if step_at is None and find_step_to_pass_on(other_units, now, at):
                step_at = now
            if step_at and person in find_latest_reminders(snapshot, now, at):
                reminded.setdefault(person, step_at)

        if step_at:
            key = f"{snapshot.cluster_id}:{get_local_date(step_at)}"
            yield _make_letter_row(
                "pass-on", key, person, step_at, now, cluster=snapshot.cluster_id, people=[]
            )


def _make_letter_row(
    kind: str, key: str, person: Recipient, step_at: datetime, now: datetime, **params: Any
) -> dict[str, Any]:
    """Build the row of a letter that waits until the person's quiet hours are over."""
    intended_at = person.skip_quiet_hours(step_at)
    return {
        "key": f"{kind}:{key}:{person.person_id}",
        "kind": kind,
        "person_id": person.person_id,
        "params": {"slot": step_at.isoformat(), "meant": intended_at.isoformat(), **params},
        "made_at": now,
        "not_before": person.skip_quiet_hours(max(step_at, now)),
        "attempts": 0,
        "state": LetterState.WAITING,
    }


def mark_reminders_stale(session: Session, cluster_ids: Sequence[int], now: datetime) -> None:
    """Mark these clusters' sent letters as stale if a duty in them has since been done.

    Called after sending or editing letters, to catch duties that were finished meanwhile.
    """
    if cluster_ids:
        _mark_outdated_letters(session, load_snapshots(session, cluster_ids, now))


def _mark_outdated_letters(session: Session, snapshots: Mapping[int, ReminderSnapshot]) -> None:
    """Mark letters as stale if they mention a duty that is no longer open."""
    rows = fetch_prepared(session, _LETTERS_WITH_OPEN_DUTIES, clusters=list(snapshots))
    if not rows:
        return

    mentioned = (key for row in rows for key, _ in row.tells)
    finished = _select_finished(session, snapshots, mentioned)
    stale = [row.id for row in rows if any(key in finished for key, _ in row.tells)]
    if not stale:
        return

    # Whoever has locked a letter may be waiting for an alarm that this transaction holds.
    free = (
        select(col(Letter.id))
        .where(col(Letter.id).in_(stale))
        .with_for_update(key_share=True, skip_locked=True)
    )
    marking = update(Letter).where(col(Letter.id).in_(free)).values(stale=True)
    marked = session.scalars(marking.returning(col(Letter.id))).all()
    if len(marked) < len(stale):
        invalidate_screens(session, *map(make_duties_topic, snapshots))


def _select_finished(
    session: Session, snapshots: Mapping[int, ReminderSnapshot], keys: Iterable[str]
) -> set[str]:
    """Keep the keys of these clusters' duties that are no longer open."""
    duties = [duty for snapshot in snapshots.values() for duty in snapshot.duties]
    open_keys = {duty.key for duty in duties}
    open_keys |= {
        make_reply_key(duty.cluster_id, int(duty.ref), duty.unit_id)
        for duty in duties
        if duty.missing_reply
    }
    open_keys |= find_missing_confirmations(session, list(snapshots))
    return {key for key in keys if int(key.partition("/")[0]) in snapshots} - open_keys


def find_finished_duties(session: Session, keys: Collection[str], now: datetime) -> set[str]:
    """Return those of the duty keys that are no longer open, for rewriting a sent message."""
    cluster_ids = sorted({int(key.partition("/")[0]) for key in keys})
    return _select_finished(session, load_snapshots(session, cluster_ids, now), keys)
