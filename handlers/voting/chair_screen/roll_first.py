"""On the day of a review's meeting, ask for the roll before any of its decisions.

Only the roll tells a vote who is absent, so that its count need not wait for them.
"""

from dataclasses import replace

from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, compose
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.chair_view import load_meeting_step
from handlers.voting.chair_screen.step_panels import render_roll_call_panel
from handlers.voting.opening_preview.opening_plan import OpeningPlan
from handlers.voting.opening_preview.opening_warnings import needs_roll_call
from models.voting.queries.deciding.due_decisions import (
    Decision,
    classify_decision,
    find_review_of_vote,
    find_roll_before_vote,
    is_decision_open,
)
from models.voting.queries.preparing.opening import Opening, load_voting_rules
from models.voting.rules.conference import StepKind
from models.voting.rules.motion import VotingForm, build_usual_terms, read_terms
from models.voting.tables import Motion

_KEY = "after_roll"


def ask_roll(turn: Turn, meeting_id: int, route: str, remote_route: str) -> Screen:
    """Ask for the roll in place of the screen at `route`, which is shown afterwards."""
    screen = render_roll_question(turn, meeting_id, remote_route)
    return replace(screen, route=route, kept={_KEY: [meeting_id, route]})


def ask_roll_for_agenda(turn: Turn, state: Opening, plan: OpeningPlan) -> Screen | None:
    """Ask for the roll if one of the planned motions is a decision that waits for it."""
    chosen = plan.list_chosen(state)
    # Motions whose own rules need the roll cannot be voted on remotely, as their preview says.
    if plan.is_remote or state.at_meeting or needs_roll_call(state, chosen):
        return None

    for draft in chosen:
        motion = turn.session.get_one(Motion, draft.motion_id)
        if meeting := find_roll_before_vote(turn.session, motion, turn.now):
            preview = pack("voting.open", state.session_id)
            # Only a meeting's own agenda knows who is absent.
            is_alone_elsewhere = len(chosen) == 1 and state.meeting_id != meeting.id
            in_hall = _find_read_back(turn, motion) if is_alone_elsewhere else None
            remote = pack("voting.remote", state.session_id)
            screen = ask_roll(turn, meeting.id, in_hall or preview, remote)
            return replace(screen, route=preview, kept={**screen.kept, **plan.to_kept()})
    return None


def _find_read_back(turn: Turn, motion: Motion) -> str | None:
    """Return the route that reads the usual vote on the table back, unless that needs no vote.

    Any other motion has nominees, points or rules of its own, which the read-back would lose.
    """
    review = find_review_of_vote(turn.session, motion, turn.now)
    if review is None or classify_decision(motion) is not Decision.TABLE:
        return None

    is_open = is_decision_open(turn.session, review, Decision.TABLE)
    if is_open and _has_usual_rules(turn, motion, review.year):
        return pack("decide.show", *review.key, Decision.TABLE)
    return None


def _has_usual_rules(turn: Turn, motion: Motion, year: int) -> bool:
    """Say whether a motion is a named vote with the majority and quorum of the cluster's rules."""
    terms = read_terms(motion.terms)
    ballot = load_voting_rules(turn.session, motion.cluster_id, year)
    usual = build_usual_terms(motion.kind, ballot, terms.source)
    is_same = terms.thresholds == usual.thresholds and terms.quorum == usual.quorum
    return is_same and motion.form is VotingForm.OPEN


def render_roll_question(turn: Turn, meeting_id: int, remote_route: str) -> Screen:
    """Ask who is absent, as the chair's screen does, and offer a remote vote instead."""
    t = turn.t
    context = load_meeting_step(turn, meeting_id, StepKind.ROLL)
    panel = render_roll_call_panel(context)
    layout = replace(
        panel.layout, title=t("The cluster meets today: roll call first"), section=t("Open a vote")
    )
    rows = make_rows(
        *panel.list_rows(),
        Button(t("No meeting, vote remotely").unescape(), remote_route),
        make_back_row(t, "decide.list", context.conference.cluster.id),
    )
    return compose(layout, rows, route=pack("chair.show", meeting_id), is_dialog=True)


def get_route_after_roll(turn: Turn, meeting_id: int) -> str | None:
    """Return the route of the screen for which a meeting's roll is being called, if any."""
    kept_id, route = turn.kept.get(_KEY, (None, ""))
    return str(route) if kept_id == meeting_id else None
