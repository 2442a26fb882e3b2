"""Splits pasted text into rows: by separators, or by the numbers at both ends of each line."""

import csv
import io
import re
from collections import Counter
from itertools import pairwise

from handlers.documents.readers.cells import LABEL, NUMBER
from handlers.documents.readers.legacy_encodings import Decoder, normalize_text
from handlers.documents.readers.limits import MOST_CHARACTERS, MOST_COLUMNS, MOST_ROWS, check_limit
from handlers.documents.readers.tabbed_rows import BREAK, make_rows
from handlers.documents.readers.typed_commas import rejoin_rows
from models.criteria.rules.transcript.structure.columns import read_headings
from models.criteria.rules.transcript.structure.tables import FileRow
from models.criteria.rules.transcript.vocabulary import AT_MOST, NUMBER_COLUMN, POINTS_UNIT
from models.shared.spaced_cells import SPACED_TAB, has_spaced_cells

_QUOTED = re.compile(r'"(?<![^\t\n]")((?:[^"]|"")*+)"(?![^\t\n])')
"""Excel quotes a cell of several lines. The csv module would also eat quotes that were typed."""
_POINTS_IN_WORDS = re.compile(rf"[0-9] ?(?:điểm|{POINTS_UNIT.en})\W{{0,3}}$")
_BY_CHANCE = 0.15
"""Up to this share of the lines of running text end in a number, such as a day or an article."""
_SEMICOLON_CELL = re.compile(rf"; ?(?:{NUMBER}) ?(?:;|$)")
_POINTS_CELL = re.compile(rf"(?:{NUMBER})(?: ?(?:điểm|{POINTS_UNIT.en}))?")
_BARE = re.compile(rf"{LABEL}|{NUMBER}")
_RULE = re.compile(r"[-|: ]+")
_HEADINGS = re.compile(
    rf"(?P<number>S?TT|Số TT|{NUMBER_COLUMN.en}) (?P<name>.{{1,80}}?) "
    rf"(?P<points>(?:Thang |Số |Mức )?điểm.{{0,8}}|(?:{AT_MOST.en} )?{POINTS_UNIT.en})",
    re.IGNORECASE,
)
_TIGHT_COMMA = re.compile(r"[^\d\s],\S|,[^\d\s]")
_DECIMAL_COMMA = re.compile(r"(?<=\d),(?=\d)")
_ESCAPE = "\x1b"
_FIGURE_CELL = re.compile(rf"[\W_]*(?:{AT_MOST.en} )?[0-9].{{0,12}}", re.IGNORECASE)
_UNSPLIT_ROW = re.compile(rf"{LABEL} .* (?:{NUMBER})")
_TITLE_ROWS = 15
_CELLS_BEFORE_POINTS = 2
"""A row that is made of loose lines begins with its label and its name."""
_FULL_ROW = _CELLS_BEFORE_POINTS + 1


def split_rows(text: str) -> list[FileRow]:
    """Return the rows and paragraphs of pasted text. Raises TooMuchToRead."""
    check_limit(len(text), MOST_CHARACTERS)
    return split_decoded(decode_lines(text))


def decode_lines(text: str) -> str:
    """Return a pasted text in today's encoding, with one kind of line break."""
    return normalize_text("\n".join(map(Decoder(text).decode, text.splitlines())))


