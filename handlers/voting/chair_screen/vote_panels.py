"""The panels of a step's votes: before they open, while they run, and their results."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import chain

from markupsafe import Markup

from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Figure, Layout, ProgressBar, Status
from handlers.toolkit.route import get_route_name, pack
from handlers.toolkit.screen import (
    Button,
    button,
    join_lines,
    join_paragraphs,
    shorten_names,
    to_plain_text,
)
from handlers.toolkit.turn import Turn
from handlers.voting.ballot_screens.ballot_call import (
    ask_for_own_choice,
    fits_other_message,
    list_choice_buttons,
)
from handlers.voting.chair_screen.confirmation_panel import require_confirmation
from handlers.voting.chair_screen.panel import Panel, StepContext, add_unit_list_to_panel
from handlers.voting.chair_screen.voting_method import offer_voting_methods
from handlers.voting.progress.progress_view import (
    explain_wait,
    is_short_of_votes,
    list_next_steps,
    list_vote_warnings,
    warn_of_doubts,
)
from handlers.voting.progress.surplus_view import offer_roll, warn_of_surplus
from handlers.voting.result_screens.revote_buttons import name_revote
from handlers.voting.wording.hands_words import describe_entered_vote_count
from handlers.voting.wording.motion_words import (
    format_deadline,
    format_title,
    join_unit_names,
    name_voting_form,
    warn_of_printing,
)
from handlers.voting.wording.results_words import (
    abbreviate_outcome,
    describe_tie_break,
    punctuate_title,
)
from handlers.voting.wording.round_words import describe_last_round
from handlers.voting.wording.step_words import name_table_change
from handlers.voting.wording.unit_numbers import ask_for_exceptions, number_voting_units
from models.elections.queries.election import OFFICE_OF
from models.people.access import Right
from models.voting.actions.open_votes import is_reminded_lately
from models.voting.queries.conferences.conference import Step
from models.voting.queries.conferences.conference_plan import find_remote_tie
from models.voting.queries.conferences.hall_screen import list_last_ended
from models.voting.queries.deciding.due_decisions import Decision
from models.voting.queries.hall.tellers import TELLERS, load_paper_counts
from models.voting.queries.mending.corrections import is_repeatable
from models.voting.queries.outcome.results import Result, load_motion_results
from models.voting.queries.running.ballot import load_ballot
from models.voting.queries.running.last_call import add_last_call
from models.voting.queries.running.open_votes import VoteBoard, load_vote_board
from models.voting.rules.conference import StepKind, StepProgress, classify_motion
from models.voting.rules.motion import VotingForm, read_options
from models.voting.rules.tally import read_count
from models.voting.tables import Motion, MotionState, is_denied

_NAMES_SHOWN = 8
_MAX_RESULTS = 12
_ROOM = 1000
"""Characters that the titles of a list share."""
_MAX_NOTICE_LENGTH = 160
"""Characters of results that leave the next action on a phone's screen."""
_FRESH = timedelta(minutes=2)


def render_next_votes_panel(context: StepContext) -> Panel | None:
    """Say what is put to the vote next and offer to open it; None if nothing is."""
    t = context.turn.t
    votes = context.next_votes
    if votes.lot is not None:
        layout = Layout(context.title, status=Status(t("Tied"), "waiting"))
        panel = Panel(layout, button(t("Draw lots"), "lots.show", votes.lot.id))
        return require_confirmation(context, panel)
    if not votes.can_open:
        return None
    layout = Layout(context.title)
    if votes.again:  # their results say what is left to decide
        rules = (describe_last_round(*rules, t) for rules in votes.list_rules())
        layout = replace(layout, footnote=join_lines(*dict.fromkeys(rules)))
    elif context.may(Right.PREPARE):
        titles, terms = _describe_next(context)
        layout = replace(layout, body=titles)
        # Below a result there is no room for any list of candidates above the button.
        is_crowded = list_just_ended(context) or _choose_results(context)
        layout = (
            replace(layout, footnote=terms) if is_crowded else add_unit_list_to_panel(layout, terms)
        )
    return Panel(
        layout,
        offer_opening_next_votes(context),
        (offer_rules(context),),
        offer_voting_methods(context),
    )


