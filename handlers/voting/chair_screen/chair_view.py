"""The chair's screen: one step's panel, and below it the steps before and after."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.meetings.outcome_view import offer_write_up
from handlers.toolkit import on
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status, warn
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import get_route_name, pack
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    Role,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
    to_plain_text,
)
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen import spoken_panels, step_panels
from handlers.voting.chair_screen.acting_chair_view import offer_change_of_chair
from handlers.voting.chair_screen.back_to_chair import set_meeting_to_return_to
from handlers.voting.chair_screen.criteria_panel import render_criteria_step_panel
from handlers.voting.chair_screen.election_panel import render_election_panel
from handlers.voting.chair_screen.honours_panel import render_honours_panel
from handlers.voting.chair_screen.panel import Panel, StepContext
from handlers.voting.chair_screen.score_panels import render_scores_panel
from handlers.voting.chair_screen.vote_panels import (
    add_results,
    announce_results,
    is_fresh_count,
    list_just_ended,
    render_open_vote_panel,
    render_remote_tie_panel,
)
from handlers.voting.chair_screen.voting_method import explain_voting_method
from handlers.voting.opening_preview.absent_voters_view import list_absent_voter_rows
from handlers.voting.opening_preview.latecomers_view import list_latecomer_rows
from handlers.voting.opening_preview.opening_warnings import list_voter_warnings
from handlers.voting.result_screens.write_up_news import show_write_up
from handlers.voting.wording.motion_words import as_links, format_vote_number, shorten_title
from handlers.voting.wording.step_words import name_step
from models.meetings.queries.meeting import load_meeting
from models.meetings.queries.past_meeting import identify_occasion
from models.meetings.refusals import MeetingCancelled
from models.meetings.tables import MeetingKind, is_after_last_day
from models.people.access import Right, holds_right
from models.people.queries.consent import list_waiting
from models.people.rules.consent import ConsentKind
from models.shared.topic_names import make_group_topic
from models.voting.queries.conferences.absent_voters import list_absent_voters
from models.voting.queries.conferences.conference import (
    Step,
    find_last_vacancy,
    load_conference,
)
from models.voting.queries.motion import has_roll
from models.voting.queries.preparing.electorate import preview_electorate
from models.voting.queries.rolls.latecomers import list_latecomers
from models.voting.queries.write_up import find_write_up
from models.voting.rules.conference import StepKind, StepProgress
from models.voting.tables import Motion, MotionState

_PANELS: dict[StepKind, Callable[[StepContext], Panel]] = {
    StepKind.ROLL: step_panels.render_roll_call_panel,
    StepKind.REPORT: spoken_panels.render_report_panel,
    StepKind.DISCUSSION: spoken_panels.render_discussion_panel,
    StepKind.DECISIONS: spoken_panels.render_decisions_panel,
    StepKind.TASKS: spoken_panels.render_tasks_panel,
    StepKind.TABLE: render_scores_panel,
    StepKind.HONOURS: render_honours_panel,
    StepKind.ELECTION: render_election_panel,
    StepKind.CRITERIA: render_criteria_step_panel,
    StepKind.AGREEMENT: step_panels.render_agreement_panel,
    StepKind.OTHER: step_panels.render_remaining_motions_panel,
    StepKind.CLOSE: step_panels.render_closing_panel,
}
_STEPS_AHEAD = 2
_VOTES_LISTED = 8
_TITLE_SHOWN = 80
_REQUESTS_SHOWN = 2
_HANDOVERS_SHOWN = 2


def load_meeting_step(turn: Turn, meeting_id: int, kind: str = "") -> StepContext:
    """Read a step of a meeting that the reader may follow; without such a step, the current one."""
    meeting = load_meeting(turn.session, turn.me, meeting_id, Right.SEE_BOARD)
    if meeting.cancelled_at is not None:
        raise MeetingCancelled
    conference = load_conference(
        turn.session, meeting, turn.now, has_page=bool(turn.installation.page)
    )
    return StepContext(turn, conference, conference.find_step(kind) or conference.current)


def lock_meeting_and_load_step(
    turn: Turn, meeting_id: int, kind: str, fingerprint: str, right: Right
) -> StepContext | None:
    """Lock a meeting and read a step; None if it no longer stands as a button showed it."""
    load_meeting(turn.session, turn.me, meeting_id, right, lock=True)
    context = load_meeting_step(turn, meeting_id, kind)
    is_same = (kind, fingerprint) == (context.step.kind, context.conference.fingerprint)
    return context if is_same else None


def show_moved_on(turn: Turn, meeting_id: int) -> Screen:
    """Answer an outdated button with the current step."""
    moved_on = turn.t("The meeting has moved on. This is the current step.")
    return show_chair_screen(turn, meeting_id).with_notice(moved_on)


def show_chair_screen(turn: Turn, meeting_id: int, receipt: Markup = NO_WORDS) -> Screen:
    """Show the current step after an act. Its buttons ignore the second tap of a double tap.

    A chat's reply begins with the `receipt`. On the page the step changes before her eyes instead.
    """
    screen = render_conference_step(load_meeting_step(turn, meeting_id))
    if receipt and not turn.by_page:
        screen = screen.with_notice(receipt)
    # In a chat, the messages about each vote would push the card out of sight.
    return screen.with_chat(unasked=True, below=not turn.by_page)


@on.show("chair.show", about={"room"}, is_step=True, has_papers=True)
def show_step(turn: Turn, meeting_id: int, kind: str = "") -> Screen:
    """Show the current step, or look at another."""
    return render_conference_step(load_meeting_step(turn, meeting_id, kind))


@on.show("chair.steps")
def show_steps(turn: Turn, meeting_id: int) -> Screen:
    """List all steps with their votes, each leading to its panel or its result."""
    context = load_meeting_step(turn, meeting_id)
    t = turn.t
    conference = context.conference
    hint = t("Choose a step to view it, bring it forward or leave it for later.")
    links = as_links(
        context.offer_act(t("Add a vote"), "chair.add", Right.PREPARE),
        button(t("All motions"), "agenda.of", meeting_id) if conference.motions else None,
        context.offer(t("Note the discussion"), "rollcall.notes", meeting_id, right=Right.REMIND),
        _offer_next_criteria(context),
    )
    programme = tuple(
        entry
        for step in conference.steps
        for entry in (_describe_step(context, step), *_list_votes(step, t))
    )
    body = hint if context.may(Right.RUN) else ""
    layout = Layout(conference.meeting.title, body=body, entries=programme)
    return _compose(
        context, layout, (*links, (_offer_back(context),)), pack("chair.steps", meeting_id)
    )


def _offer_next_criteria(context: StepContext) -> Button | None:
    """Lead to next year's table from a year-end conference, whose programme has no step for it."""
    turn = context.turn
    meeting = context.conference.meeting
    if meeting.kind is not MeetingKind.YEAR_END or meeting.closed_at:
        return None
    if context.conference.find_step(StepKind.CRITERIA):
        return None
    label = turn.t("Criteria table %(year)s", year=meeting.year + 1)
    link = button(label, "criteria.show", meeting.cluster_id, meeting.year + 1)
    return link if holds_right(turn.me, meeting.cluster_id, Right.RUN) else None


