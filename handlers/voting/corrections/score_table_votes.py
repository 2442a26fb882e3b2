"""A score table that changed after it was put to the vote: the letter, and the next vote."""

from collections.abc import Mapping
from typing import Any

from handlers.scoring.wording.approval_words import describe_approval
from handlers.toolkit import on
from handlers.toolkit.formatting import period_name
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import Screen, button, compose
from handlers.toolkit.turn import Turn
from handlers.voting.deciding.read_back import show_decision
from handlers.voting.open_votes.opening import preview_drafts
from handlers.voting.preparing import agenda, motion
from models.people.access import Right, get_seat, may_in_review
from models.scoring import access
from models.scoring.rules.stages import TableApproval
from models.shared.refusals import StaleCard
from models.voting.queries.deciding.due_decisions import Decision
from models.voting.queries.deciding.score_table_votes import (
    find_approval,
    find_voted_version,
    list_table_motions,
)
from models.voting.queries.motion import find_last_agenda_position
from models.voting.tables import MotionState


@on.act("agreeing.revote")
def put_score_table_on_agenda(turn: Turn, period_id: int) -> Screen:
    """Put the present version on the agenda of the last vote, and offer the head to open it."""
    period = access.load_period(turn.session, turn.me, period_id, Right.PREPARE)
    approval = find_approval(turn.session, period)
    if not approval.needs_vote:
        raise StaleCard
    motions = list_table_motions(turn.session, period)
    if not motions:  # all were void
        return show_decision(turn, period.cluster_id, period.year, period.code, Decision.TABLE)

    last = motions[-1]
    is_pending = last.state is MotionState.DRAFT or (
        last.state is MotionState.OPEN and find_voted_version(turn.session, last) == period.version
    )
    if not is_pending:
        place = find_last_agenda_position(turn.session, last.session_id)
        motion.add_motion(turn, last.session_id, last.kind, place)
        last = list_table_motions(turn.session, period)[-1]
    is_settled = period.stage.is_fixed or approval is TableApproval.REJECTED
    is_ready = last.state is MotionState.DRAFT and is_settled
    if is_ready and may_in_review(turn.me, period, Right.RUN):
        return preview_drafts(turn, last.session_id, only=last.id)
    return agenda.show_agenda(turn, last.session_id)


@on.letter("table-changed", calls=True)
def write_table_changed_notice(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a member that the table is no longer the one that was voted on."""
    period = access.load_period(turn.session, turn.me, params["period"])
    t = turn.t
    approval = find_approval(turn.session, period)
    if approval is not TableApproval.OUTDATED:
        return None
    layout = Layout(
        t("Score table · %(period)s", period=period_name(period.code, period.year, t)),
        context=get_seat(turn.me, period.cluster_id).cluster_name,
        body=describe_approval(approval, period.version, t),
    )
    look = button(t("🏆 Score table"), "ranking.show", period.id, 0, style="primary")
    return compose(layout, ((look,),))
