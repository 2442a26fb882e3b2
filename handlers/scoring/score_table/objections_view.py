"""The screens and letters about objections and agreed points."""

from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from markupsafe import Markup

from handlers.scoring.buttons import make_secondary_button
from handlers.scoring.layouts import join_with_dots, name_item
from handlers.scoring.rulings.offered_points import (
    list_answer_buttons,
    list_choice_buttons,
    offer_points,
)
from handlers.scoring.rulings.typed_points_view import (
    ask_for_points,
    list_waiting_reason,
    store_ruling,
)
from handlers.scoring.score_table.correcting_view import (
    ChangeEffect,
    list_change_buttons,
    list_moves,
    name_approval,
    name_change,
)
from handlers.scoring.score_table.unit_result_view import list_layers
from handlers.scoring.wording.item_points import format_item_points, sign_figure
from handlers.toolkit.formatting import cite_item, format_with_code, quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Figure, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    LetterParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.sentence_answers.sentences import write_figure
from models.criteria.rules.table import Item
from models.scoring.queries.score_table.ranking import Objection
from models.scoring.queries.score_table.scores import TableRow
from models.scoring.rules.answer_outcomes import Outcome
from models.scoring.rules.appraiser_replies import Choice
from models.scoring.rules.typed_points import Ruling
from models.shared.points import round_points

LISTED = 12
"""Objections on one page of the list."""


def ask_objection(row: TableRow, item: Item, number: int, t: Translator) -> Screen:
    """Ask what should be changed in a unit's item, and why."""
    layout = replace(
        _lay_out_item(t("Object"), row.name, item, t),
        entries=list_layers(row, item, t),
        question=join_lines(
            t("What should be changed, and why?"),
            not isinstance(item.rule, Compared)
            and t("To propose points: %(points)s because …", points=pick_example_points(item, t)),
        ),
        footnote=t("Once you send it, every unit in the cluster can read it."),
        placeholder=t("Objection and reason"),
    )
    return compose(
        layout,
        (make_back_row(t, "ranking.item", row.sheet_id, number),),
        route=pack("objections.object", row.sheet_id, number),
        asks=pack("objections.said", row.sheet_id, number),
    )


def _lay_out_item(title: str, unit: str, item: Item, t: Translator) -> Layout:
    context = join_lines(unit, name_item(item, t, 200))
    return Layout(title, context=context, section=t("Scoring results"))


def _lay_out_dispute(objection: Objection, item: Item, t: Translator) -> Layout:
    title = t("Objection from %(unit)s", unit=objection.by_unit)
    return _lay_out_item(title, _name_other_unit(objection, t), item, t)


def _name_other_unit(objection: Objection, t: Translator) -> Markup:
    """Say whose points are in question, unless they are those of the unit that objects."""
    if objection.is_about_own_points:
        return NO_WORDS
    return t("About the points of %(unit)s", unit=to_plain_text(objection.unit, 100))


def confirm_objection(
    row: TableRow,
    item: Item,
    number: int,
    text: str,
    t: Translator,
    typed: str,
    read_back: str = "",
) -> Screen:
    """Read the objection back before it is sent, with the points that it proposes.

    `read_back` stands for the typed value, if that is a result.
    """
    final = format_item_points(item, row.items[item.code].final, t)
    change = read_back or f"{final} → {sign_figure(item, typed)}"
    proposal = (Entry(t("Proposed change"), change),) if typed else ()
    args = (row.sheet_id, number)
    send = button(t("📨 Send the objection"), "objections.objected", *args, style="primary")
    return compose(
        replace(_lay_out_item(t("Object"), row.name, item, t), body=quote(text), entries=proposal),
        ((send,), make_back_row(t, "ranking.item", *args)),
        route=pack("objections.resaid", *args),
        asks=pack("objections.said", *args),
        kept={"said": text, "typed": typed},
    )


