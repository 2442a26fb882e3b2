"""Letters that announce the results of votes and of lots, to members and to the group."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.toolkit.formatting import bot_button
from handlers.toolkit.i18n import Translator, translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.screen import (
    LetterParts,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from handlers.voting.result_screens.results_view import (
    SENTENCE,
    describe_result,
    make_share_button,
    name_verdict,
    offer_minutes,
)
from handlers.voting.result_screens.tie_break_lots_view import (
    format_drawn_number,
    make_confirm_button,
)
from handlers.voting.wording import results_words
from handlers.voting.wording.hands_words import (
    describe_hands,
    describe_who_counted_ballots,
    describe_who_witnessed,
)
from handlers.voting.wording.missed_quorum_words import (
    name_silent_units,
    name_units_by_answer,
)
from handlers.voting.wording.motion_words import format_vote_number, label_motion_kind
from handlers.voting.wording.result_sentence import describe_sequel, state_result
from handlers.voting.wording.results_words import describe_outcome
from models.elections.queries.election import OFFICE_OF
from models.voting.queries.outcome.results import Result, SessionResults
from models.voting.tables import BY_HEAD, MotionState

# -- results letters ------------------------------------------------------------------------------


AT_ONCE = 12
"""The most results that one message names."""
REASON = 140
"""The length of a reason for voiding, such that twelve fit below twelve results."""


def render_results_letter(
    session_results: SessionResults,
    results: Sequence[Result],
    t: Translator,
    *,
    shares: bool = False,
) -> Screen:
    """Render one letter for all votes that were opened together; `shares`: for an organiser."""
    only = results[0] if len(results) == 1 else None
    label = t("📊 See the results")
    link = button(label, "results.list", session_results.session_id, 0, style="primary")
    if only:
        link = button(label, "results.show", only.motion_id, style="primary")
    minutes = offer_minutes(only, t) if only else ()
    rows = ((link,), *minutes, (make_share_button(session_results, t),)) if shares else ((link,),)
    layout = _announce_results(session_results, results, t)
    if unheard := results_words.describe_unheard_units(results, t):
        layout = replace(layout, body=join_paragraphs(layout.body, unheard))
    return compose(layout, rows, letter=LetterParts(matter=_sum_up_results(results, t)))


def _announce_results(
    session_results: SessionResults, results: Sequence[Result], t: Translator
) -> Layout:
    """Describe a few results by their outcome and then their question, and many in a line each."""
    layout = Layout(t("Result of the vote"), context=session_results.cluster_name)
    if len(results) == 1:
        (result,) = results
        outcome, _, counts = state_result(result, t).partition("\n")
        body = join_lines(
            _describe_question(result, t),
            counts,
            describe_participation(result, t),
        )
        return replace(layout, title=outcome.striptags(), body=body)
    if len(results) <= AT_ONCE // 2:
        return replace(layout, body=_describe_in_full(results, t))
    entries = [_describe_briefly(result, t) for result in results[:AT_ONCE]]
    if omitted := len(results[AT_ONCE:]):
        entries.append(Entry(t.n("… and %(count)s more.", "… and %(count)s more.", omitted)))
    witnesses = dict.fromkeys(
        describe_who_witnessed(result, t)
        if result.witness
        else describe_who_counted_ballots(result, t)
        for result in results
    )
    return replace(
        layout, entries=tuple(entries), footnote=to_plain_text(join_lines(*witnesses), SENTENCE)
    )


def describe_participation(result: Result, t: Translator) -> Markup:
    """Say who was missing from a vote without a quorum, and who has entered votes for others."""
    return join_lines(
        name_silent_units(result, t),
        name_units_by_answer(result, t),
        _describe_entered_votes(result, t),
    )


def _describe_in_full(results: Sequence[Result], t: Translator) -> Markup:
    """Give each result a paragraph. A note that holds for all of them is said once."""
    notes = [
        _describe_entered_votes(result, t) or to_plain_text(name_silent_units(result, t), SENTENCE)
        for result in results
    ]
    shared = notes[0] if len(set(notes)) == 1 else ""
    paragraphs = (
        join_lines(state_result(result, t), _describe_question(result, t), not shared and note)
        for result, note in zip(results, notes, strict=True)
    )
    return join_paragraphs(*paragraphs, shared)


def _describe_question(result: Result, t: Translator) -> Markup:
    return join_lines(results_words.format_result_title(result, t), describe_sequel(result, t))


def _describe_entered_votes(result: Result, t: Translator) -> str:
    entered = describe_hands(result, t) or describe_who_counted_ballots(result, t)
    return to_plain_text(entered, SENTENCE)


def _describe_briefly(result: Result, t: Translator) -> Entry:
    """Return a result's row. If the head declared it void, everybody also gets the reason."""
    entry = describe_result(result, t)
    by_head = result.state is MotionState.VOID and result.void_why.startswith(BY_HEAD)
    reason = by_head and to_plain_text(results_words.describe_outcome(result, t), REASON)
    return replace(entry, note=join_lines(entry.note, reason))