def render_conference_step(context: StepContext) -> Screen:
    """Draw a step's panel above its neighbours."""
    conference = context.conference
    step = context.step
    t = context.turn.t
    occasion = identify_occasion(conference.meeting)
    if not conference.meeting.closed_at and find_write_up(context.turn.session, occasion):
        return show_write_up(context.turn, occasion)
    ended = list_just_ended(context)
    panel = _render_panel(context, ended)
    if step is not conference.current:
        return _render_aside(context, panel)
    panel = explain_voting_method(context, _add_warnings(context, panel))
    panel = _offer_write_up(context, offer_change_of_chair(context, panel))
    position = conference.steps.index(step)
    before, after = conference.steps[:position], conference.steps[position + 1 :]
    if conference.meeting.closed_at is not None:
        before = ()  # the minutes stand there
    previous = () if step.open_motions else before[1:][-1:]
    if context.turn.by_zalo:  # “Thêm” numbers its lines anew, and has the whole programme
        previous = ()
        after = ()
    panel, revotes = _split_off_revotes(context, panel)
    menu = (
        # Roll call stays in reach for late arrivals.
        *_list_steps(context, (*before[:1], *previous), "menu" if ended else "earlier"),
        *revotes,
        *_list_steps(context, after[:_STEPS_AHEAD], "menu"),
        (button(t("The whole programme"), "chair.steps", conference.meeting_id, role="menu"),),
        *_list_tools(context, panel),
    )
    rows = (*panel.list_rows(), *menu, make_home_row(t))
    if ended and context.turn.by_page and not is_fresh_count(ended, context.turn.now):
        footnote = join_lines(panel.layout.footnote, announce_results(context, ended))
        panel = replace(panel, layout=replace(panel.layout, footnote=footnote))
        ended = []
    route = "chair.nominees" if context.lists_all_units else "chair.show"
    screen = _compose(context, panel.layout, rows, pack(route, conference.meeting_id))
    screen = replace(screen, asks=panel.asks).with_page(table=panel.table)
    # Read from the votes, not the press: it outlasts a redraw, and the clock counts, too.
    # In Zalo every drawing is a message, so only the reply to the count tells the result.
    if not ended or (context.turn.by_zalo and ended[-1].closed_at != context.turn.now):
        return screen
    results = announce_results(context, ended)
    return replace(screen.with_notice(results), drawn_notice=results).with_chat(toast="")


