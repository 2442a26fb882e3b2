"""Whether a meeting that has begun can still be moved, and what counts after that."""

from datetime import datetime

from sqlalchemy import ColumnElement, column, func, table
from sqlmodel import Session, col, select
from sqlmodel.sql.sqltypes import UTCDateTime

from models.meetings.refusals import (
    MeetingStarted,
    MinutesHoldRemarks,
    MinutesHoldScores,
    MinutesHoldStep,
    MinutesHoldVote,
)
from models.meetings.rules import compute_roll_call_end
from models.meetings.tables import REVIEWED, Meeting, is_meeting_held
from models.scoring.queries.period import find_period
from models.scoring.tables import PeriodCode, ScoreChange, Sheet
from models.shared.audit import Audit
from models.shared.audit_verbs import LAST_CALL_ANNOUNCED, TABLE_EVENTS

START_UNDONE = "start-undone"
"""The audit log's verb for moving a meeting that has begun."""
# Named in SQL, because the package of these tables builds on this one.
_SESSION = table("reviewsession", column("id"), column("year"), column("meeting_id"))
_MOTION = table(
    "motion",
    column("session_id"),
    column("cluster_id"),
    column("kind"),
    column("opened_at"),
    column("closed_at", UTCDateTime()),
)
_SIDE_QUESTIONS = ("quick", "question")
"""These decide no honours or offices. One on points leaves a `ScoreChange`, even if it fails."""


def can_undo_start(session: Session, meeting: Meeting) -> bool:
    """Say whether a meeting has called its roll and goes on, with nothing else in its minutes."""
    if meeting.closed_at or meeting.is_held_on_paper or not is_meeting_held(meeting):
        return False
    return find_obstacle_to_moving(session, meeting) is None


def find_obstacle_to_moving(session: Session, meeting: Meeting) -> MeetingStarted | None:
    """Return the refusal that names what a meeting's minutes hold beside the roll, if anything.

    The minutes count from the roll, so a new roll would lose it, or credit it to other attendees.
    """
    if _has_turned_to_vote(session, meeting):
        return MinutesHoldVote(meeting.starts_at)
    if meeting.kind in REVIEWED and meeting.roll_opened_at is not None:
        hours = (meeting.roll_opened_at, compute_roll_call_end(meeting.starts_at, meeting.ends_at))
        if _has_vote_ended(session, meeting, hours):
            return MinutesHoldVote(meeting.starts_at)
        if _has_table_changed(session, meeting, hours) or _has_proposed(session, meeting, hours):
            return MinutesHoldScores(meeting.starts_at)
    if meeting.discussion or meeting.conclusion:
        return MinutesHoldRemarks(meeting.starts_at)
    return MinutesHoldStep(meeting.starts_at) if meeting.held_steps else None


def _has_turned_to_vote(session: Session, meeting: Meeting) -> bool:
    """Say whether a meeting has opened a vote, or has announced the last five minutes of one."""
    votes = select(_MOTION.c.session_id).where(
        _MOTION.c.session_id == _SESSION.c.id,
        _SESSION.c.meeting_id == meeting.id,
        _MOTION.c.opened_at.is_not(None),
    )
    calls = select(Audit.id).filter_by(thing=f"meeting:{meeting.id}", verb=LAST_CALL_ANNOUNCED)
    return bool(session.exec(select(votes.exists() | calls.exists())).one())


def _has_vote_ended(session: Session, meeting: Meeting, hours: tuple[datetime, datetime]) -> bool:
    """Say whether a remote vote that may decide the meeting's year has ended in these hours."""
    votes = select(_MOTION.c.session_id).where(
        _MOTION.c.session_id == _SESSION.c.id,
        _SESSION.c.year == meeting.year,
        _MOTION.c.cluster_id == meeting.cluster_id,
        _MOTION.c.kind.not_in(_SIDE_QUESTIONS),
        _MOTION.c.closed_at.between(*hours),
    )
    return session.exec(votes).first() is not None


def _has_table_changed(
    session: Session, meeting: Meeting, hours: tuple[datetime, datetime]
) -> bool:
    """Say whether the open score table that a meeting reviews was changed or locked then."""
    period = find_period(session, meeting.cluster_id, meeting.year, REVIEWED[meeting.kind])
    if period is None or not period.stage.is_open:
        return False
    if period.locked_at and hours[0] <= period.locked_at <= hours[1]:
        return True

    sheet_ids = session.exec(select(Sheet.id).filter_by(period_id=period.id))
    things = [f"period:{period.id}", *(f"sheet:{sheet_id}" for sheet_id in sheet_ids)]
    events = select(Audit.id).where(
        col(Audit.thing).in_(things),
        col(Audit.verb).in_(TABLE_EVENTS),
        col(Audit.at).between(*hours),
    )
    changes = select(ScoreChange.id).where(
        ScoreChange.period_id == period.id, col(ScoreChange.at).between(*hours)
    )
    return bool(session.exec(select(events.exists() | changes.exists())).one())


def _has_proposed(session: Session, meeting: Meeting, hours: tuple[datetime, datetime]) -> bool:
    """Say whether honours of the year that a meeting closes were proposed in these hours."""
    if REVIEWED[meeting.kind] is not PeriodCode.YEAR_END:
        return False
    thing = f"honours:{meeting.cluster_id}:{meeting.year}"
    entries = select(Audit.id).filter_by(thing=thing, verb="proposed")
    return session.exec(entries.where(col(Audit.at).between(*hours))).first() is not None


def is_of_present_sitting(meeting_id: int) -> ColumnElement[bool]:
    """Return the condition for a meeting's audit entries since its start was last undone."""
    is_of_meeting = col(Audit.thing) == f"meeting:{meeting_id}"
    undone = select(func.max(Audit.id)).where(is_of_meeting, Audit.verb == START_UNDONE)
    last_id = func.coalesce(undone.correlate(None).scalar_subquery(), 0)
    return is_of_meeting & (col(Audit.id) > last_id)
