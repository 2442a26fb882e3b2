"""Installations that share BACKUP_DIR count, verify and delete only their own backups."""

import os
import shutil
from contextlib import closing
from datetime import timedelta

import pytest

from bot.backups.nightly import list_backups
from bot.backups.schedule import back_up_if_due
from bot.config import load_config
from bot.database import Database
from bot.settings.installation_folder import HOME
from bot.timing.clock import read_system_clock
from models.shared.dates import convert_to_local
from tests.bot.backups.backup_helpers import unheard
from tests.bot.backups.test_backup import empty_postgresql  # noqa: F401 - a fixture
from tests.bot.cli_helpers import ROSTER, run

NOW = read_system_clock().replace(microsecond=0)


def days_ago(days):
    return NOW - timedelta(days=days)


@pytest.fixture
def install(empty_template, tmp_path, monkeypatch):
    """Make an installation that keeps two backups. The clusters of all have the same code."""
    monkeypatch.delenv("DATABASE_URL", raising=False)
    settings = {HOME: "", "BACKUP_DIR": tmp_path / "shared", "BACKUP_KEEP": 2, "LANGUAGE": "en"}
    for name, value in settings.items():
        monkeypatch.setenv(name, str(value))

    def make(name):
        (tmp_path / name / "data").mkdir(parents=True)
        shutil.copy(empty_template.path, tmp_path / name / "data/thidua.db")
        assert run("--home", tmp_path / name, "cluster", "import", ROSTER).exit_code == 0
        return tmp_path / name

    return make


def pass_nights(folder, *ages):
    """Make the backups of these days; return the paths of those that the installation counts."""
    os.environ[HOME] = str(folder)
    config = load_config()
    with closing(Database(config.database_url)) as database:
        for days in ages:
            back_up_if_due(config, database, days_ago(days), unheard)
        return [backup.path for backup in list_backups(config, database, NOW)]


def back_up_without_mark(folder, days):
    made_at = convert_to_local(days_ago(days))
    path = folder.with_name("shared") / f"nightly-{made_at:%Y-%m-%d-%H%M%S}.tar"
    assert run("--home", folder, "backup", path).exit_code == 0
    return path


def test_each_makes_verifies_and_deletes_its_own(install):
    first, second = install("first"), install("second")
    of_first = pass_nights(first, 1, 0)

    assert pass_nights(second) == []
    assert "! backup: none yet" in run("doctor").stdout
    assert "Nightly backup: none yet" in run("status").stdout
    assert "no nightly backup" in run("backup", "--verify").stderr
    assert run("backup", of_first[0], "--verify").exit_code == 0

    of_second = pass_nights(second, 2, 1, 0)
    assert f"{of_second[0]} is sound" in run("backup", "--verify").stdout
    assert pass_nights(first) == of_first
    assert len({*of_first, *of_second}) == len(list(of_first[0].parent.glob("*.tar"))) == 4


def test_a_backup_without_a_mark_is_ours_only_if_its_clusters_are(install):
    first, second = install("first"), install("second")
    ours, theirs = back_up_without_mark(first, 5), back_up_without_mark(second, 4)
    damaged = back_up_without_mark(first, 3)
    damaged.write_bytes(damaged.read_bytes()[:100_000])

    assert (pass_nights(first), pass_nights(second)) == ([ours], [theirs])
    pass_nights(first, 1, 0)
    assert [path.exists() for path in (ours, theirs, damaged)] == [False, True, True]


@pytest.mark.parametrize("way", ["copy", "trial restore"])
def test_a_copy_is_another_installation(install, tmp_path, way):
    first, other = install("first"), tmp_path / "other"
    of_first = pass_nights(first, 4, 3)
    if way == "copy":
        shutil.copytree(first, other)
    else:
        assert run("--home", other, "restore", of_first[0]).exit_code == 0

    assert len(pass_nights(other, 2, 1, 0)) == 2
    assert pass_nights(first) == of_first


def test_its_backups_stay_its_own_after_a_rename_and_a_restore(install, tmp_path):
    first = install("first")
    before = pass_nights(first, 3, 2)
    renamed = first.rename(tmp_path / "renamed")
    assert pass_nights(renamed) == before

    newest, older = pass_nights(renamed, 1)
    (renamed / "data").rename(renamed / "data-old")
    assert run("restore", older).exit_code == 0
    assert pass_nights(renamed) == [newest, older]


def test_its_backups_stay_its_own_on_postgresql(install, monkeypatch, empty_postgresql):  # noqa: F811
    first = install("first")
    back_up_without_mark(first, 3)
    before = pass_nights(first, 2)
    assert run("move", empty_postgresql).exit_code == 0
    monkeypatch.setenv("DATABASE_URL", empty_postgresql)

    assert (pass_nights(first), len(before)) == (before, 2)


def test_without_a_database_only_a_folder_of_its_own_is_trusted(install, monkeypatch):
    first = install("first")
    pass_nights(first, 1)
    with monkeypatch.context() as patch:
        patch.delenv("BACKUP_DIR")
        (own,) = pass_nights(first, 0)
        shutil.rmtree(first / "data")
        assert f"{own} is sound" in run("backup", "--verify").stdout

    assert "Name a file" in run("backup", "--verify").stderr
