"""What a meeting's minutes say about its write-up."""

from dataclasses import dataclass
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.meetings.queries.past_meeting import identify_occasion
from models.meetings.tables import Meeting
from models.people.queries.members import map_unit_names
from models.shared.dates import get_local_date
from models.voting.queries.write_up import (
    CORRECTED,
    WRITTEN_UP,
    Objection,
    find_applied_version,
    list_entry_times,
    read_version,
)
from models.voting.tables import ReviewSession


@dataclass(frozen=True, slots=True)
class WriteUpNotes:
    """When a meeting was written up and corrected, and what the units have said to that."""

    entered_on: tuple[date, ...]
    corrected_on: tuple[date, ...]
    confirmers: tuple[str, ...] = ()
    """The units that have confirmed the version in force."""
    is_unconfirmed: bool = False
    """Units were asked about it, and none answered."""
    objections: tuple[tuple[str, Objection], ...] = ()
    """Each objection, after its unit's name."""
    excused: tuple[tuple[int, str], ...] = ()
    """The absent units that had a reason, each with the head's words for it if she gave any."""


def find_write_up_notes(session: Session, meeting: Meeting) -> WriteUpNotes | None:
    """Find the notes on a meeting's write-up; None for a live meeting."""
    entered_on = _list_days(list_entry_times(session, meeting, [WRITTEN_UP]))
    if not entered_on:
        return None
    corrected_on = _list_days(list_entry_times(session, meeting, [CORRECTED]))
    version = find_applied_version(session, identify_occasion(meeting))
    if version is None:  # release 0.10.0 stored none
        return WriteUpNotes(entered_on, corrected_on)

    sent = read_version(session, version)
    unit_ids = [*sent.confirmed, *(objection.unit_id for objection in sent.objections)]
    names = map_unit_names(session, unit_ids, get_local_date(meeting.starts_at))
    return WriteUpNotes(
        entered_on,
        corrected_on,
        confirmers=tuple(names[unit_id][0] for unit_id in sent.confirmed),
        excused=sent.outcome.excused,
        is_unconfirmed=bool(sent.outcome.needs) and not sent.confirmed,
        objections=tuple((names[x.unit_id][0], x) for x in sent.objections),
    )


def _list_days(moments: list[datetime]) -> tuple[date, ...]:
    return tuple(sorted(set(map(get_local_date, moments))))


def list_struck_sessions(session: Session, agenda: ReviewSession) -> list[ReviewSession]:
    """List the earlier sessions of an agenda's meeting whose votes a correction has struck."""
    if agenda.meeting_id is None:
        return []
    query = select(ReviewSession).filter_by(meeting_id=agenda.meeting_id)
    query = query.where(col(ReviewSession.dropped_at).is_not(None), ReviewSession.id < agenda.id)
    return [*session.exec(query.order_by(col(ReviewSession.id)))]
