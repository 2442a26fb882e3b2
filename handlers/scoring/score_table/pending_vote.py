"""What a score table waits for once it has been put to the vote, and the head's way on."""

from typing import NamedTuple

from markupsafe import Markup

from handlers.scoring.wording.approval_words import summarize_approval
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Button, button, join_lines
from handlers.toolkit.turn import Turn
from models.scoring.queries.score_table.unfinished_work import count_unanswered
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import ExchangeKind, Period
from models.voting.queries.deciding.due_decisions import Decision
from models.voting.queries.deciding.score_table_votes import (
    count_objections_to_approved_table,
    find_approval,
    find_unsettled_vote,
    is_table_changed,
)
from models.voting.tables import MotionState


class PendingVote(NamedTuple):
    """Why a vote has not settled its table, and the head's button that leads on."""

    reason: Markup
    step: Button
    is_running: bool = False
    has_passed: bool = False

    @property
    def is_under_way(self) -> bool:
        """Whether the vote has yet to take effect, so that no way round it is offered."""
        return self.is_running or self.has_passed


def find_pending_vote(turn: Turn, period: Period) -> PendingVote | None:
    """Find what stands between a vote and its table's lock or publication; None if nothing does."""
    t = turn.t
    if period.voted_version is None:
        return None
    vote = find_unsettled_vote(turn.session, period)
    if vote is None:
        return _find_waiting_objections(turn, period)

    is_running = vote.state is MotionState.OPEN
    if is_running and not is_table_changed(turn.session, vote):
        follow = button(t("See the vote"), "voting.follow", vote.id)
        return PendingVote(t("The units are voting on the score table."), follow, is_running=True)

    reason = summarize_approval(find_approval(turn.session, period), t)
    review = (period.cluster_id, period.year, period.code)
    again = button(t("🗳 Vote again"), "decide.show", *review, Decision.TABLE)
    waiting = count_unanswered(turn.session, period.id, ExchangeKind.OBJECTION)
    return PendingVote(
        reason or t("The vote on the score table has ended without a result."),
        _offer_objections(period, waiting, t) if waiting else again,  # a new vote waits for them
        is_running,
    )


def _find_waiting_objections(turn: Turn, period: Period) -> PendingVote | None:
    t = turn.t
    if period.stage is not Stage.REVIEW:
        return None
    waiting = count_objections_to_approved_table(turn.session, period)
    if not waiting:
        return None

    reason = t.n(
        "The table has passed, but is not locked yet: %(count)s objection awaits its answer.",
        "The table has passed, but is not locked yet: %(count)s objections await their answers.",
        waiting,
    )
    return PendingVote(reason, _offer_objections(period, waiting, t), has_passed=True)


def _offer_objections(period: Period, waiting: int, t: Translator) -> Button:
    label = t.n("Answer %(count)s objection", "Answer %(count)s objections", waiting)
    return button(label, "objections.objections", period.id)


def describe_table_after_vote(turn: Turn, period: Period, pending: PendingVote) -> Markup:
    """Say below a vote's result that the table is still open; empty if it was locked before."""
    if period.stage.is_fixed:
        return Markup()
    if pending.has_passed:
        return pending.reason
    is_changed = find_approval(turn.session, period) is TableApproval.OUTDATED
    return join_lines(is_changed and pending.reason, turn.t("The table is not locked."))
