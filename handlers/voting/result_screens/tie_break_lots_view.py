"""Screens of a lot, which is announced with a source, drawn, and confirmed by a second person."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Layout, Status
from handlers.toolkit.navigation import list_ways_back
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines, join_paragraphs
from handlers.voting.result_screens.provisional_results_view import (
    explain_confirmation,
    offer_confirmation,
)
from handlers.voting.wording import results_words
from models.shared.topic_names import make_ballot_topic, make_group_topic
from models.voting.queries.hall.witnessing import HandList
from models.voting.queries.outcome.results import Result


def render_tiebreak_draw(
    result: Result, mark: str, t: Translator, *, runs: bool, confirms: bool
) -> Screen:
    """Render the state of a lot. `mark` identifies the drawn number in the confirm button."""
    lot = result.lot
    is_confirmed = lot is not None and lot.confirmed
    asks = ""
    if runs and not is_confirmed:
        asks = pack("lots.drawn" if lot else "lots.source", result.motion_id)
    rows: list[tuple[Button, ...]] = []
    if lot is not None and lot.drawn and not is_confirmed and confirms:
        rows.append((make_confirm_button(result, mark, t),))
    rows.append(list_ways_back(button(t("◀️ The result"), "results.show", result.motion_id), t))
    return compose(
        _add_next_step(_describe_lot(result, t), result, t, runs=runs),
        tuple(rows),
        route=pack("lots.show", result.motion_id),
        topic=make_ballot_topic(result.motion_id),
        asks=asks,
    )


def render_awaited_witness(
    result: Result, lists: Sequence[HandList], now: datetime, t: Translator
) -> Screen:
    """Lead the chair to the hands that have to be confirmed before a lot can be announced."""
    layout = replace(
        _describe_lot(result, t),
        body=join_paragraphs(
            t("Lots can be drawn once the hands are confirmed."),
            explain_confirmation(lists, now, t),
        ),
    )
    look = button(t("See the list of hands"), "hands.check", lists[0].session_id)
    back = button(t("◀️ The result"), "results.show", result.motion_id)
    rows = ((offer_confirmation(lists, now, t) or look,), list_ways_back(back, t))
    route = pack("lots.show", result.motion_id)
    return compose(layout, rows, route=route, topic=make_group_topic(result.cluster_id))


def format_drawn_number(result: Result, t: Translator) -> Markup:
    """Format the number that was drawn; empty before it is entered."""
    lot = result.lot
    return t("Drawn: <b>%(drawn)s</b>", drawn=lot.drawn) if lot and lot.drawn else Markup()


def make_confirm_button(result: Result, mark: str, t: Translator) -> Button:
    """Make the button with which a second person confirms the drawn number."""
    label = t("✅ This is what was drawn")
    return button(label, "lots.confirm", result.motion_id, mark, style="primary")


def render_source_confirmation(result: Result, source: str, t: Translator) -> Screen:
    """Read the typed source back before it is announced irrevocably."""
    layout = replace(
        _describe_lot(result, t),
        body=join_paragraphs(
            _explain_number(t), t("Public source of the number: %(source)s", source=source)
        ),
        question=t("Once announced, neither the list nor the source can be changed."),
    )
    rows = (
        (button(t("📣 Announce the draw"), "lots.commit", result.motion_id, style="primary"),),
        list_ways_back(button(t("◀️ Another source"), "lots.show", result.motion_id), t),
    )
    route = pack("lots.committing", result.motion_id)
    asks = pack("lots.source", result.motion_id)
    return compose(layout, rows, route=route, asks=asks, kept={"source": source})


def _explain_number(t: Translator) -> Markup:
    return t(
        "A random number decides, not a slip with a name: the bot works out the winner from it. "
        "In a hall, throw a die five times and join the digits, as in 35142."
    )


def _describe_lot(result: Result, t: Translator) -> Layout:
    lot = result.lot
    candidates = result.count.candidates if result.count else ()
    layout = Layout(
        t("Drawing of lots: %(title)s", title=results_words.format_result_title(result, t)),
        context=t("Among: %(names)s", names=t.joined(result.list_full_names(candidates))),
    )
    if lot is None:
        return layout
    facts = join_lines(
        t("Public source of the number: %(source)s", source=lot.source),
        t("Announced at %(when)s", when=t.moment(lot.committed_at)),
        format_drawn_number(result, t),
    )
    return replace(
        layout, body=facts, footnote=t("Commitment: <code>%(mark)s</code>", mark=lot.commitment)
    )


def _add_next_step(layout: Layout, result: Result, t: Translator, *, runs: bool) -> Layout:
    """Say who has to do what next or, once the lot is confirmed, whom it has chosen."""
    lot = result.lot
    if lot is None and runs:
        return replace(
            layout,
            body=_explain_number(t),
            question=t("Where will the number come from? Please type its source."),
            footnote=t(
                "For example: “five throws of a die in the hall”, or the special prize of a coming "
                "lottery draw. The number must not be known before you announce this."
            ),
        )
    if lot is None:
        return replace(layout, body=t("The head of the cluster names the public source first."))
    if lot.confirmed:
        order = t(
            "The order is that of the SHA-256 of commitment, number and option, one below the "
            "other: anyone can work it out again."
        )
        return replace(
            layout,
            status=Status(t("The result is in"), "good"),
            body=join_paragraphs(bold(results_words.describe_outcome(result, t)), layout.body),
            details=Details(t("Details of the count"), order),
        )
    if lot.drawn:
        question = join_lines(
            t("The draw takes effect once another unit confirms it."),
            runs and t("If there is a mistake, please type it again."),
        )
    elif runs:
        layout = replace(layout, body=join_paragraphs(_explain_number(t), layout.body))
        question = t("Please type the number that came out, in digits only.")
    else:
        question = t("The number is entered when the source has published it.")
    return replace(layout, question=question)
