"""The honours step: the ranking with an honour beside each unit, and the button that opens it."""

from dataclasses import replace

from handlers.honours.honour_plan_view import (
    choose_top_rows,
    explain_suggested_honours,
    lay_out_ranking,
    list_levels,
    list_plan_links,
    warn_of_quotas,
)
from handlers.toolkit.layout import Layout
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, button, join_lines
from handlers.voting.chair_screen.panel import Panel, StepContext
from handlers.voting.chair_screen.vote_panels import render_next_votes_panel
from handlers.voting.chair_screen.waiting_panel import render_waiting_panel
from models.honours.queries.honour_plan import HonourPlan, PlanRow, load_plan
from models.people.access import Right
from models.voting.queries.deciding.decision_obstacles import Obstacle
from models.voting.queries.preparing.agenda import find_running_meeting
from models.voting.rules.conference import StepKind, StepProgress


def render_honours_panel(context: StepContext) -> Panel:
    """Show who is suggested for what. The head changes any row and opens the votes."""
    t = context.turn.t
    meeting = context.conference.meeting
    is_over = meeting.closed_at is not None
    plan = load_plan(
        context.turn.session,
        meeting.cluster_id,
        meeting.year,
        suggests=not is_over,
        asks_level=True,
        meeting=find_running_meeting(context.turn.session, meeting.cluster_id, context.turn.now),
    )
    is_pending = context.step.state is StepProgress.PENDING
    if plan is None or (is_pending and context.obstacle is Obstacle.TABLE):
        scores = button(t("Review the scores"), "chair.show", meeting.id, StepKind.TABLE)
        return replace(render_waiting_panel(context, Layout(context.title)), action=scores)

    panel = render_next_votes_panel(context) or Panel(
        Layout(context.title), _offer_next(context, plan)
    )
    votes = context.next_votes
    may_edit = context.may(Right.RUN) and not is_over
    if plan.lacks_level and may_edit and not votes.drafts:
        layout = Layout(context.title, question=t("Choose the level of honours"))
        return Panel(layout, links=(panel.action,), rows=list_levels(plan, meeting.id, t))
    if votes.lot or votes.again:
        return panel
    if votes.can_open:
        count = len(votes.drafts) + len(votes.new)
        label = t.n(
            "Open the vote on %(count)s honour", "Open the vote on %(count)s honours", count
        )
        panel = replace(panel, action=context.offer_act(label, "chair.open"))

    # A change after the step is made in the year's list, and returns there.
    is_done = (
        context.step.state is StepProgress.DONE and context.step is not context.conference.current
    )
    meeting_id = 0 if is_done else meeting.id

    def route_of(row: PlanRow) -> str:
        return (
            pack("honours.row", plan.cluster_id, plan.year, row.unit_id, meeting_id)
            if may_edit
            else ""
        )

    ranking = lay_out_ranking(choose_top_rows(plan), route_of, t)
    quorum = context.conference.quorum
    is_short = votes.new and quorum.present < quorum.units
    layout = Layout(
        context.title,
        body=join_lines(
            may_edit and explain_suggested_honours(plan, t),
            # A prepared motion for which no honour was chosen has no place in the rows.
            *(draft.title for draft in votes.drafts if not draft.subject.get("honour")),
        ),
        entries=(*warn_of_quotas(plan, t, may_edit=may_edit), *ranking.entries),
        footnote=t("Only the units present can vote.") if is_short else "",
        confirms_list=votes.can_open and context.turn.by_page,
    )
    links = list_plan_links(plan, meeting_id, t) if may_edit else []
    period = context.conference.period
    if votes.can_open and period and context.obstacle is Obstacle.REQUEST:
        # The suggested honours rest on ranks that are about to change.
        layout = replace(layout, body=t("The request is awaiting confirmation."))
        look = button(t("See the request"), "agreeing.second", period.id)
        panel = replace(panel, action=look, links=(panel.action, *panel.links))
    return replace(panel, layout=layout, links=(*links, *panel.links), table=ranking.table)


def _offer_next(context: StepContext, plan: HonourPlan) -> Button | None:
    """Return the main button while there is nothing to vote on."""
    t = context.turn.t
    key = (plan.cluster_id, plan.year)
    if planned := plan.list_without_vote():
        label = t.n("Propose %(count)s unit", "Propose %(count)s units", len(planned))
        return context.offer_act(label, "chair.propose")
    if context.step.state is StepProgress.PENDING:
        label = t("Choose a unit to propose")
        return context.offer(label, "honours.units", *key, context.conference.meeting_id)
    return button(t("List of proposals"), "honours.show", *key)
