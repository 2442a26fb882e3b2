"""Which meeting a write-up is about."""

from datetime import datetime, timedelta
from typing import NamedTuple

from sqlmodel import Session, col, select

from models.meetings.queries.meeting import load_meeting
from models.meetings.queries.meeting_year import choose_meeting_year
from models.meetings.refusals import MeetingCancelled
from models.meetings.tables import REVIEWED, Meeting, MeetingKind
from models.people.access import Actor, Right, holds_right, require_right
from models.shared.refusals import UnknownButton
from models.year.queries.calendar import load_year_calendar
from models.year.queries.calendar_state import MEETING_OF
from models.year.queries.conferences import CONFERENCE_OF
from models.year.rules.steps import DateSource


class Occasion(NamedTuple):
    """A meeting that is to be written up. It need not have been called."""

    cluster_id: int
    kind: MeetingKind
    year: int
    meeting_id: int
    """0 stands for the year's meeting of this kind, or for a new thematic one."""

    @property
    def signs_agreement(self) -> bool:
        """Whether such a meeting signs an agreement."""
        return self.kind in (MeetingKind.SIGNING, MeetingKind.YEAR_END)

    @property
    def agreement_year(self) -> int:
        """The year of the agreement that it would sign."""
        return self.year + (self.kind is MeetingKind.YEAR_END)


def identify_occasion(meeting: Meeting) -> Occasion:
    """Return the occasion of a stored meeting."""
    return Occasion(meeting.cluster_id, meeting.kind, meeting.year, meeting.id)


def _get_rights_year(occasion: Occasion) -> int | None:
    """Return the year for the check of rights; only a review is still an outgoing head's."""
    return occasion.year if occasion.kind in REVIEWED else None


def may_write_up(me: Actor, occasion: Occasion) -> bool:
    """Say whether the actor may write a meeting up, or correct its write-up."""
    return holds_right(me, occasion.cluster_id, Right.MANAGE, _get_rights_year(occasion))


def find_meeting_to_write_up(session: Session, me: Actor, occasion: Occasion) -> Meeting | None:
    """Find an occasion's meeting for the head; None if none was ever prepared.

    Raises NotForYou, NotYourCluster, UnknownButton, MeetingCancelled.
    """
    require_right(me, occasion.cluster_id, Right.MANAGE, _get_rights_year(occasion))
    if not occasion.meeting_id:
        return find_occasion_meeting(session, occasion)

    meeting = load_meeting(session, me, occasion.meeting_id, Right.MANAGE)
    if identify_occasion(meeting) != occasion:
        raise UnknownButton
    if meeting.cancelled_at is not None:
        raise MeetingCancelled
    return meeting


def find_occasion_meeting(session: Session, occasion: Occasion) -> Meeting | None:
    """Find an occasion's meeting, without checking any right."""
    cluster_id, kind, year, meeting_id = occasion
    if meeting_id:
        meeting = session.get(Meeting, meeting_id)
        return meeting if meeting and identify_occasion(meeting) == occasion else None
    if kind is MeetingKind.THEMATIC:
        return None

    query = select(Meeting).filter_by(cluster_id=cluster_id, kind=kind, year=year)
    query = query.where(col(Meeting.cancelled_at).is_(None))
    order = (col(Meeting.called_at).desc().nulls_last(), col(Meeting.id).desc())
    return session.exec(query.order_by(*order)).first()


def find_unclosed_meeting(
    session: Session, cluster_id: int, now: datetime, within: timedelta
) -> Meeting | None:
    """Find the latest called meeting whose time has lately come, and that is not closed."""
    query = select(Meeting).filter_by(cluster_id=cluster_id, cancelled_at=None, closed_at=None)
    query = query.where(col(Meeting.called_at).is_not(None))
    query = query.where(col(Meeting.starts_at).between(now - within, now))
    return session.exec(query.order_by(col(Meeting.starts_at).desc())).first()


def find_planned_start(session: Session, occasion: Occasion, now: datetime) -> datetime | None:
    """Find the day that the cluster's own calendar has for a meeting that was never prepared."""
    step = next((step for step, kind in CONFERENCE_OF.items() if kind is occasion.kind), None)
    if step is None:
        return None
    calendar = load_year_calendar(session, occasion.cluster_id, occasion.year, now)
    conference = calendar.get_conference(step)
    is_chosen = conference.source is DateSource.CALENDAR and not conference.is_suggested
    return conference.starts_at if is_chosen and not conference.is_void else None


def find_passed_conference(
    session: Session, cluster_id: int, now: datetime, within: timedelta
) -> Occasion | None:
    """Find the conference whose day in the calendar has lately come, and that is not done."""
    for step, kind in reversed([*MEETING_OF.items()]):
        year = choose_meeting_year(session, cluster_id, kind, now)
        state = load_year_calendar(session, cluster_id, year, now).get_state(step)
        if not state.done and now - within <= state.starts_at <= now:
            return Occasion(cluster_id, kind, year, 0)
    return None