def ask_proposed_points(
    row: TableRow, item: Item, number: int, text: str, choices: Sequence[Choice], t: Translator
) -> Screen:
    """Ask which points an objection proposes, since its difference has several readings."""
    layout = replace(
        _lay_out_item(t("Object"), row.name, item, t),
        body=quote(text),
        entries=list_layers(row, item, t),
        question=ask_for_points(item, t),
    )
    args = (row.sheet_id, number)
    send = button(t("Send it without proposing points"), "objections.objected", *args)
    screen = compose(
        layout,
        ((send,), make_back_row(t, "ranking.item", *args)),
        route=pack("objections.resaid", *args),
        asks=pack("objections.said", *args),
        kept={"said": text, "typed": "", "choices": [[*choice] for choice in choices]},
    )
    return offer_points(screen, list_choice_buttons(choices, t))


def render_objections(
    period_id: int, objections: tuple[Objection, ...], t: Translator, page: int = 0
) -> Screen:
    """Show one page of a period's objections, which are given with the waiting ones first."""
    waiting = sum(objection.waits for objection in objections)
    listed = select_page(objections, page, LISTED, "objections.objections", period_id)
    summary = (
        t(
            "%(waiting)s waiting, %(answered)s answered.",
            waiting=waiting,
            answered=len(objections) - waiting,
        )
        if objections
        else t("No unit has objected.")
    )
    layout = Layout(
        t("Objections"),
        body=summary,
        entries=tuple(
            Entry(
                f"{objection.by_unit} · {cite_item(objection.label, t)}",
                status=_make_status(objection, t),
                note=join_lines(
                    _name_other_unit(objection, t),
                    to_plain_text(objection.said, 80),
                ),
                to=pack("objections.objection", objection.exchange_id),
                short=f"{number}. {objection.by_unit} · {cite_item(objection.label, t)}",
            )
            for number, objection in enumerate(listed.rows, listed.first)
        ),
        section=t("Scoring results"),
    )
    back = make_back_row(t, "ranking.show", period_id, 0)
    return compose(layout, (*listed.turning, back), route=listed.route)


def _make_status(objection: Objection, t: Translator) -> Status:
    if objection.waits:
        return Status(t("waiting"), "waiting")
    if objection.accepted:
        return Status(t("accepted"), "good")
    if objection.voted_points is not None:
        return Status(t("answered by a vote"))
    if objection.new_points is not None:
        return Status(t("answered with another change"))
    return Status(t("points unchanged"))


def _state_new_points(objection: Objection, t: Translator) -> Markup:
    """State the points that the answering change or vote has given the item, if there was one."""
    if objection.new_points is None:
        return NO_WORDS
    if objection.voted_points is None:
        points = format_item_points(objection.item, objection.new_points, t)
        return t("This item was given %(points)s points.", points=points)
    return t(
        "By the units' vote, this item has %(points)s points.",
        points=format_item_points(objection.item, objection.voted_points, t),
    )


def render_objection(
    objection: Objection,
    item: Item,
    points: Markup,
    t: Translator,
    *,
    answers: bool,
    runs: bool,
    change: ChangeEffect | None,
) -> Screen:
    """Show one objection, and ask for the answer if the reader `answers` for that sheet.

    Somebody else must answer an objection to the head's own points, so a reader who `runs` the
    cluster is offered to appoint them. `change` is what its proposed points would do.
    """
    asks = answers and objection.waits
    entries = [Entry(t("Points"), note=points)]
    decisions: tuple[Button, ...] = ()
    if change:
        proposal = name_change(item.label, item, *change.points, t)
        entries += [Entry(t("Proposed change"), proposal), *list_moves(change, t)]
    if change and (answers or runs):
        entries += filter(None, [name_approval(change, t)])
        decisions = list_decisions(objection, change, t, may_decline=answers)
    if not objection.waits:
        answer = join_lines(_state_new_points(objection, t), objection.answer)
        entries.append(Entry(t("Answer to the objection"), note=answer))
    layout = replace(
        _lay_out_dispute(objection, item, t),
        status=_make_status(objection, t),
        due=join_with_dots(objection.by, t.moment(objection.at)),
        body=quote(objection.said),
        entries=tuple(entries),
    )
    if asks:
        question = _explain_answering(item, t)
        layout = replace(layout, question=question, placeholder=t("Correction and reason"))
    elif objection.waits:
        layout = replace(
            layout,
            footnote=t("It is answered by that unit's appraiser, never by the unit itself."),
        )
    back = make_back_row(t, "objections.objections", objection.period_id)
    team = (button(t("👥 Appoint appraisers"), "appraisal.team", objection.period_id),)
    rows = (team, back) if runs and objection.waits and not answers else (back,)
    return compose(
        layout,
        (*((decision,) for decision in decisions), *rows),
        route=pack("objections.objection", objection.exchange_id),
        asks=pack("objections.answer", objection.exchange_id) if asks else "",
    )


