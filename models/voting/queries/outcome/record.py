"""Read the record (*nhật ký*): pages of milestones for screens, and all of it for export."""

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Any

from sqlmodel import Session, col, select

from models.meetings.tables import Meeting
from models.people.queries.members import map_unit_names
from models.people.tables import Cluster, Unit
from models.record.queries import (
    MEETING_CHECKPOINT,
    ChainHead,
    find_chain_head,
    has_entry_since,
    read_checkpoint,
)
from models.record.rules import FIRST, FORMAT
from models.record.tables import RecordEntry
from models.shared.audit import Audit
from models.shared.audit_verbs import ABSENCE
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.shared.tables import select_columns
from models.voting.rules.last_call import CONTINUED, extract_seal
from models.voting.tables import Motion

PER_PAGE = 6


@dataclass(frozen=True, slots=True)
class RecordEntryDetails:
    """An entry as it is shown: what kind of thing was done, about what."""

    seq: int
    kind: str
    at: datetime
    hash: str
    title: str
    """The title of its vote; for a change of voter or a named head, the unit's name."""
    number: int
    """The version of a table, or the number of a paper."""
    state: str
    """For a proposal for an honour, its new state."""
    absent_until: datetime | None
    """For an extension: the end of the absence that caused it."""


@dataclass(frozen=True, slots=True)
class RecordState:
    """A cluster's record of a year, and one page of its milestones, the last first."""

    cluster_id: int
    cluster_name: str
    year: int
    count: int
    head: str
    years: tuple[int, ...]
    """The years that have a record, the last first."""
    page: int = 0
    milestones: tuple[RecordEntryDetails, ...] = ()

    @property
    def last_page(self) -> int:
        """The number of the last page; the first is 0."""
        return max(self.count - 1, 0) // PER_PAGE


def load_record_state(session: Session, cluster: Cluster, year: int, page: int = 0) -> RecordState:
    """Load one page of a year's record; a page beyond the end gives the last one."""
    count, head = find_record_head(session, cluster.id, year)
    years = session.scalars(
        select_columns(RecordEntry.year).where(col(RecordEntry.cluster_id) == cluster.id).distinct()
    ).all()
    bare = RecordState(
        cluster_id=cluster.id,
        cluster_name=cluster.name,
        year=year,
        count=count,
        head=head,
        years=tuple(sorted(years, reverse=True)),
    )
    page = min(max(page, 0), bare.last_page)
    rows = session.exec(
        _select_entries(cluster.id, year)
        .order_by(col(RecordEntry.seq).desc())
        .offset(page * PER_PAGE)
        .limit(PER_PAGE)
    ).all()
    return replace(bare, page=page, milestones=_list_milestones(session, rows))


def find_record_head(session: Session, cluster_id: int, year: int) -> tuple[int, str]:
    """Return the number of entries in a year's record, and the hash of the last."""
    newest_first = _select_entries(cluster_id, year).order_by(col(RecordEntry.seq).desc())
    last = session.exec(newest_first.limit(1)).first()
    return (last.seq, last.hash) if last else (0, FIRST)


def find_letter_checkpoint(
    session: Session, kind: str, params: Mapping[str, Any]
) -> ChainHead | None:
    """Find the checkpoint that a letter carries. A meeting that has recorded nothing has none."""
    if kind != MEETING_CHECKPOINT:
        return read_checkpoint(params)
    meeting = session.get_one(Meeting, params["meeting"])
    began_at = meeting.roll_opened_at or meeting.closed_at or meeting.starts_at
    if not has_entry_since(session, meeting.cluster_id, meeting.year, began_at):
        return None
    return find_chain_head(session, meeting.cluster_id, meeting.year)


def find_receipt_params(
    session: Session, motion: Motion, person_id: int
) -> Mapping[str, Any] | None:
    """Find the parameters of her letter on an opening's results, if her screen can replace it."""
    keys = [
        f"{kind}:{motion.session_id}:{motion.opening}:{person_id}"
        for kind in ("ballot-results", "hands-counted")
    ]
    params = session.scalar(select_columns(Letter.params).where(col(Letter.key).in_(keys)))
    return params if params and can_be_receipt(params) else None


