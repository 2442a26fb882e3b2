"""How an action reaches other people: letters, screen invalidation, and reminders.

A letter is a message in the transactional outbox. It is stored as a kind with parameters, and
rendered in its reader's language when it is sent. A post is a message to a cluster's group chat.
A topic names what a screen shows, such as one sheet; invalidating it has such screens redrawn.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import datetime
from functools import lru_cache
from typing import Any

from sqlalchemy import BigInteger, ColumnElement, Insert, bindparam, case, update
from sqlmodel import Session, col, select
from sqlmodel.sql.sqltypes import UTCDateTime

from models.people.queries.delivery_settings import find_quiet_hours_ends
from models.people.rules.zalo_posts import POST_RULES
from models.people.tables import Cluster
from models.shared.messaging_tables import (
    IS_WAITING,
    Alarm,
    GroupPost,
    Letter,
    LetterState,
    Mark,
    ZaloGroup,
)
from models.shared.tables import (
    CLUSTERS,
    build_insert,
    execute_write,
    fetch_prepared,
    insert_all_new,
    insert_new,
    select_columns,
)
from models.shared.topic_versions import note_changed

GROUP_NEWS = "group-news"
"""The kind of letter that carries a post to a Telegram group; its `kind` names the post."""

_SILENT = "is_silent"
_NOW = bindparam("now", type_=UTCDateTime())
_LIES_AHEAD = col(Alarm.at) > _NOW
_BRING_CHECK_FORWARD = (
    update(Alarm)
    .where(col(Alarm.cluster_id) == bindparam("cluster"))
    .values(
        ran_until=case((_LIES_AHEAD, _NOW), else_=col(Alarm.ran_until)),
        at=case((_LIES_AHEAD, _NOW), else_=col(Alarm.at)),
    )
)


def note_actor(session: Session, person_id: int | None) -> None:
    """Note whose request a transaction serves, so that the letters to that person say so."""
    session.info["actor"] = person_id


@contextmanager
def silence_letters(session: Session) -> Iterator[None]:
    """Queue none of the block's letters and posts. The caller tells the same in one of her own."""
    was_silent = is_silenced(session)
    session.info[_SILENT] = True
    try:
        yield
    finally:
        session.info[_SILENT] = was_silent


def is_silenced(session: Session) -> bool:
    """Say whether the session is inside `silence_letters`."""
    return bool(session.info.get(_SILENT))


def _insert_letters(session: Session, rows: list[dict[str, Any]]) -> int:
    """Insert the letters whose keys are free, and return how many."""
    return 0 if is_silenced(session) else insert_all_new(session, Letter, rows)


def _mark_own_letter(
    session: Session, person_id: int, params: Mapping[str, Any]
) -> Mapping[str, Any]:
    """Add `is_own` to the parameters of a letter that its reader's own act has caused."""
    return {**params, "is_own": True} if person_id == session.info.get("actor") else params


def enqueue_letters(
    session: Session, now: datetime, kind: str, key: str, people: Iterable[int], **params: Any
) -> int:
    """Queue a letter for each person, and return how many are new.

    A letter with the same kind, key and person is queued only once.
    """
    rows = [
        _make_letter_row(now, now, kind, key, reader, _mark_own_letter(session, reader, params))
        for reader in people
    ]
    return _insert_letters(session, rows)


def enqueue_letter_at(
    session: Session,
    now: datetime,
    not_before: datetime,
    kind: str,
    key: str,
    person_id: int,
    params: Mapping[str, Any],
) -> bool:
    """Queue one person's letter to be sent from `not_before` on; False if it is a duplicate."""
    row = _make_letter_row(now, not_before, kind, key, person_id, params)
    return _insert_letters(session, [row]) > 0


def release_letters(session: Session, now: datetime, *conditions: ColumnElement[bool]) -> None:
    """Have the waiting letters that meet the conditions sent now, as caused by this request."""
    waiting = update(Letter).where(IS_WAITING, *conditions)
    session.execute(waiting.values(not_before=now).execution_options(synchronize_session=False))
    if actor := session.info.get("actor"):
        own = select(Letter).where(IS_WAITING, col(Letter.person_id) == actor, *conditions)
        for letter in session.exec(own).all():
            letter.params = dict(_mark_own_letter(session, actor, letter.params))


