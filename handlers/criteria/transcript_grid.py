"""The grid on which an imported criteria table is checked and put right."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby

from markupsafe import Markup

from handlers.file_grid import (
    GLIMPSE,
    Cell,
    Control,
    FileGrid,
    GridRow,
    Section,
    name_columns,
    offer_choice,
    shorten_cell,
)
from handlers.i18n import N_, Translator
from handlers.layout import Status
from models.criteria.rules.transcript.blocks import Grid
from models.criteria.rules.transcript.corrections import (
    ALL_TABLES,
    CHOSEN_KINDS,
    GROUP_KINDS,
    Role,
)
from models.criteria.rules.transcript.doubts import Draft
from models.criteria.rules.transcript.model import STANDARD, Kind
from models.criteria.rules.transcript.outline import IN, OUT
from models.criteria.rules.transcript.review import Review, RowReview

ROLES: Mapping[Role, str] = {
    Role.NUMBER: N_("Row number"),
    Role.GROUP: N_("Group of items"),
    Role.NAME: N_("Item's name"),
    Role.POINTS: N_("Maximum points"),
    Role.SELF: N_("Self-score column"),
    Role.RULE: N_("How it is scored"),
    Role.PROOF: N_("Evidence column"),
    Role.SCORER: N_("Scoring body"),
    Role.PLUS: N_("Bonus points"),
    Role.MINUS: N_("Deducted points"),
    Role.IGNORE: N_("Not read"),
}
KINDS: Mapping[str, str] = {
    Kind.PART: N_("A part"),
    Kind.CEILING: N_("Part with a ceiling"),
    Kind.GROUP: N_("Group of items"),
    Kind.ITEM: N_("An item"),
    Kind.WHOLE: N_("One item with the rows below"),
    Kind.LEVELS: N_("Item with levels"),
    Kind.NOTE: N_("Explanation"),
    Kind.BONUS: N_("Bonus points"),
    Kind.DEDUCTION: N_("Deducted points"),
    Kind.TOTAL: N_("Row of sums"),
    Kind.SKIP: N_("Not read"),
    Kind.HEADING: N_("Column headings"),
    Kind.LEVEL: N_("A level"),
    Kind.UNUSED: N_("Not used yet"),
    OUT: N_("← Move out one level"),
    IN: N_("→ Move into the row above"),
}
_SUMS_NAMED = 3


def build_grid(review: Review, t: Translator) -> FileGrid:
    """Show the file's rows as they are read, with a control for everything that may be wrong."""
    grids = {at: grid for grid in review.table.grids for at in range(grid.start, grid.end)}

    def find_leader(row: RowReview) -> int | None:
        grid = None if row.row.loose else grids.get(row.row.at)
        return review.table.leaders[grid.start] if grid else None

    sections, seen = [], set()
    for leader, rows in groupby(review.rows, find_leader):
        grid = None if leader is None else grids[leader]
        sections.append(_build_section(review, grid, list(rows), t, is_first=leader not in seen))
        seen.add(leader)
    hint = t("Change what a column or a row is, and the sums follow at once.")
    return FileGrid(
        describe_status(review, t),
        f"{describe_numbers(review, t)} {hint.unescape()}",
        tuple(sections),
        summarize_draft(review.draft, t),
        tuple(list_warnings(review, t)),
        tuple(_list_controls(review, t)),
    )


def describe_status(review: Review, t: Translator) -> Status:
    """Say what the file's own sums confirm. There is no tick while a row or column is unused."""
    draft = review.draft
    if fault := next(_list_faults(review, t), None):
        return Status(fault.unescape(), "bad")
    if count := len(review.open_columns):
        words = t.n("%(count)s column is not used", "%(count)s columns are not used", count)
        return Status(words.unescape(), "waiting")
    if draft.stated is None or any(line.assumed for line in review.table.transcript.lines):
        return Status(t("The file has no total to check against").unescape())
    words = t("The total of %(points)s agrees with the file", points=t.points(draft.total))
    return Status(words.unescape(), "good")


