"""The panel of a step whose decision waits, in the words of the list of decisions."""

from dataclasses import replace

from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import join_lines
from handlers.voting.chair_screen.panel import Panel, StepContext
from handlers.voting.due_decisions.words import explain_waiting
from models.people.access import Right
from models.voting.queries.deciding.due_decisions import Decision


def render_waiting_panel(context: StepContext, layout: Layout) -> Panel:
    """Put a step's obstacle into its layout, and lead the chair to what removes it."""
    waiting = explain_waiting(context.turn, context.conference.review, Decision(context.step.kind))
    if waiting is None:
        return Panel(layout)

    reason = context.turn.t("Not ready for a vote: %(reason)s.", reason=waiting.reason)
    if not context.may(Right.RUN):
        return Panel(replace(layout, body=reason))
    layout = replace(layout, body=join_lines(reason, waiting.advice))
    return Panel(layout, waiting.remedy, tuple(waiting.alternatives))