def _make_letter_row(
    now: datetime,
    not_before: datetime,
    kind: str,
    key: str,
    person_id: int | None,
    params: Mapping[str, Any],
) -> dict[str, Any]:
    return {
        "key": f"{kind}:{key}:{person_id}",
        "kind": kind,
        "person_id": person_id,
        "cluster_id": None,
        "params": dict(params),
        "made_at": now,
        "not_before": not_before,
        "attempts": 0,
        "state": LetterState.WAITING,
    }


def enqueue_daytime_letter(
    session: Session,
    now: datetime,
    quiet_until: datetime,
    kind: str,
    key: str,
    person_id: int,
    params: Mapping[str, Any],
) -> bool:
    """Queue a letter that only the web app shows until `quiet_until`; False if a duplicate."""
    marked = _mark_own_letter(session, person_id, params)
    row = _make_daytime_row(now, quiet_until, kind, key, person_id, marked)
    return _insert_letters(session, [row]) > 0


def _make_daytime_row(
    now: datetime,
    quiet_until: datetime,
    kind: str,
    key: str,
    person_id: int,
    params: Mapping[str, Any],
) -> dict[str, Any]:
    row = _make_letter_row(now, quiet_until, kind, key, person_id, params)
    return row | {"stale": quiet_until > now}


def enqueue_group_letter(
    session: Session, now: datetime, kind: str, key: str, cluster_id: int, **params: Any
) -> bool:
    """Queue a letter to a cluster's groups in Telegram and Zalo; False if it is a duplicate.

    It is rendered in the cluster's language, and dropped if the cluster has no group by then.
    """
    return enqueue_group_letter_at(session, now, now, kind, key, cluster_id, params)


def enqueue_group_letter_at(
    session: Session,
    now: datetime,
    not_before: datetime,
    kind: str,
    key: str,
    cluster_id: int,
    params: Mapping[str, Any],
) -> bool:
    """Do `enqueue_group_letter` for a letter that is sent from `not_before` on."""
    if kind in POST_RULES:
        enqueue_group_post(session, not_before, kind, key, cluster_id, **params)
    return _insert_group_letter(session, now, not_before, kind, key, cluster_id, params)


def make_group_key(kind: str, key: str, cluster_id: int) -> str:
    """Return the unique key of a letter to a cluster's Telegram group."""
    return f"{kind}:{key}:group:{cluster_id}"


def _insert_group_letter(
    session: Session,
    now: datetime,
    not_before: datetime,
    kind: str,
    key: str,
    cluster_id: int,
    params: Mapping[str, Any],
) -> bool:
    row = _make_letter_row(now, not_before, kind, key, None, params)
    row |= {"key": make_group_key(kind, key, cluster_id), "cluster_id": cluster_id}
    return _insert_letters(session, [row]) > 0


_IN_ZALO = select_columns(ZaloGroup.cluster_id).where(
    col(ZaloGroup.cluster_id).in_(CLUSTERS), col(ZaloGroup.address).is_not(None)
)


def list_linked_clusters(session: Session, cluster_ids: Sequence[int]) -> list[int]:
    """Return those of the clusters that have linked a Zalo group."""
    return sorted(row.cluster_id for row in fetch_prepared(session, _IN_ZALO, clusters=cluster_ids))


_IN_TELEGRAM = select_columns(Cluster.id).where(
    col(Cluster.id).in_(CLUSTERS), col(Cluster.group_chat_id).is_not(None)
)
_WITH_GROUP = _IN_TELEGRAM.union(_IN_ZALO)


def list_clusters_with_group(session: Session, cluster_ids: Sequence[int]) -> list[int]:
    """Return those of the clusters that have linked a group in Telegram or Zalo."""
    return sorted(row.id for row in fetch_prepared(session, _WITH_GROUP, clusters=cluster_ids))


def enqueue_group_news(
    session: Session, at: datetime, kind: str, key: str, cluster_id: int, /, **params: Any
) -> None:
    """Queue a post once for each group that the cluster has, to be sent by day from `at` on."""
    if list_clusters_with_group(session, [cluster_id]):
        enqueue_group_post(session, at, kind, key, cluster_id, **params)
        enqueue_telegram_news(session, at, kind, key, cluster_id, **params)