def _list_faults(review: Review, t: Translator) -> Iterator[Markup]:
    draft = review.draft
    if count := len(review.lost):
        yield t.n("%(count)s scored row is not used", "%(count)s scored rows are not used", count)
    if draft.stated not in (None, draft.total):
        sums = {"found": t.points(draft.total), "given": t.points(draft.stated or draft.total)}
        yield t("Adds up to %(found)s; the file says %(given)s", **sums)
    if count := len(review.differences):
        yield t.n("%(count)s subtotal differs", "%(count)s subtotals differ", count)
    if count := review.nameless:
        yield t.n("%(count)s item has no name", "%(count)s items have no name", count)


def describe_numbers(review: Review, t: Translator) -> str:
    """Say how many of the file's numbers count."""
    used = sum(len(row.used) for row in review.rows)
    unused = sum(len(row.unused) for row in review.rows)
    return describe_use(used, unused, review.ignored, t)


def describe_use(used: int, unused: int, ignored: int, t: Translator) -> str:
    """Word the counts of the numbers that are used, unused, and in columns that are not read."""
    words = (
        t("%(used)s numbers are used, %(unused)s are not.", used=used, unused=unused)
        if unused
        else t("%(used)s numbers are used.", used=used)
    )
    if ignored:
        words += " " + t("%(count)s stand in columns that are not read.", count=ignored)
    return words.unescape()


def summarize_draft(draft: Draft, t: Translator) -> str:
    """Count the table's parts, items and points."""
    items, waiting = 0, list(draft.base)
    parts = sum(bool(node.children) and not node.levels for node in waiting)
    while waiting:
        node = waiting.pop()
        items += node.levels or not node.children
        waiting += [] if node.levels else node.children
    counts = (
        parts and t.n("%(count)s part", "%(count)s parts", parts),
        t.n("%(count)s item", "%(count)s items", items),
        t("%(points)s points", points=t.points(draft.total)),
        draft.bonus and t("with bonus points"),
        draft.minus and t("with deductions"),
    )
    return " · ".join(words.unescape() for words in counts if isinstance(words, str))


def list_warnings(review: Review, t: Translator) -> Iterator[str]:
    """Name the first rows and columns that are unused, and the first subtotals that differ."""
    for row in review.lost[:_SUMS_NAMED]:
        yield t("Not used: “%(row)s”", row=shorten_cell(row.row.text)).unescape()
    for name in list(review.open_columns.values())[:_SUMS_NAMED]:
        yield t(
            "The column “%(name)s” has numbers or rules, but is not used. Please say what it is.",
            name=shorten_cell(name, GLIMPSE),
        ).unescape()
    for name, given, found in review.differences[:_SUMS_NAMED]:
        sums = {"given": t.points(given), "found": t.points(found)}
        words = t(
            "“%(name)s” says %(given)s, but its rows add up to %(found)s.",
            name=shorten_cell(name),
            **sums,
        )
        yield words.unescape()


def _list_controls(review: Review, t: Translator) -> Iterator[Control]:
    table = review.table
    if table.names[1:]:
        names = {str(at): f"{at + 1}. {shorten_cell(x)}" for at, x in enumerate(table.names)}
        names[ALL_TABLES] = t("All tables as one")
        yield offer_choice("table", t("Table of the file"), names[table.chosen], names)
    for line in table.transcript.lines[:1]:
        if line.assumed and line.points:
            yield Control("start", str(t("Points before any deduction")), t.points(line.points))


def _build_section(
    review: Review, grid: Grid | None, rows: Sequence[RowReview], t: Translator, *, is_first: bool
) -> Section:
    if grid is None:
        return Section((), tuple(_build_row(row, {}, t) for row in rows))
    table, labels = review.table, {role.value: t(words) for role, words in ROLES.items()}
    own = [x for x in table.grids if table.leaders[x.start] == grid.start]
    names = name_columns([row.cells for x in own for row in table.rows[x.start : x.end]])
    known = dict(enumerate(table.roles[grid.start]))
    roles = {at: known.get(at, Role.IGNORE) for at in names}
    columns = []
    for at, name in names.items():
        key = f"role.{grid.start}.{at}"
        present = t(KINDS[Kind.UNUSED]) if key in review.open_columns else labels[roles[at]]
        columns.append(offer_choice(key, name, present, labels))
    shown = tuple(_build_row(row, roles, t) for row in rows)
    return Section(tuple(columns) if is_first else (), shown)


