"""Checks a Word or Excel file by its ZIP directory, before anything is unpacked.

zipfile unpacks no more than the directory states.
"""

import math
import re
import zlib
from collections.abc import Mapping
from enum import Enum, auto
from io import BytesIO
from zipfile import BadZipFile, ZipFile

ZIP_ERRORS = (BadZipFile, zlib.error, EOFError, OSError, RuntimeError, ValueError)
"""What zipfile raises for an archive that is damaged, locked or packed in an unknown way."""
ALL_PARTS = re.compile("")
_MACROS = re.compile(r"vbaproject\.bin$|(^|/)macrosheets/", re.IGNORECASE)


class ZipFault(Enum):
    """Why an archive should not be unpacked."""

    DAMAGED = auto()
    TOO_LARGE = auto()
    HAS_MACROS = auto()


def find_zip_fault(
    content: bytes, most_bytes: Mapping[re.Pattern[str], int], most_parts: float = math.inf
) -> ZipFault | None:
    """Return the first fault of an archive, or None.

    `most_bytes` limits the unpacked size of all parts whose names match a pattern.
    """
    try:
        with ZipFile(BytesIO(content)) as archive:
            parts = archive.infolist()
    except ZIP_ERRORS:
        return ZipFault.DAMAGED

    if len(parts) > most_parts:
        return ZipFault.TOO_LARGE
    for names, limit in most_bytes.items():
        if sum(part.file_size for part in parts if names.search(part.filename)) > limit:
            return ZipFault.TOO_LARGE
    if any(_MACROS.search(part.filename) for part in parts):
        return ZipFault.HAS_MACROS
    return None
