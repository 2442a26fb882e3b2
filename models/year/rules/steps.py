"""The steps of a cluster's year, their order, and how they move."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import MINYEAR, UTC, date, datetime, time, timedelta
from enum import StrEnum

from markupsafe import Markup

from models.shared.dates import (
    ZONE,
    compute_day_end,
    compute_working_day_end,
    count_days_between,
    find_working_day_by,
    find_working_day_from,
    get_local_date,
    is_working,
    parse_moment,
    parse_next_moment,
)
from models.shared.language import Language
from models.shared.refusals import Refusal
from models.shared.years import YearKind


class Who(StrEnum):
    """Who is responsible for a step."""

    HEAD = "head"
    UNITS = "units"


class DateSource(StrEnum):
    """Where a step's date comes from. Only one chosen for this year binds; others are expected."""

    CALENDAR = "calendar"
    LAST_YEAR = "last_year"
    USUAL = "usual"
    DERIVED = "derived"
    """It follows from a conference. This is worked out on reading, and never stored."""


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

    def describe(self, t: Language) -> Markup:
        """Return the step's translated name."""
        return {
            YearStep.PLAN: t("Annual plan, regulations and criteria"),
            YearStep.SIGNING: t("Agreement signing and launch"),
            YearStep.REGISTRATION: t("Registration of targets and titles"),
            YearStep.MID_REPORT: t("Mid-year self-scoring"),
            YearStep.MID_REVIEW: t("Mid-year meeting"),
            YearStep.GUIDANCE: t("Guidance for the year-end review"),
            YearStep.YEAR_REPORT: t("Year-end self-scoring"),
            YearStep.APPRAISAL: t("Appraisal of the sheets"),
            YearStep.CROSS: t("Cross-scoring of the sheets"),
            YearStep.PREPARATORY: t("Preparatory meeting"),
            YearStep.DOSSIER: t("Dossier to the standing body"),
            YearStep.YEAR_REVIEW: t("Year-end meeting"),
            YearStep.HANDOVER: t("Handover to the next head"),
        }[self]


@dataclass(frozen=True, slots=True)
class UsualStep:
    """A step's owner, and whether the calendar asks for it.

    If `asked`, the calendar itself sends reminders until the step is done. The other steps have
    their own duty elsewhere: a sheet, an appraisal or an invitation to a meeting.
    """

    who: Who
    asked: bool


_BY_UNITS = (YearStep.REGISTRATION, YearStep.MID_REPORT, YearStep.YEAR_REPORT, YearStep.CROSS)
_ASKED = (
    YearStep.PLAN,
    YearStep.SIGNING,
    YearStep.REGISTRATION,
    YearStep.GUIDANCE,
    YearStep.DOSSIER,
    YearStep.HANDOVER,
)


def _describe_usual(step: YearStep) -> UsualStep:
    who = Who.UNITS if step in _BY_UNITS else Who.HEAD
    return UsualStep(who, asked=step in _ASKED)


USUAL: Mapping[YearStep, UsualStep] = {step: _describe_usual(step) for step in YearStep}


def compute_usual_moment(
    step: YearStep, year: int, year_kind: YearKind = YearKind.CALENDAR
) -> datetime:
    """Return the step's default deadline: the end of its usual day."""
    return compute_day_end(year_kind.get_usual_day(step, year))


def compute_usual_working_moment(step: YearStep, year: int, year_kind: YearKind) -> datetime:
    """Return the end of the step's usual day, or of the last working day before it."""
    return compute_day_end(find_working_day_by(year_kind.get_usual_day(step, year)))


def compute_meeting_start(at: datetime) -> datetime:
    """Return when a meeting on a step's date begins: at the usual hour, unless one was given."""
    day = get_local_date(at)
    return make_moment_at_hour(day) if at == compute_day_end(day) else at


def is_usual(step: YearStep, year: int, at: datetime, year_kind: YearKind) -> bool:
    """Return whether `at` is the step's default deadline, or that moved to a working day."""
    return at in (
        compute_usual_moment(step, year, year_kind),
        compute_usual_working_moment(step, year, year_kind),
    )


NEWCOMERS_HAVE = timedelta(days=14)
"""The least time that a unit gets for a step after it joins the cluster."""


def compute_unit_deadline(at: datetime, joined_on: date) -> datetime:
    """Return a step's deadline for a unit that joined on that day; a newcomer's may be later."""
    return max(at, compute_day_end(joined_on + NEWCOMERS_HAVE))


DAYS_TO_APPRAISE = 8
"""Working days for the appraisal after self-scoring closes, if the calendar has no later day."""


def compute_appraisal_deadline(closed_at: datetime, chosen: datetime | None) -> datetime:
    """Return the deadline for appraising sheets after self-scoring was closed at `closed_at`.

    It is the date that the head has `chosen`. Without such a date after `closed_at`, it is
    `DAYS_TO_APPRAISE` working days later.
    """
    if chosen is not None and chosen > closed_at:
        return chosen
    return compute_working_day_end(closed_at, DAYS_TO_APPRAISE)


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
LAST_MONTH = 6
"""The last month, in the following year, in which a year's handover may lie."""


def _map_later_steps() -> dict[YearStep, frozenset[YearStep]]:
    later_steps: dict[YearStep, frozenset[YearStep]] = {}
    for step in reversed(YearStep):
        nearest = [after for before, after in _IN_ORDER if before is step]
        later_steps[step] = frozenset(nearest).union(*(later_steps[after] for after in nearest))
    return later_steps


