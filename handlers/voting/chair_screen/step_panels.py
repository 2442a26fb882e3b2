"""The panels of roll call, honours, agreement and closing."""

from dataclasses import replace

from handlers.elections.record_term_button import make_record_term_button
from handlers.scoring.score_table.doubtful_honours import warn_of_doubtful_honours
from handlers.scoring.score_table.undecided_matters import warn_of_undecided_honours
from handlers.toolkit.formatting import office_name
from handlers.toolkit.layout import Entry, Layout, Status, warn
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, button, join_lines, shorten_names
from handlers.voting.chair_screen.chair_question import require_known_chair
from handlers.voting.chair_screen.confirmation_panel import require_confirmation
from handlers.voting.chair_screen.election_panel import (
    describe_term,
    list_elected,
    offer_term_of_office_buttons,
)
from handlers.voting.chair_screen.panel import Panel, StepContext, add_unit_list_to_panel
from handlers.voting.chair_screen.unfinished_steps import describe_unfinished_step
from handlers.voting.chair_screen.vote_panels import offer_step_revote, render_next_votes_panel
from handlers.voting.result_screens.revote_buttons import offer_reopening
from handlers.voting.wording.step_words import lay_out_count
from handlers.voting.wording.unit_numbers import ask_for_exceptions, number_invited_units
from models.meetings.rules import is_roll_time
from models.meetings.tables import REVIEWED, MeetingKind
from models.people.access import Right, get_chaired_meeting
from models.people.queries.members import name_head_unit
from models.people.tables import Office
from models.pledges.actions.agreement import SIGNERS
from models.scoring.rules.stages import Stage
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.voting.queries.conferences.conference import Step, find_awaited_vote, find_last_vacancy
from models.voting.queries.conferences.programme import find_review
from models.voting.queries.motion import has_roll
from models.voting.rules.conference import StepKind, StepProgress
from models.voting.rules.voting_method import Manner
from models.year.queries.calendar import load_year_calendar
from models.year.rules.steps import YearStep, find_unordered


def may_call_roll(context: StepContext) -> bool:
    """Say whether the reader can note units as present now."""
    meeting = context.conference.meeting
    if has_roll(meeting):
        return meeting.closed_at is None and context.may(Right.REMIND)
    return _is_roll_due(context) and context.may(Right.RUN)


def _is_roll_due(context: StepContext) -> bool:
    meeting = context.conference.meeting
    is_time = is_roll_time(meeting.starts_at, meeting.ends_at, context.turn.now)
    return is_time and meeting.called_at is not None


def render_roll_call_panel(context: StepContext) -> Panel:
    """Ask who is absent, and offer to note everybody at once."""
    t = context.turn.t
    conference = context.conference
    meeting = conference.meeting
    quorum = conference.quorum
    is_open = has_roll(meeting)
    if not (is_open or _is_roll_due(context)):
        return _render_unstarted(context)
    away = shorten_names([unit.short_name for unit in conference.units if unit.here is None])
    needed = t("At least %(needed)s units needed", needed=quorum.needed)
    layout = lay_out_count(conference, StepKind.ROLL, context.title, t)
    layout = layout if quorum.met else replace(layout, status=Status(needed, "waiting"))
    expected = quorum.present + sum(unit.is_expected for unit in conference.units)
    label = t("All %(count)s units are here", count=expected)
    if expected < quorum.units:
        label = t("%(count)s units are here", count=expected)
        layout = replace(
            layout, footnote=t("This excludes units that sent apologies or have left.")
        )
    is_asking = expected > quorum.present and may_call_roll(context)
    if is_asking:
        layout = _ask_for_absentees(context, layout)
    if is_open and away and not layout.question:
        layout = add_unit_list_to_panel(layout, t("Not here: %(units)s", units=t.joined(away)))
    right = Right.REMIND if is_open else Right.RUN
    everybody = context.offer_act(label, "chair.all", right) if expected > quorum.present else None
    one_by_one = context.offer_act(t("Unit by unit"), "chair.tick", right) if away else None
    listed = button(t("Attendance list"), "rollcall.show", meeting.id) if is_open else None
    stand_in = None
    if is_open and meeting.closed_at is None:
        stand_in = context.offer(t("A substitute has come"), "standin.units", meeting.id)
    if everybody is None and not quorum.met:
        return Panel(layout, one_by_one, (listed, stand_in))
    return Panel(layout, everybody, (one_by_one, listed, stand_in), takes_numbers=is_asking)


