"""The panels of a step's votes: before they open, while they run, and their results."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain

from markupsafe import Markup

from handlers.layout import Figure, Layout, Progress, Status
from handlers.route import pack
from handlers.screen import Button, blocks, button, lines, plain, sharing
from handlers.voting.conference.panel import Panel, StepContext
from handlers.voting.outcome.results_words import short_outcome
from handlers.voting.running_view import list_next_steps
from handlers.voting.words import form_name, titled, unit_list, until_words
from handlers.words import bold
from models.people.access import Right
from models.voting.queries.results import results_of
from models.voting.queries.running import Board, board_of
from models.voting.queries.tellers import TELLERS, paper_counts
from models.voting.rules.conference import StepKind, classify_motion
from models.voting.rules.motion import Form, read_options
from models.voting.rules.tally import read_count
from models.voting.tables import Motion, MotionState

_NAMES_SHOWN = 8
_RESULTS_AT_MOST = 12
_ROOM = 1000
"""Characters that the titles of a list share."""


def draw_next_votes(context: StepContext) -> Panel | None:
    """Say what is put to the vote next and offer to open it; None if nothing is."""
    t, votes = context.turn.t, context.next_votes
    if votes.lot is not None:
        layout = Layout(context.title, status=Status(t("Tied"), "waiting"))
        return Panel(layout, button(t("Draw lots"), "lots.show", votes.lot.id))
    if not votes.can_open:
        return None
    body = _describe_next(context) if context.may(Right.PREPARE) else ""
    return Panel(Layout(context.title, body=body), offer_opening(context), (offer_rules(context),))


def _describe_next(context: StepContext) -> Markup:
    t, votes = context.turn.t, context.next_votes
    if votes.again:
        return Markup()  # their results say what is left to decide
    planned = [(each.title, each.form, read_options(each.options)) for each in votes.drafts]
    planned += [(context.word_title(each), each.form, each.options) for each in votes.new]
    titles, forms, options = zip(*planned, strict=True)
    quorum = context.conference.quorum
    short_names = {unit.unit_id: unit.short_name for unit in context.conference.units}
    names = [
        short_names.get(each.unit_id, each.label)
        for each in options[0]
        if len(planned) == 1 and each.unit_id not in votes.elected
    ]
    if more := len(names[_NAMES_SHOWN:]):
        names = [*names[:_NAMES_SHOWN], t("%(count)s others on the list", count=more)]
    return lines(
        *(f"• {title}" if len(titles) > 1 else bold(title) for title in sharing(titles, _ROOM)),
        names and t("On the ballot: %(names)s", names=t.joined(sharing(names, _ROOM))),
        *(form_name(form, t) for form in dict.fromkeys(forms)),
        votes.new and quorum.present < quorum.units and t("Only the units present vote."),
    )


def offer_opening(context: StepContext) -> Button | None:
    """Return the button that opens the step's next votes."""
    t, again = context.turn.t, context.next_votes.again
    if not again:
        return context.offer_act(t("Open the vote now"), "chair.open")
    is_void = again[0].state is MotionState.VOID
    return context.offer_act(
        t("Vote once more") if is_void else t("Open the next round"), "chair.open"
    )


def offer_rules(context: StepContext) -> Button | None:
    """Return the one button behind which majority, form and candidates stand."""
    right = Right.RUN if context.next_votes.again else Right.PREPARE
    return context.offer_act(context.turn.t("Voting rules"), "chair.rules", right)


def draw_running(context: StepContext) -> Panel:
    """Follow the first open vote that still waits for somebody."""
    turn, t, motions = context.turn, context.turn.t, context.step.open_motions
    boards = list_boards(context)
    if not boards:
        return _draw_paper_count(context, motions)
    board = min(boards, key=lambda x: (not (x.missing or x.hands_missing), not x.can_end))
    vote = board.progress
    entitled = [unit for unit in vote.roll if not unit.excluded]
    missing = [unit for unit in entitled if unit in (*board.missing, *board.hands_missing)]
    place = t("Item %(number)s of %(all)s", number=boards.index(board) + 1, all=len(boards))
    layout = Layout(
        titled(vote.title, vote.round, t),
        context=place if len(boards) > 1 else "",
        due=until_words(vote.closes_at, turn.now, t),
        figure=Figure(str(vote.voted), t("/%(all)s have voted", all=len(entitled))),
        progress=Progress(vote.voted, len(entitled)),
        body=t("Still to vote: %(units)s", units=unit_list(missing, t)) if missing else "",
        ends_at=vote.closes_at,
    )
    ways = [each for each in _list_vote_actions(context, board) if each]
    ways.append(button(t("More about this vote"), "voting.show", vote.motion_id))
    if not (board.has_quorum or board.missing or board.hands_missing):
        layout = replace(layout, status=Status(t("Too few votes"), "bad"))
    return Panel(layout, ways[0], tuple(ways[1:]))


