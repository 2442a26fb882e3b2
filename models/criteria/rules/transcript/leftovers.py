"""Hold a file's own cells against the table that was made of them, and find what it leaves out.

Each number must be used in the role that its sentence gives it, or be no score at all. Words on
scoring must be carried by a rule. Anything else keeps its row open, so a wording that the reader
does not know costs a question and never a wrong score.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from models.criteria.rules.kinds import ADDED, RuleKind
from models.criteria.rules.table import CriteriaTable, Group, Item, walk_tree
from models.criteria.rules.transcript.applied_numbers import AppliedNumbers, has_amount
from models.criteria.rules.transcript.bonuses_and_deductions import find_heading_cap
from models.criteria.rules.transcript.corrections import ColumnRole, FileTable
from models.criteria.rules.transcript.document import Written
from models.criteria.rules.transcript.draft import TableDraft
from models.criteria.rules.transcript.mentions import (
    PointAmount,
    Sentence,
    speaks_of_scoring,
    split_sentences,
)
from models.criteria.rules.transcript.model import BonusPlace, Direction, FileRow, RowKind
from models.criteria.rules.transcript.own_bonuses import is_own_bonus
from models.criteria.rules.transcript.provisos import find_proviso
from models.criteria.rules.transcript.structure.columns import get_cell
from models.criteria.rules.transcript.structure.row_numbers import split_leading_number
from models.criteria.rules.transcript.structure.side_columns import find_unit
from models.criteria.rules.transcript.vocabulary import BONUS, DEDUCTION
from models.criteria.rules.transcript.wording import (
    find_reference,
    is_bonus_or_deduction,
    list_point_mentions,
    parse_cell_points,
    qualifies_points,
    states_condition,
    states_rate,
)

MINUS = Direction.MINUS
PLUS = Direction.PLUS
Entry = Group | Item

_DIRECTIONS = {ColumnRole.PLUS: PLUS, ColumnRole.MINUS: MINUS}
_PRICED = (ColumnRole.POINTS, *_DIRECTIONS)
_RULES = (ColumnRole.RULE, ColumnRole.LIMIT)
_NAMING = (ColumnRole.NAME, ColumnRole.GROUP, ColumnRole.NUMBER)
_UNREAD = (ColumnRole.PROOF, ColumnRole.SCORER, ColumnRole.IGNORE, ColumnRole.SELF)
_LIMIT = r"(?:tối đa|không (?:được )?(?:\w+ ){0,2}quá|nhiều nhất|cao nhất)"
_APPLIED = re.compile(
    rf"(?:\b(?:bị|được|thì|sẽ|chỉ|mức|tổng|số|điểm|trừ|cộng|thưởng|phạt|tính|thêm|đi|là|{_LIMIT})\b"
    r"[ :(+−–-]*)*#(?: \(?tối đa)?",
    re.IGNORECASE,
)
"""An amount with the words that belong to it."""
_LABEL = re.compile(
    r"(?<!không )(?<!không được )\b(?:(?:bị |được )?(?:trừ|cộng|thưởng) (?:điểm|dần)"
    r"|^(?:bị trừ|được cộng|cộng thêm|(?:cộng|thưởng), (?:trừ|phạt))|điểm (?:bị |giảm )?(?:trừ|"
    r"cộng|thưởng|phạt|khuyến khích)|mức (?:trừ|cộng)|tổng (?:số )?điểm(?: trừ| cộng| thưởng)?"
    rf"|{BONUS.en}|{DEDUCTION.en})\b",
    re.IGNORECASE,
)
_FLOOR = re.compile(
    r"\b(?:trừ (?:cho )?(?:đến|tới) (?:khi )?(?:hết(?: số)?(?: điểm)?|#)"
    rf"|(?:(?:tổng )?(?:số )?(?:điểm )?trừ )?{_LIMIT} (?:bằng |hết )?(?:số |tổng )?điểm"
    r"(?: chuẩn| tối đa)?|không (?:tính |trừ |có |để )?(?:điểm )?âm(?: điểm)?)",
    re.IGNORECASE,
)
_NOTHING = re.compile(r"\bkhông (?:được |có |cho |tính |chấm ){1,2}điểm$", re.IGNORECASE)
_ONCE = re.compile(r"\b(?:chỉ )?(?:tính|trừ|cộng) (?:một|0?1) lần\b", re.IGNORECASE)
_FULL = re.compile(r"\b(?:điểm tối đa|(?:đủ|trọn) (?:số )?điểm)$", re.IGNORECASE)
_SHARED = re.compile(r"\b(?:tổng|chung|cả hai|cộng lại|gộp)\b", re.IGNORECASE)
_WIDER = re.compile(r"\b(?:của|cả|toàn|trong|cho|ở) (?:phần|nhóm|bảng|các)\b", re.IGNORECASE)
_BEYOND = re.compile(r"\b(?:thêm|vượt|thưởng)\b", re.IGNORECASE)
_AT_MOST = re.compile(r"không (?:được )?(?:\w+ ){0,2}quá|\b(?:kể cả|gồm|sau khi)\b", re.IGNORECASE)
_WITH_BONUSES = re.compile(
    rf"\b(?:kể cả|gồm(?: cả)?|sau khi) (?:điểm )?(?:cộng|thưởng)[^;]*{_LIMIT}", re.IGNORECASE
)
_EACH_PART = re.compile(r"\b(?:mỗi|từng) (?:phần|nhóm|tiêu chuẩn)\b", re.IGNORECASE)
_NOTE = r"(?:(?:ghi chú|lưu ý|chú ý): )?"
_ITEM = r"(?:(?:ở|của|cho) )?(?:(?:mỗi|từng|một) )?(?:mục|tiêu chí|chỉ tiêu|khoản)(?: đó| ấy| nào)?"
_OWN_POINTS = rf"(?:số )?điểm(?: chuẩn| tối đa| quy định)?(?: {_ITEM})?"
_STOPS_AT_ZERO = re.compile(
    rf"{_NOTE}(?:điểm (?:bị )?trừ(?: {_ITEM})? (?:{_LIMIT}|không lớn hơn)(?: bằng)? {_OWN_POINTS}"
    rf"|{_ITEM} (?:bị trừ thì )?(?:chỉ )?(?:trừ đến|thấp nhất(?: là| bằng)?) "
    rf"(?:0 ?(?:điểm|đ)?|hết {_OWN_POINTS})(?: thì (?:dừng|thôi))?"
    rf"|{_ITEM} bị trừ quá {_OWN_POINTS} thì tính 0 điểm"
    rf"|không (?:chấm|tính) điểm âm {_ITEM})",
    re.IGNORECASE,
)
_ON_TOP = re.compile(
    rf"{_NOTE}điểm (?:cộng|thưởng) (?:được )?(?:(?:tính|cộng) (?:thêm )?ngoài|không nằm trong) "
    r"(?:thang )?(?:[0-9.]+ )?điểm(?: chuẩn| tối đa)?(?: của (?:từng )?(?:phần|tiêu chí))?",
    re.IGNORECASE,
)
_WHOLE_TABLE = re.compile(
    r"\b(?:toàn|cả) (?:bảng|biểu)\b|\bcủa mỗi (?!mục|tiêu|phần|nhóm|nội dung)", re.IGNORECASE
)
_STEPPED = re.compile(r"^[^ ]*/mỗi [0-9.,]+ ?%")
"""A price for each step of a percentage; the unit enters how many steps there are."""
_SEVERAL = re.compile(r"(?:mục|tiêu chí) ([0-9][0-9.]*)(?:,| và| đến) ", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Leftover:
    """A sentence that the table does not carry, and the limits in it that it does not apply."""

    words: str
    limits: tuple[PointAmount, ...] = ()
    headings: tuple[Entry, ...] = ()
    """The headings that it may be about; none if it is about the whole table."""
    outside: tuple[int, ...] = ()
    """The lines of the headings whose bonuses it puts within their points, but that lie on top."""


def find_leftovers(
    file: FileTable, draft: TableDraft, written: Written, table: CriteriaTable
) -> dict[int, Leftover]:
    """Map each row to the first of its sentences that the table does not carry."""
    audit = _Audit(file, draft, written, table)
    leftovers = {}
    for row in file.rows:
        if audit.is_asked(row) and (unused := list(audit.check_row(row))):
            limits = tuple(limit for leftover in unused for limit in leftover.limits)
            first = next((x for x in unused if x.limits or x.outside), unused[0])
            leftovers[row.at] = replace(first, limits=limits)
    return leftovers


class _Audit:
    def __init__(
        self, file: FileTable, draft: TableDraft, written: Written, table: CriteriaTable
    ) -> None:
        self.file = file
        self.draft = draft
        self.table = table
        self.lines = file.transcript.lines
        self.grids = {at: grid for grid in file.grids for at in range(grid.start, grid.end)}
        entries = {entry.code: entry for entry in walk_tree(table.parts)}
        groups = (entry for entry in entries.values() if isinstance(entry, Group))
        self.parents = {row.code: group for group in groups for row in group.children}
        self.rows = dict.fromkeys(entries, -1) | {x: self.lines[at].row for at, x in written.codes}
        self.own: dict[int, list[Entry]] = {}
        for at, code in written.codes:
            self.own.setdefault(self.lines[at].row, []).append(entries[code])
        self.owners = {self.lines[at].row: self.lines[x].row for at, x in written.owners.items()}
        self.owners |= {at: line.row for line in self.lines for at in line.joined_rows}
        read = {line.row for line in self.lines}
        for row in file.rows:
            if file.marks.get(f"kind.{row.at}") == RowKind.NOTE and row.at not in read:
                self.owners[row.at] = self.owners.get(row.at - 1, row.at - 1)
        self.corrected = {x.row for x in self.lines if x.summing == RowKind.SUM or x.is_typed}
        self.ruled = {self.lines[at].row for at in written.ruled}
        self.blocks = dict(self._list_blocks())
        # The answer for one cell of a row (`price.4.1`) settles the row's words.
        self.answers = {".".join(key.split(".")[:2]): x for key, x in file.marks.items()}

    def _list_blocks(self) -> Iterator[tuple[int, tuple[str, Decimal | None]]]:
        """Yield the rows that head or limit bonuses or deductions, with the limit that applies."""
        inside = [node for part in self.draft.base for node in part.walk()]
        gains = [*self.draft.bonus, *(node.gives for node in inside if node.gives)]
        losses = [*self.draft.minus, *(node for node in inside if node.takes)]
        for direction, nodes in ((PLUS, gains), (MINUS, losses)):
            for block in (x for node in nodes for x in node.walk() if x.children):
                remarks = (x for x in block.children if x.line.row not in self.own)
                for node in (block, *remarks):
                    yield node.line.row, (direction, find_heading_cap(block))

    def is_asked(self, row: FileRow) -> bool:
        """Tell whether a row belongs to this table, and its owner has not settled it."""
        file = self.file
        places = (row.at, self.owners.get(row.at))
        is_settled = f"keep.{row.at}" in file.marks or any(
            self.answers.get(f"price.{at}") in (Direction.FREE, Direction.READ)
            or at in self.ruled
            or file.marks.get(f"kind.{at}") in (RowKind.SKIP, RowKind.WHOLE)
            for at in places
        )
        is_elsewhere = any(row.at in other for other in file.elsewhere)
        is_elsewhere |= row.at not in file.inside and row.sheet != file.rows[file.inside[0]].sheet
        return not (
            row.hidden or is_settled or is_elsewhere or row.at in file.transcript.grade_rows
        )

    def check_row(self, row: FileRow) -> Iterator[Leftover]:
        owner = self.owners.get(row.at, row.at)
        entries = self.own.get(row.at) or self.own.get(owner, [])
        uses = self._collect_uses(entries) if entries else self._collect_totals()
        if block := self.blocks.get(row.at):
            uses.add_limit(*block)
            uses.amounts.add(block)
        is_waived = any(f"proviso.{at}" in self.answers for at in (row.at, owner))
        is_told = any(f"times.{at}" in self.answers for at in (row.at, owner))
        is_told |= self.answers.get(f"price.{owner}") == PLUS and any(
            isinstance(entry, Item) and entry.kind is RuleKind.COUNT for entry in entries
        )
        is_split = self.answers.get(f"bonus.{owner}") == BonusPlace.OUTSIDE
        is_split &= any(isinstance(x, Item) and x.kind is RuleKind.BONUS for x in entries)
        if self._is_renumbered(row):
            stated = (x for cell in row.cells for x in list_point_mentions(cell)[:1])
            uses.amounts |= {("", points) for points in stated}
        for column, role, text in self._list_cells(row):
            is_negative = role is ColumnRole.PLUS and text.startswith(("-", "−", "–"))
            direction = MINUS if is_negative else _DIRECTIONS.get(role, "")
            for at, sentence in enumerate(split_sentences(text, direction)):
                is_settled = is_waived and bool(find_proviso(sentence.text, is_priced=True))
                is_settled = is_settled or (is_split and is_own_bonus(sentence.text))
                if is_settled or (not entries and self._is_usual(sentence)):
                    continue
                if places := self._find_included_bonuses(sentence):
                    outside = tuple(x for x in places if places[x] is BonusPlace.OUTSIDE)
                    yield from [Leftover(sentence.text, outside=outside)] if outside else ()
                    continue
                headings = self._find_headings(row, sentence, entries)
                is_merged = any(column in x.merged for x in self.file.rows[row.at + 1 :][:1])
                is_merged &= role is not ColumnRole.GROUP
                row_scope = AppliedNumbers() if is_merged else uses
                scope = self._collect_uses(headings) if headings else row_scope
                unused = [
                    x for x in sentence.amounts if not self._is_used(x, sentence, uses, scope)
                ]
                is_name = role in _UNREAD or (role in _NAMING and not (at and uses.steps))
                if (
                    unused
                    or (not is_told and self._has_loose_quantity(sentence, entries, uses, is_name))
                    or self._has_loose_words(row, sentence, entries, uses, is_name)
                ):
                    limits = tuple(x for x in unused if x.is_limit and not x.is_rate and x.points)
                    groups = headings or tuple(x for x in entries if isinstance(x, Group))
                    is_own = entries and not groups and not _SHARED.search(sentence.text)
                    groups = () if _WHOLE_TABLE.search(sentence.text) else groups
                    yield Leftover(sentence.text, () if is_own else limits, groups)
        grid = None if row.loose else self.grids.get(row.at)
        is_priced = any(x.kind in ADDED or x.violations for x in entries if isinstance(x, Item))
        unit = grid and is_priced and not (uses.steps or is_told) and find_unit(row, grid.columns)
        if unit:
            yield Leftover(unit)

    def _is_renumbered(self, row: FileRow) -> bool:
        """Tell whether the owner has replaced the points that a heading or the total states."""
        is_typed = row.at in self.file.sums and f"points.{row.at}" in self.file.marks
        return is_typed or row.at in self.corrected

    def _find_included_bonuses(self, sentence: Sentence) -> dict[int, BonusPlace]:
        """Return the parts whose points a sentence says their bonuses do not pass."""
        if not _WITH_BONUSES.search(sentence.text):
            return {}
        named = find_reference(sentence.text)
        points = {x.points for x in sentence.amounts}
        is_each = _EACH_PART.search(sentence.text)
        return {
            at: place
            for at, place in self.draft.bonus_places.items()
            if (is_each or (named and self.lines[at].number == named))
            and points <= {self.lines[at].points}
        }

    def _is_usual(self, sentence: Sentence) -> bool:
        """Tell whether a footnote says what holds anyway: that an item stops at 0, for example."""
        amounts = {amount.points for amount in sentence.amounts}
        if _ON_TOP.fullmatch(sentence.text):
            return self.table.scale.may_exceed_base and amounts <= {self.table.scale.base_max}
        return amounts <= {Decimal(0)} and _STOPS_AT_ZERO.fullmatch(sentence.text) is not None

    def _list_cells(self, row: FileRow) -> Iterator[tuple[int, ColumnRole, str]]:
        """Yield the cells that hold more than a bare number, which the sums have checked."""
        grid = None if row.loose else self.grids.get(row.at)
        if grid is None or row.at < grid.first or row.at not in self.file.inside:
            cells = (split_leading_number(x)[1] for x in row.cells if not x.isdecimal())
            yield from ((-1, ColumnRole.NAME, cell) for cell in cells)
            return
        for at, role in enumerate(self.file.roles[grid.start]):
            cell = get_cell(row.cells, at)
            amounts = [parse_cell_points(line.lstrip(".…_ /")) for line in cell.splitlines()]
            is_bare = all(x and not x.each for x in amounts) or at == grid.columns.weight
            is_chosen = f"role.{self.file.leaders[grid.start]}.{at}" in self.file.marks
            is_retyped = role in _PRICED and f"points.{row.at}" in self.file.marks
            is_checked = (is_bare and role not in _RULES) or (
                role is ColumnRole.NUMBER and not list_point_mentions(cell)
            )
            if not (is_checked or is_retyped or (role in _UNREAD and is_chosen)):
                yield at, role, split_leading_number(cell)[1] if role in _NAMING else cell

    def _collect_uses(self, entries: Sequence[Entry]) -> AppliedNumbers:
        uses = AppliedNumbers()
        for entry in entries:
            if isinstance(entry, Item):
                uses.add_item(entry)
                block = self.parents[entry.code]
                uses.outer_limit = block.max if entry.kind in ADDED else block.taken_max
                continue
            kind = entry.items[0].kind
            uses.add_group(entry, {RuleKind.BONUS: PLUS, RuleKind.DEDUCTION: MINUS}.get(kind, ""))
            uses.add_limit(PLUS, self.draft.bonus_limits.get(self.rows[entry.code]))
        return uses

    def _collect_totals(self) -> AppliedNumbers:
        """Return what a row outside all entries may name: the table's totals and its caps."""
        table = self.table
        uses = AppliedNumbers()
        total = table.scale.base_max
        bonus = table.bonus.max if table.bonus else Decimal(0)
        totals = (total, total + bonus, self.draft.stated, self.file.transcript.total)
        for points in (*totals, *(part.max for part in table.sections)):
            uses.amounts.add(("", points))
            uses.add_limit("", points)
        for direction, part in ((PLUS, table.bonus), (MINUS, table.deductions)):
            if part and part.max:
                uses.amounts.add((direction, part.max))
                uses.add_limit(direction, part.max)
        return uses

    def _find_headings(
        self, row: FileRow, sentence: Sentence, entries: Sequence[Entry]
    ) -> tuple[Entry, ...]:
        """Return the heading whose limit a sentence states, unless that is its own row's."""
        if not any(amount.is_limit and amount.direction for amount in sentence.amounts):
            return ()
        if several := _SEVERAL.search(sentence.text):
            rows = [line.row for line in self.lines if line.number == several[1]]
            codes = [entry.code for at in rows for entry in self.own.get(at, ())]
            return tuple(self.parents[code] for code in codes if code in self.parents)[:1]
        named = find_reference(sentence.text)
        rows = [line.row for line in self.lines if named and line.number == named]
        groups = [x for at in rows for x in self.own.get(at, ()) if isinstance(x, Group)]
        is_block = row.at in self.blocks and bool(entries)
        if groups and self.owners.get(row.at, row.at) not in rows and not is_block:
            return (groups[0],)
        if len(rows) == 1 and not entries:  # a footnote that names one item
            return tuple(self.own.get(rows[0], ()))[:1]
        item = entries[0] if entries else None
        if not isinstance(item, Item) or item.kind in ADDED or rows:
            return ()
        parent = self.parents[item.code]
        text = sentence.text.lower()
        # A note below a heading's last item may just as well be about the whole heading.
        is_last = row.at not in self.own and parent.children[-1] is item
        is_note = is_last and "tiêu chí" not in text and len(parent.deducting) > 1
        is_wider = (is_note and _SHARED.search(text)) or _WIDER.search(text)
        return (parent,) if is_wider and len(parent.children) > 1 else ()

    def _is_used(
        self, amount: PointAmount, sentence: Sentence, uses: AppliedNumbers, scope: AppliedNumbers
    ) -> bool:
        if amount.is_limit:
            table = self.table
            is_shared = _SHARED.search(sentence.text)
            if amount.points == table.scale.base_max and _AT_MOST.search(sentence.text):
                return not table.scale.may_exceed_base
            is_moot = bool(
                scope.outer_limit and amount.points and amount.points > scope.outer_limit
            )
            limits = scope.shared if is_shared else scope.limits
            return not amount.is_rate and (
                has_amount(limits, amount) or (is_moot and not is_shared)
            )
        if amount.is_rate:
            is_worth = not amount.direction and ("", amount.points) in uses.amounts
            is_start = is_worth and amount.points == self.table.scale.base_max
            return has_amount(uses.rates, amount) or is_start or (is_worth and bool(uses.rates))
        if amount.direction == PLUS and not _BEYOND.search(sentence.text):
            return has_amount(uses.amounts, amount) or ("", amount.points) in uses.amounts
        is_floor = amount.points == 0 and _FLOOR.search(sentence.rest)
        return has_amount(uses.amounts, amount) or bool(is_floor and uses.rates)

    def _has_loose_quantity(
        self, sentence: Sentence, entries: Sequence[Entry], uses: AppliedNumbers, is_name: bool
    ) -> bool:
        """Tell whether a sentence has a number that is neither counted nor a mere condition."""
        if not sentence.amounts:
            is_condition = (
                is_name or _FULL.search(sentence.rest) or self._is_level(sentence, entries)
            )
            return bool(sentence.quantities) and not is_condition
        if states_condition(sentence.text) or _STEPPED.search(sentence.text):
            return False
        is_rate = any(amount.is_rate for amount in sentence.amounts) or states_rate(sentence.text)
        return is_rate and bool(uses.steps) and not uses.steps.issuperset(sentence.quantities)

    def _is_level(self, sentence: Sentence, entries: Sequence[Entry]) -> bool:
        tiers = (tier for x in entries if isinstance(x, Item) for tier in x.tiers)
        words = _NOTHING.sub("", sentence.text).removesuffix(" thì ").strip(" :-–+")
        return any(words in tier.vi for tier in tiers)

    def _has_loose_words(
        self,
        row: FileRow,
        sentence: Sentence,
        entries: Sequence[Entry],
        uses: AppliedNumbers,
        is_name: bool,
    ) -> bool:
        """Tell whether a sentence says more about scoring than its amounts do."""
        words = sentence.rest
        is_block = row.at in self.blocks
        items = [
            x for entry in entries for x in (entry.items if isinstance(entry, Group) else [entry])
        ]
        if items and all(item.max for item in items):  # these stop at 0 by themselves
            words = _FLOOR.sub("§", words)
        if self._is_level(sentence, entries):
            if qualifies_points(sentence.text):
                return True
            words = _NOTHING.sub("§", words)
        if not uses.steps:
            words = _ONCE.sub("§", words)
        words = _APPLIED.sub("#", words)
        is_heading = is_bonus_or_deduction(sentence.text) and (
            is_block or uses.rates or not entries
        )
        is_title = not entries and (row.at <= self.file.inside[0] or row.at in self.file.sums)
        is_title |= row.at in self.grids and row.at < self.grids[row.at].first
        is_added = any(x.kind in ADDED or not x.max for x in items) or (
            bool(entries) and is_bonus_or_deduction(entries[0].name_vi)
        )
        if sentence.amounts or is_heading or is_title or is_added:
            words = _LABEL.sub("§", words)
        is_rate = is_block and not sentence.amounts and states_rate(sentence.text)
        if is_rate and any(item.is_given or item.counts_once for item in items):
            return True
        is_guidance = not is_name or bool(sentence.amounts and uses.rates)
        is_guidance &= not (sentence.amounts and all(x.is_limit for x in sentence.amounts))
        return speaks_of_scoring(words, is_guidance=is_guidance and not is_title)
