"""Find the grades that a file names outside its criteria: “Tốt: từ 70 đến dưới 90 điểm”."""

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import pairwise
from typing import NamedTuple

from models.criteria.rules.transcript.model import FileRow, Grade
from models.criteria.rules.transcript.structure.row_numbers import (
    parse_row_number,
    split_leading_number,
)
from models.criteria.rules.transcript.wording import clean_text, parse_amount
from models.shared.points import HUNDREDTH

_N = r"(?<![0-9])[0-9]{1,4}(?:[.,][0-9]{1,3})?(?![0-9])"
_UNIT = r"(?: ?(?:điểm|đ\b|%))?"
_RANGE = re.compile(
    rf"(?:từ )?(?P<over>trên |> ?)?(?P<low>{_N}){_UNIT} ?"
    rf"(?:trở lên|(?:đến|tới|[-–]) ?(?:cận |dưới |< ?)?(?P<high>{_N}){_UNIT})"
    rf"|(?:từ )?{_N}{_UNIT} trở xuống|(?:dưới|<=?|≤) ?{_N}{_UNIT}"
    rf"|(?:từ|≥|>=|(?P<above>trên|>)) ?(?P<least>{_N}){_UNIT}",
    re.IGNORECASE,
)
_FILLER = re.compile(
    r"^(?:(?:đơn vị|tập thể|được|thì|là|xếp loại|xếp|có|tổng|số|điểm|đạt(?= \w))(?: |$))+"
    r"|(?: (?:đạt|có|tổng|số|điểm|nếu|khi))+$(?<!không đạt)(?<!chưa đạt)",
    re.IGNORECASE,
)
_REST = re.compile(
    r"\W*(?:các (?:đơn vị|trường hợp) )?còn lại:? (?:là |xếp loại:? )?([^0-9;]{1,60}?)\.?",
    re.IGNORECASE,
)
"""The lowest grade, which has no range of its own."""
_PIECES = re.compile(r"[:()|,;.=→]| [-–] ")
_WRAPPED = re.compile(r"\n(?=[a-zđ]\w)|(?:(?<=đến)|(?<=ưới)|(?<=ừ))\n")
_EDGES = re.compile(r"^\W+|(?!(?<=\b[A-E])\+)\W+$")
_LONGEST_NAME = 60
_LONGEST_TEXT = 600
_GAP = 6
_MIN_GRADES_ABOVE_ZERO = 3
"""A scale with fewer grades must reach down to zero points."""
_MIN_NUMBERED_CELLS = 3


class _Band(NamedTuple):
    grade: Grade
    highest: Decimal | None
    row: int
    is_all: bool
    """The text says nothing beyond the name and the range."""


def find_grades(rows: Sequence[FileRow], total: Decimal) -> tuple[tuple[Grade, ...], set[int]]:
    """Return the first scale of grades that fits the total, and the rows that it uses up."""
    runs: list[list[_Band]] = []
    partly = set()
    for at, row in enumerate(rows):
        for text in () if row.hidden else _split_row(row):
            band = _read_band(text, at, total)
            if not band or not band.is_all:
                partly.add(at)
            if band and runs and _continues_run(runs[-1], band):
                runs[-1].append(band)
            elif band:
                runs.append([band])
    for run in runs:
        run.sort(key=lambda band: -band.grade.least)
        grades = [band.grade for band in run]
        ceilings = zip((total, *(grade.least for grade in grades)), run, strict=False)
        if any(
            band.highest and above - band.highest > max(total / 100, Decimal(1))
            for above, band in ceilings
        ):
            continue  # a gap: one of the grades was not understood
        is_scale = len(grades) > 1 and (
            len(grades) >= _MIN_GRADES_ABOVE_ZERO or not grades[-1].least
        )
        if is_scale and total / 2 <= grades[0].least <= total:
            return tuple(grades), {band.row for band in run} - partly
    return (), set()


def _continues_run(run: Sequence[_Band], band: _Band) -> bool:
    steps = [b.grade.least - a.grade.least for a, b in pairwise([*run[-2:], band])]
    is_near = band.row - run[-1].row <= _GAP and band.grade.name != run[-1].grade.name
    return is_near and (min(steps) > 0 or max(steps) < 0)


def _split_row(row: FileRow) -> Iterator[str]:
    """Cut a row at cells, lines and punctuation until each piece holds one range at most."""
    cells = [_WRAPPED.sub(" ", cell) for cell in row.cells if cell]
    numbered = len(cells) >= _MIN_NUMBERED_CELLS and parse_row_number(cells[0]).style
    pieces = [" | ".join(cells[1:] if numbered else cells)]
    for mark in (" | ", "\n", ";", ". ", ", "):
        pieces = [
            part
            for piece in pieces
            for part in (piece.split(mark) if len(_RANGE.findall(piece)) > 1 else [piece])
        ]
    return (clean_text(piece.replace("\n", " | ")) for piece in pieces if piece.strip())


def _read_band(text: str, row: int, total: Decimal) -> _Band | None:
    if (rest := _REST.fullmatch(text)) and _NAME.search(rest[1]):
        return _Band(Grade(rest[1][0].upper() + rest[1][1:], Decimal(0)), None, row, is_all=True)
    match = _RANGE.search(text) if len(text) <= _LONGEST_TEXT else None
    if match is None or ("%" in match[0] and "điểm" not in text.lower()):
        return None
    ends = [parse_amount(figure) for figure in match.group("low", "high", "least") if figure]
    least = min((end for end in ends if end is not None), default=Decimal(0))
    is_open = not match["high"] and bool(ends)
    highest = (
        None
        if is_open
        else max(parse_amount(figure) or least for figure in re.findall(_N, match[0]))
    )
    if "%" in match[0]:
        least, highest = least * total / 100, highest and highest * total / 100
    least += HUNDREDTH if match["over"] or match["above"] else 0
    before, after = (
        _list_names(split_leading_number(text[: match.start()])[1]),
        _list_names(text[match.end() :]),
    )
    names = [*reversed(before), *after]
    likely = [name for name in names if _NAME.search(name) and len(name) <= _LONGEST_NAME]
    if not likely or re.search(r"[0-9] ?điểm", text[match.end() :]):
        return None
    return _Band(Grade(likely[0][0].upper() + likely[0][1:], least), highest, row, len(names) == 1)


_NAME = re.compile(
    r"\b(?:xuất sắc|tốt|giỏi|khá|trung bình|yếu|kém|hoàn thành|tiên tiến|vững mạnh"
    r"|(?:không|chưa) \w+|(?:loại|hạng|mức|nhóm) (?:[a-e]|[1-5]|[iv]+))\b|^[a-e]\+?$|^đạt$",
    re.IGNORECASE,
)


def _list_names(text: str) -> list[str]:
    names = [_FILLER.sub("", _EDGES.sub("", piece)) for piece in _PIECES.split(text)]
    if text.lower().endswith("đạt "):  # the verb before a range, not the grade “Đạt”
        names = [name for name in names if name.lower() != "đạt"]
    return list(filter(None, names))