# -- lots -----------------------------------------------------------------------------------------


def render_lot_announcement(result: Result, bot: str, t: Translator) -> Screen | None:
    """Tell the group a lot's candidates and source, before the source publishes its number."""
    lot = result.lot
    if lot is None:
        return None
    candidates = result.count.candidates if result.count else ()
    layout = Layout(
        t(
            "Drawing of lots announced: %(title)s",
            title=results_words.format_result_title(result, t),
        ),
        context=t("Among: %(names)s", names=t.joined(result.list_full_names(candidates))),
        body=join_lines(
            t("Public source of the number: %(source)s", source=lot.source),
            t("Commitment: <code>%(mark)s</code>", mark=lot.commitment),
        ),
        footnote=t(
            "Anyone can use this code later to show that the list and the source were not changed."
        ),
    )
    return compose(layout, ((bot_button(bot, t),),))


def _announce_lot_result(result: Result, t: Translator) -> Layout:
    return Layout(
        t("Lots have been drawn: %(title)s", title=results_words.format_result_title(result, t)),
        context=format_drawn_number(result, t),
        body=results_words.describe_outcome(result, t),
    )


def render_lot_letter(result: Result, t: Translator) -> Screen:
    """Render the letter that tells every member what a lot has decided."""
    link = button(t("📊 See the results"), "results.show", result.motion_id, style="primary")
    return compose(_announce_lot_result(result, t), ((link,),))


def render_lot_group_letter(result: Result, bot: str, t: Translator) -> Screen:
    """Render what a lot has decided for the cluster's group."""
    return compose(_announce_lot_result(result, t), ((bot_button(bot, t),),))


def render_lot_confirmation_letter(result: Result, mark: str, t: Translator) -> Screen:
    """Ask the deputy and the secretary to confirm the drawn number."""
    lot = result.lot
    title = results_words.format_result_title(result, t)
    layout = Layout(
        t("Please confirm what was drawn: %(title)s", title=title),
        body=join_lines(
            lot and t("Public source of the number: %(source)s", source=lot.source),
            format_drawn_number(result, t),
        ),
    )
    link = button(t("🎲 Drawing of lots"), "lots.show", result.motion_id)
    return compose(layout, ((make_confirm_button(result, mark, t),), (link,)))


def _sum_up_results(results: Sequence[Result], t: Translator) -> Markup:
    """Say how a letter's votes ended, for a notification that passes through third parties.

    Typed titles and options are left out, since they may name anybody.
    """
    outcomes = (_sum_up_result(result, t, is_alone=len(results) == 1) for result in results)
    return Markup("{}. {}").format(t("Result of the vote"), Markup(" ").join(outcomes))


def _sum_up_result(result: Result, t: Translator, *, is_alone: bool) -> Markup:
    is_election = result.kind in OFFICE_OF
    if is_election and result.passed and not (result.standing_correction or result.is_provisional):
        # The elected unit may be named.
        return describe_outcome(result, translator(t.locale, t.year_kind))
    verdict = name_verdict(result, t).label
    if is_alone:
        if result.count is None:
            # The same mail may invite to the vote that replaces it.
            return t("The earlier vote is void.")
        return Markup("{}.").format(verdict) if result.options else state_result(result, t)
    return t(
        "Motion %(number)s (%(kind)s): %(verdict)s.",
        number=format_vote_number(result),
        kind=label_motion_kind(result.kind, result.cluster_kind, t),
        verdict=verdict,
    )
