"""The question "hands, phones or paper?" of every step that decides something."""

from collections.abc import Collection
from dataclasses import replace

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details
from handlers.toolkit.screen import Button, join_lines
from handlers.voting.chair_screen.panel import Panel, StepContext
from handlers.voting.wording.motion_words import make_choice_button
from models.people.access import Right
from models.voting.rules.voting_method import (
    Manner,
    find_offered_manner,
    fit_form,
    list_possible_manners,
)


def offer_voting_methods(context: StepContext) -> tuple[Button, ...]:
    """Return the row of manners for the step's next votes; empty if there is nothing to choose."""
    t = context.turn.t
    conference = context.conference
    planned = context.next_votes.planned
    if not planned or not context.may(Right.RUN) or conference.meeting.closed_at is not None:
        return ()
    allowed = _list_manners(context)
    forms = {
        fit_form(motion.form, motion.kind, is_paper_only=conference.is_paper_only)
        for motion in planned
    }
    chosen = {find_offered_manner(form, conference.manner, allowed) for form in forms}
    choices = tuple(
        make_choice_button(
            name_manner(manner, allowed, t),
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
    notes = []
    if choices and Manner.PHONES not in _list_manners(context):
        notes.append(t("A secret ballot by phone is not available: some units only have Zalo."))
    if not context.turn.by_page:
        choices = tuple(replace(choice, role="link") for choice in choices)
        if notes:
            layout = replace(layout, details=Details(t("Method"), notes.pop()))
        unusual = (x for x in choices if x.selected and not x.to.endswith(Manner.PHONES))
        names = (choice.label.removeprefix("✅ ") for choice in unusual)
        notes = [t("Voting method: %(form)s.", form=x) for x in names if x not in layout.to_text()]
    layout = replace(layout, footnote=join_lines(*notes, layout.footnote))
    return replace(panel, layout=layout, choices=choices)


def _list_manners(context: StepContext) -> list[Manner]:
    conference = context.conference
    kinds = [motion.kind for motion in context.next_votes.planned]
    return list_possible_manners(kinds, conference.ballot, is_paper_only=conference.is_paper_only)


def name_manner(manner: Manner, offered: Collection[Manner], t: Translator) -> Markup:
    """Name one of the manners on offer; where phones can vote in two, each says which it is."""
    if manner is Manner.PHONES and Manner.NAMED in offered:
        return t("On phones, secret")
    return {
        Manner.HANDS: t("By show of hands"),
        Manner.PHONES: t("On phones"),
        Manner.NAMED: t("On phones, by name"),
        Manner.PAPER: t("Paper ballots"),
    }[manner]
