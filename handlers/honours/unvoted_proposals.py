"""Read back the honours that the head would propose without a vote."""

from handlers.honours.honour_plan_view import confirm_proposing_without_vote
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.honours.queries.honour_plan import HonourPlan
from models.honours.queries.unvoted_honours import list_bypassing
from models.people.queries.consent import needs_second_office


def read_back_proposals(turn: Turn, plan: HonourPlan) -> Screen:
    """Ask whether the cluster has agreed on these honours, and say who else has to confirm."""
    session = turn.session
    unvoted = [(pick.unit_id, pick.honour.code) for pick in plan.recordable if pick.vote is None]
    is_bypassing = bool(list_bypassing(session, plan.cluster_id, plan.year, unvoted))
    needs_consent = is_bypassing and needs_second_office(session, turn.me, plan.cluster_id)
    return confirm_proposing_without_vote(plan, turn.t, needs_consent=needs_consent)
