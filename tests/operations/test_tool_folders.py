"""Where the data goes when uv or pipx runs the program. `make test-install` uses the real tools."""

# ruff: noqa: F811 - tests name the imported fixtures as parameters

import sys
from pathlib import Path

import pytest

from bot.settings.installation_folder import (
    DATABASE,
    HOME,
    choose_safe_home,
    find_installation_folder,
    find_overlooked_database,
    is_chosen,
    list_endangered_folders,
)
from tests.operations.tool_folders_helpers import (
    PIPX,
    TAG,
    UV,
    run_from,
    touch,
    user,  # noqa: F401 - fixtures
)

USER_FOLDER = {
    "linux": ".local/share/thidua",
    "darwin": "Library/Application Support/thidua",
    "win32": "thidua-data",
}
LAYOUTS = [  # system, environment, and the file by which its tool shows, in the user's folder
    ("linux", ".cache/uv/archive-v0/a", f".cache/uv/{TAG}"),
    ("linux", ".cache/uv/environments-v2/a/b", f".cache/uv/{TAG}"),
    ("linux", ".local/share/uv/tools/t", f".local/share/uv/tools/t/{UV}"),
    ("linux", ".local/share/pipx/venvs/t", f".local/share/pipx/venvs/t/{PIPX}"),
    ("linux", ".local/pipx/venvs/t", f".local/pipx/venvs/t/{PIPX}"),
    ("linux", ".cache/pipx/a", f".cache/pipx/{TAG}"),
    ("darwin", "Library/Caches/uv/archive-v0/a", f"Library/Caches/uv/{TAG}"),
    ("darwin", "Library/Caches/pipx/a", f"Library/Caches/pipx/{TAG}"),
    ("darwin", "Library/Application Support/pipx/venvs/t", f"Library/Application Support/pipx/venvs/t/{PIPX}"),  # noqa: E501
    ("win32", "AppData/Local/uv/cache/archive-v0/a", f"AppData/Local/uv/cache/{TAG}"),
    ("win32", "AppData/Roaming/uv/tools/t", f"AppData/Roaming/uv/tools/t/{UV}"),
    ("win32", "AppData/Local/pipx/pipx/Cache/a", f"AppData/Local/pipx/pipx/Cache/{TAG}"),
    ("win32", "pipx/venvs/t", f"pipx/venvs/t/{PIPX}"),
]  # fmt: skip


@pytest.mark.parametrize(("system", "environment", "mark"), LAYOUTS)
def test_new_data_avoids_a_tools_folder_and_old_data_is_found_there(
    user, monkeypatch, system, environment, mark
):
    monkeypatch.setattr(sys, "platform", system)
    run_from(monkeypatch, user / environment, user / mark)
    safe, old = user / USER_FOLDER[system], (user / environment).parent
    assert (find_installation_folder(), is_chosen(), list_endangered_folders()) == (safe, True, [])

    touch(old / DATABASE)
    assert (find_installation_folder(), list_endangered_folders(), choose_safe_home()) == (
        old,
        [old],
        safe,
    )

    run_from(monkeypatch, user / "tools/t", user / "tools/t" / UV)  # now installed in another way
    assert (find_installation_folder(), list_endangered_folders()) == (old, [old])


def test_a_cache_anywhere_is_searched_from_its_other_entries(user, monkeypatch):
    touch(user / "uv/archive-v0" / DATABASE)
    run_from(monkeypatch, user / "uv/archive-v1/new", user / "uv" / TAG)

    assert find_installation_folder() == user / "uv/archive-v0"


def test_data_left_with_a_tool_is_never_passed_over_in_silence(user, monkeypatch):
    old, safe = user / "tools", user / USER_FOLDER["linux"]
    monkeypatch.setattr(sys, "platform", "linux")
    run_from(monkeypatch, old / "t", old / "t" / UV)
    touch(old / DATABASE)
    touch(safe / ".env")

    assert (find_installation_folder(), find_overlooked_database()) == (safe, old / DATABASE)
    assert list_endangered_folders() == [old]


def test_the_working_folder_and_a_named_one_come_first(user, monkeypatch):
    run_from(monkeypatch, user / "tools/t", user / "tools/t" / UV)
    touch(user / "tools" / DATABASE)
    touch(Path(".env"))
    assert find_installation_folder() == user / "work"

    monkeypatch.setenv(HOME, str(user / "named"))
    assert find_installation_folder() == user / "named"


@pytest.mark.parametrize("mark", ["pyvenv.cfg", TAG], ids=["venv", "uv venv"])
def test_a_plain_environment_keeps_its_data_beside_it(user, monkeypatch, mark):
    run_from(monkeypatch, user / "thidua/.venv", user / "thidua/.venv" / mark)
    touch(user / ".local/share/uv/tools" / DATABASE)
    touch(user / USER_FOLDER["linux"] / DATABASE)
    assert find_installation_folder() == user / "thidua"

    touch(user / "thidua" / DATABASE)
    assert (find_installation_folder(), list_endangered_folders()) == (user / "thidua", [])


def test_a_clone_keeps_its_data_whatever_runs_it(user, monkeypatch):
    touch(user / "clone/pyproject.toml")
    monkeypatch.setattr(
        "bot.settings.installation_folder.__file__",
        str(user / "clone/bot/settings/installation_folder.py"),
    )
    run_from(monkeypatch, user / "tools/t", user / "tools/t" / UV)

    assert find_installation_folder() == choose_safe_home() == user / "clone"
