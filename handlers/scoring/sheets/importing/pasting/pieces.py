"""Join the messages in which a long table was pasted.

A chat may cut a text anywhere, and trims the whitespace at each cut. A message may also be lost,
repeated or overtaken. So two pieces are joined only if the criteria go on across the cut without a
gap, and with the whitespace that gives the most regular rows.
"""

import re
from collections.abc import Sequence
from itertools import pairwise
from typing import NamedTuple

from handlers.scoring.sheets.importing.pasting.rows import (
    PastedRow,
    find_usual_width,
    is_own_number,
    split_pasted_rows,
    states_maximum,
)
from models.scoring.rules.column_headings import mentions_self_scores
from models.scoring.rules.criterion_names import CriterionNames
from models.shared.spaced_cells import SPACED_TAB, has_spaced_cells
from models.shared.text import fold_text, is_syllable

_BARE_FIGURES = re.compile(r"[0-9.,\s]+")
_LINES_AROUND_CUT = 20
_CONTEXT = 3_000
"""The characters on each side of a cut by which it is found in the table."""
_MOST_TABS = 6
"""So many empty cells may have been trimmed at a cut."""


class Stretch(NamedTuple):
    """A part of the table without a gap, made of one piece or several."""

    text: str
    pieces: list[str]
    cut_codes: list[str]
    """The criteria in whose rows two pieces meet at a figure."""


def add_piece(stretches: Sequence[Stretch], piece: str, names: CriterionNames) -> list[Stretch]:
    """Return the stretches with a further piece. The one that was pasted last comes last."""
    new = Stretch(piece, [piece], [])
    if stretches and _BARE_FIGURES.fullmatch(piece):
        # Nothing says where they belong, except that they came next.
        *earlier, latest = stretches
        is_repeated = piece in latest.pieces
        return [*earlier, latest if is_repeated else _concatenate(latest, new, names)]

    others = [stretch for stretch in stretches if stretch.text != piece]
    for before in reversed(others):
        if piece not in before.pieces and (joined := _join(before, new, names)):
            others.remove(before)
            new = joined
            break
    if new.text == piece and any(piece in stretch.pieces for stretch in others):
        return list(stretches)

    for after in reversed(others):
        rows = split_pasted_rows(_take_beginning(after.text, names), names)
        has_criteria = any(row.places for row in rows)
        if has_criteria and (joined := _join(new, after, names)):
            others.remove(after)
            return [*others, joined]
    return [*others, new]


def locate_rows(rows: Sequence[PastedRow], names: CriterionNames) -> dict[int, int]:
    """Map the positions of rows to the places of their criteria, where those are certain.

    A name that several criteria share is certain only after the criterion before it.
    """
    located = {}
    previous = -1 if _begins_table(rows, names) else None
    for position, row in enumerate(rows):
        following = [
            at for at in row.places if previous is not None and names.is_next(previous, at)
        ]
        if following or _is_unmistakable(row, position, names):
            previous = located[position] = (following or row.places)[0]
    return located


def _begins_table(rows: Sequence[PastedRow], names: CriterionNames) -> bool:
    """Return whether rows begin with the headings, followed by the table's very first row."""
    start = next((at for at, row in enumerate(rows) if row.places), 0)
    if not any(mentions_self_scores(" ".join(row.cells)) for row in rows[:start]):
        return False
    # A table without parts has got one from the import.
    first_places = (0, 1) if len(names.table.sections) == 1 else (0,)
    return rows[start].places[0] in first_places


def _is_unmistakable(row: PastedRow, position: int, names: CriterionNames) -> bool:
    if len(row.places) != 1 or not (row.is_exact or states_maximum(row, names)):
        return False
    # A first row may be the end of a longer name, unless it has its number or its capital.
    return position > 0 or "".join(row.cells)[0].isupper() or bool(row.cells[0])


def find_last_code(rows: Sequence[PastedRow], names: CriterionNames) -> str:
    """Return the code of the criterion in which rows end; empty if they end after the table."""
    located = locate_rows(rows, names)
    if not located or any(row.is_total for row in rows[max(located) :]):
        return ""
    return names.nodes[located[max(located)]].code


