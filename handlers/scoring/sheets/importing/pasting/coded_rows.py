"""Match pasted rows to the items by their first column of codes."""

import re
from collections.abc import Mapping, Sequence
from itertools import takewhile, zip_longest
from typing import NamedTuple

from handlers.documents.readers.pasted import split_copied_cells
from handlers.scoring.sheets.importing.pasting.rows import FIGURE, names_total
from models.criteria.rules.items import read_points
from models.criteria.rules.numbering import convert_to_code
from models.criteria.rules.partial_answers import is_answer
from models.criteria.rules.table import CriteriaTable, walk_tree
from models.criteria.rules.transcript.structure.columns import get_cell
from models.scoring.refusals import NotOwnColumn
from models.scoring.rules.column_headings import (
    mentions_self_scores,
    names_other_column,
    names_results,
)
from models.scoring.rules.criterion_names import CriterionNames
from models.shared.refusals import Refusal

_WORDS = re.compile(r"[^\W\d]{2}")
_LEADING_ZEROS = re.compile(r"(?<![0-9])0+(?=[0-9])")


class CodedRows(NamedTuple):
    """The one column of values behind the codes, and a column of remarks behind that."""

    values: dict[str, str]
    """By item code, like `remarks`."""
    remarks: dict[str, str]
    heading: str
    strays: list[tuple[str, str]]
    """The first cell and the value of each row that names nothing in the table."""
    has_names: bool
    """The rows also have the names of their criteria."""


def split_coded_rows(text: str, table: CriteriaTable) -> CodedRows | None:
    """Return the rows of a text with tabs; None unless its codes and its one column are certain."""
    lines = [cells for cells in split_copied_cells(text) if any(cells)] if "\t" in text else []
    codes = _index_codes(table)
    coded = [(codes.get(_fold_code(cells[0]), ""), cells) for cells in lines]
    items = {code: cells for code, cells in coded if code in table.by_code}
    matched = [code for code, _ in coded if code]
    if not items or 2 * len(matched) < len(lines) or len(set(matched)) < len(matched):
        return None

    columns = dict(enumerate(zip_longest(*items.values(), fillvalue="")))
    filled = [at for at, column in columns.items() if at and any(column)]
    names = {}
    if filled[1:] and all(map(_WORDS.search, columns[filled[0]])):
        names = dict(zip(items, columns[filled.pop(0)], strict=True))
    rest = [cell for at in filled[1:] for cell in columns[at]]
    if not filled or filled[2:] or any(map(FIGURE.fullmatch, rest)):
        return None

    known = _match_names(names, table)
    is_numbered = all(cells[0].isdecimal() for cells in items.values())
    # A bare number may as well be a row's points, or number any other list.
    is_in_order = lines[1:] and list(items) == [code for code in table.codes if code in items]
    if not all(known) or (is_numbered and not (is_in_order and len(known) == len(names))):
        return None

    at = filled[0]
    top = [cells for _, cells in takewhile(lambda row: not row[0], coded)]
    top = [cells for cells in top if not FIGURE.fullmatch(get_cell(cells, at))]
    unknown = (cells for code, cells in coded if not code and cells not in top)
    return CodedRows(
        values={code: value for code, value in zip(items, columns[at], strict=True) if value},
        remarks=dict(zip(items, rest, strict=False)),
        heading=" ".join(get_cell(cells, at) for cells in top).strip(),
        strays=[
            (cells[0], cells[at])
            for cells in unknown
            if get_cell(cells, at) and not any(map(names_total, cells[:at]))
        ],
        has_names=bool(known),
    )


def _fold_code(cell: str) -> str:
    return _LEADING_ZEROS.sub("", convert_to_code(cell).casefold())


def _index_codes(table: CriteriaTable) -> dict[str, str]:
    """Map what may be written for a row to its code. A table's only part need not be named."""
    codes = [node.code for node in walk_tree(table.parts)]
    prefix = "" if table.sections[1:] else f"{table.sections[0].code}."
    short = {_fold_code(code.removeprefix(prefix)): code for code in codes}
    return short | {_fold_code(code): code for code in codes}


def _match_names(names: Mapping[str, str], table: CriteriaTable) -> Sequence[bool]:
    """Say for each name that the table has whether it stands beside its own code."""
    index = CriterionNames(table)
    found = ((code, index.find_exact(x) or index.find_alike(x)) for code, x in names.items())
    return [code in {index.nodes[at].code for at in places} for code, places in found if places]


def find_coded_answers(text: str, table: CriteriaTable) -> CodedRows | None:
    """Return coded rows of a unit's answers; None leaves a named table of points to its reader."""
    rows = split_coded_rows(text, table)
    if rows is None or not rows.values:
        return None
    if not rows.has_names or names_results(rows.heading):
        return rows
    has_results = any(_is_only_result(table, code, value) for code, value in rows.values.items())
    return rows if has_results and not mentions_self_scores(rows.heading) else None


def _is_only_result(table: CriteriaTable, code: str, value: str) -> bool:
    item = table.get_item(code)
    try:
        read_points(item, value)
    except Refusal:
        return not item.is_given and is_answer(item, value)
    return False


def check_own_heading(rows: CodedRows, table: CriteriaTable) -> None:
    """Raise NotOwnColumn if the values are headed as neither her points nor her results."""
    if names_other_column(rows.heading, table.year) and not names_results(rows.heading):
        raise NotOwnColumn(rows.heading)
