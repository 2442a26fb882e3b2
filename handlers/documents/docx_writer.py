"""Write Word files (.docx) in the format of official papers.

Source: Nghị định 30/2020/NĐ-CP, Phụ lục I. Imported late by what is written with it: python-docx
takes a while to load, and several megabytes for as long as the bot runs.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from io import BytesIO
from typing import Any
from zipfile import ZIP_DEFLATED, ZipFile

from docx import Document
from docx.enum.table import WD_TABLE_ALIGNMENT
from docx.enum.text import WD_ALIGN_PARAGRAPH, WD_TAB_ALIGNMENT, WD_TAB_LEADER
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Cm, Length, Pt
from docx.table import Table, _Cell, _Row
from docx.text.paragraph import Paragraph

from handlers.documents.archives import pack_zip

FONT = "Times New Roman"
BODY = Pt(14)
SMALL = Pt(12)
TINY = Pt(11)
FOOT = Pt(8)
WHOLE = 10
"""A table of at most so many rows is not split between two pages."""
WIDTH = Cm(16)
"""A4 less 3 cm at left, where it is bound, and 2 cm at right."""
INDENT = Cm(1.27)
SIGNING = 4
"""Empty lines for a signature."""
LANGUAGES = {"vi": "vi-VN", "en": "en-GB"}

LEFT = WD_ALIGN_PARAGRAPH.LEFT
CENTRE = WD_ALIGN_PARAGRAPH.CENTER
JUSTIFIED = WD_ALIGN_PARAGRAPH.JUSTIFY


NO_BREAK = "\N{NO-BREAK SPACE}"
KEPT_DASH = f"-{NO_BREAK}"
_UNWRITABLE = re.compile("[^\t\n\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
"""What XML has no way to write, wherever it was copied from."""


class Paper:
    """An official paper that is written from top to bottom."""

    def __init__(self, title: str, author: str, locale: str) -> None:
        self.document = Document()
        self.size = BODY
        self.line_spacing = 1.15
        self._below_signers: _Cell | None = None
        core = self.document.core_properties
        core.title = title
        core.author = author
        core.comments = ""
        self._set_up_style(locale)
        self._set_up_page()

    def _set_up_style(self, locale: str) -> None:
        style = self.document.styles["Normal"]
        style.font.name = FONT
        style.font.size = BODY
        fonts = style.element.get_or_add_rPr().get_or_add_rFonts()
        for script in ("w:eastAsia", "w:cs", "w:hAnsi"):
            fonts.set(qn(script), FONT)
        language = _make_element("lang", val=LANGUAGES.get(locale, LANGUAGES["vi"]))
        style.element.get_or_add_rPr().append(language)
        style.paragraph_format.space_before = style.paragraph_format.space_after = Pt(0)
        style.paragraph_format.widow_control = True
        # A line that was broken by hand is not drawn out to the margin.
        settings = self.document.settings.element
        compat = settings.find(qn("w:compat"))
        if compat is None:
            compat = OxmlElement("w:compat")
            settings.append(compat)
        compat.insert(0, OxmlElement("w:doNotExpandShiftReturn"))

    def _set_up_page(self) -> None:
        """Set up A4, with the page number in the top margin of all pages but the first."""
        section = self.document.sections[0]
        section.page_width = Cm(21)
        section.page_height = Cm(29.7)
        section.top_margin = section.bottom_margin = section.right_margin = Cm(2)
        section.left_margin = Cm(3)
        section.header_distance = Cm(1)
        section.different_first_page_header_footer = True
        line = section.header.paragraphs[0]
        line.alignment = CENTRE
        number = _make_element("fldSimple", instr="PAGE")
        run = OxmlElement("w:r")
        text = OxmlElement("w:t")
        text.text = "2"
        run.append(text)
        number.append(run)
        line._p.append(number)  # noqa: SLF001 - python-docx knows no fields

    def compact(self) -> None:
        """Write from here on in the smallest type and line spacing that the decree allows."""
        self.size = Pt(13)
        self.line_spacing = 1.0

    # -- the head -----------------------------------------------------------------------------

    def head(self, data: Mapping[str, Any]) -> None:
        """Write the letterhead: issuer and number at left; state, motto and date at right."""
        left, right = self._add_borderless_row(6.4, 9.6)
        first = left.paragraphs[0]
        if data["parent"]:
            _write(first, data["parent"], SMALL, align=CENTRE)
            first = left.add_paragraph()
        _write(first, data["issuer"], SMALL, bold=True, align=CENTRE)
        _add_rule(left, 6.4, 2.2)
        _write(left.add_paragraph(), data["number"], Pt(13), align=CENTRE)
        _write(right.paragraphs[0], data["state"], SMALL, bold=True, align=CENTRE)
        _write(right.add_paragraph(), data["motto"], Pt(13), bold=True, align=CENTRE)
        _add_rule(right, 9.6, 5.6)
        _write(right.add_paragraph(), data["dated"], BODY, italic=True, align=CENTRE)

    def title(self, kind: str, subject: str) -> None:
        """Write the title: the kind of paper, and its subject."""
        line = self.document.add_paragraph()
        _write(line, kind, self.size, bold=True, align=CENTRE)
        line.paragraph_format.space_before = Pt(18)
        _write(self.document.add_paragraph(), subject, self.size, bold=True, align=CENTRE)
        _add_rule(self.document, 16, 4)

    # -- the body -----------------------------------------------------------------------------

    def heading(self, text: str) -> None:
        """Write the heading of a part."""
        line = self.document.add_paragraph()
        _write(line, text, self.size, bold=True)
        line.paragraph_format.space_before = Pt(12)
        line.paragraph_format.space_after = Pt(3)
        line.paragraph_format.keep_with_next = True

    def point(self, text: str, value: str = "", *, bold: bool = True, sticky: bool = False) -> None:
        """Write a numbered point with its value; `sticky` keeps it with what follows."""
        line = self._add_body_line()
        _write(line, text, self.size, bold=bold)
        if value:
            _write(line, f" {value}", self.size)
        line.paragraph_format.keep_with_next = sticky or not value

    def say(
        self, text: str, *, before_signing: bool = False, italic: bool = False, sticky: bool = False
    ) -> None:
        """Write a paragraph; the last one stays on the page of the signatures."""
        line = self._add_body_line()
        _write(line, text, self.size, italic=italic)
        line.paragraph_format.keep_with_next = before_signing or sticky
        line.paragraph_format.keep_together = before_signing

    def blank(self, lines: int) -> None:
        """Write dotted lines to be filled in by hand."""
        for _ in range(lines):
            line = self._add_body_line()
            line.paragraph_format.first_line_indent = Cm(0)
            stops = line.paragraph_format.tab_stops
            stops.add_tab_stop(WIDTH, WD_TAB_ALIGNMENT.RIGHT, WD_TAB_LEADER.DOTS)
            line.add_run("\t")

    def picture(self, content: bytes, width: float) -> None:
        """Add a centred picture, `width` centimetres wide."""
        line = self.document.add_paragraph()
        line.alignment = CENTRE
        line.paragraph_format.space_before = Pt(6)
        line.add_run().add_picture(BytesIO(content), width=Cm(width))

    def _add_body_line(self) -> Paragraph:
        line = self.document.add_paragraph()
        line.alignment = JUSTIFIED
        shape = line.paragraph_format
        shape.first_line_indent = INDENT
        shape.space_before = Pt(6)
        shape.line_spacing = self.line_spacing
        return line

    def table(
        self,
        columns: Sequence[Mapping[str, Any]],
        rows: Sequence[Sequence[str]],
        *,
        sticky: bool = False,
        may_break: bool = False,
        row_height: float = 0,
    ) -> None:
        """Write a table with borders; its heading repeats on each page, and no row is split.

        Only agreements that an earlier version has stored give a `row_height`, in centimetres.
        """
        table = self.document.add_table(rows=0, cols=len(columns), style="Table Grid")
        _set_widths(table, [column["width"] for column in columns])
        self.document.paragraphs[-1].paragraph_format.space_after = Pt(6)
        titles = [column["title"] for column in columns]
        for number, row in enumerate([titles, *rows]):
            self._add_row(table, columns, row, top=number == 0)
            if number and row_height:
                table.rows[-1].height = Cm(row_height)
            is_kept = number == 0 if may_break else number < len(rows) <= WHOLE
            stays = is_kept or (sticky and number == len(rows))
            for cell in table.rows[-1].cells:
                cell.paragraphs[0].paragraph_format.keep_with_next = stays
        gap = self.document.add_paragraph().paragraph_format
        gap.line_spacing = Pt(6)
        if sticky:
            gap.keep_with_next = True

    @staticmethod
    def _add_row(
        table: Table, columns: Sequence[Mapping[str, Any]], row: Sequence[str], *, top: bool
    ) -> None:
        add_row: Callable[[], _Row] = table.add_row  # python-docx gives it no types
        made = add_row()
        shape = made._tr.get_or_add_trPr()  # noqa: SLF001 - python-docx has no name for these
        for flag in ("w:cantSplit", *(["w:tblHeader"] if top else [])):
            shape.append(OxmlElement(flag))
        for column, cell, text in zip(columns, made.cells, row, strict=True):
            cell.width = Cm(column["width"])
            line = cell.paragraphs[0]
            align = CENTRE if top or column["centred"] else LEFT
            _write(line, text, SMALL, bold=top, align=align)
            line.paragraph_format.space_before = line.paragraph_format.space_after = Pt(3)

    # -- the foot -----------------------------------------------------------------------------

    def signatures(self, signers: Sequence[Mapping[str, Any]]) -> None:
        """Write the signers side by side, never at the top of a page without what they sign."""
        for last in self.document.paragraphs[-1:]:
            last.paragraph_format.keep_with_next = True
        gap = self.document.add_paragraph()
        gap.paragraph_format.keep_with_next = True
        pairs = [signers[start : start + 2] for start in range(0, len(signers), 2)]
        # LibreOffice keeps no two tables on one page, but it never splits a row that holds them.
        frame = self._add_borderless_row(16)[0] if len(pairs) > 1 else None
        for pair in pairs:
            cells = self._add_borderless_row(8, 8, within=frame)
            self._below_signers = cells[0]
            for cell, signer in zip(cells, pair, strict=False):
                # All names stand on one line.
                _write_signer(cell, signer, self.size, high=any(other["for"] for other in pair))
                for line in cell.paragraphs:
                    line.paragraph_format.keep_with_next = True

    def joint_signatures(
        self,
        parties: Sequence[Mapping[str, str]],
        signers: Sequence[Mapping[str, Any]],
        height: float,
    ) -> None:
        """Write the parties two abreast, `height` cm each, and the signers below, on one page."""
        self.document.paragraphs[-1].paragraph_format.keep_with_next = True
        [frame] = self._add_borderless_row(16)
        for start in range(0, len(parties), 2):
            cells = self._add_borderless_row(8, 8, within=frame)
            frame.tables[-1].rows[0].height = Cm(height)
            for cell, party in zip(cells, parties[start : start + 2], strict=False):
                _write_party(cell, party)
        if signers:
            for cell, signer in zip(
                self._add_borderless_row(8, 8, within=frame), signers, strict=False
            ):
                _write_signer(cell, signer, SMALL, high=True)
        # Word needs a paragraph after each table; at full height these would overfill the page.
        for gap in (*frame.paragraphs, self.document.add_paragraph()):
            gap.paragraph_format.line_spacing = Pt(1)

    def closing(self, title: str, lines: Sequence[str], signer: Mapping[str, Any]) -> None:
        """Write the recipients at left and the one signer at right."""
        gap = self.document.add_paragraph()
        gap.paragraph_format.keep_with_next = True
        left, right = self._add_borderless_row(8, 8)
        _write(left.paragraphs[0], title, SMALL, bold=True, italic=True)
        for recipient in lines:
            _write(left.add_paragraph(), recipient, TINY)
        _write_signer(right, signer, self.size, high=True)

    def centred(self, text: str) -> None:
        """Write a centred line."""
        line = self.document.add_paragraph()
        _write(line, text, self.size, align=CENTRE)
        line.paragraph_format.space_before = line.paragraph_format.space_after = Pt(6)

    def recipients(self, title: str, lines: Sequence[str]) -> None:
        """Write the list of recipients (*nơi nhận*) in the signers' row, which no page divides."""
        place = self._below_signers or self.document
        top = place.add_paragraph()
        _write(top, title, SMALL, bold=True, italic=True)
        top.paragraph_format.space_before = Pt(12)
        top.paragraph_format.keep_with_next = True
        for number, recipient in enumerate(lines, start=1):
            line = place.add_paragraph()
            _write(line, recipient, TINY)
            line.paragraph_format.keep_with_next = number < len(lines)

    def annex(self, title: str, subject: str) -> None:
        """Begin an annex on a new page; its pages are counted on their own."""
        section = self.document.add_section()
        # The break is a paragraph of its own, which must not spill over onto an empty page.
        self.document.paragraphs[-1].paragraph_format.line_spacing = Pt(1)
        properties = section._sectPr  # noqa: SLF001 - python-docx cannot restart page numbers
        if properties.find(qn("w:pgNumType")) is None:
            restart = _make_element("pgNumType", start="1")
            properties.find(qn("w:pgMar")).addnext(restart)
        self.title(title, subject)

    def foot(self, text: str) -> None:
        """Write a line in small letters at the foot of every page."""
        section = self.document.sections[0]
        for footer in (section.first_page_footer, section.footer):
            line = footer.add_paragraph() if footer.paragraphs[0].text else footer.paragraphs[0]
            _write(line, text, FOOT, align=CENTRE)

    def to_bytes(self) -> bytes:
        """Return the bytes of the file."""
        written = BytesIO()
        self.document.save(written)
        with ZipFile(written) as saved:  # without the time of saving: same words, same bytes
            return pack_zip(((name, saved.read(name)) for name in saved.namelist()), ZIP_DEFLATED)

    def _add_borderless_row(self, *widths: float, within: _Cell | None = None) -> tuple[_Cell, ...]:
        """Add a row of cells without borders."""
        table = (within or self.document).add_table(rows=1, cols=len(widths))
        _set_widths(table, widths)
        table.rows[0]._tr.get_or_add_trPr().append(OxmlElement("w:cantSplit"))  # noqa: SLF001
        for cell, width in zip(table.rows[0].cells, widths, strict=True):
            cell.width = Cm(width)
            _remove_padding(cell)
        return tuple(table.rows[0].cells)


