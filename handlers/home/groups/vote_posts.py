"""A vote in a cluster's group: its call, a press on that call, and its result."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from markupsafe import Markup

from handlers.home.groups import vote_posts_view as view
from handlers.record.record_view import describe_checkpoint
from handlers.reminders.public_duties_view import format_link
from handlers.toolkit import on
from handlers.toolkit.formatting import bold, bot_button, small
from handlers.toolkit.route import pack
from handlers.toolkit.screen import ChatParts, Rows, Screen, join_lines, join_paragraphs
from handlers.toolkit.turn import Turn
from handlers.voting.outcome.results_letters import select_announced
from handlers.voting.wording.motion_words import explain_restored_vote, format_title
from handlers.voting.wording.voters_view import list_voter_lines
from models.record.queries import read_checkpoint
from models.shared.refusals import PrivateOnly, UnknownButton
from models.voting.actions.casting import cast_vote
from models.voting.queries.conferences.scoring_session import takes_objections_until_count
from models.voting.queries.deciding.score_table_votes import find_voted_period
from models.voting.queries.outcome.results import Result, load_group_result, load_group_results
from models.voting.queries.rolls.voters import find_opening_notes
from models.voting.queries.running.forum_topics import find_forum_topic
from models.voting.queries.running.group_votes import (
    find_last_counted_motion,
    find_pressing_unit,
    find_vote_time,
    list_own_marks,
    load_group_vote,
)
from models.voting.queries.running.open_votes import VoteProgress, load_opening_progress
from models.voting.refusals import PressOvertaken
from models.voting.rules.motion import VotingForm
from models.voting.tables import ANNULLED, Motion

Params = Mapping[str, Any]


def is_in_telegram(turn: Turn) -> bool:
    """Say whether a post is written for Telegram. Zalo's have no buttons and are never edited."""
    return turn.chat_id < 0


def _choose_size(turn: Turn) -> view.PostSize:
    return view.IN_TELEGRAM if is_in_telegram(turn) else view.IN_ZALO


@on.group_letter("ballot-opened")
def write_call(turn: Turn, params: Params) -> Screen | None:
    """Call to the votes that were opened together, or remind of them.

    In Telegram both are rewritten as units vote, and keep their terms when voting has ended.
    """
    session = turn.session
    t = turn.t
    opened = load_opening_progress(session, params["agenda"], params["opening"], turn.now)
    votes = [vote for vote in opened if vote.is_open]
    is_reminder = params.get("is_reminder")
    is_card = is_in_telegram(turn) and not is_reminder
    notes = list_voter_lines(find_opening_notes(session, params["agenda"], params["opening"]), t)
    # No call is queued with a checkpoint any more, but an edit must keep one that was posted.
    ending = join_paragraphs(notes, format_queued_checkpoint(turn, params))
    outlasts_voting = is_card or params.get("is_edit")
    if not votes:
        return _render_ended_call(turn, opened, ending) if outlasts_voting else None
    if votes[0].is_restored:
        title = format_title(votes[0].group_title or votes[0].title, votes[0].round, t)
        stopped = join_lines(title, explain_restored_vote(t))
        return Screen(join_paragraphs(stopped, ending)) if outlasts_voting else None
    objections = not is_reminder and _invite_objections(turn, votes)
    shows_turnout = is_card or any(vote.voted for vote in votes)
    text = join_paragraphs(
        join_lines(view.describe_call(votes, _choose_size(turn), t), objections),
        shows_turnout and view.describe_turnout(votes, t),
        not is_in_telegram(turn) and _say_where_to_vote(turn, votes),
        ending,
    )
    choices = view.list_choice_buttons(votes[0], t) if is_card and len(opened) == 1 else ()
    rows = choices or view.link_to_ballot(votes, turn.installation.bot_name, t)
    scores = link_to_voted_table(turn, [vote.motion_id for vote in votes])
    return Screen(text, (*rows, *scores), chat=ChatParts(thread=_find_topic(turn, params)))


def _render_ended_call(turn: Turn, votes: Sequence[VoteProgress], ending: Markup) -> Screen:
    """Render a call without its buttons. The results have a post of their own.

    A count that is annulled with another one has no such post, and is told here.
    """
    t = turn.t
    motions = [turn.session.get_one(Motion, vote.motion_id) for vote in votes]
    annulled = [
        load_group_result(turn.session, motion.id)
        for motion in motions
        if motion.void_why.startswith(ANNULLED)
    ]
    text = join_paragraphs(
        view.describe_call(votes, view.IN_TELEGRAM, t),
        bold(t("Voting has ended")),
        view.describe_results(annulled, view.IN_TELEGRAM, t),
        ending,
    )
    return Screen(text)


