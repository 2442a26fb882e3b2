"""The head cancels a conference that has only a date, or puts it off without a new one."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any

from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.year import calling_off_view as view
from handlers.year.calendar import load_visible_calendar, show_calendar_step
from models.meetings.actions import planned_conference as act
from models.people import access
from models.people.access import Right
from models.year.queries.calendar_state import StepState, YearCalendar
from models.year.queries.open_conferences import YearConference
from models.year.rules.steps import YearStep


@on.show("calendar.cancel")
def confirm_calling_off(turn: Turn, cluster_id: int, year: int, step: YearStep) -> Screen:
    """Ask before a conference loses its date."""
    access.require_right(turn.me, cluster_id, Right.MANAGE, year)
    calendar = load_visible_calendar(turn, cluster_id, year)
    if calendar.get_conference(step).is_called_off:
        return show_calendar_step(turn, cluster_id, year, step)
    state = act.require_planned_conference(calendar, step)
    return view.confirm_calling_off(calendar, state, turn.t)


@on.act("calendar.cancelled")
def call_off_conference(
    turn: Turn, cluster_id: int, year: int, step: YearStep, shown_at: datetime
) -> Screen:
    """Call off the conference whose date was on screen."""
    calendar = load_visible_calendar(turn, cluster_id, year)
    conference = YearConference(calendar.year, step)
    act.call_off_conference(turn.session, turn.me, cluster_id, conference, shown_at, turn.now)
    notice = turn.t("✅ The meeting's date is cancelled. The units will be notified.")
    return show_calendar_step(turn, cluster_id, year, step).with_notice(notice)


@on.letter("conference-cancelled")
def write_cancellation_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Say that a conference is called off, unless it has got a new date since."""
    calendar = load_visible_calendar(turn, params["cluster"], params["year"])
    state = find_cancelled_conference(calendar, params)
    return view.render_cancellation_letter(calendar, state, turn.t) if state else None


def find_cancelled_conference(
    calendar: YearCalendar, params: Mapping[str, Any]
) -> StepState | None:
    """Return the conference that a letter or post calls off, with the day that it had.

    None if it has got a new date since.
    """
    state = calendar.get_conference(YearStep(params["step"]))
    if state.is_called_off:
        return state
    if params.get("was") and not calendar.is_dated(state):  # its date has left the calendar
        return replace(state, at=datetime.fromisoformat(params["was"]))
    return None
