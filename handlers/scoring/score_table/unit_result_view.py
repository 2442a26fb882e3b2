"""One unit's result: rank, points and what was changed; its other items; one item; “what if”."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.final_score_words import label_score_layer
from handlers.scoring.buttons import lead_with_primary, make_secondary_button, set_button_role
from handlers.scoring.layouts import join_with_dots, name_item
from handlers.scoring.score_table.ranking_view import (
    describe_objection_time,
    explain_grade,
    format_layers,
    join_reasons,
    list_proposals,
    make_rank_status,
    name_honour,
)
from handlers.scoring.wording.item_points import format_caption, format_item_points, format_out_of
from handlers.scoring.wording.method_words import note_missing_scores
from handlers.scoring.wording.proxy_words import describe_proxy, format_who_entered_sheet
from handlers.toolkit.formatting import (
    format_highest_points,
    format_with_code,
    period_of,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Figure, Layout, Status
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.paging import find_page_number, select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Rows, Screen, button, compose, join_lines, to_plain_text
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import CriteriaTable, Item
from models.scoring.queries.score_table.scores import PeriodGap, ScoreTable, TableItem, TableRow
from models.shared.points import ZERO

CHANGES_PER_PAGE = 6
ITEMS_PER_PAGE = 12
REASON_SHOWN = 300
"""Characters of a reason in a list; the item itself shows all of it."""


@dataclass(frozen=True, slots=True)
class ItemChange:
    """An item that counts otherwise than the unit scored it."""

    item: Item
    number: int
    declared: Decimal
    counted: Decimal
    scores: TableItem


def list_item_changes(state: ScoreTable, row: TableRow) -> list[ItemChange]:
    """Return the items that differ from the unit's own points, as far as the reader sees both."""
    changes = []
    for number, (code, scores) in enumerate(row.items.items(), 1):
        later = [points for layer, points in scores.layers.items() if layer is not Layer.SELF]
        if Layer.SELF not in row.layers or scores.not_assigned or not later:
            continue
        declared = scores.layers.get(Layer.SELF, ZERO)
        counted = later[-1] if scores.final is None else scores.final
        if counted != declared:
            item = state.get_table(row).get_item(code)
            changes.append(ItemChange(item, number, declared, counted, scores))
    return changes


def format_difference(difference: Decimal, t: Translator) -> str:
    """Format a gain or a loss of points with its sign."""
    return ("−" if difference < 0 else "+") + t.points(abs(difference))


def render_unit(
    state: ScoreTable,
    row: TableRow,
    page: int,
    ways: Rows,
    t: Translator,
    *,
    is_own: bool = False,
    may_object: bool = False,
    earlier: Sequence[ScoreTable] = (),
) -> Screen:
    """Show a unit's rank and points, then the changed items with their reasons.

    `may_object`: a changed item leads straight to an objection. `earlier`: tables to compare with.
    """
    changes = list_item_changes(state, row)
    period_id = state.period.period_id
    listed = select_page(changes, page, CHANGES_PER_PAGE, "ranking.unit", row.sheet_id)
    changed = [
        _list_change(change, state.get_table(row), row, t, may_object=may_object)
        for change in listed.rows
    ]
    if changed:
        changed[0] = replace(changed[0], heading=_count_changes(row, len(changes), t))
    late = Entry(t("Submitted after the deadline"), format_difference(-row.late_points, t))
    parts = join_with_dots(*(f"{code} {t.points(points)}" for code, points in row.by_part.items()))
    layout = Layout(
        row.listed_name,
        context=join_with_dots(
            period_of(state.period, t),
            state.ranked and not state.is_agreed and t("provisional"),
        ),
        status=make_rank_status(state, row, t),
        due=describe_objection_time(state, t),
        figure=make_total_figure(row, t),
        body=join_lines(
            explain_grade(row, state, t),
            list_proposals(row, state, t),
            note_missing_scores(state, row, t),
            row.proxy
            and describe_proxy(row.proxy, t, totals_only=bool(row.collapsed), table=row.collapsed),
        ),
        entries=(
            *changed,
            *([late] if row.late_points else []),
            *_list_comparisons(state, row, earlier, t),
        ),
        details=Details(
            t("By part"),
            join_lines(
                format_layers(row.layers, state.layers, t, of_periods=row.of_periods), parts
            ),
        ),
        section=t("Our result") if is_own else t("Scoring results"),
    )
    others = button(_name_other_items(state, row, changes, t), "ranking.items", row.sheet_id, 0)
    to_table = button(t("🏆 Score table"), "ranking.show", period_id, 0)
    menu = ((others,), (to_table,) if is_own else (), *ways)
    back = make_home_row(t) if is_own else make_back_row(t, "ranking.show", period_id, 0)
    rows = (*listed.turning, *set_button_role("menu", menu), back)
    return compose(layout, rows, route=listed.route)


