"""Tell the head that all have voted, and count at her press."""

from collections.abc import Mapping
from typing import Any

from handlers.toolkit import on
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import LetterParts, Screen, button, compose
from handlers.toolkit.turn import Turn
from handlers.voting.ballot_screens.opening_letter_view import render_ended_letter
from handlers.voting.open_votes.opening import confirm_end, end_vote
from handlers.voting.progress.extend_or_end_view import list_turnouts
from handlers.voting.progress.progress_view import warn_of_doubts
from handlers.voting.wording.motion_words import format_title
from models.people.access import Right
from models.shared.messaging_tables import Card
from models.voting.queries.motion import load_session
from models.voting.queries.running.open_votes import (
    list_doubted_units,
    list_finished_votes,
    load_opening_progress,
    load_vote_board,
)


@on.letter("ballot-complete")
def write_full_turnout_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Offer the count of votes that were opened together, if it is still due and would be valid."""
    t = turn.t
    agenda = load_session(turn.session, turn.me, params["agenda"], Right.RUN)
    opened = load_opening_progress(turn.session, agenda.id, params["opening"], turn.now)
    votes = list_finished_votes(turn.session, opened, turn.now)
    if not votes or (turn.by_zalo and _has_count_on_screen(turn)):
        return None
    vote = votes[0]
    label = t("Count the votes now")
    doubts = warn_of_doubts(list_doubted_units(turn.session, votes), t)
    if len(votes) > 1:
        count = button(label, "voting.ending_all", agenda.id, style="primary")
        layout = Layout(
            t("These votes are ready to count"),
            context=agenda.title,
            entries=doubts + list_turnouts(votes, t),
        )
        return compose(layout, ((count,),))

    title = format_title(vote.title, vote.round, t)
    layout = Layout(title, body=t("All units that can vote have voted."), entries=doubts)
    if vote.voted == len(vote.roll):
        title = t("All %(count)s units have voted: %(title)s", count=vote.voted, title=title)
        layout = Layout(title, entries=doubts)
    count = button(label, "voting.count", vote.motion_id, style="primary")
    link = button(label, "voting.show", vote.motion_id, style="primary")
    return compose(layout, ((count,),), letter=LetterParts(link=link))


@on.follow_up("ballot-complete")
def update_full_turnout_letter(
    turn: Turn, params: Mapping[str, Any], _told: object
) -> Screen | None:
    """Rewrite a sent offer of the count, without its button once the votes have ended."""
    agenda = load_session(turn.session, turn.me, params["agenda"], Right.RUN)
    opened = load_opening_progress(turn.session, agenda.id, params["opening"], turn.now)
    if any(vote.is_open for vote in opened):
        return write_full_turnout_letter(turn, params)

    title = agenda.title
    if len(opened) == 1:
        title = format_title(opened[0].title, opened[0].round, turn.t)
    return render_ended_letter(title, agenda.id, turn.t)


def _has_count_on_screen(turn: Turn) -> bool:
    """Say whether the chair's last message offers the count, as after she entered the last hand."""
    card = turn.session.get(Card, turn.chat_id)
    rows = card.screen.get("rows", ()) if card else ()
    return any(x.get("to", "").startswith("chair.count:") for row in rows for x in row)


@on.act("voting.count", idempotent=True)
def count_vote(turn: Turn, motion_id: int) -> Screen:
    """Count a vote from any message; one that is counted already shows its result."""
    # A doubt may be newer than the message.
    is_doubted = load_vote_board(turn.session, turn.me, motion_id, turn.now).doubted
    return confirm_end(turn, motion_id) if is_doubted else end_vote(turn, motion_id)
