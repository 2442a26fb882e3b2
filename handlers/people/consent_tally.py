"""Tell a second office how the units have voted on the matter of a request."""

from collections import Counter
from collections.abc import Iterator, Mapping

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import to_plain_text
from models.voting.queries.outcome.results import Result
from models.voting.rules.motion import ABSTAIN, NO, YES, Method

_TITLE_ROOM = 120
_FIGURES_ROOM = 300


def describe_tally(result: Result, t: Translator) -> Markup:
    """Give an ended vote's figures, as far as every member may read them."""
    figures = to_plain_text(Markup("; ").join(_list_figures(result, t)), _FIGURES_ROOM)
    if not figures:
        return Markup()
    title = to_plain_text(result.title, _TITLE_ROOM)
    return t("The vote on “%(title)s”: %(figures)s.", title=title, figures=figures)


def _list_figures(result: Result, t: Translator) -> Iterator[str]:
    if missed := result.missed_quorum:
        yield t("no quorum, %(voted)s/%(all)s units voted", voted=missed.voted, all=missed.entitled)
        yield from _list_answers(
            result, Counter(key for _, keys in missed.marks for key in keys), t
        )
    elif result.few:
        yield t("too few ballots to give figures")
    elif result.count:
        yield from _list_answers(result, result.count.votes, t)


def _list_answers(result: Result, votes: Mapping[str, int], t: Translator) -> Iterator[str]:
    """Name each answer that has got votes, the strongest first."""
    names = {key: named.short_name for key, named in result.names.items()}
    if result.method is Method.APPROVE:
        names = {YES: t("Agree"), NO: t("Disagree"), ABSTAIN: t("No opinion")}
    for key, count in Counter(votes).most_common():
        if count and key in names:
            yield f"{names[key]}: {count}"
