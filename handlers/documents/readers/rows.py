"""The rows of a file or of pasted text, whatever its format."""

import re

from handlers.documents.readers.legacy_encodings import Decoder, normalize_text
from handlers.documents.readers.limits import MOST_ROWS, check_limit
from handlers.documents.readers.pasted import split_message, split_rows
from models.criteria.rules.transcript.structure.tables import FileRow
from models.criteria.rules.transcript.vocabulary import is_english
from models.shared.refusals import FileToSaveAs, PictureNotRead

__all__ = ["read_rows", "split_rows"]
_LOST_LETTER = re.compile(r"\w\?\w|[\0\ufffd]")
_TITLE_LINES = 3
"""A Word file with no more text than this beside a picture is a pasted photo."""


def read_rows(content: bytes, kind: str) -> list[FileRow]:
    """Return the table rows and paragraphs of a file, in reading order.

    `kind` is an upload's kind, "txt", or "message" for a chat's text. Call it in a worker process;
    each format's libraries are imported only there. Raises the Refusal that says what to send
    instead.
    """
    match kind:
        case "docx" | "doc":
            rows = _read_word_rows(content)
        case "xlsx" | "xls":
            from handlers.documents.readers.excel import read_excel

            rows = read_excel(content)
        case "pdf":
            from handlers.documents.readers.pdf import read_pdf

            rows = read_pdf(content)
        case "txt":
            rows = split_rows(_decode_text(content))
        case "message":
            rows = split_message(content.decode())
        case _:
            raise PictureNotRead
    check_limit(sum(any(row.cells) for row in rows), MOST_ROWS)
    return rows


def _read_word_rows(content: bytes) -> list[FileRow]:
    from handlers.documents.readers.word import read_word

    document = read_word(content)
    if (
        document.has_pictures
        and len(document.rows) <= _TITLE_LINES
        and all(x.loose for x in document.rows)
    ):
        raise PictureNotRead
    return document.rows + document.footnotes


def _decode_text(content: bytes) -> str:
    """Decode UTF-8, Excel's “Unicode Text”, or ANSI that has kept its letters."""
    try:
        return content.decode("utf-16" if content[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8")
    except UnicodeDecodeError:
        western = content.decode("cp1252", "replace")
        for text in (content.decode("cp1258", "replace"), Decoder(western).decode(western)):
            if "điểm" in normalize_text(text).lower():
                return text
        if is_english([western]) and not _LOST_LETTER.search(western):
            return western
        raise FileToSaveAs(".txt (ANSI)", ".txt (UTF-8)") from None
