"""Reads a Word file as Word shows it with all tracked changes accepted.

The XML is walked directly, descending into every element that is not known to be invisible.
python-docx does the opposite, and so skips insertions, smart tags, content controls and text boxes.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from io import BytesIO
from itertools import count, groupby
from typing import NamedTuple
from zipfile import ZipFile

from lxml import etree

from handlers.documents.readers import limits
from handlers.documents.readers.cells import align_columns, find_name_cell, format_as_superscript
from handlers.documents.readers.legacy_encodings import Decoder, normalize_text
from handlers.documents.readers.libreoffice import convert_doc
from handlers.documents.readers.word_styles import (
    Element,
    Numbering,
    Properties,
    Styles,
    W,
    is_style_property_on,
    read_integer,
    read_properties,
)
from handlers.documents.unsupported_formats import is_legacy_office_file
from handlers.documents.zip_checks import ZIP_ERRORS
from models.criteria.rules.transcript.structure.tables import FileRow
from models.shared.refusals import FileDamaged, OldWordUnreadable

_MATH = "{http://schemas.openxmlformats.org/officeDocument/2006/math}"
_XML_PARTS = re.compile(r"\.xml$")
_STRICT = b"http://purl.oclc.org/ooxml/wordprocessingml/main"
_FALLBACK = "{http://schemas.openxmlformats.org/markup-compatibility/2006}Fallback"
"""Repeats a text box for older programs."""
_SKIPPED = {_FALLBACK, *(W + name for name in ("del", "moveFrom", "pPr", "rPr", "sdtPr"))}
_CHARACTERS = {
    f"{W}tab": "\t",
    f"{W}ptab": "\t",
    f"{W}br": "\n",
    f"{W}cr": "\n",
    f"{W}noBreakHyphen": "-",
    f"{W}softHyphen": "\xad",
}
_PICTURES = ("{*}blip", "{*}imagedata", "{*}chart", "{*}relIds", f"{W}altChunk")


@dataclass(frozen=True, slots=True)
class WordFile:
    """The text of a Word file. Hidden and struck-out text is in `rows`, marked as hidden."""

    rows: list[FileRow]
    footnotes: list[FileRow]
    margins: list[FileRow]
    """Page headers, footers and comments."""
    has_pictures: bool
    """Whether there are pictures, charts or embedded objects; their words are not read."""


def read_word(content: bytes) -> WordFile:
    """Read a .docx or .doc file. Raises FileDamaged, OldWordUnreadable, TooMuchToRead."""
    if is_legacy_office_file(content):
        document = read_word(convert_doc(content))
        if not (
            document.rows or document.has_pictures
        ):  # LibreOffice loses some documents silently
            raise OldWordUnreadable
        return document
    limits.check_xml_size(content, _XML_PARTS)
    try:
        with ZipFile(BytesIO(content)) as package:
            return _read_package(package)
    except (*ZIP_ERRORS, etree.XMLSyntaxError):
        raise FileDamaged from None


def _read_package(package: ZipFile) -> WordFile:
    body = _parse_parts(package, "document").find(f"*/{W}body")
    if body is None:
        raise FileDamaged
    limits.check_limit(sum(1 for _ in body.iter(f"{W}tr")), limits.MOST_ROWS)
    limits.check_limit(sum(1 for _ in body.iter(f"{W}p")), limits.MOST_PARAGRAPHS)
    text = "".join(node.text or "" for node in body.iter(f"{W}t"))
    limits.check_limit(len(text), limits.MOST_CHARACTERS)
    reader = _Reader(
        Styles(_parse_parts(package, "styles")),
        Numbering(_parse_parts(package, "numbering")),
        Decoder(text),
    )
    return WordFile(
        reader.read_part(body),
        reader.read_part(_parse_parts(package, "footnotes|endnotes")),
        reader.read_part(_parse_parts(package, "header|footer|comments")),
        next(body.iter(*_PICTURES), None) is not None,
    )


def _parse_parts(package: ZipFile, names: str) -> Element:
    """Return one element that holds the roots of the parts so named: header1, header2, …."""
    parser = etree.XMLParser(resolve_entities=False, remove_comments=True, remove_pis=True)
    parts = etree.Element("parts")
    for name in package.namelist():
        if re.fullmatch(rf"word[/\\](?:{names})[0-9]*\.xml", name):
            xml = package.read(name).replace(_STRICT, W.strip("{}").encode())
            parts.append(etree.fromstring(xml, parser))
    return parts


def _find_visible(node: Element, *names: str) -> Iterator[Element]:
    """Yield the nearest descendants with one of these names, whatever they are wrapped in."""
    for child in node:
        if child.tag.removeprefix(W) in names:
            yield child
        elif child.tag not in _SKIPPED:
            yield from _find_visible(child, *names)


class _Look(NamedTuple):
    font: str = ""
    bold: bool = False
    hidden: bool = False
    raised: bool = False


def _read_look(run: Properties) -> _Look:
    return _Look(
        run.get("rFonts.hAnsi") or run.get("rFonts.ascii") or "theme",
        is_style_property_on(run, "b"),
        any(is_style_property_on(run, name) for name in ("vanish", "strike", "dstrike")),
        run.get("vertAlign") == "superscript",
    )


class _Reader:
    """Turns paragraphs and tables into rows, in order, because the numbering counts along."""

    def __init__(self, styles: Styles, numbering: Numbering, decoder: Decoder) -> None:
        self._styles = styles
        self._numbering = numbering
        self._decoder = decoder
        self._table_numbers = count()
        self._hidden: list[str] = []

    def read_part(self, node: Element) -> list[FileRow]:
        """Return the rows of a part, followed by what is hidden in it."""
        self._hidden = []
        rows = list(self._read_blocks(node))
        return rows + [FileRow((text,), loose=True, hidden=True) for text in self._hidden]

    def _read_blocks(self, node: Element) -> Iterator[FileRow]:
        joined: list[Element] = []
        for block in _find_visible(node, "p", "tbl"):
            if block.tag == f"{W}tbl":
                yield from self._read_paragraph(joined, numbered=False)
                yield from self._read_table(block)
            else:
                joined.append(block)
                mark = read_properties(block.find(f"{W}pPr/{W}rPr"))
                if "del" in mark or "moveFrom" in mark:  # it runs on into the next paragraph
                    continue
                yield from self._read_paragraph(
                    joined, numbered=not is_style_property_on(mark, "vanish")
                )
            joined = []
        yield from self._read_paragraph(joined, numbered=False)

    def _read_paragraph(self, nodes: list[Element], *, numbered: bool) -> Iterator[FileRow]:
        if not nodes:
            return
        style = self._styles.resolve_paragraph(nodes[-1])
        label, list_indent = self._numbering.advance(style) if numbered else ("", 0)
        boxes: list[Element] = []
        pieces = [run for node in nodes for run in self._read_runs(node, style, _Look(), boxes)]
        shown = []
        hidden = []
        bold = 0
        for look, group in groupby(pieces, key=lambda piece: piece[0]):
            text = self._decoder.decode("".join(piece[1] for piece in group), look.font)
            if look.hidden:
                hidden.append(text)
            else:
                shown.append(format_as_superscript(text) if look.raised else text)
                hidden.append(" ")
                bold += len(text.strip()) * (1 if look.bold else -1)
        if words := normalize_text("".join(hidden)).split():
            self._hidden.append(" ".join(words))
        if text := normalize_text(f"{self._decoder.decode(label)} {''.join(shown)}").strip():
            indent = read_integer(style, "ind.left", read_integer(style, "ind.start", list_indent))
            yield FileRow((text,), loose=True, bold=bold > 0, indent=max(round(indent / 140), 0))
        for box in boxes:
            yield from self._read_blocks(box)

    def _read_runs(
        self, node: Element, style: Properties, look: _Look, boxes: list[Element]
    ) -> Iterator[tuple[_Look, str]]:
        """Yield the pieces of text below `node`; text boxes are collected in `boxes` instead."""
        for child in node:
            tag = child.tag
            if tag in (f"{W}t", f"{_MATH}t"):
                yield look, child.text or ""
            elif tag in _CHARACTERS:
                yield look, _CHARACTERS[tag]
            elif tag == f"{W}sym":
                yield look, chr(int(child.get(f"{W}char", "20")[:4], 16) | 0xF000)
            elif tag == f"{W}txbxContent":
                boxes.append(child)
            elif tag == f"{W}r":
                own = _read_look(self._styles.resolve_run(child, style))
                yield from self._read_runs(child, style, own, boxes)
            elif tag in (f"{_MATH}num", f"{_MATH}den"):
                yield look, "(" if tag == f"{_MATH}num" else "/("
                yield from self._read_runs(child, style, look, boxes)
                yield look, ")"
            elif tag not in _SKIPPED:
                yield from self._read_runs(child, style, look, boxes)

    def _read_table(self, table: Element) -> Iterator[FileRow]:
        number = next(self._table_numbers)
        rows = [row for row in _find_visible(table, "tr") if "del" not in _read_row_format(row)]
        spans = list(map(_read_spans, rows))
        places = align_columns(_read_widths(table), spans)
        for row, row_spans in zip(rows, spans, strict=True):
            cells: list[list[FileRow]] = [[] for _ in range(places[row_spans[-1].stop])]
            merged = []
            for cell, span in zip(_find_visible(row, "tc"), row_spans[1:], strict=True):
                if _continues_above(cell):
                    merged.append(places[span.start])
                cells[places[span.start]] = self._read_cell(cell)
            nested = sum(not line.loose for cell in cells for line in cell)
            if nested > len(rows) and (len(rows) == 1 or sum(map(bool, cells)) == 1):
                yield from (line for cell in cells for line in cell)  # a frame around the table
            else:
                yield replace(_join_cells(cells), table=number, merged=tuple(merged))

    def _read_cell(self, cell: Element) -> list[FileRow]:
        """Return a cell's lines; a merged cell has them in its first row."""
        covered = _continues_above(cell) or "cellDel" in read_properties(cell.find(f"{W}tcPr"))
        return [] if covered else list(self._read_blocks(cell))


