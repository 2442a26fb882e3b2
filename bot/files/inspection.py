"""Identifies and checks an uploaded file by its content, never by its name."""

import hashlib
import io
import unicodedata
import zipfile
from pathlib import PurePosixPath

from handlers.documents.text_files import UTF_16, decode_text
from handlers.documents.unsupported_formats import check_legacy_office_file, refuse_other_kinds
from handlers.documents.zip_checks import ALL_PARTS, ZIP_ERRORS, ZipFault, find_zip_fault
from handlers.toolkit.upload import Upload, UploadKind
from models.shared.refusals import (
    FileDamaged,
    FileEmpty,
    FileKindUnknown,
    FileToSaveAs,
    HasMacros,
    PdfEmpty,
    ZipBomb,
)

NAME_LIMIT = 100
ENTRIES_LIMIT = 5000
UNPACKED_LIMIT = 200 * 2**20
RATIO_LIMIT = 100
SMALL = 10 * 2**20
"""The unpacked size in bytes up to which any compression ratio is accepted."""
CHUNK = 2**20

_PICTURE_EXTENSIONS = {"JPEG": ".jpg", "PNG": ".png"}
PICTURES = {"image/jpeg": "JPEG", "image/png": "PNG", "image/webp": "WEBP", "image/gif": "GIF"}
TEXT_SUFFIXES = (".txt", ".tsv", ".csv")
_MAIN_PARTS: dict[UploadKind, bytes] = {
    "docx": b"wordprocessingml.document.main+xml",
    "xlsx": b"spreadsheetml.sheet.main+xml",
}
_HEIC = (b"ftypheic", b"ftypheix", b"ftypmif1")
"""An iPhone's photo, which shares its container with MP4."""
_ZIP_REFUSALS = {
    ZipFault.DAMAGED: FileDamaged,
    ZipFault.TOO_LARGE: ZipBomb,
    ZipFault.HAS_MACROS: HasMacros,
}


def inspect_upload(name: str, content: bytes, caption: str = "") -> Upload:
    """Identify and check a file, and re-encode it if it is a picture.

    Call it in a worker process. Raises a Refusal that says what is wrong with the file.
    """
    if not content:
        raise FileEmpty
    if old := check_legacy_office_file(content):
        family: UploadKind = "docx" if old == "doc" else "xlsx"
        return _upload(name, family, f".{old}", content, caption)
    refuse_other_kinds(content)
    kinds, extension = _detect_kinds(content)
    if "application/pdf" in kinds:
        _check_pdf(content)
        return _upload(name, "pdf", ".pdf", content, caption)
    if content.startswith(b"PK\x03\x04"):
        kind = _detect_office_kind(content)
        return _upload(name, kind, f".{kind}", content, caption)
    for mime, decoder in PICTURES.items():
        if mime in kinds:
            from bot.files.pictures import clean_picture  # Pillow loads slowly

            kept, clean = clean_picture(content, decoder)
            return _upload(name, "image", _PICTURE_EXTENSIONS[kept], clean, caption)
    raise FileKindUnknown(".heic" if content[4:12] in _HEIC else extension)


def inspect_with_text(name: str, content: bytes, caption: str = "") -> Upload:
    """Inspect an upload, and also take plain text, which has no signature, only its name."""
    try:
        return inspect_upload(name, content, caption)
    except FileKindUnknown as refusal:
        suffix = PurePosixPath(name).suffix.lower()
        if isinstance(refusal, FileToSaveAs) or suffix not in TEXT_SUFFIXES or _is_binary(content):
            raise
        return _upload(name, "txt", suffix, content, caption)


def _is_binary(content: bytes) -> bool:
    """Say whether a file has zero bytes, which no text has except in UTF-16."""
    if b"\0" not in content:
        return False
    decoded = decode_text(content)
    return decoded is None or decoded.encoding != UTF_16


