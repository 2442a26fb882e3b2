"""Notes of sign-outs, kept beside the backups so that a restore does not undo them.

No action writes a note. The file lists the logins that stood when it was last written, and any
that has gone since is noted as ended. That covers every way in which a login can end, also in a
command or in a process that was killed, and no sign-out waits for the folder. The file holds only
hashes and times.
"""

import hashlib
import time
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from datetime import datetime
from functools import partial
from pathlib import Path

from filelock import FileLock
from pydantic import AwareDatetime, BaseModel, ValidationError
from sqlmodel import Session, col, select

from bot.backups.ownership import claim_mark, find_mark, list_cluster_signs, load_stored_mark
from bot.config import Config
from bot.database import Database
from bot.files.store import write_durably
from bot.system.logs import log_error
from bot.system.tool_folders import is_existing_path
from models.admin.actions.restored_logins import end_logins, list_logins
from models.people.queries.standing_logins import Login
from models.shared.audit import Audit
from models.shared.restores import Restore

_NAME = "sign-outs-{mark}.json"
_LOCK_SECONDS = 5
_REST_FACTOR = 100
"""After a check, the next waits this many times as long: a province has thousands of logins."""
_READABLE = 0o644
"""The service must still read the file after root has written it in a command."""


class _Entry(BaseModel, frozen=True):
    """A `Login`, with hashes for its name and its rows."""

    name: str
    rows: str
    since: AwareDatetime | None


class _Notes(BaseModel):
    """The file of one installation."""

    clusters: list[str]
    last_change: tuple[int, AwareDatetime] | None
    """The id and time of the newest entry in the audit log."""
    standing: list[_Entry]
    ended: list[tuple[_Entry, AwareDatetime]]
    """Each with the time at which its end was noticed."""


class SignOutWatch:
    """Keeps the notes up to date while the program runs. Any number of processes may have one."""

    def __init__(self, config: Config, database: Database) -> None:
        self._config = config
        self._database = database
        self._seen: set[Login] = set()
        self._has_written = False
        self._rests_until = time.monotonic()

    def begin(self, now: datetime) -> None:
        """Remember the logins before anybody is served: the file may be written only later."""
        self._seen = set(self._database.read(partial(list_logins, now=now)))

    def check_if_rested(self, now: datetime) -> None:
        """Check, unless that would take more than a hundredth of the processor's time."""
        if time.monotonic() < self._rests_until:
            return
        began = time.thread_time()
        try:
            self.check(now)
        finally:
            self._rests_until = time.monotonic() + _REST_FACTOR * (time.thread_time() - began)

    def check(self, now: datetime) -> None:
        """Write the notes if a login has begun or ended since they were last written."""
        logins = set(self._database.read(partial(list_logins, now=now)))
        if logins != self._seen or not self._has_written:
            self._seen = _write_notes(self._config, self._database, self._seen, now)
            self._has_written = True


def note_sign_outs_of_command(config: Config, database: Database, now: datetime) -> None:
    """Note what a command has ended. If that fails, the running program or its next start does.

    Only the program begins the notes, so that root's command creates no folder in its way.
    """
    try:
        mark = database.read(partial(find_mark, config=config))
        if is_existing_path(_locate_notes(config.backup_dir, mark)):
            _write_notes(config, database, (), now)
    except OSError as error:
        log_error("sign-outs", error)


def repeat_sign_outs(session: Session, config: Config, backup: Path, restore: Restore) -> datetime:
    """End the restored logins that have ended since the backup; return until when that is known."""
    ended: dict[str, list[_Entry]] = {}
    known_until = restore.lost_from
    for notes in _list_own_notes(session, config, {config.backup_dir, backup.parent}):
        known_until = max([known_until, *_list_times(notes)])
        for entry, noticed_at in notes.ended:
            if noticed_at >= restore.lost_from:
                ended.setdefault(entry.name, []).append(entry)

    logins = [
        login
        for login in list_logins(session, restore.at)
        if any(not _is_newer(login, entry) for entry in ended.get(_make_entry(login).name, ()))
    ]
    end_logins(session, logins, restore.at)
    return known_until


def _list_times(notes: _Notes) -> Iterator[datetime]:
    """Yield the times that the notes mention. They were written at the latest one, or after it."""
    if notes.last_change:
        yield notes.last_change[1]
    yield from (entry.since for entry in notes.standing if entry.since)
    yield from (noticed_at for _, noticed_at in notes.ended)


