"""Recognise a pasted table whose tabs have become pairs of spaces, as they do in Telegram."""

import re
from statistics import multimode

SPACED_TAB = "  "
_FIGURE = r"[-+–]?[0-9]{1,5}(?:[.,][0-9]{1,16})?(?:/[0-9]{1,3})?(?: ?(?:điểm|đ|points?))?"
_FIGURE_CELL = re.compile(rf"(?<=[^:=]  ){_FIGURE}(?:  | ?$)")
_CLOSING_FIGURE = re.compile(rf"(?<![^ ]){_FIGURE}$")
_GAP = re.compile(r"  +")


def has_spaced_cells(text: str) -> bool:
    """Return whether a text without tabs sets most of its figures apart by pairs of spaces."""
    if "\t" in text or SPACED_TAB not in text:
        return False
    lines = text.splitlines()
    others = [line for line in lines if not _FIGURE_CELL.search(line)]
    ending_in_figure = sum(bool(_CLOSING_FIGURE.search(line.rstrip())) for line in others)
    return len(lines) - len(others) > ending_in_figure and not _is_padded(text)


def _is_padded(text: str) -> bool:
    """Return whether the gaps line columns up for the eye, and so say nothing of empty cells."""
    lengths = [len(gap) for gap in _GAP.findall(text)]
    odd = sum(length % 2 for length in lengths)
    return 4 * odd > len(lengths) or min(lengths) >= 2 * len(SPACED_TAB)


def restore_tabs(text: str) -> str:
    """Turn each pair of spaces into a tab, if most lines of a text without tabs have as many.

    A line with more pairs stays as it is, since one of them may stand inside a name.
    """
    lines = text.splitlines()
    counts = [line.count(SPACED_TAB) for line in lines if SPACED_TAB in line.strip()]
    filled = sum(bool(line.strip()) for line in lines)
    if "\t" in text or len(counts) <= max(1, filled // 2):
        return text
    usual = max(multimode(counts))
    return "\n".join(
        line.replace(SPACED_TAB, "\t") if line.count(SPACED_TAB) <= usual else line
        for line in lines
    )
