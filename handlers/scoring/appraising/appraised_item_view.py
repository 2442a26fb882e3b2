"""One item as its appraiser sees it: points, history, questions and explanations."""

from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.scoring_words import explain_scoring
from handlers.scoring.appraising.appraisal_view import (
    can_appraise,
    format_declared_points,
    format_recognised_points,
    make_item_route_args,
    make_mark_status,
)
from handlers.scoring.appraising.explanations_view import (
    SAID_AT_MOST,
    format_exchange,
    format_questions_and_replies,
    lay_out_appraised_item,
    list_points,
)
from handlers.scoring.appraising.uncounted_words import warn_of_uncounted
from handlers.scoring.buttons import make_secondary_button, offer_evidence, set_button_role
from handlers.scoring.layouts import join_with_dots, list_warnings, name_author, name_item
from handlers.scoring.rulings.offered_points import (
    list_answer_buttons,
    list_choice_buttons,
    offer_points,
)
from handlers.scoring.rulings.typed_points_view import (
    ask_for_points,
    lay_out_proposal,
    list_waiting_reason,
    store_ruling,
    write_fewer_points,
)
from handlers.scoring.sheets.attachments.evidence_words import list_reuse_warnings
from handlers.scoring.wording.item_points import format_item_points, sign_figure
from handlers.scoring.wording.item_view import (
    describe_declaration,
    format_answer,
    lay_out_item,
    name_required_evidence,
)
from handlers.toolkit.formatting import PART_SHOWN, address_as_comrade, bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import find_page_number, list_neighbour_buttons
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from models.criteria.rules.answers import Answer
from models.criteria.rules.sentence_answers.sentences import write_figure
from models.criteria.rules.settings import Layer
from models.scoring.queries.appraisal import (
    AppraisalDetails,
    AppraisalMark,
    AppraisedItem,
    ItemExchange,
)
from models.scoring.queries.sheets.evidence import Piece, Uses
from models.scoring.queries.sheets.sheet import ItemChange
from models.scoring.rules.answer_outcomes import Outcome, compute_gain
from models.scoring.rules.typed_points import Ruling
from models.shared.topic_names import make_sheet_topic

JUST_SAVED = "just_saved"
"""The key under which proposed points keep the other item for which they may be meant."""
REMARK = "remark"
"""The key of a sentence without points, which a press makes their reason."""
_ITEM_ARGUMENTS = 3
"""The payload of an item's field: the sheet, the item's number and its version."""


def render_item(
    view: AppraisalDetails,
    appraised: AppraisedItem,
    pieces: Sequence[Piece],
    uses: Uses,
    computed: Decimal | None,
    t: Translator,
) -> Screen:
    """Show an item's declaration, evidence and appraisal; the reader agrees or types points.

    `uses`: evidence that other units use too. `computed`: for an item whose points are computed,
    those that follow from the recognised results of the whole cluster.
    """
    args = make_item_route_args(view, appraised)
    body = (
        bold(view.sheet.status.unit_name),
        describe_declaration(appraised.state, appraised.working, NO_WORDS, t),
        *(
            line
            for piece in pieces
            for line in list_reuse_warnings(piece, uses[piece.evidence_id], t)
        ),
        _describe_judgement(appraised, computed, t),
        warn_of_uncounted(view, [appraised], t),
        *format_questions_and_replies(appraised, t),
    )
    rules = join_lines(
        explain_scoring(appraised.state, t), name_required_evidence(view.sheet, appraised.state, t)
    )
    layout = replace(
        lay_out_item(view.sheet, appraised.state, t, *body),
        status=make_mark_status(appraised, t),
        details=Details(t("Rules"), rules) if rules else None,
        footnote=_explain_changing(appraised, t) if can_appraise(view) else "",
        placeholder=t("Correction and reason") if can_appraise(view) else "",
        section=t("Appraising"),
    )
    return compose(
        layout,
        _list_buttons(view, appraised, t),
        route=pack("appraisal.item", *args),
        topic=make_sheet_topic(args[0]),
        asks=pack("appraisal.typed", *args, appraised.version) if can_appraise(view) else "",
    )


def _describe_judgement(item: AppraisedItem, computed: Decimal | None, t: Translator) -> Markup:
    judgement = item.judgement
    if judgement is None:
        return join_lines(
            t("Not appraised yet."),
            item.scored_by and t("🏛 Scored by %(body)s", body=item.scored_by),
        )
    return join_lines(
        t(
            "Appraised: <b>%(value)s</b>",
            value=format_recognised_points(item, t),
        ),
        computed is not None
        and t(
            "→ <b>%(points)s points</b> compared with the whole cluster", points=t.points(computed)
        ),
        judgement.reason
        and t("Reason: %(reason)s", reason=to_plain_text(judgement.reason, SAID_AT_MOST)),
        name_author(judgement.by, judgement.at, t),
    )


