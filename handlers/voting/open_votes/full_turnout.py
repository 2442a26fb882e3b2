"""Tell the head that all have voted, and count at her press."""

from collections.abc import Mapping
from typing import Any

from handlers import on
from handlers.layout import Layout
from handlers.screen import Screen, button, compose
from handlers.turn import Turn
from handlers.voting.open_votes.opening import end_vote
from handlers.voting.words import format_title
from models.people.access import Right
from models.voting.queries.motion import session_for
from models.voting.queries.open_votes import list_finished_votes, opened_together


@on.letter("ballot-complete")
def write_full_turnout_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Offer the count of votes that were opened together, if it is still due and would be valid."""
    t = turn.t
    agenda = session_for(turn.session, turn.me, params["agenda"], Right.RUN)
    opened = opened_together(turn.session, agenda.id, params["opening"], turn.now)
    votes = list_finished_votes(turn.session, opened, turn.now)
    if not votes:
        return None
    vote, label = votes[0], t("Count the votes now")
    link = button(label, "voting.show", vote.motion_id, style="primary")
    if len(votes) > 1:
        count = button(label, "voting.ending_all", agenda.id, style="primary")
        return compose(
            Layout(agenda.title, body=t("All units that can vote have voted.")), ((count,),)
        )
    turnout = (
        t("All %(count)s units have voted.", count=vote.voted)
        if vote.voted == len(vote.roll)
        else t("All units that can vote have voted.")
    )
    rows = (
        (button(label, "voting.count", vote.motion_id, style="primary"),),
        (button(t("More about this vote"), "voting.show", vote.motion_id, role="link"),),
    )
    return compose(Layout(format_title(vote.title, vote.round, t), body=turnout), rows, link=link)


@on.act("voting.count", idempotent=True)
def count_vote(turn: Turn, motion_id: int) -> Screen:
    """Count a vote from any message; one that is counted already shows its result."""
    return end_vote(turn, motion_id)