def _offer_write_up(context: StepContext, panel: Panel) -> Panel:
    """Offer the head to write a meeting up: at its start, and after its day as the next step."""
    turn = context.turn
    meeting = context.conference.meeting
    if meeting.closed_at or context.step.open_motions or not context.may(Right.MANAGE):
        return panel

    write_up = offer_write_up(identify_occasion(meeting), turn.t)
    if is_after_last_day(meeting, turn.now) and context.step.kind is not StepKind.CLOSE:
        return replace(panel, action=write_up, links=(panel.action, *panel.links))
    is_unbegun = not has_roll(meeting) and meeting.starts_at <= turn.now
    return replace(panel, links=(*panel.links, write_up)) if is_unbegun else panel


def _split_off_revotes(context: StepContext, panel: Panel) -> tuple[Panel, Rows]:
    """On the page, make the link that repeats another step's vote a line of the programme."""
    if not context.turn.by_page:
        return panel, ()

    own = pack("revote.list", context.conference.meeting_id, context.step.kind)
    revotes = [
        link
        for link in panel.links
        if link and get_route_name(link.to) == "revote.list" and link.to != own
    ]
    links = tuple(link for link in panel.links if link not in revotes)
    return replace(panel, links=links), tuple((replace(link, role="menu"),) for link in revotes)


def _render_panel(context: StepContext, ended: Sequence[Motion]) -> Panel:
    step = context.step
    if context.is_left_to_successor(step) and step.state is not StepProgress.DONE:
        panel = step_panels.render_successors_panel(context)
    elif context.open_motions:
        panel = render_open_vote_panel(context)
    elif tie := render_remote_tie_panel(context):
        panel = tie
    else:
        panel = add_results(context, _PANELS[step.kind](context), ended)

    skip = step_panels.offer_skip(context)
    return panel if skip == panel.action else replace(panel, links=(*panel.links, skip))


def _add_warnings(context: StepContext, panel: Panel) -> Panel:
    entries = [*_list_warnings(context, panel), *panel.layout.entries]
    if context.turn.by_zalo:  # which numbers all lines, so a warning must not shift the ranks
        entries.sort(key=lambda entry: entry.warns)
    panel = replace(panel, layout=replace(panel.layout, entries=tuple(entries)))
    return _unlink_entries(panel) if context.turn.by_zalo and panel.takes_numbers else panel


def _unlink_entries(panel: Panel) -> Panel:
    """Move the links of a panel's warnings to buttons, which Zalo gives letters and not numbers."""
    entries = panel.layout.entries
    rows = [
        (Button(to_plain_text(entry.short or entry.action or entry.label), entry.to),)
        for entry in entries
        if entry.to and not entry.to.startswith("hands.show:")  # the question asks for that hand
    ]
    layout = replace(panel.layout, entries=tuple(replace(entry, to="") for entry in entries))
    return replace(panel, layout=layout, rows=(*panel.rows, *rows))


def _list_warnings(context: StepContext, panel: Panel) -> Iterator[Entry]:
    """Tell the chair who cannot vote: all before a vote, else those who can be helped right now."""
    turn = context.turn
    t = context.turn.t
    conference = context.conference
    if conference.meeting.closed_at or not context.may(Right.RUN):
        return
    names = {unit.unit_id: unit.short_name for unit in conference.units}
    yield from [
        warn(
            t("%(unit)s: a new representative is awaiting confirmation.", unit=names[unit_id]),
            t("See the request"),
            pack("consent.show", request.id),
        )
        for request in list_waiting(turn.session, conference.cluster.id, turn.now)
        for unit_id in request.units
        if request.kind in (ConsentKind.TAKE, ConsentKind.PROXY) and unit_id in names
    ][-_REQUESTS_SHOWN:]
    if context.step.open_motions:
        latecomers = list_latecomers(turn.session, turn.me, conference.cluster.id, turn.now)
        yield from list_latecomer_rows(latecomers, t)
    elif panel.action and get_route_name(panel.action.to) == "chair.open":
        electorate = preview_electorate(
            turn.session, turn.me, conference.cluster.id, conference.meeting, turn.now
        )
        ballots = context.next_votes.list_ballots(None, conference.ballot)
        yield from list_voter_warnings(electorate, ballots, t)
    else:
        absent = list_absent_voters(
            turn.session, turn.me, conference.meeting, conference.voters, turn.now
        )
        ready = [unit for unit in absent if unit.attendees and not unit.is_kept]
        yield from list_absent_voter_rows(ready[:_HANDOVERS_SHOWN], t)


def move_to_notice(rows: Rows, route: str) -> Rows:
    """Put the button that repairs what a notice reports below it; the step would hide it."""
    repairs = [x for row in rows for x in row if x.to.startswith(route)]
    others = (tuple(x for x in row if x not in repairs) for row in rows)
    return (*((replace(x, role="notice"),) for x in repairs[:1]), *filter(None, others))