def render_remote_tie_panel(context: StepContext) -> Panel | None:
    """Lead on with a remote vote that has ended undecided during the meeting, if one has."""
    step = context.step
    if step.kind not in (StepKind.HONOURS, StepKind.ELECTION) or step.state is StepProgress.DONE:
        return None
    review = context.conference.review
    decision = Decision(step.kind)
    if find_remote_tie(context.turn.session, review, decision) is None:
        return None
    t = context.turn.t
    layout = Layout(context.title, body=t("The remote vote has ended without a winner."))
    return Panel(
        layout, context.offer(t("Continue that vote"), "decide.show", *review.key, decision)
    )


def _describe_next(context: StepContext) -> tuple[Markup, Markup]:
    """Return the titles of the next votes, and who stands and votes in which form."""
    t = context.turn.t
    votes = context.next_votes
    planned = [(draft.title, draft.form, read_options(draft.options)) for draft in votes.drafts]
    planned += [(context.word_title(draft), draft.form, draft.options) for draft in votes.new]
    titles, forms, options = zip(*planned, strict=True)
    quorum = context.conference.quorum
    short_names = {unit.unit_id: unit.short_name for unit in context.conference.units}
    names = [
        short_names.get(option.unit_id, option.label)
        for option in options[0]
        if len(planned) == 1 and option.unit_id not in votes.elected
    ]
    if more := len(names[_NAMES_SHOWN:]):
        names = [*names[:_NAMES_SHOWN], t("%(count)s others on the list", count=more)]
    named = (title if len(titles) > 1 else bold(title) for title in shorten_names(titles, _ROOM))
    return join_lines(*named), join_lines(
        names and t("On the ballot: %(names)s", names=t.joined(shorten_names(names, _ROOM))),
        *(
            name_voting_form(form, t)
            for form in dict.fromkeys(forms)
            if form is not VotingForm.OPEN
        ),
        context.turn.by_zalo and warn_of_printing(forms, t),
        votes.new and quorum.present < quorum.units and t("Only the units present can vote."),
    )


def offer_opening_next_votes(context: StepContext) -> Button | None:
    """Return the button that opens the step's next votes."""
    t = context.turn.t
    again = context.next_votes.again
    if not again:
        return context.offer_act(t("Open the vote now"), "chair.open")
    is_void = again[0].state is MotionState.VOID
    return context.offer_act(
        t("Open the vote again") if is_void else t("Open the next round"), "chair.open"
    )


def offer_rules(context: StepContext) -> Button | None:
    """Return the one button behind which majority, form and candidates stand."""
    right = Right.RUN if context.next_votes.again else Right.PREPARE
    return context.offer_act(context.turn.t("Voting rules"), "chair.rules", right)


