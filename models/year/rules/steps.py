"""The steps of a cluster's year, with their usual dates; all of them can be moved.

Source: the dates found in clusters' own news (2012-2026) and provinces' instructions.
"""

from calendar import monthrange
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum

from markupsafe import Markup

from models.shared.dates import (
    ZONE,
    days_between,
    end_of_day,
    end_of_working_day,
    is_working,
    local_date,
    parse_moment,
    to_local_time,
    working_day_by,
    working_day_from,
)
from models.shared.language import Language
from models.shared.refusals import Refusal


class Who(StrEnum):
    """Who is responsible for a step."""

    HEAD = "head"
    UNITS = "units"


class DateSource(StrEnum):
    """Where a step's date comes from. Only one chosen for this year binds; others are expected."""

    CALENDAR = "calendar"
    LAST_YEAR = "last_year"
    USUAL = "usual"


class YearStep(StrEnum):
    """Codes of the steps, in the order of the year."""

    PLAN = "plan"
    SIGNING = "signing"
    REGISTRATION = "registration"
    MID_REPORT = "mid_report"
    MID_REVIEW = "mid_review"
    GUIDANCE = "guidance"
    YEAR_REPORT = "year_report"
    APPRAISAL = "appraisal"
    CROSS = "cross"
    PREPARATORY = "preparatory"
    DOSSIER = "dossier"
    YEAR_REVIEW = "year_review"
    HANDOVER = "handover"

    def said(self, t: Language) -> Markup:
        """Return the step's translated name."""
        return {
            YearStep.PLAN: t("Annual plan, regulations and criteria"),
            YearStep.SIGNING: t("Agreement signing and launch"),
            YearStep.REGISTRATION: t("Registration of targets and titles"),
            YearStep.MID_REPORT: t("Mid-year self-scoring"),
            YearStep.MID_REVIEW: t("Mid-year conference"),
            YearStep.GUIDANCE: t("Guidance for the year-end review"),
            YearStep.YEAR_REPORT: t("Year-end self-scoring"),
            YearStep.APPRAISAL: t("Appraisal of the sheets"),
            YearStep.CROSS: t("Cross-scoring of the sheets"),
            YearStep.PREPARATORY: t("Preparatory meeting"),
            YearStep.DOSSIER: t("Dossier to the standing body"),
            YearStep.YEAR_REVIEW: t("Year-end conference"),
            YearStep.HANDOVER: t("Handover to the next head"),
        }[self]


@dataclass(frozen=True, slots=True)
class UsualDate:
    """A step's default date (month and day, `years` after the emulation year) and its owner.

    If `asked`, the calendar itself sends reminders until the step is done. The other steps have
    their own duty elsewhere: a sheet, an appraisal or an invitation to a meeting.
    """

    month: int
    day: int
    who: Who
    years: int = 0
    asked: bool = False

    def on(self, year: int) -> date:
        """Return the step's default day for that emulation year."""
        return date(year + self.years, self.month, self.day)


USUAL: Mapping[YearStep, UsualDate] = {
    YearStep.PLAN: UsualDate(2, 28, Who.HEAD, asked=True),
    YearStep.SIGNING: UsualDate(3, 15, Who.HEAD, asked=True),
    YearStep.REGISTRATION: UsualDate(3, 31, Who.UNITS, asked=True),
    YearStep.MID_REPORT: UsualDate(6, 15, Who.UNITS),
    YearStep.MID_REVIEW: UsualDate(7, 10, Who.HEAD),
    YearStep.GUIDANCE: UsualDate(10, 20, Who.HEAD, asked=True),
    YearStep.YEAR_REPORT: UsualDate(11, 15, Who.UNITS),
    YearStep.APPRAISAL: UsualDate(11, 25, Who.HEAD),
    YearStep.CROSS: UsualDate(11, 25, Who.UNITS),
    YearStep.PREPARATORY: UsualDate(12, 10, Who.HEAD),
    YearStep.DOSSIER: UsualDate(12, 20, Who.HEAD, asked=True),
    YearStep.YEAR_REVIEW: UsualDate(1, 15, Who.HEAD, years=1),
    YearStep.HANDOVER: UsualDate(1, 31, Who.HEAD, years=1, asked=True),
}


def usual_moment(step: YearStep, year: int) -> datetime:
    """Return the step's default deadline: the end of its usual day."""
    return end_of_day(USUAL[step].on(year))


def usual_working_moment(step: YearStep, year: int) -> datetime:
    """Return the end of the step's usual day, or of the last working day before it."""
    return end_of_day(working_day_by(USUAL[step].on(year)))


def compute_meeting_start(at: datetime) -> datetime:
    """Return when a meeting on a step's date begins: at the usual hour, unless one was given."""
    day = local_date(at)
    return at_hour(day) if at == end_of_day(day) else at


