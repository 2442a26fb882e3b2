"""A copy of the installation's folder opens no ballot, and an open vote outlives every move."""

# ruff: noqa: F811 - tests name the imported fixtures as parameters

import asyncio
import errno
import os
import shutil
import sys
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest

from bot.commands.key_checks import prepare_keys
from bot.commands.multi_process_checks import join_installation
from bot.config import load_config
from bot.database import Database
from bot.files import store
from bot.key_places import key_files, moving
from bot.key_places.ballot_key_store import KeyStore
from bot.key_places.choice import find_chosen_state_folder
from bot.settings.installation_folder import HOME
from bot.system import state_folder
from bot.system.refusals import KeyOfOtherUser
from models.voting.actions.open_votes import declare_void
from models.voting.refusals import KeysUnavailable
from models.voting.tables import Motion
from tests.bot.backups.test_backup import empty_postgresql  # noqa: F401 - a fixture
from tests.bot.cli_helpers import run
from tests.bot.key_places_helpers import COUNT, home, open_vote, read_keys, visit  # noqa: F401 - a fixture
from tests.operations.test_relocate import go_back


def start(folder, *, adopt=False):
    """Do what `thidua run` does about keys; return its key store."""
    os.environ[HOME] = str(folder)
    config = load_config()
    with closing(Database(config.database_url)) as database:
        prepare_keys(config, database, adopt=adopt)
    return KeyStore(config.keys_dir, find_chosen_state_folder(config))


def count_votes(folder, keys, motion_id=1):
    with visit(folder, keys) as town:
        town.close_early(motion_id)
        asyncio.run(town.tick())
        return town.motion(motion_id).result["votes"]


def cancel_vote(folder, keys):
    with visit(folder, keys) as town:
        town.do(lambda s: declare_void(s, s.get(Motion, 1), "key_lost", town.now, None))
        asyncio.run(town.tick())


def ask_doctor():
    said = " ".join(run("doctor").stdout.split())
    assert " keys: " in said
    return said


def test_old_and_new_keys_lie_outside_until_their_count(home, tmp_path):
    before = read_keys(home)
    keys = start(home)
    assert (read_keys(home), read_keys(tmp_path / "state")) == ({}, before)

    second = open_vote(home, keys)
    assert (read_keys(home), len(read_keys(tmp_path / "state"))) == ({}, 4)
    assert {path.stat().st_mode & 0o077 for path in tmp_path.glob("state/thidua/**/*")} == {0}
    place = ask_doctor().partition("outside the installation, in ")[2]
    assert place.replace(" ", "").startswith(f"{tmp_path}/state/thidua")  # a long path is wrapped

    assert [count_votes(home, start(home), number) for number in (1, second)] == [COUNT] * 2
    assert (read_keys(tmp_path), list(home.rglob("*.place"))) == ({}, [])


@pytest.mark.parametrize("copy_file", [shutil.copy2, os.link], ids=["copied", "hard links"])
def test_a_copy_opens_nothing_and_shreds_nothing(home, tmp_path, copy_file, capsys):
    start(home)
    copy = tmp_path / "copy"
    shutil.copytree(home / "data", copy / "data")
    shutil.copytree(home / "keys", copy / "keys", copy_function=copy_file)
    keys = start(copy)

    assert f"stays with the original, {home}," in capsys.readouterr().err
    assert "✗ keys: This folder is a copy" in ask_doctor()
    with pytest.raises(KeysUnavailable):
        count_votes(copy, keys)
    cancel_vote(copy, keys)
    assert count_votes(home, start(home)) == COUNT


def test_a_trial_restore_shreds_nothing(home, tmp_path):
    start(home)
    assert run("backup", tmp_path / "a.tar").exit_code == 0
    assert run("--home", tmp_path / "trial", "restore", tmp_path / "a.tar").exit_code == 0

    cancel_vote(tmp_path / "trial", start(tmp_path / "trial"))

    assert count_votes(home, start(home)) == COUNT


