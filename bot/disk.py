"""How much room an installation has, and takes."""

import shutil
from dataclasses import dataclass
from pathlib import Path

from bot.config import Config

LOW_BELOW = 500 * 2**20
"""Free bytes below which the operator is warned."""
FULL_BELOW = 32 * 2**20
"""Free bytes below which the largest upload and its rows may not fit."""


@dataclass(frozen=True, slots=True)
class Room:
    """In bytes. A database on a server has no size here."""

    free: int
    database: int | None


def room(config: Config) -> Room:
    """Where the database lies, or else the files that people send."""
    path = config.sqlite_path
    beside = (path, path.with_name(f"{path.name}-wal")) if path else ()
    size = sum(each.stat().st_size for each in beside if each.exists())
    return Room(measure_free(path or config.files_dir), size if path else None)


def measure_free(path: Path) -> int:
    """Return the free bytes of the disk on which a path lies, or would lie."""
    place = path.resolve()
    while not place.exists():
        place = place.parent
    return shutil.disk_usage(place).free


def is_full(*paths: Path) -> bool:
    """Tell whether the disk of any of these paths is full or cannot be reached."""
    try:
        return any(measure_free(each) < FULL_BELOW for each in paths)
    except OSError:
        return True


def size_of(folder: Path) -> int:
    """What the files in a folder take, however deep they lie."""
    return sum(each.stat().st_size for each in folder.rglob("*") if each.is_file())
