"""Put the confirmation of provisional results before what would make something final."""

from dataclasses import replace

from handlers.toolkit.layout import Status
from handlers.toolkit.route import get_route_name
from handlers.toolkit.screen import Button, button, join_lines
from handlers.voting.chair_screen.panel import Panel, StepContext
from handlers.voting.result_screens.provisional_results_view import (
    explain_confirmation,
    offer_confirmation,
)
from models.people.access import Right
from models.voting.queries.hall.provisional_results import list_provisional
from models.voting.queries.hall.witnessing import list_counted_lists

_FINAL_ROUTES = frozenset(
    {"chair.close", "chair.papers", "dossier.show", "election.show", "agreeing.next", "lots.show"}
)


def require_confirmation(context: StepContext, panel: Panel) -> Panel:
    """While results are provisional, offer their confirmation in place of final actions."""
    turn = context.turn
    t = context.turn.t
    meeting = context.conference.meeting
    pending = list_provisional(turn.session, meeting.cluster_id, meeting.year)
    if not pending:
        return panel
    session_id = pending[0].session_id
    lists = list_counted_lists(turn.session, session_id, turn.now)
    is_asked = all(hand_list.asked_at for hand_list in lists)
    layout = replace(
        panel.layout,
        status=Status(t("Waiting for a witness"), "waiting") if is_asked else panel.layout.status,
        body=join_lines(panel.layout.body, explain_confirmation(lists, turn.now, t)),
    )
    action = None
    if context.may(Right.RUN):
        action = offer_confirmation(lists, turn.now, t, context.step.kind)
    look = button(t("See the list of hands"), "hands.check", session_id) if is_asked else None
    links = tuple(link for link in panel.links if not _is_final(link))
    if _is_final(panel.action) or is_asked:
        other = None if _is_final(panel.action) else panel.action
        return replace(panel, layout=layout, action=action, links=(look, other, *links))
    return replace(panel, layout=layout, links=(*links, action))


def _is_final(action: Button | None) -> bool:
    return action is not None and get_route_name(action.to) in _FINAL_ROUTES
