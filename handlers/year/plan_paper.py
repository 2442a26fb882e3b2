"""The year's plan as an official paper: what is done when, and by whom."""

from collections.abc import Sequence
from itertools import count

from handlers.documents.paper.letterhead import (
    Letterhead,
    head_of_paper,
    recipients,
    roman,
    signatures,
)
from handlers.documents.word import Column, Official, as_docx, said
from handlers.i18n import Translator
from handlers.words import office_name
from handlers.year.calendar_words import owner, step_name, step_task, when
from models.people.tables import Office
from models.year.queries.calendar import StepState, YearCalendar
from models.year.rules.steps import YearStep

CODE = "KH"
"""The type of a plan in its number: *kế hoạch*."""


def plan_file(
    calendar: YearCalendar, basis: Sequence[str], head: Letterhead, t: Translator
) -> bytes:
    """The paper as a Word file: a head adds to it."""
    return as_docx(plan_paper(calendar, basis, head, t), t)


def plan_paper(
    calendar: YearCalendar, basis: Sequence[str], head: Letterhead, t: Translator
) -> Official:
    """What it is based on, the theme, each step with its day; the cluster's head signs."""
    paper = Official(said(t("Plan %(year)s", year=calendar.year)), head.issuer)
    paper.head(head_of_paper(head, t))
    subject = t(
        "Emulation of %(cluster)s in %(year)s", cluster=calendar.cluster_name, year=calendar.year
    )
    paper.title(said(t("PLAN")), said(subject))
    paper.basis(basis, t)
    issued = t(
        "%(cluster)s sets out its plan for %(year)s as follows:",
        cluster=calendar.cluster_name,
        year=calendar.year,
    )
    paper.say(said(issued))
    parts = map(roman, count(1))
    if calendar.theme:
        paper.heading(f"{next(parts)}. {said(t('THEME'))}")
        paper.say(f"“{calendar.theme}”")
    paper.heading(f"{next(parts)}. {said(t('WHAT IS DONE, AND WHEN'))}")
    columns = [
        Column(said(t("No.")), 1.2, centred=True),
        Column(said(t("Content")), 8.4),
        Column(said(t("When")), 3.2, centred=True),
        Column(said(t("Who")), 3.2, centred=True),
    ]
    rows = [
        [
            str(number),
            f"{said(step_name(each.step, t))}. {said(step_task(each.step, t))}",
            _beginning(when(each.at, t)),
            _beginning(said(owner(each.step, calendar.kind, t))),
        ]
        for number, each in enumerate(_list_planned(calendar), start=1)
    ]
    paper.table(columns, rows)
    paper.heading(f"{next(parts)}. {said(t('HOW IT IS CARRIED OUT'))}")
    carried = t(
        "The units carry out this plan. Whoever meets with difficulties tells the %(head)s, who "
        "sees to them.",
        head=office_name(Office.HEAD, calendar.kind, t),
    )
    paper.say(said(carried), before_signing=True)
    paper.closing(said(t("Recipients:")), recipients(head, t), signatures(head, t)[1])
    return paper


def _list_planned(calendar: YearCalendar) -> list[StepState]:
    """Leave out the steps that are the head's choice, unless she has dated or begun them."""

    def is_unplanned(state: StepState) -> bool:
        if state.step is YearStep.CROSS and YearStep.YEAR_REVIEW not in calendar.scheduled:
            return False
        is_choice = state.step is YearStep.PREPARATORY and state.link is None
        return calendar.is_optional(state) or (is_choice and state.at == state.usual_at)

    return [each for each in calendar.steps if each.done or not is_unplanned(each)]


def _beginning(words: str) -> str:
    """With a capital letter, as a cell begins."""
    return words[:1].upper() + words[1:]
