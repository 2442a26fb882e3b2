"""The confirmation that begins a year."""

from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Details, Entry, Layout
from handlers.navigation import make_home_row
from handlers.route import pack
from handlers.screen import Rows, Screen, button, compose, join_lines
from handlers.year.calendar_view import list_disorder
from handlers.year.calendar_words import format_step_date, name_calendar_step
from models.next_year.queries import CarryOver, TableSource
from models.shared.topic_names import cluster_topic
from models.year.rules.steps import YearStep

_MAIN_STEPS = (YearStep.MID_REPORT, YearStep.MID_REVIEW, YearStep.YEAR_REPORT, YearStep.YEAR_REVIEW)


def render_carry_over(
    plan: CarryOver, now: datetime, t: Translator, warning: str = "", repairs: Rows = ()
) -> Screen:
    """Show the table, the honours and the dates that one press takes on. Repairs come first."""
    cluster_id, year = plan.calendar.cluster_id, plan.calendar.year
    table = pack("criteria.show", cluster_id, year)
    if plan.source is TableSource.DRAFT:
        table = pack("criteria.preview", plan.table.version.set_id)
    steps = sorted((state.step for state in plan.calendar.steps), key=lambda step: plan.dates[step])
    days = {step: _say_date(step, plan.dates[step], t) for step in steps if plan.dates[step] > now}
    other_days = [day for step, day in days.items() if step not in _MAIN_STEPS]
    is_draft = plan.issues_calendar and plan.dates == plan.calendar.plan
    layout = Layout(
        t("Begin the year %(year)s", year=year),
        context=plan.calendar.cluster_name,
        body=warning,
        entries=(
            *(list_disorder(plan.calendar, now, t) if is_draft else ()),
            Entry(t("Criteria table"), note=_describe_table(plan, t), to=table),
            Entry(t("Honours"), note=t("Suggested as last year; the conference decides.")),
            Entry(
                t("Calendar"),
                note=join_lines(*(days[step] for step in _MAIN_STEPS if step in days))
                if plan.issues_calendar
                else t("In force already; it stays as it is."),
            ),
        ),
        details=Details(t("Other dates"), join_lines(*other_days))
        if plan.issues_calendar and other_days
        else None,
        footnote=t("The units will be told. Table and dates can still be changed afterwards."),
    )
    main = button(t("✅ Begin the year"), "year.begin", cluster_id, year, plan.fingerprint)
    if not (plan.adopts_table or plan.issues_calendar):
        main = button(t("💬 Comments on drafts"), "consult.show", plan.consultation_id)
    main = main if repairs else replace(main, style="primary")
    rows = (*repairs, (main,), make_home_row(t))
    route = pack("year.start", cluster_id, year)
    return compose(layout, rows, route=route, topic=cluster_topic(cluster_id))


def _describe_table(plan: CarryOver, t: Translator) -> Markup:
    if plan.consultation_id:
        return t("The units are commenting on it, so it is adopted later.")
    params = {"year": plan.table.year, "points": t.points(plan.table.base_max)}
    return {
        TableSource.IN_FORCE: t("The table of %(year)s is adopted (%(points)s points).", **params),
        TableSource.DRAFT: t("Adopt the draft of %(year)s (%(points)s points).", **params),
        TableSource.EARLIER: t("Use the table of %(year)s again (%(points)s points).", **params),
    }[plan.source]


def _say_date(step: YearStep, at: datetime, t: Translator) -> Markup:
    return Markup("{}: <b>{}</b>").format(name_calendar_step(step, t), format_step_date(at, t))