def _continues_above(cell: Element) -> bool:
    return read_properties(cell.find(f"{W}tcPr")).get("vMerge", "restart") != "restart"


def _read_row_format(row: Element) -> Properties:
    return read_properties(row.find(f"{W}trPr"))


def _read_widths(table: Element) -> list[int]:
    widths = (column.get(f"{W}w", "") for column in table.iterfind(f"{W}tblGrid/{W}gridCol"))
    return [int(width) if re.fullmatch("[0-9]{1,6}", width) else 0 for width in widths]


def _read_spans(row: Element) -> list[range]:
    """Return the columns of Word's grid that a row skips, then those of each of its cells."""
    spans = [range(max(read_integer(_read_row_format(row), "gridBefore"), 0))]
    for cell in _find_visible(row, "tc"):
        width = read_integer(read_properties(cell.find(f"{W}tcPr")), "gridSpan", 1)
        spans.append(range(spans[-1].stop, spans[-1].stop + max(width, 1)))
    limits.check_limit(spans[-1].stop, limits.MOST_COLUMNS)
    return spans


def _join_cells(cells: list[list[FileRow]]) -> FileRow:
    """Make one row. Each row of a table inside a cell becomes a line of that cell."""
    texts = tuple("\n".join(" ".join(filter(None, x.cells)) for x in cell) for cell in cells)
    if not any(texts):
        return FileRow(texts)
    first = cells[find_name_cell(texts)][0]
    return FileRow(texts, bold=first.bold, indent=first.indent)
