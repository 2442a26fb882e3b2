"""The outline of a criteria table as a grid: wording and points are edited in place."""

from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property

from handlers.criteria import outline_view as view
from handlers.criteria.import_report_view import describe_sum_mismatch
from handlers.criteria.outline import load_editable_table, save_table
from handlers.toolkit.grid import (
    Cell,
    Column,
    Edit,
    Grid,
    NotSavedError,
    Paste,
    Row,
    RowDetail,
    Summary,
    make_change_digest,
    write_number,
)
from handlers.toolkit.grid_paste import fit_figures
from handlers.toolkit.layout import Figure, Status
from handlers.toolkit.screen import button, join_lines
from handlers.toolkit.turn import Turn
from models.criteria.queries import Editable, require_version
from models.criteria.refusals import TableChanged
from models.criteria.rules.editing import rows
from models.criteria.rules.editing.lines import write_lines
from models.criteria.rules.editing.values import require_valid
from models.criteria.rules.import_report import MOST_UNUSED
from models.criteria.rules.kinds.rule import SECTIONS
from models.criteria.rules.validation import MOST_ROWS
from models.criteria.tables import SetState
from models.shared.refusals import Refusal
from models.shared.topic_names import make_criteria_topic

DIFFERENCES_SHOWN = 3


class OutlineGrid(Grid):
    """A version of a table, for the head. Editing an adopted version moves on to a new draft."""

    subtotal_column = "maximum"
    may_move = True
    rows_at_once = MOST_ROWS + MOST_UNUSED  # a paste of any size is one step of undo

    def open(self, *, lock: bool) -> None:
        require_version(self.turn.session, self.turn.me, self.subject_id, lock=lock)

    @cached_property
    def table(self) -> Editable:
        """The version with all its lines."""
        return load_editable_table(self.turn, self.subject_id)

    @cached_property
    def indexes(self) -> dict[str, int]:
        """The lines' indexes by their keys, all of which change when a line is added or moved."""
        shape = make_change_digest(
            [(line.area, line.code, line.depth) for line in self.table.lines]
        )
        return {f"{shape}-{index}": index for index in self.table.listed}

    def read_revision(self) -> str:
        return require_version(self.turn.session, self.turn.me, self.subject_id).stamp

    @classmethod
    def list_topics(cls, _turn: Turn, subject_id: int) -> set[str]:
        return {make_criteria_topic(subject_id)}

    def name_columns(self) -> dict[Column, str]:
        t = self.t
        return {"name": t("Content"), "maximum": t("Out of"), "evidence": t("How it is scored")}

    def summarize(self) -> Summary:
        t = self.t
        table = self.table
        is_draft = table.state == SetState.DRAFT
        differences = table.differences[:DIFFERENCES_SHOWN]
        draft_note = (
            t("Unsent draft")
            if is_draft
            else t("A change makes a new draft. This version stays as it is.")
        )
        return Summary(
            title=t("Criteria table %(year)s", year=table.data["year"]),
            status=Status(t("Version %(number)s", number=table.version)),
            context=draft_note,
            figure=Figure(t.points(table.total), t("points")),
            links=(
                button(t("Other actions"), "outline.show", table.set_id),
                button(t("Done editing"), "criteria.preview", table.set_id, style="primary"),
            ),
            subtotals={
                key: write_number(line.points, t)
                for key, index in self.indexes.items()
                if (line := table.lines[index]).area == SECTIONS and line.is_heading
            },
            warning=join_lines(
                *(describe_sum_mismatch(self.table, stated, t) for stated in differences)
            ),
        )

    def list_keys(self) -> Iterable[str]:
        return self.indexes

    def _find_index(self, key: str) -> int:
        if key not in self.indexes:
            raise TableChanged
        return self.indexes[key]

    def read_row(self, key: str) -> Row:
        at = rows.Cursor(self.table.lines, self._find_index(key))
        line = at.line
        points = write_number(at.line.points, self.t)
        has_points = line.area and not (line.area == SECTIONS and line.is_heading)
        columns: dict[Column, str | Cell] = {
            "name": Cell("name", line.name) if line.area else line.name,
            "maximum": Cell("points", points) if has_points else points,
            "evidence": self._name_rule(at),
        }
        return Row(key, line.label, columns, is_heading=line.is_heading)

    def _name_rule(self, at: rows.Cursor) -> str:
        if at.line.is_heading:
            return self.t("Subtotal")
        rule = view.describe_rule(at.line, self.t)
        return rule[0] if rule else view.describe_row_kind(at, self.t)

    def read_detail(self, key: str) -> RowDetail:
        screen = view.render_row(self.table, self._find_index(key), self.t)
        menus = (
            choice for row in screen.rows for choice in row if choice.to.startswith("outline.menu")
        )
        return RowDetail(self.t("How it is scored"), screen.text, tuple(menus))

    def write(self, edit: Edit, values: Mapping[str, str]) -> None:
        at = rows.Cursor(self.table.lines, self._find_index(edit.key))
        wording, points = (values[x] if x in edit.values else None for x in ("name", "points"))
        rows.edit_cells(at, wording, points)

    def fit_paste(self, paste: Paste) -> list[Edit]:
        return fit_figures(self.read_rows(), paste) if paste.cell == "points" else []

    def hand_over_paste(self, _paste: Paste) -> tuple[str, str]:
        raise NotSavedError(
            self.t(
                "Copy only the items' points, without headings, subtotals or empty cells. Send a "
                "whole table under Scoring → Criteria table."
            )
        )

    def finish_writing(self) -> None:
        data = write_lines(self.table.data, self.table.lines)
        require_valid(data)
        self.table = save_table(self.turn, self.table, data)
        self.subject_id = self.table.set_id

    def save_all(self, edits: Sequence[Edit]) -> dict[str, NotSavedError | Refusal]:
        try:
            return super().save_all(edits)
        except Refusal as refusal:  # of the table as a whole, such as too large a total
            return dict.fromkeys((edit.key for edit in edits), refusal)