def _upload(name: str, kind: UploadKind, extension: str, content: bytes, caption: str) -> Upload:
    sha256 = hashlib.sha256(content).hexdigest()
    return Upload(
        name=make_safe_name(name, extension),
        kind=kind,
        size=len(content),
        sha256=sha256,
        content=content,
        caption=caption,
    )


def _detect_kinds(content: bytes) -> tuple[frozenset[str], str]:
    """Return the content's possible MIME types and likeliest extension; empty if unknown."""
    import puremagic  # its table of kinds takes a megabyte, and only uploads need it

    try:
        matches = puremagic.magic_string(content)
    except puremagic.PureError, ValueError:
        matches = []
    kinds = {match.mime_type for match in matches}
    if b"%PDF-" in content[:1024]:  # PDF readers ignore bytes before the header
        kinds.add("application/pdf")
    return frozenset(kinds), matches[0].extension if matches else ""


def make_safe_name(name: str, extension: str) -> str:
    """Strip folders and invisible characters from a file name; give it the true extension."""
    text = unicodedata.normalize("NFC", name.replace("\\", "/").rpartition("/")[2])
    # Categories C: control characters, and marks that would turn "fdp.exe" around.
    shown = "".join(character for character in text if unicodedata.category(character)[0] != "C")
    stem = " ".join(PurePosixPath(shown.strip(" .")).stem.split()).strip(" .")
    unnamed = "anh" if extension in (".jpg", ".png") else "tep"
    return (stem or unnamed)[: NAME_LIMIT - len(extension)].rstrip() + extension


# -- PDF --------------------------------------------------------------------------------------


def _check_pdf(content: bytes) -> None:
    """Check that a PDF opens and has a page. An encrypted one is accepted as it is."""
    from pypdfium2 import raw  # loads slowly; its `PdfDocument` takes an empty file for damaged

    if document := raw.FPDF_LoadMemDocument64(content, len(content), None):
        pages = raw.FPDF_GetPageCount(document)
        raw.FPDF_CloseDocument(document)
        if not pages:
            raise PdfEmpty
    elif raw.FPDF_GetLastError() not in (raw.FPDF_ERR_PASSWORD, raw.FPDF_ERR_SECURITY):
        raise FileDamaged


# -- Word and Excel ---------------------------------------------------------------------------


def _detect_office_kind(content: bytes) -> UploadKind:
    """Tell a Word package from an Excel one, refusing macros and ZIP bombs."""
    _check_directory(content)
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as package:
            types = _check_parts(package)
    except ZIP_ERRORS:
        raise FileDamaged from None
    if b"macroEnabled" in types:
        raise HasMacros
    for kind, main in _MAIN_PARTS.items():
        if main in types:
            return kind
    raise FileKindUnknown(".pptx" if b"presentationml" in types else ".zip")


def _check_directory(content: bytes) -> None:
    """Refuse ZIP bombs and macros by the package's directory, before anything is unpacked."""
    bearable = min(UNPACKED_LIMIT, max(SMALL, len(content) * RATIO_LIMIT))
    if fault := find_zip_fault(content, {ALL_PARTS: bearable}, ENTRIES_LIMIT):
        raise _ZIP_REFUSALS[fault]


def _check_parts(package: zipfile.ZipFile) -> bytes:
    """Unpack every part to check its real size; return the package's content types."""
    types = b""
    left = UNPACKED_LIMIT
    for entry in package.infolist():
        with package.open(entry) as part:
            first = part.read(CHUNK)
            if entry.filename == "[Content_Types].xml":
                types = first
            _refuse_entities(entry.filename, first)
            chunk = first
            while chunk:
                left -= len(chunk)
                if left < 0:
                    raise ZipBomb
                chunk = part.read(CHUNK)
    return types


def _refuse_entities(name: str, first: bytes) -> None:
    """Refuse XML with a DOCTYPE: Office writes none, and its entities could be a bomb."""
    if name.endswith((".xml", ".rels", ".vml")) and b"<!DOCTYPE" in first.replace(b"\0", b""):
        raise ZipBomb
