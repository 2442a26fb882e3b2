"""Lead the head from one decision of a review to the next, and at last to publishing."""

from dataclasses import replace

from handlers.elections.record_term_button import make_record_term_button
from handlers.scoring.score_table.pending_vote import (
    describe_table_after_vote,
    find_pending_vote,
)
from handlers.toolkit.screen import Button, Screen, button
from handlers.toolkit.turn import Turn
from handlers.voting.due_decisions.programme_entries import list_programme_entries
from handlers.voting.due_decisions.words import offer_decision
from handlers.voting.wording.motion_words import extend_letter
from models.people.access import (
    Right,
    get_chaired_year,
    get_led_year,
    holds_right,
    may_in_review,
)
from models.scoring.rules.stages import Stage
from models.voting.queries.conferences.conference_plan import find_decision_awaiting_round
from models.voting.queries.conferences.programme import list_motions
from models.voting.queries.deciding.decision_obstacles import find_obstacle
from models.voting.queries.deciding.due_decisions import (
    Decision,
    ReviewState,
    find_next_decision,
    find_review_of_vote,
    find_review_to_decide,
    is_motion_on,
    list_open_decisions,
)
from models.voting.queries.motion import may_in_vote
from models.voting.queries.outcome.further_round import has_next_round
from models.voting.rules.further_round import calls_for_round
from models.voting.rules.motion import MotionKind
from models.voting.rules.tally import read_count
from models.voting.tables import Motion, MotionState, ReviewSession, is_set_aside


def list_own_decisions(turn: Turn, review: ReviewState) -> list[Decision]:
    """List the decisions that the reader may open; an outgoing head holds no election."""
    if not may_in_review(turn.me, review.key, Right.RUN):
        return []
    return [
        decision
        for decision in list_open_decisions(turn.session, review)
        if _may_open(turn, review, decision)
    ]


def _may_open(turn: Turn, review: ReviewState, decision: Decision) -> bool:
    is_election = decision is Decision.ELECTION
    year = get_chaired_year(turn.me, review.cluster.id) if is_election else review.year
    chair = turn.me.grant_review_chair_rights(review.year, review.code)
    return holds_right(chair, review.cluster.id, Right.RUN, year)


def has_own_decisions(turn: Turn, cluster_id: int) -> bool:
    """Say whether the list of decisions has a line that the reader may open."""
    if not holds_right(
        turn.me.grant_chair_rights(), cluster_id, Right.RUN, get_led_year(turn.me, cluster_id)
    ):
        return False
    review = find_review_to_decide(turn.session, cluster_id, turn.now)
    if review and list_own_decisions(turn, review):
        return True
    return bool(list_programme_entries(turn, cluster_id, review))


def offer_next_step(turn: Turn, review: ReviewState) -> Button | None:
    """Return the button to the review's next decision, or to what ends it.

    There is none while that decision is being voted on, and at a meeting, whose chair's screen
    leads on by itself.
    """
    if review.meeting or not holds_right(turn.me, review.cluster.id, Right.RUN, review.year):
        return None

    motions = list_motions(turn.session, cluster_id=review.cluster.id, year=review.year)
    tied = find_decision_awaiting_round(turn.session, review, motions)
    if tied and _may_open(turn, review, tied) and not find_obstacle(turn.session, review, tied):
        return button(turn.t("▶️ Open the next round"), "decide.show", *review.key, tied)

    decision = find_next_decision(turn.session, review)
    if decision and _may_open(turn, review, decision):
        running = (motion for motion in motions if motion.state is MotionState.OPEN)
        is_running = any(is_motion_on(turn.session, x, review, decision) for x in running)
        return None if is_running else offer_decision(turn, review, decision)
    if review.period and review.period.stage is Stage.LOCKED:
        return _offer_publishing(turn, review.period.id)
    return make_record_term_button(turn, review.cluster.id, review.year)


def offer_publishing_instead(turn: Turn, review: ReviewState) -> Button | None:
    """Return the button to publishing, if only optional remote votes would come before it."""
    period = review.period
    if review.meeting or period is None or period.stage is not Stage.LOCKED:
        return None
    decision = find_next_decision(turn.session, review)
    if decision not in (Decision.HONOURS, Decision.ELECTION):
        return None
    motions = list_motions(turn.session, cluster_id=review.cluster.id, year=review.year)
    is_tied = find_decision_awaiting_round(turn.session, review, motions) is not None
    if is_tied or not _may_open(turn, review, decision):
        return None
    return _offer_publishing(turn, period.id)


def _offer_publishing(turn: Turn, period_id: int) -> Button:
    return button(turn.t("Publish the result"), "decide.publishing", period_id)


def offer_next_round(turn: Turn, motion: Motion) -> Button | None:
    """Return the head's button to the further round or the lot that a count still calls for."""
    if motion.state is not MotionState.CLOSED or is_set_aside(motion):
        return None
    if not may_in_vote(turn.session, turn.me, motion, Right.RUN):
        return None
    count = read_count(motion.result)
    if count.further == "lot":
        return button(turn.t("🎲 Drawing of lots"), "lots.show", motion.id)
    if not calls_for_round(count) or has_next_round(turn.session, motion.id):
        return None
    return button(turn.t("▶️ Open the next round"), "results.round", motion.id)


def add_consequences(turn: Turn, screen: Screen, motion_id: int) -> Screen:
    """Add to a result whether the table is locked, and the head's next step."""
    motion = turn.session.get_one(Motion, motion_id)
    review = find_review_of_vote(turn.session, motion, turn.now) if motion.closed_at else None
    if review is None:
        next_round = offer_next_round(turn, motion)
        return lead_with_step(screen, next_round) if next_round else screen

    period = review.period if motion.kind is MotionKind.SCORE_TABLE else None
    pending = find_pending_vote(turn, period) if period else None
    if period and pending:
        screen = extend_letter(screen, footnote=describe_table_after_vote(turn, period, pending))
    elif period and period.published_at == motion.closed_at:  # a corrected table, by this count
        screen = extend_letter(screen, footnote=turn.t("📣 The result has been published."))
    elif period and period.locked_at == motion.closed_at:
        screen = extend_letter(screen, footnote=turn.t("🔒 The table is agreed and locked."))

    is_at_meeting = turn.session.get_one(ReviewSession, motion.session_id).meeting_id is not None
    is_awaited = pending is not None or not is_at_meeting
    if is_awaited and review.meeting and may_in_review(turn.me, review.key, Right.RUN):
        back = button(turn.t("Back to the meeting"), "chair.show", review.meeting.id)
        return lead_with_step(screen, back)

    step = None if is_at_meeting else offer_next_step(turn, review)
    if step is None:
        return screen
    if ending := offer_publishing_instead(turn, review):
        screen = replace(screen, rows=((ending,), *screen.rows))
    return lead_with_step(screen, pending.step if pending else step)


def lead_with_step(screen: Screen, step: Button) -> Screen:
    """Make a step the screen's main button, above those that it has."""
    others = (tuple(replace(link, style="") for link in row) for row in screen.rows)
    return replace(screen, rows=((replace(step, style="primary"),), *others)).with_letter(
        urgency="normal"
    )
