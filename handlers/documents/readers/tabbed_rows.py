"""Make a table's rows of lines whose cells are separated by tabs.

Word breaks a row at each paragraph, and writes a tab after each automatic bullet or number. Where
the tabs were restored from pairs of spaces, one may also stand between two words of a cell.
"""

import re
from collections import Counter
from collections.abc import Sequence
from enum import Enum, auto
from functools import lru_cache
from itertools import combinations, pairwise
from math import comb
from typing import NamedTuple

from handlers.documents.readers.cells import BULLET, LABEL, NUMBER

BREAK = "\0"
"""Stands for a line break inside a cell while the text is split into lines."""
_LABEL = re.compile(LABEL)
_NUMBER = re.compile(NUMBER)
_BULLET = re.compile(rf"{BULLET}|[o§✓➢]")
_LIST_NUMBER = re.compile(r"(?:[0-9]{1,2}(?:\.[0-9]{1,2})*|[a-zđA-H]|[IVX]{1,5})[.)]")
_POINTS = re.compile(r"[-+–]?[0-9][0-9.,/]* ?(?:điểm|đ|points?)")
_LETTER = re.compile(r"[^\W\d_]")
_MOST_PARAGRAPHS = 40
_MOST_WIDTHS = 4
_MOST_CHOICES = 500
"""A row whose surplus tabs can be chosen in more ways is not fitted."""

Cells = tuple[str, ...]


class _Content(Enum):
    NOTHING = auto()
    FIGURE = auto()
    WORDS = auto()


class _Columns(NamedTuple):
    """What the columns hold in the rows that have the right number of cells."""

    contents: tuple[frozenset[_Content], ...]
    of_figures: tuple[int, ...]

    def admit(self, row: Cells) -> bool:
        """Return whether a row has no words in a column of figures."""
        return not any(_has_words(row[at]) for at in self.of_figures if at < len(row))

    def count_oddities(self, row: Cells) -> int:
        """Count the cells whose kind of content no other row has in their column."""
        pairs = zip(row, self.contents, strict=False)
        return sum(_classify(cell) not in usual for cell, usual in pairs)


def make_rows(lines: Sequence[Cells], *, is_spaced: bool) -> list[Cells]:
    """Join the lines of each row, and remove the tabs that separate nothing.

    With `is_spaced`, the tabs stand for pairs of spaces, and a row that cannot be fitted to the
    others is given no cells behind its name.
    """
    unnumbered = list(map(_drop_number_tab, lines))
    layouts = [
        (_join_lines(variant, width, is_spaced=is_spaced), width)
        for variant in ([lines] if unnumbered == list(lines) else [lines, unnumbered])
        for width in _list_widths(variant, is_spaced=is_spaced)
    ]
    rows, width = min(layouts, key=lambda layout: _count_misfits(*layout, is_spaced=is_spaced))
    columns = _describe_columns(rows, width)
    if not is_spaced:
        return [_fit_row(row, columns, is_spaced=False) or row for row in rows]
    return [_fit_spaced_row(row, columns, is_last=row is rows[-1]) for row in rows]


# -- cells ----------------------------------------------------------------------------------------


@lru_cache(maxsize=16384)
def _classify(cell: str) -> _Content:
    text = cell.replace(BREAK, " ").strip()
    if _LABEL.fullmatch(text) or _POINTS.fullmatch(text):
        return _Content.FIGURE
    if _LETTER.search(text):
        return _Content.WORDS
    return _Content.FIGURE if re.search("[0-9]", text) else _Content.NOTHING


def _has_words(cell: str) -> bool:
    return _classify(cell) is _Content.WORDS


def _has_figures(cells: Cells) -> bool:
    return _Content.FIGURE in map(_classify, cells)


@lru_cache(maxsize=16384)
def _find_list_style(cell: str) -> str:
    """Return “-” for any bullet, “1.” for “12.” and “a)” for “c)”; nothing for another text."""
    marker = cell.strip()
    if _BULLET.fullmatch(marker):
        return "-"
    if not _LIST_NUMBER.fullmatch(marker):
        return ""
    return re.sub("[0-9]+", "1", re.sub("[a-zđ]", "a", re.sub("[A-Z]+", "A", marker)))