def render_open_vote_panel(context: StepContext) -> Panel:
    """Follow the first open vote that still waits for somebody."""
    turn = context.turn
    t = context.turn.t
    motions = context.open_motions
    if outdated := context.outdated_vote:
        layout = Layout(outdated.title, status=Status(name_table_change(t), "bad"))
        more = button(t("More about this vote"), "voting.show", outdated.id)
        return Panel(layout, context.offer_act(t("Open the vote again"), "chair.restart"), (more,))
    boards = list_open_non_paper_votes(context)
    if not boards:
        panel = _render_paper_count(context, motions)
        cancel = context.offer(t("Cancel the vote"), "voting.voiding", motions[0].id)
        return replace(panel, links=(*panel.links, cancel))
    board = min(
        boards, key=lambda x: (not (x.missing or x.hands_missing), not x.can_end, x.awaits_witness)
    )
    vote = board.progress
    entitled = [unit for unit in vote.roll if not unit.excluded]
    missing = [unit for unit in entitled if unit in (*board.missing, *board.hands_missing)]
    doubted = {unit.unit_id: unit for other in boards for unit in other.doubted}
    place = t("Motion %(number)s of %(all)s", number=boards.index(board) + 1, all=len(boards))
    layout = Layout(
        format_title(vote.title, vote.round, t),
        context=place if len(boards) > 1 else "",
        due=format_deadline(vote.closes_at, turn.now, t),
        figure=Figure(str(vote.voted), t("/%(all)s have voted", all=len(entitled))),
        progress=ProgressBar(vote.voted, len(entitled)),
        entries=(*list_vote_warnings(board, turn.now, t), *warn_of_doubts([*doubted.values()], t)),
        footnote=explain_wait(board, turn.now, t),
        ends_at=vote.closes_at,
    )
    if board.can_end:
        layout = replace(layout, due="")
    if board.awaits_witness:
        layout = replace(layout, status=Status(t("Waiting for a witness"), "waiting"))
    if board.awaits_witness or board.marking or board.waits_for_absent:
        layout = replace(layout, body=layout.footnote, footnote="")
    if nominee := _name_nominee(motions, vote.motion_id, t):
        layout = replace(layout, context=join_lines(nominee, layout.context))
    if board.takes_agreement and board.may_prepare and vote.takes_votes(turn.now):
        layout = _ask_for_lowered_hands(turn, layout, board)
        if not turn.by_page:
            return replace(_add_vote_actions(context, layout, board, boards), takes_numbers=True)
    if missing and (vote.voted or turn.by_page) and not board.waits_for_absent:
        layout = add_unit_list_to_panel(
            layout, t("Still to vote: %(units)s", units=join_unit_names(missing, t))
        )
    return _add_vote_actions(context, layout, board, boards)


def _ask_for_lowered_hands(turn: Turn, layout: Layout, board: VoteBoard) -> Layout:
    """Ask for the exceptions in a show of hands; a chat lists the units in place of the turnout."""
    t = turn.t
    if turn.by_page:
        return replace(layout, placeholder=t("Who does not agree?"))

    units = number_voting_units(board.progress)
    names = {
        number: unit.short_name for number, unit in units.items() if unit in board.hands_missing
    }
    question = ask_for_exceptions(t("Which units did not raise a hand in favour?"), names, t)
    figure = layout.figure if board.progress.voted else None
    return replace(layout, due="", figure=figure, footnote="", question=question)


def _add_vote_actions(
    context: StepContext, layout: Layout, board: VoteBoard, boards: Sequence[VoteBoard]
) -> Panel:
    """Complete the panel of one of the open votes; the chair's own ballot comes first."""
    turn = context.turn
    t = context.turn.t
    vote = board.progress
    actions = [action for action in _list_vote_actions(context, board) if action]
    if vote.is_by_hands and board.hands_missing:
        actions.sort(key=lambda action: not action.to.startswith("hands."))
    if len(shared := list_unfinished_yes_no_votes(boards, turn.now)) > 1:
        actions = [
            _agree_to_all(context, action, shared) if action.to.startswith("hands.all:") else action
            for action in actions
        ]
    actions.append(button(t("More about this vote"), "voting.show", vote.motion_id))
    cancel = context.offer(t("Cancel the vote"), "voting.voiding", vote.motion_id)
    if is_short_of_votes(board):
        layout = replace(layout, status=Status(t("Too few votes"), "bad"))
    if actions[0].to.startswith("ballot.show:") and not turn.by_zalo:  # which asks it by itself
        ballot = load_ballot(turn.session, turn.me, vote.motion_id, turn.now)
        if fits_other_message(ballot):
            layout = replace(layout, question=ask_for_own_choice(turn, ballot))
            links = (*actions[1:-1], cancel, actions[-1])
            return Panel(layout, links=links, rows=list_choice_buttons(turn, ballot))
    main = actions.pop(0) if _may_be_primary(turn, actions[0], board) else None
    is_by_hands = vote.is_by_hands and not (turn.by_page or turn.by_zalo)
    rows = (
        ((replace(actions.pop(0), role="", style=""),),)
        if is_by_hands and actions[0].to.startswith("hands.show")
        else ()
    )
    # Behind the details, the cancellation would be below the fold of a small phone.
    return Panel(layout, main, (*actions[:-1], cancel, actions[-1]), rows=rows)


