"""A sheet that is entered for another unit, as a grid. It fills the same draft as the chat."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from decimal import Decimal
from functools import cached_property

from handlers.scoring.grids.base import SheetGrid, make_key
from handlers.scoring.grids.pasting import prepare_paste
from handlers.scoring.sheets.cells import format_answer_for_cell
from handlers.scoring.sheets.importing.filled_table_view import name_total
from handlers.scoring.sheets.importing.pasting.column import split_column
from handlers.scoring.sheets.on_behalf.proxy import is_saved, open_draft, preview_draft
from handlers.scoring.wording.item_view import format_answer, is_in_points
from handlers.toolkit.grid import (
    Cell,
    Column,
    Edit,
    Paste,
    Row,
    Summary,
    make_change_digest,
    write_number,
)
from handlers.toolkit.layout import Figure, Status
from handlers.toolkit.route import pack
from handlers.toolkit.screen import button
from handlers.toolkit.turn import Turn
from models.criteria.rules.answers import NOTE_LIMIT
from models.criteria.rules.items import compute_item_points
from models.criteria.rules.readings import parse_points_or_result
from models.criteria.rules.table import CriteriaTable, Item
from models.scoring.queries.sheets.sheet import load_sheet_table
from models.scoring.rules.totals_only import WHOLE, list_scorable
from models.shared.refusals import Refusal
from models.shared.text import clean_lines
from models.shared.topic_versions import make_draft_topic

TOTAL_KEY = "total"


class ProxyGrid(SheetGrid):
    """Points of items, parts or the whole sheet, for the head and the secretary."""

    subtotal_column = "answer"
    draft_route = "proxy.show"

    def open(self, *, lock: bool) -> None:
        del lock  # the draft is locked with the card that keeps it
        self.found, self.draft = open_draft(self.turn, self.subject_id)

    @cached_property
    def table(self) -> CriteriaTable:
        return load_sheet_table(self.turn.session, self.found, draft=True).table

    @cached_property
    def totals(self) -> dict[str, Item]:
        """The items that stand for a part or for the whole sheet, by the keys of their rows."""
        items = list_scorable(self.table)
        parts = {make_key(part): items[part.code] for part in self.table.parts}
        return {**parts, TOTAL_KEY: items[WHOLE]}

    def read_revision(self) -> str:
        return make_change_digest(self.draft.kept)

    @classmethod
    def list_topics(cls, turn: Turn, subject_id: int) -> set[str]:
        return super().list_topics(turn, subject_id) | {make_draft_topic(turn.chat_id)}

    def name_columns(self) -> dict[Column, str]:
        t = self.t
        return {
            "name": t("Content"),
            "maximum": t("Out of"),
            "points": t("Points"),
            "answer": t("Result"),
            "note": t("Note"),
        }

    def summarize(self) -> Summary:
        t = self.t
        view = preview_draft(self.turn, self.found, self.draft)
        status = (
            Status(t("Entered"), "good")
            if is_saved(self.turn, self.found, self.draft)
            else Status(t("Unsent draft"), "waiting")
        )
        return Summary(
            title=t("Entering for %(unit)s", unit=self.found.unit_name),
            status=status,
            context=t("Fill in the total, or the parts, or the items."),
            figure=Figure(t.points(view.points), f"/{t.points(self.table.scale.base_max)}"),
            links=(button(t("Check and save"), "proxy.show", self.subject_id, style="primary"),),
            subtotals=self.write_subtotals({**view.totals.by_part, **view.totals.by_group}),
        )

    def list_keys(self) -> Iterable[str]:
        return (*self.nodes, TOTAL_KEY)

    def read_row(self, key: str) -> Row:
        if (item := self.totals.get(key)) is None:
            return super().read_row(key)
        cell = Cell("points", write_number(self.draft.totals.get(item.code), self.t))
        columns = self.describe(item)
        columns["points"] = cell
        return Row(key, name_total(item.label, self.t), columns, is_heading=True)

    def read_item(self, item: Item) -> Row:
        columns = self.describe(item)
        value = ""
        if answer := self.draft.answers.get(item.code):
            working = compute_item_points(
                item, answer, assigned_target=self.found.targets.get(item.code)
            )
            points = None if answer.not_assigned else working.points
            value = write_number(points, self.t) or format_answer_for_cell(answer, self.t)
            columns["answer"] = (
                "" if is_in_points(item, answer) else format_answer(item, answer, self.t)
            )
        columns["points"] = Cell("points", value)
        columns["note"] = Cell("note", self.draft.notes.get(item.code, ""))
        return Row(make_key(item), item.label, columns, hint=self.draft.warnings.get(item.code, ""))

    def write(self, edit: Edit, values: Mapping[str, str]) -> None:
        draft = self.draft
        item = self.totals.get(edit.key) or self.find_item(edit.key)
        if text := edit.values.get("points"):
            answer = parse_points_or_result(item, text, self.found.targets.get(item.code))
            draft.put(self.table, item.code, answer)
        elif "points" in edit.values:
            draft.answers.pop(item.code, None)
            draft.totals.pop(item.code, None)
        if note := values.get("note"):
            draft.notes[item.code] = clean_lines(note, NOTE_LIMIT)
        else:
            draft.notes.pop(item.code, None)

    def hand_over_paste(self, paste: Paste) -> tuple[str, str]:
        # In a part's row, a column may hold just the totals of the parts.
        may_be_totals = paste.key in self.totals and split_column(paste.text.strip())
        text = paste.text if may_be_totals else prepare_paste(self, paste, _can_read)
        return pack(self.draft_route, self.subject_id), text

    def finish_writing(self) -> None:
        self.turn = replace(self.turn, kept=self.draft.kept)


def _can_read(item: Item, text: str, target: Decimal | None) -> bool:
    try:
        parse_points_or_result(item, text, target)
    except Refusal:
        return False
    return True