def _explain_changing(item: AppraisedItem, t: Translator) -> Markup:
    if item.working.not_assigned:
        return t("The unit was not given this target: it is left out of the total.")
    if item.computed:
        return t(
            "To change it, type the result and a reason. All units' points will be recalculated."
        )
    return t(
        "To change it, type the points and a reason: %(points)s because evidence is missing",
        points=write_fewer_points(item.state.item, item.declared, t),
    )


def _list_buttons(view: AppraisalDetails, item: AppraisedItem, t: Translator) -> Rows:
    args = make_item_route_args(view, item)
    links = [button(t("🕘 History"), "appraisal.history", *args)]
    if can_appraise(view):
        links.insert(0, button(t("❓ Ask the unit"), "appraisal.question", *args))
    return (
        *(_list_decisions(view, item, t) if can_appraise(view) else ()),
        *offer_evidence(args[0], item.state, t),
        *set_button_role("link", (links, _offer_neighbours(view, item, t))),
        make_back_row(t, "appraisal.sheet", args[0], label=t("📋 Sheet")),
    )


def _list_decisions(
    view: AppraisalDetails, item: AppraisedItem, t: Translator
) -> list[tuple[Button, ...]]:
    rows: list[tuple[Button, ...]] = []
    if waiting := item.waiting_explanation:
        label = t("💬 Answer the explanation")
        rows.append((button(label, "appraisal.exchange", waiting.exchange_id),))
    if item.mark is not AppraisalMark.AGREED:
        label = t("✅ Agree: %(value)s", value=format_declared_points(item, t))
        style = "" if rows or item.mark is AppraisalMark.CHANGED else "primary"
        rows.append(
            (
                button(
                    label,
                    "appraisal.agree",
                    *make_item_route_args(view, item),
                    item.version,
                    style=style,
                ),
            )
        )
    return rows


def _offer_neighbours(
    view: AppraisalDetails, item: AppraisedItem, t: Translator
) -> tuple[Button, ...]:
    sheet_id, number = make_item_route_args(view, item)
    part = [other.code for other in view.sheet.loaded.table.parts].index(item.state.part)
    page = find_page_number(item.state, view.sheet.list_in_part(item.state.part), PART_SHOWN)
    numbers = [other.state.number for other in view.items.values()]
    label = t("Part %(code)s", code=view.sheet.loaded.table.parts[part].label)
    return list_neighbour_buttons(
        [("", pack("appraisal.item", sheet_id, position)) for position in numbers],
        numbers.index(number),
        button(label, "appraisal.sheet", sheet_id, part, page),
    )


def propose_points(
    view: AppraisalDetails,
    item: AppraisedItem,
    ruling: Ruling,
    version: int,
    t: Translator,
    *,
    needs_reason: bool,
    read_back: str = "",
) -> Screen:
    """Show typed points and their reason above the button that saves them, or ask for it.

    `read_back` stands for the typed value, if that is a result.
    """
    args = (*make_item_route_args(view, item), version)
    is_complete = bool(ruling.value and (ruling.reason or not needs_reason))
    question = "" if is_complete else t("Please type the reason. The unit will see it.")
    if not ruling.value:
        question = ask_for_points(item.state.item, t)
    entries = (
        *list_points(item, t),
        Entry(t("New appraisal"), read_back or ruling.value or "?", note=ruling.reason),
        *list_warnings(warn_of_uncounted(view, [item], t)),
    )
    signed = sign_figure(item.state.item, ruling.value)
    label = t("✅ Save %(code)s: %(value)s", code=item.label, value=signed)
    save = button(label, "appraisal.save", *args, ruling.stamp, style="primary")
    back = make_back_row(t, "appraisal.item", *args[:2])
    screen = compose(
        lay_out_proposal(lay_out_appraised_item(view, item, t), entries, question, t),
        ((save,), back) if is_complete else (back,),
        route=pack("appraisal.why", *args),
        topic=make_sheet_topic(args[0]),
        asks=pack("appraisal.because", *args),
        kept=store_ruling(ruling),
    )
    return offer_points(screen, list_choice_buttons(ruling.choices, t))