def has_group_news(session: Session, kind: str, subject: str, cluster_id: int) -> bool:
    """Say whether a cluster's groups have had a post whose key begins with that subject."""
    in_zalo = select_columns(GroupPost.id).where(
        col(GroupPost.cluster_id) == cluster_id,
        col(GroupPost.key).startswith(f"{cluster_id}:{kind}:{subject}:", autoescape=True),
    )
    in_telegram = select_columns(Letter.id).where(
        col(Letter.cluster_id) == cluster_id,
        col(Letter.key).startswith(f"{GROUP_NEWS}:{kind}:{subject}:", autoescape=True),
    )
    return bool(session.scalar(select_columns(in_zalo.exists() | in_telegram.exists())))


def enqueue_telegram_news(
    session: Session, at: datetime, kind: str, key: str, cluster_id: int, /, **params: Any
) -> None:
    """Queue a post once for the cluster's Telegram group, if it has one."""
    if fetch_prepared(session, _IN_TELEGRAM, clusters=[cluster_id]):
        due_at = at + POST_RULES[kind].wait
        news = {**params, "kind": kind, "cluster": cluster_id}
        _insert_group_letter(session, at, due_at, GROUP_NEWS, f"{kind}:{key}", cluster_id, news)


def enqueue_group_post(
    session: Session, at: datetime, kind: str, key: str, cluster_id: int, /, **params: Any
) -> None:
    """Queue a post for the cluster's Zalo group, if it has one, to be sent from `at` on.

    A post with the same kind and key is queued only once.
    """
    if not is_silenced(session) and list_linked_clusters(session, [cluster_id]):
        insert_new(
            session,
            GroupPost,
            key=f"{cluster_id}:{kind}:{key}",
            cluster_id=cluster_id,
            kind=kind,
            params=params,
            made_at=at,
            not_before=at,
            due_at=at + POST_RULES[kind].wait,
            attempts=0,
        )


def enqueue_daytime_letters(
    session: Session, now: datetime, kind: str, key: str, people: Iterable[int], **params: Any
) -> int:
    """Queue a letter for each person, to be sent outside their quiet hours; return how many.

    The web app shows it at once. A letter with the same kind, key and person is queued only once.
    """
    quiet_until = find_quiet_hours_ends(session, list(people), now)
    rows = [
        _make_daytime_row(now, until, kind, key, reader, _mark_own_letter(session, reader, params))
        for reader, until in sorted(quiet_until.items())
    ]
    return _insert_letters(session, rows)


def invalidate_screens(session: Session, *topics: str, but: int | None = None) -> None:
    """Have all open screens about these topics redrawn, at most once a second each.

    The chat `but` is skipped, since its own request draws its screen.
    """
    if not topics:
        return

    note_changed(session, topics)
    values = {f"topic_{index}": topic for index, topic in enumerate(topics)}
    execute_write(session, _build_invalidations_insert(len(topics)), chat=but, **values)


@lru_cache(maxsize=50)
def _build_invalidations_insert(count: int) -> Insert:
    chat = bindparam("chat", type_=BigInteger())
    return build_insert(Mark).values(
        [{"topic": bindparam(f"topic_{index}"), "by": chat} for index in range(count)]
    )


def recheck_reminders(session: Session, cluster_id: int, now: datetime) -> None:
    """Have the cluster's reminders checked now, because a task was added, moved or done.

    Call it last in a transaction: it waits for a reminder job that is checking this cluster.
    Reminders that were already past under the old dates are not sent under the new ones.
    """
    has_alarm = execute_write(session, _BRING_CHECK_FORWARD, cluster=cluster_id, now=now)
    if not has_alarm:
        insert_new(session, Alarm, cluster_id=cluster_id, at=now, ran_until=now)


def outdate_letters(session: Session, kind: str, key: object) -> None:
    """Have the sent letters of that kind and key rewritten, whoever has received them."""
    has_key = col(Letter.key).startswith(f"{kind}:{key}:", autoescape=True)
    is_sent = col(Letter.state) == LetterState.SENT
    mark_letters_outdated(session, has_key, is_sent)


def mark_letters_outdated(session: Session, *conditions: ColumnElement[bool]) -> None:
    """Have these letters rewritten, even if an earlier edit of them is on its way."""
    # The new text has had no attempt yet; by that the earlier edit learns that it is not the last.
    marking = update(Letter).where(*conditions).values(stale=True, attempts=0)
    session.execute(marking.execution_options(synchronize_session=False))
