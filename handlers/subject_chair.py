"""Limit a chairing deputy's rights to the buttons that are about her meeting.

The actions check this too. Without it, other screens would offer what the actions then refuse.
"""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from sqlmodel import Session

from handlers.turn import Turn
from models.people.access import ChairedMeeting, leave_chair
from models.scoring.tables import Period, PeriodCode, Sheet
from models.voting.queries.session_heads import belongs_to_meeting
from models.voting.tables import Motion, ReviewSession


def limit_chair_to_subject(turn: Turn, parameters: Mapping[str, object]) -> Turn:
    """Return the turn without the chair's rights if a parameter names another matter."""
    if turn.person is None or not any(seat.chairs for seat in turn.person.seats):
        return turn
    concerns = partial(_concerns_meeting, turn.session, parameters)
    return replace(turn, person=leave_chair(turn.person, unless=concerns))


def _concerns_meeting(
    session: Session, parameters: Mapping[str, object], meeting: ChairedMeeting
) -> bool:
    if meeting_id := parameters.get("meeting_id"):
        return meeting_id == meeting.meeting_id
    if agenda := _find_session(session, parameters):
        return belongs_to_meeting(agenda, meeting)
    if period := _find_period(session, parameters):
        return meeting.reviews(period.year, period.code)

    year = parameters.get("year")
    code = parameters.get("code")
    if isinstance(year, int) and isinstance(code, str) and code in list(PeriodCode):
        return meeting.reviews(year, code)
    return True


def _find_session(session: Session, parameters: Mapping[str, object]) -> ReviewSession | None:
    motion = session.get(Motion, parameters.get("motion_id") or 0)
    session_id = motion.session_id if motion else parameters.get("session_id")
    return session.get(ReviewSession, session_id or 0)


def _find_period(session: Session, parameters: Mapping[str, object]) -> Period | None:
    sheet = session.get(Sheet, parameters.get("sheet_id") or 0)
    period_id = sheet.period_id if sheet else parameters.get("period_id")
    return session.get(Period, period_id or 0)
