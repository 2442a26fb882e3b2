"""The two posts of a vote in a cluster's group: the call and the result."""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from markupsafe import Markup

from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import (
    Button,
    Rows,
    button,
    join_lines,
    join_paragraphs,
    shorten_names,
    to_plain_text,
)
from handlers.toolkit.shortening import cut_middle, shorten_among
from handlers.voting.ballot_screens.vote_list_and_receipt_view import shorten_label
from handlers.voting.wording import hands_words, results_words
from handlers.voting.wording.majority_words import describe_passing
from handlers.voting.wording.motion_words import format_title, format_turnout, name_empty_vote
from handlers.voting.wording.result_sentence import state_result
from models.voting.queries.outcome.results import Result
from models.voting.queries.running.open_votes import OnRoll, VoteProgress
from models.voting.rules.motion import ABSTAIN, NO, YES, Method, VotingForm, is_cast_by_one_tap

BALLOT_LINK = "vote_"
"""Begins the argument of `/start` that opens a ballot."""
TABLE_LINK = "table_"
"""Begins the argument of `/start` that opens a period's score table."""
STAMP_LENGTH = 8
"""A button holds this much of its vote's hash, since a restored backup gives ids out again."""
_MOST_BUTTONS = 12
_MOST_NOTES = 3
_NAME_LENGTH = 60
_OUTCOMES_ROOM = 1500
UNITS_ROOM = 1000
"""The characters for a list of units or options."""


class PostSize(NamedTuple):
    """How many votes a post names, and the characters that their titles share."""

    votes: int
    titles: int


IN_TELEGRAM = PostSize(24, 1400)
IN_ZALO = PostSize(3, 210)


class Choice(NamedTuple):
    """What one button of a call casts."""

    label: str
    marks: tuple[str, ...]


def list_card_choices(vote: VoteProgress, t: Translator) -> list[Choice]:
    """List what a press in the group can cast; nothing if the vote needs its private ballot."""
    is_one_tap = is_cast_by_one_tap(vote.form, vote.method, vote.terms.seats)
    if not (is_one_tap or vote.terms.is_poll) or len(vote.options) > _MOST_BUTTONS:
        return []
    if vote.method is Method.APPROVE:
        answers = {YES: t("Agree"), NO: t("Disagree"), ABSTAIN: t("No opinion")}
        return [Choice(label.unescape(), (key,)) for key, label in answers.items()]
    options = [
        Choice(f"{number}. {option.label}", (option.key,))
        for number, option in enumerate(vote.options, start=1)
    ]
    return [*options, Choice(name_empty_vote(t, is_poll=vote.terms.is_poll).unescape(), ())]


def acknowledge_press(
    vote: VoteProgress, unit: OnRoll, marks: tuple[str, ...], t: Translator
) -> Markup:
    """Tell a presser which marks stand for her unit, in the 200 characters of a toast."""
    name = cut_middle(unit.short_name, _NAME_LENGTH)
    labels = {choice.marks: choice.label for choice in list_card_choices(vote, t)}
    if vote.terms.is_poll and marks:
        keys = [option.key for option in vote.options]
        return t(
            "Recorded for %(unit)s: %(numbers)s. Press another to add it, or “%(none)s” to start "
            "again.",
            unit=name,
            numbers=", ".join(str(keys.index(key) + 1) for key in marks),
            none=labels[()],
        )
    return t(
        "Recorded for %(unit)s: %(choice)s. To change it, press another choice.",
        unit=name,
        choice=shorten_among(labels[marks], labels.values(), _NAME_LENGTH),
    )


def describe_call(votes: Sequence[VoteProgress], size: PostSize, t: Translator) -> Markup:
    """Give the questions of votes that were opened together, their terms and their deadline."""
    forms = {
        VotingForm.OPEN: t("Named vote: one vote per unit."),
        VotingForm.SECRET: t("Secret ballot: one vote per unit."),
        VotingForm.PAPER: t("The vote is on paper."),
    }
    majorities = [
        describe_passing(vote.method, vote.terms, len(vote.roll), t)
        for vote in votes
        if vote.method in (Method.APPROVE, Method.CHOOSE)
    ]
    ends = [vote.closes_at for vote in votes if vote.form is not VotingForm.PAPER]
    return join_lines(
        *_fit_titles(
            "🗳",
            [format_title(vote.group_title or vote.title, vote.round, t) for vote in votes],
            size,
        ),
        _count_others(votes, size, t),
        _list_options(votes[0], t) if len(votes) == 1 else "",
        *dict.fromkeys(forms[vote.form] for vote in votes),
        _join_notes(majorities),
        t("Voting closes at %(when)s.", when=t.moment(min(ends))) if ends else "",
    )


