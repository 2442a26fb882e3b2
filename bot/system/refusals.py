"""The reasons for which a command refuses to run, each with a sentence on what to do."""

from dataclasses import dataclass
from pathlib import Path

from models.shared.refusals import Refusal


class FaultyFileError(Exception):
    """A file has errors; each of `lines` describes one and says where it is."""

    def __init__(self, lines: list[str]) -> None:
        super().__init__(f"{len(lines)} faults")
        self.lines = lines


class UnsettledError(FaultyFileError):
    """An imported table raises questions, listed in `lines`, and nobody is there to answer."""


@dataclass
class NoHome(Refusal):
    folder: Path

    words = (
        "Nothing was begun: %(folder)s holds no .env and no database, so it may be the wrong "
        "folder. Say which one is meant: thidua --home FOLDER …"
    )


@dataclass
class NoDatabaseYet(Refusal):
    path: Path

    words = (
        "There is no database at %(path)s yet. thidua cluster import FILE begins one; if yours "
        "lies in another folder, say so: thidua --home FOLDER …"
    )


@dataclass
class OldSqlite(Refusal):
    version: str
    needed: str

    words = (
        "This Python has SQLite %(version)s; at least %(needed)s is needed. Install a newer "
        "Python, or use PostgreSQL (DATABASE_URL)."
    )


@dataclass
class NewerDatabase(Refusal):
    found: str
    known: str

    words = (
        "A newer version of this program has already worked with this database (schema %(found)s; "
        "this version knows up to %(known)s). Install that version again; nothing was changed."
    )


class OlderVersionRunning(Refusal):
    words = (
        "An older version of this program is serving this database, and could not go on once it is "
        "migrated. Stop that one first; nothing was changed."
    )


@dataclass
class DatabaseNotUtf8(Refusal):
    encoding: str

    words = (
        "This PostgreSQL database has the encoding %(encoding)s, which cannot hold Vietnamese, so "
        "name a new one in DATABASE_URL: createdb --encoding=UTF8 --template=template0 NAME"
    )


@dataclass
class CannotCreateTables(Refusal):
    user: str
    schema: str

    words = (
        "The user %(user)s may not create tables in this PostgreSQL database, so have its "
        'administrator run there: GRANT USAGE, CREATE ON SCHEMA "%(schema)s" TO "%(user)s"'
    )


class BusyDatabase(Refusal):
    words = (
        "Another program keeps the database locked. Wait until it has finished (a backup, a second "
        "thidua), then try again; nothing was changed."
    )


@dataclass
class AlreadyServed(Refusal):
    path: Path

    words = (
        "Another thidua run is serving %(path)s already, and SQLite allows one. End that one "
        "first, or use PostgreSQL (DATABASE_URL)."
    )


@dataclass
class WebhookUnusable(Refusal):
    url: str

    words = (
        "Telegram brings nothing to %(url)s: only to an HTTPS address on port 443, 80, 88 or 8443, "
        "such as https://bot.example.vn. Without --webhook, messages are fetched."
    )


@dataclass
class PortTaken(Refusal):
    port: int
    setting: str

    words = (
        "Port %(port)s is in use by another program. End that one, or choose another port with "
        "%(setting)s."
    )


@dataclass
class DatabaseInUse(Refusal):
    place: str

    words = (
        "%(place)s holds clusters already, and nothing is written over them. Move that database "
        "away first, or name another place."
    )


@dataclass
class NotABackup(Refusal):
    path: Path

    words = "%(path)s is no backup that thidua backup has made, or only a part of one."


@dataclass
class DamagedBackup(Refusal):
    path: Path
    part: str

    words = "%(path)s is damaged (%(part)s) and cannot be restored. Use another backup."


@dataclass
class IncompleteBackup(Refusal):
    path: Path
    count: int

    words = (
        "%(path)s lacks files that its database refers to: %(count)s. Use another backup, or "
        "accept the loss: thidua restore FILE --allow-missing-files"
    )


@dataclass
class BackupExists(Refusal):
    path: Path

    words = "%(path)s exists already, and is not written over."


@dataclass
class NoRoomForBackup(Refusal):
    folder: Path
    megabytes: int

    words = "No backup was made: it needs %(megabytes)s MB free in %(folder)s."


