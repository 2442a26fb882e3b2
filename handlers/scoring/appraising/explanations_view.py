"""An appraisal as the appraised unit sees it, and the letters between unit and appraiser."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.scoring.appraising.appraisal_view import (
    LISTED,
    format_declared_points,
    format_points,
    format_recognised_points,
    list_appraised_item,
    make_item_route_args,
)
from handlers.scoring.appraising.uncounted_words import warn_of_uncounted
from handlers.scoring.buttons import make_secondary_button, offer_evidence
from handlers.scoring.layouts import (
    join_with_dots,
    lay_out_news,
    lay_out_period,
    lay_out_sheet_news,
    name_author,
)
from handlers.scoring.wording.proxy_words import format_who_entered_sheet
from handlers.toolkit.formatting import (
    bold,
    cite_item,
    describe_highest_points,
    format_with_code,
    quote,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Figure, Layout, Status
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    LetterParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from models.scoring.queries.appraisal import (
    AppraisalDetails,
    AppraisalMark,
    AppraisedItem,
    ItemExchange,
)
from models.scoring.queries.period import PeriodState
from models.scoring.rules.stages import Stage
from models.scoring.tables import ExchangeKind
from models.shared.topic_names import make_sheet_topic

# -- questions and explanations, as both sides read them ------------------------------------------


PER_PAGE = 6
REASON_SHOWN = 300
"""Characters of a reason in the list of changed items."""
SHOWN = 2
"""Only this many of the newest exchanges are shown: a message holds 4096 characters."""
SAID_AT_MOST = 600
"""Characters of one text on an item's screen; the letter about it has all."""


def format_questions_and_replies(item: AppraisedItem, t: Translator) -> list[Markup]:
    """Format the latest questions and explanations about an item, the newest last."""
    older = len(item.exchanges) - SHOWN
    texts = [
        format_exchange(exchange, t, SAID_AT_MOST, item) for exchange in item.exchanges[-SHOWN:]
    ]
    if older > 0:
        texts.insert(0, t.n("%(count)s earlier", "%(count)s earlier", older))
    return texts


def format_exchange(
    exchange: ItemExchange, t: Translator, limit: int = 1000, item: AppraisedItem | None = None
) -> Markup:
    """Format a question or an explanation with its answer, each cut to `limit` characters.

    While the `item` is still cut, an acceptance is called partial.
    """
    is_question = exchange.kind is ExchangeKind.QUESTION
    title = t("Appraiser's question") if is_question else t("Unit's explanation")
    return join_lines(
        join_with_dots(bold(title), name_author(exchange.by, exchange.at, t)),
        quote(to_plain_text(exchange.said, limit)),
        *_format_answer(exchange, t, limit, is_partial=item is not None and item.is_cut),
    )


def _format_answer(
    exchange: ItemExchange, t: Translator, limit: int, *, is_partial: bool
) -> list[Markup]:
    if exchange.answered_at is None:
        return [t("⏳ Not answered yet.")]
    title = {
        None: t("Unit's answer"),
        True: t("Accept the explanation in part") if is_partial else t("Explanation accepted"),
        False: t("Kept as appraised"),
    }[exchange.accepted]
    if exchange.changed_to:
        title = t("Appraisal changed to %(value)s", value=exchange.changed_to)
    author = name_author(exchange.answered_by, exchange.answered_at, t)
    reason = [quote(to_plain_text(exchange.answer, limit))] if exchange.answer else []
    return [join_with_dots(bold(title), author), *reason]


# -- the unit's screens ---------------------------------------------------------------------------


def is_explanation_period_open(view: AppraisalDetails, now: datetime) -> bool:
    """Return whether the unit has its result and still has time to explain."""
    until = view.explain_until
    in_stage = view.sheet.status.period.stage is Stage.APPRAISAL
    return in_stage and view.told_at is not None and until is not None and now <= until


def is_item_open_for_explanation(
    view: AppraisalDetails, item: AppraisedItem, now: datetime
) -> bool:
    """Return whether there is time to explain this item, and it is changed and unexplained."""
    return is_explanation_period_open(view, now) and item.is_unexplained


def render_result(view: AppraisalDetails, now: datetime, t: Translator, page: int = 0) -> Screen:
    """List the items that were changed or asked about, with the reasons for the changes."""
    sheet_id = view.sheet.status.sheet_id
    listed = select_page(_list_notable_items(view), page, PER_PAGE, "explaining.show", sheet_id)
    entries = tuple(_link_item(view, item, now, t) for item in listed.rows)
    rows = (
        *_offer_first_question(view, t),
        *listed.turning,
        *_offer_agreement(view, t),
        *_lead_to_score_table(view, t, "ranking.unit", sheet_id, 0),
        (make_secondary_button(t("📋 Sheet"), "sheet.show", sheet_id),),
        make_home_row(t),
    )
    layout = replace(_lay_out_result(view, now, t), entries=entries)
    return compose(layout, rows, route=listed.route, topic=make_sheet_topic(sheet_id))