def _list_options(vote: VoteProgress, t: Translator) -> Markup:
    names = shorten_names([option.label for option in vote.options], UNITS_ROOM)
    if vote.method is Method.APPROVE:
        return join_lines(*(t("Candidate: <b>%(name)s</b>", name=name) for name in names))
    return join_lines(*(f"{number}. {name}" for number, name in enumerate(names, start=1)))


def describe_turnout(votes: Sequence[VoteProgress], t: Translator) -> Markup:
    """Say how many units have voted and which have not, but never how."""
    has_one_count = len(votes) == 1 and votes[0].form is not VotingForm.PAPER
    return join_lines(has_one_count and format_turnout(votes[0], t), name_missing_units(votes, t))


def name_missing_units(votes: Sequence[VoteProgress], t: Translator) -> Markup:
    """Name the units that have not yet cast every open vote."""
    waiting: dict[int, OnRoll] = {}
    for vote in votes:
        if vote.form is not VotingForm.PAPER:
            waiting |= {unit.unit_id: unit for unit in vote.waiting}
    units = [waiting[unit_id] for unit_id in sorted(waiting)]
    if not units:
        return Markup()
    names = t.joined(shorten_names([unit.short_name for unit in units], UNITS_ROOM))
    if sum(vote.form is not VotingForm.PAPER for vote in votes) > 1:
        return t("Not voted on everything (%(count)s): %(units)s", count=len(units), units=names)
    return t("Not voted yet (%(count)s): %(units)s", count=len(units), units=names)


def list_choice_buttons(vote: VoteProgress, t: Translator) -> Rows:
    """Return the buttons that cast a vote in the group; none if it needs its private ballot."""
    stamp = vote.manifest_hash[:STAMP_LENGTH]
    labels = [choice.label for choice in list_card_choices(vote, t)]
    buttons = tuple(
        button(shorten_label("", label, labels), "group.vote", vote.motion_id, stamp, index)
        for index, label in enumerate(labels)
    )
    if buttons and vote.method is Method.APPROVE:
        return (buttons,)
    return tuple((choice,) for choice in buttons)


def link_to_ballot(votes: Sequence[VoteProgress], bot_name: str, t: Translator) -> Rows:
    """Return the button that opens the first ballot in the private chat; none for paper."""
    first = next((vote for vote in votes if vote.form is not VotingForm.PAPER), None)
    if first is None:
        return ()
    url = f"https://t.me/{bot_name}?start={BALLOT_LINK}{first.motion_id}"
    return ((Button(t("🗳 Vote").unescape(), url=url),),)


def link_to_table(period_id: int, bot_name: str, t: Translator) -> Rows:
    """Return the button that opens a score table in the private chat."""
    url = f"https://t.me/{bot_name}?start={TABLE_LINK}{period_id}"
    return ((Button(t("🏆 See the score table").unescape(), url=url),),)


def describe_results(results: Sequence[Result], size: PostSize, t: Translator) -> Markup:
    """Give each question with its outcome, and say who vouches for what the office entered."""
    # A result takes two lines.
    size = size._replace(votes=min(size.votes, IN_TELEGRAM.votes // 2))
    results = [replace(result, title=result.group_title or result.title) for result in results]
    questions = [results_words.format_result_title(result, t) for result in results]
    titles = _fit_titles("📊", questions, size)
    outcomes = [
        join_lines(title, _describe_outcome(result, _OUTCOMES_ROOM // len(titles), t))
        for title, result in zip(titles, results, strict=False)
    ]
    witnesses = [
        hands_words.describe_who_witnessed(result, t)
        if result.witness
        else hands_words.describe_who_counted_ballots(result, t)
        for result in results
    ]
    unheard = results_words.describe_unheard_units(results, t)
    return join_paragraphs(
        *outcomes, _count_others(results, size, t), _join_notes(witnesses), unheard
    )


def _describe_outcome(result: Result, room: int, t: Translator) -> Markup:
    sentence = state_result(result, t)
    if len(sentence) > room:
        sentence = Markup.escape(to_plain_text(sentence, room))
    if result.is_provisional:  # the sentence says so
        return sentence
    return sentence + hands_words.describe_entered_vote_count(result, t)


def _join_notes(notes: Sequence[Markup]) -> Markup:
    return join_lines(*list(dict.fromkeys(filter(None, notes)))[:_MOST_NOTES])


def _count_others(votes: Sequence[object], size: PostSize, t: Translator) -> Markup:
    more = len(votes) - size.votes
    if more <= 0:
        return Markup()
    return t.n("… and %(count)s more motion", "… and %(count)s more motions", more)


def _fit_titles(sign: str, titles: Sequence[Markup], size: PostSize) -> list[Markup]:
    shown = titles[: size.votes]
    cut = (cut_middle(title.unescape(), size.titles // len(shown)) for title in shown)
    return [bold(f"{sign} {title}") for title in cut]
