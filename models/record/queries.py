"""Checkpoints of the record, for messages that members keep outside the server."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement
from sqlmodel import Session, col, select

from models.record.rules import SHORT
from models.record.tables import RecordEntry
from models.shared.messaging_tables import Letter, LetterState
from models.shared.tables import select_columns

MEETING_CHECKPOINT = "meeting-checkpoint"
"""The kind of letter, and of post, that calls a meeting over and gives its checkpoint."""
_POSTS_WITH_CHECKPOINT = ("ballot-counted", "ranking", "meeting-summary", MEETING_CHECKPOINT)


@dataclass(frozen=True, slots=True)
class ChainHead:
    """The last entry of a year's record; `mark` is what the verifier takes as a checkpoint."""

    year: int
    mark: str

    def make_params(self) -> dict[str, Any]:
        """Return the parameters with which a letter carries this checkpoint."""
        seq = int(self.mark.partition(":")[0])
        return {"year": self.year, "seq": seq, "checkpoint": self.mark}


def read_checkpoint(params: Mapping[str, Any]) -> ChainHead | None:
    """Return the checkpoint that was queued with a letter, if any."""
    return ChainHead(params["year"], params["checkpoint"]) if "checkpoint" in params else None


def find_chain_head(session: Session, cluster_id: int, year: int | None = None) -> ChainHead | None:
    """Find the last entry of a year's record, or of the record that was written to last."""
    query = select_columns(RecordEntry.year, RecordEntry.seq, RecordEntry.hash).where(
        col(RecordEntry.cluster_id) == cluster_id
    )
    if year is not None:
        query = query.where(col(RecordEntry.year) == year)
    row = session.execute(query.order_by(col(RecordEntry.id).desc()).limit(1)).first()
    return ChainHead(row.year, f"{row.seq}:{row.hash[:SHORT]}") if row else None


def has_entry_since(session: Session, cluster_id: int, year: int, since: datetime) -> bool:
    """Say whether a year's record has been written to at or after a moment."""
    entries = select(RecordEntry.id).filter_by(cluster_id=cluster_id, year=year)
    return session.exec(entries.where(RecordEntry.at >= since).limit(1)).first() is not None


def is_entry_covered(session: Session, entry: RecordEntry) -> bool:
    """Say whether members and groups have a checkpoint that covers an entry, or are promised one.

    A group's letter stands for the members' too: it is queued even if there is no group.
    """
    posts = select(Letter).where(
        Letter.cluster_id == entry.cluster_id,
        col(Letter.kind).in_(_POSTS_WITH_CHECKPOINT),
        col(Letter.params)["year"].as_integer() == entry.year,
    )
    return any(_covers_entry(session, post, entry) for post in session.exec(posts).all())


def _covers_entry(session: Session, post: Letter, entry: RecordEntry) -> bool:
    if post.kind == MEETING_CHECKPOINT:
        if post.state is LetterState.WAITING:
            return True  # it is read from the record when it leaves
        # A meeting that has recorded nothing sends none.
        is_sent = col(Letter.state) == LetterState.SENT
        was_sent = _has_letter(session, f"{MEETING_CHECKPOINT}:{post.params['meeting']}:", is_sent)
        return was_sent and entry.at <= post.not_before
    if post.kind == "meeting-summary":
        # All members have its checkpoint only if the write-up was applied when it was sent.
        is_later = col(Letter.params)["seq"].as_integer() >= entry.seq
        return _has_letter(session, f"write-up-sent:{post.params.get('version')}:", is_later)
    return int(post.params["seq"]) >= entry.seq


def _has_letter(session: Session, key_start: str, condition: ColumnElement[bool]) -> bool:
    """Say whether a letter whose key begins like this meets a condition."""
    has_key = col(Letter.key).startswith(key_start)
    return session.exec(select(Letter.id).where(has_key, condition).limit(1)).first() is not None
