"""The chair announces the last five minutes of a vote."""

from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.next_screen import follow_vote
from models.voting.actions.last_call import announce_last_call
from models.voting.queries.running.open_votes import load_vote_board


@on.act("voting.last_call")
def call_last_minutes(turn: Turn, motion_id: int) -> Screen:
    """Close the vote in five minutes; a second press changes nothing."""
    is_announced = announce_last_call(turn.session, turn.me, motion_id, turn.now)
    vote = load_vote_board(turn.session, turn.me, motion_id, turn.now).progress
    closing_time = turn.t.time(vote.closes_at)
    if is_announced:
        notice = turn.t(
            "✅ Voting closes at %(time)s. The units that have not voted are being told.",
            time=closing_time,
        )
    else:
        notice = turn.t("✅ Voting already closes at %(time)s.", time=closing_time)
    return follow_vote(turn, motion_id).with_notice(notice)
