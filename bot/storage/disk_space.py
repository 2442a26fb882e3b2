"""Measures the disk space that an installation has free, and that it uses."""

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
    """Free disk space and the database's size, in bytes. The size is None for PostgreSQL."""

    free: int
    database: int | None


def measure_database_and_disk(config: Config) -> Room:
    """Measure the SQLite database and its disk, or with PostgreSQL the disk of the uploads."""
    path = config.sqlite_path
    beside = (path, path.with_name(f"{path.name}-wal")) if path else ()
    size = sum(file.stat().st_size for file in beside if file.exists())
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
        return any(measure_free(path) < FULL_BELOW for path in paths)
    except OSError:
        return True


def measure_folder(folder: Path) -> int:
    """Return the total bytes of the files in a folder and its subfolders."""
    return sum(path.stat().st_size for path in folder.rglob("*") if path.is_file())
