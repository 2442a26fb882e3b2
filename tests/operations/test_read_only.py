"""Commands that only read leave an older database as it is, and need no unrelated setting."""

import os
import tarfile
from contextlib import closing

import pytest
from alembic import command
from sqlalchemy import text

from bot.backups.archive import DATABASE, open_sqlite
from bot.config import load_config
from bot.database import NEWEST, Database, make_alembic_config
from tests.bot.backups.backup_helpers import flat, rows_of, vote_on  # noqa: F401 - a fixture
from tests.bot.cli_helpers import ROSTER, place, run  # noqa: F401 - a fixture for every test
from tests.databases import CLUSTER
from tests.operations.read_only_helpers import served

SCHEMA_OF_0_3 = "0051"
READING = (
    ("status",),
    ("person", "Sơn"),
    ("consent",),
    ("files", "report"),
    ("cluster", "export", CLUSTER, "--year", 2026),
    ("criteria", "export", "--cluster", CLUSTER, "--year", 2026),
    ("record", "export", CLUSTER, 2026),
)


@pytest.fixture
def older(flat, monkeypatch):  # noqa: F811
    """An installation with votes and a file, whose schema is that of the previous release."""
    vote_on(flat)
    command.downgrade(make_alembic_config(flat.url), SCHEMA_OF_0_3)
    monkeypatch.setenv("DATABASE_URL", flat.url)
    monkeypatch.setenv("FILES_DIR", str(flat.store.root))
    with closing(Database(flat.url)) as database:
        yield database


def test_an_older_database_is_backed_up_and_read_while_its_version_runs(older, tmp_path):
    with served(older.url):
        assert "the database and 1 files" in run("backup", "old.tar").stdout
        for words in (("status",), ("cluster", "import", ROSTER, "--check")):
            assert CLUSTER in run(*words).stdout, words
        for words in (("migrate",), ("invite", CLUSTER)):
            result = run(*words)
            assert (result.exit_code, "Stop that one first" in result.stderr) == (1, True), words
    assert older.read_revision() == SCHEMA_OF_0_3
    assert not list(tmp_path.glob(".thidua-*"))

    with tarfile.open("old.tar") as archive:
        (tmp_path / "held.db").write_bytes(archive.extractfile(DATABASE).read())
    with open_sqlite(tmp_path / "held.db") as held:
        assert held.read_revision() == SCHEMA_OF_0_3, "or the older version could not restore it"
        held.upgrade()
    assert run("migrate").exit_code == 0
    assert older.read_revision() == NEWEST
    assert rows_of(held.url) == rows_of(older.url) | {"envelope": []}


@pytest.mark.parametrize("either_url", ["sqlite"], indirect=True)
def test_no_reading_command_migrates_or_minds_other_settings(older, monkeypatch):
    monkeypatch.setenv("WEB_LISTEN", "8080")

    for words in (*READING, ("move", "sqlite:///moved.db")):
        result = run(*words)
        assert (result.exit_code, older.read_revision()) == (0, SCHEMA_OF_0_3), (
            words,
            result.output,
        )


@pytest.mark.parametrize(
    "faulty",
    [
        b"PUBLIC_URL=thidua.example\nLOG_LEVEL=loud\nDAYS_OFF=soon\nBACKUP_KEEP=-1",
        b"SMTP_HOST=mail.example\nZALO_OA_APP_ID=1",
        "SMTP_SENDER=Cụm thi đua <a@thidua.example>".encode("cp1258", "replace"),
    ],
)
def test_no_unrelated_setting_stops_a_backup_or_a_restore(tmp_path, monkeypatch, faulty):
    run("migrate")
    (tmp_path / ".env").write_bytes(faulty + b"\nFILES_DIR=kept\n")
    assert run("migrate").exit_code == 2

    made = run("backup", "a.tar")
    monkeypatch.setenv("DATABASE_URL", "sqlite:///restored.db")

    assert (made.exit_code, "thidua run would not start" in made.stderr) == (0, True)
    assert run("restore", "a.tar").exit_code == 0
    assert load_config(["files_dir"]).files_dir == tmp_path / "kept"


@pytest.mark.parametrize("faulty", [b"DATABASE_URL=mysql://x", "FILES_DIR=đã".encode()[:-1]])
def test_a_backup_does_not_guess_where_the_data_is(tmp_path, monkeypatch, faulty):
    run("migrate")
    monkeypatch.delenv("DATABASE_URL")
    (tmp_path / ".env").write_bytes(faulty)

    assert run("backup", "a.tar").exit_code == 2
    assert not (tmp_path / "a.tar").exists()


@pytest.mark.parametrize(
    ("change", "said"),
    [
        ("UPDATE alembic_version SET version_num = '9999'", "A newer version"),
        ("DELETE FROM alembic_version", "There is no database"),
    ],
)
def test_no_backup_is_made_of_an_unknown_schema(sqlite_url, monkeypatch, tmp_path, change, said):
    monkeypatch.setenv("DATABASE_URL", sqlite_url)
    with closing(Database(sqlite_url)) as database, database.engine.begin() as connection:
        connection.execute(text(change))

    result = run("backup", "a.tar")

    assert (result.exit_code, said in result.stderr) == (1, True)
    assert not (tmp_path / "a.tar").exists()


def test_a_backup_from_a_folder_that_cannot_be_written_goes_into_backup_dir(tmp_path, monkeypatch):
    run("migrate")
    run("backup")
    assert len(list(tmp_path.glob("thidua-*.tar"))) == 1
    access = os.access  # root may write anywhere, so no file mode would do
    monkeypatch.setattr("os.access", lambda path, mode: path != "." and access(path, mode))

    assert run("backup").exit_code == 0
    assert len(list(tmp_path.glob("backups/thidua-*.tar"))) == 1
