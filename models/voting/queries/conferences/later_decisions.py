"""What was decided about a meeting's review only after the meeting had been closed."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.criteria.rules.settings import Honour
from models.honours.queries.honours import GONE, list_proposals
from models.honours.queries.proposed import group_proposals
from models.meetings.tables import Meeting
from models.people.queries.members import map_unit_codes
from models.scoring.tables import TableVersion
from models.shared.audit import Audit
from models.voting.queries.conferences.programme import find_reviewed_period


@dataclass(frozen=True, slots=True)
class ProposalChange:
    """A unit was proposed for an honour, or its proposal was withdrawn."""

    at: datetime
    unit_id: int
    honour: Honour
    is_added: bool
    has_vote: bool
    """A vote has added it."""


class _Event(NamedTuple):
    """What the audit log says of one proposal; `ballot` is the seal of the vote that made it."""

    at: datetime
    unit_code: str
    honour_code: str
    is_proposed: bool
    ballot: str


def list_later_proposal_changes(
    session: Session, meeting: Meeting, until: datetime
) -> tuple[ProposalChange, ...]:
    """List how the year's proposals changed from a meeting's closing to `until`, oldest first."""
    closed_at = meeting.closed_at
    if closed_at is None:
        return ()

    rows = list_proposals(session, meeting.cluster_id, meeting.year)
    honours = {honour.code: honour for honour in group_proposals(rows).honours}
    codes = map_unit_codes(session, [row.unit_id for row in rows])
    unit_ids = {(codes[row.unit_id], row.code): row.unit_id for row in rows}

    standing: set[tuple[str, str]] = set()
    voted_in_time: set[tuple[str, str]] = set()
    changes = []
    for event in _read_events(session, meeting, until):
        key = (event.unit_code, event.honour_code)
        vote = (event.unit_code, event.ballot)
        if key not in unit_ids:  # its vote was annulled, or its honour got a name afterwards
            if event.at <= closed_at:
                voted_in_time.add(vote)
            continue
        is_only_named = bool(event.ballot) and vote in voted_in_time
        if event.at > closed_at and event.is_proposed != (key in standing) and not is_only_named:
            changes.append(
                ProposalChange(
                    at=event.at,
                    unit_id=unit_ids[key],
                    honour=honours[event.honour_code],
                    is_added=event.is_proposed,
                    has_vote=bool(event.ballot),
                )
            )
        standing = standing | {key} if event.is_proposed else standing - {key}
    return tuple(changes)


def _read_events(session: Session, meeting: Meeting, until: datetime) -> Iterator[_Event]:
    """Read the audit log, because a proposal's row keeps only its latest state."""
    query = select(Audit).where(
        Audit.thing == f"honours:{meeting.cluster_id}:{meeting.year}",
        col(Audit.verb).in_(("proposed", f"honour-{GONE.value}")),
        Audit.at <= until,
    )
    for entry in session.exec(query.order_by(col(Audit.id))):
        is_proposed = entry.verb == "proposed"
        for facts in entry.new if is_proposed else [entry.new]:
            yield _Event(
                at=entry.at,
                unit_code=facts["unit"],
                honour_code=facts["code"],
                is_proposed=is_proposed,
                ballot=facts.get("ballot", ""),
            )


def find_later_lock(session: Session, meeting: Meeting) -> datetime | None:
    """Return when the meeting's score table was first agreed, if that was after its closing."""
    period = find_reviewed_period(session, meeting)
    if period is None or period.is_unreviewed or meeting.closed_at is None:
        return None
    first = select(func.min(TableVersion.at)).where(TableVersion.period_id == period.id)
    locked_at = session.exec(first).one()
    return locked_at if locked_at and locked_at > meeting.closed_at else None