def _invite_objections(turn: Turn, votes: Sequence[VoteProgress]) -> Markup:
    """Say until when units can object to a table under vote, which has no post of its own."""
    for vote in votes:
        period = find_voted_period(turn.session, turn.session.get_one(Motion, vote.motion_id))
        if period and takes_objections_until_count(turn.session, period, turn.now):
            return turn.t("Units can object until the votes are counted.")
    return Markup()


def link_to_voted_table(turn: Turn, motion_ids: Sequence[int]) -> Rows:
    """Return the button to the score table that one of these votes is on, if any.

    It leads to the private chat: a group may have outsiders, who read no unpublished points.
    """
    for motion_id in motion_ids:
        period = find_voted_period(turn.session, turn.session.get_one(Motion, motion_id))
        if period and period.stage.is_open:
            return view.link_to_table(period.id, turn.installation.bot_name, turn.t)
    return ()


def _find_topic(turn: Turn, params: Params) -> int:
    if not is_in_telegram(turn):
        return 0
    return find_forum_topic(turn.session, params["agenda"], params["opening"])


def _say_where_to_vote(turn: Turn, votes: Sequence[VoteProgress]) -> Markup:
    forms = {vote.form for vote in votes}
    first = votes[0]
    if all(vote.form is VotingForm.PAPER or vote.is_by_hands for vote in votes):
        return Markup()
    if turn.installation.page:
        several = pack("ballot.list", first.session_id)
        route = several if len(votes) > 1 else pack("ballot.show", first.motion_id)
        return format_link(turn.installation.page, route, turn.t)
    if VotingForm.SECRET in forms:
        return turn.t(
            "Secret ballots cannot be cast in Zalo. Use Telegram, or ask the head where to vote."
        )
    return turn.t("To vote, answer the bot's private message.")


def format_queued_checkpoint(turn: Turn, params: Params) -> Markup:
    """Format the checkpoint that was queued with a post; nothing if it has none."""
    head = read_checkpoint(params)
    return small(describe_checkpoint(head, turn.today, turn.t)) if head else Markup()


@on.act("group.vote", idempotent=True)
def cast_group_vote(turn: Turn, motion_id: int, stamp: str, index: int) -> Screen:
    """Cast the presser's unit's vote. Only she sees the screen's toast, and nobody its text."""
    session = turn.session
    t = turn.t
    vote = load_group_vote(session, turn.chat_id, motion_id, turn.now)
    choices = view.list_card_choices(vote, t)
    if not choices:
        raise PrivateOnly
    if stamp != vote.manifest_hash[: view.STAMP_LENGTH] or index not in range(len(choices)):
        raise UnknownButton
    unit = find_pressing_unit(turn.person, vote)
    if turn.overtaken_at and find_vote_time(session, motion_id, unit.unit_id) in turn.overtaken_at:
        raise PressOvertaken
    voter = replace(turn.me, chat=turn.chat_id)  # so that her private card is redrawn
    marks = choices[index].marks
    if vote.terms.is_poll and marks:
        # A press only adds: if it toggled, one that comes twice would take the answer back.
        chosen = {*list_own_marks(session, motion_id, unit.unit_id), *marks}
        marks = tuple(option.key for option in vote.options if option.key in chosen)
    cast_vote(session, voter, motion_id, unit.unit_id, marks, turn.now, turn.rng)

    receipt = view.acknowledge_press(vote, unit, marks, t)
    return Screen(receipt, chat=ChatParts(toast=receipt.unescape()))


@on.group_letter("ballot-counted")
def write_results(turn: Turn, params: Params) -> Screen | None:
    """Announce the results of votes that were opened together."""
    results = select_announced(load_group_results(turn.session, params["agenda"]), params)
    if not results:
        return None
    text = join_paragraphs(
        _describe_results(turn, params, results), format_queued_checkpoint(turn, params)
    )
    return Screen(
        text,
        ((bot_button(turn.installation.bot_name, turn.t),),),
        chat=ChatParts(thread=_find_topic(turn, params)),
    )


def _describe_results(turn: Turn, params: Params, results: Sequence[Result]) -> Markup:
    size = _choose_size(turn)
    link = format_link(turn.installation.page, pack("results.list", params["agenda"]), turn.t)
    return join_paragraphs(
        view.describe_results(results, size, turn.t), len(results) > size.votes and link
    )


def describe_last_result(turn: Turn, cluster_id: int) -> Markup:
    """Give the result of the cluster's vote that was counted last; empty if there is none."""
    motion_id = find_last_counted_motion(turn.session, cluster_id)
    results = [load_group_result(turn.session, motion_id)] if motion_id else []
    return view.describe_results(results, _choose_size(turn), turn.t)
