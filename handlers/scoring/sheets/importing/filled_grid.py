"""The grid on which a filled table is checked: its column of scores, and the item of each row.

Until the points are saved, the file's rows and the corrections are kept with the screen.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import fields, replace
from itertools import groupby
from typing import Any

from handlers.criteria.transcript_grid import describe_use
from handlers.criteria.transcript_view import offer_grid_link
from handlers.scoring.sheets.importing.filled_table import sum_points
from handlers.scoring.sheets.importing.filled_table_view import (
    HEADING_SHOWN,
    describe_mismatched_totals,
)
from handlers.toolkit.file_grid import (
    GLIMPSE,
    FileCell,
    FileGrid,
    GridControl,
    GridRow,
    Section,
    list_changes,
    name_columns,
    offer_choice,
    shorten_cell,
)
from handlers.toolkit.formatting import name_with_number
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout, Status
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, to_plain_text
from handlers.toolkit.turn import Turn
from models.criteria.rules.table import CriteriaTable
from models.criteria.rules.transcript.model import FileRow, restore_rows
from models.criteria.rules.transcript.structure.columns import get_cell
from models.criteria.rules.transcript.wording import parse_cell_points
from models.people.queries.logins import list_channels, list_unconfirmed_input
from models.scoring.rules.filled_table import FilledRow, FilledTable, read_self_scores
from models.scoring.rules.score_column import (
    NAME,
    SCORE,
    SKIP,
    find_table_starts,
    has_chosen_column,
)
from models.scoring.rules.totals_only import WHOLE
from models.shared.refusals import StaleCard, TextTooLong

LONGEST_VALUE = 40
_ROW_FIELDS = fields(FileRow)
NEIGHBOURS, MOST_OFFERED = 2, 30
"""A row can be given to the items around its own, and to so many that have no row."""


def keep_file(sheet_id: int, table: FilledTable) -> dict[str, Any]:
    """Return what a screen keeps for the grid."""
    rows = list(map(_serialize_row, table.file))
    return {"file": {"sheet": sheet_id, "rows": rows, "corrections": [*table.guessed]}}


def _serialize_row(row: FileRow) -> dict[str, Any]:
    """Leave out the fields that have their defaults: a paste stores all rows with each piece."""
    values = ((field, getattr(row, field.name)) for field in _ROW_FIELDS)
    return {field.name: value for field, value in values if value != field.default}


def get_kept_file(kept: Mapping[str, Any], sheet_id: int) -> Mapping[str, Any]:
    """Return the file that a screen keeps for this sheet; empty if it keeps none."""
    file = kept.get("file")
    return file if isinstance(file, dict) and file.get("sheet") == sheet_id else {}


def read_kept_file(
    kept: Mapping[str, Any], sheet_id: int, table: CriteriaTable
) -> FilledTable | None:
    """Read the file that a screen keeps for this sheet, with its corrections."""
    if not (file := get_kept_file(kept, sheet_id)):
        return None
    corrections = list(map(tuple, file["corrections"]))
    return read_self_scores(restore_rows(file["rows"]), table, corrections)


def find_sent_file(turn: Turn, sheet_id: int, kind: str) -> Mapping[str, Any]:
    """Return what is kept with the file that the reader has open in any chat; `kind` is a key."""
    inputs = list_unconfirmed_input(turn.session, turn.me.person_id)
    return next((kept for kept in inputs if kind in kept and get_kept_file(kept, sheet_id)), {})


def correct_file(
    turn: Turn, sheet_id: int, table: CriteriaTable, rival: int | None
) -> tuple[dict[str, Any], FilledTable]:
    """Add the grid's changes, or the choice of a rival column. Return what to keep and is read."""
    before = read_kept_file(turn.kept, sheet_id, table)
    changes = list_changes(turn.filled)
    if before is None or rival not in (None, *range(len(before.rivals))):
        raise StaleCard
    if any(len(value) > LONGEST_VALUE for _, value in changes):
        raise TextTooLong(LONGEST_VALUE)
    file = turn.kept["file"]
    chosen = before if rival is None else before.rivals[rival]
    kept = {"file": {**file, "corrections": [*chosen.guessed, *file["corrections"], *changes]}}
    return kept, read_kept_file(kept, sheet_id, table) or before


