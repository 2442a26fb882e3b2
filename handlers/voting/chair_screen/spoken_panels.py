"""The panels of the steps without a vote: report, discussion, earlier decisions and next tasks."""

from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, join_lines, to_plain_text
from handlers.voting.chair_screen.panel import Panel, StepContext
from handlers.voting.papers.preparatory_decisions import list_decisions
from models.dossier.queries.paper_details import PaperDetails, load_details
from models.dossier.rules.paper_details import PaperDetail
from models.people.access import Right
from models.voting.queries.conferences.programme import find_review
from models.voting.queries.outcome.minutes import load_preparation
from models.voting.rules.conference import StepProgress

_TEXT_SHOWN = 240
_NOTES_SHOWN = 2
_DECISIONS_SHOWN = 12


def _load_report(context: StepContext) -> PaperDetails:
    return load_details(context.turn.session, find_review(context.conference.meeting), None)


def _offer_going_on(context: StepContext, label: str) -> Button | None:
    is_done = context.step.state is StepProgress.DONE
    return None if is_done else context.offer_act(label, "chair.held")


def render_report_panel(context: StepContext) -> Panel:
    """Offer the cluster's report to be read out; one that is not written yet is written first."""
    t = context.turn.t
    report = _load_report(context)
    presented = _offer_going_on(context, t("The report has been presented"))
    if report.lacks_report_texts:
        write = context.offer(t("Write the cluster's report"), "dossier.details", *report.half)
        layout = Layout(context.title, body=t("The report has not been written here yet."))
        return Panel(layout, write, (presented,))
    excerpt = to_plain_text(report.values[PaperDetail.ACHIEVEMENTS], _TEXT_SHOWN)
    download = context.offer(t("📝 Download the report"), "report.draft", *report.half)
    return Panel(Layout(context.title, body=excerpt), presented, (download,))


def render_discussion_panel(context: StepContext) -> Panel:
    """Show the latest notes of the discussion, and offer to add one."""
    t = context.turn.t
    meeting = context.conference.meeting
    notes = meeting.discussion[-_NOTES_SHOWN:] if context.may(Right.REMIND) else []
    layout = Layout(
        context.title,
        body=t("The units report and give their views. Your notes will go into the minutes."),
        entries=tuple(Entry(to_plain_text(note, _TEXT_SHOWN)) for note in notes),
    )
    add = context.offer(t("Note the discussion"), "rollcall.notes", meeting.id, right=Right.REMIND)
    asks = pack("chair.said", meeting.id) if add else ""
    return Panel(layout, _offer_going_on(context, t("The discussion is over")), (add,), asks=asks)


def render_decisions_panel(context: StepContext) -> Panel:
    """List what the preparatory meeting has decided, to be announced."""
    turn = context.turn
    t = context.turn.t
    preparation = load_preparation(turn.session, context.conference.meeting)
    decisions = list_decisions(preparation, t) if preparation else []
    lines = (to_plain_text(line, _TEXT_SHOWN) for line in decisions[:_DECISIONS_SHOWN])
    layout = Layout(
        context.title,
        body=t("These decisions need no new vote. The minutes list all of them."),
        footnote=join_lines(*lines),
    )
    return Panel(layout, _offer_going_on(context, t("The decisions have been announced")))


def render_tasks_panel(context: StepContext) -> Panel:
    """Show the report's tasks for the second half-year, which the meeting may still reword."""
    t = context.turn.t
    report = _load_report(context)
    tasks = to_plain_text(report.values[PaperDetail.TASKS], _TEXT_SHOWN)
    label = t("Edit the tasks") if tasks else t("Write down the tasks")
    edit = context.offer(label, "dossier.detail", *report.half, PaperDetail.TASKS)
    agreed = _offer_going_on(context, t("The tasks are agreed"))
    if not tasks:
        return Panel(
            Layout(context.title, body=t("No tasks have been written down yet.")), edit, (agreed,)
        )
    return Panel(Layout(context.title, body=tasks), agreed, (edit,))
