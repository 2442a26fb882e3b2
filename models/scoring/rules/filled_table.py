"""Read the self-score column of the cluster's own table, as a unit has filled it in.

Rows are matched to criteria by their words, never by position alone: units add and delete rows.
Every filled cell of the column is used, reported, or adds nothing to its criterion's own cell.
"""

import re
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from models.criteria.rules.answers import NOTE_LIMIT, Answer
from models.criteria.rules.items import (
    read_points,
    strip_points_unit,
)
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.table import CriteriaTable, Group, Item, walk_tree
from models.criteria.rules.transcript import vocabulary
from models.criteria.rules.transcript.structure.cells import split_stacked_row
from models.criteria.rules.transcript.structure.columns import Columns
from models.criteria.rules.transcript.structure.tables import FileRow, tidy_cell
from models.scoring.refusals import NoSelfScores
from models.scoring.rules.column_headings import names_other_points
from models.scoring.rules.criterion_names import (
    WORDS_AT_LEAST,
    Words,
    begin_alike,
    is_moved,
    split_words,
)
from models.scoring.rules.score_column import (
    SKIP,
    ScannedRow,
    has_chosen_column,
    list_columns,
    scan_rows,
)
from models.scoring.rules.totals_only import WHOLE, list_scorable
from models.shared.points import MINUS, ZERO, parse_points, round_points
from models.shared.refusals import Refusal
from models.shared.text import clean_lines, fold_text

_COMPUTED = re.compile(r"(?P<sign>-?)(?P<whole>[0-9]{1,5})[.,](?P<places>[0-9]{2,16}[1-9])")
_GROUPED = re.compile(r"[1-9][0-9]?[.,][0-9]{3}")
_SIGNING = re.compile(
    r"\W*(?:signed(?: by)?|signature|dated?|(?:prepared|checked|approved) by|ngay|ky ten|chu ky"
    r"|nguoi lap(?: bieu| bang)?|thu truong don vi|ky,? (?:va )?ghi ro ho ten)(?: ?[:(].*|[\W_]*)"
)
"""A folded cell of the block in which a sheet is signed and dated."""
_WORDS_TELLING = 6
"""How many words must agree for a row that is not where its criterion is expected."""
_SHOWN = 80
_NAME_AND_POINTS = Columns(number=None, texts=(0,), points=1)

Corrections = Sequence[tuple[str, str]]


@dataclass(slots=True)
class FilledRow:
    """What became of a row: the `code` that it is taken for, and whether its cell is lost."""

    scanned: ScannedRow
    code: str = ""
    is_lost: bool = False


@dataclass(slots=True)
class FilledTable:
    """What a filled table says.

    `answers` are by item code. `totals` are those written for a part or the WHOLE sheet.
    `unmatched`: (row's words, cell) that fit no criterion. `refused`: (code, cell, why).
    """

    answers: dict[str, Answer] = field(default_factory=dict)
    totals: dict[str, Decimal] = field(default_factory=dict)
    unmatched: list[tuple[str, str]] = field(default_factory=list)
    refused: list[tuple[str, str, Refusal]] = field(default_factory=list)
    file: Sequence[FileRow] = ()
    rows: dict[int, FilledRow] = field(default_factory=dict)
    """The file's rows, and by their positions those that were read."""
    guessed: Corrections = ()
    """The corrections that choose the column, if the sender has chosen none."""
    rivals: Sequence[FilledTable] = ()
    """The readings of several columns that fit. Until one is chosen, nothing else is filled in."""
    notes: dict[str, str] = field(default_factory=dict)
    """The unit's explanations, by item code."""
    lost_notes: list[str] = field(default_factory=list)
    """The items or rows whose explanation is too long, or belongs to no single item."""
    is_rounded: bool = False
    """Some points that were taken had more than two decimals."""

    @property
    def unread_columns(self) -> list[str]:
        """The headings of the filled columns from which nothing is taken."""
        headings = (heading for row in self.rows.values() for heading in row.scanned.unread)
        return [" ".join(heading.split()) for heading in dict.fromkeys(headings)]

    @property
    def heading(self) -> str:
        """What the column that was read is called."""
        return ", ".join(dict.fromkeys(row.scanned.heading for row in self.rows.values()))


