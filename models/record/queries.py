"""Checkpoints of the record, for messages that members keep outside the server."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.record.rules import SHORT
from models.record.tables import RecordEntry
from models.shared.messaging_tables import IS_WAITING, Letter
from models.shared.tables import select_columns

MEETING_CHECKPOINT = "meeting-checkpoint"
"""The kind of letter, and of post, that calls a meeting over and gives its checkpoint."""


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


def is_table_covered(session: Session, cluster_id: int, year: int) -> bool:
    """Say whether a result's or a coming meeting's checkpoint covers the last locked table."""
    locks = select(func.max(RecordEntry.seq)).where(
        RecordEntry.cluster_id == cluster_id,
        RecordEntry.year == year,
        RecordEntry.kind == "table-agreed",
    )
    locked_in = session.exec(locks).one() or 0
    is_result = col(Letter.kind) == "ballot-counted"
    is_coming = (col(Letter.kind) == MEETING_CHECKPOINT) & IS_WAITING
    posts = select(Letter).where(Letter.cluster_id == cluster_id, is_result | is_coming)
    return any(
        post.kind == MEETING_CHECKPOINT or post.params["seq"] >= locked_in
        for post in session.exec(posts)
        if post.params.get("year") == year
    )