def _may_be_primary(turn: Turn, action: Button, board: VoteBoard) -> bool:
    """Say whether a button may be the main one; while the chair can only wait, none is."""
    route = get_route_name(action.to)
    vote = board.progress
    if route == "voting.remind":
        return not is_reminded_lately(turn.session, vote.session_id, vote.opening, turn.now)
    if route == "hands.show":
        return bool(board.needs_hands or (board.hand_list and board.hand_list.objectors))
    return route not in ("voting.show", "hands.check")


def list_unfinished_yes_no_votes(boards: Sequence[VoteBoard], now: datetime) -> list[VoteBoard]:
    """Choose the shows of hands on yes or no in which hands remain to be entered."""
    return [board for board in boards if board.takes_agreement and board.progress.takes_votes(now)]


def _agree_to_all(context: StepContext, single: Button, boards: Sequence[VoteBoard]) -> Button:
    """Widen the button that enters agreement in one vote to all of these."""
    t = context.turn.t
    label = (
        t("Other hands in favour of all %(count)s", count=len(boards))
        if any(board.progress.voted for board in boards)
        else t("All hands in favour of all %(count)s", count=len(boards))
    )
    return context.offer_act(label, "chair.hands", Right.PREPARE) or single


def _name_nominee(motions: Sequence[Motion], motion_id: int, t: Translator) -> str:
    """Name who stands alone, since the title of an election does not."""
    options = next(read_options(motion.options) for motion in motions if motion.id == motion_id)
    return t("Nominated: %(names)s", names=options[0].label) if len(options) == 1 else ""


def list_open_non_paper_votes(context: StepContext) -> list[VoteBoard]:
    """List the step's open votes that are not on paper."""
    turn = context.turn
    return [
        load_vote_board(turn.session, turn.me, motion.id, turn.now)
        for motion in context.open_motions
        if motion.form is not VotingForm.PAPER
    ]


def _list_vote_actions(context: StepContext, board: VoteBoard) -> Iterator[Button | None]:
    """Yield what can be done about a running vote, the most pressing first."""
    turn = context.turn
    t = context.turn.t
    board = add_last_call(turn.session, board, turn.now)
    vote = board.progress
    if vote.takes_votes(turn.now) and turn.me.person_id in {x.person_id for x in board.missing}:
        yield button(t("Cast my unit's vote"), "ballot.show", vote.motion_id)
    for action in chain.from_iterable(list_next_steps(board, turn.now, t)):
        # One press counts all complete votes of the step, not only the one on screen.
        counts = board.can_end and action.to == pack("voting.end", vote.motion_id)
        label = action.label if board.awaits_witness else t("Count the votes now")
        yield context.offer_act(label, "chair.count") if counts else action