def needs_result(item: Item, answer: Answer) -> bool:
    """Return whether the answer claims points that only the comparison of all units can give."""
    return answer.points is not None and isinstance(item.rule, Compared)


def read_self_scores(
    rows: Sequence[FileRow], table: CriteriaTable, corrections: Corrections = ()
) -> FilledTable:
    """Match the rows of a file to the criteria. Raises NoSelfScores if no points fit any.

    The sender's corrections are a column's role (`role.<first row of its table>.<column>`), the
    code that a row stands for (`kind.<row>`) and its points (`points.<row>`).
    """
    rows = [row for row in rows if any(row.cells)]
    if has_chosen_column(corrections):
        return _match_rows(rows, table, (), corrections)
    fitting = _read_fitting_columns(rows, table, corrections)
    if not fitting and not corrections:
        raise NoSelfScores
    return fitting[0] if len(fitting) == 1 else FilledTable(file=rows, rivals=fitting)


def _match_rows(
    rows: Sequence[FileRow], table: CriteriaTable, choice: Corrections, corrections: Corrections
) -> FilledTable:
    matcher = _Matcher(table, dict(corrections))
    for row in scan_rows(rows, [*choice, *corrections]):
        matcher.take_row(row)
    filled = matcher.finish() if matcher.at >= 0 or corrections else FilledTable()
    return replace(filled, file=rows, guessed=choice)


def _read_fitting_columns(
    rows: Sequence[FileRow], table: CriteriaTable, corrections: Corrections
) -> list[FilledTable]:
    """Read each column that could hold the sender's points; none if the table is not filled in.

    It is filled in if a self-score column has points, or without one, if another column scores most
    items and not all in full. A column without a name fits only in that way: it may be the maxima.
    """
    columns = [
        column
        for column in list_columns(rows)
        if not names_other_points(column.heading, table.year)
    ]
    fitting = []
    is_filled_in = False
    has_own_column = any(column.is_self_score for column in columns)
    for column in columns:
        filled = _match_rows(rows, table, column.choice, corrections)
        is_scored = 2 * len(filled.answers) > len(table.codes) and any(
            (answer.actual if answer.points is None else answer.points) != table.get_item(code).max
            for code, answer in filled.answers.items()
        )
        if column.is_self_score:
            has_figure = any(re.search("[0-9]", cell) for _, cell, _ in filled.refused)
            fits = bool(filled.answers or filled.totals or has_figure)
        else:
            heading = fold_text(column.heading)
            is_named = bool(heading) and not vocabulary.BARE_POINTS_COLUMN.fullmatch(heading)
            fits = is_scored or (is_named and len(filled.answers) > len(filled.refused))
        is_filled_in |= fits and column.is_self_score if has_own_column else is_scored
        fitting += [filled] if fits else []
    return fitting if is_filled_in else []


def _round_cell(cell: str, most: Decimal) -> str:
    """Round a computed number, such as 37.142857, to two decimals; leave any other cell as it is.

    “1.005” stays where the `most` points are so many that it may mean a thousand and five.
    """
    match = _COMPUTED.fullmatch(cell)
    if match is None or (
        _GROUPED.fullmatch(cell) and int(match["whole"] + match["places"]) <= 2 * most
    ):
        return cell
    points = round_points(Decimal(f"{match['whole']}.{match['places']}"))
    return f"{match['sign']}{points}"


def _read_figure(cell: str) -> Decimal | None:
    """Return a cell's number without its sign; None if it holds anything else."""
    try:
        figure = strip_points_unit(_round_cell(cell, ZERO), ZERO)
        return parse_points(figure.lstrip("".join(MINUS)).strip())
    except Refusal:
        return None


def _agree_with(item: Item, own_cell: str, cells_below: Sequence[str]) -> bool:
    """Return whether the rows below an item repeat its points, or add or deduct to give them."""
    points = _read_figure(own_cell)
    figures = [figure for cell in cells_below if (figure := _read_figure(cell)) is not None]
    if len(figures) < len(cells_below):
        return False
    return points in (*figures, sum(figures, ZERO), item.max - sum(figures, ZERO))


def _is_quoted(words: Words, texts: Sequence[str]) -> bool:
    """Return whether any of the texts holds the beginning of a row's words."""
    if len(words) < WORDS_AT_LEAST:
        return False
    beginning = " ".join(words[:_WORDS_TELLING])
    return any(beginning in " ".join(split_words(text)) for text in texts)


