"""The way to an agreed table, and the objections on it."""

from collections.abc import Sequence
from datetime import datetime
from decimal import Decimal

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import paged
from handlers.route import pack
from handlers.scoring.decisions.timer_view import list_units, offer_timer, say_end
from handlers.screen import Button, Rows, Screen, blocks, button, lines
from handlers.words import bold, most, period_of, quote, small, with_code
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Item
from models.people.access import Actor, Right, in_year, may
from models.scoring.queries.period import PeriodState
from models.scoring.queries.ranking import Objection
from models.scoring.queries.scores import ScoreTable, TableRow
from models.scoring.queries.timers import Timer, UnitLimit
from models.scoring.rules.stages import Stage, TableApproval
from models.shared.points import rounded

# -- agreeing -------------------------------------------------------------------------------------
# The way to an agreed table: the next step, its confirmation, reopening, grounds.


def next_steps(state: ScoreTable, me: Actor, t: Translator, *, is_early: bool = False) -> Rows:
    """What the head does next with the table, and what everybody may look at.

    `is_early`: the next step is possible but would cut something short, so it is not the main one.
    """
    period_id = state.period.period_id
    rows: list[tuple[Button, ...]] = []
    cluster_id = state.period.cluster_id
    finishes = may(in_year(me, state.period.year), cluster_id, Right.RUN)
    needs_vote = state.stage.is_fixed and state.approval is TableApproval.OUTDATED
    if needs_vote and may(me, cluster_id, Right.PREPARE):
        rows.append((button(t("🗳 Vote again"), "agreeing.revote", period_id, style="primary"),))
    elif finishes and state.stage is not Stage.PUBLISHED:
        label = {
            Stage.APPRAISAL: t("➡️ Open the table to the units"),
            Stage.REVIEW: t("➡️ Agree and lock"),
            Stage.LOCKED: t("➡️ Publish the result"),
        }[state.stage]
        unfinished = state.stage is Stage.APPRAISAL and _waits(state)
        if unfinished:
            look = button(t("⚖️ Appraisal"), "appraisal.show", period_id, style="primary")
            rows.append((look,))
        style = "" if unfinished or is_early else "primary"
        rows.append((button(label, "agreeing.next", period_id, style=style),))
    if state.stage.is_open:
        rows.append((button(t("💬 Objections"), "objections.objections", period_id),))
    if state.stage.is_fixed and may(me, cluster_id, Right.RUN):
        rows.append((button(t("🔓 Ask to reopen"), "agreeing.reopen", period_id),))
    return tuple(rows)


def _waits(state: ScoreTable) -> bool:
    """A sheet has not been appraised, or its appraisal is not for this reader yet."""
    return any(row.submitted and Layer.STANDING not in row.layers for row in state.rows)


def _back(period_id: int, t: Translator) -> tuple[Button, ...]:
    return (button(t("◀️ Back to the table"), "ranking.show", period_id, 0),)


def closing(period: PeriodState, missing: tuple[str, ...], t: Translator) -> Screen:
    """Before self-scoring is closed."""
    text = blocks(
        lines(bold(t("Close self-scoring")), small(period_of(period, t))),
        t(
            "Sheets can then no longer be withdrawn. What is compared across the whole cluster is "
            "computed, and appraisal begins."
        ),
        missing
        and t("Without a sheet, and therefore without a rank: %(units)s.", units=t.joined(missing)),
    )
    rows = (
        (button(t("✅ Close self-scoring"), "agreeing.closed", period.period_id, style="primary"),),
        (button(t("◀️ Not yet"), "board.show", period.period_id, 0),),
    )
    return Screen(text, rows, route=pack("agreeing.close", period.period_id))


def show_obstacles(
    period: PeriodState, awaited: Sequence[UnitLimit], t: Translator, *, crossing: bool
) -> Screen:
    """What still runs before the table can be opened, and the way to end it."""
    period_id = period.period_id
    text = blocks(
        lines(bold(t("Open the table to the units")), small(period_of(period, t))),
        awaited and list_units(Timer.SHEETS, awaited, t),
        awaited and t("Wait for these sheets, or end their time, to open the table."),
        crossing and t("Cross-scoring is still open. Please close it first."),
    )
    way = (
        offer_timer(period_id, Timer.SHEETS, t, "primary")
        if awaited
        else button(t("🔒 Close cross-scoring"), "cross.closing", period_id, style="primary")
    )
    here = pack("agreeing.next", period_id)
    return Screen(text, ((way,), _back(period_id, t)), here, f"board:{period_id}")


