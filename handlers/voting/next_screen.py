"""Choose the screen that follows an action on a vote."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import NO_WORDS, Screen, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.ballot_screens.ballot_call import add_own_ballot
from handlers.voting.chair_screen.chair_view import show_chair_screen
from handlers.voting.due_decisions.next_step import add_consequences, lead_with_step
from handlers.voting.progress import progress_view
from handlers.voting.progress.interrupted_votes_view import (
    render_held_votes,
    render_restored_votes,
    render_votes_without_keys,
)
from handlers.voting.result_screens.count_receipt import add_count_receipt, add_own_checkpoint
from handlers.voting.result_screens.results_letters_view import render_results_letter
from models.meetings.tables import Meeting
from models.people.access import Right
from models.people.tables import Role
from models.voting.actions.interruptions import choose_new_end
from models.voting.actions.open_votes import is_reminded_lately
from models.voting.queries.deciding.due_decisions import classify_decision
from models.voting.queries.motion import load_motion, load_session, may_in_session
from models.voting.queries.outcome.results import load_result, load_results_of_session
from models.voting.queries.preparing.agenda import is_running
from models.voting.queries.running.ballot import list_votes_to_cast, load_ballot
from models.voting.queries.running.interruptions import list_interrupted_together
from models.voting.queries.running.last_call import add_last_call, takes_last_call
from models.voting.queries.running.open_votes import (
    VoteProgress,
    list_finished_votes,
    load_opening_progress,
    load_session_progress,
    load_vote_board,
)
from models.voting.tables import Motion, MotionState, ReviewSession


def find_chair_screen(turn: Turn, session_id: int, receipt: Markup = NO_WORDS) -> Screen | None:
    """Return the chair's screen if the reader is chairing this session's meeting now."""
    review = load_session(turn.session, turn.me, session_id)
    if review.meeting_id is None or not may_in_session(turn.me, review, Right.RUN):
        return None
    meeting = turn.session.get_one(Meeting, review.meeting_id)
    return show_chair_screen(turn, meeting.id, receipt) if is_running(meeting, turn.now) else None


def follow_vote(turn: Turn, motion_id: int) -> Screen:
    """Show the chair's screen during a meeting, and otherwise the vote."""
    session_id = load_motion(turn.session, turn.me, motion_id).session_id
    return find_chair_screen(turn, session_id) or show_vote(turn, motion_id)


def follow_opened_vote(turn: Turn, motion: Motion) -> Screen:
    """Show a vote that has just been opened; the chair's reply begins by saying so."""
    receipt = turn.t("✅ The vote is open.") if motion.state is MotionState.OPEN else NO_WORDS
    return find_chair_screen(turn, motion.session_id, receipt) or show_vote(turn, motion.id)


def follow_opened_votes(turn: Turn, session_id: int) -> Screen:
    """Say that a session's votes are open, and show them. Her own ballot comes as a letter."""
    # In Zalo that ballot ends the receipt's letters, so cancelling is offered in words.
    receipt = join_lines(
        turn.t("✅ The vote is open."),
        turn.by_zalo and turn.t("If that was a mistake, send CANCEL THE VOTE."),
    )
    if chair_screen := find_chair_screen(turn, session_id, receipt):
        return chair_screen
    return show_session(turn, session_id, 0, offers_cancel=not turn.by_zalo).with_notice(receipt)


def follow_session(turn: Turn, session_id: int) -> Screen:
    """Show the chair's screen during a meeting, and otherwise the session's open votes."""
    return find_chair_screen(turn, session_id) or show_session(turn, session_id, 0)


def show_vote(turn: Turn, motion_id: int) -> Screen:
    """Show who has voted, with the head's own ballot; once the vote has ended, its result."""
    state = load_vote_board(turn.session, turn.me, motion_id, turn.now)
    vote = state.progress
    if not vote.is_open:
        result = load_result(turn.session, turn.me, motion_id)
        ended = progress_view.render_ended_vote(state, turn.t, result)
        ended = add_count_receipt(turn, add_consequences(turn, ended, motion_id), result)
        return _offer_next_count(turn, ended, vote.session_id) if state.may_run else ended
    if (
        vote.is_interrupted
        and state.may_run
        and (choice := ask_about_interrupted_votes(turn, motion_id))
    ):
        return choice
    is_reminded = bool(state.may_remind and state.missing) and is_reminded_lately(
        turn.session, vote.session_id, vote.opening, turn.now
    )
    state = add_last_call(turn.session, state, turn.now)
    screen = progress_view.render_turnout_board(
        state, turn.now, turn.t, is_reminded=is_reminded, by_zalo=turn.by_zalo
    )
    if state.may_run:
        ballot = load_ballot(turn.session, turn.me, motion_id, turn.now)
        # At a meeting the chair's screen asks for her vote, and this one only repeats it.
        is_shown = not state.at_meeting or any(line.has_own_vote for line in ballot.mine)
        if is_shown and list_votes_to_cast([ballot], turn.now):
            screen = add_own_ballot(turn, screen, ballot)
    return (
        screen.with_page(table=progress_view.tabulate_turnout(state, turn.t))
        if turn.by_page
        else screen
    )