def _ask_for_absentees(context: StepContext, layout: Layout) -> Layout:
    """Add the roll call's question; a chat lists the units that are not recorded yet."""
    t = context.turn.t
    question = t("Which units are absent?")
    if context.turn.by_page:
        return replace(layout, placeholder=question)

    names = {
        number: unit.short_name
        if unit.is_expected
        else t("%(unit)s (counted as absent)", unit=unit.short_name).unescape()
        for number, unit in number_invited_units(context.turn, context.conference).items()
        if unit.here is None
    }
    if not context.conference.quorum.present:
        layout = replace(layout, status=None, figure=None)
    return replace(layout, footnote="", question=ask_for_exceptions(question, names, t))


def _render_unstarted(context: StepContext) -> Panel:
    t = context.turn.t
    meeting = context.conference.meeting
    layout = Layout(
        meeting.title,
        body=t("Planned for %(when)s.", when=t.moment(meeting.starts_at)),
        footnote=t("Starting now moves the meeting forward, and asks the units to check in."),
    )
    start = context.offer_act(t("Start the meeting now"), "chair.start")
    if meeting.called_at and get_local_date(meeting.starts_at) > context.turn.today:
        return Panel(layout, None, (start,))  # the units have been invited for another day
    return Panel(layout, start)


def offer_skip(context: StepContext) -> Button | None:
    """Return the button that leaves a pending step unfinished."""
    step = context.step
    if not step.kind.is_movable or step.state is not StepProgress.PENDING or step.open_motions:
        return None
    if step.kind is StepKind.AGREEMENT and context.conference.agreement:
        return context.offer_act(context.turn.t("Continue, sign later"), "chair.skip")
    return context.offer_act(context.turn.t("Leave for later"), "chair.skip")


def render_successors_panel(context: StepContext) -> Panel:
    """Tell the outgoing head who runs a step that concerns the new year."""
    turn = context.turn
    running = context.step.open_motions
    unit = name_head_unit(turn.session, context.conference.cluster.id, turn.today)
    body = turn.t("The new term has begun, so %(unit)s runs this step.", unit=unit)
    if context.step.kind is StepKind.ELECTION:
        body = join_lines(_describe_last_vacancy(context), body)
    ballot = button(turn.t("See the vote"), "ballot.show", running[0].id) if running else None
    return Panel(Layout(context.title, body=body), ballot or offer_skip(context))


def _describe_last_vacancy(context: StepContext) -> str:
    """Say which office is filled and which is open; empty unless exactly one is open."""
    t = context.turn.t
    kind = context.conference.cluster.kind
    vacant = find_last_vacancy(context.turn.session, context.conference)
    if vacant is None:
        return ""
    return t(
        "The %(filled)s has been chosen; only the %(vacant)s is still to be elected.",
        filled=office_name(Office.DEPUTY if vacant is Office.HEAD else Office.HEAD, kind, t),
        vacant=office_name(vacant, kind, t),
    )