def opening(
    state: ScoreTable,
    unappraised: tuple[str, ...],
    explaining: Sequence[UnitLimit],
    dates: list[datetime],
    t: Translator,
    usual: datetime | None = None,
) -> Screen:
    """Before the table is opened: until when may units object? The `usual` end comes first."""
    period_id = state.period.period_id
    text = blocks(
        lines(bold(t("Open the table to the units")), small(period_of(state.period, t))),
        t(
            "Every unit will see the points of all units, layer by layer, and may object to any "
            "item."
        ),
        unappraised
        and t(
            "Not appraised, so that their own points count: %(units)s.",
            units=t.joined(unappraised),
        ),
        explaining
        and lines(list_units(Timer.EXPLANATIONS, explaining, t), t("Opening the table ends this.")),
        bold(t("Until when may units object? The button opens the table.")),
        t("For another time, type it, for example 07/01 14:30."),
    )
    rows = [
        (
            button(
                t("📂 Open, objections until %(day)s", day=say_end(due_at, t)),
                "agreeing.opened",
                period_id,
                due_at,
                style="primary" if due_at == usual else "",
            ),
        )
        for due_at in sorted(dates, key=lambda due_at: due_at != usual)
    ]
    return Screen(
        text,
        (*rows, _back(period_id, t)),
        route=pack("agreeing.next", period_id),
        asks=pack("agreeing.until", period_id),
        expects="moment",
    )


def agreeing(state: ScoreTable, waiting: int, now: datetime, t: Translator) -> Screen:
    """Before the table is locked; while units may still object, the way to end that."""
    period = state.period
    until = period.review_due_at if period.review_due_at and now <= period.review_due_at else None
    text = blocks(
        lines(bold(t("Agree and lock the table")), small(period_of(period, t))),
        t(
            "After this no number changes any more. Only the head and another office of the "
            "cluster together can reopen it."
        ),
        until
        and lines(
            t("Objections are taken until %(when)s.", when=t.moment(until)),
            t("To agree before then, end the time for objections first."),
        ),
        waiting
        and t.n(
            "⚠️ %(count)s objection has no answer yet.",
            "⚠️ %(count)s objections have no answer yet.",
            waiting,
        ),
    )
    lock = button(
        t("🔒 Agree and lock"),
        "agreeing.agreed",
        period.period_id,
        style="" if waiting else "primary",
    )
    if until:
        lock = offer_timer(period.period_id, Timer.OBJECTIONS, t, lock.style)
    look = button(t("💬 Objections"), "objections.objections", period.period_id, style="primary")
    rows = (*(((look,),) if waiting else ()), (lock,), _back(period.period_id, t))
    return Screen(text, rows, route=pack("agreeing.next", period.period_id))


def publishing(state: ScoreTable, t: Translator) -> Screen:
    """Before the result is published."""
    period = state.period
    text = blocks(
        lines(bold(t("Publish the result")), small(period_of(period, t))),
        t("Every unit will be told that the result is final."),
    )
    rows = (
        (button(t("📣 Publish"), "agreeing.published", period.period_id, style="primary"),),
        _back(period.period_id, t),
    )
    return Screen(text, rows, route=pack("agreeing.next", period.period_id))


# -- reopening ------------------------------------------------------------------------------------


def reopening(period: PeriodState, t: Translator) -> Screen:
    """Asks the head why the table is to be reopened."""
    text = blocks(
        lines(bold(t("Ask to reopen the table")), small(period_of(period, t))),
        t("Another office of the cluster must confirm it, and every unit is told."),
        bold(t("Please type the reason.")),
    )
    return Screen(
        text,
        (_back(period.period_id, t),),
        route=pack("agreeing.reopen", period.period_id),
        asks=pack("agreeing.reason", period.period_id),
    )


