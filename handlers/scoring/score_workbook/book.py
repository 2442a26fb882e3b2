"""Write the score table as a workbook: a summary of totals, and a worksheet for each part.

A total is a formula wherever the worksheets hold enough to compute it, and otherwise a number (a
reader may see a total without its items). Text is never written as a formula.
"""

from collections.abc import Mapping, Sequence
from copy import deepcopy
from datetime import UTC, datetime
from decimal import Decimal
from io import BytesIO
from typing import TYPE_CHECKING

from handlers.criteria.sheetbook.styles import compute_row_height
from handlers.documents.cell_names import name_cell
from handlers.documents.paper.letterhead import format_roman
from handlers.documents.paper.typesetting import unescape_text
from handlers.scoring.papers import score_table_words
from handlers.scoring.score_workbook.parts import (
    FINAL,
    LINE_HEIGHT,
    POINTS,
    Column,
    Look,
    PartSheet,
    PartWriter,
    Scored,
    add_landscape_sheet,
    list_columns,
    name_column,
    sum_column,
)
from handlers.scoring.wording.proxy_words import format_who_entered_sheet
from handlers.toolkit.i18n import Translator
from models.scoring.queries.score_table.scores import ScoreTable, TableRow
from models.scoring.rules.totals_only import WHOLE

if TYPE_CHECKING:
    from xlsxwriter.format import Format
    from xlsxwriter.worksheet import Worksheet

OPTIONS = {
    "in_memory": True,
    "strings_to_formulas": False,
    "strings_to_urls": False,
    "strings_to_numbers": False,
    # Columns are as wide as so many figures of these letters, which every machine has or replaces
    # by equally wide ones; with Excel's own a page held a third less elsewhere.
    "default_format_properties": {"font_name": "Times New Roman", "font_size": 11},
}
HEAD_ROW = 4
FIRST_ROW = 5
HEAD_HEIGHT = 34
RANK = 0
NAME = 1
FIRST_COLUMN = 2
RANK_WIDTH = 7
NAME_WIDTH = 34
POINTS_WIDTH = 10
WORDS_WIDTH = 30

Added = Mapping[tuple[int, Column], Scored]


def build_score_workbook(table: ScoreTable, t: Translator, now: datetime) -> bytes:
    """Build the score table's workbook. The same table and time give the same bytes."""
    out = BytesIO()
    from xlsxwriter import Workbook  # late, to keep start-up short

    book = Workbook(out, deepcopy(OPTIONS))  # XlsxWriter modifies its options
    made_at = now.astimezone(UTC).replace(tzinfo=None)
    book.set_properties({"title": unescape_text(t("SCORE SUMMARY")), "created": made_at})
    formats = Look(book)
    scores = {
        (row.sheet_id, column): sum_column(table, row, column)
        for row in table.rows
        for column in list_columns(table)
    }
    summary = add_landscape_sheet(book, unescape_text(t("Summary")))
    parts = []
    for number, part in enumerate(table.table.parts, start=1):
        name = unescape_text(t("Annex %(number)s", number=format_roman(number)))
        writer = PartWriter(add_landscape_sheet(book, name), formats, table, part, t)
        parts.append(writer.write(scores))
    _Summary(summary, formats, table, t).write(parts, scores, now)
    book.close()
    return out.getvalue()