def render_agreement_panel(context: StepContext) -> Panel:
    """Lead from the agreement's text to its signatures, in the bot or on paper."""
    t = context.turn.t
    conference = context.conference
    agreement = conference.agreement
    cluster_id = conference.meeting.cluster_id
    if agreement is None:
        write = context.offer(
            t("Write the agreement"), "agreement.new", cluster_id, conference.agreement_year
        )
        return Panel(Layout(context.title, body=t("There is no text to sign yet.")), write)
    silent = {unit.unit_id: unit.short_name for unit in agreement.units if unit.signed is None}
    layout = lay_out_count(conference, StepKind.AGREEMENT, context.title, t)
    read = button(t("Read the agreement"), "agreement.show", agreement.agreement_id)
    if not silent:
        return Panel(layout, None, (read,))
    layout = add_unit_list_to_panel(
        layout, t("Still to sign: %(units)s", units=t.joined([*silent.values()]))
    )
    if context.step.state is StepProgress.DONE:  # only absent units are left
        return Panel(layout, None, (read,))
    paper = context.offer(t("They signed on paper"), "agreement.unit", agreement.agreement_id, 0)
    for seat in context.turn.me.seats:
        if seat.cluster_id == cluster_id and seat.unit_id in silent and seat.role in SIGNERS:
            sign = button(
                t("Sign for my unit"), "agreement.signing", agreement.agreement_id, seat.unit_id
            )
            if conference.manner in (Manner.PHONES, Manner.NAMED) or not paper:
                return Panel(layout, sign, (read, paper))
            return Panel(layout, paper, (read, sign))
    return Panel(layout, paper, (read,))


def render_remaining_motions_panel(context: StepContext) -> Panel:
    """Open the remaining motions one at a time."""
    return render_next_votes_panel(context) or Panel(Layout(context.title))


def render_closing_panel(context: StepContext) -> Panel:
    """Name what is unfinished and offer to close; afterwards lead to the papers."""
    return require_known_chair(context, require_confirmation(context, _render_closing(context)))


def _offer_closing(context: StepContext, label: str) -> Button | None:
    """Offer to close the meeting, or lead to the open vote for which its minutes would wait."""
    turn = context.turn
    if vote := find_awaited_vote(turn.session, context.conference):
        return context.offer(turn.t("See the vote that is still open"), "voting.show", vote.id)
    return context.offer_act(label, "chair.close")


def _render_closing(context: StepContext) -> Panel:
    session = context.turn.session
    t = context.turn.t
    conference = context.conference
    unfinished = [step for step in conference.steps[:-1] if step.state is not StepProgress.DONE]
    if conference.meeting.closed_at is not None:
        lines = (describe_unfinished_step(session, conference, x.kind, t) for x in unfinished)
        return _render_closed(context, join_lines(*lines))
    footnote = t(
        "Closing makes the attendance list final. The meeting can only be reopened on the same day."
    )
    pending = [step for step in unfinished if step.state is StepProgress.PENDING]
    status = Status(t("Not everything is finished"), "waiting") if pending else None
    warnings = (
        *_warn_of_doubtful_honours(context),
        *(_warn_of_unfinished(context, step) for step in unfinished),
    )
    layout = Layout(
        context.title,
        body=_warn_of_undecided_honours(context),
        status=status,
        entries=warnings,
        footnote=footnote,
    )
    notes = context.offer(
        t("Note the discussion"), "rollcall.notes", conference.meeting_id, right=Right.REMIND
    )
    label = t("Close and get the minutes")
    if pending:
        label = t.n(
            "Close with %(count)s step unfinished",
            "Close with %(count)s steps unfinished",
            len(pending),
        )
    close = _offer_closing(context, label)
    meeting = conference.meeting
    has_steps = any(step.kind.is_movable for step in conference.steps)
    if not has_steps:
        # Such a meeting has only just begun when its roll call is done.
        quick = context.offer(t("Quick vote"), "quick.new", meeting.cluster_id)
        add = context.offer_act(t("Election, other votes"), "chair.add", Right.PREPARE)
        return Panel(replace(layout, title=meeting.title), quick, (add, notes, close))
    elected = list_elected(context) if conference.find_step(StepKind.ELECTION) else []
    unrecorded = [winner for winner in elected if winner.recorded is None]
    links = [notes, *offer_term_of_office_buttons(unrecorded, t)]
    if unrecorded:
        footnote = join_lines(
            t("Closing records these terms."),
            meeting.kind is MeetingKind.PREPARATORY
            and t("The head of %(year)s still chairs its meeting.", year=meeting.year),
            footnote,
        )
        entries = (*warnings, *(describe_term(winner, t) for winner in elected))
        layout = replace(layout, entries=entries, footnote=footnote)
        links.append(offer_step_revote(context, conference.find_step(StepKind.ELECTION)))
    # Only a step that the chair has skipped herself may be left behind by the main button.
    if context.step is not conference.current:
        go_on = button(t("Continue the meeting"), "chair.show", meeting.id, conference.current.kind)
        return Panel(layout, go_on, (close, *links))
    return Panel(layout, close, tuple(links))