def _offer_next_count(turn: Turn, result: Screen, session_id: int) -> Screen:
    """Lead from a result to the session's other votes in which everybody has voted, if any."""
    votes = load_session_progress(turn.session, turn.me, session_id, turn.now)
    finished = list_finished_votes(turn.session, votes, turn.now)
    if not finished:
        return result
    count = progress_view.offer_finished_votes(session_id, len(finished), turn.t)
    return lead_with_step(result, count)


def ask_about_interrupted_votes(turn: Turn, motion_id: int) -> Screen | None:
    """Ask the head about the interrupted votes of this one's opening; None if it has none."""
    motion = load_motion(turn.session, turn.me, motion_id, Right.RUN)
    if motion.key_away_since and motion.state is MotionState.OPEN:
        return tell_of_missing_keys(turn, motion_id)
    motions = list_interrupted_together(turn.session, motion)
    if not motions:
        return None

    boards = [load_vote_board(turn.session, turn.me, other.id, turn.now) for other in motions]
    if boards[0].progress.is_restored:
        return render_restored_votes([board.progress for board in boards], turn.t)
    return render_held_votes(boards, choose_new_end(turn.session, motions, turn.now), turn.t)


def tell_of_missing_keys(turn: Turn, motion_id: int) -> Screen | None:
    """Tell the head which votes of this one's opening wait for their keys; None if none does."""
    motion = load_motion(turn.session, turn.me, motion_id, Right.RUN)
    votes = load_opening_progress(turn.session, motion.session_id, motion.opening, turn.now)
    waiting = [vote for vote in votes if vote.awaits_key]
    waiting.sort(key=lambda vote: vote.motion_id != motion_id)  # the button is for the first
    return render_votes_without_keys(waiting, turn.t) if waiting else None


def show_session(turn: Turn, session_id: int, page: int, *, offers_cancel: bool = True) -> Screen:
    """Show a session's open votes."""
    votes = load_session_progress(turn.session, turn.me, session_id, turn.now)
    running = [vote for vote in votes if vote.is_open]
    if len(running) == 1 and running[0].is_quick:
        return show_vote(turn, running[0].motion_id)
    review = turn.session.get_one(ReviewSession, session_id)
    seats = [seat for seat in turn.me.seats if seat.cluster_id == review.cluster_id]
    may_vote = any(seat.role != Role.OBSERVER for seat in seats)
    is_head = may_in_session(turn.me, review, Right.RUN)
    to_end = len(list_finished_votes(turn.session, votes, turn.now)) if is_head else 0
    screen = progress_view.render_open_votes(
        session_id,
        review.title,
        votes,
        page,
        turn.now,
        turn.t,
        may_vote=may_vote,
        to_end=to_end,
        may_cancel=is_head and offers_cancel,
    )
    called = [vote for vote in running if is_head and takes_last_call(turn.session, vote, turn.now)]
    if called and not to_end:
        return lead_with_step(screen, progress_view.offer_last_call(called[0].motion_id, turn.t))
    if running or not votes or review.meeting_id:
        return screen
    return _show_last_results(turn, session_id, votes) or screen


def _show_last_results(turn: Turn, session_id: int, votes: Sequence[VoteProgress]) -> Screen | None:
    """Show how a review's last votes have ended; None if they decided nothing of a review."""
    last = max(votes, key=lambda vote: (vote.closed_at, vote.opening))
    if classify_decision(turn.session.get_one(Motion, last.motion_id)) is None:
        return None
    results = load_results_of_session(turn.session, turn.me, session_id)
    openings = {vote.opening for vote in votes if vote.closed_at == last.closed_at}
    together = [result for result in results.results if result.opening in openings]
    screen = render_results_letter(results, together, turn.t)
    rows = (*screen.rows, make_home_row(turn.t))
    screen = replace(screen, rows=rows, route=pack("voting.run", session_id, 0))
    screen = add_consequences(turn, screen, last.motion_id)
    return add_own_checkpoint(turn, screen, last.motion_id)
