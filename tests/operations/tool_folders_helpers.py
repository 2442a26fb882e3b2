"""Helpers and values that `test_tool_folders.py` shares with other tests."""

import sys

import pytest

from bot.settings.installation_folder import (
    HOME,
)

UV, PIPX, TAG = "uv-receipt.toml", "pipx_metadata.json", "CACHEDIR.TAG"


def touch(path):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.touch()


@pytest.fixture
def user(tmp_path, monkeypatch):
    """The folder of a user who has installed a wheel, and who has named no other folder."""
    folder = tmp_path / "user"
    (folder / "work").mkdir(parents=True)
    monkeypatch.chdir(folder / "work")
    unset = "DATABASE_URL FILES_DIR KEYS_DIR BACKUP_DIR LANGUAGE TELEGRAM_TOKEN XDG_DATA_HOME"
    for name in (
        HOME,
        "XDG_CACHE_HOME",
        "UV_CACHE_DIR",
        "UV_TOOL_DIR",
        "PIPX_HOME",
        *unset.split(),
    ):
        monkeypatch.setenv(name, "")  # so that it is gone afterwards, too, whatever a command sets
        monkeypatch.delenv(name)
    monkeypatch.setenv("HOME", str(folder))
    monkeypatch.setenv("APPDATA", str(folder / "AppData/Roaming"))
    monkeypatch.setenv("LOCALAPPDATA", str(folder / "AppData/Local"))
    monkeypatch.setattr(
        "bot.settings.installation_folder.__file__",
        str(tmp_path / "thidua_bot/bot/settings/installation_folder.py"),
    )
    return folder


def run_from(monkeypatch, environment, mark):
    environment.mkdir(parents=True, exist_ok=True)
    touch(mark)
    monkeypatch.setattr(sys, "prefix", str(environment))