def _warn_of_undecided_honours(context: StepContext) -> str:
    """Name the honours without a winner. A vacant office is listed as an unfinished step."""
    period = context.conference.period
    return warn_of_undecided_honours(context.turn, period) if period else ""


def _warn_of_doubtful_honours(context: StepContext) -> tuple[Entry, ...]:
    period = context.conference.period
    if period is None or period.code != PeriodCode.YEAR_END:
        return ()
    return warn_of_doubtful_honours(context.turn, period)


def _warn_of_unfinished(context: StepContext, step: Step) -> Entry:
    t = context.turn.t
    conference = context.conference
    label = describe_unfinished_step(context.turn.session, conference, step.kind, t)
    to = pack("chair.show", conference.meeting_id, step.kind)
    if step.state is StepProgress.SKIPPED:
        return Entry(label, to=to, action=t("View"))
    return warn(label, t("View"), to)


def _offer_conference(context: StepContext) -> Button | None:
    """Lead from a preparatory meeting to the conference, if that comes before the dossier."""
    turn = context.turn
    t = context.turn.t
    meeting = context.conference.meeting
    calendar = load_year_calendar(turn.session, meeting.cluster_id, meeting.year, turn.now)
    conference = calendar.get_state(YearStep.YEAR_REVIEW)
    if conference.at < turn.now or not (calendar.planned_at and find_unordered(calendar.plan)):
        return None
    if conference.link:
        return context.offer(t("The meeting's report"), "report.review", *find_review(meeting))
    label = t("Invite to the year-end meeting")
    return context.offer(label, "meeting.new", meeting.cluster_id, MeetingKind.YEAR_END)


def _render_closed(context: StepContext, body: str) -> Panel:
    t = context.turn.t
    meeting = context.conference.meeting
    period = context.conference.period
    actions = []
    if meeting.kind is MeetingKind.PREPARATORY and (preparation := _offer_conference(context)):
        actions.append(preparation)
    has_stood_in = get_chaired_meeting(context.turn.me, meeting.cluster_id) is not None
    if REVIEWED.get(meeting.kind) is PeriodCode.YEAR_END and not has_stood_in:
        actions.append(
            button(t("Continue to the dossier"), "dossier.show", meeting.cluster_id, meeting.year)
        )
    if meeting.kind is MeetingKind.PREPARATORY and context.may(Right.RUN):
        label = t("Number and conclusion of the minutes")
        actions.append(button(label, "dossier.details", *find_review(meeting), 1))
    if term := make_record_term_button(context.turn, meeting.cluster_id, meeting.year):
        actions.append(term)
    if period and period.stage is Stage.LOCKED and context.may(Right.RUN):
        actions.append(button(t("Publish the result"), "agreeing.next", period.id))
    if meeting.kind is MeetingKind.MID_YEAR and context.may(Right.RUN):
        label = t("Complete the report and the minutes")
        actions.append(button(label, "report.review", *find_review(meeting)))
    if has_roll(meeting) and context.may(Right.PREPARE):
        actions.append(button(t("Get the minutes"), "chair.papers", meeting.id))
        if context.conference.motions:
            label = t("Minutes with the verification annex")
            actions.append(button(label, "rollcall.minutes", meeting.id, 1))
        actions.append(button(t("Download documents for the group"), "chair.bundle", meeting.id))
    layout = Layout(t("Meeting closed"), footnote=body)
    links = (*actions[1:], offer_reopening(context.turn, meeting))
    return Panel(layout, actions[0] if actions else None, links)
