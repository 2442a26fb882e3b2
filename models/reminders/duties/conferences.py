"""Remind of the conferences in the calendar to which no invitation has gone through the bot.

The invitations may have gone on paper. These duties ask for no answer, so they are on no list.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from sqlmodel import Session

from models.people.rules.year_head import find_year_head
from models.reminders.rules.duty_times import Schedules
from models.reminders.rules.schedule import USUAL
from models.shared.dates import get_local_date
from models.shared.duties import Duty, DutyKind
from models.year.queries.calendar import build_calendar
from models.year.queries.calendar_rows import YearRecords, load_records
from models.year.queries.calendar_state import StepState, YearCalendar
from models.year.queries.coming_meetings import list_meetings_to_call, list_running_years
from models.year.queries.conferences import CONFERENCE_OF
from models.year.queries.current_review import list_nearby_years
from models.year.rules.steps import YearStep, compute_usual_moment

LOOKED_AHEAD = timedelta(days=40)
"""Long enough for a cluster's weekly check to come before the first reminder, even around Tết."""
_CONFERENCES = (YearStep.MID_REVIEW, YearStep.YEAR_REVIEW)


def list_uncalled_conferences(
    session: Session,
    cluster_ids: Sequence[int],
    now: datetime,
    schedules: Mapping[int, Schedules] | None = None,
) -> list[Duty]:
    """List each unit's duty to attend the near conferences that nobody has called.

    A conference is near sooner in a cluster whose `schedules` remind of it sooner.
    """
    schedules = schedules or {}
    today = get_local_date(now)
    records = load_records(session, cluster_ids, list_nearby_years(today), today)
    return [
        duty
        for cluster_id, cluster in records.split_by_cluster().items()
        for year in list_running_years(cluster, today)
        if _has_near_date(cluster, year, now, _choose_horizon(schedules.get(cluster_id, {})))
        for duty in _list_for_year(cluster, year, now)
    ]


def list_coming_conferences(session: Session, cluster_id: int, now: datetime) -> list[Duty]:
    """List the same duties for one cluster, however far ahead the conferences are."""
    today = get_local_date(now)
    records = load_records(session, [cluster_id], list_nearby_years(today), today)
    years = list_running_years(records, today)
    return [duty for year in years for duty in _list_for_year(records, year, now)]


def _choose_horizon(schedules: Schedules) -> timedelta:
    usual = USUAL[DutyKind.MEETING]
    earliest = max((*usual.days, *schedules.get(DutyKind.MEETING, usual).days))
    return LOOKED_AHEAD + timedelta(days=earliest - max(usual.days))


def _has_near_date(records: YearRecords, year: int, now: datetime, horizon: timedelta) -> bool:
    """Tell from the rows alone whether the year's calendar is worth building."""
    year_kind = records.clusters[0].year_kind
    dates = {step.value: compute_usual_moment(step, year, year_kind) for step in _CONFERENCES}
    dates |= {x.code: x.at for x in records.dates if x.year == year and x.code in CONFERENCE_OF}
    return any(now < at <= now + horizon for at in dates.values())


def _list_for_year(records: YearRecords, year: int, now: datetime) -> Iterator[Duty]:
    calendar = build_calendar(records, records.clusters[0].cluster_id, year, now)
    hosts = set(calendar.heads)
    if term := find_year_head(records.heads, year, calendar.year_kind):
        hosts.add(term.unit_id)  # she finishes her year's review after her term

    for state in list_meetings_to_call(calendar, now):
        code = state.step.value
        set_at = next((x.set_at for x in records.dates if (x.year, x.code) == (year, code)), None)
        for unit_id in calendar.units:
            duty = make_conference_duty(calendar, state, unit_id, is_hosting=unit_id in hosts)
            yield duty if state.is_suggested else replace(duty, since=set_at)


def make_conference_subject(year: int, step: YearStep) -> str:
    """Return the `Duty.thing` of a conference that nobody has called."""
    return f"conference:{year}:{step.value}"


def read_conference_subject(thing: str) -> tuple[int, YearStep] | None:
    """Return the year and step that `make_conference_subject` was given; None for other things."""
    kind, *rest = thing.split(":")
    return (int(rest[0]), YearStep(rest[1])) if kind == "conference" else None


def make_conference_duty(
    calendar: YearCalendar, state: StepState, unit_id: int, *, is_hosting: bool
) -> Duty:
    """Build a unit's duty to attend a conference that nobody has called."""
    year = calendar.year
    code = state.step.value
    return Duty(
        kind=DutyKind.MEETING,
        thing=make_conference_subject(year, state.step),
        ref=f"{year}:{code}",
        cluster_id=calendar.cluster_id,
        unit_id=unit_id,
        due_at=state.starts_at,
        until=state.starts_at,
        about={"year": year, "conference": code, "at": state.at},
        is_suggested=state.is_suggested,
        is_hosting=is_hosting,
    )
