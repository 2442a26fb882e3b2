"""The rows that a file yields, and the transcript that is read from them and stored."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from decimal import Decimal
from enum import StrEnum
from typing import Any

from models.criteria.rules.import_report import Unused, UnusedKind


class RowKind(StrEnum):
    """What a row of the file is in the criteria table."""

    PART = "part"
    CEILING = "ceiling"  # a heading at any depth counts its rows up to its own points
    SUM = "sum"  # or is worth their sum, whatever points it states
    GROUP = "group"
    ITEM = "item"
    WHOLE = "whole"  # one item, which the rows inside explain
    LEVELS = "levels"  # one item, of whose rows one is chosen
    NOTE = "note"
    BONUS = "bonus"
    DEDUCTION = "deduction"
    TOTAL = "total"
    SKIP = "skip"
    # The last four are only ever read, not chosen.
    JOINED = "joined"  # one item with the row whose merged cell of points it shares
    HEADING = "heading"
    LEVEL = "level"
    UNUSED = "unused"


STANDARD = (RowKind.PART, RowKind.GROUP, RowKind.ITEM, RowKind.WHOLE, RowKind.LEVELS)
ASIDE = (RowKind.BONUS, RowKind.DEDUCTION)
SUMMING = (RowKind.CEILING, RowKind.SUM)
"""These say how a heading counts its rows, and never move one."""
ALL_TABLES = "all"
"""In place of a table's index: all tables of the file are read as one."""
FULL_SCALE = 100
USUAL_SCALES = (10, 50, 100, 200, 500, 1000)
UNREAD_PAGE = "Trang {number} (ảnh quét, không đọc được)"
"""Stands in the document's text for a scanned page, and so is in the document's language."""


class Direction(StrEnum):
    """How the prices of a row count where their own sentences do not say it."""

    MINUS = "minus"
    PLUS = "plus"
    FREE = "free"  # no rule applies: units type the points
    READ = "read"  # the row stays as it is read


SIGNS = (Direction.MINUS, Direction.PLUS)


class Times(StrEnum):
    """How often an amount counts."""

    ONCE = "once"
    EACH = "each"


class BonusPlace(StrEnum):
    """Whether the bonuses below a heading count within its points."""

    INSIDE = "inside"
    OUTSIDE = "outside"


@dataclass(frozen=True, slots=True)
class FileRow:
    """A file's row, or a paragraph if `loose`. A merged cell's text is in its first column."""

    cells: tuple[str, ...]
    loose: bool = False
    bold: bool = False
    indent: int = 0
    """How far the row's words are indented; only the order of the values matters."""
    hidden: bool = False
    table: int = 0
    """Which table of the file the row belongs to."""
    sheet: str = ""
    at: int = -1
    """Its position among the file's rows that hold something."""
    merged: Sequence[int] = field(default=(), compare=False)
    """The columns in which a cell of the row above reaches down into this row."""
    collapsed: bool = field(default=False, compare=False)
    """It is `hidden` only as a filter hides a row: it is not struck out, nor its sheet hidden."""

    @property
    def text(self) -> str:
        """The filled cells, separated by bars."""
        return " | ".join(filter(None, self.cells))

    @property
    def is_unread_page(self) -> bool:
        """Whether it stands for a page that could not be read."""
        return self.hidden and self.text.endswith(UNREAD_PAGE.partition("}")[2])


