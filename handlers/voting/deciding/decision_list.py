"""Answer an order for a vote with what the cluster has to decide."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from handlers import on
from handlers.honours.honour_plan_view import BEFORE_VOTE
from handlers.i18n import Translator
from handlers.layout import Entry, Layout
from handlers.navigation import make_home_row
from handlers.route import pack
from handlers.screen import Screen, compose, to_plain_text
from handlers.turn import Turn
from handlers.voting.deciding.next_step import list_own_decisions
from handlers.voting.deciding.ordered_terms import OrderedTerms, get_ordered_terms
from handlers.voting.deciding.words import explain_waiting, name_decision
from handlers.voting.preparing.quick_vote import ask_question, may_ask_question
from handlers.voting.preparing.quick_vote_view import QuickQuestion
from models.honours.queries.honour_plan import load_plan
from models.honours.rules.honour_plan import LEVELS
from models.voting.queries.due_decisions import (
    Decision,
    ReviewState,
    find_review_to_decide,
)

_OTHER = "other_question"
"""The card's key for the route and the words of the question that the head has typed."""
_WORDS_SHOWN = 80


def put_decisions_first(
    turn: Turn, cluster_id: int, terms: OrderedTerms, preview: Callable[[], Screen]
) -> Screen:
    """List the due decisions, with the head's own question last; without any, `preview` that."""
    if not may_ask_question(turn, cluster_id):
        return list_decisions(replace(turn, kept=terms.kept), cluster_id)

    quick_vote = preview()
    stored = quick_vote.kept.get("quick")
    words = QuickQuestion(*stored).text if stored else ""
    kept = {**quick_vote.kept, **terms.kept, _OTHER: [quick_vote.route, words]}
    return _render_list(turn, cluster_id, kept) or quick_vote


@on.show("decide.list")
def list_decisions(turn: Turn, cluster_id: int) -> Screen:
    """List the due decisions; without any, ask for a question."""
    terms = get_ordered_terms(turn)._replace(is_remote=False)
    kept = turn.kept if _OTHER in turn.kept else terms.kept
    return _render_list(turn, cluster_id, kept) or ask_question(
        replace(turn, kept=kept), cluster_id
    )


def _render_list(turn: Turn, cluster_id: int, kept: Mapping[str, Any]) -> Screen | None:
    t = turn.t
    review = find_review_to_decide(turn.session, cluster_id, turn.now)
    due = list_own_decisions(turn, review) if review else []
    if review is None or not due:
        return None

    entries = [entry for decision in due for entry in _describe_decision(turn, review, decision)]
    if may_ask_question(turn, cluster_id):
        route, words = kept.get(_OTHER, (pack("quick.new", cluster_id), ""))
        entries.append(_describe_other_question(route, words, t))

    layout = Layout(
        t("What is the vote on?"),
        entries=tuple(entries),
        section=t("Open a vote"),
    )
    return compose(layout, (make_home_row(t),), route=pack("decide.list", cluster_id), kept=kept)


def _describe_decision(turn: Turn, review: ReviewState, decision: Decision) -> list[Entry]:
    waiting = explain_waiting(turn, review, decision)
    if decision is Decision.HONOURS and not waiting:
        honours = load_plan(turn.session, review.cluster.id, review.year, asks_level=True)
        if honours and honours.lacks_level:
            return _describe_levels(review, turn.t)

    entry = Entry(
        name_decision(turn, review, decision),
        note=waiting.reason if waiting else "",
        to=pack("decide.show", *review.key, decision),
    )
    return [entry]


def _describe_levels(review: ReviewState, t: Translator) -> list[Entry]:
    """Offer the honours of each authority, which spares the head the question of their level."""
    names = {
        "province": t("Honours from the province"),
        "ministry": t("Honours from the ministry"),
        "central": t("Honours from the Government"),
    }
    route = ("honours.level", review.cluster.id, review.year)
    return [Entry(names[level], to=pack(*route, level, BEFORE_VOTE)) for level in LEVELS]


def _describe_other_question(route: str, words: str, t: Translator) -> Entry:
    name = t("Another question")
    if not words:
        return Entry(name, to=route)
    quoted = to_plain_text(words.partition("\n")[0], _WORDS_SHOWN)
    return Entry(
        t("Another question, for opinions only: “%(words)s”", words=quoted), to=route, short=name
    )