def split_decoded(text: str, *, is_spaced: bool = False) -> list[FileRow]:
    """Split what `decode_lines` returns. Raises TooMuchToRead.

    With `is_spaced`, each pair of spaces stands for a tab.
    """
    if is_spaced:
        text = text.replace(SPACED_TAB, "\t")
    lines = [
        line
        for line in _QUOTED.sub(_unquote, text).split("\n")
        if line.strip() and not _RULE.fullmatch(line)
    ]
    check_limit(len(lines), MOST_ROWS)
    if sum("\t" in line.strip() for line in lines) > 1:
        tabbed = [tuple(line.split("\t")) for line in lines]
        check_limit(max(map(len, tabbed)), MOST_COLUMNS)
        cells = list(map(list, make_rows(tabbed, is_spaced=is_spaced)))
    elif sum("|" in line for line in lines) > 1:
        framed = all(line.lstrip().startswith("|") for line in lines if "|" in line)
        cells = [(line.strip().removeprefix("|") if framed else line).split("|") for line in lines]
    elif table := _read_csv(text):
        cells = table
    elif 2 * sum(bool(_SEMICOLON_CELL.search(line)) for line in lines) > len(lines):
        cells = [re.split(r";(?! [^\W\dA-ZĐ])", line) for line in lines]
    elif 3 * sum(bool(_BARE.fullmatch(line.strip())) for line in lines) > len(lines):
        cells = _gather_cells([line.strip() for line in lines])
    else:
        cells = _split_at_numbers(lines)
    check_limit(max(map(len, cells), default=0), MOST_COLUMNS)
    return [
        FileRow(tuple(cell.replace(BREAK, "\n").strip() for cell in row), loose=len(row) == 1)
        for row in cells
    ]


def split_copied_cells(text: str) -> list[list[str]]:
    """Split what a spreadsheet has copied into lines of cells, and keep the empty ones.

    Raises TooMuchToRead.
    """
    lines = _QUOTED.sub(_unquote, decode_lines(text)).split("\n")
    check_limit(len(lines), MOST_ROWS)
    check_limit(max(line.count("\t") for line in lines), MOST_COLUMNS)
    return [[cell.replace(BREAK, "\n").strip() for cell in line.split("\t")] for line in lines]


def split_message(text: str) -> list[FileRow]:
    """Return the rows of a chat's message, where a pair of spaces may stand for a tab.

    Raises TooMuchToRead.
    """
    if not has_spaced_cells(text) or text.count("|") > 1:
        return split_rows(text)
    rows = split_decoded(decode_lines(text), is_spaced=True)
    # A list that was typed has two spaces in some lines and one in others.
    width = max((len(row.cells) for row in rows), default=0)
    short = (" ".join(row.cells) for row in rows if len(row.cells) < min(width, _FULL_ROW))
    return split_rows(text) if any(map(_UNSPLIT_ROW.fullmatch, short)) else rows


def _read_csv(text: str) -> list[list[str]]:
    """Return the rows of a text if it is CSV, as its headings or else its cells of points show."""
    by_comma = _mend_typed_commas(_parse_csv(text, ","), text)
    by_semicolon = _parse_csv(text, ";")
    for rows in (by_semicolon, by_comma):
        if _fits_headings(rows):
            return rows

    if _has_points(by_comma):
        return by_comma
    # Typed semicolons also divide sentences.
    is_typed = '"' not in text and re.search(r"; [^\W\dA-ZĐ]", text)
    return by_semicolon if _has_points(by_semicolon) and not is_typed else []


def _parse_csv(text: str, separator: str) -> list[list[str]]:
    text = text.removeprefix(f"sep={separator}\n")
    if not _TIGHT_COMMA.search(text):  # where a space follows each separator, 62,5 is one number
        text = _DECIMAL_COMMA.sub(f"{_ESCAPE},", text)

    reader = csv.reader(
        io.StringIO(text),
        delimiter=separator,
        escapechar=_ESCAPE,
        skipinitialspace=True,
        strict=True,
    )
    try:
        return [[cell.strip() for cell in row] for row in reader if any(row)]
    except csv.Error:
        return []


def _mend_typed_commas(rows: list[list[str]], text: str) -> list[list[str]]:
    """Fit the rows to their headings where a name has a comma but no quotation marks."""
    if any(len(row) > MOST_COLUMNS for row in rows):
        return rows

    top = rows[:_TITLE_ROWS]
    for at, labels in enumerate(top):
        if headings := read_headings(top, at):
            columns, height = headings
            body = rows[at + height :]
            return [*rows[: at + height], *rejoin_rows(body, columns, len(labels), text)]
    return rows


