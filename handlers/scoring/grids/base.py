"""What the grids of a sheet share: its criteria table as rows, and the evidence beside them."""

from abc import abstractmethod
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from decimal import Decimal
from functools import cached_property, lru_cache

from handlers.scoring.sheets.attachments.evidence_view import preview_files
from handlers.scoring.sheets.attachments.evidence_words import (
    format_decision_reference,
    list_reuse_warnings,
)
from handlers.scoring.sheets.importing.pasting.column import read_column, split_column
from handlers.toolkit.formatting import format_standard_points, format_with_code
from handlers.toolkit.grid import (
    Cell,
    Column,
    Edit,
    Grid,
    Paste,
    Row,
    RowDetail,
    make_change_digest,
)
from handlers.toolkit.grid_paste import fit_figures
from handlers.toolkit.layout import Status
from handlers.toolkit.screen import Button, join_lines
from handlers.toolkit.turn import Turn
from models.criteria.refusals import TableChanged
from models.criteria.rules.table import CriteriaTable, Group, Item, walk_tree
from models.scoring.access import OpenSheet
from models.scoring.queries.sheet_deadlines import compute_sheet_closing, get_sheet_deadline
from models.scoring.queries.sheets.evidence import Uses, list_evidence_pieces
from models.scoring.queries.sheets.revision import find_last_change
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, load_sheet_status
from models.scoring.rules.evidence import get_link_host
from models.shared.refusals import Refusal
from models.shared.topic_names import make_sheet_topic

_stamp_cached = lru_cache(maxsize=5000)(make_change_digest)


def make_key(node: Group | Item) -> str:
    """Return a row's key. It covers the name, as another table may use the same code."""
    return _stamp_cached(node.code, node.name_vi, isinstance(node, Item) and node.kind.value)


class SheetGrid(Grid):
    """A grid with a row for each heading and item of a sheet."""

    found: OpenSheet

    @property
    @abstractmethod
    def table(self) -> CriteriaTable:
        """The criteria that the reader sees."""

    @abstractmethod
    def read_item(self, item: Item) -> Row:
        """Return an item's row."""

    @cached_property
    def nodes(self) -> dict[str, Group | Item]:
        """The headings and items by their keys."""
        return {make_key(node): node for node in walk_tree(self.table.parts)}

    def read_revision(self) -> str:
        status = load_sheet_status(self.found, self.turn.now)
        last = find_last_change(self.turn.session, self.subject_id)
        timing = status.editable, status.period.stage, status.due_at, status.late_days
        return make_change_digest(last, timing, self.found.targets)

    @classmethod
    def list_topics(cls, _turn: Turn, subject_id: int) -> set[str]:
        return {make_sheet_topic(subject_id)}

    def list_deadlines(self) -> Iterable[datetime]:
        sheet = self.found.sheet
        period = self.found.period
        return get_sheet_deadline(sheet, period), compute_sheet_closing(sheet, period)

    def list_keys(self) -> Iterable[str]:
        return self.nodes

    def read_row(self, key: str) -> Row:
        node = self.nodes.get(key)
        if isinstance(node, Group):
            return Row(key, node.label, self.describe(node), is_heading=True)
        return self.read_item(self.find_item(key))

    def find_item(self, key: str) -> Item:
        """Return the item with this key. Raises TableChanged."""
        node = self.nodes.get(key)
        if not isinstance(node, Item):
            raise TableChanged
        return node

    def is_read_otherwise(self, paste: Paste, keys: Iterable[str]) -> bool:
        """Say whether a column is that of the whole table, and so not for just these rows."""
        try:
            filled = read_column(split_column(paste.text.strip()), self.table)
        except Refusal:
            return False
        return filled.answers.keys() != {self.nodes[key].code for key in keys}

    def fit_paste(self, paste: Paste) -> list[Edit]:
        edits = fit_figures(self.read_rows(), paste)
        return [] if self.is_read_otherwise(paste, (edit.key for edit in edits)) else edits

    def describe(self, node: Group | Item) -> dict[Column, str | Cell | Status]:
        """Return the columns that come from the criteria table."""
        return {
            "name": self.t.pick(node.name_vi, node.name_en),
            "maximum": format_standard_points(node, self.t),
        }

    def write_subtotals(self, by_part: Mapping[str, Decimal]) -> dict[str, str]:
        """Return the points of parts and limited groups by their keys; deductions are negative."""
        return {
            make_key(group): self.t.points(-points if part is self.table.deductions else points)
            for part in self.table.parts
            for group in (part, *part.limited)
            for points in [by_part.get(group.code, Decimal(0))]
        }

    def count_evidence(self, state: ItemState) -> str | Status:
        """Say how much evidence an item has, or that its points wait for some."""
        if state.unproven:
            return Status(self.t("Needs evidence"), "waiting")
        count = state.proof.pieces
        return self.t.n("%(count)s attachment", "%(count)s attachments", count) if count else ""

    def show_evidence(
        self, view: SheetDetails, item: Item, text: str, uses: Uses, links: Sequence[Button]
    ) -> RowDetail:
        """Return `text` with the item's evidence, and warnings about what is used elsewhere."""
        t = self.t
        pieces = list(
            filter(
                view.shows_piece,
                list_evidence_pieces(self.turn.session, self.subject_id, item.code),
            )
        )
        remarks = (
            join_lines(
                piece.caption,
                format_decision_reference(piece, t),
                *list_reuse_warnings(piece, uses.get(piece.evidence_id, ()), t),
            )
            for piece in pieces
        )
        return RowDetail(
            format_with_code(item, t),
            join_lines(text, *remarks),
            (
                *links,
                *(Button(get_link_host(piece.url), url=piece.url) for piece in pieces if piece.url),
            ),
            preview_files(pieces),
        )