def _has_own_points(item: Item, label: str) -> bool:
    """Return whether a row below an item has standard points. In any other, a number may count.

    The import has made such a row a level, or has put its points behind its words.
    """
    words = split_words(label)
    if _is_quoted(words, [violation.vi for violation in item.violations]):
        return False
    if _is_quoted(words, [tier.vi for tier in item.tiers]):
        return True
    item_words = " ".join(re.findall(r"\w+", fold_text(item.name_vi)))
    return bool(re.search(" ".join(words) + "(?: [0-9]+)+ diem", item_words))


def _is_signature_row(labels: Sequence[str], cell: str) -> bool:
    """Return whether a row signs or dates the sheet, and holds no points."""
    texts = (" ".join(fold_text(text).split()) for text in (*labels, cell))
    return any(map(_SIGNING.fullmatch, texts)) and _read_figure(cell) is None


def _shorten_labels(labels: Sequence[str]) -> str:
    return " ".join(" ".join(labels).split())[:_SHOWN]


def _split_stacked(row: ScannedRow) -> list[tuple[Sequence[str], str]]:
    """Return a row's words and cell; several, if it has a line and points for each of its items."""
    for label in row.labels if "\n" in row.cell else ():
        lines = list(split_stacked_row((tidy_cell(label), tidy_cell(row.cell)), _NAME_AND_POINTS))
        if len(lines) > 1:
            return [([name], cell) for name, cell in lines]
    return [(row.labels, row.cell)]


