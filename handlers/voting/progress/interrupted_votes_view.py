"""The head's choice about votes that are held, lack their keys, or were stopped by a restore."""

from collections.abc import Sequence
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import home_button
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
)
from handlers.voting.wording.motion_words import (
    explain_missing_ballots,
    explain_restored_vote,
    format_title,
    join_unit_names,
)
from models.shared.topic_names import make_turnout_topic
from models.voting.queries.running.open_votes import VoteBoard, VoteProgress
from models.voting.refusals import VotePaused

_VOTES_NAMED = 5
_TITLE_LENGTH = 120


def explain_interruption(votes: Sequence[VoteProgress], t: Translator) -> Markup:
    """Say why these votes of one opening are not counted."""
    if votes[0].is_restored:
        return explain_restored_vote(t)
    if votes[0].awaits_key:
        return VotePaused().describe(t)

    units = {unit.unit_id: unit for vote in votes for unit in vote.unheard}
    if not units:
        return t("The ballots that were delayed have arrived.")
    return explain_missing_ballots(join_unit_names(list(units.values()), t), t)


def render_held_votes(boards: Sequence[VoteBoard], new_end: datetime, t: Translator) -> Screen:
    """Ask whether held votes are extended or counted."""
    votes = [board.progress for board in boards]
    first = votes[0]
    lacks_quorum = not all(board.has_quorum for board in boards)
    explanation = join_lines(
        explain_interruption(votes, t),
        lacks_quorum and t("Too few units have voted, so a count now would be void."),
        t(
            "If you do not choose, the bot will count the votes at %(when)s.",
            when=t.moment(first.held_until or first.closes_at),
        ),
    )
    layout = Layout(
        t("Extend the vote, or count it?"),
        body=join_paragraphs(_list_turnouts(votes, t), explanation),
    )

    label = t("Keep it open until %(when)s", when=t.moment(new_end))
    extend = button(label, "voting.resume", first.motion_id, first.closes_at, style="primary")
    count = button(t("Count the votes now"), "voting.count_held", first.motion_id, first.closes_at)
    return _compose_choice(first, layout, (extend, count), t)


def render_restored_votes(votes: Sequence[VoteProgress], t: Translator) -> Screen:
    """Ask whether the votes that a restore has stopped are repeated or cancelled."""
    first = votes[0]
    titles = [format_title(vote.title, vote.round, t, _TITLE_LENGTH) for vote in votes]
    layout = Layout(
        t("Repeat the vote, or cancel it?"),
        body=join_paragraphs(_join_votes(titles, t), explain_restored_vote(t)),
    )

    repeat = button(t("Repeat the vote"), "voting.drop", first.motion_id, 1, style="primary")
    cancel = button(t("Cancel the vote"), "voting.drop", first.motion_id, 0)
    return _compose_choice(first, layout, (repeat, cancel), t)


def render_votes_without_keys(votes: Sequence[VoteProgress], t: Translator) -> Screen:
    """Say that votes wait for their keys. Cancelling takes the usual way, with its consent."""
    first = votes[0]
    advice = t("Please tell the administrator. If the key cannot be found, cancel the vote.")
    layout = Layout(
        t("The secret vote is paused"),
        body=join_paragraphs(
            _list_turnouts(votes, t), join_lines(VotePaused().describe(t), advice)
        ),
    )

    cancel = button(t("Cancel the vote"), "voting.voiding", first.motion_id)
    return _compose_choice(first, layout, (cancel,), t)


def _list_turnouts(votes: Sequence[VoteProgress], t: Translator) -> Markup:
    lines = [
        t(
            "%(title)s (%(voted)s of %(all)s units have voted)",
            title=format_title(vote.title, vote.round, t, _TITLE_LENGTH),
            voted=vote.voted,
            all=len(vote.roll),
        )
        for vote in votes
    ]
    return _join_votes(lines, t)


def _join_votes(lines: Sequence[Markup], t: Translator) -> Markup:
    omitted = len(lines[_VOTES_NAMED:])
    more = t.n("… and %(count)s more.", "… and %(count)s more.", omitted) if omitted else ""
    return join_lines(*lines[:_VOTES_NAMED], more)


def _compose_choice(
    vote: VoteProgress, layout: Layout, choices: Sequence[Button], t: Translator
) -> Screen:
    return compose(
        layout,
        (*((choice,) for choice in choices), (home_button(t),)),
        route=pack("voting.show", vote.motion_id),
        topic=make_turnout_topic(vote.motion_id),
        letter=LetterParts(
            link=button(t("Decide on the vote"), "voting.show", vote.motion_id, style="primary")
        ),
    )