def _build_row(row: RowReview, roles: Mapping[int, Role], t: Translator) -> GridRow:
    offered = (*CHOSEN_KINDS, *((OUT, IN) if row.kind in STANDARD else ()))
    label = t("Kind of row %(number)s", number=row.row.at + 1)
    labels = {kind: t(KINDS[kind]) for kind in offered if kind != OUT or row.depth}
    control = offer_choice(f"kind.{row.row.at}", label, t(KINDS[row.kind]), labels)
    cells = tuple(_build_cells(row, roles, t))
    match row.kind:
        case Kind.PART | Kind.CEILING | Kind.TOTAL:
            return GridRow(control, cells, "part")
        case Kind.HEADING:
            return GridRow(control, cells, "heading")
        case Kind.GROUP:
            return GridRow(control, cells, "group", row.depth)
        case Kind.UNUSED:
            return GridRow(control, cells, "unused", row.depth)
        case Kind.SKIP | Kind.NOTE | Kind.LEVEL:
            return GridRow(control, cells, "skipped", row.depth)
    return GridRow(control, cells, "", row.depth)


def _build_cells(row: RowReview, roles: Mapping[int, Role], t: Translator) -> Iterator[Cell]:
    """Yield a row's cells. Words run on over empty cells, as a merged cell does in the file."""
    texts = dict(enumerate(map(shorten_cell, row.row.cells)))
    if not roles:
        texts, roles = {0: shorten_cell(row.row.text)}, {0: Role.NAME, 1: Role.POINTS}
    places = list(roles)
    priced = [at for at in places if roles[at] is Role.POINTS]
    scored = next((at for at in priced if texts.get(at)), next(iter(priced), None))
    while places:
        at, span = places.pop(0), 1
        text, role = texts.get(at, ""), roles[at]
        is_words = role in (Role.GROUP, Role.NAME) or (role is Role.NUMBER and " " in text)
        while text and is_words and places and not texts.get(places[0]):
            if roles[places[0]] not in (Role.GROUP, Role.NAME):
                break
            places, span = places[1:], span + 1
        if at == scored and row.kind is not Kind.HEADING:
            yield _build_points(row, at, text, t)
        elif at in row.groups or (at in row.sums and scored is None):
            cell = Cell(text, "name", control=_offer_group_kinds(row, at, t), span=span)
            yield _add_sum(cell, row, at, t) if at in row.sums else cell
        elif at in row.unused:
            yield Cell(text, "name" if is_words else "", str(t("not used")), "waiting", span=span)
        elif role in (Role.IGNORE, Role.SELF, Role.PROOF):
            yield Cell(shorten_cell(text, GLIMPSE), "ignored")
        else:
            yield Cell(
                text, "name" if is_words else "number" if role is Role.NUMBER else "", span=span
            )


def _offer_group_kinds(row: RowReview, at: int, t: Translator) -> Control | None:
    if at not in row.groups:
        return None
    labels = {kind.value: t(KINDS[kind]) for kind in GROUP_KINDS}
    key, label = f"kind.{row.row.at}.{at}", shorten_cell(row.row.cells[at], GLIMPSE)
    return offer_choice(key, label, t(KINDS[row.groups[at]]), labels)


def _build_points(row: RowReview, at: int, text: str, t: Translator) -> Cell:
    """Return the cell of points, in which another number can be typed."""
    is_read = row.points is not None and (row.is_typed or not text)
    shown = t.points(row.points) if is_read and row.points else text
    label = t("Points of row %(number)s", number=row.row.at + 1)
    fits = len(shown) <= len("1.000,5")
    control = Control(f"points.{row.row.at}", str(label), shown if fits else "")
    cell = Cell("" if fits else shown, "points", control=control)
    if at in row.unused:
        return replace(cell, remark=str(t("not used")), tone="waiting")
    if row.is_typed and text:
        cell = replace(cell, remark=t("the file says %(points)s", points=text).unescape())
    return _add_sum(cell, row, row.cell, t) if row.cell in row.sums else cell


def _add_sum(cell: Cell, row: RowReview, at: int, t: Translator) -> Cell:
    given, found = row.sums[at]
    if given == found:
        return replace(cell, remark=f"✓ {cell.remark}".strip(), tone="good")
    return replace(cell, remark=str(t("adds up to %(points)s", points=t.points(found))), tone="bad")
