"""The outcome of votes for a notification that passes through third parties."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.i18n import Translator, translator
from handlers.voting.outcome.result_sentence import state_result
from handlers.voting.outcome.results_view import name_verdict
from handlers.voting.outcome.results_words import describe_outcome
from handlers.voting.words import format_vote_number
from models.voting.queries.results import Result
from models.voting.rules.motion import MotionKind


def sum_up_results(results: Sequence[Result], t: Translator) -> Markup:
    """Say how a letter's votes ended, without typed titles or options: they may name anybody."""
    outcomes = (_sum_up_result(result, t, is_alone=len(results) == 1) for result in results)
    return Markup("{}. {}").format(t("Result of the vote"), Markup(" ").join(outcomes))


def _sum_up_result(result: Result, t: Translator, *, is_alone: bool) -> Markup:
    is_election = result.kind in (MotionKind.HEAD, MotionKind.DEPUTY)
    if is_election and result.passed and not (result.standing_correction or result.is_provisional):
        return describe_outcome(result, translator(t.locale))  # the elected unit may be named
    verdict = name_verdict(result, t).label
    if is_alone:
        if result.count is None:
            return t("The vote is void.")
        return Markup("{}.").format(verdict) if result.options else state_result(result, t)
    return t("Motion %(number)s: %(verdict)s.", number=format_vote_number(result), verdict=verdict)
