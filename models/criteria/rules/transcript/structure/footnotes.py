"""Move a footnote, “(*) Nộp chậm trừ 1 điểm”, to the rows that carry its mark."""

import re
from collections.abc import Sequence
from dataclasses import replace

from models.criteria.rules.transcript.model import FileRow
from models.criteria.rules.transcript.wording import (
    find_total_limit,
    list_point_mentions,
    split_clauses,
)

_FOOTNOTE = re.compile(r"(\((?:\*{1,3}|[1-9])\)):? ?(?=[^\W\d])(.*)", re.DOTALL)
_ON_SCORING = re.compile(r"\b(?:trừ|cộng|tối đa|không quá)\b", re.IGNORECASE)
_ON_TOTAL = re.compile(r"\b(?:vào|khỏi) (?:tổng|kết quả)", re.IGNORECASE)
_MOST_FOOTNOTES = 20


def attach_footnotes(rows: Sequence[FileRow]) -> list[FileRow]:
    """Return the rows with each footnote's rules in the cells that refer to it.

    What concerns the total, or limits several rows together, stays in the footnote.
    """
    result = list(rows)
    notes = [(at, x) for at, row in enumerate(rows) if (x := _FOOTNOTE.fullmatch(row.text))]
    for at, (mark, words) in [(at, note.groups()) for at, note in notes[:_MOST_FOOTNOTES]]:
        marked = [
            (place, column)
            for place, row in enumerate(result[:at])
            for column, cell in enumerate(row.cells)
            if not row.loose and re.search(rf"[^\W\d] ?{re.escape(mark)}\.?$", cell, re.MULTILINE)
        ]
        is_rule = list_point_mentions(words) or "tối đa" in words or "không quá" in words
        if rows[at].hidden or not (marked and is_rule and _ON_SCORING.search(words)):
            continue
        sentences = split_clauses(words)
        left = [x for x in sentences if _ON_TOTAL.search(x) or _is_shared(x, marked)]
        if not (moved := [sentence for sentence in sentences if sentence not in left]):
            continue
        for place, column in marked:
            cells = list(result[place].cells)
            cells[column] = "\n- ".join([cells[column], *moved])
            result[place] = replace(result[place], cells=tuple(cells))
        result[at] = replace(rows[at], cells=(f"{mark} {'; '.join(left)}" if left else "",))
    return result


def _is_shared(sentence: str, marked: Sequence[object]) -> bool:
    is_limit = find_total_limit(sentence) and len(list_point_mentions(sentence)) <= 1
    return bool(is_limit and (len(marked) > 1 or " và " in sentence))