def _join(before: Stretch, after: Stretch, names: CriterionNames) -> Stretch | None:
    """Return two stretches as one; None if the second does not go on where the first ends."""
    left = _take_end(before.text, names)
    right = _take_beginning(after.text, names)
    rows_before = split_pasted_rows(left, names)
    # The rows at the cut may be incomplete, so the criteria are compared beyond them.
    last = [-1, *locate_rows(rows_before[:-1], names).values()][-1]
    if last < 0 and not _is_table_top(rows_before, after):
        return None
    located_after = locate_rows(split_pasted_rows(right, names), names)
    first = next((place for at, place in located_after.items() if at), len(names.nodes))
    if min(first, located_after.get(0, first)) <= last:
        return None

    joined = _concatenate(before, after, names)
    around = joined.text[len(before.text) - len(left) :].removesuffix(after.text[len(right) :])
    places = locate_rows(split_pasted_rows(around, names), names).values()
    between = [place for place in places if last < place < first]
    steps = pairwise([last, *between, first])
    return joined if all(names.is_next(*step) for step in steps) else None


def _take_end(text: str, names: CriterionNames) -> str:
    """Return a text's last lines, so that a join takes no longer as the table grows."""
    start = text.rfind("\n", 0, max(len(text) - _CONTEXT, 0)) + 1
    return text[start:] if start and _has_certain_place(text[start:], names) else text


def _take_beginning(text: str, names: CriterionNames) -> str:
    """Return a text's first lines, so that a join takes no longer as the table grows."""
    end = text.find("\n", _CONTEXT)
    return text[:end] if end > 0 and _has_certain_place(text[:end], names) else text


def _has_certain_place(text: str, names: CriterionNames) -> bool:
    """Return whether a row other than a text's first and last says where the text belongs."""
    return any(locate_rows(split_pasted_rows(text, names)[:-1], names))


def _is_table_top(rows: Sequence[PastedRow], after: Stretch) -> bool:
    """Return whether rows without a certain criterion can be what stands above the first one."""
    return not (any(row.places for row in rows[:-1]) or mentions_self_scores(after.text))


def _concatenate(before: Stretch, after: Stretch, names: CriterionNames) -> Stretch:
    text = before.text + _choose_whitespace(before.text, after.text, names) + after.text
    cut_codes = before.cut_codes + after.cut_codes
    if re.search("[0-9]", before.text[-2:] + after.text[:2]):
        rows = split_pasted_rows(_take_end(before.text, names), names)
        cut_codes.append(find_last_code(rows, names))
    return Stretch(text, before.pieces + after.pieces, cut_codes)


def _choose_whitespace(before: str, after: str, names: CriterionNames) -> str:
    """Return the whitespace that was most likely trimmed between two texts."""
    left = "\n".join(before.rsplit("\n", _LINES_AROUND_CUT)[-_LINES_AROUND_CUT:])
    right = "\n".join(after.split("\n")[:_LINES_AROUND_CUT])
    choices = ["", " ", "\n"] if _is_cut_in_word(left, right) else ["\n", " ", ""]
    is_spaced = has_spaced_cells(f"{left}\n{right}")
    tab = SPACED_TAB if is_spaced else "\t"
    if tab in left + right:
        for count in range(1, _MOST_TABS + 1):
            choices += [tab * count + "\n", tab * count, tab * (count - 1) + "\n" + tab]

    def rate(choice: str) -> tuple[int, ...]:
        rows = split_pasted_rows(left + choice + right, names, is_spaced=is_spaced)
        return _rate_rows(rows, names)

    return max(choices, key=rate)


def _is_cut_in_word(left: str, right: str) -> bool:
    word = left.rsplit(maxsplit=1)[-1] + right.split(maxsplit=1)[0]
    return bool(re.fullmatch("[0-9.,]+", word)) or is_syllable(fold_text(word).strip(".,;:()"))


def _rate_rows(rows: Sequence[PastedRow], names: CriterionNames) -> tuple[int, ...]:
    """Return a key that is the higher, the more rows read like those of the table."""
    width = find_usual_width(rows)
    named = [row for row in rows if row.places]
    whole = rows[:-1] if rows and rows[-1].has_columns else rows  # the last lacks its empty cells
    return (
        sum(row.is_exact or row.is_total for row in rows),
        sum(_has_standard_points(row, names) for row in rows),
        sum(is_own_number(row.cells[0], row.places, names) for row in named),
        -sum(len(row.cells) > width or row.has_remark for row in rows),
        -sum(len(row.cells) != width for row in whole if row.has_columns),
        sum(len(row.cells) == width for row in rows if not row.has_columns),
        sum(bool(row.figures and row.cells[1]) for row in rows if not row.has_columns),
        -len(rows),
        sum(mentions_self_scores(" ".join(row.cells)) for row in rows if not row.figures),
    )


def _has_standard_points(row: PastedRow, names: CriterionNames) -> bool:
    if row.is_total:
        return names.table.scale.base_max in row.figures
    return states_maximum(row, names)
