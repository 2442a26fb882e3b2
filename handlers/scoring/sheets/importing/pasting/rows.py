"""Split a pasted copy of the cluster's table into rows, with the help of its criteria.

Tabs keep each cell in its column, and so do the pairs of spaces that Telegram sends for them. With
single spaces or line breaks in their place, empty cells are lost, and only the criteria tell a
score from the end of a name or the next row's number.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cached_property, lru_cache, partial
from itertools import pairwise, takewhile
from statistics import multimode

from handlers.documents.readers.cells import BULLET, LABEL
from handlers.documents.readers.limits import MOST_COLUMNS
from handlers.documents.readers.pasted import split_decoded
from models.criteria.rules.transcript.structure.columns import get_cell
from models.criteria.rules.transcript.vocabulary import FILLED_TOTAL
from models.criteria.rules.transcript.wording import parse_cell_points
from models.scoring.rules.column_headings import mentions_self_scores
from models.scoring.rules.criterion_names import CriterionNames, split_words
from models.shared.spaced_cells import SPACED_TAB, has_spaced_cells

FIGURE = re.compile(r"[-+–]?[0-9]{1,5}(?:[.,][0-9]+)?(?:/[0-9]{1,3})?(?: ?(?:điểm|đ|points?))?")
FIRST_FIGURE = 2
"""The column of the first figure in a row that had no separators: after its number and its name."""
_WORD = re.compile(rf"{FIGURE.pattern}(?!\S)|\S+")
_LABEL = re.compile(rf"{LABEL}|[a-zđ]|{BULLET}")
_FIGURE_AFTER_TAB = re.compile(r"[\t|] *[0-9]")
_FIGURE_IN_CSV = re.compile(r"[,;](?<=[^\d\s].)[0-9.]+[,;]")
"""It looks behind for the word, since a search that begins at a separator is far quicker."""
_NUMBERED_NAME = re.compile(rf"{LABEL}\t+[^\W\d]")
_MOST_TRIMMED_TABS = 6
_SAMPLE_LINES = 20
"""So many lines at each end of a text show how many cells its last row lacks."""
_MOST_NAME_ENDS = 12
"""So many figures of a line are tried as the end of its name."""
_MOST_NAME_WORDS = 1_000
"""No criterion's name is so long, and comparing such a text with the names is slow."""


@dataclass(frozen=True, kw_only=True)
class PastedRow:
    """A row's cells, and the places of the criteria that it may stand for."""

    cells: tuple[str, ...]
    places: Sequence[int]
    is_exact: bool
    """It has their very name, and does not only begin like it."""
    has_columns: bool = True
    """Its empty cells are known. Otherwise it has a number, a name and then only figures."""
    has_remark: bool = False
    """Words behind its figures were left out, since their column is unknown."""
    is_spaced: bool
    """Its cells were split at pairs of spaces, of which one may stand inside a cell."""

    @cached_property
    def figures(self) -> list[Decimal]:
        """The amounts behind its first cell."""
        return [amount for cell in self.cells[1:] if (amount := read_amount(cell)) is not None]

    @cached_property
    def is_total(self) -> bool:
        """Whether it is the sum of a part or of the sheet."""
        return not self.places and any(map(names_total, self.cells[:FIRST_FIGURE]))


def read_amount(cell: str) -> Decimal | None:
    """Return the points in a cell without their sign; None if it holds anything else."""
    amount = parse_cell_points(cell)
    return abs(amount.points) if amount else None


def states_maximum(row: PastedRow, names: CriterionNames) -> bool:
    """Return whether one of a row's figures is the standard points of its criterion."""
    figures = row.figures
    return any(names.nodes[place].max in figures for place in row.places)


def find_usual_width(rows: Sequence[PastedRow]) -> int:
    """Return how many cells a filled row of a criterion has; 0 if there is none."""
    named = [row for row in rows if row.places and row.figures]
    filled = [row for row in named if row.has_columns or (row.is_exact and row.figures[1:])]
    return max(multimode(len(row.cells) for row in filled or named), default=0)


def split_pasted_rows(
    text: str, names: CriterionNames, *, is_spaced: bool = False
) -> list[PastedRow]:
    """Return the rows and paragraphs of a pasted text. Raises TooMuchToRead.

    With `is_spaced`, it is settled that its pairs of spaces are tabs.
    """
    if _FIGURE_AFTER_TAB.search(text) or _FIGURE_IN_CSV.search(text):
        return _unname_headings(_split_at_separators(text, names, is_spaced=False))
    if not (is_spaced or has_spaced_cells(text)):
        return _unname_headings(_split_without_separators(text, names))

    rows = _split_at_separators(text, names, is_spaced=True)
    if not (is_spaced or _are_regular(rows, names)):
        # The pairs of spaces may have been typed, or be what is left of empty cells.
        other = _split_without_separators(text, names)
        rows = max(rows, other, key=lambda rows: _count_whole_rows(rows, names))
    return _unname_headings(rows)


