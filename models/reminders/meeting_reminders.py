"""Find the units of a meeting of which the head has asked to remind everybody.

A meeting is named by its `Duty.thing`. That of a conference stays valid once it has been called.
"""

from datetime import datetime

from sqlmodel import Session

from models.reminders.duties.conferences import make_conference_duty, read_conference_subject
from models.reminders.duties.meetings import list_invited_units
from models.reminders.rules.plan import ReminderSnapshot
from models.shared.duties import Duty
from models.year.queries.calendar import load_year_calendar


def list_meeting_duties(
    session: Session, cluster_id: int, meeting: str, now: datetime
) -> list[Duty]:
    """List each unit's duty to attend a meeting; none if it has begun or was called off."""
    conference = read_conference_subject(meeting)
    if conference is None:
        invited = list_invited_units(session, cluster_id, now)
        return [duty for duty in invited if duty.thing == meeting]

    year, step = conference
    calendar = load_year_calendar(session, cluster_id, year, now)
    state = calendar.get_conference(step)
    if state.link:
        invited = list_invited_units(session, cluster_id, now)
        return [duty for duty in invited if duty.ref == str(state.link.ref)]
    if not calendar.is_ahead(step, now):
        return []
    return [
        make_conference_duty(calendar, state, unit_id, is_hosting=unit_id in calendar.heads)
        for unit_id in calendar.units
    ]


def find_next_called_meeting(session: Session, cluster_id: int, now: datetime) -> Duty | None:
    """Return one unit's duty to attend the nearest meeting that has been called."""
    invited = list_invited_units(session, cluster_id, now)
    return min(invited, key=lambda duty: duty.due_at, default=None)


def find_people_reminded_at(book: ReminderSnapshot, meeting: Duty, at: datetime) -> set[int]:
    """Return the ids of the people whom their schedule reminds of that meeting at that moment."""
    duties = (duty for duty in book.duties if duty.thing == meeting.thing)
    return {
        person.person_id
        for duty in duties
        for zone in book.zones
        for slot in book.list_steps(duty, zone)
        for person, is_own in book.iterate_addressed(duty, slot)
        if is_own and person.zone == zone and slot.at == at
    }
