"""The files of the playground: kept in memory, known by file_id."""

import contextlib
import struct
from dataclasses import dataclass

from bot.playground.bot_api.params import Json, Upload
from bot.playground.errors import make_bad_request

MAX_UPLOAD = 50 * 1024 * 1024
MAX_DOWNLOAD = 20 * 1024 * 1024
MAX_PHOTO = 10 * 1024 * 1024
MAX_PHOTO_SIDES = 10_000
MAX_PHOTO_RATIO = 20
PNG = b"\x89PNG\r\n\x1a\n"
GIF = b"GIF8"
JPEG = b"\xff\xd8"
PICTURES = {PNG: "image/png", GIF: "image/gif", JPEG: "image/jpeg"}
JPEG_FRAMES = set(range(0xFFC0, 0xFFD0)) - {0xFFC4, 0xFFC8, 0xFFCC}


@dataclass(frozen=True, slots=True)
class StoredFile:
    """A photo or a document. A document's width and height are 0."""

    id: str
    unique_id: str
    kind: str
    name: str
    mime: str
    content: bytes
    width: int = 0
    height: int = 0

    @property
    def path(self) -> str:
        """The download path below /file/bot<token>/."""
        return f"{self.kind}s/{self.unique_id}_{self.name}" if self.name else self.unique_id

    def describe(self) -> Json:
        """Return the `photo` or `document` field of a message with this file."""
        known = {"file_id": self.id, "file_unique_id": self.unique_id}
        size = len(self.content)
        if self.kind == "photo":
            side = {"width": self.width, "height": self.height}
            return {"photo": [{**known, **side, "file_size": size}]}
        named = {"file_name": self.name, "mime_type": self.mime, "file_size": size}
        return {"document": {**known, **named}}


class Files:
    """Every file that the bot or a person has sent."""

    def __init__(self) -> None:
        self.by_id: dict[str, StoredFile] = {}
        self.by_path: dict[str, StoredFile] = {}

    def keep(self, upload: Upload, kind: str) -> StoredFile:
        """Store an upload as a `photo` or a `document`, after the checks of its kind."""
        if not upload.content:
            raise make_bad_request("file must be non-empty")
        width, height = _measure_photo(upload) if kind == "photo" else (0, 0)
        number = len(self.by_id) + 1
        prefix = "AgAC" if kind == "photo" else "BQAC"
        name = upload.name.replace("/", "_").replace("\\", "_") or f"file_{number}"
        stored = StoredFile(
            id=f"{prefix}AgUAAxkBAAI{number:012x}",
            unique_id=f"AQAD{number:010x}",
            kind=kind,
            name=name,
            mime=upload.mime,
            content=upload.content,
            width=width,
            height=height,
        )
        self.by_id[stored.id] = self.by_path[stored.path] = stored
        return stored

    def find(self, file_id: str, kind: str | None = None) -> StoredFile:
        """Return the file with this id. If `kind` is given, refuse others as Telegram does."""
        stored = self.by_id.get(file_id)
        if stored is None:
            raise make_bad_request("wrong file identifier/HTTP URL specified")
        if kind is not None and stored.kind != kind:
            was = stored.kind.capitalize()
            wanted = kind.capitalize()
            raise make_bad_request(f"can't use file of type {was} as {wanted}")
        return stored


def _measure_photo(upload: Upload) -> tuple[int, int]:
    size = len(upload.content)
    if size > MAX_PHOTO:
        raise make_bad_request(
            f"file of size {size} bytes is too big for a photo; "
            f"the maximum size is {MAX_PHOTO} bytes"
        )
    width, height = measure_image(upload.content)
    if not width or not height:
        raise make_bad_request("IMAGE_PROCESS_FAILED")
    ratio = max(width, height) / min(width, height)
    if width + height > MAX_PHOTO_SIDES or ratio > MAX_PHOTO_RATIO:
        raise make_bad_request("PHOTO_INVALID_DIMENSIONS")
    return width, height


def measure_image(content: bytes) -> tuple[int, int]:
    """Return the width and height of a PNG, GIF or JPEG; (0, 0) for anything else."""
    with contextlib.suppress(struct.error):
        if content.startswith(PNG):
            return struct.unpack_from(">II", content, 16)
        if content.startswith(GIF):
            return struct.unpack_from("<HH", content, 6)
        if content.startswith(JPEG):
            return _measure_jpeg(content)
    return 0, 0


def detect_picture_type(content: bytes) -> str:
    """Detect a picture's MIME type; return application/octet-stream for anything else."""
    for start, mime in PICTURES.items():
        if content.startswith(start):
            return mime
    return "application/octet-stream"


def _measure_jpeg(content: bytes) -> tuple[int, int]:
    """Walk the JPEG's segments to its frame header."""
    position = 2
    while True:
        marker, length = struct.unpack_from(">HH", content, position)
        if marker in JPEG_FRAMES:
            height, width = struct.unpack_from(">HH", content, position + 5)
            return width, height
        position += 2 + length