def is_usual(step: YearStep, year: int, at: datetime) -> bool:
    """Return whether `at` is the step's default deadline, or that moved to a working day."""
    return at in (usual_moment(step, year), usual_working_moment(step, year))


NEWCOMERS_HAVE = timedelta(days=14)
"""The least time that a unit gets for a step after it joins the cluster."""


def due_for(at: datetime, joined_on: date) -> datetime:
    """Return a step's deadline for a unit that joined on that day; a newcomer's may be later."""
    return max(at, end_of_day(joined_on + NEWCOMERS_HAVE))


DAYS_TO_APPRAISE = 8
"""Working days for the appraisal after self-scoring closes, if the calendar has no later day."""


def appraisal_due(
    closed_at: datetime, chosen: datetime | None, year: int | None = None
) -> datetime:
    """Return the deadline for appraising sheets after self-scoring was closed at `closed_at`.

    It is the date that the head has `chosen`, else the usual one if `year` is given (its calendar
    is in force). Without such a date after `closed_at`, it is `DAYS_TO_APPRAISE` working days
    later.
    """
    usual = usual_moment(YearStep.APPRAISAL, year) if year is not None else None
    planned = chosen or usual
    if planned is not None and planned > closed_at:
        return planned
    return end_of_working_day(closed_at, DAYS_TO_APPRAISE)


# -- what follows what -------------------------------------------------------------------------

Plan = Mapping[YearStep, datetime]
"""A moment for each step of a year."""

FOLLOWERS: Mapping[YearStep, tuple[YearStep, ...]] = {
    YearStep.PLAN: (YearStep.SIGNING,),
    YearStep.SIGNING: (YearStep.REGISTRATION,),
    YearStep.MID_REPORT: (YearStep.MID_REVIEW,),
    YearStep.YEAR_REPORT: (YearStep.APPRAISAL, YearStep.CROSS),
    YearStep.APPRAISAL: (YearStep.PREPARATORY,),
    YearStep.CROSS: (YearStep.PREPARATORY,),
    YearStep.PREPARATORY: (YearStep.DOSSIER,),
    YearStep.DOSSIER: (YearStep.YEAR_REVIEW,),
    YearStep.YEAR_REVIEW: (YearStep.HANDOVER,),
}
"""For each step, the steps that need time after it and so move along with it."""

_IN_ORDER = (
    *((before, after) for before, others in FOLLOWERS.items() for after in others),
    (YearStep.PLAN, YearStep.MID_REPORT),
    (YearStep.REGISTRATION, YearStep.YEAR_REPORT),
    (YearStep.MID_REVIEW, YearStep.YEAR_REPORT),
    (YearStep.GUIDANCE, YearStep.YEAR_REPORT),
)
LATEST_MONTH = 3
"""Reviews of the year before are held until March (seen: 12 November to 15 March)."""
LAST_MONTH = 6
"""The last month, in the following year, in which a year's handover may lie."""


def _later_steps() -> dict[YearStep, frozenset[YearStep]]:
    later_steps: dict[YearStep, frozenset[YearStep]] = {}
    for step in reversed(YearStep):
        nearest = [after for before, after in _IN_ORDER if before is step]
        later_steps[step] = frozenset(nearest).union(*(later_steps[after] for after in nearest))
    return later_steps


LATER: Mapping[YearStep, frozenset[YearStep]] = _later_steps()
"""Step -> all steps that must not come before it; the same day is in order."""


@dataclass(frozen=True, slots=True)
class StepMove:
    """The move of one step from an old date to a new one."""

    step: YearStep
    old: datetime
    new: datetime


class MoveMode(StrEnum):
    """How a step is moved: together with followers that would be short of time, or alone."""

    ALONG = "along"
    ALONE = "alone"


def first_and_last_day(year: int, step: YearStep = YearStep.HANDOVER) -> tuple[date, date]:
    """Return the first and last day on which that step of the emulation year may lie.

    Only the handover may lie after March: a later review would count as the next year's.
    """
    last = LAST_MONTH if step is YearStep.HANDOVER else LATEST_MONTH
    return date(year, 1, 1), date(year + 1, last, monthrange(year + 1, last)[1])


def parse_in_year(text: str, now: datetime, year: int) -> datetime:
    """Parse a typed moment; if `year` has not begun, a date such as “15/11” falls in that year.

    Raises what `parse_moment` raises.
    """
    moment = parse_moment(text, now)
    begins = end_of_day(date(year - 1, 12, 31))
    if moment > begins:
        return moment
    try:
        later = parse_moment(text, begins)
    except Refusal:  # the text names its year
        return moment
    day = local_date(moment)
    same = local_date(later)
    return later if (day.month, day.day) == (same.month, same.day) else moment


def usual_plan(year: int) -> dict[YearStep, datetime]:
    """Return the default deadline of every step of the year."""
    return {step: usual_moment(step, year) for step in YearStep}


