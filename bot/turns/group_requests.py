"""Decide where a message in a cluster's group is answered, in Telegram as in Zalo.

It is read like a private message. The group gets the few answers that every member may know; all
else goes on to the writer's own chat.
"""

from collections import defaultdict

from sqlmodel import Session

from handlers.intents.classifier.models import SURE, classify, find_joint
from handlers.intents.definitions import load_intents
from handlers.intents.parsing.reminders import read_reminder_request
from handlers.intents.parsing.sentence_types import is_question
from handlers.intents.parsing.splitting import LIKELY
from handlers.intents.request import LONGEST
from handlers.toolkit import advertised
from handlers.toolkit.grammar.dates_and_times import mark_times
from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.grammar.sentence import Sentence
from models.people.access import Actor
from models.people.actions.preferences import switch_active_seat, switch_to_head_seat
from models.people.rules.zalo_posts import CALLS_FOR_VOTE, GroupQuestion
from models.shared.text import fold_text
from models.voting.rules.typed_choice import find_mentioned_opinion

_BY_INTENT = {
    **dict.fromkeys(("deadline", "late", "board"), GroupQuestion.DUE),
    **dict.fromkeys(("next_meeting", "meetings"), GroupQuestion.MEETINGS),
    **dict.fromkeys(("vote_results", "ranking", "leaders"), GroupQuestion.RESULTS),
    **dict.fromkeys(("help", "greeting"), GroupQuestion.HELP),
    "turnout": GroupQuestion.VOTES,
    "vote": GroupQuestion.CHOICE,
    "quick_vote": GroupQuestion.NEW_VOTE,
}
_PRIVATE = (GroupQuestion.PERSONAL, GroupQuestion.NEW_VOTE, GroupQuestion.UNKNOWN)
_ANSWERED = 0.6
"""The probability from which a question to the bot is answered: a group is offered no choices."""
_LONGEST_CHOICE = 8
"""In words. A longer statement that agrees with something is part of a discussion."""


def read_question(text: str, *, is_mention: bool) -> GroupQuestion:
    """Classify a command, a mention of the bot, or a reply to one of its posts.

    A reply that asks for nothing, such as “ok”, can only be meant as a vote.
    """
    if text.startswith("/"):
        return _read_command(text)
    sentence = mark_times(Sentence.read(text[:LONGEST]))
    question = _classify_sentence(sentence)
    if question is GroupQuestion.NEW_VOTE or CALLS_FOR_VOTE.match(fold_text(text)):
        return GroupQuestion.NEW_VOTE
    has_two_requests = len(sentence.tokens) > 1 and find_joint(sentence)[1] >= LIKELY
    if has_two_requests or len(text) > LONGEST or read_reminder_request(text, tuple):
        return GroupQuestion.PERSONAL
    if is_question(sentence):
        return GroupQuestion.UNKNOWN if question is GroupQuestion.CHOICE else question
    is_remark = question is GroupQuestion.UNKNOWN and not is_mention
    is_choice = question is not GroupQuestion.PERSONAL and _states_opinion(text)
    return GroupQuestion.CHOICE if is_remark or is_choice else question


def read_request(text: str) -> GroupQuestion | None:
    """Classify talk that the bot only overhears; None unless it plainly opens or casts a vote."""
    if text.startswith("/"):
        return _read_command(text)
    if _classify_sentence(Sentence.read(text[:LONGEST]), SURE) is GroupQuestion.NEW_VOTE:
        return GroupQuestion.NEW_VOTE
    return GroupQuestion.CHOICE if _states_opinion(text) else None


def _read_command(text: str) -> GroupQuestion:
    """Classify a command by its name. Its further words can only show that it opens a vote."""
    name = fold_text(text.split(maxsplit=1)[0][1:]).replace("_", "")
    command = advertised.find_advertised(name)
    if command is advertised.OPEN and read_request(text.lstrip("/")) is GroupQuestion.NEW_VOTE:
        return GroupQuestion.NEW_VOTE
    if command:
        return command.in_group

    words = " ".join(load_matcher().separate_words(name))
    question = _classify_sentence(Sentence.read(words))
    # A name such as /bophieu opens a vote, or else the ballot.
    if question is GroupQuestion.CHOICE or read_request(text.lstrip("/")) is GroupQuestion.NEW_VOTE:
        return GroupQuestion.NEW_VOTE
    return GroupQuestion.PERSONAL if question is GroupQuestion.UNKNOWN else question


def _classify_sentence(sentence: Sentence, least: float = _ANSWERED) -> GroupQuestion:
    """Add up the intents that a group treats alike; UNKNOWN unless one sum has this probability."""
    if not sentence.tokens:
        return GroupQuestion.UNKNOWN
    sums = defaultdict[GroupQuestion, float](float)
    for label, probability in classify(sentence):
        other = GroupQuestion.PERSONAL if label in load_intents() else GroupQuestion.UNKNOWN
        sums[_BY_INTENT.get(label, other)] += probability
    return next((question for question in sums if sums[question] >= least), GroupQuestion.UNKNOWN)


def _states_opinion(text: str) -> bool:
    return len(text.split()) <= _LONGEST_CHOICE and find_mentioned_opinion(text) is not None


def pass_to_private_chat(
    session: Session, question: GroupQuestion, writer: Actor | None, cluster_id: int
) -> bool:
    """Say whether the writer's own chat serves a message, and select her seat in this cluster."""
    if question not in _PRIVATE or writer is None or not writer.reachable:
        return False
    active = writer.body or writer.seat
    seats = [seat for seat in writer.everywhere if seat.cluster_id == cluster_id]
    if seats and not switch_to_head_seat(session, writer, cluster_id) and active not in seats:
        switch_active_seat(session, writer, seats[0].mandate_id)
    return bool(seats)
