"""Reads a PDF that holds text: puts its tables back together from the pages that cut them."""

import re
from bisect import bisect
from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from io import BytesIO
from itertools import groupby, pairwise

import pdfplumber
import pypdfium2
from pdfplumber.page import Page
from pdfplumber.utils.clustering import cluster_list

from handlers.documents.readers.cells import BULLET, LABEL, NUMBER, find_name_cell
from handlers.documents.readers.legacy_encodings import Decoder, normalize_text
from handlers.documents.readers.limits import MOST_PAGES, check_limit
from handlers.documents.readers.pasted import split_rows
from handlers.documents.readers.pdf_page import (
    TOLERANCE,
    PdfCell,
    PdfTable,
    TextLine,
    read_pdf_page,
    turn_upright,
)
from models.criteria.rules.transcript.model import UNREAD_PAGE, FileRow
from models.shared.refusals import FileDamaged, FileLocked, PdfWithoutText, Refusal

Blocks = list[TextLine | PdfTable]
_PAGE_NUMBER = re.compile(
    r"(?:trang|page|-)? ?[0-9]{1,3}(?: ?(?:/|of) ?[0-9]+| ?-)?", re.IGNORECASE
)
_LIST_ITEM = re.compile(rf"{BULLET}|{LABEL}(?<=[.)]) ")
_SHORT_CELL = 20
_PADDING = 12
_TEXT_WIDTH = 440
"""The least width of running text on an A4 page, in points."""
_MARGIN_LINES = 2
_GARBLED = 0.05
_SCANNED = 0.7
"""The share of a page that pictures cover from which it is taken for a scan."""


def read_pdf(content: bytes) -> list[FileRow]:
    """Return the rows and paragraphs of a PDF; a page that cannot be read is a hidden row.

    Raises FileDamaged, FileLocked, PdfWithoutText, TooMuchToRead.
    """
    pages = _read_pages(content)
    unread = [number for number, page in enumerate(pages, 1) if page is None]
    blocks = _join_pages([page or [] for page in pages])
    rows = _decode_rows(list(_make_rows(blocks)))
    if all(row.loose for row in rows):
        if unread or not rows:
            raise PdfWithoutText
        unruled = split_rows(
            "\n".join(block.text for block in blocks if isinstance(block, TextLine))
        )
        return rows if all(row.loose for row in unruled) else unruled
    notes = (UNREAD_PAGE.format(number=number) for number in unread)
    return rows + [FileRow((note,), loose=True, hidden=True) for note in notes]


def _read_pages(content: bytes) -> list[Blocks | None]:
    try:
        with pypdfium2.PdfDocument(content) as counted:  # counts without parsing the pages
            check_limit(len(counted), MOST_PAGES)
        with pdfplumber.open(BytesIO(content)) as document:
            return [_read_legible(turn_upright(page)) for page in document.pages]
    except pypdfium2.PdfiumError as error:
        locked = error.err_code == pypdfium2.raw.FPDF_ERR_PASSWORD
        raise (FileLocked if locked else FileDamaged) from None
    except Refusal, MemoryError:
        raise
    except Exception:  # noqa: BLE001 - on broken input the parser raises all kinds of errors
        raise FileDamaged from None


def _read_legible(page: Page) -> Blocks | None:
    """Return None for a scan, even with recognised text behind it, whose digits are guesses."""
    blocks = read_pdf_page(page)
    chars = page.chars
    pictured = sum(image["width"] * image["height"] for image in page.images)
    scanned = pictured > (_SCANNED * page.width * page.height if len(blocks) > 1 else 0)
    garbled = sum(char["text"].startswith("(cid:") for char in chars) > _GARBLED * len(chars)
    sideways = sum(char["upright"] for char in chars) * 2 < len(chars)
    page.close()  # or every page's objects would stay in memory
    ruled = any(isinstance(block, PdfTable) for block in blocks)
    return None if garbled or sideways or (scanned and not ruled) else blocks


def _join_pages(pages: list[Blocks]) -> Blocks:
    """Make one flow of the pages. Running headers and footers are kept once, at the top."""
    counts = Counter(_identify(line) for page in pages for line in _find_margins(page))
    running: dict[tuple[str, int], TextLine] = {}
    flow: Blocks = []
    for page in pages:
        for line in _find_margins(page):
            if _PAGE_NUMBER.fullmatch(line.text):
                page.remove(line)
            elif counts[_identify(line)] > max(1, len(pages) / 2):
                running.setdefault(_identify(line), line)
                page.remove(line)
        match flow[-1:], page:
            case [PdfTable() as table], [PdfTable() as rest, *_] if _share_columns(table, rest):
                _continue_table(table, rest)
                flow += page[1:]
            case _:
                flow += page
    return [*running.values(), *flow]


def _find_margins(page: Blocks) -> list[TextLine]:
    outer = page[:_MARGIN_LINES] + page[_MARGIN_LINES:][-_MARGIN_LINES:]
    return [block for block in outer if isinstance(block, TextLine)]


def _identify(line: TextLine) -> tuple[str, int]:
    """Return what is the same in a running header on every page."""
    return re.sub(r"(?i)(?:trang|page) [0-9]+|[0-9]+/[0-9]+$", "", line.text), round(line.top)


def _find_borders(rows: list[list[PdfCell]]) -> list[float]:
    places = {x for row in rows for cell in row for x in (cell.left, cell.right)}
    return [group[0] for group in cluster_list(list(places), TOLERANCE)]


def _share_columns(table: PdfTable, rest: PdfTable) -> bool:
    ours, theirs = _find_borders(table.rows), _find_borders(rest.rows)
    both = _find_borders(table.rows + rest.rows)
    return abs(ours[-1] - theirs[-1]) <= TOLERANCE and len(both) == max(len(ours), len(theirs))


