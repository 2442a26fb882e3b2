"""Answer a request for the count while units have yet to vote."""

from dataclasses import replace

from handlers.toolkit import on
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.next_screen import follow_vote
from handlers.voting.progress.progress_view import (
    list_hand_steps,
    offer_last_call,
    warn_of_doubts,
)
from handlers.voting.wording.majority_words import describe_passing
from handlers.voting.wording.motion_words import as_links, format_title, join_unit_names
from models.shared.dates import get_local_date
from models.shared.topic_names import make_turnout_topic
from models.voting.actions.open_votes import is_reminded_lately
from models.voting.queries.running.last_call import add_last_call
from models.voting.queries.running.open_votes import VoteBoard, load_vote_board
from models.voting.rules.motion import Method, VotingForm


@on.show("voting.waiting")
def explain_early_count(turn: Turn, motion_id: int) -> Screen:
    """Say who is missing or has left doubt, and when the vote is counted; else show the vote."""
    t = turn.t
    board = load_vote_board(turn.session, turn.me, motion_id, turn.now)
    board = add_last_call(turn.session, board, turn.now)
    vote = board.progress
    missing = [unit for unit in vote.roll if unit in (*board.missing, *board.hands_missing)]
    is_running = vote.takes_votes(turn.now) and not vote.is_interrupted
    if not (missing and is_running) or vote.form is VotingForm.PAPER:
        return follow_vote(turn, motion_id)
    if vote.is_by_hands and board.remaining_hands:
        return follow_vote(turn, motion_id).with_notice(
            t("It cannot be counted yet: the show of hands has not been recorded.")
        )

    is_today = get_local_date(vote.closes_at) == turn.today
    when = t.time(vote.closes_at) if is_today else t.moment(vote.closes_at)
    layout = Layout(
        t("It cannot be counted yet"),
        context=format_title(vote.title, vote.round, t),
        body=join_lines(
            t("No vote yet from %(units)s.", units=join_unit_names(missing, t)),
            t(
                "The bot will count the votes at %(when)s. You can count earlier once everyone "
                "has voted.",
                when=when,
            ),
            vote.method in (Method.APPROVE, Method.CHOOSE)
            and describe_passing(vote.method, vote.terms, len(vote.roll), t),
        ),
        entries=warn_of_doubts(board.doubted, t),
        ends_at=vote.closes_at,
    )
    rows = make_rows(
        *_list_next_steps(turn, board),
        *as_links(*list_hand_steps(board, t)),
        make_back_row(t, "voting.follow", motion_id),
    )
    return compose(
        layout, rows, route=pack("voting.waiting", motion_id), topic=make_turnout_topic(motion_id)
    )


def _list_next_steps(turn: Turn, board: VoteBoard) -> list[Button]:
    """List the reader's own ballot if that is missing, the last call, and a reminder."""
    vote = board.progress
    steps = []
    lacks_own_ballot = any(unit.person_id == turn.me.person_id for unit in board.missing)
    if lacks_own_ballot:
        steps.append(button(turn.t("Cast my unit's vote"), "ballot.show", vote.motion_id))
    if board.offers_last_call:
        steps.append(offer_last_call(vote.motion_id, turn.t))

    is_reminded = is_reminded_lately(turn.session, vote.session_id, vote.opening, turn.now)
    if board.may_remind and board.missing and not (lacks_own_ballot or is_reminded):
        label = turn.t("🔔 Remind those yet to vote")
        steps.append(button(label, "voting.remind", vote.motion_id))
    return [replace(steps[0], style="primary"), *steps[1:]] if steps else []