class _Matcher:
    """Follows a file's rows through the criteria, so that equal names are told apart by order."""

    def __init__(self, table: CriteriaTable, corrections: Mapping[str, str]) -> None:
        self.table = table
        self.found = FilledTable()
        self.nodes = list(walk_tree(table.parts))
        self.extras_from = sum(1 for _ in walk_tree(table.sections))
        self.names = [split_words(node.name_vi) for node in self.nodes]
        self.bare_names = [split_words(node.name_vi.partition("(")[0]) for node in self.nodes]
        """The names without the rules that the import has added in brackets."""
        self.named: dict[Words, list[int]] = defaultdict(list)
        self.beginning: dict[Words, list[int]] = defaultdict(list)
        self.moved: dict[Words, list[int]] = defaultdict(list)
        """A row's words -> bonuses and deductions that the import named "criterion – row"."""
        for at, (node, name) in enumerate(zip(self.nodes, self.names, strict=True)):
            self.named[name].append(at)
            if is_moved(node):
                # The import may have added the row's rule in brackets.
                names = (node.name_vi, node.name_vi.partition(" (")[0])
                for words in {split_words(x.rpartition(" – ")[2]) for x in names if " – " in x}:
                    self.moved[words].append(at)
            elif at < self.extras_from:
                self.beginning[name[:_WORDS_TELLING]].append(at)
        self.at = -1
        self.corrections = corrections
        self.places = {node.code: at for at, node in enumerate(self.nodes)}
        self.chosen = {code: key for key, code in corrections.items() if key.startswith("kind.")}
        """Code -> the row that the sender has chosen for it."""
        self.cells = {code: "" for code in self.chosen if code in self.places}
        """Code -> the cell in its row, for every row that was matched."""
        self.last = ""
        """The code to which the present row's cell went."""
        self.below: dict[str, list[tuple[str, str]]] = defaultdict(list)
        """Item code -> words and cell of the filled rows that are its levels."""
        self.notes: dict[str, list[tuple[str, str]]] = defaultdict(list)
        """Item code -> words and cell of the rows that explain it or name its violations."""
        self.scored_below: set[str] = set()
        """The items among whose `notes` is a row with standard points of its own."""
        self.explanations: dict[str, list[str]] = defaultdict(list)
        """Item code -> what the unit has written beside its rows."""

    def take_row(self, row: ScannedRow) -> None:
        key = f"kind.{row.at}"
        self.last = ""
        code = self.corrections.get(key, "")
        if row.is_extra:
            if code != SKIP and f"points.{row.at}" not in self.corrections:
                self.found.unmatched.append((_shorten_labels(row.labels), row.cell))
                self.found.rows[row.at].is_lost = True
            return
        if code in self.places and self.chosen[code] == key:
            self.at = self.places[code]
            self.cells[code] = row.cell
            self.last = code
        elif code != SKIP:
            for labels, cell in _split_stacked(row):
                self._match(labels, cell, is_void=row.is_void)
        self.found.rows[row.at] = FilledRow(row, SKIP if code == SKIP else self.last)
        if row.note and code != SKIP:
            self._take_explanation(row)

    def _take_explanation(self, row: ScannedRow) -> None:
        """Give a row's explanation to the item that it names, or whose level or detail it is."""
        texts = [split_words(label) for label in row.labels]
        is_detail = self.at >= 0 and any(self._is_level(x) or self._is_note(x) for x in texts)
        items: Sequence[Item] = ()
        if self.last in self.places or is_detail:
            node = self.nodes[self.places.get(self.last, self.at)]
            items = node.items if isinstance(node, Group) else [node]

        if len(items) == 1:
            self.explanations[items[0].code].append(row.note)
        else:
            self.found.lost_notes.append(self.last or f"“{_shorten_labels(row.labels)}”")

    def _match(self, labels: Sequence[str], cell: str, *, is_void: bool) -> None:
        label = _shorten_labels(labels)
        texts = [] if is_void else [split_words(label) for label in labels]
        # The import may have turned the lines below a name into the item's rule.
        first_lines = [split_words(label.partition("\n")[0]) for label in labels if texts]
        # In a table without a column of points, it has joined a row's cells.
        joined = [split_words(" ".join(labels))] if len(texts) > 1 else []
        if any(map(self._is_level, texts)):
            if cell:
                self.below[self.nodes[self.at].code].append((label, cell))
        elif (
            not (
                self._take_named(texts, cell)
                or self._take_bonus(texts, cell)
                or self._take_total(texts, cell)
                or self._take_named(first_lines, cell)
                or self._take_named(joined, cell)
            )
            and cell
        ):
            if any(map(self._is_note, texts)):
                self._take_note(labels, cell)
            elif not _is_signature_row(labels, cell):
                self.found.unmatched.append((label, cell))

    def _take_note(self, labels: Sequence[str], cell: str) -> None:
        item = self.table.get_item(self.nodes[self.at].code)
        self.notes[item.code].append((_shorten_labels(labels), cell))
        if any(_has_own_points(item, label) for label in labels):
            self.scored_below.add(item.code)

    def _is_note(self, words: Words) -> bool:
        """Whether the import has put the row's words into the present item's name or rule."""
        item = self.nodes[self.at]
        if self.at < 0 or not isinstance(item, Item):
            return False
        texts = [item.name_vi, *(violation.vi for violation in item.violations)]
        texts += (tier.vi for tier in item.tiers)
        return _is_quoted(words, texts)

    def _is_level(self, words: Words) -> bool:
        item = self.nodes[self.at]
        if self.at < 0 or not isinstance(item, Item) or self.at + 1 in self.named.get(words, ()):
            return False
        return any(split_words(tier.vi) == words for tier in item.tiers)

    def _take_named(self, texts: Sequence[Words], cell: str) -> bool:
        """Give the cell to the innermost criterion that the row names."""
        node = None
        for words in texts:
            if not isinstance(node, Item) and (at := self._find(words)) is not None:
                self.at = at
                node = self.nodes[at]
                self.cells[node.code] = ""
        if node:
            self.cells[node.code] = cell
            self.last = node.code
        return node is not None

    def _find(self, words: Words) -> int | None:
        """Find the criterion that is expected next, else the next unused one of that name."""
        # A bonus may bear the name of the criterion that it was written beside.
        rivals = self.named.get(words, [])
        for at in range(self.at + 1, len(self.nodes)):
            node = self.nodes[at]
            contested = any(
                (rival < self.extras_from) == (at < self.extras_from) for rival in rivals
            )
            alike = not contested and begin_alike(words, self.names[at])
            if (alike or words == self.bare_names[at]) and node.code not in self.cells:
                return at
            if isinstance(node, Item):
                break
        places = rivals or [
            at
            for at in self.beginning.get(words[:_WORDS_TELLING], ())
            if at > self.at and begin_alike(words, self.names[at])
        ]
        places = places or [at for at, name in enumerate(self.bare_names) if name == words]
        ahead = places if len(places) == 1 else places[bisect_right(places, self.at) :]
        return next((at for at in ahead if self.nodes[at].code not in self.cells), None)

    def _take_bonus(self, texts: Sequence[Words], cell: str) -> bool:
        """Take a row that stands below a criterion, but became a bonus or deduction of its own."""
        places = (at for words in texts for at in self.moved.get(words, ()))
        codes = (self.nodes[at].code for at in places)
        code = next((code for code in codes if code not in self.cells), None)
        if code:
            self.cells[code] = cell
            self.last = code
        return code is not None

    def _take_total(self, texts: Sequence[Words], cell: str) -> bool:
        label = next(filter(vocabulary.FILLED_TOTAL.fullmatch, map(" ".join, texts)), "")
        if not cell or not label:
            return False
        part = self.table.get_part(self.nodes[self.at].code)
        is_last = part not in self.table.sections[:-1]
        self.last = (
            part.code
            if vocabulary.FILLED_SUBTOTAL.fullmatch(label) or (label == "cong" and not is_last)
            else WHOLE
        )
        self.cells[self.last] = cell
        return True

    def finish(self) -> FilledTable:
        for code, levels in self.below.items():
            if len(levels) == 1 and self.cells[code] in ("", levels[0][1]):
                self.cells[code] = levels[0][1]
            else:
                self.notes[code] += levels
        for code, rows in self.notes.items():
            if len(rows) == 1 and not self.cells[code] and code in self.scored_below:
                self.cells[code] = rows[0][1]
            elif not _agree_with(self.table.get_item(code), self.cells[code], [x for _, x in rows]):
                self.found.unmatched += rows
        for node in self.nodes:
            if isinstance(node, Group) and self.cells.get(node.code):
                self._settle_group(node)
        self.found.unmatched = [row for row in self.found.unmatched if _read_figure(row[1]) != 0]
        for code, item in list_scorable(self.table).items():
            if cell := self.cells.get(code):
                self._read_cell(item, cell)
        self._join_explanations()
        self._mark_lost_rows()
        return self.found

    def _join_explanations(self) -> None:
        for code, texts in self.explanations.items():
            try:
                self.found.notes[code] = clean_lines("\n".join(dict.fromkeys(texts)), NOTE_LIMIT)
            except Refusal:
                self.found.lost_notes.append(code)

    def _mark_lost_rows(self) -> None:
        unmatched = set(self.found.unmatched)
        refused = {code for code, *_ in self.found.refused}
        for row in self.found.rows.values():
            label = _shorten_labels(row.scanned.labels)
            if row.code in self.places:
                label = self.nodes[self.places[row.code]].name_vi[:_SHOWN]
            is_unmatched = row.code != SKIP and (label, row.scanned.cell) in unmatched
            row.is_lost |= row.code in refused or (
                is_unmatched and row.code not in self.table.by_code
            )

    def _settle_group(self, group: Group) -> None:
        """Give a heading's points to its only item; report those that no item accounts for."""
        if any(self.cells.get(code) for code in group.codes):
            return
        if len(group.items) == 1:
            self.cells[group.items[0].code] = self.cells[group.code]
        elif group.code not in self.table.caps:
            self.found.unmatched.append((group.name_vi[:_SHOWN], self.cells[group.code]))

    def _read_cell(self, item: Item, cell: str) -> None:
        figure = _round_cell(cell, item.max)
        try:
            answer = read_points(item, figure)
        except Refusal as refusal:
            self.found.refused.append((item.code, cell, refusal))
            return
        self.found.is_rounded |= figure != cell
        if item.code in self.table.by_code:
            self.found.answers[item.code] = answer
        else:
            self.found.totals[item.code] = answer.actual or ZERO


def fill_with_totals(
    table: CriteriaTable, answers: Mapping[str, Answer], totals: Mapping[str, Decimal]
) -> dict[str, Answer]:
    """Add to the items' answers the totals of which nothing more detailed is known."""
    bare = [part.code for part in table.parts if part.codes.isdisjoint(answers)]
    all_answers = {**answers, **{code: Answer(totals[code]) for code in bare if code in totals}}
    return {WHOLE: Answer(totals[WHOLE])} if not all_answers and WHOLE in totals else all_answers
