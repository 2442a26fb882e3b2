"""The head and the deputy see what the calendar will do, and postpone or stop it."""

from datetime import datetime

from handlers.autopilot import view
from handlers.autopilot.notices_view import ask_for_deadline
from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.year.review_deadlines import parse_review_code
from models.autopilot.actions import settings as act
from models.autopilot.actions.opening import postpone_opening
from models.autopilot.queries.reviews import list_coming_reviews
from models.people import access
from models.people.access import Right
from models.people.tables import ScoringScope
from models.shared.refusals import UnknownButton


@on.show("autopilot.show")
def show_settings(turn: Turn, cluster_id: int) -> Screen:
    """Show what the bot does by itself, with the choices that the reader has."""
    seat = access.get_seat(turn.me, cluster_id)
    access.require_right(turn.me, cluster_id, Right.OPEN_SCORING, seat.finishes)
    cluster = access.load_own_cluster(turn.session, turn.me, cluster_id)
    reviews = list_coming_reviews(turn.session, cluster_id, turn.now)
    is_head = access.holds_right(turn.me, cluster_id, Right.RUN)
    return view.render_settings(cluster, reviews, turn.t, is_head=is_head)


def _confirm_change(turn: Turn, cluster_id: int) -> Screen:
    """Say how things stand now. It offers no change, which a repeated letter would make."""
    cluster = access.load_own_cluster(turn.session, turn.me, cluster_id)
    reviews = list_coming_reviews(turn.session, cluster_id, turn.now)
    return view.render_receipt(cluster, reviews, turn.t)


@on.act("autopilot.postpone", idempotent=True, light=True)
def postpone_scoring(turn: Turn, cluster_id: int, year: int, code: str, at: datetime) -> Screen:
    """Let self-scoring open on a later day."""
    if abs(year - turn.get_current_year(cluster_id)) > 1:
        raise UnknownButton
    postpone_opening(turn.session, turn.me, cluster_id, year, parse_review_code(code), at, turn.now)
    return _confirm_change(turn, cluster_id)


@on.act("autopilot.opening", idempotent=True, light=True)
def choose_opening_mode(turn: Turn, cluster_id: int, automatic: bool) -> Screen:
    """Let self-scoring open by itself, or not. Say so if that comes too late for a review."""
    act.set_opening_mode(turn.session, turn.me, cluster_id, turn.now, automatic=automatic)

    for review in list_coming_reviews(turn.session, cluster_id, turn.now):
        if automatic and review.is_too_late_to_open:
            return ask_for_deadline(review, turn.t, is_head=False)
    return _confirm_change(turn, cluster_id)


@on.act("autopilot.scoring", idempotent=True, light=True)
def choose_scoring_scope(turn: Turn, cluster_id: int, scope: ScoringScope) -> Screen:
    """Choose at which reviews the cluster scores."""
    act.set_scoring_scope(turn.session, turn.me, cluster_id, scope, turn.now)
    return _confirm_change(turn, cluster_id)


@on.act("autopilot.reminders", idempotent=True, light=True)
def switch_review_reminders(turn: Turn, cluster_id: int, is_on: bool) -> Screen:
    """Stop or resume the calendar's reminders."""
    act.set_review_reminders(turn.session, turn.me, cluster_id, turn.now, on=is_on)
    return _confirm_change(turn, cluster_id)
