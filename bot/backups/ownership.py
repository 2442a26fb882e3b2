"""Tells this installation's files in BACKUP_DIR from those of others that share the folder.

Their names carry the installation's *mark*. The audit log keeps it, with the FILES_DIR at which it
was last used, so it survives a rename, a move to PostgreSQL and a restore. A copy or a trial
restore finds that FILES_DIR still there, and takes a mark of its own, unless BACKUP_DIR lies in its
own folder.
"""

import hashlib
import sqlite3
from collections.abc import Iterable, Sequence
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import cache, partial
from pathlib import Path
from typing import Any

from sqlalchemy import text
from sqlmodel import Session, col, select

from bot.backups.archive import DATABASE, extract_database, is_damage
from bot.backups.temp_folders import make_scratch
from bot.config import Config
from bot.database import Database
from bot.settings.installation_folder import is_in_installation
from bot.system.refusals import NotABackup
from bot.system.tool_folders import is_existing_path
from models.shared.audit import Audit, write_audit_entry

MARK_LENGTH = 8
_THING = "installation"
_BEGINNING = "SELECT at FROM audit ORDER BY id LIMIT 1"
_CLUSTERS = f"SELECT code, ({_BEGINNING}) FROM cluster"  # noqa: S608 - both are constants
"""Plain SQL, which every schema understands. Two provinces may both have a `cum-thi-dua-so-1`."""


@dataclass(frozen=True, slots=True)
class StoredMark:
    """A mark, and the FILES_DIR of the installation that has it."""

    mark: str
    files_dir: Path


class Owner:
    """Recognises an installation's backups."""

    def __init__(self, session: Session, config: Config) -> None:
        self.mark = find_mark(session, config)
        self._clusters = set(list_cluster_signs(session))

    def has_made(self, path: Path, mark: str) -> bool:
        """Tell whether a backup is ours. One without a mark is, if all its clusters are."""
        if mark:
            return mark == self.mark
        try:
            clusters = _read_cluster_signs(path, path.stat().st_mtime_ns)
        except OSError:  # another user's, or deleted just now
            return False
        return bool(clusters) and self._clusters.issuperset(clusters)


def find_mark(session: Session, config: Config) -> str:
    """Return the installation's mark. A new one is derived, so that all processes agree on it."""
    stored = load_stored_mark(session)
    if stored and (is_in_installation(config.backup_dir) or not _is_copy(stored, config)):
        return stored.mark
    began = _format_moment(session.scalar(text(_BEGINNING)))
    origin = began.encode() + bytes(config.files_dir.resolve())
    return hashlib.sha256(origin).hexdigest()[:MARK_LENGTH]


def claim_mark(database: Database, config: Config, now: datetime) -> str:
    """Return the installation's mark, and store it if it is new or the installation has moved."""
    # A copy must find this folder, even without uploads.
    config.files_dir.resolve().mkdir(0o700, parents=True, exist_ok=True)
    if not database.read(partial(_is_mark_stored, config=config)):
        database.run_and_wait(partial(_store_mark, config=config, now=now))
    return database.read(partial(find_mark, config=config))


def _is_mark_stored(session: Session, config: Config) -> bool:
    stored = load_stored_mark(session)
    if stored is None or not is_existing_path(stored.files_dir):
        return False
    return stored.mark == find_mark(session, config)


def _store_mark(session: Session, config: Config, now: datetime) -> None:
    facts = {"mark": find_mark(session, config), "files_dir": str(config.files_dir.resolve())}
    write_audit_entry(session, now, "marked", _THING, new=facts)


def load_stored_mark(session: Session) -> StoredMark | None:
    """Return the mark that was stored last; None if these data have never had one."""
    entries = select(Audit.new).where(Audit.thing == _THING).order_by(col(Audit.id).desc())
    facts = session.exec(entries.limit(1)).first()
    return StoredMark(facts["mark"], Path(facts["files_dir"])) if facts else None


def list_cluster_signs(session: Session) -> list[str]:
    """List what identifies each cluster among all installations: its code, and when ours began."""
    return _format_signs(session.execute(text(_CLUSTERS)))


def _is_copy(stored: StoredMark, config: Config) -> bool:
    if not is_existing_path(stored.files_dir):
        return False
    return not (is_existing_path(config.files_dir) and stored.files_dir.samefile(config.files_dir))


@cache
def _read_cluster_signs(path: Path, _modified: int) -> list[str]:
    """List the clusters of a backup; none if it is damaged. Raises OSError."""
    with make_scratch(None) as folder:
        try:
            extract_database(path, folder / DATABASE)
            with closing(sqlite3.connect(folder / DATABASE)) as connection:
                return _format_signs(connection.execute(_CLUSTERS))
        except NotABackup:
            return []
        except sqlite3.DatabaseError as error:
            if is_damage(error):
                return []
            raise OSError(f"{folder}: {error}") from None


def _format_signs(rows: Iterable[Sequence[Any]]) -> list[str]:
    return sorted(f"{code} {_format_moment(began)}" for code, began in rows)


def _format_moment(stored: datetime | str | None) -> str:
    """Write a stored time alike for both databases. SQLite's is a text, and in UTC."""
    if stored is None:
        return ""
    if isinstance(stored, str):
        return datetime.fromisoformat(stored).replace(tzinfo=UTC).isoformat()
    return stored.astimezone(UTC).isoformat()