@pytest.mark.parametrize("way", ["renamed", "relocated", "copied and deleted", "begun anew"])
def test_the_keys_follow_a_folder_that_has_moved(home, tmp_path, way):
    start(home)
    new = tmp_path / "new"
    if way == "relocated":
        assert run("relocate", new).exit_code == 0
    elif way == "copied and deleted":
        start(shutil.copytree(home, new))
        shutil.rmtree(home)
    else:
        home.rename(new)
    if way == "begun anew":  # as by a task that starts the bot every five minutes
        assert run("migrate").exit_code == 0
        start(home)
    os.environ[HOME] = str(new)

    assert "✗ keys" not in ask_doctor()
    assert count_votes(new, start(new)) == COUNT
    assert read_keys(tmp_path) == {}


def test_a_copy_at_the_former_path_takes_nothing(home, tmp_path):
    start(home)
    new = home.rename(tmp_path / "new")
    start(new)
    shutil.copytree(new, home)

    cancel_vote(home, start(home))

    assert count_votes(new, start(new)) == COUNT


@pytest.mark.parametrize("other", ["other state", "thi đua/inside"])
def test_the_keys_are_found_under_another_home(home, tmp_path, monkeypatch, other):
    start(home)
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / other))

    assert count_votes(home, start(home)) == COUNT
    assert read_keys(tmp_path) == {}


def test_a_user_who_cannot_read_a_key_does_not_let_its_vote_run_out(home, tmp_path):
    start(home)
    open_file = Path.open

    def deny(path, *args, **options):
        if path.is_relative_to(tmp_path / "state"):
            raise PermissionError(errno.EACCES, "denied")
        return open_file(path, *args, **options)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Path, "open", deny)  # root may read anything, so no file mode would do
        patch.setenv("XDG_STATE_HOME", str(tmp_path / "other state"))
        with pytest.raises(KeyOfOtherUser):
            start(home)
        assert "which this user cannot read" in ask_doctor()
        with pytest.raises(KeysUnavailable):
            count_votes(home, start(home, adopt=True))

    assert count_votes(home, start(home)) == COUNT


def test_a_vote_waits_for_a_state_folder_that_is_away(home, tmp_path):
    start(home)
    away = (tmp_path / "state").rename(tmp_path / "away")
    keys = start(home)

    assert "✗ keys: The key of an open secret vote is missing" in ask_doctor()
    with pytest.raises(KeysUnavailable):
        count_votes(home, keys)
    shutil.rmtree(tmp_path / "state")
    away.rename(tmp_path / "state")
    assert count_votes(home, keys) == COUNT


@pytest.mark.parametrize("lack", ["no home", "read-only", "inside", "container"])
def test_without_a_lasting_place_the_keys_stay(home, tmp_path, monkeypatch, lack):
    before = read_keys(home)
    with pytest.MonkeyPatch.context() as patch:
        if lack == "no home":
            patch.delenv("XDG_STATE_HOME")
            patch.setenv("HOME", str(tmp_path / "nonexistent"))
        elif lack == "read-only":
            (tmp_path / "state").touch()
        elif lack == "inside":
            patch.setenv("XDG_STATE_HOME", str(home / ".local/state"))
        else:
            mount(patch, tmp_path, {"/": "overlay", home: "ext4"})
        keys = start(home)
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "of the doctor's caller"))

    assert read_keys(home / "keys") == before
    assert "! keys: the bot has found no lasting place" in ask_doctor()
    assert count_votes(home, keys, open_vote(home, keys)) == COUNT


def mount(patch, folder, systems, *, in_container=False):
    lines = [
        f"1 1 8:1 / {str(root).replace(' ', chr(92) + '040')} rw - {system} source rw"
        for root, system in systems.items()
    ]
    (folder / "mountinfo").write_text("\n".join(lines), "utf-8")
    patch.setattr(state_folder, "_MOUNTS", folder / "mountinfo")
    patch.setattr(state_folder, "_CONTAINER_SIGNS", [folder] * in_container)


@pytest.mark.parametrize(
    ("systems", "in_container", "lasts"),
    [
        ({"/": "ext4", "/srv": "xfs"}, False, True),
        ({"/": "ext4", "/var/state": "tmpfs"}, False, False),
        ({"/": "btrfs", "/srv": "btrfs"}, True, False),
        ({"/": "overlay", "/srv": "ext4", "/var/state": "ext4"}, True, True),
        ({"/": "overlay"}, True, True),
    ],
)
def test_a_state_folder_must_last_as_long_as_the_data(
    tmp_path, monkeypatch, systems, in_container, lasts
):
    mount(monkeypatch, tmp_path, systems, in_container=in_container)

    assert state_folder.lasts_as_long(Path("/var/state"), Path("/srv/thidua")) is lasts
    assert not state_folder.lasts_as_long(tmp_path, Path("/srv/thidua"))


