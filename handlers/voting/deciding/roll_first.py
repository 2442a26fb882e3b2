"""On the day of a review's meeting, ask for the roll before any of its decisions.

Only the roll tells a vote who is absent, so that its count need not wait for them.
"""

from dataclasses import replace

from handlers.navigation import make_back_row
from handlers.route import pack
from handlers.screen import Button, Screen, compose
from handlers.turn import Turn
from handlers.voting.conference.chair_view import load_meeting_step
from handlers.voting.conference.step_panels import render_roll_call_panel
from handlers.voting.deciding.planned_vote import keep_planned_vote
from handlers.year.layout_parts import make_rows
from models.voting.queries.due_decisions import Decision, ReviewState
from models.voting.rules.conference import StepKind

_KEY = "decision_after_roll"


def ask_roll(turn: Turn, review: ReviewState, decision: Decision, meeting_id: int) -> Screen:
    """Ask for the roll, after which the decision is read back."""
    remote = pack("decide.remote", *review.key, decision)
    screen = render_roll_question(turn, meeting_id, remote)
    screen = replace(screen, route=pack("decide.show", *review.key, decision))
    return keep_waiting_decision(turn, screen, meeting_id, decision)


def render_roll_question(turn: Turn, meeting_id: int, remote_route: str) -> Screen:
    """Ask who is absent, as the chair's screen does, and offer to vote from afar instead."""
    t = turn.t
    context = load_meeting_step(turn, meeting_id, StepKind.ROLL)
    panel = render_roll_call_panel(context)
    layout = replace(
        panel.layout, title=t("The cluster meets today: roll call first"), section=t("Open a vote")
    )
    rows = make_rows(
        *panel.list_rows(),
        Button(t("No meeting, vote from afar").unescape(), remote_route),
        make_back_row(t, "decide.list", context.conference.cluster.id),
    )
    return compose(layout, rows, route=pack("chair.show", meeting_id))


def get_waiting_decision(turn: Turn, meeting_id: int) -> Decision | None:
    """Return the decision for which a meeting's roll is being called, if the card keeps one."""
    kept_id, decision = turn.kept.get(_KEY, (None, ""))
    return Decision(decision) if kept_id == meeting_id else None


def keep_waiting_decision(
    turn: Turn, screen: Screen, meeting_id: int, decision: Decision
) -> Screen:
    """Carry a decision, with what the head has said about it, over a screen of the roll call."""
    return keep_planned_vote(turn, replace(screen, kept={_KEY: [meeting_id, decision.value]}))
