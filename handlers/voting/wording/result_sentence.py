"""A vote's result as one sentence with its figures, the same on every channel."""

from markupsafe import Markup

from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines, shorten_names, to_plain_text
from handlers.voting.wording import results_words
from handlers.voting.wording.missed_quorum_words import (
    state_missed_quorum,
)
from handlers.voting.wording.motion_words import name_empty_vote
from models.voting.queries.outcome.results import Result
from models.voting.rules.motion import ABSTAIN, NO, YES, Method, TieStep
from models.voting.rules.tally import Count

_OPTIONS_SHOWN = 4
_SEQUEL_LENGTH = 260
_NAMES_LENGTH = 160
"""The characters that the names in either half of the sentence share."""
_POLL_NAMES_LENGTH = 800


def state_result(result: Result, t: Translator) -> Markup:
    """Say what was decided and by how many votes; of a few secret ballots, only the turnout."""
    if result.missed_quorum:
        return state_missed_quorum(result, result.missed_quorum, t)
    count = result.count
    if count is None or result.method is Method.COMMENT:
        return results_words.describe_outcome(result, t)
    if result.terms.is_poll:
        return _state_poll_result(result, count, t)
    decision = _name_decision(result, count, t)
    if result.is_unapplied:
        decision = t("Passed, but not applied")
    if result.standing_correction:
        return Markup("{}.").format(bold(t("No longer stands")))
    if result.is_provisional:
        decision = t("%(verdict)s (provisional)", verdict=decision)
    if result.few:
        return t(
            "<b>%(decision)s</b> (%(voted)s of %(all)s units took part).",
            decision=decision,
            voted=count.sizes.cast,
            all=count.sizes.entitled,
        )
    list_figures = _list_answers if result.method is Method.APPROVE else _list_options
    first, *others = list_figures(result, count, t)
    figures = [Markup("<b>{}: {}</b>").format(decision, first), *others]
    needed = results_words.name_missed_majority(result, t)
    # The number stands beside the votes that fell short of it.
    end = 1 if needed and result.method is Method.APPROVE else len(figures)
    lead = Markup(", ").join(filter(None, (*figures[:end], needed)))
    return Markup("; ").join(filter(None, (lead, Markup(", ").join(figures[end:])))) + "."


def describe_sequel(result: Result, t: Translator) -> str:
    """Say what follows if the count left something undecided."""
    return to_plain_text(results_words.describe_undecided(result, t), _SEQUEL_LENGTH)


def state_result_and_sequel(result: Result, t: Translator) -> Markup:
    """Give the result's sentence, and what follows from it."""
    return join_lines(state_result(result, t), describe_sequel(result, t))


def _state_poll_result(result: Result, count: Count, t: Translator) -> Markup:
    """Give the turnout, and below it every option's count, in the order of the ballot."""
    turnout = results_words.describe_outcome(result, t)
    if result.is_provisional:
        turnout = t("%(verdict)s (provisional)", verdict=turnout.rstrip("."))

    labels = [f"{number}. {option.label}" for number, option in enumerate(result.options, start=1)]
    names = shorten_names(labels, _POLL_NAMES_LENGTH)
    counts = {
        name: count.votes[option.key] for name, option in zip(names, result.options, strict=True)
    }
    if count.abstain:
        counts[name_empty_vote(t, is_poll=True)] = count.abstain

    lines = (
        t.n("%(name)s: %(count)s unit", "%(name)s: %(count)s units", votes, name=name)
        for name, votes in counts.items()
    )
    return join_lines(bold(turnout), *lines)


def _name_decision(result: Result, count: Count, t: Translator) -> Markup:
    if result.method is Method.APPROVE:
        verdict = t("Passed") if result.passed else t("Not passed")
        # The title of an election does not say who stood alone.
        names = [result.names[option.key].short_name for option in result.options]
        return Markup("{} ({})").format(verdict, names[0]) if names else verdict
    if not result.elected:
        return t("Not decided in this round") if count.further else t("Nothing chosen")
    winners = [result.names[key].short_name for key in result.elected]
    if result.method is Method.RANK:
        winners = [result.names[key].short_name for key in result.elected if count.places[key] == 1]
    listed = to_plain_text(t.joined(winners), _NAMES_LENGTH)
    if result.method is Method.RANK:
        return t("%(names)s ranked first", names=listed)
    return _say_who_was_chosen(result, count, listed, t)


def _say_who_was_chosen(result: Result, count: Count, listed: str, t: Translator) -> Markup:
    """Name the winners of a choice, and what chose them if their votes did not."""
    if count.further:
        return t("%(names)s chosen, the rest undecided", names=listed)
    if result.lot:
        return t("%(names)s chosen by drawing lots", names=listed)
    if count.decided_by == TieStep.CRITERIA.value:
        return t("%(names)s chosen, a tie broken by the score table", names=listed)
    return t("%(names)s chosen", names=listed)


def _list_answers(result: Result, count: Count, t: Translator) -> list[Markup]:
    size = results_words.get_base_size(result)
    figures = [t("%(votes)s of %(size)s in favour", votes=count.votes.get(YES, 0), size=size)]
    if against := count.votes.get(NO):
        figures.append(t("%(votes)s against", votes=against))
    if abstaining := count.votes.get(ABSTAIN):
        figures.append(t("%(votes)s with no opinion", votes=abstaining))
    return figures


def _list_options(result: Result, count: Count, t: Translator) -> list[Markup]:
    """List the leading options' votes, and how many options are left out."""
    keys = sorted(results_words.sort_option_keys(result), key=lambda key: key not in result.elected)
    shown = keys[:_OPTIONS_SHOWN]
    names = shorten_names([result.names[key].short_name for key in shown], _NAMES_LENGTH)
    figures = []
    for key, name in zip(shown, names, strict=True):
        votes = count.votes.get(key, 0)
        figure = (
            t("%(points)s points", points=votes)
            if result.method is Method.RANK
            else results_words.describe_share(result, votes, t)
        )
        is_sole_winner = result.elected == (key,) and not count.further
        figures.append(
            figure if is_sole_winner else t("%(name)s has %(figure)s", name=name, figure=figure)
        )
    if omitted := len(keys) - len(shown):
        figures.append(t.n("and %(count)s other option", "and %(count)s other options", omitted))
    return figures
