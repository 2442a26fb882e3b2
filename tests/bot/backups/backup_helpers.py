"""Helpers and values that `test_backup.py` shares with other tests."""

from contextlib import closing

import pytest
from sqlalchemy import JSON, Text, cast, select

from bot.backups.database_copy import TABLES
from bot.backups.nightly import name_backup
from bot.backups.ownership import find_mark
from bot.config import Config
from bot.database import Database
from models.shared.audit import write_audit_entry
from models.voting.rules.motion import VotingForm
from models.voting.tables import Motion
from tests.stage import Stage
from tests.voting.sessions import SessionDriver


def unheard(_done, _whole):
    """Nobody watches the bar."""


@pytest.fixture
def flat(either_url):
    stage = Stage(either_url)
    yield stage
    stage.database.close()


def config_of(stage, folder="", **others):
    """An installation: the stage's own, or a new one in a folder."""
    if folder:
        places = {"database_url": f"sqlite:///{folder}/data/thidua.db", "keys_dir": folder / "keys"}
        return Config(
            _env_file=None, **{**places, "files_dir": folder / "data" / "files", **others}
        )
    return Config(
        _env_file=None, database_url=stage.url, files_dir=stage.store.root, keys_dir=stage.keys.root
    )


def touch_nightly_backup(config, made_at, *, complete=True):
    """Put an empty file into BACKUP_DIR, named like a nightly backup of this installation."""
    with closing(Database(config.database_url)) as database:
        mark = database.do(lambda session: find_mark(session, config))
    config.backup_dir.mkdir(exist_ok=True)
    (config.backup_dir / name_backup(mark, made_at, complete=complete)).touch()


ANNOUNCING = ("letter", "lease", "restore")
"""The tables in which every restore leaves its news and its time."""


def rows_of(url, *but):
    """Every row of every table, documents as the text that they are."""
    database = Database(url)
    try:
        with database.engine.connect() as connection:
            return {
                table.name: sorted(
                    map(
                        repr,
                        connection.execute(
                            select(
                                *(cast(c, Text) if isinstance(c.type, JSON) else c for c in table.c)
                            )
                        ),
                    )
                )
                for table in TABLES
                if table.name not in but
            }
    finally:
        database.close()


def vote_on(stage):
    """A secret ballot and an open vote, both under way; a document that a row knows."""
    sitting = SessionDriver(stage)
    secret, named = sitting.add(), sitting.add(form=VotingForm.OPEN)
    paper = stage.store.put(b"what is voted on")
    stage.do(lambda session: setattr(session.get(Motion, named), "sha256", paper))
    sitting.open()
    sitting.cast_all(secret, *["yes"] * 8)
    stage.do(
        lambda session: write_audit_entry(
            session, stage.clock(), "x", "y:1", old={"a": "ả"}, new=None
        )
    )
    return sitting, secret, named, paper