def can_be_receipt(params: Mapping[str, Any]) -> bool:
    """Say whether a letter's reader has ended its votes, and it is not part of a meeting's news."""
    is_remote_opening = "thread" not in params and "motion" not in params
    return bool(params.get("is_own")) and ("checkpoint" in params or is_remote_opening)


def _select_entries(cluster_id: int, year: int) -> Any:
    return select(RecordEntry).where(RecordEntry.cluster_id == cluster_id, RecordEntry.year == year)


def _list_milestones(
    session: Session, rows: Sequence[RecordEntry]
) -> tuple[RecordEntryDetails, ...]:
    facts = [json.loads(row.body)["facts"] for row in rows]
    titles = _map_titles(
        session, {_read_seal(entry_facts) for entry_facts in facts if "ballot" in entry_facts}
    )
    milestones = []
    for row, entry_facts in zip(rows, facts, strict=True):
        changes_unit = row.kind in ("voter-changed", "unit-respelled", "unit-renamed")
        if changes_unit or _is_naming(row.kind, entry_facts):
            title = _name_unit(session, entry_facts["unit"], row.at)
        else:
            title = titles.get(_read_seal(entry_facts), "")
        absent_until = (
            _find_absence_end(session, entry_facts, row.at) if row.kind == "extended" else None
        )
        milestones.append(
            RecordEntryDetails(
                seq=row.seq,
                kind=_classify_entry(row.kind, entry_facts),
                at=row.at,
                hash=row.hash,
                title=title,
                number=_read_number(entry_facts),
                state=str(entry_facts.get("state", "")),
                absent_until=absent_until,
            )
        )
    return tuple(milestones)


def _read_seal(facts: Mapping[str, Any]) -> str:
    return extract_seal(facts.get("ballot", ""))


def _classify_entry(kind: str, facts: Mapping[str, Any]) -> str:
    """Return an entry's kind as it is shown, where its facts give it another meaning."""
    if kind == "elected" and not facts["ballot"]:
        return "deputy-named" if facts["office"] == "deputy" else "named"
    if kind == "void" and facts["why"].startswith(CONTINUED):
        return "last-call"
    if kind == "opened" and facts["ballot"] != _read_seal(facts):
        return "continued"
    return kind


def _find_absence_end(session: Session, facts: Mapping[str, Any], at: datetime) -> datetime | None:
    thing = f"motion:{session.scalar(select(Motion.id).filter_by(seal=_read_seal(facts)))}"
    end = session.scalar(select(Audit.new).filter_by(thing=thing, verb=ABSENCE, at=at))
    return datetime.fromisoformat(end) if end else None


def _is_naming(kind: str, facts: Mapping[str, Any]) -> bool:
    return kind in ("elected", "term-withdrawn") and not facts.get("ballot")


def _name_unit(session: Session, code: str, at: datetime) -> str:
    unit_id = session.exec(select(Unit.id).where(Unit.code == code)).first() or 0
    return map_unit_names(session, [unit_id], get_local_date(at)).get(unit_id, (code, ""))[0]


def _read_number(facts: dict[str, Any]) -> int:
    number = facts.get("version") or facts.get("number")
    return number if isinstance(number, int) else 0


def _map_titles(session: Session, seals: Iterable[str]) -> dict[str, str]:
    rows = session.execute(
        select_columns(Motion.seal, Motion.title).where(col(Motion.seal).in_(sorted(seals)))
    ).all()
    return {seal: title for seal, title in rows}  # noqa: C416 - a type checker reads pairs here


def export_record(session: Session, cluster: Cluster, year: int, now: datetime) -> dict[str, Any]:
    """Export a year's record as a document that anyone can verify (`docs/record.md`)."""
    rows = session.exec(_select_entries(cluster.id, year).order_by(col(RecordEntry.seq))).all()
    return {
        "format": FORMAT,
        "cluster": cluster.code,
        "year": year,
        "exported_at": now.astimezone(UTC).isoformat(timespec="seconds"),
        "entries": [{"body": row.body, "hash": row.hash} for row in rows],
        "head": rows[-1].hash if rows else FIRST,
    }
