"""Owing letters, marking cards, waking reminders: how an action reaches anybody but its actor."""

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, case, update
from sqlmodel import Session, col
from sqlmodel.sql.sqltypes import UTCDateTime

from models.people.queries.reach import awake
from models.shared.post import Alarm, Letter, LetterState, Mark
from models.shared.tables import insert_all_new, insert_new, new_row, write

_MARK = new_row(Mark)
_NOW = bindparam("now", type_=UTCDateTime())
_LIES_AHEAD = col(Alarm.at) > _NOW
_WAKE = (
    update(Alarm)
    .where(col(Alarm.cluster_id) == bindparam("cluster"))
    .values(
        ran_until=case((_LIES_AHEAD, _NOW), else_=col(Alarm.ran_until)),
        at=case((_LIES_AHEAD, _NOW), else_=col(Alarm.at)),
    )
)


def owe(
    session: Session, now: datetime, kind: str, key: str, people: Iterable[int], **params: Any
) -> int:
    """Owe each of `people` a letter, once: `key` and the person make it unique.

    Adds rows, worded later in each reader's language; returns how many are new. A repeated key adds
    nothing.
    """
    return insert_all_new(
        session, Letter, [_letter(now, now, kind, key, person, params) for person in people]
    )


def owe_at(
    session: Session,
    now: datetime,
    not_before: datetime,
    kind: str,
    key: str,
    person_id: int,
    params: Mapping[str, Any],
) -> bool:
    """Owe one person a letter, once, to be sent from `not_before` on.

    As `owe`; whether it is new.
    """
    return insert_new(session, Letter, **_letter(now, not_before, kind, key, person_id, params))


def _letter(
    now: datetime,
    not_before: datetime,
    kind: str,
    key: str,
    person_id: int,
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


def owe_group(
    session: Session, now: datetime, kind: str, key: str, cluster_id: int, **params: Any
) -> bool:
    """Owe a cluster's group a letter, once; without a group at its time it is dropped.

    Adds a row, worded later in the cluster's language; whether it is new. A repeated key adds
    nothing.
    """
    return insert_new(
        session,
        Letter,
        key=f"{kind}:{key}:group:{cluster_id}",
        kind=kind,
        person_id=None,
        cluster_id=cluster_id,
        params=params,
        made_at=now,
        not_before=now,
        attempts=0,
        state=LetterState.WAITING,
    )


def owe_by_day(
    session: Session, now: datetime, kind: str, key: str, people: Iterable[int], **params: Any
) -> int:
    """Owe each of `people` a letter, once, that does not come in their quiet hours.

    As `owe`, each not before their own first moment; returns how many are new.
    """
    moments = awake(session, list(people), now)
    return insert_all_new(
        session,
        Letter,
        [_letter(now, moments[each], kind, key, each, params) for each in sorted(moments)],
    )


def mark(session: Session, *topics: str, but: int | None = None, by: int | None = None) -> None:
    """Have every card about these topics drawn again.

    When: something that cards show has changed. Does: adds a mark; the refresher draws the cards,
    at most once a second each, but not the one of the chat `but`: the turn there draws it. Who acts
    by one of their ways sees it on the others, too. Scripts of 0.1.0 name the person who acts
    (`by`): nobody's card is left out for that.
    """
    del by
    for topic in topics:
        write(session, _MARK, topic=topic, by=but)


def wake(session: Session, cluster_id: int, now: datetime) -> None:
    """Have the cluster's reminders looked at anew: something is owed, moved, or done.

    When: always; last in its transaction, as it waits for the bell that looks at this cluster.
    Does: brings the alarm forward; steps that are over by now under the old dates do not ring under
    the new ones.
    """
    known = session.connection().execute(_WAKE, {"cluster": cluster_id, "now": now})
    if not known.rowcount:
        insert_new(session, Alarm, cluster_id=cluster_id, at=now, ran_until=now)
