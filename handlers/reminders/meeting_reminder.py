"""Write the reminder of a meeting that the head has ordered for all units."""

from collections.abc import Mapping
from typing import Any

from markupsafe import Markup, escape

from handlers.reminders.reminders_view import render_meeting_reminder
from handlers.toolkit import on
from handlers.toolkit.formatting import office_name
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.year.calendar_words import name_calendar_step
from models.people import access
from models.people.tables import Office
from models.reminders.duties.conferences import read_conference_subject
from models.reminders.meeting_reminders import list_meeting_duties


def name_meeting(turn: Turn, cluster_id: int, meeting: str) -> Markup:
    """Name the meeting with this `Duty.thing`; empty for a called one that is not ahead."""
    t = turn.t
    if conference := read_conference_subject(meeting):
        year, step = conference
        return t("%(conference)s %(year)s", conference=name_calendar_step(step, t), year=year)
    duties = list_meeting_duties(turn.session, cluster_id, meeting, turn.now)
    return escape(duties[0].about["title"]) if duties else Markup()


@on.letter("meeting-reminder", daytime=True, calls=True)
def write_meeting_reminder(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Remind of a meeting, unless it has begun or was called off."""
    seat = access.get_seat(turn.me, params["cluster"])
    own_units = access.list_own_unit_ids(turn.me, seat.cluster_id)
    duties = list_meeting_duties(turn.session, seat.cluster_id, params["of_meeting"], turn.now)
    duty = next((duty for duty in duties if duty.unit_id in own_units), None)
    if duty is None:
        return None
    sender = office_name(Office(params["by"]), seat.cluster_kind, turn.t)
    return render_meeting_reminder(duty, sender, turn.now, turn.t)