def _link_item(view: AppraisalDetails, item: AppraisedItem, now: datetime, t: Translator) -> Entry:
    entry = replace(
        list_appraised_item(item, t, REASON_SHOWN),
        status=_make_item_status(item, t),
        to=pack("explaining.item", *make_item_route_args(view, item)),
    )
    if not is_item_open_for_explanation(view, item, now):
        return entry
    return replace(
        entry, action=t("Explain"), short=t("Explain %(code)s", code=cite_item(item.label, t))
    )


def _lay_out_result(view: AppraisalDetails, now: datetime, t: Translator) -> Layout:
    layout = lay_out_sheet_news(t("Appraisal result"), view.sheet.status, t)
    if view.told_at is None or view.explain_until is None:
        return replace(layout, body=t("The appraisal result has not been sent yet."))
    if not view.differing:
        return replace(layout, body=t("✅ All the unit's self-scores were accepted."))
    count = len(view.differing)
    until = t.moment(view.explain_until)
    is_open = is_explanation_period_open(view, now)
    if not view.has_unexplained_item:
        body = t("Your unit has explained every changed item.")
    elif is_open and (view.accepted or _has_explained(view)):
        body = t("Explanations are accepted until <b>%(when)s</b>.", when=until)
    elif is_open:
        body = t(
            "Would your unit like to give an explanation? You can explain each item once, until "
            "%(when)s.",
            when=until,
        )
    elif now > view.explain_until:
        body = t("Explanations closed at %(when)s.", when=until)
    else:  # the head has opened the table before that time
        body = t("Explanations are closed.")
    return replace(
        layout,
        status=Status(t("The unit has agreed"), "good") if view.accepted else None,
        figure=Figure(
            str(count),
            t.n("item differs from the self-score", "items differ from the self-score", count),
        ),
        body=join_lines(warn_of_uncounted(view, view.differing, t), body),
    )


def _has_explained(view: AppraisalDetails) -> bool:
    return any(item.list_exchanges(ExchangeKind.EXPLANATION) for item in view.items.values())


def _make_item_status(item: AppraisedItem, t: Translator) -> Status | None:
    if any(question.waits for question in item.list_exchanges(ExchangeKind.QUESTION)):
        return Status(t("has a question"), "waiting")
    explained = item.list_exchanges(ExchangeKind.EXPLANATION)
    if not explained:
        return None
    if explained[-1].waits:
        return Status(t("waiting"), "waiting")
    return Status(t("explanation answered"))


def _list_notable_items(view: AppraisalDetails) -> list[AppraisedItem]:
    """Return the items that were changed, asked about or explained."""
    return [
        item for item in view.items.values() if item.mark is AppraisalMark.CHANGED or item.exchanges
    ]


def _offer_first_question(view: AppraisalDetails, t: Translator) -> Rows:
    if not (questions := view.list_waiting(ExchangeKind.QUESTION)):
        return ()
    item = cite_item(view.sheet.loaded.table.get_label(questions[0].code), t)
    label = t("❓ Answer the question on %(code)s", code=item)
    return ((button(label, "explaining.question", questions[0].exchange_id, style="primary"),),)


def _offer_agreement(view: AppraisalDetails, t: Translator) -> Rows:
    in_stage = view.sheet.status.period.stage is Stage.APPRAISAL
    explained = _has_explained(view)
    if not in_stage or not view.is_sent or view.accepted or explained or not view.differing:
        return ()
    label = t("✅ No explanation, we agree")
    return ((button(label, "explaining.accept", view.sheet.status.sheet_id),),)


def _lead_to_score_table(view: AppraisalDetails, t: Translator, route: str, *args: int) -> Rows:
    """Lead to where the unit can object, once objections have replaced explanations."""
    if view.sheet.status.period.stage is not Stage.REVIEW:
        return ()
    return ((button(t("See the points, or object"), route, *args, style="primary"),),)