def offer_as_correction(
    proposal: Screen, view: AppraisalDetails, saved: AppraisedItem, t: Translator
) -> Screen:
    """Add to proposed points the button that gives them to the item just saved instead."""
    label = t("It is for %(code)s, just saved", code=saved.label)
    move = button(label, "appraisal.why", *make_item_route_args(view, saved), saved.version, 1)
    rows = (*proposal.rows[:-1], (move,), *proposal.rows[-1:])
    return replace(proposal, rows=rows, kept={**proposal.kept, JUST_SAVED: saved.state.number})


def offer_as_reason(screen: Screen, text: str, t: Translator) -> Screen:
    """Say on an item's screen that a sentence gave no points, and offer it as their reason."""
    args = unpack(screen.asks)[1]
    use = button(t("Use it as the reason"), "appraisal.why", *args, role="notice")
    is_at_item = len(args) >= _ITEM_ARGUMENTS
    rows = (*screen.rows[:-1], (use,), *screen.rows[-1:]) if is_at_item else screen.rows
    notice = t("The points in that message were not clear, so nothing was saved.")
    return replace(screen, rows=rows, kept={**screen.kept, REMARK: text}).with_notice(notice)


def render_history(
    view: AppraisalDetails, appraised: AppraisedItem, changes: Sequence[ItemChange], t: Translator
) -> Screen:
    """Show who changed the recognised points, when, from what to what, and why."""
    args = make_item_route_args(view, appraised)
    entries = tuple(
        _list_change(appraised, change, t) for change in changes if change.layer is Layer.STANDING
    )
    layout = Layout(
        t("Appraisal history"),
        context=join_lines(view.sheet.status.unit_name, name_item(appraised.state.item, t, 200)),
        body="" if entries else t("Nothing has been changed yet."),
        entries=entries,
        section=t("Appraising"),
    )
    rows = (make_back_row(t, "appraisal.item", *args),)
    return compose(
        layout, rows, route=pack("appraisal.history", *args), topic=make_sheet_topic(args[0])
    )


def _list_change(item: AppraisedItem, change: ItemChange, t: Translator) -> Entry:
    old = _format_value(item, change.old, change.old_points, t)
    new = _format_value(item, change.new, change.new_points, t)
    return Entry(
        join_with_dots(t.moment(change.at), address_as_comrade(change.by, t)),
        new if old == "–" else f"{old} → {new}",
        note=to_plain_text(change.why, SAID_IN_HISTORY),
    )


SAID_IN_HISTORY = 150
"""Characters of a reason in the history: eight changes fit on a card."""


def _format_value(item: AppraisedItem, answer: Answer | None, points: str, t: Translator) -> str:
    if answer is not None:
        return to_plain_text(format_answer(item.state.item, answer, t))
    return format_item_points(item.state.item, Decimal(points), t) if points else "–"


# -- questions and explanations -------------------------------------------------------------------


def ask_question(view: AppraisalDetails, appraised: AppraisedItem, t: Translator) -> Screen:
    """Ask the appraiser to type a question to the unit."""
    args = make_item_route_args(view, appraised)
    layout = replace(
        lay_out_appraised_item(view, appraised, t),
        body=join_paragraphs(*format_questions_and_replies(appraised, t)),
        question=t("Please type your question for the unit (up to 1000 characters)."),
        placeholder=t("Appraiser's question"),
    )
    return compose(
        layout,
        (make_back_row(t, "appraisal.item", *args),),
        route=pack("appraisal.question", *args),
        topic=make_sheet_topic(args[0]),
        asks=pack("appraisal.asked", *args),
    )


def render_explanation(
    view: AppraisalDetails, appraised: AppraisedItem, exchange: ItemExchange, t: Translator
) -> Screen:
    """Show a unit's explanation; the appraiser types other points or keeps the old ones."""
    answerable = exchange.waits and can_appraise(view)
    layout = replace(
        lay_out_appraised_item(view, appraised, t),
        body=format_exchange(exchange, t, item=appraised),
        entries=list_points(appraised, t),
    )
    if answerable:
        example = (
            ""
            if appraised.computed or appraised.declared is None
            else t(
                "For example: %(points)s because the decision was provided",
                points=t.points(appraised.declared),
            )
        )
        layout = replace(
            layout,
            question=t("Type new points and a reason, or keep the appraised points."),
            footnote=example,
            placeholder=t("Correction and reason"),
        )
    args = make_item_route_args(view, appraised)
    period_id = view.sheet.status.period.period_id
    label = t("✋ Keep %(value)s", value=format_recognised_points(appraised, t))
    rows = (
        *([(button(label, "appraisal.keep", exchange.exchange_id),)] if answerable else []),
        *offer_evidence(args[0], appraised.state, t),
        (make_secondary_button(t("💬 Explanations"), "appraisal.answers", period_id),),
        make_back_row(t, "appraisal.item", *args, label=t("◀️ Back to the item")),
    )
    return compose(
        layout,
        rows,
        route=pack("appraisal.exchange", exchange.exchange_id),
        topic=make_sheet_topic(view.sheet.status.sheet_id),
        asks=pack("appraisal.conceded", exchange.exchange_id) if answerable else "",
    )


