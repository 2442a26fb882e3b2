"""The score table in the chat: all units, one unit layer by layer, one item, what if."""

from collections.abc import Mapping
from decimal import Decimal

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Details, Entry, Layout, Status
from handlers.paging import Page, paged
from handlers.route import pack
from handlers.scoring.approval_words import describe_approval
from handlers.scoring.buttons import as_role, back_row, lead_with_primary, link
from handlers.scoring.papers.standing_words import has_unchecked_floor
from handlers.scoring.sheets.proxy_words import (
    describe_proxy,
    name_proxy,
)
from handlers.screen import (
    Row,
    Rows,
    Screen,
    Table,
    blocks,
    button,
    compose,
    lines,
    split_into_rows,
    to_plain_text,
)
from handlers.words import (
    bold,
    held_words,
    most,
    period_of,
    small,
    standard,
    with_code,
)
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Item
from models.scoring.queries.scores import ScoreTable, TableItem, TableRow
from models.scoring.rules.stages import Stage

PER_PAGE = 10


def topic(period_id: int) -> str:
    """What the cards about a period's score table are about."""
    return f"table:{period_id}"


def layer_name(layer: Layer, t: Translator) -> Markup:
    """Whose points."""
    return {
        Layer.SELF: t("self-scored"),
        Layer.CROSS: t("cross-scored"),
        Layer.STANDING: t("appraised"),
        Layer.AGREED: t("agreed"),
    }[layer]


def table(state: ScoreTable, page: int, ways: Rows, t: Translator) -> Screen:
    """Everybody, best first, ten at a time; `ways` are the buttons of who may move it on."""
    period_id = state.period.period_id
    here = paged(state.rows, page, PER_PAGE, "ranking.show", period_id)
    is_provisional = state.ranked and not state.stage.is_fixed
    caveat = " · " + t("Provisional: ranks may still change.") if is_provisional else ""
    details = lines(*(_explain_row(row, state, t) for row in here.rows))
    version = t(", version %(number)s", number=state.version) if state.version else ""
    layout = Layout(
        t("Score table · %(period)s", period=period_of(state.period, t)),
        context=state.period.cluster_name + caveat,
        status=Status(state.stage.said(t) + version, "good" if state.stage.is_fixed else "waiting"),
        due=_until(state, t),
        body=_qualify_table(state, t),
        footnote=legend(state, t),
        entries=tuple(_list_unit(row, state, t) for row in here.rows),
        details=Details(t("Details"), details) if details else None,
        section=t("Results of scoring"),
    )
    files = (
        link(t("🖼 Picture"), "ranking.picture", period_id),
        link("📄 PDF", "ranking.pdf", period_id),
        link("📊 Excel", "ranking.excel", period_id),
    )
    return compose(
        layout,
        (
            *lead_with_primary(ways),
            *_open_units(here, state),
            *here.turning,
            files,
            back_row(t("🏠 Home"), "home.show"),
        ),
        route=here.route,
        topic=topic(period_id),
    )


def as_table(state: ScoreTable, t: Translator) -> Table:
    """All units at once, with every layer that the reader may see."""
    layers = [layer_name(layer, t).capitalize() for layer in state.layers]
    names = (t("Unit"), t("Rank"), t("Points"), *layers, t("Grade"), t("Proposal"), t("Note"))
    return Table(
        tuple(map(to_plain_text, names)),
        tuple(
            Row(
                _cells(row, state, t),
                pack("ranking.unit", row.sheet_id, 0) if _opens(row, state) else "",
            )
            for row in state.rows
        ),
    )


def _cells(row: TableRow, state: ScoreTable, t: Translator) -> tuple[str, ...]:
    if not row.submitted:
        return (row.listed_name, *[""] * (len(state.layers) + 4), to_plain_text(t("no sheet")))
    held_back = row.held_back and state.ranked and held_words(row.held_back, t)
    notes = (
        row.tied and t("tied"),
        held_back,
        name_proxy(row.proxy, t),
        _qualify_grade(row, state, t),
        *(f"⛔ {each}" for each in row.grounds),
    )
    return (
        row.listed_name,
        str(row.rank or "") if state.ranked else "",
        t.points(row.final) if row.final is not None else to_plain_text(_explain_no_final(row, t)),
        *(t.points(row.layers[layer]) if layer in row.layers else "–" for layer in state.layers),
        row.grade if state.ranked else "",
        _shorten_proposal(row, state, t) if row.honour else "",
        "; ".join(to_plain_text(each, 200) for each in notes if each),
    )


