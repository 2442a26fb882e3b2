"""An uploaded file. Apart from `turn`, so that a worker process need not import the database."""

from dataclasses import dataclass, field
from typing import Literal

UploadKind = Literal["pdf", "docx", "xlsx", "image", "txt"]
"""“docx” is any Word file and “xlsx” any Excel file: .doc and .xls differ in their names.

“txt” is a table as plain text or CSV, which is read as criteria or as a filled sheet.
"""


@dataclass(frozen=True, slots=True)
class Upload:
    """A file that a person has sent, already checked, made harmless and stored.

    `name` is safe to show, never a path; `size` counts the bytes of `content`; `sha256` is its
    hash, in hexadecimal digits, by which the store knows it.
    """

    name: str = field(repr=False)
    kind: UploadKind
    size: int
    sha256: str
    content: bytes = field(repr=False)
    caption: str = field(default="", repr=False)
    is_of_album: bool = False
    """It was sent together with other files."""
    album: str = ""
    """The id that it shares with those files. Zalo's first photo has it before others follow."""
