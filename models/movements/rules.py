"""Rules of movements: their report days, and the parsing of typed days and progress."""

import re
from calendar import monthrange
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any

from models.movements.refusals import (
    DayOutsideMovement,
    EndsBeforeStart,
    NotAPercent,
    TooManyReportDays,
)
from models.shared.dates import compute_day_end, get_local_date, parse_next_moment
from models.shared.grammar.month_names import write_months_as_numbers
from models.shared.refusals import DateInPast

COMES_NEAR = timedelta(days=14)
"""How long before its day a report is first asked for."""
STILL_TAKEN = timedelta(days=30)
"""How long reports are accepted after a movement's end, and asked for after their day."""
REPORTS_AT_MOST = 12
QUARTER_ENDS = (3, 6, 9, 12)
WHOLE = 100


@dataclass(frozen=True, slots=True)
class MovementPlan:
    """A movement that is about to be launched; `stamp` tells a person's drafts apart."""

    stamp: str
    name: str
    goal: str
    theme: str
    starts_on: date
    ends_on: date
    register_by: date
    report_on: tuple[date, ...]


def serialize_plan(plan: MovementPlan) -> dict[str, Any]:
    """Serialize a plan for the parameters of a letter."""
    days = (plan.starts_on, plan.ends_on, plan.register_by, *plan.report_on)
    return {
        "words": [plan.stamp, plan.name, plan.goal, plan.theme],
        "days": [day.isoformat() for day in days],
    }


def deserialize_plan(kept: Mapping[str, Any]) -> MovementPlan:
    """Rebuild the plan that `serialize_plan` serialized."""
    first, last, by, *reports = map(date.fromisoformat, kept["days"])
    stamp, name, goal, theme = kept["words"]
    return MovementPlan(
        stamp=stamp,
        name=name,
        goal=goal,
        theme=theme,
        starts_on=first,
        ends_on=last,
        register_by=by,
        report_on=tuple(reports),
    )


def list_quarter_ends(starts_on: date, ends_on: date) -> tuple[date, ...]:
    """Suggest report days: each quarter's end between the two days, and the last day."""
    days = {
        day
        for year in range(starts_on.year, ends_on.year + 1)
        for month in QUARTER_ENDS
        if starts_on < (day := date(year, month, monthrange(year, month)[1])) < ends_on
    }
    return (*sorted(days)[: REPORTS_AT_MOST - 1], ends_on)


def parse_day(text: str, now: datetime, not_before: date) -> date:
    """Parse a typed day; without a year, it is the next such day from `not_before` on.

    Raises what `parse_moment` raises, and EndsBeforeStart.
    """
    day = get_local_date(parse_next_moment(text, now))
    if day >= not_before:
        return day
    try:
        return get_local_date(parse_next_moment(text, compute_day_end(not_before)))
    except DateInPast:
        raise EndsBeforeStart(not_before) from None


def parse_days(text: str, now: datetime, starts_on: date, ends_on: date) -> tuple[date, ...]:
    """Parse typed report days such as “30/06, 30/09”, and return them sorted.

    Raises what `parse_moment` raises, DayOutsideMovement, TooManyReportDays.
    """
    numeric = write_months_as_numbers(text)  # the comma in “Jan 20, 2027” parts nothing
    parts = [part for part in re.split(r"[,;\n]| và | and ", numeric) if part.strip()]
    if not 1 <= len(parts) <= REPORTS_AT_MOST:
        raise TooManyReportDays(REPORTS_AT_MOST)
    days = sorted({_parse_later_day(part, now, starts_on) for part in parts})
    for day in days:
        require_within(day, starts_on, ends_on)
    return tuple(days)


def _parse_later_day(text: str, now: datetime, starts_on: date) -> date:
    try:
        return parse_day(text, now, starts_on)
    except EndsBeforeStart:  # the caller refuses it as DayOutsideMovement
        return get_local_date(parse_next_moment(text, now))


def require_within(day: date, first: date, last: date) -> None:
    """Raise DayOutsideMovement unless `day` lies between `first` and `last`, inclusive."""
    if not first <= day <= last:
        raise DayOutsideMovement(day, first, last)


_PERCENT = re.compile(r"([0-9]{1,3}) ?%?(?:[ ,;:.–-]+(\D.*))?", re.DOTALL)


def parse_percent(text: str) -> tuple[int, str]:
    """Parse “75”, “75 %” or “75% and a remark” into percentage and remark. Raises NotAPercent."""
    match = _PERCENT.fullmatch(text.strip())
    if match is None or int(match[1]) > WHOLE:
        raise NotAPercent(text)
    return int(match[1]), (match[2] or "").strip()


def find_current_report_day(
    report_on: Sequence[date], registered_on: date, today: date
) -> date | None:
    """Return the current report day: the latest one since registration that is near or past."""
    near = [day for day in report_on if registered_on <= day <= today + COMES_NEAR]
    return max(near, default=None)


def find_next_report_day(
    report_on: Sequence[date], registered_on: date, today: date, reported: frozenset[date]
) -> date | None:
    """Return a unit's next report day: the current one if still unreported, else a coming one."""
    wanted = find_current_report_day(report_on, registered_on, today)
    if wanted is not None and wanted not in reported and today <= wanted + STILL_TAKEN:
        return wanted
    return min((day for day in report_on if day >= today and day not in reported), default=None)