def _qualify_table(state: ScoreTable, t: Translator) -> Markup:
    """Say how far the table is agreed, and what could still change it."""
    provisional = not state.stage.is_fixed
    approval = describe_approval(state.approval, state.version, t)
    return lines(
        approval and bold(approval),
        provisional and not state.ranked and t("Ranks are shown when all points may be seen."),
        state.sensitive
        and t(
            "⚠️ The result is sensitive to the way of adding up cross-scores: another fair way "
            "would propose other units. Please look at the cross-scores before agreeing."
        ),
        state.undecided
        and t(
            "Equal units stand for %(honours)s: to be decided by a ballot.",
            honours=t.joined(_honour(state, code, t) for code in state.undecided),
        ),
    )


def _until(state: ScoreTable, t: Translator) -> Markup:
    """Until when units may object, while the table is under review."""
    until = state.period.review_due_at if state.stage is Stage.REVIEW else None
    return (
        t("Objections are received until %(when)s.", when=t.moment(until)) if until else Markup("")
    )


def _list_unit(row: TableRow, state: ScoreTable, t: Translator) -> Entry:
    # Without ranks the rows have no numbers, which would be read as ranks.
    label = f"{row.rank or '–'}. {row.listed_name}" if state.ranked else row.listed_name
    if not row.submitted:
        return Entry(label, note=t("no sheet"))
    remarks = (
        _explain_no_final(row, t) if row.final is None else "",
        t("tied") if row.tied else "",
        row.grade if state.ranked else "",
    )
    return Entry(
        label,
        value="" if row.final is None else t.points(row.final),
        note=lines(
            Markup(" · ").join(each for each in remarks if each),
            row.honour and _proposal(row, state, t),
            row.grounds and t("⛔ %(grounds)s", grounds=", ".join(row.grounds)),
            name_proxy(row.proxy, t),
        ),
        to=pack("ranking.unit", row.sheet_id, 0) if _opens(row, state) else "",
    )


def _explain_row(row: TableRow, state: ScoreTable, t: Translator) -> Markup:
    """Give a unit's layers where they differ, and the reason for a lower grade."""
    reasons = lines(
        len(set(row.layers.values())) > 1 and layers_line(row.layers, state.layers, t),
        row.held_back and state.ranked and f"{row.grade} " + held_words(row.held_back, t),
        _qualify_grade(row, state, t),
    )
    return bold(row.short_name) + ": " + reasons if reasons and row.submitted else Markup()


def _explain_no_final(row: TableRow, t: Translator) -> Markup:
    return t("submitted, result not shown yet") if row.withheld else t("not yet complete")


def _qualify_grade(row: TableRow, state: ScoreTable, t: Translator) -> Markup:
    if not (state.ranked and has_unchecked_floor(row)):
        return Markup()
    return t("Graded by the entered totals; the minimum of parts or items is unchecked.")


def _describe_standing(row: TableRow, state: ScoreTable, t: Translator) -> Markup:
    if row.final is None:
        return Markup()
    if not state.ranked:
        return t("%(points)s points", points=t.points(row.final))
    facts = {"rank": row.rank or "–", "final": t.points(row.final), "grade": row.grade}
    return t("Rank %(rank)s · %(final)s points · %(grade)s", **facts).rstrip(" ·")


def _proposal(row: TableRow, state: ScoreTable, t: Translator) -> Markup:
    decided = ""
    if row.decided_by:
        decided = t(" (decided by %(step)s)", step=step_name(row.decided_by, t))
    honours = "; ".join(_honour(state, code, t) for code in row.honours)
    return t("→ %(honour)s%(decided)s", honour=honours, decided=decided)


def _shorten_proposal(row: TableRow, state: ScoreTable, t: Translator) -> str:
    """Name the honours without the words that their column's heading already says."""
    return (
        to_plain_text(_proposal(row, state, t), 200).removeprefix("→ ").replace("Đề nghị tặng ", "")
    )


def _honour(state: ScoreTable, code: str, t: Translator) -> str:
    found = next(each for each in state.table.honours if each.code == code)
    return t.pick(found.vi, found.en)


