"""The head calls off a conference that has a date in the calendar, and no invitation."""

from datetime import datetime

from sqlmodel import Session

from models.meetings.rules import is_soon
from models.people import access
from models.people.access import Actor, Right
from models.people.outbox import recheck_reminders
from models.shared.dates import get_local_date
from models.shared.tables import insert_new
from models.year.actions.calendar import invalidate_year_screens, lock_year, log_year_change
from models.year.actions.conference_news import announce_cancellation
from models.year.queries.calendar import load_year_calendar
from models.year.queries.calendar_state import LinkKind, StepState, YearCalendar
from models.year.queries.open_conferences import YearConference
from models.year.refusals import NoConferenceToCancel, StepHasMeeting, StepMovedMeanwhile
from models.year.rules.steps import YearStep
from models.year.tables import CalendarStep


def require_planned_conference(calendar: YearCalendar, step: YearStep) -> StepState:
    """Return a conference that can be called off. Raises StepHasMeeting, NoConferenceToCancel."""
    state = calendar.get_conference(step)
    if state.link and state.link.kind is LinkKind.MEETING and not state.done:
        raise StepHasMeeting(state.at)
    if not calendar.can_call_off(step):
        raise NoConferenceToCancel
    return state


def call_off_conference(
    session: Session,
    me: Actor,
    cluster_id: int,
    conference: YearConference,
    shown_at: datetime,
    now: datetime,
) -> None:
    """Leave a review's conference or the launch without a day, until it is given a new one.

    Who: that year's head. When: it is not held, and still has the day of `shown_at`. Does: ends its
    reminders and tells everybody; what is counted from it waits, but announced deadlines and sheets
    stay. A second time changes nothing.
    Refuses: NotForYou, NotYourCluster, StepHasMeeting, NoConferenceToCancel, StepMovedMeanwhile.
    """
    year, step = conference
    access.require_right(me, cluster_id, Right.MANAGE, year)
    lock_year(session, cluster_id, year)
    calendar = load_year_calendar(session, cluster_id, year, now)
    if calendar.get_conference(step).is_called_off:
        return
    state = require_planned_conference(calendar, step)
    if get_local_date(state.at) != get_local_date(shown_at):
        raise StepMovedMeanwhile

    # An expected date may have no row yet.
    key = {"cluster_id": cluster_id, "year": year, "code": step.value}
    insert_new(session, CalendarStep, **key, at=state.at, set_at=now, source=state.source)
    session.get_one(CalendarStep, key).cancelled_at = now
    old = state.at.isoformat()
    log_year_change(session, me, (cluster_id, year), "undated-step", now, part=step.value, old=old)

    is_urgent = is_soon([state.starts_at], now)
    announce_cancellation(session, me, calendar, step, now, is_urgent=is_urgent)
    invalidate_year_screens(session, me, cluster_id)
    recheck_reminders(session, cluster_id, now)