def _render_aside(context: StepContext, panel: Panel) -> Screen:
    """Draw a step that is not the current one. An unfinished one is taken up before it is run."""
    step = context.step
    t = context.turn.t
    meeting_id = context.conference.meeting_id
    if step.kind.is_movable and step.state is not StepProgress.DONE and not step.open_motions:
        take = context.offer_act(t("Take this step now"), "chair.take")
        panel = replace(panel, layout=replace(panel.layout, footnote=""), action=take, choices=())
    back = _offer_back(context)
    layout = replace(panel.layout, status=panel.layout.status or _describe_state(context, step))
    route = pack("chair.show", meeting_id, step.kind)
    screen = _compose(context, layout, (*panel.list_rows(), (back,)), route)
    return screen.with_page(table=panel.table)


def _offer_back(context: StepContext) -> Button:
    t = context.turn.t
    meeting = context.conference.meeting
    label = t("◀️ Back") if meeting.closed_at else t("Back to the meeting")
    return button(label, "chair.show", meeting.id, role="back")


def _compose(context: StepContext, layout: Layout, rows: Rows, route: str) -> Screen:
    turn = context.turn
    conference = context.conference
    layout = replace(layout, section=turn.t("Chair the meeting"))
    screen = compose(
        layout, rows, route=route, topic=make_group_topic(conference.meeting.cluster_id)
    )
    return set_meeting_to_return_to(turn, screen, conference.meeting_id)


def _list_tools(context: StepContext, panel: Panel) -> Rows:
    t = context.turn.t
    meeting = context.conference.meeting
    if meeting.closed_at is not None:
        return ()
    quick = context.offer(t("Quick vote"), "quick.new", meeting.cluster_id)
    hall = context.offer(t("Hall screen"), "hall.link", meeting.id, right=Right.PREPARE)
    tools = (quick if has_roll(meeting) else None, None if context.turn.by_zalo else hall)
    return split_into_rows([replace(x, role="tool") for x in tools if x and x != panel.action], 2)


def _list_steps(context: StepContext, steps: Iterable[Step], role: Role) -> Rows:
    rows = []
    for step in steps:
        label = _number_step(context, step)
        badge = _describe_state(context, step)
        if badge and not context.turn.by_page:
            label = Markup("{} · {}").format(label, badge.label)
        rows.append(
            (
                button(
                    label,
                    "chair.show",
                    context.conference.meeting_id,
                    step.kind,
                    role=role,
                    badge=badge,
                ),
            )
        )
    return tuple(rows)


def _number_step(context: StepContext, step: Step) -> Markup:
    name = name_step(context.conference, step.kind, context.turn.t)
    return Markup("{}. {}").format(step.number, name)


def _describe_step(context: StepContext, step: Step) -> Entry:
    to = pack("chair.show", context.conference.meeting_id, step.kind)
    return Entry(_number_step(context, step), status=_describe_state(context, step), to=to)


def _list_votes(step: Step, t: Translator) -> Iterator[Entry]:
    """List the first of a step's opened votes under their numbers."""
    opened = sorted((x for x in step.motions if x.opening), key=lambda x: (x.opening, x.place))
    for motion in opened[:_VOTES_LISTED]:
        label = shorten_title(f"{format_vote_number(motion)}. {motion.title}", _TITLE_SHOWN)
        if motion in step.open_motions:
            status = Status(t("Voting is open"), "waiting")
            route = "voting.show"
        elif motion.state is MotionState.VOID:
            status = Status(t("Vote void"))
            route = "results.show"
        else:
            status = Status(t("Voting has ended"))
            route = "results.show"
        yield Entry(label, status=status, to=pack(route, motion.id))


def _describe_state(context: StepContext, step: Step) -> Status | None:
    t = context.turn.t
    quorum = context.conference.quorum
    agreement = context.conference.agreement
    if step.kind is StepKind.ROLL:
        return Status(f"{quorum.present}/{quorum.units}", "good" if quorum.met else "waiting")
    if step.kind is StepKind.AGREEMENT and agreement:
        signed = f"{agreement.signed}/{len(agreement.units)}"
        return Status(signed, "good" if agreement.complete else "waiting")
    if step.state is StepProgress.DONE:
        return Status(t("Step done"), "good")
    if step.state is StepProgress.SKIPPED:
        session = context.turn.session
        is_election = step.kind is StepKind.ELECTION
        is_half_done = is_election and find_last_vacancy(session, context.conference)
        return Status(t("Partly done") if is_half_done else t("Step skipped"))
    is_running = step.open_motions or step is context.conference.current
    return Status(t("In progress"), "waiting") if is_running else None
