"""The rows of a file or of pasted text, whatever its format."""

from handlers.documents.readers.legacy_encodings import Decoder, normalize_text
from handlers.documents.readers.limits import MOST_ROWS, check_limit
from handlers.documents.readers.pasted import split_message, split_rows
from handlers.documents.text_files import WINDOWS_1258, decode_text, has_lost_letters
from models.criteria.rules.transcript.structure.tables import FileRow
from models.criteria.rules.transcript.vocabulary import is_english
from models.shared.refusals import LettersGarbled, PictureNotRead

__all__ = ["read_rows", "split_rows"]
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
            rows = split_rows(_read_text_file(content))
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


def _read_text_file(content: bytes) -> str:
    decoded = decode_text(content)
    if decoded is None:
        return _read_western_table(content)
    # Composing a tone mark shortens the text. Without any, the Western “Lý” would be read as “Lư”.
    may_be_western = decoded.encoding == WINDOWS_1258 and len(decoded.text) == len(content)
    if may_be_western and is_english([decoded.text]):
        return _read_western_table(content)
    return decoded.text


def _read_western_table(content: bytes) -> str:
    """Read a table in the Western code page: in TCVN3 or VNI, which borrow it, or in English."""
    western = content.decode("cp1252", "replace")
    converted = Decoder(western).decode(western)
    if "điểm" in normalize_text(converted).lower():
        return converted
    if is_english([western]) and not has_lost_letters(western):
        return western
    raise LettersGarbled