@dataclass(frozen=True, slots=True)
class Line:
    """A table's row. `more` says how points are given; `CellAmount` explains `each` and `up_to`."""

    level: int
    number: str
    name: str
    points: Decimal | None = None
    each: bool = False
    more: str = ""
    proof: str = ""
    up_to: bool = False
    scorer: str = ""
    """The body from outside the cluster that scores it."""
    written: str = ""
    """The cell of points as the file has it, such as "30-<41"."""
    plus: Decimal | None = None
    minus: Decimal | None = None
    """The columns for bonus and deduction, without sign; 0 where they hold words."""
    levels: bool = False
    """The sums show that only one of the lines inside counts."""
    counted: bool = False
    """The sums count it among the standard points, although it is called a bonus."""
    unused: tuple[Unused, ...] = ()
    """What the file has in or after this row that is no part of any line."""
    assumed: bool = False
    """The file has no such row; the head is asked for its points."""
    row: int = -1
    cell: int = -1
    """The row and the column of the file in which its name stands."""
    joined_rows: tuple[int, ...] = ()
    """The further rows beside its merged cell of points, whose names are part of its own."""
    marked: str = ""
    """The `RowKind` that the file's owner has given it."""
    summing: str = ""
    """Which of `SUMMING` the file's owner has chosen for it."""
    direction: str = ""
    """The `Direction` that its column, its heading or the file's owner gives it."""
    is_unsigned: bool = False
    """It stands with the bonuses only until its direction is chosen."""
    times: str = ""
    """The `Times` that its column, its heading or the file's owner gives it."""
    is_waived: bool = False
    """The file's owner has chosen to count without its proviso."""
    bonus_place: str = ""
    """The `BonusPlace` that the file's owner has chosen for the bonuses below it, or in it."""
    is_typed: bool = False
    """The file's owner has typed its points."""
    loss_limit: Decimal | None = None
    gain_limit: Decimal | None = None
    """The most that the rows below it take and add together, as the file's owner has chosen."""
    rule: str = ""
    terms: str = ""
    """The row editor's rule that the file's owner has chosen, and what she has typed for it."""

    @property
    def is_scored(self) -> bool:
        """Whether the line states standard points of its own, as opposed to a price or nothing."""
        return self.points is not None and self.points > 0 and not self.each

    @property
    def text(self) -> str:
        """The name and the explanation."""
        return f"{self.name}\n{self.more}".strip()


@dataclass(frozen=True, slots=True)
class Grade:
    """A grade that the file names, and the fewest points that reach it."""

    name: str
    least: Decimal


@dataclass(frozen=True, slots=True)
class Transcript:
    """A table as its file has it. `total`: the sum that the file itself names."""

    title: str
    year: int | None
    total: Decimal | None
    lines: tuple[Line, ...]
    name: str
    """What tells it from the file's other tables."""
    grades: tuple[Grade, ...] = ()
    unused: tuple[Unused, ...] = ()
    """What was left out above the first line."""
    sent_for: int | None = None
    """The year on whose screen the file was sent."""
    grade_rows: tuple[int, ...] = ()
    """The rows of the file that the grades were read from."""
    total_row: int = -1
    """The row of the total, if that may include the bonuses above it."""
    replaced_total: Decimal | None = None
    """The file's own total, if its owner has typed another."""
    loss_limit: Decimal | None = None
    gain_limit: Decimal | None = None
    """The limits that the file's owner has chosen for the table's deductions and bonuses."""
    is_total_capped: bool = False
    """The file's owner has chosen that bonuses do not lift a sheet above the total."""


def serialize_transcript(transcript: Transcript) -> dict[str, Any]:
    """Convert a transcript to plain values for storage."""
    return asdict(transcript)


def deserialize_transcript(data: Mapping[str, Any]) -> Transcript:
    """Restore a stored transcript. Numbers may have become text, and newer keys may be missing."""
    return Transcript(
        title=data["title"],
        year=data["year"],
        total=_restore_number(data["total"]),
        lines=tuple(map(_restore_line, data["lines"])),
        name=data.get("name") or data["title"] or next((x["name"] for x in data["lines"]), ""),
        grades=tuple(
            Grade(grade["name"], Decimal(grade["least"])) for grade in data.get("grades", ())
        ),
        unused=tuple(map(_restore_unused, data.get("unused", ()))),
        sent_for=data.get("sent_for"),
        total_row=data.get("total_row", -1),
    )


def restore_rows(data: Sequence[Mapping[str, Any]]) -> tuple[FileRow, ...]:
    """Restore rows that were stored as dictionaries."""
    return tuple(FileRow(**{**row, "cells": tuple(row["cells"])}) for row in data)


def _restore_line(data: Mapping[str, Any]) -> Line:
    values = dict(data)
    values |= {key: _restore_number(data.get(key)) for key in ("points", "plus", "minus")}
    values["unused"] = tuple(map(_restore_unused, data.get("unused", ())))
    values["joined_rows"] = tuple(data.get("joined_rows", ()))
    return Line(**values)


def _restore_unused(data: Mapping[str, Any]) -> Unused:
    points = _restore_number(data["points"])
    return Unused(UnusedKind(data["kind"]), data["text"], number=data["number"], points=points)


def _restore_number(value: Any) -> Decimal | None:
    return None if value is None else Decimal(value)