def _are_regular(rows: Sequence[PastedRow], names: CriterionNames) -> bool:
    """Return whether most rows with digits are criteria, and all have their figures in cells."""
    scored = list(filter(_may_have_points, rows))
    are_whole = all(_is_whole(row, names) for row in scored)
    return are_whole and 2 * _count_whole_rows(scored, names) > len(scored)


def _may_have_points(row: PastedRow) -> bool:
    return bool(re.search("[0-9]", "".join(row.cells[1:] or row.cells)))


def _is_whole(row: PastedRow, names: CriterionNames) -> bool:
    return states_maximum(row, names) if row.places else bool(row.figures)


def _count_whole_rows(rows: Sequence[PastedRow], names: CriterionNames) -> int:
    return sum(bool(row.places and row.figures[1:]) and _is_whole(row, names) for row in rows)


def _unname_headings(rows: list[PastedRow]) -> list[PastedRow]:
    """Take no heading, such as “Điểm trừ”, for the part of the table that has the same name."""
    start = next((at for at, row in enumerate(rows) if row.places and row.figures), 0)
    if not any(mentions_self_scores(" ".join(row.cells)) for row in rows[:start]):
        return rows
    first = max(rows[start].places)
    top = (
        replace(row, places=(), is_exact=False) if row.places and min(row.places) > first else row
        for row in rows[:start]
    )
    return [*top, *rows[start:]]


@lru_cache(maxsize=1024)
def _make_row(
    cells: tuple[str, ...], names: CriterionNames, *, is_spaced: bool = False
) -> PastedRow:
    # A long run of figures would make thousands of columns, each of which is tried as hers.
    cells = cells[:MOST_COLUMNS]
    texts = [cell for cell in cells if cell and not _is_bare(cell)]
    exact = next(filter(None, map(names.find_exact, texts)), [])
    places = exact or next(filter(None, map(names.find_alike, texts[:1])), [])
    return PastedRow(cells=cells, places=places, is_exact=bool(exact), is_spaced=is_spaced)


def _is_bare(text: str) -> bool:
    return bool(FIGURE.fullmatch(text) or _LABEL.fullmatch(text))


def names_total(text: str) -> bool:
    """Return whether a cell names the sum of a part or of the sheet."""
    return bool(FILLED_TOTAL.fullmatch(" ".join(split_words(text))))


# -- with separators ------------------------------------------------------------------------------


def _split_at_separators(text: str, names: CriterionNames, *, is_spaced: bool) -> list[PastedRow]:
    split = _split_cells(text, is_spaced=is_spaced)
    rows = [_make_row(cells, names, is_spaced=is_spaced) for cells in split]
    return _restore_number_cells(rows)


def _split_cells(text: str, *, is_spaced: bool) -> list[tuple[str, ...]]:
    tab = SPACED_TAB if is_spaced else "\t"
    lines = text.split("\n")
    if sum(tab in line.strip() for line in lines) == 1:
        return [tuple(cell.strip() for cell in line.split(tab)) for line in lines]

    split = partial(split_decoded, is_spaced=is_spaced)
    if tab in lines[-1] and not _NUMBERED_NAME.match(lines[-1].replace(tab, "\t")):
        # The paragraphs of the last row are only joined if it gets back its trimmed empty cells.
        end = "\n".join(lines[:_SAMPLE_LINES] + lines[_SAMPLE_LINES:][-_SAMPLE_LINES:])
        text += min((tab * n for n in range(_MOST_TRIMMED_TABS)), key=lambda x: len(split(end + x)))
    return [row.cells for row in split(text)]


def _restore_number_cells(rows: Sequence[PastedRow]) -> list[PastedRow]:
    """Put an empty cell before the rows whose number was merged with their name, or not copied."""
    named = [row for row in rows if row.places]
    is_numbered = not named or not all(map(_begins_with_words, named))
    restored = []
    for row in rows:
        is_merged = _begins_with_words(row) and FIGURE.fullmatch(get_cell(row.cells, 1))
        lacks_number = is_merged if is_numbered else len(row.cells) > 1
        restored.append(replace(row, cells=("", *row.cells)) if lacks_number else row)
    return restored


def _begins_with_words(row: PastedRow) -> bool:
    return bool(row.cells[0]) and not _is_bare(row.cells[0])


# -- with spaces ----------------------------------------------------------------------------------


