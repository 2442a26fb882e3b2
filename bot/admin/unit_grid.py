"""The grid on which a list of units is checked. All its state is in the form's own fields."""

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from handlers.toolkit.file_grid import (
    GLIMPSE,
    FileCell,
    FileGrid,
    Fix,
    GridControl,
    GridQuestion,
    GridRow,
    Section,
    list_changes,
    name_columns,
    offer_choice,
    shorten_cell,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Status
from models.admin.rules.unit_list import (
    NAME,
    OFFICE,
    PERSON,
    SKIP,
    Cells,
    ListedUnit,
    add_short_names,
    find_stated_count,
    list_divisions,
    list_roles,
    read_list,
)
from models.people.rules.roster_check import FEWEST_UNITS, MOST_UNITS
from models.shared.refusals import UnknownButton

MOST_ROWS = 4 * MOST_UNITS
_UNIT = "unit"
_WHOLE = "whole"
_DIVIDE = "divide"


@dataclass(slots=True)
class UnitLine:
    """A row of the list. Its `slot` numbers its fields; `name` is the unit that it would make."""

    slot: int
    cells: list[str]
    name: str
    is_doubtful: bool = False
    """It may be a unit although it is left out, or several although it is one."""


@dataclass(slots=True)
class UnitForm:
    """The list's rows, the roles of its columns, and the units by the slots of their rows."""

    lines: list[UnitLine]
    roles: dict[int, str]
    units: dict[int, ListedUnit]

    @classmethod
    def read(cls, rows: Sequence[Cells], roles: Mapping[int, str] | None = None) -> UnitForm:
        """Read a list. Its units get the first slots; of a long paper only they are kept."""
        listed = read_list(rows, roles)
        if len(listed) > MOST_ROWS:
            listed = [row for row in listed if row.is_unit or row.is_doubtful]
        order = sorted(range(len(listed)), key=lambda at: not listed[at].is_unit)
        slots = {at: slot for slot, at in enumerate(order)}
        lines = [
            UnitLine(
                slots[at],
                [*map(shorten_cell, row.cells)],
                row.unit.name,
                row.is_doubtful or row.is_unit,
            )
            for at, row in enumerate(listed)
        ]
        units = {slots[at]: row.unit for at, row in enumerate(listed) if row.is_unit}
        return cls(lines, dict(roles or list_roles(listed)), units)

    @classmethod
    def restore(cls, typed: Mapping[str, str]) -> UnitForm:
        """Read the submitted form; a unit whose name was cleared is left out."""
        try:
            rows, roles = json.loads(typed.get("list") or "[[], {}]")
            lines = [UnitLine(int(a), list(map(str, b)), str(c), bool(d)) for a, b, c, d in rows]
            form = cls(lines, {int(at): str(role) for at, role in roles.items()}, {})
        except ValueError, TypeError, AttributeError, OverflowError, RecursionError:
            raise UnknownButton from None
        slots = [int(key[5:]) for key in typed if re.fullmatch(r"name\.[0-9]{1,4}", key)]
        known = [line.slot for line in lines]
        form.lines += [UnitLine(slot, [], "") for slot in sorted(set(slots) - set(known))]
        offices = {typed.get("deputy"): "deputy", typed.get("head"): "head"}
        for slot in (line.slot for line in form.lines):
            name, short, person = (
                typed.get(f"{x}.{slot}", "") for x in ("name", "short", "person")
            )
            if name:
                form.units[slot] = ListedUnit(name, short, person, offices.get(str(slot), ""))
        for line in form.lines:  # a unit whose name was cleared is no row that may be one
            line.is_doubtful &= line.slot in form.units or line.slot not in slots
        return form

    @property
    def can_be_corrected(self) -> bool:
        """Whether the grid has enough rows for a cluster, and not too many units to show."""
        return len(self.lines) >= FEWEST_UNITS and len(self.units) <= MOST_UNITS

    def write_hidden(self) -> dict[str, str]:
        """Return the hidden field from which `restore` gets the rows back."""
        rows = [[line.slot, line.cells, line.name, line.is_doubtful] for line in self.lines]
        return {"list": json.dumps([rows, self.roles], ensure_ascii=False)}

    def apply_changes(self, typed: Mapping[str, str]) -> bool:
        """Apply the changed kinds and roles, and add a unit; say whether there was any of that."""
        changes = dict(list_changes(typed))
        for line in list(self.lines):
            kind = changes.get(f"kind.{line.slot}")
            line.is_doubtful &= kind is None
            if kind == _UNIT:
                self._add(line.slot, line.name or " ".join(line.cells))
            elif kind == SKIP:
                self.units.pop(line.slot, None)
            elif kind and kind.startswith(_DIVIDE) and line.slot in self.units:
                self._divide(line, kind.removeprefix(_DIVIDE))
        width = max((len(line.cells) for line in self.lines), default=0)
        for at in range(width):
            if (role := changes.get(f"role.{at}")) in (NAME, PERSON, OFFICE, SKIP):
                self._change_role(at, str(role))
        if name := typed.get("add", ""):
            self._add_line(name)
        return bool(changes or name)

    def _add(self, slot: int, name: str) -> None:
        self.units[slot] = add_short_names([*self.units.values(), ListedUnit(name)])[-1]

    def _add_line(self, name: str) -> None:
        slot = max((line.slot for line in self.lines), default=-1) + 1
        self.lines.append(UnitLine(slot, [], name))
        self._add(slot, name)

    def _divide(self, line: UnitLine, place: str) -> None:
        """Make two units of one; the first keeps its office and its representative."""
        unit = self.units[line.slot]
        halves = {
            str(len(first)): (first, x) for first, x in list_divisions(unit.name, is_short=True)
        }
        if place not in halves:
            return
        first, second = halves[place]
        added = UnitLine(max(x.slot for x in self.lines) + 1, [second], second, is_doubtful=True)
        line.cells = [first]
        line.name = first
        line.is_doubtful = True
        self.lines.insert(self.lines.index(line) + 1, added)
        self.units |= {
            line.slot: replace(unit, name=first, short_name=""),
            added.slot: ListedUnit(second),
        }
        slots = [x.slot for x in self.lines if x.slot in self.units]
        self.units = dict(zip(slots, add_short_names([self.units[x] for x in slots]), strict=True))

    @property
    def stated(self) -> int | None:
        """How many units the list itself says it has."""
        return find_stated_count([line.cells for line in self.lines])

    def _ask_to_divide(self, line: UnitLine, t: Translator) -> GridQuestion | None:
        """Offer to divide a name at each comma, and at “và” while units are missing."""
        unit = self.units.get(line.slot)
        key = f"kind.{line.slot}"
        is_short = len(self.units) < (self.stated or 0)
        fixes = _offer_divisions(unit.name, key, t, at_and=is_short) if unit else []
        if not (fixes and line.is_doubtful):
            return None
        whole = Fix(str(t("It is one unit")), key, _WHOLE)
        return GridQuestion(str(t("Is this one unit, or several?")), (*fixes, whole))

    def _change_role(self, column: int, role: str) -> None:
        """Read the rows again by their columns; units that were added by hand stay."""
        roles = {at: SKIP if own == role != OFFICE else own for at, own in self.roles.items()}
        added = [
            self.units[x.slot].name for x in self.lines if not x.cells and x.slot in self.units
        ]
        form = self.read([line.cells for line in self.lines], roles | {column: role})
        self.lines = form.lines
        self.roles = form.roles
        self.units = form.units
        for name in added:
            self._add_line(name)

    def build_grid(self, t: Translator) -> FileGrid:
        """Show each row as it was written, beside the unit that is made of it."""
        names = name_columns([line.cells for line in self.lines])
        labels = {
            NAME: t("Unit name"),
            PERSON: t("Representative"),
            OFFICE: t("Role in the cluster"),
            SKIP: t("Ignore"),
        }
        columns = tuple(
            offer_choice(
                f"role.{at}", name, labels.get(self.roles.get(at, ""), labels[SKIP]), labels
            )
            for at, name in names.items()
        )
        rows = tuple(self._build_row(line, list(names), t) for line in self.lines)
        titles = (labels[NAME], t("Short name"), labels[PERSON])
        heading = (*(FileCell("") for _ in names), *(FileCell(str(title)) for title in titles))
        rows = (GridRow(None, heading, "heading"), *rows)
        doubts = sum(line.is_doubtful and line.slot not in self.units for line in self.lines)
        count = t.n("%(count)s unit", "%(count)s units", len(self.units)).unescape()
        doubt = t.n("%(count)s row may be a unit", "%(count)s rows may be units", doubts)
        status = Status(doubt.unescape(), "waiting") if doubts else Status(count)
        if joined := sum(row.attention == "open" for row in rows):
            doubt = t.n(
                "%(count)s name may be several units",
                "%(count)s names may be several units",
                joined,
            )
            status = Status(doubt.unescape(), "waiting")
        if self.stated not in (None, len(self.units)):
            status = Status(
                str(
                    t(
                        "Found %(found)s units, but the list says %(given)s",
                        found=len(self.units),
                        given=self.stated,
                    )
                ),
                "bad",
            )
        return FileGrid(
            status,
            t(
                "You can leave a representative blank: they will enter their name when they join."
            ).unescape(),
            (Section(columns if len(columns) > 1 else (), rows),),
            count if status.tone == "waiting" else "",
        )

    def _build_row(self, line: UnitLine, columns: Sequence[int], t: Translator) -> GridRow:
        labels = {_UNIT: t("A unit"), SKIP: t("Ignore")}
        key = f"kind.{line.slot}"
        label = t("Type of row %(number)s", number=line.slot + 1)
        cells = [FileCell("".join(line.cells[at : at + 1]), "ignored") for at in columns]
        unit = self.units.get(line.slot)
        if unit is None:
            present = t("Not used yet") if line.is_doubtful else labels[SKIP]
            kind = offer_choice(key, label, present, labels)
            cells[-1:] = [replace(cell, span=4) for cell in cells[-1:]]
            return GridRow(kind, tuple(cells), "unused" if line.is_doubtful else "skipped")
        fields = (
            ("name", t("Unit name"), unit.name),
            ("short", t("Short name"), unit.short_name),
            ("person", t("Representative"), unit.person),
        )
        question = self._ask_to_divide(line, t)
        for field, words, value in fields:
            control = GridControl(f"{field}.{line.slot}", str(words), value, is_text=True)
            cells.append(
                FileCell(
                    "", "name", control=control, question=question if field == "name" else None
                )
            )
        divisions = {
            fix.value: fix.label for fix in _offer_divisions(unit.name, key, t, at_and=True)
        }
        kind = offer_choice(key, label, labels[_UNIT], {**labels, **divisions})
        return GridRow(kind, tuple(cells), attention="open" if question else "")


def _offer_divisions(name: str, key: str, t: Translator, *, at_and: bool) -> list[Fix]:
    return [
        Fix(
            t("Split before “%(name)s”", name=shorten_cell(second, GLIMPSE)).unescape(),
            key,
            f"{_DIVIDE}{len(first)}",
        )
        for first, second in list_divisions(name, is_short=at_and)
    ]