def _count_changes(row: TableRow, count: int, t: Translator) -> Markup:
    if row.of_periods:
        return t("Different from the periods' own tables")
    return t.n(
        "%(count)s item differs from the self-score",
        "%(count)s items differ from the self-score",
        count,
    )


def make_total_figure(row: TableRow, t: Translator) -> Figure | None:
    """Return a unit's total, with its self-score if that differs."""
    declared = row.layers.get(Layer.SELF)
    if row.final is None:
        return None if declared is None else Figure(t.points(declared), t("self-scored points"))
    is_changed = declared is not None and declared != row.final
    caption = join_with_dots(
        t("points"),
        is_changed and format_layers(row.layers, (Layer.SELF,), t, of_periods=row.of_periods),
    )
    return Figure(t.points(row.final), caption)


def _list_change(
    change: ItemChange, table: CriteriaTable, row: TableRow, t: Translator, *, may_object: bool
) -> Entry:
    gain = change.counted - change.declared
    code = change.item.code
    is_deduction = table.deductions is not None and code in table.deductions.codes
    figures = {
        "declared": format_item_points(change.item, change.declared, t),
        "counted": format_item_points(change.item, change.counted, t),
    }
    points = (
        t("In its own table %(declared)s, awarded %(counted)s.", **figures)
        if row.of_periods
        else t("Self-scored %(declared)s, awarded %(counted)s.", **figures)
    )
    return Entry(
        name_item(change.item, t),
        format_difference(-gain if is_deduction else gain, t),
        note=join_lines(points, to_plain_text(join_reasons(change.scores, t), REASON_SHOWN)),
        to=pack("objections.object" if may_object else "ranking.item", row.sheet_id, change.number),
        action=t("Object") if may_object else "",
        short=t("Object to %(code)s", code=change.item.label) if may_object else change.item.label,
    )


def _name_other_items(
    state: ScoreTable, row: TableRow, changes: Sequence[ItemChange], t: Translator
) -> Markup:
    count = len(state.get_table(row).standard_codes - {change.item.code for change in changes})
    if not count or Layer.SELF not in row.layers:
        return t("Other items") if changes else t("Points by item")
    return t.n("%(count)s item unchanged", "%(count)s items unchanged", count)


def _list_comparisons(
    state: ScoreTable, row: TableRow, earlier: Sequence[ScoreTable], t: Translator
) -> Iterator[Entry]:
    """Compare the unit with itself in earlier periods; points only on the same scale."""
    heading: str = t("Compared with")
    for table in earlier:
        before = next((other for other in table.rows if other.unit_id == row.unit_id), None)
        if before is None or before.final is None or row.final is None:
            continue
        gain = row.final - before.final
        is_comparable = table.table.scale.base_max == state.table.scale.base_max
        rank = make_rank_status(table, before, t)
        difference = (
            t("%(points)s points", points=format_difference(gain, t))
            if gain and is_comparable
            else ""
        )
        yield Entry(
            period_of(table.period, t),
            difference,
            status=_compare_ranks(before.rank, row.rank, t),
            note=join_with_dots(
                t("Then %(points)s points", points=t.points(before.final)),
                rank and rank.label,
                not is_comparable and t("different scale"),
            ),
            heading=heading,
        )
        heading = ""


def _compare_ranks(before: int | None, now: int | None, t: Translator) -> Status | None:
    if before is None or now is None:
        return None
    if now < before:
        return Status(t.n("up %(count)s place", "up %(count)s places", before - now), "good")
    if now > before:
        return Status(t.n("down %(count)s place", "down %(count)s places", now - before))
    return Status(t("same rank"))


def _list_other_items(state: ScoreTable, row: TableRow) -> list[tuple[int, Item]]:
    changed = {change.number for change in list_item_changes(state, row)}
    items = enumerate(state.get_table(row).items, 1)
    return [(number, item) for number, item in items if number not in changed]


def render_other_items(state: ScoreTable, row: TableRow, page: int, t: Translator) -> Screen:
    """List the items that were not changed, each with the points that count."""
    entries = [
        Entry(
            name_item(item, t),
            format_counted(row, item, t),
            to=pack("ranking.item", row.sheet_id, number),
            short=item.label,
        )
        for number, item in _list_other_items(state, row)
    ]
    listed = select_page(entries, page, ITEMS_PER_PAGE, "ranking.items", row.sheet_id)
    layout = Layout(
        _name_other_items(state, row, list_item_changes(state, row), t),
        context=join_with_dots(period_of(state.period, t), row.listed_name),
        entries=tuple(listed.rows),
        section=t("Scoring results"),
    )
    rows = (*listed.turning, make_back_row(t, "ranking.unit", row.sheet_id, 0))
    return compose(layout, rows, route=listed.route)


