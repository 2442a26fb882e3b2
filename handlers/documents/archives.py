"""ZIP files whose bytes depend on nothing but their contents."""

from collections.abc import Iterable
from io import BytesIO
from zipfile import ZIP_STORED, ZipFile, ZipInfo

UNIX = 3


def pack_zip(files: Iterable[tuple[str, bytes]], compression: int = ZIP_STORED) -> bytes:
    """Pack (name, content) pairs without the time or the operating system of the packing.

    Only an uncompressed archive is the same with every version of zlib.
    """
    packed = BytesIO()
    with ZipFile(packed, "w") as archive:
        for name, content in files:
            entry = ZipInfo(name)
            entry.create_system = UNIX
            entry.external_attr = 0o100644 << 16
            archive.writestr(entry, content, compression)
    return packed.getvalue()
