"""The question and the letter about calling off a conference that has only a date."""

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines
from handlers.year.calendar_words import format_step_date
from handlers.year.review_deadlines_view import name_with_year
from models.year.queries.calendar_state import StepState, YearCalendar
from models.year.queries.open_conferences import YearConference
from models.year.rules.steps import YearStep


def offer_calling_off(calendar: YearCalendar, step: YearStep, t: Translator) -> Button:
    """Make the button that asks whether a conference is to lose its date."""
    label = t("Postpone without a date, or cancel")
    return button(label, "calendar.cancel", calendar.cluster_id, calendar.year, step.value)


def confirm_calling_off(calendar: YearCalendar, state: StepState, t: Translator) -> Screen:
    """Say what calling off a conference does, and ask."""
    key = (calendar.cluster_id, calendar.year, state.step.value)
    layout = Layout(
        name_with_year(YearConference(calendar.year, state.step), t),
        body=join_lines(
            t("The units will be notified, and its reminders stop. You can set a new date later."),
            _describe_deadlines(state, t),
        ),
        question=t(
            "Postpone or cancel the meeting of %(when)s?", when=format_step_date(state.at, t)
        ),
    )
    rows = make_rows(
        button(t("Postpone or cancel it"), "calendar.cancelled", *key, state.at, style="danger"),
        state.movable and button(t("Move the date"), "calendar.move", *key, role="link"),
        make_back_row(t, "calendar.step", *key),
    )
    return compose(layout, rows, route=pack("calendar.cancel", *key))


def render_cancellation_letter(calendar: YearCalendar, state: StepState, t: Translator) -> Screen:
    """Tell a member that a conference has lost its date."""
    name = name_with_year(YearConference(calendar.year, state.step), t)
    layout = Layout(
        t("Date cancelled: %(conference)s", conference=name),
        context=calendar.cluster_name,
        body=join_lines(say_day_cancelled(state, t), _describe_deadlines(state, t)),
    )
    link = button(t("See the calendar"), "calendar.show", calendar.cluster_id, calendar.year)
    return compose(layout, make_rows(link))


def say_day_cancelled(state: StepState, t: Translator) -> Markup:
    """Say which day a conference has lost."""
    return t(
        "The meeting of %(when)s is cancelled. You will be told if it gets a new date.",
        when=format_step_date(state.at, t),
    )


def _describe_deadlines(state: StepState, t: Translator) -> Markup:
    has_deadlines = state.step is not YearStep.SIGNING or state.is_sent
    return t("Deadlines that were announced do not change.") if has_deadlines else Markup()
