"""Serve `/vote`: a waiting ballot, or else the head's way to a new vote."""

from dataclasses import replace

from handlers import advertised, on
from handlers.intents.commands.vote_terms import read_ordered_terms
from handlers.intents.facts import Facts
from handlers.screen import Screen
from handlers.turn import Turn
from handlers.voting.casting.ballot import show_ballot
from handlers.voting.deciding.decision_list import list_decisions, put_decisions_first
from handlers.voting.deciding.next_step import has_own_decisions
from handlers.voting.preparing.quick_vote import (
    may_ask_question,
    preview_typed_question,
)
from models.people.queries.members import name_head_unit
from models.voting.queries.asked_votes import list_asked_votes
from models.voting.queries.ballot import ballot_state, votes_to_cast
from models.voting.refusals import HeadOpensVotes, NothingToVoteOn


@on.slash_command(*advertised.VOTE.names)
def serve_vote_command(turn: Turn) -> Screen:
    """Show a waiting ballot, the decisions that are due, or the question behind the command."""
    cluster_id = turn.seat.cluster_id
    turn = replace(turn, kept={})
    may_open = may_ask_question(turn, cluster_id) or has_own_decisions(turn, cluster_id)
    if not turn.text and (motion_id := _find_own_ballot(turn, also_cast=not may_open)):
        return show_ballot(turn, motion_id)
    if not may_open:
        head = name_head_unit(turn.session, cluster_id, turn.today)
        raise HeadOpensVotes(head) if turn.text else NothingToVoteOn(head)

    if not turn.text:
        return list_decisions(turn, cluster_id)
    terms = read_ordered_terms(Facts(turn))
    return put_decisions_first(
        turn, cluster_id, terms, lambda: preview_typed_question(turn, cluster_id)
    )


def _find_own_ballot(turn: Turn, *, also_cast: bool) -> int | None:
    """Find an open vote of the reader's, an uncast one first."""
    asked = list_asked_votes(turn.session, turn.me, turn.now)
    states = [ballot_state(turn.session, turn.me, motion_id, turn.now) for motion_id in asked]
    votes = sorted(votes_to_cast(states, turn.now), key=lambda vote: vote[1].voted)
    return next((state.motion_id for state, line in votes if also_cast or not line.voted), None)
