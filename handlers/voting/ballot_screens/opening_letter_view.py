"""The letter that announces opened votes, and what it says once they have ended."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.route import pack
from handlers.toolkit.screen import LetterParts, Screen, button, compose, join_lines
from handlers.voting.ballot_screens.vote_list_and_receipt_view import (
    PER_PAGE,
    summarize_own_votes,
)
from handlers.voting.wording.motion_words import format_numbered_title
from models.voting.queries.running.ballot import BallotState, Vote, list_joint_votes


def render_opening_letter(
    title: str,
    states: Sequence[BallotState],
    votes: Sequence[Vote],
    tells: Mapping[str, str],
    t: Translator,
) -> Screen:
    """Announce opened votes: which motions, until when, and a button to vote."""
    closes_at = min(state.closes_at for state in states if state.closes_at)
    is_done = all(line.voted for _, line in votes)
    vote = button(t("🗳 Vote"), "ballot.list", states[0].session_id, style="primary")
    if is_done:
        vote = button(t("🗳 See the votes"), "ballot.list", states[0].session_id)
    elif len(list_joint_votes(votes, *votes[0])) == len(votes):  # one ballot paper
        vote = replace(vote, to=pack("ballot.show", votes[0][0].motion_id))
    entries = [
        Entry(
            format_numbered_title(ballot, ballot.title, ballot.round, t, 300),
            status=Status(t("Repeat vote")) if ballot.replaced_at else None,
            note=t("Secret ballot") if ballot.secret else "",
        )
        for ballot in states[:PER_PAGE]
    ]
    if more := len(states[PER_PAGE:]):
        entries.append(
            Entry(t.n("And %(count)s more motion.", "And %(count)s more motions.", more))
        )
    until = t("Voting closes at %(when)s.", when=t.moment(closes_at))
    return compose(
        Layout(
            t("Voting is open: %(title)s", title=title),
            entries=tuple(entries),
            footnote=join_lines(until, summarize_own_votes(votes, t)),
        ),
        ((vote,),),
        letter=LetterParts(tells=tuple(tells.items())),
    )


def render_ended_letter(title: str, session_id: int, t: Translator) -> Screen:
    """Render the announcement once none of its votes is open any more."""
    motions = button(t("🗳 See the votes"), "ballot.list", session_id)
    return compose(Layout(title, status=Status(t("Voting has ended"))), ((motions,),))