def render_item(
    view: AppraisalDetails, appraised: AppraisedItem, now: datetime, t: Translator
) -> Screen:
    """Show an item's appraisal; a typed text or a file begins the unit's explanation."""
    args = make_item_route_args(view, appraised)
    is_explainable = is_item_open_for_explanation(view, appraised, now)
    layout = replace(
        lay_out_appraised_item(view, appraised, t),
        body=join_paragraphs(*format_questions_and_replies(appraised, t)),
        entries=(*list_points(appraised, t), _count_evidence(appraised, t)),
    )
    if is_explainable:
        layout = replace(
            layout,
            question=t("Please type your explanation (up to 1000 characters)."),
            footnote=t("Before you send it, you can add files and photos here as evidence."),
            placeholder=t("Explain"),
        )
    elif appraised.waits:
        hint = t("You can add files and photos here until you get a reply.")
        layout = replace(layout, footnote=hint)
    elif (
        appraised.mark is AppraisalMark.CHANGED and view.explain_until and now > view.explain_until
    ):
        ended = t("Explanations closed at %(when)s.", when=t.moment(view.explain_until))
        layout = replace(layout, footnote=ended)
    answers = [
        (button(t("❓ Answer the question"), "explaining.question", question.exchange_id),)
        for question in appraised.list_exchanges(ExchangeKind.QUESTION)
        if question.waits
    ]
    return compose(
        layout,
        (
            *_lead_to_score_table(view, t, "ranking.item", *args),
            *answers,
            *offer_evidence(args[0], appraised.state, t),
            make_back_row(t, "explaining.show", view.sheet.status.sheet_id),
        ),
        route=pack("explaining.item", *args),
        topic=make_sheet_topic(args[0]),
        asks=pack("explaining.typed", *args) if is_explainable else "",
        takes=pack("explaining.take", *args) if is_explainable or appraised.waits else "",
    )


def lay_out_appraised_item(
    view: AppraisalDetails, appraised: AppraisedItem, t: Translator
) -> Layout:
    """Return an item's heading, for its unit and for its appraiser."""
    item = appraised.state.item
    status = view.sheet.status
    highest = describe_highest_points(item, t)
    context = join_with_dots(status.unit_name, highest, format_who_entered_sheet(status.proxy, t))
    return Layout(format_with_code(item, t), context=context, section=t("Appraising"))


def list_points(item: AppraisedItem, t: Translator) -> tuple[Entry, ...]:
    """Return rows for the declared points and, once the reader may see them, the recognised."""
    declared = Entry(t("Scored by the unit"), format_declared_points(item, t))
    if item.judgement is None:
        return (declared,)
    reason = to_plain_text(item.judgement.reason, SAID_AT_MOST)
    return declared, Entry(t("Appraisal"), format_recognised_points(item, t), note=reason)


def _count_evidence(item: AppraisedItem, t: Translator) -> Entry:
    return Entry(t("Evidence"), str(item.state.proof.pieces))


def confirm_explanation(
    view: AppraisalDetails, appraised: AppraisedItem, text: str, t: Translator
) -> Screen:
    """Read the explanation back before it is sent."""
    args = make_item_route_args(view, appraised)
    layout = replace(
        lay_out_appraised_item(view, appraised, t),
        body=join_lines(bold(t("Unit's explanation")), quote(text)),
        entries=(*list_points(appraised, t), _count_evidence(appraised, t)),
        footnote=t(
            "Each item can be explained only once. You can still add files here before sending."
        ),
    )
    rows = (
        (button(t("📨 Send the explanation"), "explaining.send", *args, style="primary"),),
        (make_secondary_button(t("✏️ Type it again"), "explaining.item", *args),),
        make_back_row(t, "explaining.show", view.sheet.status.sheet_id),
    )
    return compose(
        layout,
        rows,
        route=pack("explaining.sure", *args),
        topic=make_sheet_topic(args[0]),
        asks=pack("explaining.typed", *args),
        takes=pack("explaining.take", *args),
        kept={"said": text},
    )


def render_question(
    view: AppraisalDetails, appraised: AppraisedItem, exchange: ItemExchange, t: Translator
) -> Screen:
    """Show the appraiser's question, and ask for the answer while it waits."""
    layout = replace(
        lay_out_appraised_item(view, appraised, t),
        body=format_exchange(exchange, t),
        entries=(_count_evidence(appraised, t),),
    )
    if exchange.waits:
        layout = replace(
            layout,
            question=t("Please type your answer (up to 1000 characters)."),
            footnote=t("You can also send supporting files and photos here."),
            placeholder=t("Your answer"),
        )
    return compose(
        layout,
        (make_back_row(t, "explaining.show", view.sheet.status.sheet_id),),
        route=pack("explaining.question", exchange.exchange_id),
        topic=make_sheet_topic(view.sheet.status.sheet_id),
        asks=pack("explaining.replied", exchange.exchange_id) if exchange.waits else "",
        takes=pack("explaining.enclose", exchange.exchange_id) if exchange.waits else "",
    )