def _make_element(tag: str, **attributes: str) -> Any:
    return OxmlElement(f"w:{tag}", {qn(f"w:{name}"): value for name, value in attributes.items()})


def _write_signer(cell: _Cell, signer: Mapping[str, Any], size: Length, *, high: bool) -> None:
    """Write for whom, as what, room to sign, and the name; `high` keeps an empty first line."""
    first = cell.paragraphs[0]
    if high:
        _write(first, signer["for"], size, bold=True, align=CENTRE)
        first = cell.add_paragraph()
    _write(first, signer["as"], size, bold=True, align=CENTRE)
    for _ in range(SIGNING):
        cell.add_paragraph()
    _write(cell.add_paragraph(), signer["name"], size, bold=True, align=CENTRE)
    _write(cell.add_paragraph(), signer.get("post", ""), SMALL, align=CENTRE)


def _write_party(cell: _Cell, party: Mapping[str, str]) -> None:
    _write(cell.paragraphs[0], party["name"], SMALL, bold=True, align=CENTRE)
    _write(cell.add_paragraph(), party["note"], SMALL, italic=True, align=CENTRE)
    for line in cell.paragraphs:
        shape = line.paragraph_format
        shape.space_before = Pt(9)
        shape.left_indent = shape.right_indent = Cm(0.2)


