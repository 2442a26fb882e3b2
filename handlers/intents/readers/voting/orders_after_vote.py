"""Decide whether a text below a cast vote is an order to the bot, or a remark on that vote."""

from handlers.intents.commands.command import Verb
from handlers.intents.facts import Facts
from handlers.intents.interpretation import Request
from handlers.intents.open_command import may_replace_confirmation
from handlers.toolkit.turn import Turn
from models.voting.rules.motion import VotingForm
from models.voting.rules.typed_choice import find_mentioned_opinion, states_condition

ABOUT_CHOICE = frozenset({"vote", "quick_vote", "object", "rule_change_vote", "unit"})
"""The intents that the classifier may give to a wish to change one's own vote."""
_RUNNING_VOTES = frozenset({"run_vote", "vote_results", "minutes"})


def is_order_after_vote(turn: Turn, request: Request) -> bool:
    """Say whether a text is recognised as an order, and says nothing of its writer's own vote."""
    facts = Facts(turn)
    if request.command:
        is_about_choice = request.command.verb in (Verb.OBJECT, Verb.QUICK_VOTE)
        return not is_about_choice and may_replace_confirmation(facts, request)

    # The route of its reply would store whatever it names.
    if any(vote.form is VotingForm.SECRET for vote in facts.votes):
        return False
    if find_mentioned_opinion(turn.text) or states_condition(turn.text):
        return False
    if request.is_sure:
        return ABOUT_CHOICE.isdisjoint(request.intents)
    # Of several readings, she is offered all, unless one is to change her own vote.
    may_run_vote = facts.look_up("run") and not _RUNNING_VOTES.isdisjoint(request.intents)
    return bool(may_run_vote) and "rule_change_vote" not in request.intents
