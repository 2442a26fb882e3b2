"""The year's plan as an official paper: what is done when, and by whom."""

from collections.abc import Sequence
from itertools import count

from handlers.documents.paper.letterhead import (
    Letterhead,
    format_letterhead,
    format_roman,
    list_recipients,
    list_signers,
)
from handlers.documents.paper_content import Column, Official, render_docx, to_paper_text
from handlers.toolkit.formatting import capitalise, office_name
from handlers.toolkit.i18n import Translator
from handlers.year.calendar_words import (
    describe_step_task,
    format_step_date,
    name_calendar_step,
    name_step_owner,
)
from models.people.tables import Office
from models.year.queries.calendar import find_listed_date
from models.year.queries.calendar_state import StepState, YearCalendar
from models.year.rules.steps import YearStep

CODE = "KH"
"""The type of a plan in its number: *kế hoạch*."""


def render_plan_file(
    calendar: YearCalendar, basis: Sequence[str], head: Letterhead, t: Translator, warning: str
) -> bytes:
    """Render the plan as a Word file, which the head can add to."""
    return render_docx(build_plan_paper(calendar, basis, head, t, warning), t)


def build_plan_paper(
    calendar: YearCalendar, basis: Sequence[str], head: Letterhead, t: Translator, warning: str
) -> Official:
    """Build the plan: legal basis, theme, each step with its day, and the head's signature."""
    paper = Official(to_paper_text(t("Plan %(year)s", year=calendar.year)), head.issuer)
    paper.add_letterhead(format_letterhead(head, t))
    subject = t(
        "Emulation of %(cluster)s in %(year)s", cluster=calendar.cluster_name, year=calendar.year
    )
    paper.add_title(to_paper_text(t("PLAN")), to_paper_text(subject))
    paper.add_basis(basis, t)
    opening = t(
        "%(cluster)s sets out its plan for %(year)s as follows:",
        cluster=calendar.cluster_name,
        year=calendar.year,
    )
    paper.say(to_paper_text(opening))
    parts = map(format_roman, count(1))
    if calendar.theme:
        paper.add_heading(f"{next(parts)}. {to_paper_text(t('THEME'))}")
        paper.say(f"“{calendar.theme}”")
    paper.add_heading(f"{next(parts)}. {to_paper_text(t('WHAT IS DONE, AND WHEN'))}")
    columns = [
        Column(to_paper_text(t("No.")), 1.2, centred=True),
        Column(to_paper_text(t("Content")), 8.4),
        Column(to_paper_text(t("When")), 3.2, centred=True),
        Column(to_paper_text(t("Who")), 3.2, centred=True),
    ]
    rows = [
        [
            str(number),
            ". ".join(
                to_paper_text(word(state.step, t))
                for word in (name_calendar_step, describe_step_task)
            ),
            capitalise(_describe_date(calendar, state, t)),
            capitalise(to_paper_text(name_step_owner(state.step, calendar.kind, t))),
        ]
        for number, state in enumerate(_list_planned(calendar), start=1)
    ]
    paper.add_table(columns, rows)
    if warning:
        paper.say(to_paper_text(warning).removeprefix("⚠️ "))
    paper.add_heading(f"{next(parts)}. {to_paper_text(t('HOW IT IS CARRIED OUT'))}")
    closing = t(
        "The units carry out this plan. Whoever meets with difficulties tells the %(head)s, who "
        "sees to them.",
        head=office_name(Office.HEAD, calendar.kind, t),
    )
    paper.say(to_paper_text(closing), before_signing=True)
    paper.add_closing(
        to_paper_text(t("Recipients:")), list_recipients(head, t), list_signers(head, t)[1]
    )
    return paper


def _list_planned(calendar: YearCalendar) -> list[StepState]:
    """Leave out the steps that are the head's choice, unless she has dated or begun them."""

    def is_unplanned(state: StepState) -> bool:
        if state.step is YearStep.CROSS and YearStep.YEAR_REVIEW not in calendar.scheduled:
            return False
        is_choice = state.step is YearStep.PREPARATORY and state.link is None
        return calendar.is_optional(state) or (is_choice and state.at == state.usual_at)

    return [state for state in calendar.steps if state.done or not is_unplanned(state)]


def _describe_date(calendar: YearCalendar, state: StepState, t: Translator) -> str:
    day = format_step_date(state.at, t)
    is_overtaken = find_listed_date(state, calendar.steps) < state.at
    return to_paper_text(t("done; it was due %(day)s", day=day)) if is_overtaken else day
