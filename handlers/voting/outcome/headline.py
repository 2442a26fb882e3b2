"""The outcome of votes for a notification that passes through third parties."""

from collections.abc import Mapping
from typing import Any

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.turn import Turn
from handlers.voting.outcome.result_sentence import state_result
from handlers.voting.outcome.results_letters import select_announced
from handlers.voting.outcome.results_view import name_verdict
from handlers.voting.outcome.results_words import describe_outcome
from handlers.voting.words import format_vote_number
from models.voting.queries.results import Result, load_group_results
from models.voting.rules.motion import MotionKind


def sum_up_results(turn: Turn, params: Mapping[str, Any]) -> Markup:
    """Say how a letter's votes ended, without typed titles or options: they may name anybody."""
    results = select_announced(load_group_results(turn.session, params["agenda"]), params)
    return Markup(" ").join(
        _sum_up_result(result, turn.t, is_alone=len(results) == 1) for result in results
    )


def _sum_up_result(result: Result, t: Translator, *, is_alone: bool) -> Markup:
    is_election = result.kind in (MotionKind.HEAD, MotionKind.DEPUTY)
    if is_election and result.passed and not (result.standing_correction or result.is_provisional):
        return describe_outcome(result, t)
    verdict = name_verdict(result, t).label
    if is_alone:
        if result.count is None:
            return t("The vote is void.")
        return Markup("{}.").format(verdict) if result.options else state_result(result, t)
    return t("Motion %(number)s: %(verdict)s.", number=format_vote_number(result), verdict=verdict)
