"""Copying all of last year's dates, as scripts do. The program inherits only the typed ones."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta

from models.shared.dates import (
    days_between,
    end_of_day,
    is_working,
    local_date,
    to_local_time,
    working_day_by,
)
from models.year.queries.calendar_state import YearCalendar
from models.year.rules.expected_dates import add_a_year
from models.year.rules.steps import (
    LATER,
    Plan,
    YearStep,
    find_disorder,
    find_unordered,
    first_and_last_day,
    is_usual,
    place_dossier,
    usual_plan,
)


@dataclass(frozen=True, slots=True)
class Copied:
    """A date copied from last year; `instead_of` is the day off that it was moved from."""

    step: YearStep
    at: datetime
    instead_of: date | None = None


_ROOM = timedelta(days=7)
"""The gap between a step left at its default date and the moved step that overtook it."""


def fit_unused_steps(plan: Plan, year: int) -> dict[YearStep, datetime]:
    """Put the steps that kept their usual dates back in order with those that were moved.

    A cluster that met on 20 November never moved its preparatory meeting from 10 December. Copied
    as it stands, such a year would lose the dates that were really used.
    """
    used = {step: at for step, at in plan.items() if not is_usual(step, year, at)}
    fitted = dict(plan)
    for step in (step for step in YearStep if step in plan and step not in used):
        earlier = [at for other, at in fitted.items() if step in LATER[other]]
        if earlier and max(earlier) > fitted[step]:
            fitted[step] = end_of_day(local_date(max(earlier) + _ROOM))
        later = [at for other, at in used.items() if other in LATER[step]]
        if later and step is not YearStep.DOSSIER:  # the dossier may follow the conference
            fitted[step] = min(fitted[step], *later)
    return fitted


def shift_dates_to_year(
    last: Plan, year: int, present: Plan | None = None, unordered: Collection[YearStep] = ()
) -> tuple[Copied, ...]:
    """Return last year's non-default dates as dates of `year`.

    Each keeps its day of the month (29/02 becomes 28/02), moved back to a working day. A step that
    this would put out of order keeps its day off; if it is still out of order, it is not copied and
    keeps its date in `present` (by default the usual one). The order of `unordered` steps is
    ignored.
    """
    copies = {copy.step: copy for copy in _copies(last, year)}
    while pair := find_disorder(_with(copies, present or usual_plan(year)), copies, unordered):
        step = next(step for step in reversed(pair) if step in copies)
        before = copies.pop(step)
        if before.instead_of is not None:
            back = days_between(before.at, end_of_day(before.instead_of))
            copies[step] = Copied(step, before.at + timedelta(days=back))
    for step in (step for step in _DEADLINES if step in copies):
        plan = _with(copies, present or usual_plan(year))
        earlier = _keep_before_meetings(step, plan, last)
        if not find_disorder(plan | {step: earlier}, {step}, unordered):
            copies[step] = replace(copies[step], at=earlier)
    return tuple(copies[step] for step in YearStep if step in copies)


_MEETINGS = frozenset({YearStep.MID_REVIEW, YearStep.PREPARATORY, YearStep.YEAR_REVIEW})
_DEADLINES = (
    YearStep.MID_REPORT,
    YearStep.GUIDANCE,
    YearStep.YEAR_REPORT,
    YearStep.APPRAISAL,
    YearStep.CROSS,
)


def _keep_before_meetings(step: YearStep, plan: Plan, last: Plan) -> datetime:
    """Return a deadline, a working day earlier if it no longer precedes its meeting."""
    at = plan[step]
    day = local_date(plan[step])
    meetings = (meeting for meeting in LATER[step] & _MEETINGS if meeting in last)
    if any(last[step] < last[meeting] and at >= plan[meeting] for meeting in meetings):
        return at - (day - working_day_by(day - timedelta(days=1)))
    return at


def _with(copies: Mapping[YearStep, Copied], present: Plan) -> dict[YearStep, datetime]:
    return {**present, **{step: copy.at for step, copy in copies.items()}}


def _copies(last: Plan, year: int) -> Iterator[Copied]:
    for step, moment in last.items():
        if is_usual(step, year - 1, moment):
            continue
        day = add_a_year(local_date(moment))
        open_day = working_day_by(day)
        at = datetime.combine(open_day, to_local_time(moment).timetz()).astimezone(moment.tzinfo)
        yield Copied(step, at, None if is_working(day) else day)


def copy_dates(last: YearCalendar, calendar: YearCalendar) -> tuple[Copied, ...]:
    """Return last year's own dates as this year's, for the steps that nothing has fixed yet."""
    plan = last.plan
    dossier = last.state(YearStep.DOSSIER)
    if dossier.at == dossier.usual_at or is_usual(dossier.step, last.year, dossier.at):
        del plan[dossier.step]  # nobody chose it, so it follows this year's review
    plan = fit_unused_steps(plan, last.year)
    unordered = find_unordered(plan) if dossier.step in plan else {dossier.step}
    free = {step: at for step, at in plan.items() if calendar.state(step).link is None}
    copies = shift_dates_to_year(free, calendar.year, calendar.plan, unordered)
    return tuple(copied_date for copied_date in copies if _is_in_year(copied_date, calendar))


def _is_in_year(copy: Copied, calendar: YearCalendar) -> bool:
    first, last = first_and_last_day(calendar.year, copy.step)
    return first <= local_date(copy.at) <= last


def shift_plan(last: YearCalendar, calendar: YearCalendar) -> dict[YearStep, datetime]:
    """Return a date for every step: last year's, else the one that it has."""
    copies = {copied_date.step: copied_date.at for copied_date in copy_dates(last, calendar)}
    plan = calendar.plan | copies
    has_preparatory = last.has_preparatory or calendar.has_preparatory
    if YearStep.DOSSIER not in copies or not (has_preparatory or find_unordered(plan)):
        plan[YearStep.DOSSIER] = place_dossier(plan, calendar.year, has_preparatory=has_preparatory)
    return plan
