"""Wording for the year's steps and their dates."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime

from markupsafe import Markup

from handlers.toolkit.formatting import describe_overdue, office_name
from handlers.toolkit.i18n import Translator
from models.people.tables import ClusterKind, Office
from models.shared.dates import (
    compute_day_end,
    count_days_between,
    get_local_date,
    is_working,
    name_holiday,
)
from models.year.queries.calendar_state import StepState, YearCalendar
from models.year.rules.steps import USUAL, StepMove, Who, YearStep, apply_moves


def name_calendar_step(step: YearStep | str, t: Translator) -> Markup:
    """Return the official name of a step, given as a member or by its code."""
    return YearStep(step).describe(t)


def describe_step_task(step: YearStep | str, t: Translator) -> Markup:
    """Describe what is to be done in a step."""
    return {
        YearStep.PLAN: t(
            "The head drafts the plan, the regulations and the criteria table, consults the units "
            "and issues them."
        ),
        YearStep.SIGNING: t("The units sign the year's emulation agreement."),
        YearStep.REGISTRATION: t(
            "Each unit registers its targets and the titles it is aiming for."
        ),
        YearStep.MID_REPORT: t("Each unit sends its six-month report and scores itself."),
        YearStep.MID_REVIEW: t("The cluster reviews the first half of the year."),
        YearStep.GUIDANCE: t(
            "The head tells the units how the year will be reviewed, and by when."
        ),
        YearStep.YEAR_REPORT: t("Each unit sends its annual report and scores itself."),
        YearStep.APPRAISAL: t("The head and the deputy head appraise the units' sheets."),
        YearStep.CROSS: t("Units score the sheets of other units, as they are assigned."),
        YearStep.PREPARATORY: t(
            "The cluster agrees on the scores and on which units to propose for honours."
        ),
        YearStep.DOSSIER: t(
            "The head sends the report, the summary of points, the minutes and the submission to "
            "the standing body."
        ),
        YearStep.YEAR_REVIEW: t("The cluster reviews the year and announces the results."),
        YearStep.HANDOVER: t("The head hands over the files and duties to the next head."),
    }[YearStep(step)]


def name_step_owner(step: YearStep | str, kind: ClusterKind, t: Translator) -> Markup:
    """Name who does a step: the head, or all units."""
    if USUAL[YearStep(step)].who is Who.HEAD:
        return office_name(Office.HEAD, kind, t)
    return t("all units")


def format_step_date(at: datetime, t: Translator) -> str:
    """Format a date with weekday and year; with the hour, unless it is the end of the day."""
    day = f"{t.name_weekday(at)} {t.date(at)}"
    return day if at == compute_day_end(get_local_date(at)) else f"{t.time(at)} {day}"


def format_short_date(at: datetime, t: Translator, now: datetime) -> str:
    """Format a date as `format_step_date` does, but without the year if `now` lies in it."""
    day = t.day(at, now)
    return day if at == compute_day_end(get_local_date(at)) else f"{t.time(at)} {day}"


def format_days_left(at: datetime, now: datetime, t: Translator) -> Markup:
    """Say how many days are left until a date, or by how many it is overdue."""
    days = count_days_between(now, at)
    if now > at:
        return Markup("⚠️ {}").format(describe_overdue(at, now, t))
    return t.n("%(count)s day left", "%(count)s days left", days) if days else t("Today")


def describe_begun_meeting(state: StepState, now: datetime, t: Translator) -> Markup:
    """Say when a step's meeting began, while it is being held; otherwise return nothing."""
    if not state.is_held(now):
        return Markup("")
    return t("The meeting began at %(when)s.", when=t.moment(state.at))


def explain_day_off(day: date, t: Translator) -> Markup:
    """Say why offices are closed on that day; empty on a working day."""
    if is_working(day):
        return Markup("")
    name = name_holiday(day, t.locale)
    return t("public holiday: %(name)s", name=name) if name else t("weekend")


def warn_of_days_off(steps: Iterable[tuple[YearStep, datetime]], t: Translator) -> list[Markup]:
    """Return a warning for each step that falls on a weekend or a public holiday."""
    return [
        t(
            "⚠️ %(step)s: %(when)s is not a working day (%(why)s).",
            step=name_calendar_step(step, t),
            when=format_step_date(at, t),
            why=explain_day_off(get_local_date(at), t),
        )
        for step, at in steps
        if not is_working(get_local_date(at))
    ]


def warn_of_disorder(
    calendar: YearCalendar, now: datetime, t: Translator, changes: Sequence[StepMove] = ()
) -> Markup:
    """Name two steps that are out of order, or would be after `changes`; empty if none are."""
    pair = calendar.find_misplaced(now, changes)
    plan = apply_moves(calendar.plan, changes)
    if pair is None:
        return Markup()
    first, second = (
        Markup("“{}” ({})").format(step.describe(t), t.date(plan[step])) for step in pair
    )
    return t("⚠️ %(first)s should come before %(second)s.", first=first, second=second)


def announce_next_head_term(first_day: date, year: int, t: Translator) -> Markup:
    """Tell the next head when the term begins, and what the year begins with."""
    return t(
        "Your unit's term as head begins on <b>%(day)s</b>. %(year)s keeps the criteria table "
        "and the dates until you change them.",
        day=t.date(first_day),
        year=year,
    )


def format_units_done(state: StepState, units: int, t: Translator) -> Markup:
    """Say how many of the units have done the step."""
    return t("%(done)s/%(all)s units", done=len(state.done_by), all=units)
