"""A worksheet for wide screens: what it shows, and how one of its rows is saved."""

from abc import ABC, abstractmethod
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from decimal import Decimal
from hashlib import sha256
from itertools import zip_longest
from typing import ClassVar, Literal

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Attachment, Figure, Status
from handlers.toolkit.screen import Button, to_plain_text
from handlers.toolkit.turn import Turn, Upload
from models.shared.refusals import FileNotExpected, Refusal, UnknownButton

Column = Literal["name", "maximum", "answer", "points", "evidence", "note"]


def make_change_digest(*parts: object) -> str:
    """Return a short digest by which a change of these values is noticed."""
    return sha256(repr(parts).encode()).hexdigest()[:10]


def write_number(value: Decimal | int | None, t: Translator) -> str:
    """Write a number as it is typed: grouped thousands could be read back as decimals."""
    text = "" if value is None else f"{Decimal(value).normalize():f}"
    return text.replace(".", ",") if t.locale == "vi" else text


@dataclass(frozen=True, slots=True)
class Cell:
    """A value that can be edited, written as it would be typed."""

    name: str
    value: str
    unit: str = ""
    placeholder: str = ""
    choices: tuple[tuple[str, str], ...] = ()
    """Values with their labels, where nothing else can be answered."""
    proposed: str = ""
    """A value that one press accepts."""

    @property
    def stamp(self) -> str:
        """Comes back with an edit, and so tells which value the person has replaced."""
        return make_change_digest(self.value.strip())

    @property
    def label(self) -> str:
        """The value as the person reads it."""
        return dict(self.choices).get(self.value, self.value)


@dataclass(frozen=True, slots=True)
class Press:
    """A button in a row. `Grid.press` gets its payload, which names what the person has seen."""

    label: str
    payload: str


@dataclass(frozen=True, slots=True)
class Row:
    """An item or a heading. Its key stops matching once the row means something else."""

    key: str
    code: str
    columns: Mapping[Column, str | Cell | Status]
    is_heading: bool = False
    hint: str = ""
    below: tuple[tuple[str, Cell | str], ...] = ()
    """Labelled lines under the item, such as a count for each kind of violation."""
    changed_by: str = ""
    takes_files: bool = False
    target: Cell | None = None
    """A second cell in the column `answer`."""
    presses: tuple[Press, ...] | None = None
    """None where the grid never has any."""

    @property
    def stamp(self) -> str:
        """Changes with anything that the row shows."""
        return make_change_digest(self)

    @property
    def cells(self) -> dict[str, Cell]:
        """The editable cells by name."""
        values = (*self.columns.values(), self.target, *(value for _, value in self.below))
        return {cell.name: cell for cell in values if isinstance(cell, Cell)}


@dataclass(frozen=True, slots=True)
class Summary:
    """What stands above the rows, and the subtotals by the keys of their headings."""

    title: str
    status: Status
    context: str
    figure: Figure
    links: tuple[Button, ...]
    subtotals: Mapping[str, str]
    warning: str = ""


@dataclass(frozen=True, slots=True)
class RowDetail:
    """What is shown beside a row."""

    title: str
    text: str
    links: tuple[Button, ...] = ()
    attachments: tuple[Attachment, ...] = ()


@dataclass(slots=True)
class Edit:
    """New values for cells of one row, and the stamps of the values that they replace."""

    key: str
    values: dict[str, str] = field(default_factory=dict, repr=False)
    expected: dict[str, str] = field(default_factory=dict)
    confirmed: bool = False
    """The person stands by a value that looked like a slip."""
    pressed: str = ""
    """The payload of the row's button that was pressed."""


@dataclass(frozen=True, slots=True)
class CellCorrection:
    """What a doubtful cell was probably meant to hold; one press saves it."""

    cell: str
    value: str
    label: str


@dataclass(frozen=True, slots=True)
class Paste:
    """A text that was pasted into a row's cell, and its lines of cells."""

    key: str
    cell: str
    text: str = field(repr=False)
    lines: Sequence[Sequence[str]] = field(repr=False)

    @property
    def columns(self) -> list[tuple[str, ...]]:
        """The columns that hold something."""
        return list(filter(any, zip_longest(*self.lines, fillvalue="")))


class NotSavedError(Exception):
    """An edit is rolled back. After a doubt or a conflict the person may insist on it.

    An incomplete edit is right so far, but waits for another cell of its row.
    """

    def __init__(
        self,
        why: str,
        kind: Literal["refused", "doubt", "conflict", "incomplete"] = "refused",
        correction: CellCorrection | None = None,
    ) -> None:
        super().__init__(kind)
        self.why = to_plain_text(why, len(why))
        self.kind = kind
        self.correction = correction


