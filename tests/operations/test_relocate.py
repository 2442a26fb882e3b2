"""`thidua relocate` takes an installation out of a tool's folder, and loses nothing on the way."""

import errno
import os
import shutil
import sqlite3
import sys
import tempfile
from contextlib import closing
from pathlib import Path

import pytest

from bot.commands import folder_move
from bot.commands.startup_checks import lock_sqlite_file
from bot.settings.installation_folder import (
    DATABASE,
    HOME,
    RELOCATION_JOURNAL,
    find_installation_folder,
    is_relocating,
)
from bot.system.tool_folders import locate_user_folder
from tests.bot.cli_helpers import run as run_command
from tests.operations.read_only_helpers import served
from tests.operations.tool_folders_helpers import UV, run_from, touch, user  # noqa: F401 - a fixture

KEY = f"keys/{'5' * 32}.key"
PARTS = (".env", "data", "keys", "backups")


def run(*words):
    """Run a command as a process of its own would: `--home` does not outlast it."""
    result = run_command(*words)
    os.environ.pop(HOME, None)
    return result


def read_parts(folder):
    paths = [path for part in PARTS for path in (folder / part, *(folder / part).rglob("*"))]
    return {
        str(path.relative_to(folder)): path.read_bytes()
        for path in paths
        if path.is_file() and not path.name.endswith("-served")
    }


def write(path, statement):
    with closing(sqlite3.connect(path)) as connection, connection:
        return connection.execute(statement).fetchall()


@pytest.fixture
def old(user, monkeypatch):  # noqa: F811
    """What 0.3.0 left beside the environment of `uv tool install`."""
    folder = user / "tools"
    run_from(monkeypatch, folder / "thidua-bot", folder / "thidua-bot" / UV)
    for name in (KEY, "data/files/ab/abc", "backups/nightly.tar"):
        touch(folder / name)
        (folder / name).write_text(name)
        (folder / name).chmod(0o600)
    (folder / ".env").write_text("LOG_LEVEL=ERROR\n")
    write(folder / DATABASE, "PRAGMA journal_mode = WAL")
    write(folder / DATABASE, "CREATE TABLE vote AS SELECT 'yes' AS choice")
    return folder


def test_the_warning_names_the_command_that_ends_it(old, empty_template, tmp_path):
    shutil.copy(empty_template.path, old / DATABASE)
    os.link(old / KEY, tmp_path / "where the key was")
    warned, doctor = run("status"), run("doctor")
    before, new = read_parts(old), locate_user_folder()
    assert (warned.exit_code, f'thidua --home "{old}" relocate' in warned.stderr) == (0, True)
    assert "✗ folder" in doctor.stdout

    for words in (("--home", old, "relocate"), ("--home", old, "relocate"), ("relocate",)):
        assert run(*words).stdout.endswith(f"The data is in {new}.\n")
        assert read_parts(new) == before

    assert [path.name for path in old.iterdir()] == ["thidua-bot"]
    assert sorted(path.name for path in new.iterdir()) == sorted(PARTS)
    assert [(new / name).stat().st_mode & 0o777 for name in ("", "keys", KEY)] == [0o700, 0o700, 0o600]  # fmt: skip  # noqa: E501
    assert (tmp_path / "where the key was").read_bytes() != before[KEY]
    assert (run("status").exit_code, run("status").stderr) == (0, "")


def test_it_goes_to_another_disk_and_says_how_to_find_that(old):
    memory = Path("/dev/shm")  # noqa: S108 - the other file system that most machines have
    before = read_parts(old)
    with tempfile.TemporaryDirectory(dir=memory if memory.is_dir() else None) as new:
        for _ in range(2):
            assert f'--home "{Path(new).resolve()}" run' in run("relocate", new).stdout
            assert (read_parts(Path(new)), read_parts(old)) == (before, {})


def test_commits_in_a_killed_programs_wal_are_moved_too(old, tmp_path):
    with closing(sqlite3.connect(old / DATABASE)) as connection:
        connection.executescript("INSERT INTO vote VALUES ('no')")
        shutil.copytree(old / "data", tmp_path / "killed")
    shutil.copytree(tmp_path / "killed", old / "data", dirs_exist_ok=True)
    assert (old / f"{DATABASE}-wal").stat().st_size

    assert run("relocate").exit_code == 0
    assert write(find_installation_folder() / DATABASE, "SELECT * FROM vote") == [("yes",), ("no",)]


def list_states(old, new):
    """Relocate, and return each different state that a kill between two lines would have left."""
    states = []

    def note(frame, _event, _argument):
        if frame.f_code.co_filename != folder_move.__file__:
            return None
        if frame.f_code.co_name in {"_list_files", "_is_key", "_is_same", "_plan"}:
            return None  # they only read
        paths = [path for folder in (old, new) for path in folder.rglob("*")]
        state = {path: path.read_bytes() if path.is_file() else None for path in sorted(paths)}
        if state not in states[-1:]:
            states.append(state)
        return note

    tracer = sys.gettrace()
    sys.settrace(note)
    try:
        folder_move.relocate_installation(old, new, lambda _done, _whole: None)
    finally:
        sys.settrace(tracer)
    return states


