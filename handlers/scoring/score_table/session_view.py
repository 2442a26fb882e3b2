"""The scores as a meeting goes through them: units by parts, a unit's items, the changes made."""

from collections.abc import Collection, Mapping, Sequence
from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.final_score_words import label_score_layer
from handlers.scoring.layouts import join_with_dots, name_item
from handlers.scoring.score_table.correcting_view import format_points, name_change
from handlers.scoring.score_table.ranking_view import (
    describe_objection_time,
    explain_grade,
    has_details,
    join_reasons,
    list_proposals,
    make_rank_status,
)
from handlers.scoring.score_table.unit_result_view import (
    format_counted,
    format_difference,
    make_total_figure,
)
from handlers.scoring.wording.item_points import format_item_points, sign_figure
from handlers.scoring.wording.proxy_words import describe_proxy
from handlers.toolkit.formatting import (
    PART_SHOWN,
    cite_item,
    describe_departure,
    format_standard_points,
    period_of,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Rows,
    Screen,
    WideRow,
    WideTable,
    compose,
    join_lines,
    to_plain_text,
)
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Item
from models.scoring.queries.score_table.changes import ListedChange
from models.scoring.queries.score_table.scores import ScoreTable, TableRow

_REASON_SHOWN = 80
_CHANGES_SHOWN = 12
"""With their reasons, more would not fit into a chat's message."""
_LAYERS = (Layer.SELF, Layer.CROSS, Layer.STANDING)


def _format_cell(points: Decimal | None, t: Translator) -> str:
    return "" if points is None else t.points(points)


def name_ranked_unit(table: ScoreTable, row: TableRow) -> str:
    """Name a unit behind its rank, if the table gives ranks."""
    return f"{row.rank}. {row.listed_name}" if table.ranked and row.rank else row.listed_name


def describe_unit_state(row: TableRow, changes: Sequence[ListedChange], t: Translator) -> str:
    """Say that a unit's points were changed, that it was late, or that it has left."""
    notes = join_with_dots(
        any(change.sheet_id == row.sheet_id for change in changes) and t("points changed"),
        row.late_points
        and f"{t('Submitted after the deadline')} {format_difference(-row.late_points, t)}",
        describe_departure(row.left_on, t),
    )
    return to_plain_text(notes, 200)


def tabulate_parts(
    table: ScoreTable,
    changes: Sequence[ListedChange],
    t: Translator,
    own: Collection[int] = (),
    before: ScoreTable | None = None,
) -> WideTable:
    """Return the units by rank with their self-score, the points of each part and their total.

    What differs from the table `before` the changes is struck out, and a new rank gets an arrow.
    """
    criteria = table.table
    parts = [part.code for part in criteria.sections]
    titles: list[str] = [
        f"{part.label} /{format_standard_points(part, t)}" for part in criteria.sections
    ]
    for part, title in ((criteria.bonus, t("Bonus")), (criteria.deductions, t("Deductions"))):
        if part and any(row.by_part.get(part.code) for row in table.rows):
            parts.append(part.code)
            titles.append(title)
    columns = (
        t("Unit"),
        label_score_layer(Layer.SELF, t, of_periods=table.period.of_periods).capitalize(),
        *titles,
        t("Total"),
        t("Note"),
    )
    earlier = {row.sheet_id: row for row in (before or table).rows}
    rows = []
    for row in table.rows:
        old = earlier.get(row.sheet_id, row)
        points = _list_points(row, parts, t)
        old_points = _list_points(old, parts, t)
        name = name_ranked_unit(table, row)
        state = describe_unit_state(row, changes, t)
        if table.ranked and row.rank and old.rank and row.rank != old.rank:
            name += " ↑" if row.rank < old.rank else " ↓"
        if any(change.sheet_id == row.sheet_id for change in changes):
            state = f"📝 {state}"
        struck = ("" if was == now else was for was, now in zip(old_points, points, strict=True))
        route = pack("ranking.unit", row.sheet_id, 0) if has_details(row, table) else ""
        rows.append(WideRow((name, *points, state), route, row.unit_id in own, ("", *struck, "")))
    return WideTable(tuple(map(to_plain_text, columns)), tuple(rows))


def _list_points(row: TableRow, parts: Sequence[str], t: Translator) -> tuple[str, ...]:
    by_part = (_format_cell(row.by_part.get(code) if row.submitted else None, t) for code in parts)
    return _format_cell(row.layers.get(Layer.SELF), t), *by_part, format_points(row.final, t)


def _name_layers(row: TableRow, t: Translator) -> list[Markup]:
    return [label_score_layer(x, t, of_periods=row.of_periods).capitalize() for x in _LAYERS]


def tabulate_proposal(old: TableRow, new: TableRow, item: Item, t: Translator) -> WideTable:
    """Return an item's points by layer beside the proposed ones, above the total and the rank."""
    columns = (t("Item"), *_name_layers(old, t), t("Current"), t("Proposed points"), "")
    scores = old.items[item.code]
    proposed = new.items[item.code].final
    total = t("Total")
    if old.rank and new.rank == old.rank:
        total = t("Total, still rank %(rank)s", rank=old.rank)
    elif old.rank and new.rank:
        total = t("Total, rank %(old)s → %(new)s", old=old.rank, new=new.rank)

    def format_row(name: str, *points: Decimal | None) -> tuple[str, ...]:
        return name, *(_format_cell(value, t) for value in points), ""

    by_item = format_row(
        name_item(item, t, 60), *map(scores.layers.get, _LAYERS), scores.final, proposed
    )
    by_total = format_row(to_plain_text(total), *map(old.layers.get, _LAYERS), old.final, new.final)
    return WideTable(
        tuple(map(to_plain_text, columns)), (WideRow(by_item, mine=True), WideRow(by_total))
    )


