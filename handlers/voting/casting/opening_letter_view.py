"""The letter that announces opened votes, and what it says once they have ended."""

from collections.abc import Mapping, Sequence

from handlers.i18n import Translator
from handlers.layout import Entry, Layout, Status
from handlers.screen import (
    Button,
    Screen,
    button,
    compose,
    join_lines,
)
from handlers.voting.casting.vote_list_and_receipt_view import (
    PER_PAGE,
    describe_voting_method,
    summarize_own_votes,
)
from handlers.voting.words import format_numbered_title
from models.voting.queries.ballot import BallotState, Vote


def render_opening_letter(
    title: str,
    states: Sequence[BallotState],
    votes: Sequence[Vote],
    tells: Mapping[str, str],
    t: Translator,
) -> Screen:
    """Announce opened votes: which motions, until when, and a button to vote."""
    closes_at = min(state.closes_at for state in states if state.closes_at)
    done = sum(line.voted for _, line in votes)
    entries = [
        Entry(
            format_numbered_title(ballot, ballot.title, ballot.round, t, 300),
            status=Status(t("Repeated vote")) if ballot.replaced_at else None,
            note=describe_voting_method(ballot.form, t) if ballot.secret else "",
        )
        for ballot in states[:PER_PAGE]
    ]
    if more := len(states[PER_PAGE:]):
        entries.append(
            Entry(t.n("And %(count)s more motion.", "And %(count)s more motions.", more))
        )
    until = t("Votes are taken until %(when)s.", when=t.moment(closes_at))
    return compose(
        Layout(
            t("Voting has been opened: %(title)s", title=title),
            entries=tuple(entries),
            footnote=join_lines(until, summarize_own_votes(votes, t)),
        ),
        ((_make_vote_button(states, done == len(votes), t),),),
        tells=tuple(tells.items()),
    )


def _make_vote_button(states: Sequence[BallotState], done: bool, t: Translator) -> Button:
    label = t("🗳 See the motions") if done else t("🗳 Vote")
    style = "" if done else "primary"
    if len(states) == 1:
        return button(label, "ballot.show", states[0].motion_id, style=style)
    return button(label, "ballot.list", states[0].session_id, style=style)


def render_ended_letter(title: str, session_id: int, t: Translator) -> Screen:
    """Render the announcement once none of its votes is open any more."""
    motions = button(t("🗳 See the motions"), "ballot.list", session_id)
    return compose(Layout(title, status=Status(t("Voting has ended"))), ((motions,),))