@dataclass
class DamagedDatabase(Refusal):
    path: Path

    words = (
        "The database %(path)s is damaged. Stop the program, move that file away, and restore the "
        "newest backup: thidua restore FILE"
    )


@dataclass
class DatabaseUnreachable(Refusal):
    place: str

    words = (
        "%(place)s cannot be opened. Create that database first, and check its address, user and "
        "password; nothing was changed."
    )


@dataclass
class NoNightlyBackup(Refusal):
    folder: Path

    words = (
        "There is no nightly backup in %(folder)s that is known as this installation's. Name a "
        "file: thidua backup FILE --verify"
    )


@dataclass
class FolderNotShared(Refusal):
    setting: str
    folder: Path

    words = (
        "%(setting)s (%(folder)s) is not the folder that the running processes use. All of them "
        "must share one: mount it here, or correct %(setting)s."
    )


@dataclass
class FolderIncomplete(Refusal):
    setting: str
    folder: Path
    count: int

    words = (
        "%(setting)s (%(folder)s) is not this installation's folder; files that it lacks: "
        "%(count)s. Mount the right one. If that is lost for good: thidua run --adopt-folders"
    )


@dataclass
class KeyOfOtherUser(Refusal):
    folder: Path

    words = (
        "The key of an open secret vote is in %(folder)s, which this user cannot read. Start the "
        "bot as the user who ran it before, or give this user that folder. To go on without that "
        "vote: thidua run --adopt-folders"
    )


@dataclass
class KeyOfOriginal(Refusal):
    folder: Path

    words = (
        "This folder is a copy. The key of an open secret vote stays with the original, "
        "%(folder)s, so that vote waits here. If the copy replaces the original, rename the "
        "original's folder and restart the bot."
    )


@dataclass
class KeyMissing(Refusal):
    folder: Path

    words = (
        "The key of an open secret vote is missing in %(folder)s, so that vote waits. Bring the "
        "folder back and restart the bot, or have the head cancel the vote and hold it again."
    )


class PooledByTransaction(Refusal):
    words = (
        "DATABASE_URL leads to a pooler in transaction mode, which cannot hold this program's "
        "locks. Connect to PostgreSQL directly, or set pool_mode = session in PgBouncer."
    )


@dataclass
class DatabaseElsewhere(Refusal):
    path: Path
    folder: Path

    words = (
        "There is a database at %(path)s already, but the settings in %(folder)s lead to an empty "
        "one. Put .env beside that data folder and check DATABASE_URL. To begin a second "
        "installation on purpose: thidua --home %(folder)s migrate"
    )


@dataclass
class NothingToRelocate(Refusal):
    folder: Path

    words = (
        "%(folder)s holds no .env and no database. If yours are elsewhere: thidua --home FOLDER "
        "relocate"
    )


@dataclass
class UnsafeFolder(Refusal):
    folder: Path

    words = (
        "%(folder)s lies in a cache, in a folder of uv or pipx, or in what is to be moved. Name "
        "another one: thidua relocate FOLDER"
    )


@dataclass
class FolderOccupied(Refusal):
    folder: Path

    words = (
        "%(folder)s holds other data already, and nothing was moved. Name another folder after "
        "relocate."
    )


@dataclass
class SettingStaysBehind(Refusal):
    setting: str
    path: Path

    words = (
        "%(setting)s would no longer lead to %(path)s, so nothing was moved. Give it a plain "
        "relative path if that is to move, or a full path outside the old folder if it is to stay."
    )


class StillRunning(Refusal):
    words = "A program is using this data. Stop it, and repeat the command; nothing was deleted."


@dataclass
class SourceChanged(Refusal):
    source: Path
    target: Path

    words = (
        "%(source)s has been used since it was copied to %(target)s, so nothing more was deleted. "
        "If the former holds your data, put the latter folder aside; otherwise the former's data "
        "folder. Then repeat the command."
    )


@dataclass
class RelocationUnfinished(Refusal):
    folder: Path

    words = (
        'Moving the data to %(folder)s was interrupted. Finish it: thidua --home "%(folder)s" '
        "relocate"
    )


class TourUnfinished(Refusal):
    words = "The tour stopped before its end."
