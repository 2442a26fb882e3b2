"""The step of a preparatory meeting about next year's criteria."""

from dataclasses import replace

from handlers.consultation.words import name_document
from handlers.criteria.criteria import show_criteria_table
from handlers.criteria.outline import show_row_list
from handlers.criteria.unmatched_view import warn_of_unmatched
from handlers.criteria.version_words import summarize_criteria_changes
from handlers.toolkit import on
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.panel import Panel, StepContext
from handlers.voting.chair_screen.vote_panels import offer_rules
from handlers.voting.chair_screen.voting_method import offer_voting_methods
from models.consultation.actions.consulted_table import ensure_table
from models.consultation.queries import ConsultationState, find_consultation
from models.consultation.rules.consultation import ConsultedKind
from models.criteria.queries import (
    find_dropped_by_adoption,
    find_newest_version,
    find_previous_adopted_table,
)
from models.meetings.queries.meeting import load_meeting
from models.people.access import Right
from models.voting.queries.deciding.voted_criteria import find_base_version
from models.voting.queries.preparing.criteria_changes import compare_versions, find_voted_changes


def render_criteria_step_panel(context: StepContext) -> Panel:
    """Show what next year's table changes, and offer to edit it and to vote on it."""
    t = context.turn.t
    changes = _describe_table(context)
    consultations = _list_consultations(context)
    entries = tuple(_make_entry(context, *pair) for pair in consultations.items())
    panel = Panel(Layout(context.title, body=changes, entries=entries))
    if not context.next_votes.can_open:
        return panel
    meeting_id = context.conference.meeting_id
    edit = context.offer(t("Edit the criteria"), "chair.criteria", meeting_id, right=Right.MANAGE)
    if not changes:
        return Panel(replace(panel.layout, body=t("There is no adopted table yet.")), edit)
    for state in consultations.values():
        if state.ended_at is None and context.may(Right.MANAGE):
            return replace(panel, action=_offer_to_finish(context, state), links=(edit,))
    return replace(
        panel,
        action=context.offer_act(t("Open the vote on adopting them"), "chair.open"),
        links=(edit, offer_rules(context)),
        choices=offer_voting_methods(context),
    )


@on.act("chair.criteria")
def edit_criteria(turn: Turn, meeting_id: int) -> Screen:
    """Open next year's table in the row editor; it begins as a copy of the last one."""
    meeting = load_meeting(turn.session, turn.me, meeting_id, Right.RUN, lock=True)
    key = meeting.cluster_id, meeting.year + 1
    ensure_table(turn.session, turn.me, *key, turn.now)
    version = find_newest_version(turn.session, *key)
    return show_row_list(turn, version.id) if version else show_criteria_table(turn, *key)


def _describe_table(context: StepContext) -> str:
    """Say what was passed, or else what would be voted on; nothing without any table."""
    session = context.turn.session
    t = context.turn.t
    meeting = context.conference.meeting
    key = meeting.cluster_id, meeting.year + 1
    if not context.next_votes.can_open:
        counted = [motion for motion in context.step.motions if motion.result]
        changes = find_voted_changes(session, counted[-1].subject) if counted else None
        return summarize_criteria_changes(changes, t) if changes else ""
    if version := find_newest_version(session, *key):
        changes = compare_versions(version, find_base_version(session, version))
        dropped = warn_of_unmatched(find_dropped_by_adoption(session, version), t)
        return join_lines(summarize_criteria_changes(changes, t), *dropped)
    earlier = find_previous_adopted_table(session, *key)
    return t("The %(year)s table is kept unchanged.", year=earlier.year) if earlier else ""


def _list_consultations(context: StepContext) -> dict[ConsultedKind, ConsultationState]:
    """Return the consultations that the head has held for next year; the step begins none."""
    turn = context.turn
    meeting = context.conference.meeting
    states = {
        kind: find_consultation(
            turn.session, meeting.cluster_id, meeting.year + 1, kind, turn.today
        )
        for kind in (ConsultedKind.CRITERIA, ConsultedKind.REGULATION)
    }
    return {kind: state for kind, state in states.items() if state and state.drafts}


def _make_entry(context: StepContext, kind: ConsultedKind, state: ConsultationState) -> Entry:
    t = context.turn.t
    meeting = context.conference.meeting
    name = name_document(kind, meeting.year + 1, t)
    status = Status(t("Comments settled"), "good")
    if state.ended_at is None:
        status = Status(t("Comments: %(count)s", count=len(state.comments)), "waiting")
    to = pack("consult.open", meeting.cluster_id, meeting.year + 1, kind)
    short = t("Comments: %(document)s", document=name)
    return Entry(name, status=status, to=to if context.may(Right.MANAGE) else "", short=short)


def _offer_to_finish(context: StepContext, state: ConsultationState) -> Button | None:
    t = context.turn.t
    if waiting := len(state.unanswered):
        label = t("⚖️ Answer comments (%(count)s)", count=waiting)
        return context.offer(label, "consult.waiting", state.consultation_id)
    return context.offer(t("🏁 End the consultation"), "consult.ending", state.consultation_id)