def confirm_reopening(period: PeriodState, why: str, t: Translator) -> Screen:
    """The reason read back."""
    text = blocks(
        lines(bold(t("Ask to reopen the table")), small(period_of(period, t))),
        quote(why),
        t("The second confirmation comes from the deputy or the secretary."),
    )
    rows = (
        (button(t("🔓 Ask to reopen"), "agreeing.ask", period.period_id, style="danger"),),
        _back(period.period_id, t),
    )
    return Screen(text, rows, route=pack("agreeing.reasoned", period.period_id), kept={"why": why})


def second(period: PeriodState, why: str, dates: list[datetime], t: Translator) -> Screen:
    """What the second office decides."""
    rows = [
        (
            button(
                t("🔓 Confirm, objections until %(day)s", day=say_end(due_at, t)),
                "agreeing.reopened",
                period.period_id,
                due_at,
            ),
        )
        for due_at in dates
    ]
    text = blocks(
        lines(bold(t("A request to reopen the agreed table")), small(period_of(period, t))),
        t("The head of the cluster asks to reopen the table. Reason:"),
        quote(why),
        t("With the second confirmation the table is under review again, and every unit is told."),
    )
    return Screen(
        text,
        (
            *rows,
            (button(t("✖️ Leave it as agreed"), "agreeing.dropped", period.period_id),),
            _back(period.period_id, t),
        ),
        route=pack("agreeing.second", period.period_id),
    )


# -- grounds --------------------------------------------------------------------------------------


def grounds(state: ScoreTable, row: TableRow, t: Translator) -> Screen:
    """The grounds of the table; those that stand can be lifted, the others recorded."""
    listed = state.table.ineligibility
    text = blocks(
        lines(bold(t("Eligibility")), Markup("{}").format(row.name)),
        t("The points stay as they are; a ground only bars from honours or from a rank."),
        lines(
            *(
                t(
                    "%(mark)s %(code)s: %(words)s",
                    mark="⛔" if each.code in row.grounds else "▫️",
                    code=each.code,
                    words=t.pick(each.vi, each.en),
                )
                for each in listed
            )
        )
        if listed
        else t("The criteria table names no grounds."),
    )
    rows = [
        (
            button(
                t("Lift %(code)s", code=each.code)
                if each.code in row.grounds
                else t("Record %(code)s", code=each.code),
                "agreeing.ground",
                row.sheet_id,
                number,
            ),
        )
        for number, each in enumerate(listed, start=1)
    ]
    back = (button(t("◀️ Back"), "ranking.unit", row.sheet_id, 0),)
    return Screen(text, (*rows, back), route=pack("agreeing.grounds", row.sheet_id))


def ground(row: TableRow, number: int, words: str, *, stands: bool, t: Translator) -> Screen:
    """Asks for the reason of a ground that is recorded or lifted."""
    text = blocks(
        lines(bold(words), Markup("{}").format(row.name)),
        bold(
            t("Please type the reason for lifting this ground.")
            if stands
            else t("Please type the reason (decision, document) for this ground.")
        ),
    )
    back = (button(t("◀️ Back"), "agreeing.grounds", row.sheet_id),)
    return Screen(
        text,
        (back,),
        route=pack("agreeing.ground", row.sheet_id, number),
        asks=pack("agreeing.grounded", row.sheet_id, number),
    )


# -- objections -----------------------------------------------------------------------------------
# Objections: raised, listed, answered; and the letters about them.


LISTED = 12


def objecting(row: TableRow, item: Item, number: int, t: Translator) -> Screen:
    """Asks what is objected to."""
    text = blocks(
        lines(bold(t("💬 Object")), _about(row.name, item, t)),
        bold(t("Please type what should be changed, and on what ground.")),
        small(t("Once sent, every unit of the cluster can read these words.")),
    )
    return Screen(
        text,
        (_to_item(row.sheet_id, number, t),),
        route=pack("objections.object", row.sheet_id, number),
        asks=pack("objections.said", row.sheet_id, number),
    )


def confirm(row: TableRow, item: Item, number: int, said: str, t: Translator) -> Screen:
    """The words read back."""
    send = button(
        t("📨 Send the objection"), "objections.objected", row.sheet_id, number, style="primary"
    )
    return Screen(
        blocks(lines(bold(t("💬 Object")), _about(row.name, item, t)), quote(said)),
        ((send,), _to_item(row.sheet_id, number, t)),
        route=pack("objections.resaid", row.sheet_id, number),
        kept={"said": said},
    )


