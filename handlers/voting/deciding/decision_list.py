"""Answer an order for a vote with what the cluster has to decide."""

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from handlers.toolkit import on
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, compose, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.voting.due_decisions.next_step import list_own_decisions
from handlers.voting.due_decisions.programme_entries import list_programme_entries
from handlers.voting.due_decisions.words import explain_waiting, name_decision
from handlers.voting.opening_preview.ordered_terms import (
    OrderedTerms,
    amend_ordered_terms,
    get_ordered_terms,
)
from handlers.voting.preparing.quick_vote import ask_question, may_ask_question
from handlers.voting.preparing.quick_vote_view import QuickQuestion
from models.shared.text import fold_text
from models.voting.queries.deciding.decision_obstacles import find_obstacle
from models.voting.queries.deciding.due_decisions import (
    Decision,
    ReviewState,
    find_review_to_decide,
    has_ended_without_sheets,
    is_decision_due,
)

_OTHER = "other_question"
"""The card's key for the route and the words of the question that the head has typed."""
_WORDS_SHOWN = 80
_REVIEW_MATTER = re.compile(
    r"\b((bang|cham|qua|duyet|chot) diem|diem (thi dua|so|tu cham)|ket qua|xep hang|khen thuong"
    r"|co thi dua|bang khen|scores?|points|results?|ranking|honou?rs)\b"
)
"""Words that may mean a decision, as “thông qua bảng điểm” does and “địa điểm họp” does not.

The list then says what it waits for, so that a mere opinion is not taken for that decision.
"""


def put_decisions_first(
    turn: Turn, cluster_id: int, terms: OrderedTerms, preview: Callable[[], Screen]
) -> Screen:
    """List the due decisions, with the head's own question last; without any, `preview` that."""
    if not may_ask_question(turn, cluster_id):
        return list_decisions(replace(turn, kept=terms.kept), cluster_id)

    quick_vote = preview()
    stored = quick_vote.kept.get("quick")
    words = QuickQuestion(*stored).text if stored else ""
    if not (terms.elections or terms.units):
        is_own_question = bool(words) and not _REVIEW_MATTER.search(fold_text(words))
        if is_own_question and _has_nothing_ready(turn, cluster_id):
            return quick_vote
        if _has_only_election_left(turn, cluster_id):
            return quick_vote

    kept = {**quick_vote.kept, **terms.kept, _OTHER: [quick_vote.route, words]}
    return _render_list(turn, cluster_id, kept) or quick_vote


def _has_nothing_ready(turn: Turn, cluster_id: int) -> bool:
    """Say whether the review's table is not open yet, and each of its decisions has to wait."""
    review = find_review_to_decide(turn.session, cluster_id, turn.now)
    if review is None or review.period is None or review.period.stage.is_open:
        return False

    decisions = list_own_decisions(turn, review)
    if not all(find_obstacle(turn.session, review, decision, turn.now) for decision in decisions):
        return False
    return not list_programme_entries(turn, cluster_id, review)


def _has_only_election_left(turn: Turn, cluster_id: int) -> bool:
    """Say whether the last review was done on paper, so that at most its offices can be voted on.

    Its list stays until the next review, and would stand before every question for months.
    """
    review = find_review_to_decide(turn.session, cluster_id, turn.now)
    if review is None or not has_ended_without_sheets(turn.session, review, turn.now):
        return False
    return not list_programme_entries(turn, cluster_id, review)


@on.show("decide.list")
def list_decisions(turn: Turn, cluster_id: int) -> Screen:
    """List the due decisions; without any, ask for a question."""
    turn = amend_ordered_terms(turn, is_remote=False)  # each decision asks for itself
    kept = turn.kept if _OTHER in turn.kept else get_ordered_terms(turn).kept
    return _render_list(turn, cluster_id, kept) or ask_question(
        replace(turn, kept=kept), cluster_id
    )


def _render_list(turn: Turn, cluster_id: int, kept: Mapping[str, Any]) -> Screen | None:
    t = turn.t
    review = find_review_to_decide(turn.session, cluster_id, turn.now)
    entries = _list_review_entries(turn, review) if review else []
    entries += list_programme_entries(turn, cluster_id, review)
    if not entries:
        return None

    if may_ask_question(turn, cluster_id):
        route, words = kept.get(_OTHER, (pack("quick.new", cluster_id), ""))
        entries.append(_describe_other_question(route, words, t))

    layout = Layout(
        t("What is the vote on?"),
        entries=tuple(entries),
        section=t("Open a vote"),
    )
    return compose(layout, (make_home_row(t),), route=pack("decide.list", cluster_id), kept=kept)


def _list_review_entries(turn: Turn, review: ReviewState) -> list[Entry]:
    # Until the table is open, a unit's points wait for whatever the table waits for.
    shares_wait = review.period is not None and not review.period.stage.is_open
    notes: dict[Decision, str] = {}
    for decision in list_own_decisions(turn, review):
        if decision is Decision.POINTS and shares_wait:
            notes[decision] = turn.t("waiting, as above") if notes[Decision.TABLE] else ""
        else:
            notes[decision] = _describe_state(turn, review, decision)

    return [
        Entry(
            name_decision(turn, review, decision),
            note=note,
            to=pack("decide.show", *review.key, decision),
        )
        for decision, note in notes.items()
    ]


def _describe_state(turn: Turn, review: ReviewState, decision: Decision) -> str:
    if waiting := explain_waiting(turn, review, decision):
        return waiting.reason
    if not is_decision_due(turn.session, review, decision):
        return turn.t("decided; more can be proposed")
    return ""


def _describe_other_question(route: str, words: str, t: Translator) -> Entry:
    name = t("Another question")
    if not words:
        return Entry(name, to=route)
    quoted = to_plain_text(words.partition("\n")[0], _WORDS_SHOWN)
    return Entry(
        t("Another question, for opinions only: “%(words)s”", words=quoted), to=route, short=name
    )