def _find_leading_style(line: Cells) -> str:
    """Return the style of the bullet or number before a line's words; nothing if it has none."""
    return _find_list_style(line[0]) if line[1:] and _has_words(line[1]) else ""


def _follows_marker(row: Cells, at: int) -> bool:
    return bool(_find_list_style(row[at - 1])) and _has_words(row[at])


def _count_inner_markers(row: Cells) -> int:
    """Count the cells behind the first that may be an automatic bullet or number."""
    return sum(_follows_marker(row, at) for at in range(2, len(row)))


def _list_broken_sentences(row: Cells) -> list[int]:
    """List the cells that begin with a small letter, and so may go on from the words before."""
    return [
        at
        for at in range(1, len(row))
        if row[at].lstrip()[:1].islower() and _has_words(row[at - 1]) and _has_words(row[at])
    ]


def _drop_number_tab(line: Cells) -> Cells:
    """Remove the empty cell that the tab after an automatic row number would have made."""
    match line:
        case (label, "", name, *rest) if _LABEL.fullmatch(label.strip()) and name.strip():
            is_name = _has_words(name) or _follows_marker((name, *rest, ""), 1)
            return (label, name, *rest) if is_name else line
    return line


# -- the number of columns ------------------------------------------------------------------------


def _list_widths(lines: Sequence[Cells], *, is_spaced: bool) -> list[int]:
    """List the numbers of cells that a full row may have, the greatest first."""
    tabbed = [line for line in lines if len(line) > 1]
    most = _find_greatest_width([len(line) for line in tabbed])
    least = _find_greatest_width([len(line) - _count_inner_markers(line) for line in tabbed])
    widths = Counter(len(line) for line in tabbed if is_spaced or len(line) >= least)
    common = {len(tabbed[0]), *(width for width, _ in widths.most_common(_MOST_WIDTHS))}
    return [most, *sorted((x for x in common if x < most and x in widths), reverse=True)]


def _find_greatest_width(widths: Sequence[int]) -> int:
    """Return the greatest width that is the first line's or is repeated."""
    return max(widths[0], *(width if times > 1 else 0 for width, times in Counter(widths).items()))


def _count_misfits(rows: Sequence[Cells], width: int, *, is_spaced: bool) -> float:
    """Count the rows of another width. One whose surplus may be doubled spaces counts half."""
    misfits = 0.0
    for row in rows:
        if len(row) in (1, width):
            continue
        surplus = len(row) - _count_inner_markers(row) - width
        if len(row) < width or surplus > 0:
            is_explained = is_spaced and 0 < surplus <= len(_list_broken_sentences(row))
            misfits += 0.5 if is_explained else 1
    return misfits


def _describe_columns(rows: Sequence[Cells], width: int) -> _Columns:
    full = [row for row in rows if len(row) == width and _has_figures(row[1:])]
    counts = [Counter(_classify(row[at]) for row in full) for at in range(width)]
    return _Columns(
        contents=tuple(map(frozenset, counts)),
        of_figures=tuple(
            at for at, count in enumerate(counts) if count[_Content.FIGURE] > count[_Content.WORDS]
        ),
    )


# -- the lines of a row ---------------------------------------------------------------------------


def _join_lines(lines: Sequence[Cells], width: int, *, is_spaced: bool) -> list[Cells]:
    """Join plain paragraphs first, so that a doubtful line cannot take another row's beginning."""
    parts = _join_paragraphs(lines, width)
    columns = _describe_columns(parts, width)
    row_styles = {
        _find_leading_style(row)
        for above, row in pairwise(parts)
        if len(above) == len(row) == width
    }
    rows = []
    start = 0
    while start < len(parts):
        following = parts[start + 1 : start + _MOST_PARAGRAPHS]
        row, taken = _complete_row(parts[start], following, columns, row_styles, is_spaced)
        rows.append(row)
        start += 1 + taken
    return rows


