"""Serve the head's typed order to hold a vote. The decisions that are due are offered first."""

from dataclasses import replace

from handlers.intents.commands import confirmation
from handlers.intents.commands.vote_question import VOTE_VERB
from handlers.intents.commands.vote_terms import read_ordered_terms
from handlers.intents.current_screen import TypingPlace
from handlers.intents.disambiguation import speaks_of_voting
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import LastQuestion
from handlers.intents.interpretation import Request
from handlers.intents.parsing.splitting import read_message, read_vote_order
from handlers.intents.parsing.unit_lists import NAMES_ONLY, parse_unit_list
from handlers.intents.repair_requests import find_repair
from handlers.intents.request import LONGEST, extract_meaningful_words
from handlers.toolkit.formatting import capitalise
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.deciding.decision_list import list_decisions
from handlers.voting.deciding.planned_vote import plan_vote
from handlers.voting.deciding.read_back import nominate_units
from handlers.voting.due_decisions.next_step import has_own_decisions
from models.scoring.tables import PeriodCode
from models.voting.queries.deciding.due_decisions import Decision, load_review
from models.year.queries.half_years import HalfYear


def serve_vote_order(turn: Turn, place: TypingPlace) -> Screen | None:
    """List the due decisions for an order for a vote; None for any other text.

    It is asked before the readers of points. They would take “biểu quyết trừ … 1 điểm” (vote on
    taking 1 point from …) for the head's own cut.
    """
    seat = turn.person.seat if turn.person else None
    is_busy = place.asks or (place.holds_input and not place.route.startswith("decide."))
    if seat is None or is_busy or len(turn.text) > LONGEST:
        return None
    if not (
        speaks_of_voting(Sentence.read(turn.text)) and has_own_decisions(turn, seat.cluster_id)
    ):
        return None

    words = extract_meaningful_words(turn.text)
    labels = (link.label for link in (*place.buttons, *place.actions))
    if words in map(extract_meaningful_words, labels):
        return None
    first, *others = read_message(turn, turn.text, LastQuestion())
    if not _is_vote_order(turn, first) or any(other.command for other in others):
        return None
    # “mở nhầm biểu quyết” (opened the vote by mistake) regrets a vote, and orders none.
    if find_repair(turn, first):
        return None
    return render_vote_order(turn, first)


def _is_vote_order(turn: Turn, request: Request) -> bool:
    """Say whether a text is an order to hold a vote.

    The classifier decides. If it has no reading, a text that begins with a verb for voting counts,
    unless a vote is open.
    """
    if request.intents or request.is_settled:
        return request.intents[:1] == ("quick_vote",) and not request.is_likelier_remark
    # While a vote is open, it may well be the writer's choice.
    return bool(Sentence.read(turn.text).find(f"^(?:{VOTE_VERB})")) and not Facts(turn).votes


def serve_likely_vote_order(turn: Turn, requests: list[Request]) -> Screen | None:
    """Serve a text that is an order for a vote by its likeliest reading; else return None.

    If decisions are due, their list is shown, where the head still has to choose. If none is, the
    text must have a verb for voting.
    """
    first, *others = requests
    if others or not first.offers or first.offers[0].to != pack("ask.take", "quick_vote"):
        return None
    facts = Facts(turn)
    # While a vote is open, a stray sentence may well be somebody's choice.
    if facts.votes or first.is_likelier_remark:
        return None
    if has_own_decisions(turn, facts.cluster):
        return render_vote_order(turn, first)

    order = read_message(turn, turn.text, LastQuestion(), "quick_vote")[0]
    is_plain = order.command and not order.unused and Sentence.read(turn.text).find(VOTE_VERB)
    return render_vote_order(turn, first) if is_plain else None


def render_vote_order(turn: Turn, request: Request) -> Screen:
    """Show the list of decisions for an order to vote, or the vote if the order has a question.

    `request` is how the text was read before it was known to be such an order.
    """
    turn = replace(turn, kept={})
    facts = Facts(turn)
    command = read_vote_order(turn, turn.text)
    if not command.text:
        return list_decisions(replace(turn, kept=read_ordered_terms(facts).kept), facts.cluster)

    if not (request.is_understood or Sentence.read(turn.text).find(VOTE_VERB)):
        # Nothing shows where the order ends and its question begins.
        command = replace(command, text=capitalise(turn.text))
    return confirmation.render_command(facts, command)


def serve_nominees(turn: Turn, place: TypingPlace) -> Screen | None:
    """Nominate the units that a text names or numbers on a planned election; else return None."""
    if not place.route.startswith(("decide.nominees:", "decide.show:")):
        return None
    route, args = unpack(place.route)
    if args[-1] != Decision.ELECTION or "?" in turn.text or len(turn.text) > LONGEST:
        return None

    key = HalfYear(int(args[0]), int(args[1]), PeriodCode(args[2]))
    plan = plan_vote(turn, load_review(turn.session, key, turn.now), Decision.ELECTION)
    # Only the list shows numbers, so the read-back gets keys that nobody can type.
    sign = 1 if route == "decide.nominees" else -1
    listed = {sign * number: unit for number, unit in enumerate(plan.eligible, 1)}
    named = parse_unit_list(turn.text, NAMES_ONLY, plan.units, listed)
    if named is None or not named.states:
        return None

    unit_ids = [listed[number].unit_id for number in named.states]
    return nominate_units(turn, key, Decision.ELECTION, unit_ids, stands=True)
