"""Serve `/vote`: show a ballot that waits, or else let the head start a new vote."""

from dataclasses import replace

from handlers.intents.answering.small_talk import Remark
from handlers.intents.commands.command import Verb
from handlers.intents.commands.vote_terms import read_ordered_terms
from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import LastQuestion
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.splitting import read_message
from handlers.intents.repair_requests import find_repair
from handlers.intents.request import LONGEST, extract_meaningful_words
from handlers.toolkit import advertised, on
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import get_route_name
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.casting.ballot import show_ballot
from handlers.voting.deciding.decision_list import list_decisions, put_decisions_first
from handlers.voting.due_decisions.next_step import has_own_decisions
from handlers.voting.opening_preview.ordered_terms import OrderedTerms, get_ordered_terms
from handlers.voting.preparing.quick_vote import (
    may_ask_question,
    preview_typed_question,
)
from models.people.queries.members import name_head_unit
from models.shared.grammar.vocabulary import APPROVING
from models.voting.queries.running.asked_votes import list_asked_votes
from models.voting.queries.running.ballot import list_votes_to_cast, load_ballot
from models.voting.refusals import HeadOpensVotes, NothingToVoteOn

_PROPOSING = rf"^(?:(?:có )?(?:{APPROVING}|thông qua)|có nên|approve|shall we) \S+ \S+"
_SHOWING = "^(?:cho (?:tôi )?)?xem(?! xét)"
_LONGEST_NAME = 4
"""The most words in a screen's name or a remark. A longer statement is a matter to vote on."""


@on.slash_command(*advertised.VOTE.names)
def serve_vote_command(turn: Turn) -> Screen:
    """Show a ballot that waits, the decisions that are due, or a preview of the typed question."""
    return _offer_vote(replace(turn, kept={}), OrderedTerms())


def _offer_vote(turn: Turn, earlier: OrderedTerms) -> Screen:
    """Serve `/vote` with its text, which adds to the terms of an `earlier` order."""
    cluster_id = turn.seat.cluster_id
    may_open = may_ask_question(turn, cluster_id) or has_own_decisions(turn, cluster_id)
    if not turn.text and (motion_id := _find_own_ballot(turn, also_cast=not may_open)):
        return show_ballot(turn, motion_id)
    if not may_open:
        head = name_head_unit(turn.session, cluster_id, turn.today)
        raise HeadOpensVotes(head) if turn.text else NothingToVoteOn(head)

    if not turn.text:
        return list_decisions(turn, cluster_id)
    terms = read_ordered_terms(Facts(turn)).fall_back_on(earlier)
    return put_decisions_first(
        turn, cluster_id, terms, lambda: preview_typed_question(turn, cluster_id)
    )


def _find_own_ballot(turn: Turn, *, also_cast: bool) -> int | None:
    """Find an open vote of the reader's, an uncast one first."""
    asked = list_asked_votes(turn.session, turn.me, turn.now)
    states = [load_ballot(turn.session, turn.me, motion_id, turn.now) for motion_id in asked]
    votes = sorted(list_votes_to_cast(states, turn.now), key=lambda vote: vote[1].voted)
    return next((state.motion_id for state, line in votes if also_cast or not line.voted), None)


def serve_text_at_list(turn: Turn, place: TypingPlace) -> Reply | None:
    """Treat a text at the list of decisions as if it followed `/vote`; None for another request."""
    if get_route_name(place.route) != "decide.list" or not any(map(str.isalpha, turn.text)):
        return None
    if place.is_notification:
        return None
    if decision := _find_named_decision(turn, place):
        return decision
    if _is_other_request(turn):
        return None

    screen = _offer_vote(replace(turn, kept={}), get_ordered_terms(turn))
    if screen.route != place.route:
        return screen
    return screen.with_notice(turn.t("Nothing is chosen yet. Please choose below."))


def _find_named_decision(turn: Turn, place: TypingPlace) -> str:
    """Return the route of the only decision whose name begins with the text; else an empty one."""
    words = extract_meaningful_words(turn.text)
    routes = [
        link.to
        for link in place.buttons
        if link.to.startswith("decide.show:")
        and extract_meaningful_words(link.label)[: len(words)] == words
    ]
    return routes[0] if len(routes) == 1 and len(words) > 1 else ""


def _is_other_request(turn: Turn) -> bool:
    """Say whether a text is clearly meant for the bot, and is no question for the units."""
    sentence = Sentence.read(turn.text[:LONGEST])
    if sentence.find(_PROPOSING):
        return False

    request = read_message(turn, turn.text, LastQuestion())[0]
    words = extract_meaningful_words(turn.text)
    # “Họp lúc 8 giờ” (meet at 8 o'clock) reads like a command, and is what people put to a vote.
    if request.command and request.command.verb is not Verb.CALL_MEETING:
        return True
    if "\n" in turn.text:  # a question with its options
        return False
    if len(words) <= _LONGEST_NAME:
        # “Xem bảng điểm” (show the scores) fits several screens, but is surely meant for the bot.
        asks_for_screen = bool(request.offers) and bool(sentence.find(_SHOWING))
        return request.is_settled or asks_for_screen or find_repair(turn, request) is not None

    is_addressed = sentence_types.is_question_or_command(
        turn.text, words
    ) or sentence_types.is_imperative(words)
    is_aside = request.remark is Remark.THANKS or (
        request.remark is Remark.LATER and request.is_clear
    )
    return is_aside or (request.is_understood and is_addressed)