def add_file(
    turn: Turn,
    preview: Screen,
    sheet_id: int,
    table: CriteriaTable,
    way: str,
    mismatches: int | None = None,
) -> Screen:
    """Give a preview its file's grid, or in a chat a link to it; if several columns fit, ask first.

    The `way`, “workbook” or “proxy”, has the routes `.column`, `.correct` and `.grid`.
    `mismatches` counts the totals that differ, where more than the file's points will be saved.
    """
    file = get_kept_file(preview.kept, sheet_id)
    if not file:
        return preview
    # Reading takes long, and a chat needs it only while the column is not settled.
    is_needed = turn.by_page or not has_chosen_column(file["corrections"])
    filled_table = read_kept_file(preview.kept, sheet_id, table) if is_needed else None
    t = turn.t
    if filled_table and filled_table.rivals:
        labels = (
            f"{shorten_cell(rival.heading, HEADING_SHOWN)}: {t.points(sum_points(table, rival))}"
            for rival in filled_table.rivals
        )
        rows = [(button(label, f"{way}.column", sheet_id, at),) for at, label in enumerate(labels)]
        layout = Layout(t("The table has several columns of points. Which one is to be read?"))
        question = compose(layout, (*rows, preview.rows[-1]), route=preview.route)
        return replace(question, topic=preview.topic, takes=preview.takes, kept=preview.kept)
    if filled_table and turn.by_page:
        fills = pack(f"{way}.correct", sheet_id)
        return add_grid(preview, filled_table, table, fills, t, mismatches)
    if not turn.installation.page:
        return preview
    needs_code = "page" not in list_channels(turn.session, turn.me.person_id, signed_in=True)
    link = offer_grid_link(turn, pack(f"{way}.grid", sheet_id), needs_code=needs_code)
    return replace(preview, rows=(*preview.rows[:-1], *link, *preview.rows[-1:]))


def add_grid(
    screen: Screen,
    filled_table: FilledTable,
    table: CriteriaTable,
    fills: str,
    t: Translator,
    mismatches: int | None,
) -> Screen:
    """Return the screen with the file's grid, whose changes go to the route `fills`."""
    starts = find_table_starts(filled_table.file)
    sections = (
        _build_section(filled_table, table, list(places), t)
        for _, places in groupby(range(len(starts)), starts.__getitem__)
    )
    filled = [row for row in filled_table.rows.values() if row.scanned.cell or row.is_lost]
    unused = sum(row.is_lost or row.code == SKIP for row in filled)
    ignored = sum(
        bool(parse_cell_points(cell))
        for at, row in filled_table.rows.items()
        for cell in filled_table.file[at].cells[row.scanned.column + 1 :]
    )
    hint = t("Change the type of a column or row, and the totals update straight away.").unescape()
    points = t.points(sum_points(table, filled_table))
    grid = FileGrid(
        _describe_status(filled_table, table, mismatches, t),
        f"{describe_use(len(filled) - unused, unused, ignored, t)} {hint}",
        tuple(filter(None, sections)),
        t(
            "Read from the table: %(done)s/%(all)s items · %(points)s points",
            points=points,
            done=len(filled_table.answers),
            all=len(table.codes),
        ).unescape(),
    )
    return screen.with_page(file_grid=grid, fills=fills)


def _describe_status(
    filled_table: FilledTable, table: CriteriaTable, mismatches: int | None, t: Translator
) -> Status:
    if lost := sum(row.is_lost for row in filled_table.rows.values()):
        words = t.n("%(count)s scored row is not used", "%(count)s scored rows are not used", lost)
        return Status(words.unescape(), "bad")
    own = describe_mismatched_totals(table, filled_table.answers, filled_table.totals, t)
    if count := len(list(own)) if mismatches is None else mismatches:
        words = t.n("%(count)s subtotal does not match", "%(count)s subtotals do not match", count)
        return Status(words.unescape(), "bad")
    if WHOLE not in filled_table.totals or not filled_table.answers:
        return Status(t("The table has no total to check against").unescape())
    total = t.points(filled_table.totals[WHOLE])
    return Status(t("The total of %(points)s matches the table", points=total).unescape(), "good")