def _is_newer(login: Login, ended: _Entry) -> bool:
    """Tell whether a login took the place of an ended one, whose end was noticed only later."""
    return login.since is not None and (ended.since is None or login.since > ended.since)


def _list_own_notes(session: Session, config: Config, folders: Iterable[Path]) -> Iterator[_Notes]:
    """Yield the notes of the restored installation; without a stored mark, by its clusters."""
    stored = load_stored_mark(session)
    marks = {stored.mark, find_mark(session, config)} if stored else {"*"}
    clusters = {_hash(sign) for sign in list_cluster_signs(session)}
    for folder in folders:
        for path in (path for mark in marks for path in folder.glob(_NAME.format(mark=mark))):
            with suppress(OSError):  # another user's, or lost; the notice covers that
                notes = _read_notes(path)
                if notes and (stored or clusters.intersection(notes.clusters)):
                    yield notes


def _write_notes(
    config: Config, database: Database, seen: Collection[Login], now: datetime
) -> set[Login]:
    """Note which logins have ended, of the file's and those `seen`; return those that stand."""
    if not database.read(list_cluster_signs):  # there is no backup to restore yet
        return set()
    mark = claim_mark(database, config, now)
    path = _locate_notes(config.backup_dir, mark)
    path.parent.mkdir(0o700, parents=True, exist_ok=True)
    with FileLock(path.with_name(f".{path.stem}.lock"), timeout=_LOCK_SECONDS):
        earlier = _read_notes(path)
        notes, logins = database.read(partial(_compare_with, earlier=earlier, seen=seen, now=now))
        write_durably(path, notes.model_dump_json().encode())
        with suppress(OSError):  # not every disk knows modes
            path.chmod(_READABLE)
    return logins


def _compare_with(
    session: Session, earlier: _Notes | None, seen: Collection[Login], now: datetime
) -> tuple[_Notes, set[Login]]:
    logins = set(list_logins(session, now))
    standing = [_make_entry(login) for login in logins]
    before = {_make_entry(login) for login in seen}
    if earlier and _has_gone_on_from(session, earlier):
        before.update(earlier.standing)
    newest = select(Audit.id, Audit.at).order_by(col(Audit.id).desc()).limit(1)
    last_change = session.exec(newest).first()
    notes = _Notes(
        clusters=[_hash(sign) for sign in list_cluster_signs(session)],
        last_change=last_change and (last_change[0], last_change[1]),
        standing=standing,
        ended=_update_ended(earlier.ended if earlier else [], before, standing, now),
    )
    return notes, logins


def _has_gone_on_from(session: Session, notes: _Notes) -> bool:
    """Tell whether the data are as new as the notes. Whom a restore has lost, nobody signed out."""
    if notes.last_change is None:
        return True
    entry_id, at = notes.last_change
    return session.exec(select(Audit.at).where(Audit.id == entry_id)).first() == at


def _update_ended(
    ended: Iterable[tuple[_Entry, datetime]],
    before: Iterable[_Entry],
    standing: Collection[_Entry],
    now: datetime,
) -> list[tuple[_Entry, datetime]]:
    """Add the logins that have gone, and drop those that their person has taken up again."""
    rows = {entry.rows for entry in standing}
    gone = {entry: now for entry in before if entry.rows not in rows}
    back = {(entry.name, entry.rows) for entry in standing}
    kept = {entry: at for entry, at in ended if (entry.name, entry.rows) not in back}
    return list((gone | kept).items())


def _make_entry(login: Login) -> _Entry:
    kind = login.kind.value
    return _Entry(name=_hash(kind, *login.name), rows=_hash(kind, *login.rows), since=login.since)


def _hash(*parts: object) -> str:
    return hashlib.sha256(" ".join(map(str, parts)).encode()).hexdigest()[:24]


def _locate_notes(folder: Path, mark: str) -> Path:
    return folder / _NAME.format(mark=mark)


def _read_notes(path: Path) -> _Notes | None:
    """Read a file of notes; None if it is missing or damaged. Raises OSError."""
    try:
        return _Notes.model_validate_json(path.read_bytes())
    except FileNotFoundError, ValidationError:
        return None