def _about(unit: str, item: Item, t: Translator) -> Markup:
    return lines(
        Markup("{}").format(unit),
        with_code(item, t),
    )


def _to_item(sheet_id: int, number: int, t: Translator) -> tuple[Button, ...]:
    return (button(t("◀️ Back"), "ranking.item", sheet_id, number),)


def objections(
    period_id: int, found: tuple[Objection, ...], t: Translator, page: int = 0
) -> Screen:
    """Those that wait first, page by page."""
    waiting = sum(each.waits for each in found)
    here = paged(found, page, LISTED, "objections.objections", period_id)
    shown = list(enumerate(here.rows, here.first))
    text = blocks(
        bold(t("💬 Objections")),
        t(
            "%(waiting)s waiting, %(answered)s answered.",
            waiting=waiting,
            answered=len(found) - waiting,
        )
        if found
        else t("No unit has objected."),
        lines(*(_line(n, each, t) for n, each in shown)),
    )
    rows = [
        (
            button(
                f"{'⏳' if each.waits else '✔️'} {n}. {each.by_unit} · {each.code}",
                "objections.objection",
                each.exchange_id,
            ),
        )
        for n, each in shown
    ]
    back = (button(t("◀️ Back to the table"), "ranking.show", period_id, 0),)
    return Screen(
        text,
        (*rows, *here.turning, back),
        route=here.route,
        topic=f"table:{period_id}",
    )


def _line(number: int, each: Objection, t: Translator) -> Markup:
    state = (
        t("waiting")
        if each.waits
        else t("accepted")
        if each.accepted
        else t("answered, points stay")
    )
    return t(
        "%(number)s. %(by)s on %(unit)s, %(code)s: %(state)s",
        number=number,
        by=each.by_unit,
        unit=each.unit,
        code=each.code,
        state=state,
    )


def objection(
    found: Objection, item: Item, points: Markup, t: Translator, *, answers: bool, runs: bool
) -> Screen:
    """One objection; who appraises that sheet is asked for the answer.

    To the head's own points somebody else must answer, whom the head may still have to name.
    """
    computed = isinstance(item.rule, Compared)
    text = blocks(
        lines(bold(t("💬 Objection of %(unit)s", unit=found.by_unit)), _about(found.unit, item, t)),
        points,
        quote(found.said),
        small(Markup("{} · {}").format(found.by, t.moment(found.at))),
        not found.waits
        and lines(t("Accepted:") if found.accepted else t("The points stay:"), quote(found.answer)),
        found.waits and (bold(_asked(item, computed=computed, t=t)) if answers else _others(t)),
    )
    back = (button(t("◀️ Back"), "objections.objections", found.period_id),)
    team = (button(t("👥 Appoint who appraises"), "appraisal.team", found.period_id),)
    return Screen(
        text,
        (team, back) if runs and found.waits and not answers else (back,),
        route=pack("objections.objection", found.exchange_id),
        asks=pack("objections.answer", found.exchange_id) if answers and found.waits else "",
        topic=f"table:{found.period_id}",
    )


def _others(t: Translator) -> Markup:
    return small(t("It is answered by who appraises that unit, never by the unit itself."))


def example(item: Item, t: Translator) -> str:
    """Points that could be typed for an item: nine tenths of its most; of a row beside it, one."""
    return t.points(rounded(item.max * 9 / 10) or min(item.highest, Decimal(1)))


def _asked(item: Item, *, computed: bool, t: Translator) -> Markup:
    if computed:
        return t(
            "To accept, type the recognised result and the reason (108,5 because …). To keep the "
            "points, type only the reason."
        )
    return t(
        "To accept, type the new points and the reason (%(points)s because …). To keep the points, "
        "type only the reason.",
        points=example(item, t),
    )


