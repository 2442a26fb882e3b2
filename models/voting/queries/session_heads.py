"""Who runs a session of votes: the head, an outgoing head, or the deputy in the chair."""

from datetime import date
from functools import partial

from sqlmodel import Session, col, select

from models.people.access import ChairedMeeting
from models.people.queries.members import list_office_people
from models.people.queries.year_kind import load_year_kind
from models.people.rules.year_head import find_year_head
from models.people.tables import Office, OfficeTerm
from models.shared.dates import get_local_date
from models.voting.tables import ReviewSession

QUICK_STAMP = "quick"
"""Marks the draft key of a session that collects a year's quick votes outside meetings."""


def _list_begun_terms(session: Session, cluster_id: int, day: date) -> list[OfficeTerm]:
    heads = select(OfficeTerm).filter_by(cluster_id=cluster_id, office=Office.HEAD)
    return list(
        session.exec(heads.where(OfficeTerm.from_on <= day).order_by(col(OfficeTerm.from_on)))
    )


def find_session_rights_year(session: Session, agenda: ReviewSession) -> int | None:
    """Return the year whose outgoing head may run a session; None for a successor's quick votes."""
    if QUICK_STAMP not in agenda.draft:
        return agenda.year

    terms = _list_begun_terms(session, agenda.cluster_id, get_local_date(agenda.made_at))
    year_head = find_year_head(terms, agenda.year, load_year_kind(session, agenda.cluster_id))
    return agenda.year if terms and terms[-1] is year_head else None


def belongs_to_meeting(agenda: ReviewSession, meeting: ChairedMeeting) -> bool:
    """Say whether a session is that of a meeting which the deputy chairs.

    The remote votes on its review count too, since the hall waits for them.
    """
    if agenda.meeting_id is not None:
        return agenda.meeting_id == meeting.meeting_id
    is_review = bool(meeting.period_code) and QUICK_STAMP not in agenda.draft
    return is_review and agenda.year == meeting.year


def list_session_heads(session: Session, session_id: int, today: date) -> list[int]:
    """List the ids of the reachable people who run a session."""
    agenda = session.get_one(ReviewSession, session_id)
    return list_office_people(
        session,
        agenda.cluster_id,
        today,
        year=find_session_rights_year(session, agenda),
        concerns=partial(belongs_to_meeting, agenda),
    )


def is_of_earlier_term(session: Session, session_id: int, today: date) -> bool:
    """Say whether a head's term has begun since a session was made; its minutes have one signer."""
    agenda = session.get_one(ReviewSession, session_id)
    terms = _list_begun_terms(session, agenda.cluster_id, today)
    return any(term.from_on > get_local_date(agenda.made_at) for term in terms)
