"""Casting a vote: a voter's open motions, the choice, its confirmation and the receipt.

A motion is a question that is put to the vote, and a session is a list of motions. A unit's line
is its row in the list of those who may vote. Marks are the options that a voter has chosen, and to
read them back is to show them for confirmation. A button carries a token in place of its choice, so
that a secret ballot's buttons reveal nothing.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from markupsafe import Markup

from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.reply_words import Word
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from handlers.voting.ballot_screens import choice_view, secrecy_view
from handlers.voting.ballot_screens import vote_list_and_receipt_view as view
from handlers.voting.ballot_screens.ballot_call import (
    acknowledge_choice,
    keep_subject,
    render_call,
    render_ended_call,
)
from handlers.voting.ballot_screens.choice import (
    NOTHING,
    BallotPaper,
    Choices,
    Uncast,
    apply_rank,
    apply_toggle,
    is_single,
    list_pick_choices,
    list_rank_choices,
    list_toggle_choices,
)
from handlers.voting.ballot_screens.opening_letter_view import (
    render_ended_letter,
    render_opening_letter,
)
from handlers.voting.casting.dissent import (
    keep_reason,
    list_dissent_offers,
    load_reason,
    say_reason_is_unsent,
)
from handlers.voting.next_screen import find_chair_screen, show_vote
from handlers.voting.opening_preview.latecomers_view import advise_latecomer
from handlers.voting.wording.result_sentence import state_result
from handlers.voting.wording.voters_view import add_voter_lines
from models.people.access import Right
from models.reminders.duties.ballots import make_duty_subject
from models.shared.duties import make_duty_key
from models.shared.refusals import Refusal, UnknownButton
from models.shared.text import clean_lines
from models.voting.actions import casting as act
from models.voting.queries.motion import check_casting, load_motion, may_in_vote
from models.voting.queries.outcome.results import load_result
from models.voting.queries.rolls.latecomers import list_latecomers
from models.voting.queries.rolls.voters import find_opening_notes
from models.voting.queries.running.ballot import (
    BallotState,
    RollLine,
    list_ballots_beside,
    list_votes_to_cast,
    load_ballot,
    load_session_ballots,
)
from models.voting.queries.running.waiting_work import find_waiting_work
from models.voting.refusals import NotAnElector, PaperOnly
from models.voting.rules.motion import Method, VotingForm
from models.voting.tables import MotionState

# -- what is open ---------------------------------------------------------------------------------


@on.show("ballot.list")
def list_ballots(turn: Turn, session_id: int, page: PageNumber | None = None) -> Screen:
    """List a session's opened motions, and mark those on which the reader has yet to vote.

    A single named vote that awaits her comes at once, unless the route names a page of the list.
    """
    review, states = load_session_ballots(turn.session, turn.me, session_id, turn.now)
    votes = list_votes_to_cast(states, turn.now)
    running = [state for state in states if state.takes_ballots(turn.now)]
    # A secret ballot keeps its own button, at which a new browser is asked for the PIN.
    goes_to_vote = page is None and any(not (state.secret or line.voted) for state, line in votes)
    if len(running) == 1 and (running[0].is_quick or goes_to_vote):
        return show_ballot(turn, running[0].motion_id)
    return view.render_ballots(review.id, review.title, states, votes, page or 0, turn.now, turn.t)


@on.show("ballot.show")
def show_ballot(turn: Turn, motion_id: int, unit_id: int | None = None) -> Screen:
    """Show a motion's ballot, its receipt, or that the vote has ended.

    Without `unit_id`, somebody who votes for several units is asked for which one.
    """
    state = _load_ballot(turn, motion_id)
    if not state.takes_ballots(turn.now):
        ended = view.render_ended(state, turn.t, _describe_result(turn, state))
        return keep_subject(turn, ended, state, state.mine[0].unit_id) if state.mine else ended
    if unit_id is not None:
        _check_casting(turn, motion_id, unit_id)
        return _show_paper_or_receipt(turn, state, state.get_line(unit_id))

    if not state.mine or state.form is VotingForm.PAPER:
        return view.render_no_vote(state, _explain_no_vote(turn, state), turn.t)
    if len(state.mine) > 1:
        return view.ask_unit(state, state.mine, turn.t)

    line = state.mine[0]
    if state.secret and not line.voted:
        _check_casting(turn, state.motion_id, line.unit_id)
    return _show_paper_or_receipt(turn, state, line)


@on.show("ballot.paper", needs="file")
def send_document(turn: Turn, motion_id: int, unit_id: int | None = None) -> Screen:
    """Send the document that is voted on, if the motion has one."""
    state = _load_ballot(turn, motion_id)
    screen = show_ballot(turn, motion_id, unit_id)
    if not state.sha256:
        return screen
    return screen.with_files(File(state.file_name, stored=state.sha256))


def _load_ballot(turn: Turn, motion_id: int) -> BallotState:
    return load_ballot(turn.session, turn.me, motion_id, turn.now)


def _describe_result(turn: Turn, state: BallotState) -> Markup:
    """Give the result in a sentence; nothing before the count.

    A ballot that is only redrawn in Telegram omits it, since a message beside it gives the result.
    """
    is_beside_letter = state.mine and not (turn.user_id or turn.by_page or turn.by_zalo)
    if state.state is MotionState.OPEN or is_beside_letter:
        return Markup()
    return state_result(load_result(turn.session, turn.me, state.motion_id), turn.t)


def _explain_no_vote(turn: Turn, state: BallotState) -> list[Markup]:
    """Say why the reader has no vote to cast on this motion, in a sentence for each unit."""
    if state.form is VotingForm.PAPER:
        return [PaperOnly().describe(turn.t)]

    seats = [seat for seat in turn.me.seats if seat.cluster_id == state.cluster_id]
    if not any(seat.unit_id for seat in seats):
        return [turn.t("Observers can follow the vote, but do not take part.")]

    for latecomer in list_latecomers(turn.session, turn.me, state.cluster_id, turn.now):
        if latecomer.person_id == turn.me.person_id and latecomer.motion_id == state.motion_id:
            return [advise_latecomer(latecomer, turn.t)]
    if not state.lines:
        return [NotAnElector().describe(turn.t)]

    refusals = [_find_refusal(turn, state, line.unit_id) for line in state.lines]
    hands = [_describe_hand(turn, state, line) for line in state.lines if line.by_hand]
    return [*hands, *(refusal.describe(turn.t) for refusal in refusals if refusal)]


def _find_refusal(turn: Turn, state: BallotState, unit_id: int) -> Refusal | None:
    try:
        _check_casting(turn, state.motion_id, unit_id)
    except Refusal as refusal:
        return refusal
    return None


def _check_casting(turn: Turn, motion_id: int, unit_id: int) -> None:
    """Raise what `cast_vote` would refuse about the voter, the unit or the time."""
    check_casting(turn.session, turn.me, motion_id, unit_id, turn.now, lock=bool(turn.user_id))


def _show_paper_or_receipt(turn: Turn, state: BallotState, line: RollLine) -> Screen:
    if line.voted and not line.by_hand:
        states = list_ballots_beside(turn.session, turn.me, state.motion_id, turn.now)
        return _render_receipt(turn, states, state.motion_id, line.unit_id)
    return _show_paper(BallotPaper(turn, state, line), NOTHING)


def _show_paper(paper: BallotPaper, uncast: Uncast) -> Screen:
    ballot = paper.render_choosing(uncast)
    if not paper.line.by_hand:
        return ballot
    return ballot.with_notice(_describe_hand(paper.turn, paper.state, paper.line))


def _describe_hand(turn: Turn, state: BallotState, line: RollLine) -> Markup:
    answer = view.format_ballot_choice(state, line.marks or (), turn.t)
    return turn.t("Your unit's raised hand was recorded: <b>%(answer)s</b>.", answer=answer)


def _render_receipt(
    turn: Turn, states: Sequence[BallotState], motion_id: int, unit_id: int, token: str = ""
) -> Screen:
    """Render a unit's receipt.

    The screen keeps the token of the button that cast the vote, so that a second press of that
    button is recognised.
    """
    state = _get_ballot(states, motion_id)
    votes = list_votes_to_cast(states, turn.now)
    line = state.get_line(unit_id)
    reason = load_reason(turn, motion_id, unit_id)
    remark = reason.text and say_reason_is_unsent(turn.t)
    offers = list_dissent_offers(turn, state, line, reason.text)
    if all(own.voted for _, own in votes):
        work = find_waiting_work(turn.session, turn.me, state.session_id, turn.now)
        offers = (*view.offer_waiting_work(work, turn.t), *offers)
    screen = view.render_receipt(state, line, votes, turn.now, turn.t, offers, remark)
    screen = keep_subject(turn, screen, state, unit_id)

    cast_token = token or turn.kept.get("cast", "")
    if cast_token:
        screen = replace(screen, kept={"cast": cast_token})
    return keep_reason(screen, reason)


def _get_ballot(states: Sequence[BallotState], motion_id: int) -> BallotState:
    return next(state for state in states if state.motion_id == motion_id)


@on.show("ballot.about")
def explain_secrecy(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Explain what a secret ballot means here."""
    state = _load_ballot(turn, motion_id)
    return secrecy_view.explain_secrecy(state, unit_id, turn.t, by_page=turn.by_page)


