"""Helpers and values that `test_cli.py` shares with other tests."""

import shutil

import pytest
from typer.testing import CliRunner

from bot.commands.cli import app
from bot.files.import_export import SAMPLES
from tests.databases import CLUSTER

ROSTER = SAMPLES / "clusters" / f"{CLUSTER}.yaml"
TABLE = SAMPLES / "criteria" / "co-quan-trung-uong.yaml"


@pytest.fixture(autouse=True)
def place(tmp_path, monkeypatch):
    """An installation of its own: a folder, a database in it, no token."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("DATABASE_URL", f"sqlite:///{tmp_path / 'data' / 'thidua.db'}")
    for name in (
        "TELEGRAM_TOKEN",
        "TELEGRAM_API_URL",
        "FILES_DIR",
        "KEYS_DIR",
        "LANGUAGE",
        "LOG_LEVEL",
        "WEBHOOK_LISTEN",
        "WEB_LISTEN",
        "PUBLIC_URL",
    ):
        monkeypatch.delenv(name, raising=False)
    return tmp_path


def run(*words):
    return CliRunner().invoke(app, [str(word) for word in words], env={"COLUMNS": "200"})


@pytest.fixture
def filled(place, tmp_path_factory):
    """A cluster with its adopted table: imported for the first test, copied for the others."""
    kept = tmp_path_factory.getbasetemp() / "imported"
    if kept.exists():
        shutil.copytree(kept, place, dirs_exist_ok=True)
    else:
        assert run("cluster", "import", ROSTER).exit_code == 0
        assert run("criteria", "import", TABLE, "--cluster", CLUSTER, "--adopt").exit_code == 0
        shutil.copytree(place, kept)
    return place


def called_from(place, monkeypatch, *settings):
    """Another folder than the installation's, without anything that names one."""
    for name in ("DATABASE_URL", "THIDUA_HOME"):
        monkeypatch.setenv(name, "")  # so that it is gone afterwards, too, whatever a command sets
        monkeypatch.delenv(name)
    elsewhere = place / "elsewhere"
    elsewhere.mkdir()
    monkeypatch.chdir(elsewhere)
    monkeypatch.setattr(
        "bot.settings.installation_folder._list_default_folders", lambda: list(settings)
    )
    return elsewhere