def _join_paragraphs(lines: Sequence[Cells], width: int) -> list[Cells]:
    """Join the lines that begin with words and together make exactly one full row."""
    rows: list[Cells] = []
    start = 0  # where the unfinished row begins
    filled = 0  # how many cells it has
    for cells in lines:
        fits = 1 < filled < width and filled + len(cells) - 1 <= width
        first = cells[0].strip()
        if fits and first and not (_LABEL.fullmatch(first) or _find_leading_style(cells)):
            filled += len(cells) - 1
        else:
            start = len(rows)
            filled = len(cells)
        rows.append(cells)
        if filled == width:
            rows[start:] = [tuple(BREAK.join("\t".join(row) for row in rows[start:]).split("\t"))]
    return rows


def _complete_row(
    row: Cells, following: Sequence[Cells], columns: _Columns, row_styles: set[str], is_spaced: bool
) -> tuple[Cells, int]:
    """Return a row with the following lines that complete it, and how many these are."""
    width = len(columns.contents)
    best = row, 0
    for taken, line in enumerate(following if row[1:] else (), 1):
        if _may_be_own_row(row, line, columns) or not _may_continue(row, line, width, row_styles):
            break
        first, *rest = _close_gaps(line, [1]) if _find_leading_style(line) else line
        # No row begins with a figure in place of its name, so these belong to the row above.
        brings_figure = not first.strip() and _has_figures(row[-1:]) and _has_figures(line[1:2])
        row = (*row[:-1], f"{row[-1]}{BREAK}{first}", *rest)
        if len(row) >= width or brings_figure:
            fitted = _fit_row(row, columns, is_spaced=is_spaced)
            if fitted is None or (_has_figures(fitted) and not columns.admit(fitted)):
                break
            best = row, taken
    return best


def _may_be_own_row(row: Cells, line: Cells, columns: _Columns) -> bool:
    """Return whether a line may have a name of its own, below a row whose empty end is trimmed."""
    is_named = line[1:] and _has_words(line[1])
    if not is_named or (line[0].strip() and not _find_leading_style(line)):
        return False
    is_unchecked = not (line[0].strip() or columns.of_figures)
    return is_unchecked or _classify(row[-1]) is _Content.FIGURE


def _may_continue(row: Cells, line: Cells, width: int, row_styles: set[str]) -> bool:
    """Return whether a line can be a further paragraph of a row's last cell."""
    is_short = len(line) < width
    first = line[0].strip()
    if style := _find_leading_style(line):
        return _may_continue_list(row, style, width, is_short, row_styles)
    if _NUMBER.fullmatch(first.partition(BREAK)[0]):
        is_below_empty_paragraph = not row[-1].replace(BREAK, "").strip()
        return is_below_empty_paragraph and is_short and not _is_next_row(row, line)
    if _LABEL.fullmatch(first) or len(line) - len(_list_broken_sentences(line)) >= width:
        return False
    # Surplus tabs may have filled a row before its last paragraph.
    surplus = _count_inner_markers(row) + len(_list_broken_sentences(row))
    breaks_off = len(row) - surplus < width and _has_words(row[-1]) and not _has_words_behind(line)
    return len(row) < width or (breaks_off and len(line) > 1)


def _has_words_behind(line: Cells) -> bool:
    """Return whether a line has an empty cell and then words, as a row without a number has."""
    return not line[0].strip() and len(line) > 1 and _has_words(line[1])


def _may_continue_list(
    row: Cells, style: str, width: int, is_short: bool, row_styles: set[str]
) -> bool:
    """Return whether a line with a bullet or number belongs to a cell, and begins no row."""
    if style == _find_leading_style(row):
        return False
    last_marker = row[-1].rpartition(BREAK)[2].partition(" ")[0]
    is_in_list = style in (_find_list_style(last_marker), _find_list_style(row[-2]))
    if len(row) >= width:
        return is_in_list or (is_short and bool(_list_broken_sentences(row)))
    if is_short:
        return True
    if style == "-":
        return is_in_list or style not in row_styles
    return is_in_list and style not in row_styles


def _is_next_row(row: Cells, line: Cells) -> bool:
    """Return whether a line of a figure and words is numbered as the row after another."""
    if not (line[1:] and _has_words(line[1])):
        return False
    label = row[0].strip(" .")
    number = line[0].strip()
    return not label.isdecimal() or number in (f"{label}.1", str(int(label[:9]) + 1))


