"""Recognise files of other and older office programs, and say as what to save them."""

import struct
from collections.abc import Iterator
from io import BytesIO
from typing import Literal

from models.shared.refusals import FileDamaged, FileLocked, FileToSaveAs, HasMacros

_OLD = b"\xd0\xcf\x11\xe0"
_STREAMS = {
    "Workbook": (".xls", ".xlsx"),
    "Book": (".xls", ".xlsx"),
    "WordDocument": (".doc", ".docx"),
}
_OPEN = {
    b"application/vnd.oasis.opendocument.spreadsheet": (".ods", ".xlsx"),
    b"application/vnd.oasis.opendocument.text": (".odt", ".docx"),
}
_HEAD = 200
"""Bytes in which an OpenDocument file says what it is."""
_MACRO_FOLDERS = {"macros", "vba", "_vba_project", "_vba_project_cur"}
_DOC_HEADER = struct.Struct("<10xH64xI")
"""The flags and the number of characters, in the FIB of [MS-DOC]."""
_DOC_ENCRYPTED = 0x0100
_XLS_END, _XLS_NAME, _XLS_PASSWORD, _XLS_SHEET = 0x0A, 0x18, 0x2F, 0x85
"""The records EOF, Lbl, FilePass and BoundSheet8 of [MS-XLS]."""
_MACRO_SHEETS = (b"\x01", b"\x06")
_OUR_SHEET = b"_thidua"


def is_legacy_office_file(content: bytes) -> bool:
    """Say whether a file is in the container of Office 97–2003, as .doc and .xls are."""
    return content.startswith(_OLD)


def check_legacy_office_file(content: bytes) -> Literal["doc", "xls"] | None:
    """Return whether a file is a sound .doc or .xls; None if it is anything else.

    Raises FileDamaged, FileLocked, HasMacros; and FileToSaveAs for a workbook of ours, whose
    answers would otherwise be filed unread.
    """
    name, stream = _read_main_stream(content) if is_legacy_office_file(content) else ("", b"")
    if name == "WordDocument":
        if _read_doc_header(stream)[0] & _DOC_ENCRYPTED:
            raise FileLocked
        return "doc"
    for record, data in _read_xls_globals(stream):
        if record == _XLS_PASSWORD:
            raise FileLocked
        if record == _XLS_SHEET and data[5:6] in _MACRO_SHEETS:  # Excel 4.0 macros need no VBA
            raise HasMacros
        if record == _XLS_SHEET and data[8:].replace(b"\0", b"") == _OUR_SHEET:
            raise FileToSaveAs(".xls", ".xlsx")
    return "xls" if name else None


def count_doc_characters(content: bytes) -> int:
    """Return the length of the text that a .doc states. Raises FileDamaged, HasMacros."""
    return _read_doc_header(_read_main_stream(content)[1])[1]


def extract_xls_records(content: bytes) -> bytes:
    """Return the records of an .xls, with its defined names made records of no known type.

    Workbooks that are copied from year to year gather broken names, on which xlrd gives up.
    """
    stream = _read_main_stream(content)[1]
    if not stream:
        raise FileDamaged
    head = b"".join(
        struct.pack("<HH", 0 if record == _XLS_NAME else record, len(data)) + data
        for record, data in _read_xls_globals(stream)
    )
    return head + stream[len(head) :]


def _read_main_stream(content: bytes) -> tuple[str, bytes]:
    import olefile  # needed only in the worker process

    try:
        with olefile.OleFileIO(BytesIO(content)) as container:
            names = {part.lower() for path in container.listdir(storages=True) for part in path}
            name = next(filter(container.exists, _STREAMS), "")
            stream = container.openstream(name).read() if name else b""
    except Exception:  # noqa: BLE001 - on broken input it raises all kinds of errors
        return "", b""
    if names & _MACRO_FOLDERS:
        raise HasMacros
    return name, stream


def _read_doc_header(stream: bytes) -> tuple[int, ...]:
    if len(stream) < _DOC_HEADER.size:
        raise FileDamaged
    return _DOC_HEADER.unpack_from(stream)


def _read_xls_globals(stream: bytes) -> Iterator[tuple[int, bytes]]:
    """Yield the records before the first sheet. xlrd skips macro sheets without telling."""
    at = 0
    record = 0
    while at + 4 <= len(stream) and record != _XLS_END:
        record, size = struct.unpack_from("<HH", stream, at)
        yield record, stream[at + 4 : at + 4 + size]
        at += 4 + size


def refuse_other_kinds(content: bytes) -> None:
    """Refuse a locked, old or OpenDocument file. Raises FileToSaveAs, FileLocked."""
    if content.startswith(_OLD):
        if _encode_stream_name("EncryptedPackage") in content:
            raise FileLocked
        for stream, kinds in _STREAMS.items():
            if _encode_stream_name(stream) in content:
                raise FileToSaveAs(*kinds)
    if content.startswith(rb"{\rtf"):
        raise FileToSaveAs(".rtf", ".docx")
    if content.startswith(b"PK"):
        for mime, kinds in _OPEN.items():
            if mime in content[:_HEAD]:
                raise FileToSaveAs(*kinds)


def _encode_stream_name(stream: str) -> bytes:
    """Encode a stream's name as the directory of an Office 97–2003 file holds it."""
    return stream.encode("utf-16-le") + b"\0\0"