def go_back(state, *folders):
    for folder in folders:
        shutil.rmtree(folder)
        folder.mkdir()
    for path, content in state.items():
        path.mkdir() if content is None else path.write_bytes(content)


@pytest.mark.parametrize("named", [False, True], ids=["usual folder", "named folder"])
def test_killed_at_any_line_it_loses_nothing_and_is_repeated(old, tmp_path, named):
    new, before = tmp_path / "new" if named else locate_user_folder(), read_parts(old)
    states = list_states(old, new)
    assert len(states) > 20

    for state in states:
        go_back(state, old, new)
        # A start in between finds all of the data, or refuses.
        if not named and not is_relocating(find_installation_folder()):
            assert before.items() <= read_parts(find_installation_folder()).items()

        assert run("relocate", *[new] * named).exit_code == 0
        assert (read_parts(new), read_parts(old), is_relocating(new)) == (before, {}, False)
        assert list(new.rglob("*.key")) == [new / KEY]


def test_an_interrupted_move_blocks_the_target_and_spares_a_source_used_since(old):
    new = locate_user_folder()
    state = next(state for state in list_states(old, new) if new / RELOCATION_JOURNAL in state)
    go_back(state, old, new)
    for command, code in (("run", 2), ("backup", 2), ("doctor", 1)):
        result = run(command)
        assert (result.exit_code, "interrupted" in result.output) == (code, True)
    write(old / DATABASE, "INSERT INTO vote VALUES ('no')")  # by the version that knows no journal
    since = read_parts(old)

    assert "has been used since" in run("relocate").stderr
    assert read_parts(old) == since
    new.rename(new.with_name("aside"))
    assert run("relocate").exit_code == 0
    assert read_parts(new) == since


def test_relocating_is_refused_while_the_database_is_in_use(old):
    before = read_parts(old)
    with lock_sqlite_file(old / DATABASE):
        assert "Stop it" in run("relocate").stderr
    with closing(sqlite3.connect(old / DATABASE)) as idle:
        idle.execute("SELECT * FROM vote").fetchall()
        assert "Stop it" in run("relocate").stderr

    assert (find_installation_folder(), read_parts(old)) == (old, before)


def test_relocating_is_refused_while_a_program_serves_postgresql(
    old, postgresql_template, tmp_path
):
    url = postgresql_template.copy(tmp_path)
    (old / ".env").write_text(f"DATABASE_URL={url}\n")
    before = read_parts(old)
    with served(url):
        assert "Stop it" in run("relocate").stderr
    postgresql_template.drop(url)

    assert run("relocate").exit_code == 0
    assert read_parts(locate_user_folder()) == before


@pytest.mark.parametrize("there", [DATABASE, ".env", "keys/other"])
def test_an_occupied_target_is_left_alone(old, tmp_path, there):
    before = read_parts(old)
    touch(tmp_path / "new" / there)

    result = run("relocate", tmp_path / "new")

    assert (result.exit_code, "holds other data" in result.stderr) == (1, True)
    assert (read_parts(old), read_parts(tmp_path / "new")) == (before, {there: b""})


def test_a_leftover_lock_file_does_not_block_the_target(old):
    (old / ".env").rename(kept := Path("kept"))
    touch(locate_user_folder() / f"{DATABASE}-served")
    kept.rename(locate_user_folder() / ".env")
    assert "There is a database at" in run("migrate").stderr

    assert run("--home", old, "relocate").exit_code == 0
    assert write(find_installation_folder() / DATABASE, "SELECT * FROM vote") == [("yes",)]


def test_no_target_is_taken_that_would_be_deleted(old, tmp_path):
    for target in (old / "new", old.parent / ".cache/new"):
        assert "lies in a cache" in run("relocate", target).stderr
    assert run("relocate", tmp_path / "plain").exit_code == 0

    inside = run("--home", tmp_path / "plain", "relocate", tmp_path / "plain/data/new")
    assert "what is to be moved" in inside.stderr


@pytest.mark.parametrize("value", ["../elsewhere", "{old}/backups", "link", "."])
def test_no_setting_leads_elsewhere_afterwards(old, tmp_path, value):
    (old / "link").symlink_to(tmp_path)
    (old / ".env").write_text(f"BACKUP_DIR={value.format(old=old)}\n")
    assert "BACKUP_DIR would no longer lead to" in run("relocate").stderr

    (old / ".env").write_text(f"BACKUP_DIR={tmp_path}/disk\nLOG_LEVEL=loud\n")
    assert run("relocate").exit_code == 0


def test_a_full_disk_leaves_the_source_in_use_and_no_copy(old, monkeypatch):
    def fill(*_):
        raise OSError(errno.ENOSPC, "No space left on device")

    before = read_parts(old)
    monkeypatch.setattr("shutil.copyfileobj", fill)

    assert "No space left" in run("relocate").stderr
    assert (find_installation_folder(), read_parts(old)) == (old, before)
    assert not (locate_user_folder() / ".thidua-relocating").exists()


def test_without_data_there_is_nothing_to_move(old):
    shutil.rmtree(old / "data")
    (old / ".env").unlink()
    result = run("relocate")

    assert (result.exit_code, "holds no .env and no database" in result.stderr) == (1, True)
