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
from models.voting.queries.conferences.scoring_session import compute_meeting_end
from models.voting.queries.write_up import WRITTEN_UP, list_entry_times
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import Motion, ReviewSession, get_ballot_id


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

    later_ballots = {get_ballot_id(vote) for vote in list_later_votes(session, meeting)}
    standing: set[tuple[str, str]] = set()
    voted_in_time: set[tuple[str, str]] = set()
    entry_times = list_entry_times(session, meeting)
    written_up = list_entry_times(session, meeting, [WRITTEN_UP])
    first_closed_at = closed_at if written_up == entry_times else written_up[-1]
    changes = []
    for event in _read_events(session, meeting, until):
        key = (event.unit_code, event.honour_code)
        vote = (event.unit_code, event.ballot)
        # Until she closes it, the chair may still be entering what the hall has decided.
        is_from_hall = event.is_proposed and event.ballot not in later_ballots
        # Correcting a write-up strikes its proposals, and closes the meeting anew.
        is_struck = event.at in entry_times
        own_until = first_closed_at if is_from_hall else compute_meeting_end(meeting)
        is_later = event.at > own_until and not is_struck
        if key not in unit_ids:  # its vote was annulled, or its honour got a name afterwards
            if not is_later:
                voted_in_time.add(vote)
            continue
        is_only_named = bool(event.ballot) and vote in voted_in_time
        if is_later and event.is_proposed != (key in standing) and not is_only_named:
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


def is_voted_after(
    session: Session, meeting: Meeting, motion: Motion, *, is_own: bool = True
) -> bool:
    """Say whether a vote was opened after a meeting's closing, or on phones after its last day.

    Hands and paper need the hall, so the meeting's own (`is_own`) were only entered late. A
    write-up's correction enters them even after the closing.
    """
    if motion.opened_at is None:
        return False
    if is_own and (motion.is_by_hands or motion.form is VotingForm.PAPER):
        is_after_closing = meeting.closed_at is not None and motion.opened_at > meeting.closed_at
        return is_after_closing and motion.opened_at not in list_entry_times(session, meeting)
    return motion.opened_at > compute_meeting_end(meeting)


def list_later_votes(session: Session, meeting: Meeting) -> list[Motion]:
    """List the votes of a meeting's year that came after it."""
    query = (
        select(Motion, ReviewSession.meeting_id)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(ReviewSession.cluster_id == meeting.cluster_id, ReviewSession.year == meeting.year)
    )
    return [
        motion
        for motion, meeting_id in session.exec(query)
        if is_voted_after(session, meeting, motion, is_own=meeting_id == meeting.id)
    ]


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
    """Return when the meeting's score table was first agreed, if the meeting had not done so."""
    period = find_reviewed_period(session, meeting)
    if period is None or period.is_unreviewed or meeting.closed_at is None:
        return None
    first = select(func.min(TableVersion.at)).where(TableVersion.period_id == period.id)
    locked_at = session.exec(first).one()
    if locked_at is None or locked_at <= compute_meeting_end(meeting):
        return None
    is_voted_later = any(
        vote.kind is MotionKind.SCORE_TABLE and vote.closed_at and vote.closed_at <= locked_at
        for vote in list_later_votes(session, meeting)
    )
    return locked_at if is_voted_later or locked_at > meeting.closed_at else None