def list_decisions(
    objection: Objection, change: ChangeEffect, t: Translator, *, may_decline: bool
) -> tuple[Button, ...]:
    """List the answers to an objection that proposes points: vote, accept, decline."""
    first, *others = list_change_buttons(change, t, objection.exchange_id, is_as_proposed=True)
    if may_decline:
        others.append(button(t("Reject it"), "objections.answered", objection.exchange_id))
    return replace(first, style="primary"), *others


def pick_example_points(item: Item, t: Translator) -> str:
    """Return points for an example: nine tenths of the maximum, or up to 1 if that is 0."""
    return t.points(round_points(item.max * 9 / 10) or min(item.highest, Decimal(1)))


def _explain_answering(item: Item, t: Translator) -> Markup:
    if isinstance(item.rule, Compared):
        return t(
            "To accept, type the correct result and the reason (108.5 because …). To keep the "
            "points, type “keep because …”."
        )
    return t(
        "To accept, type the new points and the reason (%(points)s because …). To keep the points, "
        "type “keep because …”.",
        points=pick_example_points(item, t),
    )


def confirm_answer(
    objection: Objection,
    item: Item,
    ruling: Ruling,
    outcome: Outcome,
    t: Translator,
    change: ChangeEffect | None,
) -> Screen:
    """Read the answer to an objection back before it is sent; ask for a missing reason."""
    verdict = {
        Outcome.KEPT: t("The points stay as they are."),
        Outcome.ACCEPTED: t("Accept the objection"),
        Outcome.CHANGED_OTHERWISE: t("Do not accept the objection, and change to"),
    }[outcome]
    typed = ruling.value
    why = ruling.reason
    effects = filter(None, [*list_moves(change, t), name_approval(change, t)] if change else [])
    layout = replace(
        _lay_out_dispute(objection, item, t),
        entries=(Entry(verdict, typed, note=why), *effects),
        question="" if why else t("Please type the reason. The unit will see it."),
        footnote=_explain_correcting(t) if typed else _explain_answering(item, t),
    )
    send = button(
        t("📨 Send the answer"), "objections.send", objection.exchange_id, style="primary"
    )
    others: list[Button] = []
    if change and change.is_head:
        first, *others = list_change_buttons(change, t, objection.exchange_id, stamp=ruling.stamp)
        if change.running_vote or (change.needs_approval and not change.is_alone):
            send = replace(first, style="primary")
    rows = tuple((way,) for way in (send, *others) if why)
    return _compose_answer(layout, rows, objection, ruling, t)


def _compose_answer(
    layout: Layout, rows: Rows, objection: Objection, ruling: Ruling, t: Translator
) -> Screen:
    return compose(
        replace(layout, body=quote(objection.said), placeholder=t("Correction and reason")),
        (*rows, make_back_row(t, "objections.objection", objection.exchange_id)),
        route=pack("objections.answered", objection.exchange_id),
        asks=pack("objections.answer", objection.exchange_id),
        kept=store_ruling(ruling),
    )