def _render_paper_count(context: StepContext, motions: Sequence[Motion]) -> Panel:
    turn = context.turn
    t = context.turn.t
    counts = [load_paper_counts(turn.session, turn.me, motion.id, turn.now) for motion in motions]
    waiting = [state for state in counts if not state.agreed]
    done = len(counts) - len(waiting)
    layout = Layout(
        context.title if len(motions) > 1 else format_title(motions[0].title, motions[0].round, t),
        context=name_voting_form(VotingForm.PAPER, t),
        figure=Figure(str(done), t("/%(all)s motions counted", all=len(counts))),
        progress=ProgressBar(done, len(counts)),
    )
    count = button(t("The tellers' figures"), "tellers.show", (waiting or counts)[0].motion_id)
    for state in counts:
        if state.awaits_roll:
            surplus = warn_of_surplus(state, state.counts[0].numbers, t)
            return Panel(replace(layout, body=surplus), offer_roll(state, t), (count,))
    if not waiting:
        finish = context.offer(t("Announce the result"), "tellers.close_all", motions[0].session_id)
        return Panel(layout, finish, (count,))
    if waiting[0].units >= TELLERS:
        return Panel(replace(layout, status=Status(t("The counts differ"), "bad")), count)
    tellers = join_unit_names(waiting[0].proposed, t)
    body = join_lines(
        t("Waiting for two tellers to enter their count."),
        tellers and t("Asked to count: %(units)s", units=tellers),
    )
    if waiting[0].needed == 1:
        body = t(
            "No second unit has joined: enter the figures that the tellers in the hall give you."
        )
    layout = replace(layout, body=body)
    ballots = context.offer(
        t("Ballots to print"), "voting.ballots", motions[0].session_id, right=Right.PREPARE
    )
    own_counts = [state for state in waiting if state.may_count and state.mine is None]
    if not own_counts:  # nothing to press until the tellers have counted
        return Panel(layout, None, (count, ballots))
    return Panel(layout, button(count.label, "tellers.show", own_counts[0].motion_id), (ballots,))


def list_just_ended(context: StepContext) -> list[Motion]:
    """List the votes that ended last, while they are news on the current step's screen.

    A quick vote or a rejection ends its step without a further press, so the next step keeps it.
    """
    conference = context.conference
    running = context.step.open_motions
    ends = [motion.closed_at for motion in conference.motions if motion.closed_at]
    if not ends or context.step is not conference.current or conference.meeting.closed_at:
        return []
    at = max(ends)
    if any(motion.opened_at and motion.opened_at >= at for motion in running):
        return []
    ended = [motion for motion in conference.motions if motion.closed_at == at][-_MAX_RESULTS:]
    is_other = any(classify_motion(x.kind, x.subject) is StepKind.OTHER for x in ended)
    passed = any(motion.result and read_count(motion.result).passed for motion in ended)
    stays = not running and (is_other or not passed)
    return ended if stays or context.turn.now < at + _FRESH else []


def is_fresh_count(ended: Sequence[Motion], now: datetime) -> bool:
    """Say whether the chair has yet to read these results out; only then they precede her step."""
    return any(
        motion.result and motion.closed_at and now < motion.closed_at + _FRESH for motion in ended
    )


def announce_results(context: StepContext, motions: list[Motion]) -> Markup:
    """Return the notice about votes that have just ended; a long one is folded.

    The page says it in one line, unless a tie was broken or the step has yet to decide something.
    """
    t = context.turn.t
    results = load_motion_results(context.turn.session, motions)
    is_undecided = any(motion in context.step.undecided for motion in motions)
    has_tie_break = any(describe_tie_break(result, t) for result in results)
    if context.turn.by_page and not (is_undecided or has_tie_break):
        return _summarize_results(results, t)

    description = _describe_results(results, t)
    decisions = [result for result in results if not result.is_consultative]
    if len(decisions) <= 1 or len(description.striptags()) <= _MAX_NOTICE_LENGTH:
        return join_lines(t("Latest result:"), description)
    summary = t("Latest results: <b>%(outcome)s</b>", outcome=_count_outcomes(results, t))
    return join_lines(summary, Markup("<blockquote expandable>{}</blockquote>").format(description))


def _count_outcomes(results: Sequence[Result], t: Translator) -> Markup:
    """Say how many of several votes have passed. A void one has neither passed nor failed."""
    counted = [result for result in results if result.state is not MotionState.VOID]
    decisions = [result for result in counted if not result.is_consultative]
    outcomes = []
    if decisions:
        passed = sum(result.passed for result in decisions)
        outcomes.append(t("%(passed)s/%(all)s passed", passed=passed, all=len(decisions)))
    elif counted:
        outcomes.append(t("%(count)s polls ended", count=len(counted)))
    if void := len(results) - len(counted):
        outcomes.append(t("%(count)s void", count=void))
    return Markup(", ").join(outcomes)


