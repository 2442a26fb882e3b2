"""How much of a file is read. Each limit is checked before the slow part of the reading."""

import re
from contextlib import suppress
from io import BytesIO
from zipfile import ZipFile

from handlers.documents.zip_checks import ZIP_ERRORS, ZipFault, find_zip_fault
from models.shared.refusals import TooMuchToRead

MOST_ROWS = 3_000
"""Table rows and paragraphs that hold text."""
MOST_COLUMNS = 100
MOST_PAGES = 60
MOST_PARAGRAPHS = 40_000
"""Paragraphs of a Word file, counting empty ones: every table cell has at least one."""
MOST_CHARACTERS = 400_000
MOST_XML_BYTES = 30 * 2**20
MOST_XLS_BYTES = 4 * 2**20
_SHEETS = re.compile("worksheets/")
_VALUE = re.compile(rb"<v>[^<]|<is>")


def check_limit(count: int, limit: int) -> None:
    """Raise TooMuchToRead if `count` is past `limit`."""
    if count > limit:
        raise TooMuchToRead(MOST_ROWS, MOST_COLUMNS, MOST_PAGES)


def check_xml_size(content: bytes, parts: re.Pattern[str]) -> None:
    """Raise TooMuchToRead if these parts of a Word or Excel file unpack to too much XML."""
    if find_zip_fault(content, {parts: MOST_XML_BYTES}) is ZipFault.TOO_LARGE:
        raise TooMuchToRead(MOST_ROWS, MOST_COLUMNS, MOST_PAGES)


def check_workbook_size(content: bytes) -> None:
    """Count the filled rows of an .xlsx without parsing it; a damaged one is left to its reader."""
    check_xml_size(content, _SHEETS)
    with suppress(*ZIP_ERRORS), ZipFile(BytesIO(content)) as package:
        sheets = [sheet for sheet in package.infolist() if _SHEETS.search(sheet.filename)]
        rows = (row for sheet in sheets for row in package.read(sheet).split(b"</row>"))
        check_limit(sum(map(bool, map(_VALUE.search, rows))), MOST_ROWS)