def test_windows_has_its_state_in_the_folder_that_does_not_roam(tmp_path, monkeypatch):
    monkeypatch.delenv("XDG_STATE_HOME")
    monkeypatch.setenv("LOCALAPPDATA", str(tmp_path))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sys, "platform", "win32")
        folder = state_folder.locate_state_folder()

    assert folder == tmp_path / "thidua"


def test_a_state_folder_that_is_reset_at_every_boot_is_given_up(home, tmp_path):
    count_votes(home, start(home))
    chosen = []
    for _ in range(3):
        shutil.rmtree(tmp_path / "state", ignore_errors=True)
        start(home)
        chosen.append(find_chosen_state_folder(load_config()))

    assert chosen == [tmp_path / "state/thidua", None, None]
    assert "keeps vanishing" in ask_doctor()
    (tmp_path / "state/thidua").mkdir(parents=True)
    start(home)
    assert "✓ keys" in ask_doctor()


def test_a_keys_dir_outside_the_installation_keeps_its_keys(home, tmp_path, monkeypatch):
    before = read_keys(home)
    monkeypatch.setenv("KEYS_DIR", str((home / "keys").rename(tmp_path / "volume")))

    open_vote(home, start(home))

    assert before.items() < read_keys(tmp_path / "volume").items()
    assert not (tmp_path / "state").exists()


def test_the_keys_return_to_the_folder_that_postgresqls_machines_share(
    home, tmp_path, monkeypatch, empty_postgresql
):
    before = read_keys(home)
    start(home)
    assert run("move", empty_postgresql).exit_code == 0
    monkeypatch.setenv("DATABASE_URL", empty_postgresql)

    for _ in range(2):
        keys = start(home)
        with join_installation(load_config()):
            assert (read_keys(home / "keys"), read_keys(tmp_path / "state")) == (before, {})
    keys.create("a" * 32)
    assert len(read_keys(home / "keys")) == 4


def list_states(folder, step):
    """Run a step, and return each different state that a kill between two lines would have left."""
    states = []

    def note(frame, _event, _argument):
        if frame.f_code.co_filename not in (moving.__file__, key_files.__file__, store.__file__):
            return None
        paths = sorted(folder.rglob("*"))
        state = {path: path.read_bytes() if path.is_file() else None for path in paths}
        if state not in states[-1:]:
            states.append(state)
        return note

    tracer = sys.gettrace()
    sys.settrace(note)
    try:
        step()
    finally:
        sys.settrace(tracer)
    return states


@pytest.mark.parametrize("move", ["out", "after a rename", "in"])
def test_killed_at_any_line_a_move_loses_no_key_and_leaves_no_second(tmp_path, move):
    seal, keys_dir, state = "a" * 32, tmp_path / "keys", tmp_path / "state"
    KeyStore(keys_dir, None if move == "out" else state).create(seal)
    before = read_keys(tmp_path)
    if move == "after a rename":
        keys_dir = keys_dir.rename(tmp_path / "renamed")
    holder = keys_dir if move == "in" else key_files.locate_place(state, keys_dir)

    def step():
        moving.follow_renamed_folder(keys_dir)
        if move == "in":
            moving.move_keys_in(keys_dir)
        else:
            key_files.make_place(state, keys_dir)
            moving.move_keys_out(keys_dir, state)

    states = list_states(tmp_path, step)
    assert len(states) > 8
    for left in states:
        go_back(left, tmp_path)
        step()
        KeyStore(keys_dir, state).sweep(timedelta())

        contents = [path.read_bytes() for path in tmp_path.rglob("*") if path.is_file()]
        assert read_keys(holder) == before
        assert [contents.count(key) for key in before.values()] == [1, 1]
        assert KeyStore(keys_dir).make_tokens(seal, "", ["yes"]).keys() == {"yes"}