def _set_widths(table: Table, widths: Sequence[float]) -> None:
    """Set the grid's widths, which LibreOffice goes by; Word goes by each cell's."""
    table.alignment = WD_TABLE_ALIGNMENT.CENTER
    table.autofit = False
    for column, width in zip(table.columns, widths, strict=True):
        column.width = Cm(width)


def _write(
    line: Paragraph,
    text: str,
    size: Length,
    *,
    bold: bool = False,
    italic: bool = False,
    align: WD_ALIGN_PARAGRAPH | None = None,
) -> None:
    run = line.add_run()
    for place, row in enumerate(_UNWRITABLE.sub("", text).split("\n")):
        if place:
            run.add_break()
        for number, part in enumerate(row.split(KEPT_DASH)):
            if number:  # Word breaks a line after any other dash
                run._r.append(OxmlElement("w:noBreakHyphen"))  # noqa: SLF001 - python-docx knows none
                run.add_text(NO_BREAK)
            run.add_text(part)
    run.font.size = size
    run.bold = bold
    run.italic = italic
    if align is not None:
        line.alignment = align


def _add_rule(place: Any, width: float, length: float) -> None:
    """Add a centred rule under a heading: `length` of the `width` at hand, in cm."""
    line = place.add_paragraph()
    borders = OxmlElement("w:pBdr")
    borders.append(_make_element("top", val="single", sz="6", space="1", color="000000"))
    # First: the schema wants borders before distances, and python-docx puts its own in their place.
    line._p.get_or_add_pPr().append(borders)  # noqa: SLF001 - python-docx knows no borders
    shape = line.paragraph_format
    shape.left_indent = shape.right_indent = Cm((width - length) / 2)
    shape.line_spacing = Pt(4)
    shape.space_before = Pt(1)
    shape.space_after = Pt(2)


def _remove_padding(cell: _Cell) -> None:
    margins = OxmlElement("w:tcMar")
    for side in ("left", "right"):
        margins.append(_make_element(side, w="0", type="dxa"))
    cell._tc.get_or_add_tcPr().append(margins)  # noqa: SLF001 - python-docx knows no padding