def find_disorder(
    plan: Plan, changed: Collection[YearStep], done: Collection[YearStep] = ()
) -> tuple[YearStep, YearStep] | None:
    """Find two steps that are out of order, one of them `changed`; None if there are none.

    The pair is returned in its proper order. Steps in `done` are ignored. Of several pairs, the one
    with the closest dates is returned.
    """
    gaps = [
        (days_between(plan[after], plan[before]), before, after)
        for before in YearStep
        for after in LATER[before]
        if before not in done and after not in done and {before, after} & set(changed)
    ]
    wrong = [gap for gap in gaps if gap[0] > 0]
    return min(wrong)[1:] if wrong else None


def list_move_changes(
    plan: Plan,
    step: YearStep,
    at: datetime,
    fixed: Collection[YearStep] = (),
    *,
    along: bool = True,
) -> tuple[StepMove, ...]:
    """Return the changes that moving `step` to `at` causes, in the order of the year.

    With `along`, a follower moves by the same number of days if it would otherwise have less time
    after the step than it has now, and less than is usual. Steps in `fixed` stay.
    """
    days = days_between(plan[step], at)
    moved = {step: at}
    waiting = [step] if along and days > 0 else []
    while waiting:
        before = waiting.pop()
        for after in FOLLOWERS.get(before, ()):
            if (
                after in moved
                or after in fixed
                or not _squeezed(plan, moved[before], before, after)
            ):
                continue
            moved[after] = plan[after] + timedelta(days=days)
            waiting.append(after)
    return tuple(
        StepMove(other_step, plan[other_step], moved[other_step])
        for other_step in YearStep
        if other_step in moved and moved[other_step] != plan[other_step]
    )


def _squeezed(plan: Plan, at: datetime, before: YearStep, after: YearStep) -> bool:
    """Return whether moving `before` to `at` leaves `after` less time than both usual and now."""
    usual = USUAL[after].on(1) - USUAL[before].on(1)
    left = days_between(at, plan[after])
    return left < min(usual.days, days_between(plan[before], plan[after]))


def moved_plan(plan: Plan, changes: Collection[StepMove]) -> dict[YearStep, datetime]:
    """Return the plan with the changes applied."""
    return {**plan, **{change.step: change.new for change in changes}}


def working_moment(at: datetime, now: datetime) -> datetime | None:
    """Move a moment on a day off to the same hour of a working day; None if it is on one.

    The previous working day is chosen, or the next one if that moment has passed.
    """
    day = local_date(at)
    if is_working(day):
        return None
    earlier = at - (day - working_day_by(day))
    return earlier if earlier > now else at + (working_day_from(day) - day)


# -- the year after ----------------------------------------------------------------------------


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


def find_unordered(plan: Plan) -> frozenset[YearStep]:
    """Return the dossier if it follows the conference, whose minutes it then includes."""
    dossier = plan.get(YearStep.DOSSIER)
    review = plan.get(YearStep.YEAR_REVIEW)
    follows = dossier and review and days_between(review, dossier) > 0
    return frozenset({YearStep.DOSSIER} if follows else ())


DAYS_FOR_DOSSIER = 7
"""Working days after the conference, whose minutes the dossier needs."""


def place_dossier(plan: Plan, year: int, *, has_preparatory: bool) -> datetime:
    """Return the day of a dossier that nobody has dated: after the meeting whose minutes it holds.

    That is the conference, unless a preparatory meeting is planned in time for the usual day.
    """
    usual = usual_working_moment(YearStep.DOSSIER, year)
    if has_preparatory and plan[YearStep.PREPARATORY] <= usual:
        return usual
    review = plan[YearStep.YEAR_REVIEW]
    handover = plan[YearStep.HANDOVER]
    last = end_of_day(first_and_last_day(year, YearStep.DOSSIER)[1])
    at = min(end_of_working_day(review, DAYS_FOR_DOSSIER), last)
    return min(at, handover) if days_between(review, handover) > 0 else at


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
        day = _a_year_later(local_date(moment))
        open_day = working_day_by(day)
        at = datetime.combine(open_day, to_local_time(moment).timetz()).astimezone(moment.tzinfo)
        yield Copied(step, at, None if is_working(day) else day)


def _a_year_later(day: date) -> date:
    try:
        return day.replace(year=day.year + 1)
    except ValueError:  # 29/02
        return day.replace(year=day.year + 1, day=day.day - 1)


def review_year(day: date) -> int:
    """Return the emulation year that a year-end or preparatory meeting on `day` reviews."""
    return day.year - (day.month <= LATEST_MONTH)


USUAL_HOUR = time(8)
"""The default start time of a meeting."""


def at_hour(day: date, hour: time = USUAL_HOUR) -> datetime:
    """Return that local hour of a day as a moment in UTC."""
    return datetime.combine(day, hour, ZONE).astimezone(UTC)