def ask_reason_to_keep(
    view: AppraisalDetails, appraised: AppraisedItem, exchange: ItemExchange, t: Translator
) -> Screen:
    """Ask why the recognised points stay despite the unit's explanation."""
    layout = replace(
        lay_out_appraised_item(view, appraised, t),
        body=format_exchange(exchange, t),
        question=t("Please type why the appraised points stand. The unit will see this."),
        placeholder=t("Reason"),
    )
    return compose(
        layout,
        (make_back_row(t, "appraisal.exchange", exchange.exchange_id),),
        route=pack("appraisal.keep", exchange.exchange_id),
        topic=make_sheet_topic(view.sheet.status.sheet_id),
        asks=pack("appraisal.kept", exchange.exchange_id),
        kept=store_ruling(Ruling()),
    )


def name_verdict(item: AppraisedItem, ruling: Ruling, outcome: Outcome, t: Translator) -> Markup:
    """Say whether an answer declines an explanation, or gives back some or all of the points."""
    if outcome is Outcome.CHANGED_OTHERWISE:
        return t("Do not accept the explanation, and change to")
    if outcome is Outcome.KEPT:
        return t("The points stay as they are.")
    is_partial = (
        not item.computed
        and ruling.points is not None
        and compute_gain(item.state.item, ruling.points, item.declared) > 0
    )
    return t("Accept the explanation in part") if is_partial else t("Accept the explanation")


def ask_answered_points(
    view: AppraisalDetails,
    item: AppraisedItem,
    explanation: ItemExchange,
    ruling: Ruling,
    t: Translator,
) -> Screen:
    """Ask for the points of an answer that neither names them nor declines the explanation."""
    entries = (*list_waiting_reason(ruling, t), *list_points(item, t))
    question = ask_for_points(item.state.item, t)
    screen = _compose_answer(view, item, explanation, ruling, entries, question, t)
    requested = "" if item.computed or item.declared is None else write_figure(item.declared)
    return offer_points(screen, list_answer_buttons(item.state.item, ruling.choices, requested, t))


def confirm_answer(
    view: AppraisalDetails,
    item: AppraisedItem,
    explanation: ItemExchange,
    ruling: Ruling,
    outcome: Outcome,
    t: Translator,
    read_back: str,
) -> Screen:
    """Read the answer to an explanation back before it is sent; ask for a missing reason.

    `read_back` stands for the typed value, if that is a result.
    """
    question = "" if ruling.reason else t("Please type the reason. The unit will see it.")
    verdict = name_verdict(item, ruling, outcome, t)
    reason = "" if ruling.reason == verdict else ruling.reason
    # The answer comes first: on a small phone the button covers what stands lower.
    entries = (
        Entry(verdict, read_back, note=reason),
        *list_points(item, t),
        *list_warnings(warn_of_uncounted(view, [item], t)),
    )
    return _compose_answer(view, item, explanation, ruling, entries, question, t)


def _compose_answer(
    view: AppraisalDetails,
    item: AppraisedItem,
    explanation: ItemExchange,
    ruling: Ruling,
    entries: tuple[Entry, ...],
    question: str,
    t: Translator,
) -> Screen:
    layout = replace(
        lay_out_proposal(lay_out_appraised_item(view, item, t), entries, question, t),
        status=Status(t("Not sent yet"), "waiting"),
        details=Details(t("Unit's explanation"), to_plain_text(explanation.said, SAID_AT_MOST)),
    )
    exchange_id = explanation.exchange_id
    send = button(
        t("📨 Send the answer"), "appraisal.reply", exchange_id, ruling.stamp, style="primary"
    )
    back = make_back_row(t, "appraisal.exchange", exchange_id)
    return compose(
        layout,
        (back,) if question else ((send,), back),
        route=pack("appraisal.granting", exchange_id),
        topic=make_sheet_topic(view.sheet.status.sheet_id),
        asks=pack("appraisal.granted", exchange_id),
        kept=store_ruling(ruling),
    )