def _build_section(
    filled_table: FilledTable, table: CriteriaTable, places: Sequence[int], t: Translator
) -> Section | None:
    """Build one table of the file; None for paragraphs and tables without a number."""
    cells = [filled_table.file[at].cells for at in places]
    read = [filled_table.rows[at] for at in places if at in filled_table.rows]
    has_numbers = any(parse_cell_points(cell) for row in cells for cell in row[1:])
    if not has_numbers and not any(row.scanned.cell for row in read):
        return None
    names = name_columns(cells)
    worded = {
        at
        for row in read
        for at in row.scanned.names
        if " " in get_cell(filled_table.file[row.scanned.at].cells, at)
    }
    roles = {at: NAME if at in worded else SKIP for at in names}
    roles |= {row.scanned.column: SCORE for row in read[:1]}
    roles = dict(sorted(roles.items()))
    labels = {NAME: t("Item name"), SCORE: t("Self-score column"), SKIP: t("Ignore")}
    columns = (
        offer_choice(f"role.{places[0]}.{at}", names.get(at, ""), labels[role], labels)
        for at, role in roles.items()
    )
    taken = {row.code for row in filled_table.rows.values()}
    codes = [item.code for part in table.parts for item in part.items]
    rows = []
    near = 0
    for at in places:
        row = filled_table.rows.get(at)
        near = codes.index(row.code) if row and row.code in table.by_code else near
        around = codes[max(near - NEIGHBOURS, 0) : near + NEIGHBOURS + 1]
        free = [code for code in (*codes[near:], *codes[:near]) if code not in taken]
        offered = dict.fromkeys([*free[:MOST_OFFERED], *around])
        kind = _offer_items(row, at, table, list(offered), t)
        rows.append(_build_row(kind, filled_table.file[at].cells, row, roles, table, t))
    return Section(tuple(columns), tuple(rows))


def _offer_items(
    row: FilledRow | None, at: int, table: CriteriaTable, codes: Sequence[str], t: Translator
) -> GridControl:
    labels = {SKIP: str(t("Ignore"))}
    labels |= {
        code: to_plain_text(name_with_number(table.get_item(code), table.get_item(code).name_vi))
        for code in codes
    }
    if row is None:
        present = t("Column headings")
        labels = {}
    elif row.code in table.by_code:
        present = t("Item %(code)s", code=table.get_label(row.code))
        del labels[row.code]
    elif row.is_lost:
        present = t("Not used yet")
    elif row.code == SKIP:
        present = t("Ignore")
    elif row.code:
        present = t("Total row") if row.code == WHOLE else t("Group of items")
    else:
        present = t("Explanation")
    label = t("Type of row %(number)s", number=at + 1)
    return offer_choice(f"kind.{at}", label, present, labels)


def _build_row(
    kind: GridControl,
    cells: Sequence[str],
    row: FilledRow | None,
    roles: Mapping[int, str],
    table: CriteriaTable,
    t: Translator,
) -> GridRow:
    shown = tuple(_build_cells(cells, row, roles, t))
    if row is None:
        return GridRow(kind, shown, "heading")
    if row.is_lost:
        return GridRow(kind, shown, "unused")
    if row.code in table.by_code:
        return GridRow(kind, shown)
    return GridRow(kind, shown, "skipped" if row.code in ("", SKIP) else "part")


def _build_cells(
    cells: Sequence[str], row: FilledRow | None, roles: Mapping[int, str], t: Translator
) -> Iterator[FileCell]:
    for at, role in roles.items():
        text = shorten_cell(get_cell(cells, at))
        if role == SCORE and row:
            label = str(t("Points of row %(number)s", number=row.scanned.at + 1))
            control = GridControl(f"points.{row.scanned.at}", label, shorten_cell(row.scanned.cell))
            remark = str(t("not used")) if row.is_lost else ""
            yield FileCell("", "points", remark, "waiting", control)
        elif role == NAME:
            yield FileCell(text, "name")
        else:
            yield FileCell(shorten_cell(text, GLIMPSE), "ignored" if at else "number")