class _Summary:
    """Writes the first worksheet, with each unit's totals, rank and grade."""

    def __init__(self, sheet: Worksheet, look: Look, table: ScoreTable, t: Translator) -> None:
        self.sheet = sheet
        self.look = look
        self.table = table
        self.t = t
        self.layers = score_table_words.list_visible_layers(table)
        self.first_part = FIRST_COLUMN + len(self.layers)
        self.late = self.first_part + len(table.table.parts)
        self.final = self.late + 1

    def write(self, parts: Sequence[PartSheet], added_up: Added, now: datetime) -> None:
        self._write_header(now)
        for line, row in enumerate(self.table.rows, start=FIRST_ROW):
            self._write_unit(line, row)
            self._write_layers(line, row, parts, added_up)
            self._write_parts(line, row, parts)
            self._write_final(line, row, parts, added_up)
        self._write_notes()
        self._set_up_page()

    def _write_header(self, now: datetime) -> None:
        t = self.t
        table = self.table
        title = self.look(plain=True, bold=True, font_size=14)
        self.sheet.write_string(0, 0, unescape_text(t("SCORE SUMMARY")), title)
        subtitle = f"{table.period.cluster_name} · {score_table_words.name_period(table, t)}"
        self.sheet.write_string(1, 0, subtitle, self.look(plain=True, bold=True))
        edition = score_table_words.describe_edition(table, now, t)
        self.sheet.write_string(2, 0, edition, self.look(plain=True, italic=True))
        for column, name in enumerate(self._name_columns()):
            self.sheet.write_string(HEAD_ROW, column, name, self.look.get_header_format())

    def _name_columns(self) -> list[str]:
        t = self.t
        return [
            unescape_text(t("Rank")),
            unescape_text(t("Unit")),
            *(
                name_column(layer, t, of_periods=self.table.period.of_periods)
                for layer in self.layers
            ),
            *(score_table_words.name_part(self.table, part, t) for part in self.table.table.parts),
            unescape_text(t("Late")),
            unescape_text(t("Final points")),
            unescape_text(t("Grade")),
            unescape_text(t("Proposal")),
            unescape_text(t("Remarks")),
        ]

    def _write_unit(self, line: int, row: TableRow) -> None:
        centred = self.look(align="center")
        if row.rank is None:
            self.sheet.write_string(line, RANK, score_table_words.NONE, centred)
        else:
            self.sheet.write_number(line, RANK, row.rank, centred)
        self.sheet.write_string(line, NAME, row.name, self.look())
        self._write_text(line, self.final + 1, row.grade, centred)
        proposed = score_table_words.join_proposals(self.table, row, self.t)
        remarks = "; ".join(self._list_remarks(row))
        self._write_text(line, self.final + 2, proposed, self.look())
        self._write_text(line, self.final + 3, remarks, self.look())
        longest = max(row.name, proposed, remarks, key=len)
        self.sheet.set_row(line, compute_row_height((longest, WORDS_WIDTH, LINE_HEIGHT)))

    def _write_text(self, line: int, column: int, text: str, look: Format) -> None:
        if text:
            self.sheet.write_string(line, column, text, look)
        else:
            self.sheet.write_blank(line, column, None, look)

    def _list_remarks(self, row: TableRow) -> list[str]:
        remarks = [unescape_text(self.t("tied"))] if row.tied else []
        if row.proxy:
            remarks.append(unescape_text(format_who_entered_sheet(row.proxy, self.t)))
        if row.decided_by:
            tiebreak = score_table_words.describe_tiebreak(row.decided_by, self.t)
            remarks.append(unescape_text(self.t("told from equals by: %(by)s", by=tiebreak)))
        return remarks + score_table_words.list_exclusion_grounds(self.table, row, self.t)

    def _write_layers(
        self, line: int, row: TableRow, parts: Sequence[PartSheet], added_up: Added
    ) -> None:
        for column, layer in enumerate(self.layers, start=FIRST_COLUMN):
            formula = "" if WHOLE in row.items else f"={self._format_total(row, layer, parts)}"
            known = added_up[row.sheet_id, layer].sums.final
            self._write_points(line, column, row.layers.get(layer), formula, known)

    def _write_parts(self, line: int, row: TableRow, parts: Sequence[PartSheet]) -> None:
        for column, part in enumerate(parts, start=self.first_part):
            value = row.by_part.get(part.part.code)
            self._write_points(line, column, value, f"={part.sum_of(row, FINAL)}", value)
        self._write_points(line, self.late, row.late_points or None)

    def _write_final(
        self, line: int, row: TableRow, parts: Sequence[PartSheet], added_up: Added
    ) -> None:
        least = self.table.table.scale.final_min
        late = name_cell(line, self.late)
        formula = f"=MAX({least},ROUND({self._format_total(row, FINAL, parts)}-{late},2))"
        known = max(added_up[row.sheet_id, FINAL].sums.final - row.late_points, least)
        self._write_points(
            line, self.final, row.final, "" if WHOLE in row.items else formula, known, bold=True
        )

    def _write_points(
        self,
        line: int,
        column: int,
        value: Decimal | None,
        formula: str = "",
        worked_out: Decimal | None = None,
        *,
        bold: bool = False,
    ) -> None:
        """Write `formula` if its result `worked_out` equals `value`; otherwise write the number."""
        look = self.look(num_format=POINTS, align="right", bold=bold)
        if value is None:
            self.sheet.write_blank(line, column, None, look)
        elif formula and worked_out == value:
            self.sheet.write_formula(line, column, formula, look, float(value))
        else:
            self.sheet.write_number(line, column, float(value), look)

    def _format_total(self, row: TableRow, column: Column, parts: Sequence[PartSheet]) -> str:
        """Return a total's formula: rescaled sections, plus bonus, less deductions."""
        table = self.table.table
        scale = self.table.table.scale
        sections = [part for part in parts if part.part in table.sections]
        base = "+".join(part.sum_of(row, column) for part in sections)
        reachable = "+".join(part.locate_assigned_maximum(row, column) for part in sections)
        total = f"IF({reachable}=0,0,ROUND(({base})*{scale.base_max}/({reachable}),2))"
        for part in parts:
            if part.part == table.bonus:
                total += f"+{part.sum_of(row, column)}"
            elif part.part == table.deductions:
                total += f"-{part.sum_of(row, column)}"
        if not scale.may_exceed_base:
            total = f"MIN({scale.base_max},{total})"
        return f"MAX({scale.final_min},ROUND({total},2))"

    def _write_notes(self) -> None:
        first_line = FIRST_ROW + len(self.table.rows) + 1
        notes = [
            *score_table_words.list_remarks(self.table, self.t),
            *score_table_words.state_usual_method(self.table, self.t),
            unescape_text(
                self.t("Totals are live; ranks, grades and proposals are those of the time above.")
            ),
        ]
        for line, note in enumerate(notes, start=first_line):
            self.sheet.write_string(line, 0, note, self.look(plain=True, italic=True))

    def _set_up_page(self) -> None:
        sheet = self.sheet
        sheet.set_column(RANK, RANK, RANK_WIDTH)
        sheet.set_column(NAME, NAME, NAME_WIDTH)
        sheet.set_column(FIRST_COLUMN, self.final + 1, POINTS_WIDTH)
        # Where an item deducts for lateness, this column would read as if nobody had been late.
        if not any(row.late_points for row in self.table.rows):
            sheet.set_column(self.late, self.late, POINTS_WIDTH, None, {"hidden": True})
        sheet.set_column(self.final + 2, self.final + 3, WORDS_WIDTH)
        sheet.set_row(HEAD_ROW, HEAD_HEIGHT)
        sheet.freeze_panes(FIRST_ROW, FIRST_COLUMN)
        sheet.repeat_rows(HEAD_ROW)
        sheet.fit_to_pages(1, 0)