def format_counted(row: TableRow, item: Item, t: Translator) -> str:
    """Format the points that count for an item, over its maximum."""
    scores = row.items[item.code]
    if scores.gap is PeriodGap.NOT_COUNTED:
        return t("not counted")
    if scores.gap is PeriodGap.NOT_SUBMITTED and not scores.final:
        return t("not submitted")
    if scores.not_assigned:
        return t("not assigned")
    points = next(iter(scores.layers.values()), None) if scores.final is None else scores.final
    return "–" if points is None else format_out_of(item, points, t)


def list_layers(row: TableRow, item: Item, t: Translator) -> tuple[Entry, ...]:
    """Return a row for each layer that has points for the item, and the reason of a change."""
    scores = row.items[item.code]
    entries = [
        Entry(
            label_score_layer(layer, t, of_periods=row.of_periods).capitalize(),
            format_item_points(item, points, t),
        )
        for layer, points in scores.layers.items()
    ]
    if scores.why:
        entries.append(Entry(t("Reason for the change"), note=join_reasons(scores, t)))
    return tuple(entries)


def render_item(
    state: ScoreTable,
    row: TableRow,
    item: Item,
    number: int,
    declared: Markup,
    objections: int,
    ways: Rows,
    t: Translator,
) -> Screen:
    """Show one item of a unit: its answer, each layer's points and those that count.

    `objections`: how many objections to it wait for an answer.
    """
    final = row.items[item.code].final
    waiting = t.n("%(count)s objection waiting", "%(count)s objections waiting", objections)
    caption = format_caption(item, t)
    layout = Layout(
        format_with_code(item, t),
        context=join_with_dots(row.name, format_who_entered_sheet(row.proxy, t)),
        status=Status(waiting, "waiting") if objections else None,
        figure=None if final is None else Figure(format_item_points(item, final, t), caption),
        body=declared and t("Unit's answer: %(answer)s", answer=declared),
        entries=list_layers(row, item, t),
        section=t("Scoring results"),
    )
    return compose(
        layout,
        (*lead_with_primary(ways), _lead_back_to_list(state, row, number, t)),
        route=pack("ranking.item", row.sheet_id, number),
    )


def _lead_back_to_list(
    state: ScoreTable, row: TableRow, number: int, t: Translator
) -> tuple[Button]:
    changed = [change.number for change in list_item_changes(state, row)]
    if number in changed:
        page = find_page_number(number, changed, CHANGES_PER_PAGE)
        return make_back_row(t, "ranking.unit", row.sheet_id, page)
    others = [position for position, _ in _list_other_items(state, row)]
    return make_back_row(
        t, "ranking.items", row.sheet_id, find_page_number(number, others, ITEMS_PER_PAGE)
    )


def ask_what_if(row: TableRow, item: Item, number: int, t: Translator) -> Screen:
    """Ask for trial points, to show what they would change."""
    layout = Layout(
        t("What if the points change?"),
        context=join_with_dots(row.name, name_item(item, t)),
        question=t(
            "Please type the points, from 0 to %(max)s.", max=format_highest_points(item, t)
        ),
        footnote=t("Nothing is saved: this only shows what would change."),
        placeholder=t("Points"),
    )
    return compose(
        layout,
        (make_back_row(t, "ranking.item", row.sheet_id, number),),
        route=pack("ranking.imagine", row.sheet_id, number),
        asks=pack("ranking.imagined", row.sheet_id, number),
    )


def render_what_if(
    before: ScoreTable, after: ScoreTable, row: TableRow, number: int, what: Markup, t: Translator
) -> Screen:
    """Show which ranks, grades and proposals the trial points would change."""
    new_rows = {new.sheet_id: new for new in after.rows}
    entries = tuple(
        Entry(old.short_name, note=difference)
        for old in before.rows
        if (difference := _describe_difference(before, old, new_rows[old.sheet_id], t))
    )
    layout = Layout(
        t("If %(what)s", what=what),
        body="" if entries else t("Nothing would change."),
        entries=entries,
        footnote=t("Nothing has been saved."),
        placeholder=t("Points"),
    )
    again = make_secondary_button(t("🔮 Other points"), "ranking.imagine", row.sheet_id, number)
    return compose(
        layout,
        ((again,), make_back_row(t, "ranking.item", row.sheet_id, number)),
        route=pack("ranking.item", row.sheet_id, number),
        asks=pack("ranking.imagined", row.sheet_id, number),
    )


def _describe_difference(
    state: ScoreTable, before: TableRow, after: TableRow, t: Translator
) -> Markup:
    """Say in one line what a unit's points, rank, grade and proposal would become."""

    def list_values(row: TableRow) -> tuple[object, ...]:
        points = row.final is not None and t.points(row.final)
        return points, row.rank, row.grade, row.honour and name_honour(state, row.honour, t)

    names = (t("points"), t("rank"), t("grade"), t("proposal"))
    return Markup("; ").join(
        Markup("{} {} → {}").format(name, old or "–", new or "–")
        for name, old, new in zip(names, list_values(before), list_values(after), strict=True)
        if old != new
    )