def _split_without_separators(text: str, names: CriterionNames) -> list[PastedRow]:
    lines = [" ".join(line.split()) for line in text.splitlines() if line.strip()]
    if 4 * sum(bool(FIGURE.fullmatch(line)) for line in lines[1:]) >= len(lines):
        rows = list(_gather_lines(lines, names))
    else:
        rows = [_split_line(line, names) for line in lines]
    return _join_paragraphs(rows, names)


@lru_cache(maxsize=256)
def _split_line(line: str, names: CriterionNames) -> PastedRow:
    """Split a line such as “1.2 Đề án 06 10 8” into its number, its name and its figures."""
    # Before bare figures, “2 điểm” is part of the name.
    words = line.split() if line[-1].isdigit() else _WORD.findall(line)
    label = words.pop(0) if words[1:] and _LABEL.fullmatch(words[0]) else ""
    end = _find_name_end(words, names)
    figures = list(takewhile(FIGURE.fullmatch, words[end:]))
    remark = " ".join(words[end + len(figures) :])
    if remark[:1].islower() or remark.startswith("%"):
        figures = figures[:-1]  # it may count something: “2 báo cáo trễ”
    row = _make_row((label, " ".join(words[:end]), *figures), names)
    return replace(row, has_columns=False, has_remark=bool(remark))


def _find_name_end(words: Sequence[str], names: CriterionNames) -> int:
    """Return how many words are a criterion's name, or else stand before the closing figures."""
    closing = len(words) - len(list(takewhile(FIGURE.fullmatch, reversed(words))))
    ends = [at for at, word in enumerate(words) if at and FIGURE.fullmatch(word)]
    for end in reversed([*ends[-_MOST_NAME_ENDS:], len(words)]):
        if end > _MOST_NAME_WORDS:
            continue
        name = " ".join(words[:end])
        # Names are compared without the points that close them, as in “Báo cáo 10 điểm”.
        if names.find_exact(name) and " " not in words[end - 1]:
            return end
    return closing


# -- with a line for each cell --------------------------------------------------------------------


def _gather_lines(lines: Sequence[str], names: CriterionNames) -> Iterator[PastedRow]:
    """Make a row of each text and the figures below it, without the next row's number."""
    starts = [at for at, line in enumerate(lines) if not _is_bare(line)]
    spans = list(pairwise([*starts, len(lines)]))
    is_numbered = _is_numbered(lines, starts, names)
    labels = {
        start - 1: lines[start - 1]
        for start, end in spans
        if start and is_numbered and _is_label_of(lines[start - 1], lines[start:end], names)
    }
    for start, end in spans:
        below = (lines[at] for at in range(start + 1, end) if at not in labels)
        cells = (labels.get(start - 1, ""), lines[start], *filter(FIGURE.fullmatch, below))
        yield replace(_make_row(cells, names), has_columns=False)


def _is_numbered(lines: Sequence[str], starts: Sequence[int], names: CriterionNames) -> bool:
    """Return whether the lines before the criteria's names number them, as their codes do."""
    fits = []
    previous = ""
    for start in filter(None, starts):
        if places := names.find_exact(lines[start]):
            label = lines[start - 1]
            counts_on = previous.isdecimal() and _get_last_part(label) == str(int(previous) + 1)
            is_no_figure = _is_bare(label) and not FIGURE.fullmatch(label)
            fits.append(counts_on or is_no_figure or is_own_number(label, places, names))
            previous = _get_last_part(label) if _LABEL.fullmatch(label) else ""
    return 2 * sum(fits) >= len(fits)


def is_own_number(label: str, places: Sequence[int], names: CriterionNames) -> bool:
    """Return whether a row's number ends as the code of its criterion does."""
    return any(_get_last_part(label) == _get_last_part(names.nodes[at].code) for at in places)


def _get_last_part(number: str) -> str:
    return number.rstrip(".)/").rpartition(".")[2]


def _is_label_of(line: str, row: Sequence[str], names: CriterionNames) -> bool:
    """Return whether a line numbers the row below it. Levels, totals and remarks have no number."""
    text, *figures = row
    if not _LABEL.fullmatch(line) or re.match(BULLET, text) or names_total(text):
        return False
    return bool(names.find_exact(text) or names.find_alike(text) or figures[1:])


def _join_paragraphs(rows: Sequence[PastedRow], names: CriterionNames) -> list[PastedRow]:
    """Give a criterion without figures those behind the last paragraph of its cell."""
    joined: list[PastedRow] = []
    waiting = None
    for row in rows:
        if row.places or row.is_total or re.fullmatch(LABEL, row.cells[0]):
            waiting = len(joined) if row.places and not row.figures else None
        elif waiting is not None and row.figures:
            first = joined[waiting]
            whole = replace(first, cells=first.cells + row.cells[FIRST_FIGURE:])
            start, waiting = waiting, None
            if states_maximum(whole, names):
                joined[start:] = [whole]
                continue
        joined.append(row)
    return joined
