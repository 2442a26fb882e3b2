"""A review's decisions in words: their names, and what they wait for."""

from collections.abc import Sequence
from typing import NamedTuple

from markupsafe import Markup

from handlers.scoring.appraising_first import offer_required_appraisal
from handlers.toolkit.formatting import office_name, period_name
from handlers.toolkit.i18n import Translator, load_cluster_translator
from handlers.toolkit.screen import Button, button
from handlers.toolkit.turn import Turn
from handlers.voting.due_decisions.awaited_sheets import (
    list_ways_to_sheets,
    name_awaited_sheets,
)
from handlers.voting.wording.motion_words import name_table_motion
from models.elections.queries.election import OFFICE_OF
from models.scoring.tables import PeriodCode
from models.voting.queries.deciding.decision_obstacles import (
    Obstacle,
    find_obstacle,
    find_running_vote,
)
from models.voting.queries.deciding.due_decisions import (
    Decision,
    ReviewState,
    classify_decision,
    list_vacant_offices,
)


class Waiting(NamedTuple):
    """Why a decision cannot be voted on now, and the button that leads there."""

    reason: Markup
    remedy: Button
    alternatives: Sequence[Button] = ()
    advice: Markup | None = None
    """What the head has to do, if the button does not say it."""


def name_decision(turn: Turn, review: ReviewState, decision: Decision) -> Markup:
    """Name a decision that is due; an election by the offices that are still vacant."""
    t = turn.t
    if decision is Decision.TABLE:
        return name_table_motion(review.year, t, is_mid_year=review.code is PeriodCode.MID_YEAR)
    if decision is Decision.POINTS:
        return t("One unit's points")
    if decision is Decision.HONOURS:
        return t("Honours")

    vacant = list_vacant_offices(turn.session, review)
    offices = [office_name(OFFICE_OF[kind], review.cluster.kind, t) for kind in vacant]
    return t(
        "Election of the %(office)s for %(year)s", office=t.joined(offices), year=review.year + 1
    )


def explain_waiting(turn: Turn, review: ReviewState, decision: Decision) -> Waiting | None:
    """Say what a decision waits for; None if it can be put to the vote."""
    t = turn.t
    obstacle = find_obstacle(turn.session, review, decision, turn.now)
    if obstacle is None:
        return None

    if obstacle is Obstacle.OPEN_VOTE and (
        vote := find_running_vote(turn.session, review, decision)
    ):
        link = button(t("See the vote"), "voting.follow", vote.id)
        if decision is classify_decision(vote):
            return Waiting(t("being voted on"), link)
        advice = t("Count or cancel that vote first.")
        return Waiting(t("another vote is still open"), link, advice=advice)

    if obstacle is Obstacle.AWAITED_SHEETS and review.period:
        remedy, *alternatives = list_ways_to_sheets(turn, review.period)
        return Waiting(name_awaited_sheets(turn, review.period), remedy, alternatives)
    if obstacle is Obstacle.REQUIRED_APPRAISAL and review.period:
        reason = t("the cluster's rules require every sheet to be appraised")
        return Waiting(reason, offer_required_appraisal(turn, review.period))

    period_id = review.period.id if review.period else 0
    return {
        Obstacle.SHEETS: Waiting(
            t("no sheet has been submitted"),
            button(t("📊 Progress board"), "board.show", period_id),
        ),
        Obstacle.CROSS_SCORING: Waiting(
            t("cross-scoring is still open"),
            button(t("🔒 Close cross-scoring"), "cross.closing", period_id),
        ),
        Obstacle.APPRAISAL: Waiting(
            t("an appraisal is unfinished"), button(t("⚖️ Appraisal"), "appraisal.show", period_id)
        ),
        Obstacle.EXPLANATIONS: Waiting(
            t("an explanation is unanswered"), button(t("⚖️ Appraisal"), "appraisal.show", period_id)
        ),
        Obstacle.OBJECTIONS: Waiting(
            t("an objection is unanswered"),
            button(t("💬 Objections"), "objections.objections", period_id),
        ),
        Obstacle.REQUEST: Waiting(
            t("a correction awaits confirmation"),
            button(t("See the request"), "agreeing.second", period_id),
        ),
        Obstacle.LOCK: Waiting(
            t("the table has to be locked"),
            button(t("➡️ Agree and lock"), "agreeing.next", period_id),
        ),
        Obstacle.TABLE: Waiting(
            t("the table is not approved yet"), offer_decision(turn, review, Decision.TABLE)
        ),
    }[obstacle]


def offer_decision(turn: Turn, review: ReviewState, decision: Decision) -> Button:
    """Return the button to a decision's read-back, for a screen other than their list."""
    t = turn.t
    labels = {Decision.TABLE: t("Vote on the scores"), Decision.HONOURS: t("Vote on the honours")}
    label = labels.get(decision) or name_decision(turn, review, decision)
    return button(label, "decide.show", *review.key, decision)


def name_review_session(review: ReviewState) -> str:
    """Return the title of a review's session without a meeting, in the cluster's language."""
    return period_name(review.code, review.year, load_cluster_translator(review.cluster)).unescape()


def say_changed_meanwhile(t: Translator) -> Markup:
    """Say that a button did nothing, because its read-back is no longer true."""
    return t("⚠️ Nothing was done, because this has changed meanwhile. Please read it again.")