def _explain_correcting(t: Translator) -> Markup:
    return t(
        "To correct it, type other points or another reason. To keep the points, type “keep "
        "because …”."
    )


def ask_answered_points(objection: Objection, item: Item, ruling: Ruling, t: Translator) -> Screen:
    """Ask for the points of an answer that neither names them nor declines the objection."""
    layout = replace(
        _lay_out_dispute(objection, item, t),
        entries=list_waiting_reason(ruling, t),
        question=ask_for_points(item, t),
    )
    screen = _compose_answer(layout, (), objection, ruling, t)
    # A result is free text, which no button can carry.
    proposed = Ruling(objection.typed).points if not isinstance(item.rule, Compared) else None
    requested = "" if proposed is None else write_figure(proposed)
    return offer_points(screen, list_answer_buttons(item, ruling.choices, requested, t))


def render_objection_letter(objection: Objection, t: Translator) -> Screen:
    """Tell whoever appraises the sheet that a unit objects."""
    answer = button(t("💬 Answer"), "objections.objection", objection.exchange_id, style="primary")
    return compose(
        _lay_out_objection(objection, t),
        ((answer,),),
        letter=LetterParts(duty=f"objection:{objection.sheet_id}"),
    )


def _lay_out_objection(objection: Objection, t: Translator) -> Layout:
    title = (
        t("%(by)s objects to its points", by=objection.by_unit)
        if objection.is_about_own_points
        else t(
            "%(by)s objects to the points of %(unit)s", by=objection.by_unit, unit=objection.unit
        )
    )
    return Layout(title, context=_name_code(objection, t), body=quote(objection.said))


def _name_code(objection: Objection, t: Translator) -> Markup:
    return t("On item %(code)s", code=objection.label)


def render_questioned_letter(objection: Objection, t: Translator) -> Screen:
    """Invite the unit whose points are in question to speak before they are decided."""
    hint = t(
        "Nothing has been decided yet. If your unit disagrees, open its result, choose the item "
        "and then “Object”."
    )
    look = button(t("💬 View"), "objections.objection", objection.exchange_id, style="primary")
    own = make_secondary_button(t("Our result"), "ranking.unit", objection.sheet_id, 0)
    return compose(replace(_lay_out_objection(objection, t), footnote=hint), ((look,), (own,)))


def render_points_letter(
    sheet_id: int,
    item: Item,
    number: int,
    points: tuple[Decimal | None, Decimal | None],
    why: str,
    t: Translator,
) -> Screen:
    """Tell a unit how the review has changed its points for an item, and why."""
    before, after = (format_item_points(item, value, t) for value in points)
    earlier = points[0] is not None and t("before: %(points)s", points=before)
    layout = Layout(
        t("Your unit's points were changed in the review"),
        context=format_with_code(item, t),
        figure=Figure(after, join_with_dots(t("points"), earlier)),
        body=quote(why),
        footnote=t("Its rank may have changed too."),
    )
    to_item = button(t("🏆 See the item"), "ranking.item", sheet_id, number, style="primary")
    return compose(layout, ((to_item,),))


def render_answer_letter(objection: Objection, t: Translator) -> Screen:
    """Tell the unit that objected what the answer is."""
    if objection.accepted:
        title = t("Your unit's objection has been accepted")
    elif objection.voted_points is not None:
        title = t("Your unit's objection has been answered by a vote")
    elif objection.new_points is not None:
        title = t("Your unit's objection has been answered with another change")
    else:
        title = t("Your unit's objection has been answered; the points are unchanged")
    layout = Layout(
        title,
        context=join_with_dots(_name_code(objection, t), objection.unit),
        body=join_lines(_state_new_points(objection, t), quote(objection.answer)),
        footnote="" if objection.new_points is None else t("Its rank may have changed too."),
    )
    look = button(t("💬 View"), "objections.objection", objection.exchange_id, style="primary")
    return compose(layout, ((look,),))
