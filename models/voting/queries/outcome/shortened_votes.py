"""The last calls that have shortened votes, as the audit log has them."""

from dataclasses import dataclass
from datetime import datetime

from sqlmodel import Session, col, select

from models.people.queries.members import map_unit_names
from models.shared.audit import Audit
from models.shared.audit_verbs import LAST_CALL_ANNOUNCED
from models.shared.dates import get_local_date
from models.voting.tables import Motion


@dataclass(frozen=True, slots=True)
class LastCall:
    """When a vote's last five minutes were announced, and how it stood until then."""

    at: datetime
    deadline: datetime
    silent: tuple[str, ...]
    """The names of the units that had not voted."""


def list_last_calls(session: Session, motion: Motion) -> tuple[LastCall, ...]:
    """List a vote's last calls in their order. Those of 0.9.2 lack the facts, and are left out."""
    if not motion.last_call_manifest:
        return ()
    entries = _list_entries(session, f"motion:{motion.id}")
    return tuple(_read_last_call(session, entry) for entry in entries if entry.old)


def list_shortened_votes(session: Session, meeting_id: int) -> list[Motion]:
    """List the votes whose last five minutes a meeting has announced, wherever they were opened."""
    motion_ids = {entry.new for entry in _list_entries(session, f"meeting:{meeting_id}")}
    return [session.get_one(Motion, motion_id) for motion_id in sorted(motion_ids)]


def _list_entries(session: Session, thing: str) -> list[Audit]:
    query = select(Audit).filter_by(thing=thing, verb=LAST_CALL_ANNOUNCED)
    return list(session.exec(query.order_by(col(Audit.id))))


def _read_last_call(session: Session, entry: Audit) -> LastCall:
    unit_ids = entry.old["silent"]
    names = map_unit_names(session, unit_ids, get_local_date(entry.at))
    return LastCall(
        at=entry.at,
        deadline=datetime.fromisoformat(entry.old["closes_at"]),
        silent=tuple(names[unit_id][0] for unit_id in unit_ids),
    )
