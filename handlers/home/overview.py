"""The folded part of the home screen: who reads it, and how the cluster stands."""

from collections.abc import Sequence
from datetime import datetime

from markupsafe import Markup

from handlers.home.reader_facts import Situation
from handlers.home.tasks.head_tasks import find_upcoming_review
from handlers.home.tasks.task import Task
from handlers.home.tasks.unit_tasks import (
    describe_appraisal,
    describe_objection_time,
    make_sheet_task,
)
from handlers.reminders.duty_view import format_duty_deadline, name_duty
from handlers.scoring.wording.approval_words import make_stage_status
from handlers.toolkit.formatting import (
    address_as_comrade,
    format_deadline,
    office_name,
    period_name,
    role_name,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import join_parts
from handlers.toolkit.screen import join_lines
from handlers.year.calendar_words import (
    describe_begun_meeting,
    format_units_done,
    name_calendar_step,
)
from handlers.year.review_deadlines_view import describe_conference_start, warn_of_overrun
from models.movements.queries import MovementOnHome, list_ongoing_movements
from models.people.rules.features import Feature
from models.people.tables import Office
from models.scoring.rules.stages import Stage
from models.year.queries.calendar_state import YearCalendar

DUTIES_SHOWN = 3
MOVEMENTS_SHOWN = 2


def write_overview(here: Situation, card: Layout, others: Sequence[Task]) -> Markup:
    """Write a line for each thing that the card itself does not say."""
    t = here.t
    seat = here.seat
    offices = (
        office_name(office, seat.cluster_kind, t) for office in Office if office in seat.offices
    )
    duties = [task.duty for task in others if task.duty and not task.duty.has_progress]
    overview = join_lines(
        # The page's header may cut the name, and the card may be about another cluster.
        (here.turn.by_page or card.context) and seat.cluster_name,
        join_parts(address_as_comrade(here.turn.me.name, t), role_name(seat.role, t), *offices),
        _describe_period(here, card),
        *(
            join_parts(name_duty(duty, here.names, t), format_duty_deadline(duty, here.now, t))
            for duty in duties[:DUTIES_SHOWN]
        ),
        here.is_head and _describe_year(here),
        not here.duties and describe_next_calendar_step(here),
        *(_describe_movement(movement, t) for movement in _load_movements(here)),
    )
    return join_lines(*(line for line in overview.splitlines() if line not in card.body))


def _describe_period(situation: Situation, card: Layout) -> str:
    if situation.glance is None:
        return ""
    glance = situation.glance
    period = situation.glance.period
    t = situation.t
    sheet = make_sheet_task(situation, period, situation.sheet).layout if situation.sheet else card
    progress = t(
        "%(period)s: %(done)s of %(all)s units have submitted.",
        period=period_name(period.code, period.year, t),
        done=glance.submitted,
        all=glance.units,
    )
    standing = [progress] if situation.is_head or situation.sheet is None else []
    if period.stage is not Stage.SCORING:
        status = make_stage_status(period.stage, t, awaits_new_vote=situation.awaits_new_vote)
        standing.append(t("Step: %(stage)s%(version)s", stage=status.label, version=""))
    return join_lines(
        sheet != card and join_parts(*sheet.to_text().splitlines()),
        describe_appraisal(situation.appraisal, t),
        situation.final is not None
        and t("🏆 <b>Final points: %(points)s</b>", points=t.points(situation.final)),
        Markup(" ").join(standing),
        describe_objection_time(situation, period),
    )


def _describe_year(situation: Situation) -> str:
    if review := find_upcoming_review(situation):
        code, at, schedule = review
        return join_lines(
            describe_conference_start(at, situation.t, code),
            at > situation.now
            and warn_of_overrun(
                schedule, schedule.find_next_meeting(situation.now) or at, situation.t
            ),
        )
    return (
        _describe_calendar(situation.calendar, situation.now, situation.t)
        if situation.calendar.planned_at
        else ""
    )


def _describe_calendar(calendar: YearCalendar, now: datetime, t: Translator) -> Markup:
    """Say which step the year has come to, and the last one that was passed over."""
    present = calendar.find_current_step(now)
    units = len(calendar.units)
    return join_lines(
        present
        and join_parts(
            t(
                "Step %(place)s of %(all)s: %(step)s",
                place=calendar.get_position(present),
                all=len(calendar.steps),
                step=name_calendar_step(present.step, t),
            ),
            format_units_done(present, units, t) if present.asked and present.by_units else "",
            describe_begun_meeting(present, now, t)
            or format_deadline(present.at, now, t, is_suggested=present.is_suggested),
        ),
        *(
            t(
                "⚠️ Overdue: %(step)s%(progress)s",
                step=name_calendar_step(overdue.step, t),
                progress=f" ({format_units_done(overdue, units, t)})" if overdue.by_units else "",
            )
            for overdue in calendar.list_overdue(now)[-1:]
        ),
    )


def _load_movements(situation: Situation) -> Sequence[MovementOnHome]:
    survey = situation.survey
    unit_id = situation.seat.unit_id
    if (
        unit_id
        and survey.has.movement
        and situation.cluster_id in survey.find_users(Feature.MOVEMENTS)
    ):
        return list_ongoing_movements(
            survey.session, situation.cluster_id, unit_id, situation.turn.today
        )[:MOVEMENTS_SHOWN]
    return ()


def _describe_movement(movement: MovementOnHome, t: Translator) -> Markup:
    if not movement.registered:
        day = t.date(movement.register_by)
        return t("🚩 %(name)s: registration until %(day)s", name=movement.name, day=day)
    percent = f"{movement.percent or 0}%"
    if movement.next_report is None:
        return t("🚩 %(name)s: %(progress)s", name=movement.name, progress=percent)
    return t(
        "🚩 %(name)s: %(progress)s, next report by %(day)s",
        name=movement.name,
        progress=percent,
        day=t.date(movement.next_report),
    )


def describe_next_calendar_step(here: Situation) -> str:
    """Name the calendar's next step, if there is one."""
    step = here.find_coming_step()
    t = here.t
    if step is None:
        return ""
    day = t.day(step.at, here.now)
    return t(
        "Coming up: %(what)s, %(when)s",
        what=name_calendar_step(step.step, t),
        when=t("expected %(day)s", day=day) if step.is_suggested else day,
    )
