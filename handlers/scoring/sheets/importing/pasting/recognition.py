"""Tell a pasted table, or a further piece of one, from the other things that people write."""

import re

from handlers.scoring.sheets.importing.pasting.coded_rows import find_coded_answers
from handlers.scoring.sheets.importing.pasting.column import (
    find_words_above,
    read_column,
    split_column,
)
from handlers.scoring.sheets.importing.pasting.reading import clean_piece
from handlers.scoring.sheets.importing.pasting.rows import FIGURE, split_pasted_rows, states_maximum
from models.criteria.rules.table import CriteriaTable
from models.scoring.refusals import ColumnTotalDiffers
from models.scoring.rules.column_headings import (
    mentions_self_scores,
    names_adjustments,
)
from models.scoring.rules.criterion_names import CriterionNames
from models.shared.refusals import Refusal
from models.shared.spaced_cells import SPACED_TAB, has_spaced_cells, restore_tabs

_MANY = 5
"""Nobody types so many bare figures, or so many names in full, as one message."""
_LONGEST_SAMPLE = 5_000
"""The characters of a text by which it is recognised."""
_NUMBER_HEADING = re.compile(r"^(?:S?TT|Stt|Số TT)\s", re.MULTILINE)
_TABBED_CELLS = re.compile(r"\t.*\t *[0-9]|\t *[0-9][0-9.,]*\t")
_WORD = re.compile(r"[^\W\d]{2,}")
_WORDS_OF_NAME = 3
_WORDS = re.compile(r"[^\W\d]+ [^\W\d]|[^\W\d]{5}")


def may_be_table(text: str) -> bool:
    """Say whether a text has several cells. This needs no criteria, so it is asked first."""
    return "\n" in text or _has_cells(text) or len(split_column(text)) >= _MANY


def _has_cells(text: str) -> bool:
    return "\t" in text or (text.count(SPACED_TAB) > 1 and has_spaced_cells(text))


def is_paste(text: str, table: CriteriaTable) -> bool:
    """Say whether a text is the table, its column of points, or rows behind their codes."""
    return is_column(text, table) or is_table(text, table) or bool(find_coded_answers(text, table))


def is_column(text: str, table: CriteriaTable) -> bool:
    """Say whether a text is meant as the column of points, whether or not it fits."""
    cells = split_column(text)
    count = sum(map(bool, cells))
    if count > 1 and _begins_with_criterion(text, table):
        return False
    if 1 < count < _MANY and "\n" in text:
        try:
            return bool(read_column(cells, table).answers)
        except ColumnTotalDiffers:
            return True
        except Refusal:
            return False
    return count >= _MANY


def _begins_with_criterion(text: str, table: CriteriaTable) -> bool:
    """Say whether the words above some figures are the name of one of the table's rows."""
    words = find_words_above(text)
    if not words or mentions_self_scores(words) or names_adjustments(words):
        return False
    return any(row.places or row.is_total for row in split_pasted_rows(text, CriterionNames(table)))


def is_table(text: str, table: CriteriaTable) -> bool:
    """Say whether a text has rows of the cluster's table, rather than sentences about its items."""
    sample = clean_piece(text[:_LONGEST_SAMPLE])
    tabbed = restore_tabs(sample) if has_spaced_cells(sample) else sample
    is_tabbed = _TABBED_CELLS.search(tabbed) and _WORDS.search(sample)  # and not “I.3⇥4⇥”
    if is_tabbed or _has_headings(sample):
        return True

    names = CriterionNames(table)
    rows = split_pasted_rows(sample, names)
    named = [row for row in rows if row.places and row.figures]
    if any(states_maximum(row, names) and row.figures[1:] for row in named):
        return True
    # A lone figure behind a name may be a result, which a sentence would give too.
    bare = [row for row in named if row.is_exact and not row.has_remark]
    points = [row for row in bare if row.figures[0] <= max(names.nodes[x].max for x in row.places)]
    is_copied = len(points) >= _MANY or (len(points) > 1 and "\t" in sample)
    return is_copied and 2 * len(points) > len(named)


def _has_headings(text: str) -> bool:
    return bool(_NUMBER_HEADING.search(text) and mentions_self_scores(text))


def is_fragment(text: str) -> bool:
    """Say whether a text looks like rows of a table: cells, or a name's words and then figures."""
    has_name = len(_WORD.findall(text[:_LONGEST_SAMPLE])) >= _WORDS_OF_NAME
    return _has_cells(text) or (has_name and ends_in_figures(text))


def ends_in_figures(text: str) -> bool:
    """Say whether a line of a text ends in figures that name no item."""
    endings = (line.lstrip(".,").split()[-2:] for line in text.splitlines())
    return any(words and all(map(FIGURE.fullmatch, words)) for words in endings)
