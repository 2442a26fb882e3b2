"""The question "hands, phones or paper?" of every step that decides something."""

from dataclasses import replace

from handlers.layout import Details
from handlers.screen import Button, join_lines
from handlers.voting.conference.panel import Panel, StepContext
from handlers.voting.words import make_choice_button
from models.people.access import Right
from models.voting.queries.conferences.conference import Conference
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.rules.voting_method import (
    Manner,
    choose_form,
    find_manner,
    fit_form,
    list_manners,
)


def offer_voting_methods(context: StepContext) -> tuple[Button, ...]:
    """Return the row of manners for the step's next votes; empty if there is nothing to choose."""
    t = context.turn.t
    conference = context.conference
    planned = context.next_votes.planned
    if not planned or not context.may(Right.RUN) or conference.meeting.closed_at is not None:
        return ()
    labels = {
        Manner.HANDS: t("By show of hands"),
        Manner.PHONES: t("On phones"),
        Manner.PAPER: t("Paper ballots"),
    }
    allowed = [
        manner
        for manner in Manner
        if all(_is_possible(manner, motion.kind, conference) for motion in planned)
    ]
    forms = {
        fit_form(motion.form, motion.kind, is_paper_only=conference.is_paper_only)
        for motion in planned
    }
    chosen = {find_manner(form, conference.manner) for form in forms}
    choices = tuple(
        make_choice_button(
            labels[manner],
            "chair.manner",
            conference.meeting_id,
            context.step.kind,
            conference.fingerprint,
            manner,
            selected={manner} == chosen,
        )
        for manner in allowed
    )
    return choices if len(choices) > 1 else ()


def explain_voting_method(context: StepContext, panel: Panel) -> Panel:
    """Say why phones are not among a panel's manners of voting; in a chat, make those minor."""
    t = context.turn.t
    layout = panel.layout
    choices = panel.choices
    planned = context.next_votes.planned if choices else ()
    notes = []
    if not all(_is_possible(Manner.PHONES, x.kind, context.conference) for x in planned):
        notes.append(
            t(
                "Voting by phone is not available: some units only have Zalo, where votes are not "
                "secret."
            )
        )
    if not context.turn.by_page:
        choices = tuple(replace(choice, role="link") for choice in choices)
        if notes:
            layout = replace(layout, details=Details(t("Method"), notes.pop()))
        unusual = (x for x in choices if x.selected and not x.to.endswith(Manner.PHONES))
        names = (choice.label.removeprefix("✅ ") for choice in unusual)
        notes = [t("Voting method: %(form)s.", form=x) for x in names if x not in layout.to_text()]
    layout = replace(layout, footnote=join_lines(*notes, layout.footnote))
    return replace(panel, layout=layout, choices=choices)


def _is_possible(manner: Manner, kind: MotionKind, conference: Conference) -> bool:
    if manner not in list_manners(kind, conference.ballot):
        return False
    is_secret = choose_form(manner, kind, conference.ballot) is VotingForm.SECRET
    return not (is_secret and conference.is_paper_only)
