"""The questions whether a conference was held, and when it will be, as letters and screens ask."""

from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Button, button
from models.meetings.queries.past_meeting import Occasion
from models.meetings.rules import MeetingField
from models.year.queries.calendar_state import StepState
from models.year.queries.conferences import CONFERENCE_OF
from models.year.queries.half_years import HalfYear


def write_outcome_question(
    conference: StepState, year: int, now: datetime, t: Translator
) -> tuple[Markup, Markup]:
    """Return the title and the body of the question about a conference that is past."""
    name = conference.step.describe(t)
    title = t("%(conference)s %(year)s: has it been held?", conference=name, year=year)
    body = t(
        "The calendar had it on %(day)s. Its reminders have stopped, unless you choose a new date.",
        day=t.day(conference.at, now),
    )
    return title, body


def offer_write_up(occasion: Occasion, t: Translator) -> Button:
    """Return the button by which the head tells afterwards what a meeting has decided."""
    return button(t("It has been held"), "writeup.show", *occasion)


def offer_outcomes(occasion: Occasion, t: Translator) -> tuple[Button, Button]:
    """Return the buttons that write a past meeting up, and that move it."""
    cluster_id, kind, year, meeting_id = occasion
    held = offer_write_up(occasion, t)

    label = t("Not yet: choose a new date")
    if meeting_id:
        return held, button(label, "meeting.part", meeting_id, MeetingField.STARTS)
    step = next(step for step in CONFERENCE_OF if CONFERENCE_OF[step] is kind)
    return held, button(label, "calendar.move", cluster_id, year, step.value)


def write_date_question(conference: StepState, year: int, t: Translator) -> tuple[Markup, Markup]:
    """Return the title and the body of the question about a conference that has lost its day."""
    name = conference.step.describe(t)
    title = t("%(conference)s %(year)s has no new date yet", conference=name, year=year)
    return title, t("If it is still to be held, please choose its day. The units will be told.")


def offer_new_date(review: HalfYear, t: Translator) -> Button:
    """Return the button that gives a review's conference a day again."""
    cluster_id, year, code = review
    label = t("📅 Set the meeting date")
    return button(label, "schedule.day", cluster_id, code.value, year, style="primary")
