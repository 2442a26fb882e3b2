"""Word files whose cells are placed by their borders on the page, as somebody would draw them."""

from io import BytesIO
from itertools import pairwise
from xml.sax.saxutils import escape
from zipfile import ZipFile

WIDTH = 1200
NAMESPACE = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"


def draw_table(rows, nudge=lambda _row, _border: 0):
    """Return a .docx. None joins a cell to the one on its left; `nudge` moves a row's border."""
    drawn = []
    for number, row in enumerate(rows):
        starts = [at for at, cell in enumerate(row) if cell is not None]
        borders = [at * WIDTH + (nudge(number, at) if at else 0) for at in starts]
        drawn.append(([row[at] for at in starts], [*borders, len(row) * WIDTH]))
    lines = sorted({border for _, borders in drawn for border in borders})
    xml = "".join(f'<w:gridCol w:w="{right - left}"/>' for left, right in pairwise(lines))
    xml = f"<w:tblGrid>{xml}</w:tblGrid>"
    for texts, borders in drawn:
        xml += "<w:tr>"
        for text, (left, right) in zip(texts, pairwise(borders), strict=True):
            span = f'<w:gridSpan w:val="{lines.index(right) - lines.index(left)}"/>'
            words = f"<w:p><w:r><w:t>{escape(str(text))}</w:t></w:r></w:p>"
            xml += f"<w:tc><w:tcPr>{span}</w:tcPr>{words}</w:tc>"
        xml += "</w:tr>"
    body = f'<w:document xmlns:w="{NAMESPACE}"><w:body><w:tbl>{xml}</w:tbl></w:body></w:document>'
    out = BytesIO()
    with ZipFile(out, "w") as package:
        package.writestr("word/document.xml", body)
    return out.getvalue()
