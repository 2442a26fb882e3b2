"""The backup file: a tar of `manifest.json`, `thidua.db` (SQLite) and `files/ab/abcdef…`.

The manifest comes first, so that a file cut short still says what it should have held. Stored
files are named by their SHA-256 and need no other checksum. Backups of earlier versions have no
manifest; everything else is checked in them, too.
"""

import hashlib
import io
import lzma
import os
import re
import shutil
import sqlite3
import tarfile
import zlib
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from pydantic import BaseModel, ValidationError
from sqlalchemy.exc import DatabaseError

from bot import __version__
from bot.backups.database_copy import Told
from bot.config import SQLITE
from bot.database import Database
from bot.files.store import Store
from bot.system.refusals import DamagedBackup, NotABackup
from models.schema import list_required_files

MANIFEST = "manifest.json"
DATABASE = "thidua.db"
FILE = re.compile(r"files/([0-9a-f]{2})/(\1[0-9a-f]{62})")
_UNREADABLE = (tarfile.TarError, EOFError, zlib.error, lzma.LZMAError)
"""What a cut or damaged archive raises; operators may have compressed it."""
_DAMAGED_DATABASE = (sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB, sqlite3.SQLITE_ERROR)


class Manifest(BaseModel):
    """What a backup holds: the SHA-256 of its database, and of each stored file."""

    format: Literal[1]
    version: str
    database: str
    files: list[str]


@dataclass(frozen=True, slots=True)
class Contents:
    """What was found in a sound backup."""

    files: frozenset[str]
    missing: frozenset[str]
    """Files that its database refers to, and that it does not hold."""
    has_checksums: bool


def write_archive(path: Path, copy: Path, store: Store, files: Sequence[str], told: Told) -> None:
    """Write a copy of the database and these stored files, readable by their owner only."""
    manifest = Manifest(format=1, version=__version__, database=_hash(copy), files=list(files))
    content = manifest.model_dump_json(indent=1).encode()
    header = tarfile.TarInfo(MANIFEST)
    header.size = len(content)
    header.mtime = int(copy.stat().st_mtime)
    path.touch(0o600)
    with path.open("wb") as file:
        with tarfile.open(fileobj=file, mode="w", dereference=True) as archive:
            archive.addfile(header, io.BytesIO(content))
            archive.add(copy, DATABASE)
            for done, file_hash in enumerate(files, 1):
                archive.add(store.get_path(file_hash), f"files/{file_hash[:2]}/{file_hash}")
                told(done, len(files))
        file.flush()
        os.fsync(file.fileno())


def read_archive(path: Path, copy: Path, told: Told) -> Contents:
    """Check a whole backup, and leave its database at `copy` with the newest schema.

    Raises NotABackup, DamagedBackup, NewerDatabase.
    """
    with _open_archive(path) as archive:
        manifest, files = _check_members(archive, path, copy, told)
    if manifest is not None:
        if _hash(copy) != manifest.database:
            raise DamagedBackup(path, DATABASE)
        if lost := set(manifest.files) - files:
            raise DamagedBackup(path, f"files/{min(lost)[:2]}/{min(lost)}")
    return Contents(files, _check_database(path, copy) - files, manifest is not None)


def extract_database(path: Path, copy: Path) -> None:
    """Write a backup's database to `copy`, without any check. Raises NotABackup."""
    with _open_archive(path) as archive:
        member = next((member for member in archive if member.name == DATABASE), None)
        if member is None:
            raise NotABackup(path)
        _extract_member(archive, member, copy)


def extract_files(path: Path, store: Store, told: Told) -> None:
    """Put the files of a checked backup into a store. No name in it is ever used as a path."""
    with _open_archive(path) as archive:
        members = [member for member in archive if FILE.fullmatch(member.name)]
        for done, member in enumerate(members, 1):
            if not member.name.endswith(store.put(_open_member(archive, member).read())):
                raise DamagedBackup(path, member.name)
            told(done, len(members))


@contextmanager
def open_sqlite(path: Path) -> Iterator[Database]:
    """Open a database file; once it is closed, all of it is in that one file."""
    with closing(Database(f"{SQLITE}{path}")) as database:
        yield database


@contextmanager
def _open_archive(path: Path) -> Iterator[tarfile.TarFile]:
    try:
        with tarfile.open(path) as archive:
            yield archive
    except _UNREADABLE:
        raise NotABackup(path) from None


def _open_member(archive: tarfile.TarFile, member: tarfile.TarInfo) -> io.BufferedReader:
    content = archive.extractfile(member) if member.isfile() else None
    if not isinstance(content, io.BufferedReader):
        raise tarfile.ReadError(member.name)
    return content


def _extract_member(archive: tarfile.TarFile, member: tarfile.TarInfo, copy: Path) -> None:
    source = _open_member(archive, member)
    with copy.open("wb") as file:
        shutil.copyfileobj(source, file)


def _check_members(
    archive: tarfile.TarFile, path: Path, copy: Path, told: Told
) -> tuple[Manifest | None, frozenset[str]]:
    """Extract the database, and compare each stored file with its name."""
    members = archive.getmembers()
    manifest = None
    files = set[str]()
    if DATABASE not in archive.getnames():
        raise NotABackup(path)
    for done, member in enumerate(members, 1):
        if member.name == MANIFEST:
            try:
                manifest = Manifest.model_validate_json(_open_member(archive, member).read())
            except ValidationError:
                raise DamagedBackup(path, MANIFEST) from None
        elif member.name == DATABASE:
            _extract_member(archive, member, copy)
        elif match := FILE.fullmatch(member.name):
            if hashlib.file_digest(_open_member(archive, member), "sha256").hexdigest() != match[2]:
                raise DamagedBackup(path, member.name)
            files.add(match[2])
        told(done, len(members))
    return manifest, frozenset(files)


def _check_database(path: Path, copy: Path) -> frozenset[str]:
    """Check every page and index, migrate, and return the files that the rows refer to."""
    try:
        with closing(sqlite3.connect(copy)) as connection:
            if connection.execute("PRAGMA integrity_check(1)").fetchall() != [("ok",)]:
                raise DamagedBackup(path, DATABASE)
        with open_sqlite(copy) as database:
            if not database.read_revision():
                raise NotABackup(path)
            database.upgrade()
            return database.do(list_required_files)
    except UnicodeDecodeError:  # SQLite quotes the damaged bytes in its message
        raise DamagedBackup(path, DATABASE) from None
    except (sqlite3.DatabaseError, DatabaseError) as error:
        if is_damage(error):
            raise DamagedBackup(path, DATABASE) from None
        raise


def is_damage(error: Exception) -> bool:
    """Tell a damaged SQLite file from a full or failing disk, which says nothing about the file."""
    cause = getattr(error, "orig", error)
    code: int = getattr(cause, "sqlite_errorcode", sqlite3.SQLITE_ERROR)
    return isinstance(cause, sqlite3.Error) and code & 0xFF in _DAMAGED_DATABASE


def _hash(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()
