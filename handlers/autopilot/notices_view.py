"""The wording of the letters that the calendar sends by itself."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.autopilot.view import (
    describe_opening,
    make_mode_button,
    make_scope_button,
    offer_postponement,
)
from handlers.meetings.outcome_view import (
    offer_new_date,
    offer_outcomes,
    write_date_question,
    write_outcome_question,
)
from handlers.toolkit.formatting import office_name, period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import home_button
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines
from models.autopilot.queries.reviews import Opening, Review
from models.meetings.queries.past_meeting import Occasion
from models.people.access import Seat
from models.people.tables import Office, ScoringScope
from models.scoring.tables import PeriodCode
from models.year.queries.half_years import HalfYear
from models.year.queries.review_deadlines import REVIEW_OF


def render_opening_notice(
    review: Review, opening: Opening, t: Translator, *, is_head: bool
) -> Screen:
    """Announce an opening, which needs no answer."""
    cluster_id = review.calendar.cluster_id
    year = review.calendar.year
    choices = [
        *offer_postponement(review, opening, t),
        make_mode_button(cluster_id, t, automatic=False),
    ]
    if is_head:
        choices.append(
            button(
                t("Change the deadline"),
                "calendar.move",
                cluster_id,
                year,
                review.sheets.step.value,
            )
        )
        choices.append(button(t("Change the criteria"), "criteria.show", cluster_id, year))
    else:
        choices.append(button(t("See the calendar"), "calendar.show", cluster_id, year))
    body = join_lines(
        describe_opening(review, opening, t), t("If that is right, you do not need to do anything.")
    )
    return _render_letter(review, t("Self-scoring opens soon"), body, choices)


def ask_for_table(review: Review, t: Translator) -> Screen:
    """Ask whether a cluster without usable criteria scores at all."""
    cluster_id = review.calendar.cluster_id
    year = review.calendar.year
    body = t(
        "%(year)s has no adopted criteria table, so the bot cannot open self-scoring.", year=year
    )
    choices = [
        button(t("Yes, set up the criteria"), "criteria.show", cluster_id, year, style="primary"),
        make_scope_button(cluster_id, ScoringScope.NONE, t),
    ]
    return _render_letter(review, t("Does the cluster score its units?"), body, choices)


def ask_for_conference(review: Review, t: Translator, *, is_head: bool) -> Screen:
    """Ask for the day of a conference that the cluster has never dated."""
    title = t(
        "%(conference)s %(year)s has no date yet",
        conference=review.conference.step.describe(t),
        year=review.calendar.year,
    )
    body = t(
        "Until you choose one, reminders will give %(day)s as the expected date.",
        day=t.day(review.conference.at, review.now),
    )
    choices = [
        button(
            t("📅 Set the meeting date"),
            "schedule.day",
            review.calendar.cluster_id,
            review.code.value,
            review.calendar.year,
            style="primary",
        )
    ]
    if review.awaits_opening and review.table:
        body = join_lines(
            body,
            review.possible_opening is None
            and t("Without it, there is no deadline, and no unit is asked for its sheet."),
        )
        if is_head:
            choices.append(_offer_no_scoring(review, t))
    return _render_letter(review, title, body, choices)


def ask_for_deadline(review: Review, t: Translator, *, is_head: bool) -> Screen:
    """Say that scoring cannot open by itself, because no deadline leaves the units time."""
    calendar = review.calendar
    title = t(
        "Self-scoring is not open: %(period)s", period=period_name(review.code, calendar.year, t)
    )
    body = t(
        "No deadline in the calendar leaves the units enough time. Please choose one and open "
        "self-scoring."
    )
    choices = [
        button(
            t("🗓 Open a self-scoring period"),
            "period.due",
            calendar.cluster_id,
            calendar.year,
            review.code.value,
            style="primary",
        )
    ]
    if is_head:
        choices.append(_offer_no_scoring(review, t))
    return _render_letter(review, title, body, choices)


def ask_for_consent(review: Review, t: Translator, *, is_head: bool, was_unused: bool) -> Screen:
    """Ask whether scoring may open by itself, now and in later reviews."""
    calendar = review.calendar
    body = join_lines(
        was_unused and t("No unit submitted a sheet last time."),
        t(
            "According to the calendar, sheets for %(period)s are due on %(day)s.",
            period=period_name(review.code, calendar.year, t),
            day=t.day(review.sheets.at, review.now),
        ),
        t("The bot will not open anything until you reply."),
    )
    choices = [
        make_mode_button(calendar.cluster_id, t, automatic=True),
        make_mode_button(calendar.cluster_id, t, automatic=False),
    ]
    if is_head:
        choices.append(_offer_no_scoring(review, t))
    choices.append(
        button(t("See the calendar"), "calendar.show", calendar.cluster_id, calendar.year)
    )
    return _render_letter(
        review, t("Should the bot open self-scoring as scheduled?"), body, choices
    )


def ask_whether_held(review: Review, t: Translator) -> Screen:
    """Ask whether a conference without a roll call in the bot took place."""
    calendar = review.calendar
    called = review.conference.link
    title, body = write_outcome_question(review.conference, calendar.year, review.now, t)
    kind = REVIEW_OF[review.code].kind
    occasion = Occasion(calendar.cluster_id, kind, calendar.year, called.ref if called else 0)
    return _render_letter(review, title, body, offer_outcomes(occasion, t))


def ask_for_new_date(review: Review, t: Translator) -> Screen:
    """Ask for the day of a conference that was put off without one."""
    calendar = review.calendar
    title, body = write_date_question(review.conference, calendar.year, t)
    dating = offer_new_date(HalfYear(calendar.cluster_id, calendar.year, review.code), t)
    return _render_letter(review, title, body, [dating])


def _make_successor_button(cluster_id: int, year: int, t: Translator) -> Button:
    label = t("🏛 Record the head for %(year)s", year=year)
    return button(label, "handover.show", cluster_id, year - 1, style="primary")


def _offer_no_scoring(review: Review, t: Translator) -> Button:
    scope = ScoringScope.NOT_MID_YEAR if review.code is PeriodCode.MID_YEAR else ScoringScope.NONE
    return make_scope_button(review.calendar.cluster_id, scope, t)


def _render_letter(
    review: Review, title: Markup, body: Markup, choices: Sequence[Button]
) -> Screen:
    layout = Layout(title, context=review.calendar.cluster_name, body=body)
    return compose(layout, make_rows(*choices))


def render_acting_head(seat: Seat, unit: str, year: int, t: Translator, *, is_head: bool) -> Screen:
    """Say who acts as the head; she herself can record a successor."""
    layout = Layout(
        t("No new %(head)s yet", head=office_name(Office.HEAD, seat.cluster_kind, t)),
        context=seat.cluster_name,
        body=t("%(unit)s stays in charge until a successor is elected or appointed.", unit=unit),
    )
    record = _make_successor_button(seat.cluster_id, year, t)
    return compose(layout, make_rows(record if is_head else home_button(t)))


def render_appointment(seat: Seat, unit: str, year: int, t: Translator) -> Screen:
    """Say which unit the administrator has named."""
    layout = Layout(
        t("Head in %(year)s: %(unit)s", year=year, unit=unit),
        context=seat.cluster_name,
        body=t("The administrator appointed this unit because the cluster had no new head."),
    )
    return compose(layout, make_rows(home_button(t)))