# -- surplus tabs ---------------------------------------------------------------------------------


@lru_cache(maxsize=4096)
def _fit_row(row: Cells, columns: _Columns, *, is_spaced: bool) -> Cells | None:
    """Return a row without its surplus tabs; None if that leaves its figures' columns in doubt."""
    surplus = len(row) - len(columns.contents)
    if surplus <= 0:
        return row
    if not _has_figures(row):  # headings
        gaps = _list_broken_sentences(row) if is_spaced else []
        return _close_gaps(row, gaps) if len(gaps) == surplus else None
    return _remove_tabs(row, surplus, columns, is_spaced=is_spaced)


def _fit_spaced_row(row: Cells, columns: _Columns, *, is_last: bool) -> Cells:
    """Fit a row that was split at pairs of spaces, or else leave it only its number and text."""
    fitted = _fit_row(row, columns, is_spaced=True)
    if fitted is None:
        start = 1 if _LABEL.fullmatch(row[0].strip()) or not row[0] else 0
        return (*row[:start], BREAK.join(filter(None, row[start:])))

    # The empty cells that were trimmed from its end may hide a surplus.
    may_be_trimmed = len(row) < len(columns.contents) or is_last
    if may_be_trimmed and _has_figures(fitted[1:]) and not columns.admit(fitted):
        return _remove_tabs(fitted, 1, columns, is_spaced=True) or fitted
    return fitted


def _remove_tabs(row: Cells, count: int, columns: _Columns, *, is_spaced: bool) -> Cells | None:
    """Remove so many tabs that a row is most like the others; None if its figures stay in doubt."""
    gaps = [
        at
        for at in range(1, len(row))
        if _follows_marker(row, at) or (is_spaced and _is_beside_words(row, at))
    ]
    fitted = _choose_gaps(row, gaps, count, columns)
    if not is_spaced or (fitted and not columns.count_oddities(fitted)):
        return fitted

    # Two spaces at the edge of a cell make an empty cell beside it.
    edges = [at for at in range(1, len(row)) if not (row[at].strip() and row[at - 1])]
    other = _choose_gaps(row, sorted({*gaps, *edges}), count, columns)
    return min(filter(None, (fitted, other)), key=columns.count_oddities, default=None)


def _choose_gaps(row: Cells, gaps: Sequence[int], count: int, columns: _Columns) -> Cells | None:
    """Close so many of these gaps that a row is most like the others; None if that is in doubt."""
    if comb(len(gaps), count) > _MOST_CHOICES:
        return None

    # Among equals, a bullet or a small letter says where the words go on.
    likely = {*_list_broken_sentences(row), *(at for at in gaps[1:] if _follows_marker(row, at))}
    choices = sorted(
        combinations(gaps, count), key=lambda choice: -len(likely.intersection(choice))
    )
    candidates = list(filter(columns.admit, (_close_gaps(row, choice) for choice in choices)))
    fewest = min(map(columns.count_oddities, candidates), default=0)
    best = [candidate for candidate in candidates if columns.count_oddities(candidate) == fewest]
    return best[0] if len(set(map(_list_figures, best))) == 1 else None


def _is_beside_words(row: Cells, at: int) -> bool:
    neighbours = row[at - 1 : at + 1]
    if not any(row[: at - 1]) and at > 1 and _LABEL.fullmatch(row[at - 1]):
        return False  # the spaces are those before the row's number
    return all(map(str.strip, neighbours)) and any(map(_has_words, neighbours))


def _close_gaps(row: Cells, gaps: Sequence[int]) -> Cells:
    """Join each cell at one of these places to the cell before it."""
    cells: list[str] = []
    for at, cell in enumerate(row):
        if at in gaps:
            cells[-1] += f" {cell.lstrip()}"
        else:
            cells.append(cell)
    return tuple(cells)


def _list_figures(row: Cells) -> Cells:
    return tuple(cell.strip() if _classify(cell) is _Content.FIGURE else "" for cell in row)
