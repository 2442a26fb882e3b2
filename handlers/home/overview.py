"""The folded part of the home screen: who reads it, and what comes next.

How far the units and the year are is left to the progress board and the calendar.
"""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.formatting import (
    address_as_comrade,
    office_name,
    role_name,
)
from handlers.home.reader_facts import Situation
from handlers.home.tasks.head_tasks import find_upcoming_review
from handlers.home.tasks.task import Task
from handlers.layout import Layout
from handlers.reminders.duty_view import format_duty_deadline, name_duty
from handlers.screen import join_lines
from handlers.year.calendar_words import (
    name_calendar_step,
)
from handlers.year.review_deadlines_view import describe_conference_start, warn_of_overrun
from models.people.tables import Office

DUTIES_SHOWN = 3


def write_overview(here: Situation, card: Layout, others: Sequence[Task]) -> Markup:
    """Write a line for each thing that the card itself does not say."""
    t, seat = here.t, here.seat
    offices = (
        office_name(office, seat.cluster_kind, t) for office in Office if office in seat.offices
    )
    duties = [task.duty for task in others if task.duty and "done" not in task.duty.about]
    overview = join_lines(
        # The page's header may cut the name, and the card may be about another cluster.
        (here.turn.by_page or card.context) and seat.cluster_name,
        _join(address_as_comrade(here.turn.me.name, t), role_name(seat.role, t), *offices),
        *(
            _join(name_duty(duty, here.names, t), format_duty_deadline(duty, here.now, t))
            for duty in duties[:DUTIES_SHOWN]
        ),
        here.is_head and _describe_conference(here),
        not here.duties and describe_next_calendar_step(here),
    )
    return join_lines(*(line for line in overview.splitlines() if line not in card.body))


def _describe_conference(situation: Situation) -> str:
    if not (review := find_upcoming_review(situation)):
        return ""
    (code, at, schedule), now, t = review, situation.now, situation.t
    return join_lines(
        describe_conference_start(at, t, code),
        at > now and warn_of_overrun(schedule, schedule.find_next_meeting(now) or at, t),
    )


def _join(*parts: str) -> Markup:
    return Markup(" · ").join(filter(None, parts))


def describe_next_calendar_step(here: Situation) -> str:
    """Name the calendar's next step, if there is one."""
    step, t = here.find_coming_step(), here.t
    if step is None:
        return ""
    return t(
        "Coming: %(what)s, %(when)s",
        what=name_calendar_step(step.step, t),
        when=t.day(step.at, here.now),
    )