LATER: Mapping[YearStep, frozenset[YearStep]] = _map_later_steps()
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


def compute_allowed_days(year: int, step: YearStep, year_kind: YearKind) -> tuple[date, date]:
    """Return the first and last day on which that step of the emulation year may lie.

    A year's reviews end with its closing season. The handover may take a quarter longer.
    """
    first_day = year_kind.get_first_day(year)
    if step is YearStep.HANDOVER:
        return first_day, year_kind.compute_month_end(year + 1, LAST_MONTH)
    return first_day, year_kind.get_closing_season(year)[1]


def parse_in_year(text: str, now: datetime, year: int, year_kind: YearKind) -> datetime:
    """Parse a typed moment; if `year` has not begun, a date such as “15/11” falls in that year.

    Raises what `parse_moment` raises.
    """
    moment = parse_next_moment(text, now)
    if moment > compute_day_end(year_kind.get_last_day(year)):
        return parse_moment(text, now)  # the day that has just passed may be meant

    begins = compute_day_end(year_kind.get_last_day(year - 1))
    if moment > begins:
        return moment
    try:
        later = parse_next_moment(text, begins)
    except Refusal:  # the text names its year
        return moment
    day = get_local_date(moment)
    same = get_local_date(later)
    return later if (day.month, day.day) == (same.month, same.day) else moment


def build_usual_plan(year: int, year_kind: YearKind) -> dict[YearStep, datetime]:
    """Return the default deadline of every step of the year."""
    return {step: compute_usual_moment(step, year, year_kind) for step in YearStep}


def find_disorder(
    plan: Plan, changed: Collection[YearStep], done: Collection[YearStep] = ()
) -> tuple[YearStep, YearStep] | None:
    """Find two steps that are out of order, one of them `changed`; None if there are none.

    The pair is returned in its proper order. Steps in `done` are ignored. Of several pairs, the one
    with the closest dates is returned.
    """
    gaps = [
        (count_days_between(plan[after], plan[before]), before, after)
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
    year_kind: YearKind,
) -> tuple[StepMove, ...]:
    """Return the changes that moving `step` to `at` causes, in the order of the year.

    With `along`, a follower moves by the same number of days if it would otherwise have less time
    after the step than it has now, and less than is usual. Steps in `fixed` stay.
    """
    days = count_days_between(plan[step], at)
    moved = {step: at}
    waiting = [step] if along and days > 0 else []
    while waiting:
        before = waiting.pop()
        for after in FOLLOWERS.get(before, ()):
            if (
                after in moved
                or after in fixed
                or not _is_squeezed(plan, moved[before], before, after, year_kind)
            ):
                continue
            moved[after] = plan[after] + timedelta(days=days)
            waiting.append(after)
    return tuple(
        StepMove(other_step, plan[other_step], moved[other_step])
        for other_step in YearStep
        if other_step in moved and moved[other_step] != plan[other_step]
    )


def _is_squeezed(
    plan: Plan, at: datetime, before: YearStep, after: YearStep, year_kind: YearKind
) -> bool:
    """Return whether moving `before` to `at` leaves `after` less time than both usual and now."""
    usual = year_kind.get_usual_day(after, MINYEAR) - year_kind.get_usual_day(before, MINYEAR)
    left = count_days_between(at, plan[after])
    return left < min(usual.days, count_days_between(plan[before], plan[after]))


def apply_moves(plan: Plan, changes: Collection[StepMove]) -> dict[YearStep, datetime]:
    """Return the plan with the changes applied."""
    return {**plan, **{change.step: change.new for change in changes}}


def move_to_working_day(at: datetime, now: datetime) -> datetime | None:
    """Move a moment on a day off to the same hour of a working day; None if it is on one.

    The previous working day is chosen, or the next one if that moment has passed.
    """
    day = get_local_date(at)
    if is_working(day):
        return None
    earlier = at - (day - find_working_day_by(day))
    return earlier if earlier > now else at + (find_working_day_from(day) - day)


def find_unordered(plan: Plan) -> frozenset[YearStep]:
    """Return the dossier if it follows the conference, whose minutes it then includes."""
    dossier = plan.get(YearStep.DOSSIER)
    review = plan.get(YearStep.YEAR_REVIEW)
    follows = dossier and review and count_days_between(review, dossier) > 0
    return frozenset({YearStep.DOSSIER} if follows else ())


DAYS_FOR_DOSSIER = 7
"""Working days after the conference, whose minutes the dossier needs."""


def place_dossier(plan: Plan, year: int, *, has_preparatory: bool, year_kind: YearKind) -> datetime:
    """Return the day of a dossier that nobody has dated: after the meeting whose minutes it holds.

    That is the conference, unless a preparatory meeting is planned in time for the usual day.
    """
    usual = compute_usual_working_moment(YearStep.DOSSIER, year, year_kind)
    if has_preparatory and plan[YearStep.PREPARATORY] <= usual:
        return usual
    review = plan[YearStep.YEAR_REVIEW]
    handover = plan[YearStep.HANDOVER]
    last = compute_day_end(compute_allowed_days(year, YearStep.DOSSIER, year_kind)[1])
    at = min(compute_working_day_end(review, DAYS_FOR_DOSSIER), last)
    return min(at, handover) if count_days_between(review, handover) > 0 else at


USUAL_HOUR = time(8)
"""The default start time of a meeting."""


def make_moment_at_hour(day: date, hour: time = USUAL_HOUR) -> datetime:
    """Return that local hour of a day as a moment in UTC."""
    return datetime.combine(day, hour, ZONE).astimezone(UTC)