def confirm_answer(found: Objection, item: Item, typed: str, why: str, t: Translator) -> Screen:
    """The answer read back before it is sent."""
    verdict = (
        t("Accept the objection: <b>%(typed)s</b>", typed=typed)
        if typed
        else t("The points stay as they are.")
    )
    text = blocks(
        lines(bold(t("💬 Objection of %(unit)s", unit=found.by_unit)), _about(found.unit, item, t)),
        quote(found.said),
        verdict,
        quote(why),
    )
    rows = (
        (button(t("📨 Send the answer"), "objections.send", found.exchange_id, style="primary"),),
        (button(t("◀️ Back"), "objections.objection", found.exchange_id),),
    )
    return Screen(
        text,
        rows,
        route=pack("objections.answered", found.exchange_id),
        kept={"typed": typed, "why": why},
    )


def changing(row: TableRow, item: Item, number: int, t: Translator) -> Screen:
    """Asks for the points that the conference has agreed."""
    computed = isinstance(item.rule, Compared)
    asked = (
        t("Please type the recognised result and the reason: 108,5 because …")
        if computed
        else t(
            "Please type the agreed points (0 to %(max)s) and the reason: %(points)s because …",
            max=most(item, t),
            points=example(item, t),
        )
    )
    return Screen(
        blocks(lines(bold(t("✏️ Agreed points")), _about(row.name, item, t)), bold(asked)),
        (_to_item(row.sheet_id, number, t),),
        route=pack("objections.change", row.sheet_id, number),
        asks=pack("objections.changed", row.sheet_id, number),
    )


def confirm_change(
    row: TableRow, item: Item, number: int, typed: str, why: str, t: Translator
) -> Screen:
    """The agreed points read back."""
    save = button(t("✅ Record"), "objections.record", row.sheet_id, number, style="primary")
    text = blocks(
        lines(bold(t("✏️ Agreed points")), _about(row.name, item, t)),
        bold(typed),
        quote(why),
    )
    return Screen(
        text,
        ((save,), _to_item(row.sheet_id, number, t)),
        route=pack("objections.rechanged", row.sheet_id, number),
        kept={"typed": typed, "why": why},
    )


def objected_letter(found: Objection, t: Translator) -> Screen:
    """To the head: somebody objects."""
    text = blocks(
        t(
            "%(by)s objects to the points of %(unit)s, item %(code)s:",
            by=found.by_unit,
            unit=found.unit,
            code=found.code,
        ),
        quote(found.said),
    )
    look = button(t("💬 Answer"), "objections.objection", found.exchange_id, style="primary")
    return Screen(text, ((look,),))


def questioned_letter(found: Objection, t: Translator) -> Screen:
    """To the unit whose points are in question: it is heard before they are decided."""
    text = blocks(
        t(
            "%(by)s objects to the points of <b>%(unit)s</b>, item %(code)s:",
            by=found.by_unit,
            unit=found.unit,
            code=found.code,
        ),
        quote(found.said),
        t(
            "The head of the cluster has not decided yet. The unit is asked to say its own view "
            "now, if it has one: open the objection, then the item, and press “Object”."
        ),
    )
    look = button(t("💬 Look"), "objections.objection", found.exchange_id, style="primary")
    return Screen(text, ((look,),))


def agreed_letter(
    sheet_id: int,
    item: Item,
    number: int,
    points: tuple[Decimal | None, Decimal | None],
    why: str,
    t: Translator,
) -> Screen:
    """To the unit whose points the review has changed: from what to what, and why."""
    before, after = ("–" if each is None else t.points(each) for each in points)
    text = blocks(
        t(
            "The points of the unit for item %(code)s have changed in the review: "
            "<b>%(before)s → %(after)s</b>.",
            code=item.code,
            before=before,
            after=after,
        ),
        Markup("{}").format(t.pick(item.name_vi, item.name_en)),
        quote(why),
        t("Its place in the cluster may have changed, too."),
    )
    look = button(t("🏆 See the item"), "ranking.item", sheet_id, number, style="primary")
    return Screen(text, ((look,),))


def answered_letter(found: Objection, t: Translator) -> Screen:
    """To the unit that objected: the answer."""
    about = {"code": found.code, "unit": found.unit}
    said = (
        t("The unit's objection to item %(code)s of %(unit)s has been accepted:", **about)
        if found.accepted
        else t(
            "The unit's objection to item %(code)s of %(unit)s has been answered; the points stay:",
            **about,
        )
    )
    text = blocks(said, quote(found.answer))
    look = button(t("💬 Look"), "objections.objection", found.exchange_id, style="primary")
    return Screen(text, ((look,),))