def tabulate_items(table: ScoreTable, row: TableRow, t: Translator) -> WideTable:
    """Return a unit's items with the points of each layer and the reason, without any evidence."""
    columns = (t("Item"), *_name_layers(row, t), t("Points"), t("Reason"))
    rows = []
    for item in table.get_table(row).items:
        scores = row.items[item.code]
        points = (sign_figure(item, _format_cell(scores.layers.get(x), t)) for x in _LAYERS)
        counted = to_plain_text(format_counted(row, item, t))
        reason = to_plain_text(join_reasons(scores, t), _REASON_SHOWN)
        rows.append(WideRow((name_item(item, t), *points, counted, reason)))
    return WideTable(tuple(map(to_plain_text, columns)), tuple(rows))


def _describe_item(row: TableRow, item: Item, pieces: int, t: Translator) -> Markup:
    scores = row.items[item.code]
    layers = (
        f"{label_score_layer(layer, t, of_periods=row.of_periods)} "
        + format_item_points(item, scores.layers[layer], t)
        for layer in _LAYERS
        if scores.differs and layer in scores.layers
    )
    evidence = pieces and t.n("%(count)s piece of evidence", "%(count)s pieces of evidence", pieces)
    return join_with_dots(*layers, to_plain_text(join_reasons(scores, t), _REASON_SHOWN), evidence)


def render_items(
    table: ScoreTable,
    row: TableRow,
    evidence: Mapping[str, int],
    page: int | None,
    ways: Rows,
    t: Translator,
    *,
    may_correct: bool,
    for_vote: bool = False,
) -> Screen:
    """List a unit's items, each leading to its editor or to its details; without a `page`, all.

    `for_vote`: the head has asked for a vote on the change.
    """
    route = "agreeing.correct" if may_correct else "ranking.item"
    purpose = [1] if for_vote else []
    items = table.get_table(row).items
    entries = []
    for number, item in enumerate(items, 1):
        is_assigned = not row.items[item.code].not_assigned
        entries.append(
            Entry(
                name_item(item, t, 60),
                format_counted(row, item, t),
                note=_describe_item(row, item, evidence.get(item.code, 0), t),
                to=pack(route, row.sheet_id, number, *purpose) if is_assigned else "",
                action=t("Correct") if may_correct else "",
                short=t("Correct %(code)s", code=cite_item(item.label, t))
                if may_correct
                else item.label,
            )
        )
    size = len(entries) if page is None else PART_SHOWN
    own_route = "decide.unit" if for_vote else "ranking.unit"
    listed = select_page(entries, page or 0, size, own_route, row.sheet_id)
    invites_objections = table.takes_objections_until_count and not may_correct
    layout = Layout(
        row.listed_name,
        context=join_with_dots(
            period_of(table.period, t), not table.is_agreed and t("provisional")
        ),
        status=make_rank_status(table, row, t),
        figure=make_total_figure(row, t),
        due=describe_objection_time(table, t) if invites_objections else "",
        body=join_lines(
            explain_grade(row, table, t),
            list_proposals(row, table, t),
            row.late_points
            and f"{t('Submitted after the deadline')}: {format_difference(-row.late_points, t)}",
            row.proxy
            and describe_proxy(row.proxy, t, totals_only=bool(row.collapsed), table=row.collapsed),
        ),
        entries=tuple(listed.rows),
        section=t("Scoring results"),
    )
    screen = compose(layout, (*listed.turning, *ways), route=listed.route)
    if page is not None:
        return screen
    wide = tabulate_items(table, row, t)
    rows = (
        WideRow((*line.cells, str(evidence.get(item.code, ""))), entry.to)
        for line, item, entry in zip(wide.rows, items, entries, strict=True)
    )
    return screen.with_page(
        table=WideTable((*wide.columns, to_plain_text(t("Evidence"))), tuple(rows))
    )


def get_change_reason(change: ListedChange, t: Translator) -> str:
    """Return a change's reason as plain text; one made by a paper sheet has none of its own."""
    return change.why or t("The sheet entered on the unit's behalf was changed").striptags()


def list_change_lines(changes: Sequence[ListedChange], t: Translator) -> Markup:
    """List changes with unit, points and reason; of a long list, the latest without reasons."""
    is_long = len(changes) > _CHANGES_SHOWN
    shown = changes[-3 * _CHANGES_SHOWN :]
    lines = (
        join_with_dots(
            change.short_name,
            name_change(change.label, change.item, change.old_points, change.new_points, t),
            not is_long and to_plain_text(get_change_reason(change, t), _REASON_SHOWN),
        )
        for change in shown
    )
    return join_lines(len(shown) < len(changes) and "…", *lines)
