"""Checks that a process may join the others on one PostgreSQL database.

All of them must see the same FILES_DIR and KEYS_DIR: otherwise evidence is missing at random, and
a secret ballot ends void when the wrong process counts it. So each folder holds a random mark,
which the database knows, too.
"""

import uuid
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from sqlalchemy import Connection, Engine, func, text
from sqlmodel import Session, select

from bot.commands.key_checks import list_open_seals
from bot.config import Config
from bot.database import Database
from bot.files.store import Store, write_durably
from bot.jobs.dead_processes import ProcessLiveness
from bot.key_places.moving import move_keys_in
from bot.storage.postgresql_checks import is_any_running
from bot.system.refusals import FolderIncomplete, FolderNotShared, PooledByTransaction
from models.schema import list_required_files
from models.shared.messaging_tables import SharedFolder

MARK_FILE = "installation"
FILES = "FILES_DIR"
KEYS = "KEYS_DIR"


@contextmanager
def join_installation(config: Config, *, adopt: bool = False) -> Iterator[None]:
    """Count as one of the installation's processes for the length of a block.

    `adopt` accepts folders that lack what the database needs, unless another process is running.
    Raises PooledByTransaction, FolderNotShared, FolderIncomplete.
    """
    if config.sqlite_path is not None:  # one process, so nothing is shared
        yield
        return
    with closing(Database(config.database_url)) as database:
        check_pooling(database.engine)

        def join(session: Session) -> None:
            session.execute(text("LOCK TABLE sharedfolder IN EXCLUSIVE MODE"))
            move_keys_in(config.keys_dir)  # after `thidua move`; the lock admits one process
            for setting, folder in check_folders(session, config, adopt=adopt).items():
                session.merge(SharedFolder(setting=setting, mark=_write_mark(folder)))
            # Before the commit: whoever waits for the table must find this process running.
            ProcessLiveness(database.engine, uuid.uuid4().hex).hold_lock()

        database.do(join)
        yield


def check_folders(session: Session, config: Config, *, adopt: bool = False) -> dict[str, Path]:
    """Return the new folders that the installation may adopt; raise for unsuitable ones.

    A new folder is fine if nothing is lost by it, as with keys kept in memory after a reboot.
    """
    new = {}
    for setting, folder in {FILES: config.files_dir, KEYS: config.keys_dir}.items():
        known = session.get(SharedFolder, setting)
        if known is not None:
            if known.mark == _read_mark(folder):
                continue
            if is_any_running(session):
                raise FolderNotShared(setting, folder)
            count_missing = _count_missing_files if setting == FILES else _count_missing_keys
            if not adopt and (missing := count_missing(session, folder)):
                raise FolderIncomplete(setting, folder, missing)
        new[setting] = folder
    return new


def check_pooling(engine: Engine) -> None:
    """Refuse a pooler that swaps server connections: locks and prepared statements live in them.

    It gives itself away by serving one client from two server processes, or two from one.
    """
    with engine.connect() as first, engine.connect() as second:
        seen = set[int]()
        for _ in range(2):
            seen.add(_ask_server_process(first))
            first.rollback()
        if _ask_server_process(second) in seen or seen != {_ask_server_process(first)}:
            raise PooledByTransaction


def _ask_server_process(connection: Connection) -> int:
    return int(connection.execute(select(func.pg_backend_pid())).scalar_one())


def _read_mark(folder: Path) -> str:
    try:
        return (folder / MARK_FILE).read_text("ascii", errors="replace").strip()
    except FileNotFoundError:
        return ""


def _write_mark(folder: Path) -> str:
    mark = _read_mark(folder)[:32] or uuid.uuid4().hex
    folder.mkdir(0o700, parents=True, exist_ok=True)
    write_durably(folder / MARK_FILE, f"{mark}\n".encode())
    return mark


def _count_missing_files(session: Session, folder: Path) -> int:
    store = Store(folder)
    return sum(not store.get_path(file_hash).exists() for file_hash in list_required_files(session))


def _count_missing_keys(session: Session, folder: Path) -> int:
    return sum(not (folder / f"{seal}.key").exists() for seal in list_open_seals(session))