def _continue_table(table: PdfTable, rest: PdfTable) -> None:
    """Append the next page's rows without the repeated headings, and mend the row that was cut."""
    rows = rest.rows
    for heading in table.rows:
        if not rows or list(map(_join_cell, rows[0])) != list(map(_join_cell, heading)):
            break
        rows = rows[1:]
    if rows and (halves := _match_halves(table, rows[0])):
        for upper, lower in halves:
            upper.lines += lower.lines
        rows = rows[1:]
    table.rows += rows


def _match_halves(table: PdfTable, row: list[PdfCell]) -> list[tuple[PdfCell, PdfCell]]:
    """Pair each filled cell of a page's first row with the one above; nothing for a new row."""
    halves = []
    for lower in (cell for cell in row if cell.lines):
        above = (cell for earlier_row in reversed(table.rows) for cell in earlier_row)
        upper = next((cell for cell in above if abs(cell.left - lower.left) <= TOLERANCE), None)
        if upper is None or abs(upper.right - lower.right) > TOLERANCE:
            return []
        if _holds_number(upper) and _holds_number(lower):
            return []
        halves.append((upper, lower))
    return halves if _is_cut(table.rows[-1], halves) else []


def _is_cut(last_row: list[PdfCell], halves: list[tuple[PdfCell, PdfCell]]) -> bool:
    """Whether the lower cells continue the upper ones. A PDF does not say so: the text must."""
    upper, lower = halves[0]
    first = lower.lines[0]
    if not upper.lines or (not lower.left and re.fullmatch(rf"{LABEL}|[a-zđ]", first.text)):
        return False
    name = last_row[find_name_cell([_join_cell(cell) for cell in last_row])]
    has_no_name = lower.left >= name.right - TOLERANCE
    starts = [below.lines[0].text for above, below in halves if above.lines and above in last_row]
    in_sentence = any(start[0].islower() and not _LIST_ITEM.match(start) for start in starts)
    if any(_holds_number(below) for _, below in halves[1:]):  # points of its own
        return has_no_name or (in_sentence and first.text[0].islower())
    in_list = _LIST_ITEM.match(first.text) and any(
        _LIST_ITEM.match(x.text) for x in upper.lines[1:]
    )
    wrapped = _is_wrapped(upper.lines[-1], first, upper.right - upper.left)
    return has_no_name or in_sentence or bool(in_list) or wrapped


def _holds_number(cell: PdfCell) -> bool:
    """Whether a cell holds a label or points, however they are written: “2a”, “0,5đ/lần”."""
    text = " ".join(line.text for line in cell.lines)
    return len(text) <= _SHORT_CELL and any(map(str.isdigit, text))


def _is_wrapped(line: TextLine, following: TextLine, width: float) -> bool:
    """Whether `following` continues the paragraph of `line`, in a column of this width."""
    letter = (following.right - following.left) / len(following.text)
    word = following.text.partition(" ")[0]
    had_room = line.right - line.left + letter * (len(word) * 1.5 + 2) < width - _PADDING
    in_capitals = line.text.isupper() and following.text.isupper()
    if had_room or (_LIST_ITEM.match(following.text) and not (in_capitals and word == "-")):
        return False
    if re.fullmatch(NUMBER, line.text) and re.fullmatch(NUMBER, following.text):
        return False
    ended = re.search(rf"(?:[.;:]|: ?{NUMBER}|[0-9] điểm\)?)$", line.text)
    return not (word[0].isupper() and (ended or line.bold != following.bold))


def _group_paragraphs(lines: list[TextLine], width: float) -> list[TextLine]:
    groups = [[line] for line in lines[:1]]
    for line, following in pairwise(lines):
        if not _is_wrapped(line, following, width):
            groups.append([])
        groups[-1].append(following)
    return [replace(group[0], text=" ".join(line.text for line in group)) for group in groups]


def _join_cell(cell: PdfCell) -> str:
    text = "\n".join(
        paragraph.text for paragraph in _group_paragraphs(cell.lines, cell.right - cell.left)
    )
    # A narrow column breaks the label “3.2.10” anywhere, and its heading too.
    is_label = not cell.left and re.fullmatch(r"[0-9]+\.[0-9.]{2,}\s[0-9.]{1,3}", text)
    return "".join(text.split()) if is_label or text.split() == ["ST", "T"] else text


def _make_rows(blocks: Blocks) -> Iterator[FileRow]:
    number = 0
    for _, group in groupby(blocks, key=type):
        lines = []
        for block in group:
            if isinstance(block, TextLine):
                lines.append(block)
            else:
                yield from _make_table_rows(block, number)
                number += 1
        width = max((line.right - line.left for line in lines), default=0)
        for paragraph in _group_paragraphs(lines, max(width, _TEXT_WIDTH)):
            yield FileRow((paragraph.text,), loose=True, bold=paragraph.bold)


def _make_table_rows(table: PdfTable, number: int) -> Iterator[FileRow]:
    borders = _find_borders(table.rows)
    for cells in table.rows:
        own = [_join_cell(cell) for cell in cells]
        texts = [""] * len(borders)
        for cell, text in zip(cells, own, strict=True):
            texts[bisect(borders, cell.left) - 1] += text
        bold = cells[find_name_cell(own)].lines[0].bold
        yield FileRow(tuple(texts if texts[-1] else texts[:-1]), bold=bold, table=number)


def _decode_rows(rows: list[FileRow]) -> list[FileRow]:
    decode = Decoder(" ".join(cell for row in rows for cell in row.cells)).decode
    return [replace(row, cells=tuple(normalize_text(decode(x)) for x in row.cells)) for row in rows]
