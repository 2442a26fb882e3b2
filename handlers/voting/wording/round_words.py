"""What follows if a choice is not decided at once: a further round, and the steps for a tie."""

from dataclasses import replace

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import NO_WORDS, join_lines
from handlers.voting.wording.motion_words import describe_tie_steps
from models.voting.rules.further_round import can_winners_tie, has_default_majority, is_last_round
from models.voting.rules.motion import Method, MotionTerms, TieStep


def describe_tie_rules(
    method: Method, terms: MotionTerms, round_number: int, t: Translator
) -> Markup:
    """Say how a vote ends if it has no clear winner. Steps that cannot apply are left out."""
    if method is Method.RANK:
        return describe_tie_steps(terms, t)
    if is_last_round(terms, round_number):
        return describe_last_round(method, terms, round_number, t)
    if terms.is_plurality:
        return describe_tie_steps(terms, t)

    if has_default_majority(terms):
        second_round = t("Without a majority there is one more round, which the most votes win.")
        later_steps = tuple(step for step in terms.ties if step is not TieStep.RUN_OFF)
        steps = terms.ties if can_winners_tie(terms) else later_steps
        return join_lines(second_round, describe_tie_steps(replace(terms, ties=steps), t))

    second_round = t(
        "Without a majority there is one more round. If nobody reaches it then, nobody is chosen."
    )
    return join_lines(second_round, can_winners_tie(terms) and describe_tie_steps(terms, t))


def describe_last_round(
    method: Method, terms: MotionTerms, round_number: int, t: Translator
) -> Markup:
    """Say what decides the last round of a choice; nothing for any other vote."""
    if method is not Method.CHOOSE or not is_last_round(terms, round_number):
        return NO_WORDS

    if terms.is_plurality:
        rule = t("Last round: the most votes win.")
    else:
        rule = t("Last round: without the required majority, nobody is chosen.")
    has_steps = bool(terms.ties) and can_winners_tie(terms)
    return join_lines(rule, has_steps and describe_tie_steps(terms, t))