# -- choosing -------------------------------------------------------------------------------------


@on.show("ballot.vote", word=Word.CHANGE)
def resume_ballot(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Show the ballot paper with the choice so far, also to somebody who votes again."""
    paper = _resume_paper(turn, motion_id, unit_id)
    if paper is None:
        return show_ballot(turn, motion_id, unit_id)
    so_far = paper.find_uncast_choice() or NOTHING
    return _show_paper(paper, replace(so_far, nonce=""))


def _resume_paper(turn: Turn, motion_id: int, unit_id: int) -> BallotPaper | None:
    """Load a ballot paper; None if its vote has ended.

    When the screen is only redrawn, also None if the vote has been cast elsewhere meanwhile.
    Whoever presses a button wants the ballot even then, to vote again.
    """
    state = _load_ballot(turn, motion_id)
    if not state.takes_ballots(turn.now):
        return None
    _check_casting(turn, motion_id, unit_id)

    paper = BallotPaper(turn, state, state.get_line(unit_id))
    is_redraw = not turn.user_id
    if is_redraw and paper.is_overtaken:
        return None
    return paper


@on.show("ballot.page")
def turn_page(turn: Turn, motion_id: int, unit_id: int, token: str) -> Screen:
    """Show another page of the options, with the choice so far."""
    paper = _load_paper(turn, motion_id, unit_id)
    choice = paper.read_token("page", choice_view.list_page_choices(paper.state), token)
    page = int(choice.partition("=")[2])
    so_far = paper.find_uncast_choice() or NOTHING
    return paper.render_choosing(replace(so_far, nonce="", page=page))


def _load_paper(
    turn: Turn, motion_id: int, unit_id: int, method: Method | None = None
) -> BallotPaper:
    """Load the unit's ballot paper; refuse whatever casting it would refuse."""
    _check_casting(turn, motion_id, unit_id)
    state = _load_ballot(turn, motion_id)
    if method not in (None, state.method):
        raise UnknownButton
    return BallotPaper(turn, state, state.get_line(unit_id))


@on.act("ballot.tap", idempotent=True)
def cast_tapped_choice(turn: Turn, motion_id: int, unit_id: int, token: str) -> Screen:
    """Cast a named vote's one choice from any message. The head goes on to the turnout."""
    states = list_ballots_beside(turn.session, turn.me, motion_id, turn.now)
    state = _get_ballot(states, motion_id)
    if not state.is_one_tap:
        raise UnknownButton
    paper = BallotPaper(turn, state, state.get_line(unit_id))
    choice = paper.read_token("pick", list_pick_choices(state), token)

    states = _cast_marks(turn, states, unit_id, {motion_id: _to_marks(choice)})

    motion = load_motion(turn.session, turn.me, motion_id)
    is_head = may_in_vote(turn.session, turn.me, motion, Right.RUN)
    if is_head and len(list_votes_to_cast(states, turn.now)) == 1:
        return _show_turnout(turn, state, _get_ballot(states, motion_id).get_line(unit_id))
    # A reason that the screen holds was given for the vote that this one replaces.
    receipt = _render_receipt(replace(turn, kept={}), states, motion_id, unit_id)
    return receipt.with_chat(in_place=not motion.voter_notes)  # only the letter has these notes


def _to_marks(choice: str) -> tuple[str, ...]:
    """Return the marks of a single choice; “nobody” has none."""
    return () if choice == choice_view.NONE else (choice,)


def _show_turnout(turn: Turn, state: BallotState, line: RollLine) -> Screen:
    """Show the head who has voted: in a meeting on the chair's screen, under her receipt."""
    chair_screen = find_chair_screen(turn, state.session_id)
    if chair_screen is None:
        return show_vote(turn, state.motion_id)

    receipt, change_button = acknowledge_choice(state, line, turn.t)
    rows = (*chair_screen.rows, (replace(change_button, role="notice"),))
    return replace(chair_screen, rows=rows).with_notice(receipt)


def _cast_marks(
    turn: Turn, states: Sequence[BallotState], unit_id: int, choices: Choices
) -> tuple[BallotState, ...]:
    """Cast the marks of each motion, and return the session's ballots as they stand after it."""
    if len(choices) > 1:
        # All locks are taken first, in the order of a count, so that the two cannot deadlock.
        for motion_id in sorted(choices):
            _check_casting(turn, motion_id, unit_id)

    ballots = {state.motion_id: state for state in states}
    for motion_id, marks in sorted(choices.items()):
        fingerprint = act.cast_vote(
            turn.session, turn.me, motion_id, unit_id, marks, turn.now, turn.rng, informed=True
        )
        ballots[motion_id] = ballots[motion_id].mark_cast(unit_id, fingerprint, marks)
    return tuple(ballots.values())


@on.act("ballot.pick", light=True)
def pick_option(turn: Turn, motion_id: int, unit_id: int, token: str) -> Screen:
    """Pick one answer, one option or nobody, and read the choice back."""
    paper = _load_paper(turn, motion_id, unit_id)
    allowed = list_pick_choices(paper.state) if is_single(paper.state) else [choice_view.NONE]
    choice = paper.read_token("pick", allowed, token)
    return _read_back(paper, Uncast(_to_marks(choice)))


def _read_back(paper: BallotPaper, uncast: Uncast) -> Screen:
    """Ask the voter to confirm a choice.

    A repeated press keeps the nonce, so that the button of either screen confirms.
    """
    previous = paper.find_uncast_choice() or NOTHING
    is_same = previous.marks == uncast.marks and previous.said == uncast.said
    return paper.render_confirmation(previous if previous.nonce and is_same else uncast)


@on.act("ballot.toggle", light=True)
def toggle_option(turn: Turn, motion_id: int, unit_id: int, token: str) -> Screen:
    """Mark or unmark one of several options; never more than there are seats."""
    paper = _load_paper(turn, motion_id, unit_id, Method.CHOOSE)
    choice = paper.read_token("toggle", list_toggle_choices(paper.state), token)

    previous = paper.find_uncast_choice() or NOTHING
    marks = apply_toggle(previous.marks, choice)
    if len(marks) > paper.state.seats:
        warning = choice_view.warn_of_choice_limit(paper.state, turn.t)
        return paper.render_choosing(replace(previous, nonce="")).with_notice(warning)
    return paper.render_choosing(replace(previous, marks=marks, nonce=""))


@on.act("ballot.rank", light=True)
def rank_option(turn: Turn, motion_id: int, unit_id: int, token: str) -> Screen:
    """Put an option at the next place, or take the last one back; read a full ranking back."""
    paper = _load_paper(turn, motion_id, unit_id, Method.RANK)
    ranked = (paper.find_uncast_choice() or NOTHING).marks
    choice = paper.read_token("rank", list_rank_choices(paper.state, ranked), token)

    marks = apply_rank(ranked, choice)
    if len(marks) == len(paper.state.keys):
        return _read_back(paper, Uncast(marks))
    return paper.render_choosing(Uncast(marks))


@on.text("ballot.said", kind=ForOthers(takes_questions=True))
def read_back_typed_opinion(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Read the typed opinion back; nothing is cast yet."""
    paper = _load_paper(turn, motion_id, unit_id, Method.COMMENT)
    return _read_back(paper, Uncast(said=clean_lines(turn.text)))


@on.show("ballot.sure")
def confirm_choice(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Read the choice so far back; without a complete one, show the ballot or its receipt."""
    paper = _resume_paper(turn, motion_id, unit_id)
    so_far = paper.find_uncast_choice() if paper else None
    if paper is None or so_far is None or not (so_far.nonce or so_far.marks):
        return show_ballot(turn, motion_id, unit_id)

    if paper.state.method is Method.RANK and len(so_far.marks) < len(paper.state.keys):
        return paper.render_choosing(so_far)
    return keep_reason(paper.render_confirmation(so_far), load_reason(turn, motion_id, unit_id))


@on.act("ballot.cast")
def cast_vote(turn: Turn, motion_id: int, unit_id: int, token: str) -> Screen:
    """Cast what was read back; the action locks the motion and checks who votes, and when."""
    states = list_ballots_beside(turn.session, turn.me, motion_id, turn.now)
    state = _get_ballot(states, motion_id)
    try:
        paper = BallotPaper(turn, state, state.get_line(unit_id))
        is_repeated = paper.line.has_own_vote and turn.kept.get("cast") == token
        uncast = None if is_repeated else paper.read_confirmed_choice(token)
    except Refusal:
        # An ended vote, or one that is not the reader's, is reported before a stale button.
        _check_casting(turn, motion_id, unit_id)
        raise
    if uncast is None:
        _check_casting(turn, motion_id, unit_id)
        return _render_receipt(turn, states, motion_id, unit_id)

    if state.method is Method.COMMENT:
        act.store_named_answer(turn.session, turn.me, motion_id, unit_id, uncast.said, turn.now)
        states = list_ballots_beside(turn.session, turn.me, motion_id, turn.now)
    else:
        states = _cast_marks(turn, states, unit_id, paper.map_choices(uncast))
    return _render_receipt(turn, states, motion_id, unit_id, token)


# -- messages to voters ---------------------------------------------------------------------------


def _load_opening(turn: Turn, params: Mapping[str, Any]) -> tuple[str, list[BallotState]]:
    """Return the session's title, and the motions that were opened together."""
    review, states = load_session_ballots(turn.session, turn.me, params["agenda"], turn.now)
    return review.title, [state for state in states if state.opening == params["opening"]]


@on.letter("ballot-open")
def write_opening_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce opened votes, unless they are over or the reader has cast them all."""
    title, states = _load_opening(turn, params)
    if all(line.voted for _, line in list_votes_to_cast(states, turn.now)):
        return None
    letter = _render_letter(turn, title, states, params)
    return letter.with_letter(silent="notify_within" in params)


def _render_letter(
    turn: Turn, title: str, states: Sequence[BallotState], params: Mapping[str, Any]
) -> Screen:
    states = [state for state in states if list_votes_to_cast([state], turn.now)]
    votes = list_votes_to_cast(states, turn.now)
    session_id = params["agenda"]
    subject = make_duty_subject(session_id, params["opening"])
    tells = {
        make_duty_key(state.cluster_id, subject, session_id, line.unit_id): title
        for state, line in votes
        if not line.voted
    }

    if len(states) == 1:
        call = render_call(turn, states[0], turn.t("Please vote"))
        letter = call.with_letter(tells=tuple(tells.items()))
    else:
        letter = render_opening_letter(title, states, votes, tells, turn.t)

    notes = find_opening_notes(turn.session, session_id, params["opening"])
    return add_voter_lines(letter, notes, turn.t)


@on.follow_up("ballot-open")
def update_opening_letter(
    turn: Turn, params: Mapping[str, Any], _tells: Sequence[tuple[str, str]]
) -> Screen:
    """Rewrite the sent announcement with the present state of the reader's votes."""
    title, states = _load_opening(turn, params)
    if list_votes_to_cast(states, turn.now):
        return _render_letter(turn, title, states, params)
    if len(states) == 1:
        return render_ended_call(states[0], turn.t)
    return render_ended_letter(title, params["agenda"], turn.t)