def step_name(step: str, t: Translator) -> Markup:
    """What told equals apart."""
    by, _, what = step.partition(":")
    if by == "section":
        return t("the points of part %(code)s", code=what)
    if by == "deductions":
        return t("fewer deductions")
    if by == "bonus":
        return t("the bonus points")
    return t("the mean of the points %(layer)s", layer=layer_name(Layer(what), t))


def layers_line(
    points: Mapping[Layer, Decimal], layers: tuple[Layer, ...], t: Translator
) -> Markup:
    """Each layer's points, in order; a layer that has none is a dash."""
    return Markup(" · ").join(
        Markup("{} {}").format(
            layer_name(layer, t), t.points(points[layer]) if layer in points else "–"
        )
        for layer in layers
    )


def legend(state: ScoreTable, t: Translator) -> Markup:
    """What the grades' codes mean, as far as they occur."""
    used = {row.grade for row in state.rows}
    bands = [each for each in state.table.grades if each.code in used]
    grounds = {code for row in state.rows for code in row.grounds}
    return lines(
        *(f"{each.code}: {t.pick(each.vi, each.en)}" for each in bands),
        *(
            f"{each.code}: {t.pick(each.vi, each.en)}"
            for each in state.table.ineligibility
            if each.code in grounds
        ),
    )


def _open_units(here: Page[TableRow], state: ScoreTable) -> Rows:
    buttons = [
        button(f"{row.rank or n}. {row.short_name}", "ranking.unit", row.sheet_id, 0)
        for n, row in enumerate(here.rows, here.first)
        if _opens(row, state)
    ]
    return split_into_rows(buttons, 2)


def _opens(row: TableRow, state: ScoreTable) -> bool:
    """Whether there is more of a unit than its line."""
    return bool(row.submitted and state.layers and any(item.layers for item in row.items.values()))


# -- ranked unit ----------------------------------------------------------------------------------
# One unit of the score table layer by layer, one of its items, and what if.


ITEMS_PER_PAGE = 12
NAMED = 120
"""Characters of an item's name in a list; the item itself shows all of it."""


def unit(state: ScoreTable, row: TableRow, page: int, ways: Rows, t: Translator) -> Screen:
    """One unit: its parts, and its items with all layers side by side, differing ones marked."""
    items = list(row.items.items())
    here = paged(items, page, ITEMS_PER_PAGE, "ranking.unit", row.sheet_id)
    order = " → ".join(str(layer_name(each, t)) for each in state.layers)
    layout = Layout(
        row.name,
        context=period_of(state.period, t),
        body=lines(
            _describe_standing(row, state, t),
            row.held_back and held_words(row.held_back, t),
            row.proxy
            and describe_proxy(row.proxy, t, totals_only=bool(row.collapsed), table=row.collapsed),
            t("Points: %(order)s. ≠ marks a difference.", order=order),
        ),
        entries=tuple(
            _list_item(
                state.table_for(row).item(code),
                item,
                state,
                pack("ranking.item", row.sheet_id, n),
                t,
            )
            for n, (code, item) in enumerate(here.rows, here.first)
        ),
        details=Details(
            t("By part"), lines(layers_line(row.layers, state.layers, t), _parts(row, t))
        ),
        section=t("Results of scoring"),
    )
    buttons = [
        button(f"{'≠ ' if item.differs else ''}{code}", "ranking.item", row.sheet_id, n)
        for n, (code, item) in enumerate(here.rows, here.first)
    ]
    return compose(
        layout,
        (
            *split_into_rows(buttons, 3),
            *here.turning,
            *as_role("link", ways),
            back_row(t("◀️ Back to the table"), "ranking.show", state.period.period_id, 0),
        ),
        route=here.route,
        topic=topic(state.period.period_id),
    )


def _parts(row: TableRow, t: Translator) -> Markup:
    told = [f"{code} {t.points(points)}" for code, points in row.by_part.items()]
    if row.late_points:
        told.append(str(t("late −%(points)s", points=t.points(row.late_points))))
    return Markup("{}").format(" · ".join(told))


def _list_item(found: Item, item: TableItem, state: ScoreTable, to: str, t: Translator) -> Entry:
    code = to_plain_text(f"{found.code} {t.pick(found.name_vi, found.name_en)}", NAMED)
    if item.not_assigned:
        return Entry(code, note=t("not assigned"), to=to)
    points = " → ".join(
        t.points(item.layers[layer]) if layer in item.layers else "–" for layer in state.layers
    )
    return Entry(code, f"{points} ≠" if item.differs else points, to=to)