def _summarize_results(results: Sequence[Result], t: Translator) -> Markup:
    """Give the outcome without the questions, and say if it may not stand."""
    is_single = len(results) == 1
    outcome = abbreviate_outcome(results[0], t) if is_single else _count_outcomes(results, t)
    summary = t("Last vote: <b>%(outcome)s</b>", outcome=outcome)
    if any(result.objections or result.disputes for result in results):
        return Markup("{} ({})").format(summary, t("disputed"))
    if any(result.is_provisional for result in results):
        return Markup("{} ({})").format(summary, t("provisional"))
    return summary


def add_results(context: StepContext, panel: Panel, announced: Sequence[Motion] = ()) -> Panel:
    """Add its step's results to a panel, except those `announced`; offer the details of all."""
    turn = context.turn
    t = context.turn.t
    own = [motion for motion in _choose_results(context) if motion not in announced]
    motions = [*own, *announced]
    if not motions:
        return panel
    details = button(t("See the results"), "results.list", motions[-1].session_id)
    if len(motions) == 1:
        details = button(details.label, "results.show", motions[0].id)
    description = _describe_results(load_motion_results(turn.session, own), t) if own else ""
    shown = next(step for step in context.conference.steps if motions[-1] in step.motions)
    # The main action repeats a void vote; a second “vote again” would be taken for it.
    void = [motion for motion in context.step.undecided if motion.state is MotionState.VOID]
    others = dict.fromkeys((None if void else offer_step_revote(context, shown), *panel.links))
    layout = panel.layout
    if turn.by_page and panel.table and not void:  # above its list they would hide the units
        layout = replace(layout, footnote=join_paragraphs(layout.footnote, description))
    else:
        layout = replace(
            layout, body=join_paragraphs(_name_deniers(turn, void), description, layout.body)
        )
    return replace(panel, layout=layout, links=(details, *others))


def _name_deniers(turn: Turn, motions: Sequence[Motion]) -> str:
    """Say which units have annulled any of these votes by denying its list of hands."""
    denied = [motion for motion in motions if is_denied(motion)]
    if not denied:
        return ""
    units = dict.fromkeys(
        unit for x in load_motion_results(turn.session, denied) for unit in x.objections
    )
    return turn.t("%(units)s disputed the list of hands.", units=turn.t.joined([*units]))


def list_repeatable_votes(step: Step) -> list[Motion]:
    """List the votes of a step whose result a new vote could replace."""
    return [
        motion
        for motion in step.motions
        if is_repeatable(motion)
        and (motion.kind not in OFFICE_OF or read_count(motion.result).passed)
    ]


def offer_step_revote(context: StepContext, step: Step | None) -> Button | None:
    """Return the button that has one of a step's votes held again, if it has any."""
    motions = list_repeatable_votes(step) if step else []
    if step is None or not motions or context.is_left_to_successor(step):
        return None
    label = name_revote(motions[0].kind, context.turn.t)
    return context.offer(label, "revote.list", context.conference.meeting_id, step.kind)


def _describe_results(results: Sequence[Result], t: Translator) -> Markup:
    titles = shorten_names([result.title for result in results], _ROOM)
    rows = (
        Markup("{} {}{}").format(
            punctuate_title(format_title(title, x.round, t)),
            bold(to_plain_text(abbreviate_outcome(x, t), _MAX_NOTICE_LENGTH)),
            describe_entered_vote_count(x, t),
        )
        for title, x in zip(titles, results, strict=True)
    )
    tie_breaks = (describe_tie_break(result, t) for result in results)
    return join_lines(*map(join_lines, rows, tie_breaks, strict=True))


def _choose_results(context: StepContext) -> list[Motion]:
    """Choose the step's votes that ended last or are undecided; of a finished step, all."""
    conference = context.conference
    step = context.step
    own = [motion for motion in step.motions if motion.closed_at is not None]
    if context.step is conference.current and conference.meeting.closed_at is None:
        latest = list_last_ended(conference)
        own = [motion for motion in own if motion in latest or motion in step.undecided]
    return own[-_MAX_RESULTS:]