# -- letters --------------------------------------------------------------------------------------


def render_appointed_letter(period: PeriodState, t: Translator) -> Screen:
    """Tell a unit that the head has appointed it to appraise."""
    layout = lay_out_news(t("The head has appointed your unit as an appraiser"), period, t)
    start = button(t("⚖️ Appraisal"), "appraisal.show", period.period_id, style="primary")
    return compose(layout, ((start,),), letter=LetterParts(duty=f"appraisal:{period.period_id}"))


def render_result_letter(view: AppraisalDetails, now: datetime, t: Translator) -> Screen:
    """Tell a unit what its appraisal has changed, and until when it may explain."""
    changed = view.differing
    title = (
        t("Your self-assessment has been appraised, with changes")
        if changed
        else t("Your self-assessment has been appraised")
    )
    footnote = t("… and %(more)s more", more=len(changed) - LISTED) if len(changed) > LISTED else ""
    layout = replace(
        _lay_out_result(view, now, t),
        title=title,
        entries=tuple(list_appraised_item(item, t) for item in changed[:LISTED]),
        footnote=footnote,
    )
    look = button(
        t("⚖️ See the result"), "explaining.show", view.sheet.status.sheet_id, style="primary"
    )
    return compose(layout, ((look,),))


def render_question_letter(
    view: AppraisalDetails, appraised: AppraisedItem, exchange: ItemExchange, t: Translator
) -> Screen:
    """Bring the appraiser's question to the unit."""
    answer = button(
        t("❓ Answer the question"), "explaining.question", exchange.exchange_id, style="primary"
    )
    title = t("The appraiser has a question for your unit")
    layout = _lay_out_exchange(title, view, appraised, exchange, t)
    return compose(
        layout, ((answer,),), letter=LetterParts(duty=f"question:{view.sheet.status.sheet_id}")
    )


def render_reply_letter(
    view: AppraisalDetails, appraised: AppraisedItem, exchange: ItemExchange, t: Translator
) -> Screen:
    """Bring the unit's answer to the appraiser who asked."""
    look = button(
        t("⚖️ Go to the item"),
        "appraisal.item",
        *make_item_route_args(view, appraised),
        style="primary",
    )
    title = t("A unit has answered your question about its sheet")
    layout = _lay_out_exchange(title, view, appraised, exchange, t)
    return compose(layout, ((look,),))


def render_explained_letter(
    view: AppraisalDetails, waiting: Sequence[ItemExchange], t: Translator
) -> Screen:
    """Tell the appraiser how many of a unit's explanations wait; a single one is quoted."""
    status = view.sheet.status
    title = t.n(
        "%(unit)s has explained %(count)s item",
        "%(unit)s has explained %(count)s items",
        len(waiting),
        unit=status.unit_name,
    )
    layout = lay_out_period(title, status.period, t)
    answer = button(t("💬 Answer"), "appraisal.answers", status.period.period_id, style="primary")
    if len(waiting) == 1:
        (only,) = waiting
        item = view.items[only.code]
        points = join_with_dots(format_with_code(item.state.item, t), format_points(item, t))
        layout = replace(
            layout,
            body=join_lines(points, quote(to_plain_text(only.said, 1000))),
            question=t("Type new points and a reason, or keep the appraised points."),
        )
        answer = replace(answer, to=pack("appraisal.exchange", only.exchange_id))
    return compose(layout, ((answer,),), letter=LetterParts(duty=f"explanation:{status.sheet_id}"))


def render_answer_letter(
    view: AppraisalDetails, appraised: AppraisedItem, exchange: ItemExchange, t: Translator
) -> Screen:
    """Tell the unit how its explanation was answered, and the points that count now."""
    points = Entry(t("Current points"), format_recognised_points(appraised, t).striptags())
    look = button(t("⚖️ See the item"), "explaining.item", *make_item_route_args(view, appraised))
    title = t("Your unit's explanation has been answered")
    layout = _lay_out_exchange(title, view, appraised, exchange, t)
    return compose(replace(layout, entries=(points,)), ((look,),))


def _lay_out_exchange(
    title: str, view: AppraisalDetails, item: AppraisedItem, exchange: ItemExchange, t: Translator
) -> Layout:
    body = format_exchange(exchange, t, item=item)
    layout = lay_out_sheet_news(title, view.sheet.status, t, body=body)
    return replace(layout, context=join_lines(format_with_code(item.state.item, t), layout.context))