def item(
    state: ScoreTable,
    row: TableRow,
    found: Item,
    number: int,
    declared: Markup,
    objections: int,
    ways: Rows,
    t: Translator,
) -> Screen:
    """One item of one unit: what was declared, every layer, why it was changed, what counts.

    `objections` of units wait for their answer.
    """
    here = row.items[found.code]
    final = here.final
    text = blocks(
        lines(
            bold(f"{found.code}. {t.pick(found.name_vi, found.name_en)}"),
            small(row.name),
            row.proxy and small(name_proxy(row.proxy, t)),
        ),
        declared and t("Declared: %(answer)s", answer=declared),
        lines(
            *(
                t("%(layer)s: %(points)s", layer=layer_name(each, t), points=_of(here, each, t))
                for each in state.layers
            ),
            final is not None
            and t(
                "<b>Counts: %(points)s/%(max)s points</b>",
                points=t.points(final),
                max=standard(found, t),
            ),
        ),
        here.why and t("Reason of the change: %(why)s", why=here.why),
        objections
        and t.n(
            "💬 %(count)s objection to this item waits for its answer.",
            "💬 %(count)s objections to this item wait for their answer.",
            objections,
        ),
    )
    page = (number - 1) // ITEMS_PER_PAGE
    return Screen(
        text,
        (*ways, (button(t("◀️ Back"), "ranking.unit", row.sheet_id, page),)),
        route=pack("ranking.item", row.sheet_id, number),
        topic=topic(state.period.period_id),
    )


def _of(item: TableItem, layer: Layer, t: Translator) -> str:
    return t.points(item.layers[layer]) if layer in item.layers else "–"


def imagining(row: TableRow, found: Item, number: int, t: Translator) -> Screen:
    """Asks for the points of which to show what they would change."""
    text = blocks(
        lines(
            bold(t("What if the points change?")),
            Markup("{} · {}").format(row.name, with_code(found, t)),
        ),
        bold(t("Please type the points, from 0 to %(max)s.", max=most(found, t))),
        small(t("Nothing is saved: this only shows what would move.")),
    )
    return Screen(
        text,
        ((button(t("◀️ Back"), "ranking.item", row.sheet_id, number),),),
        route=pack("ranking.imagine", row.sheet_id, number),
        asks=pack("ranking.imagined", row.sheet_id, number),
    )


def imagined(
    before: ScoreTable, after: ScoreTable, row: TableRow, number: int, what: Markup, t: Translator
) -> Screen:
    """What would move: ranks, grades, proposals; nothing is saved."""
    then = {each.sheet_id: each for each in after.rows}
    moved = [_moved(before, each, then[each.sheet_id], t) for each in before.rows]
    changes = [each for each in moved if each]
    text = blocks(
        bold(t("If %(what)s", what=what)),
        lines(*changes) if changes else t("Nothing would change."),
        small(t("Nothing has been saved.")),
    )
    return Screen(
        text,
        (
            (button(t("🔮 Other points"), "ranking.imagine", row.sheet_id, number),),
            (button(t("◀️ Back"), "ranking.item", row.sheet_id, number),),
        ),
        route=pack("ranking.item", row.sheet_id, number),
        asks=pack("ranking.imagined", row.sheet_id, number),
    )


def _moved(state: ScoreTable, now: TableRow, then: TableRow, t: Translator) -> Markup:
    """In one line: what a unit's points, rank, grade and proposal would become."""
    if (now.final, now.rank, now.grade, now.honour) == (
        then.final,
        then.rank,
        then.grade,
        then.honour,
    ):
        return Markup("")
    parts = [
        _arrow(t("points"), now.final and t.points(now.final), then.final and t.points(then.final)),
        _arrow(t("rank"), now.rank, then.rank),
        _arrow(t("grade"), now.grade, then.grade),
        _arrow(
            t("proposal"),
            now.honour and _honour(state, now.honour, t),
            then.honour and _honour(state, then.honour, t),
        ),
    ]
    return t(
        "• <b>%(unit)s</b>: %(what)s",
        unit=now.short_name,
        what=Markup("; ").join(each for each in parts if each),
    )


def _arrow(name: Markup, before: object, after: object) -> Markup:
    if before == after:
        return Markup("")
    return Markup("{} {} → {}").format(name, before or "–", after or "–")