class Grid(ABC):
    """One person's worksheet during one transaction. Opening it checks their right to see it."""

    subtotal_column: ClassVar[Column] = "points"
    opens_detail: ClassVar[bool] = False
    """The detail of the current row is shown without being asked for."""
    may_move: ClassVar[bool] = False
    """A write may change `subject_id`, and with it the address."""
    draft_route: ClassVar[str] = ""
    """The screen whose unsent draft the grid edits in `turn.kept`, if it writes to no table."""
    rows_at_once: ClassVar[int] = 400
    """The most rows that one transaction saves. On SQLite everybody else waits for it."""

    def __init__(self, turn: Turn, subject_id: int, *, lock: bool = False) -> None:
        self.turn = turn
        self.t = turn.t
        self.subject_id = subject_id
        self.replaced: dict[str, str] = {}
        """The stamps that the cells of saved rows had before, by `<row>.<cell>`."""
        self.open(lock=lock)

    @abstractmethod
    def open(self, *, lock: bool) -> None:
        """Check the right to read; with `lock`, make other writers wait for this transaction."""

    @abstractmethod
    def read_revision(self) -> str:
        """Return a value that changes with the rows, without loading them."""

    @classmethod
    def list_topics(cls, _turn: Turn, _subject_id: int) -> set[str]:
        """Return topics of which one is invalidated whenever somebody changes the revision."""
        return set()

    def list_deadlines(self) -> Iterable[datetime]:
        """Return the moments after which the revision changes by itself, apart from midnight."""
        return ()

    @abstractmethod
    def name_columns(self) -> dict[Column, str]:
        """Return the columns with their titles, in order."""

    @abstractmethod
    def summarize(self) -> Summary:
        """Return the title, the totals and the links."""

    @abstractmethod
    def list_keys(self) -> Iterable[str]:
        """Return the keys of all rows, in order."""

    @abstractmethod
    def read_row(self, key: str) -> Row:
        """Return a row. Raises TableChanged if no row has this key."""

    def read_detail(self, _key: str) -> RowDetail:
        """Return what is shown beside a row, where the grid has the column `evidence`."""
        raise UnknownButton

    def read_rows(self) -> list[Row]:
        """Return all rows, in order."""
        return [self.read_row(key) for key in self.list_keys()]

    @abstractmethod
    def fit_paste(self, paste: Paste) -> list[Edit]:
        """Return the edits of a paste whose cells are certain, as if it was typed; else none."""

    @abstractmethod
    def hand_over_paste(self, paste: Paste) -> tuple[str, str]:
        """Return the screen that previews any other paste, and the text to send there.

        Raises NotSavedError or a Refusal that says what to paste instead.
        """

    @abstractmethod
    def write(self, edit: Edit, values: Mapping[str, str]) -> None:
        """Store an edit; `values` has all cells of the edited row."""

    def finish_writing(self) -> None:  # noqa: B027 - a grid need not leave anything for the end
        """Do once what all writes need, such as adding up; later reads then show them."""

    def press(self, _key: str, _payload: str) -> None:
        """Do what a row's button stands for; later reads show it."""
        raise UnknownButton

    def list_affected(self, keys: Iterable[str]) -> set[str]:
        """Return the rows that may look different once these have been saved."""
        return set(keys)

    def attach(self, _key: str, _upload: Upload) -> None:
        """Add a file to a row."""
        raise FileNotExpected

    def save(self, edit: Edit) -> None:
        """Store one edit as `save_all` does, and raise its fault."""
        if faults := self.save_all([edit]):
            raise faults[edit.key]

    def save_all(self, edits: Sequence[Edit]) -> dict[str, NotSavedError | Refusal]:
        """Store edits, and return the faults by row. If there is any, the caller must roll back.

        An edit may not replace a value that the person has not seen. Only the stored form tells
        whether two texts mean the same ("92.5", "92,50"), so that check follows the write. An edit
        that arrives twice changes nothing the second time, and is therefore no conflict.
        """
        faults: dict[str, NotSavedError | Refusal] = {}
        written = []
        for edit in (edit for edit in edits if edit.values or not edit.pressed):
            try:
                written.append((edit, self._write_row(edit)))
            except (NotSavedError, Refusal) as fault:
                faults[edit.key] = fault
        if written:
            self.finish_writing()
        for edit, before in written:
            if conflict := self._find_conflict(edit, before):
                faults[edit.key] = conflict
        for edit in (edit for edit in edits if edit.pressed):
            try:
                self.press(edit.key, edit.pressed)
            except (NotSavedError, Refusal) as fault:
                faults[edit.key] = fault
        return faults

    def _write_row(self, edit: Edit) -> Row:
        """Write an edit, note the stamps that it replaces, and return the row as it was."""
        before = self.read_row(edit.key)
        cells = before.cells
        if not edit.values.keys() <= cells.keys():
            raise NotSavedError(self.t("This row can no longer be changed."))
        self.write(edit, {name: cell.value for name, cell in cells.items()} | edit.values)
        self.replaced |= {f"{edit.key}.{name}": cell.stamp for name, cell in cells.items()}
        return before

    def _find_conflict(self, edit: Edit, before: Row) -> NotSavedError | None:
        for name, cell in before.cells.items():
            is_unseen = edit.expected.get(name, cell.stamp) != cell.stamp
            if is_unseen and self.read_row(edit.key).cells[name].value != cell.value:
                why = self.t(
                    "%(who)s has just changed this to “%(value)s”.",
                    who=before.changed_by or self.t("Another window"),
                    value=to_plain_text(cell.label, 200),
                )
                return NotSavedError(why, "conflict")
        return None