def list_boards(context: StepContext) -> list[Board]:
    """List the step's open votes that are not on paper."""
    turn = context.turn
    return [
        board_of(turn.session, turn.me, each.id or 0, turn.now)
        for each in context.step.open_motions
        if each.form is not Form.PAPER
    ]


def _list_vote_actions(context: StepContext, board: Board) -> Iterator[Button | None]:
    """Yield what can be done about a running vote, the most pressing first."""
    turn, t, vote = context.turn, context.turn.t, board.progress
    if vote.takes_votes(turn.now) and turn.me.person_id in {x.person_id for x in board.missing}:
        yield button(t("Cast my unit's vote"), "ballot.show", vote.motion_id)
    # While units can still vote themselves, entering their agreement must not be the obvious press.
    steps, remind = list_next_steps(board, turn.now, t), pack("voting.remind", vote.motion_id)
    for each in sorted(chain.from_iterable(steps), key=lambda step: step.to != remind):
        # One press counts all complete votes of the step, not only the one on screen.
        counts = board.can_end and each.to == pack("voting.end", vote.motion_id)
        yield context.offer_act(t("Count the votes now"), "chair.count") if counts else each


def _draw_paper_count(context: StepContext, motions: Sequence[Motion]) -> Panel:
    turn, t = context.turn, context.turn.t
    counts = [paper_counts(turn.session, turn.me, each.id or 0, turn.now) for each in motions]
    waiting = [each for each in counts if not each.agreed]
    done = len(counts) - len(waiting)
    layout = Layout(
        context.title if len(motions) > 1 else titled(motions[0].title, motions[0].round, t),
        context=form_name(Form.PAPER, t),
        figure=Figure(str(done), t("/%(all)s items counted", all=len(counts))),
        progress=Progress(done, len(counts)),
    )
    count = button(t("The tellers' figures"), "tellers.show", (waiting or counts)[0].motion_id)
    if not waiting:
        finish = context.offer(t("Announce the result"), "tellers.close_all", motions[0].session_id)
        return Panel(layout, finish, (count,))
    if waiting[0].units >= TELLERS:
        return Panel(replace(layout, status=Status(t("The counts differ"), "bad")), count)
    tellers = unit_list(waiting[0].proposed, t)
    body = lines(
        t("Waiting for two tellers to enter their count."),
        tellers and t("Called to count: %(units)s", units=tellers),
    )
    layout = replace(layout, body=body)
    ballots = context.offer(
        t("Ballots to print"), "voting.ballots", motions[0].session_id, right=Right.PREPARE
    )
    return Panel(layout, count, (ballots,))


def add_results(context: StepContext, panel: Panel) -> Panel:
    """Begin a panel with the results that concern it, and offer their details."""
    turn, t = context.turn, context.turn.t
    results = results_of(turn.session, _choose_results(context))
    if not results:
        return panel
    titles = sharing([each.title for each in results], _ROOM)
    told = (
        Markup("{}: {}").format(titled(title, each.round, t), bold(plain(short_outcome(each, t))))
        for title, each in zip(titles, results, strict=True)
    )
    details = button(t("See the results"), "results.list", results[-1].session_id)
    if len(results) == 1:
        details = button(details.label, "results.show", results[0].motion_id)
    layout = replace(panel.layout, body=blocks(lines(*told), panel.layout.body))
    return Panel(layout, panel.action, (details, *panel.links))


def _choose_results(context: StepContext) -> list[Motion]:
    """Choose the votes that ended last, and those that are undecided; of a finished step, all.

    A quick vote or a rejection ends its step without a further press, so the next step shows it.
    """
    conference, step = context.conference, context.voting_step
    ended = [each for each in conference.motions if each.closed_at is not None]
    own = [each for each in ended if each in step.motions]
    if not ended or context.step is not conference.current or conference.meeting.closed_at:
        return own[-_RESULTS_AT_MOST:]
    last = max(ended, key=lambda each: (each.closed_at, each.opening))
    latest = [x for x in ended if (x.session_id, x.opening) == (last.session_id, last.opening)]
    is_other = classify_motion(last.kind, last.subject) is StepKind.OTHER
    passed = any(each.result and read_count(each.result).passed for each in latest)
    shown = latest if last in own or is_other or not passed else []
    return [each for each in ended if each in shown or each in step.undecided][-_RESULTS_AT_MOST:]