def _fits_headings(rows: list[list[str]]) -> bool:
    """Tell whether rows have headings, and below them as many cells, some with a figure."""
    top = rows[:_TITLE_ROWS]
    start = next((at for at in range(len(top)) if read_headings(top, at)), None)
    if start is None:
        return False

    headings, *body = rows[start:]
    full = [row for row in body if len(row) == len(headings)]
    has_figure = any(_FIGURE_CELL.fullmatch(cell) for row in full for cell in row)
    return has_figure and 2 * len(full) > len(body) and max(map(len, body)) == len(headings)


def _has_points(rows: list[list[str]]) -> bool:
    """Tell whether many rows have a cell of points."""
    # A digit before the separator may be a decimal comma.
    scored = sum(
        any(
            _POINTS_CELL.fullmatch(cell) and not left[-1:].isdigit() for left, cell in pairwise(row)
        )
        for row in rows
    )
    return scored > max(1, len(rows) // 4)


def _unquote(cell: re.Match[str]) -> str:
    if "\t" in cell[1] and "\n" in cell[1]:  # two ditto marks in different rows
        return cell[0]
    return cell[1].replace('""', '"').replace("\n", BREAK).replace("\t", " ")


def _gather_cells(lines: list[str]) -> list[list[str]]:
    """Make rows of a table with a line for each cell, as phones copy it; empty cells are lost."""
    rows = [["", ""]]
    bare: list[str] = []
    for line in lines:
        if _BARE.fullmatch(line):
            bare.append(line)
            continue
        # A lone number between two texts is the points of the first, unless it can only be a label.
        is_label = bare and (len(bare) > 1 or len(rows) <= 1 or not re.fullmatch(NUMBER, bare[0]))
        begins_list = bare == ["1"] and not rows[-1][0][-1:].isdigit()
        label = bare.pop() if is_label or begins_list else ""
        rows[-1] += bare
        rows.append([label, line])
        bare = []
    rows[-1] += bare
    first = next(
        (at for at, row in enumerate(rows) if row[0] or len(row) > _CELLS_BEFORE_POINTS), 0
    )
    return [*(row[1:] for row in rows[:first] if row[1]), *rows[first:]]


def _split_at_numbers(lines: list[str]) -> list[list[str]]:
    """Split lines such as “1.2 Name 10”; messengers turn tabs into spaces."""
    split = [_split_line(line) for line in lines]
    scored = [at for at, (_, _, numbers) in enumerate(split) if numbers]
    in_words = sum(bool(_POINTS_IN_WORDS.search(line)) for line in lines)
    if len(scored) <= max(1, in_words, len(lines) * _BY_CHANCE):
        return [[line] for line in lines]
    counts = Counter(len(split[at][2]) for at in scored)
    columns = max(sorted(counts), key=counts.__getitem__)
    first = next(at for at, (label, _, numbers) in enumerate(split) if label or numbers)
    rows: list[list[str]] = []
    for label, words, numbers in split[first : scored[-1] + 1]:
        name = " ".join(words + numbers[:-columns])
        points = numbers[-columns:]
        wrapped = not label and (not name or name[0].islower())
        if rows and wrapped and not (points and len(rows[-1]) > _CELLS_BEFORE_POINTS):
            rows[-1][1] = f"{rows[-1][1]} {name}".strip()
            rows[-1] += points
        else:
            rows.append([label, name, *points])
    above = [_split_headings(line, columns) for line in lines[:first]]
    return [*above, *rows, *([line] for line in lines[scored[-1] + 1 :])]


def _split_line(line: str) -> tuple[str, list[str], list[str]]:
    """Return a line's label, its words, and the numbers at its end."""
    words = line.split()
    label = words.pop(0) if len(words) > 1 and re.fullmatch(LABEL, words[0]) else ""
    end = len(words)
    while end and re.fullmatch(NUMBER, words[end - 1]):
        end -= 1
    return label, words[:end], words[end:]


def _split_headings(line: str, columns: int) -> list[str]:
    cells = re.split(r"\s{2,}", line.strip())
    if len(cells) == columns + 2:
        return cells
    match = _HEADINGS.fullmatch(" ".join(cells)) if columns == 1 else None
    return list(match.group("number", "name", "points")) if match else [line]
