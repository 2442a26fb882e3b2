"""Counts the changes of each topic, so that a browser can tell whether its screen is outdated.

The count is the topic's row plus its waiting marks: turns only add marks, and share no lock.
"""

from collections import Counter
from collections.abc import Collection, Iterable

from sqlalchemy import bindparam, func, union_all
from sqlalchemy.dialects import postgresql, sqlite
from sqlmodel import Session, col

from models.shared.messaging_tables import Mark, Topic
from models.shared.tables import fetch_prepared, select_columns

_CHANGED = "changed_topics"
_COUNTS = union_all(
    select_columns(Topic.name, Topic.changes).where(
        col(Topic.name).in_(bindparam("names", expanding=True))
    ),
    select_columns(Mark.topic, func.count())
    .where(col(Mark.topic).in_(bindparam("marked", expanding=True)))
    .group_by(col(Mark.topic)),
)
_WAITING = (
    select_columns(Mark.id)
    .where(
        col(Mark.topic).in_(bindparam("names", expanding=True)),
        col(Mark.by).is_distinct_from(bindparam("chat")),
    )
    .limit(1)
)
_ADD = {
    dialect: statement.on_conflict_do_update(
        index_elements=[col(Topic.name)],
        set_={"changes": col(Topic.changes) + statement.excluded.changes},
    )
    for dialect, statement in (
        ("sqlite", sqlite.insert(Topic)),
        ("postgresql", postgresql.insert(Topic)),
    )
}


def count_by_topic(session: Session, topics: Collection[str]) -> Counter[str]:
    """Return how often each topic has changed."""
    counts: Counter[str] = Counter()
    for row in fetch_prepared(session, _COUNTS, names=list(topics), marked=list(topics)):
        counts[row.name] += row.changes
    return counts


def count_changes(session: Session, topics: Collection[str]) -> int:
    """Return a number that grows whenever one of these topics changes."""
    return count_by_topic(session, topics).total()


def awaits_redraw(session: Session, chat_id: int, topics: Collection[str]) -> bool:
    """Say whether one of these topics has a change for which the chat's card is not redrawn yet."""
    return bool(fetch_prepared(session, _WAITING, names=list(topics), chat=chat_id))


def add_changes(session: Session, topics: Iterable[str]) -> None:
    """Count one change for each time that a topic is named."""
    counts = Counter(topics)
    # Sorted, so that two transactions lock the rows in the same order.
    rows = [{"name": name, "changes": more} for name, more in sorted(counts.items())]
    note_changed(session, counts)
    if rows:
        connection = session.connection()
        connection.execute(_ADD[connection.dialect.name], rows)


def note_changed(session: Session, topics: Iterable[str]) -> None:
    """Have those who wait for these topics woken once the session has committed."""
    session.info.setdefault(_CHANGED, set()).update(topics)


def get_changed(session: Session) -> frozenset[str]:
    """Return the topics that a session has changed, including in savepoints that it undid."""
    return frozenset(session.info.get(_CHANGED, ()))


def make_chat_topic(chat_id: int) -> str:
    """Return the topic of what reaches a page unasked: letters, late files, a redrawn card."""
    return f"chat:{chat_id}"


def make_draft_topic(chat_id: int) -> str:
    """Return the topic of a page's unsent drafts, which a worksheet in another tab may show."""
    return f"drafts:{chat_id}"
