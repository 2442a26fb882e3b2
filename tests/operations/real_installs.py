"""`make test-install`: pip, pipx and uv install released versions, upgrade, and clean their caches.

It needs a package index and this repository's history, and takes minutes. So it is in no tier;
test_tool_folders.py and test_relocate.py test the same layouts without the tools.
"""

import os
import re
import shutil
import site
import subprocess
import sys
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from zipfile import ZipFile

import pytest

from bot import __version__
from bot.files.import_export import SAMPLES
from bot.files.store import Store
from bot.key_places.ballot_key_store import KeyStore
from tests.bench.programs import ROOT, free_port
from tests.databases import CLUSTER

BEFORE_RELOCATION = "4870f88c"  # 0.3.0, the last to keep its data in the tools' folders
LAST_RELEASE = "23a80eec"  # 0.10.0
ROSTER = SAMPLES / "clusters" / f"{CLUSTER}.yaml"
SEAL = "5" * 32
WAYS = {  # how to install a wheel, run it, and then remove all that the tool may remove
    "uv tool": (
        "uv tool install --force {wheel}",
        "{user}/.local/bin/thidua",
        ["uv tool uninstall --all", "uv cache clean"],
    ),
    "uvx": ("", "uvx --from {wheel} thidua", ["uv cache prune", "uv cache clean"]),
    "pipx": (
        "pipx install --force {wheel}",
        "{user}/.local/bin/thidua",
        ["pipx uninstall-all", "pipx cache purge"],
    ),
    "pipx run": ("", "pipx run --spec {wheel} thidua", ["pipx cache purge"]),
    "pip": (
        "{user}/app/.venv/bin/pip install {wheel}",
        "{user}/app/.venv/bin/thidua",
        ["{user}/app/.venv/bin/pip cache purge"],
    ),
}


def call(*words, code=0, **options):
    done = subprocess.run(
        words, capture_output=True, text=True, check=False, timeout=900, **options
    )
    assert done.returncode == code, done.stdout + done.stderr
    return done.stdout + done.stderr


@pytest.fixture(scope="module")
def tools(tmp_path_factory):
    folder = tmp_path_factory.mktemp("tools")
    call(sys.executable, "-m", "venv", folder)
    call(folder / "bin/pip", "install", "--no-compile", "uv", "pipx")
    return folder / "bin"


def lend_libraries(wheel):
    """Make a wheel use this environment's libraries: each install would unpack 300 MB of them."""
    with ZipFile(wheel) as archive:
        members = {name: archive.read(name) for name in archive.namelist()}
    with ZipFile(wheel, "w") as archive:
        archive.writestr("lent.pth", "\n".join(site.getsitepackages()))
        for name, content in members.items():
            if name.endswith(".dist-info/METADATA"):
                archive.writestr(name, re.sub(rb"Requires-Dist: .*\n", b"", content))
            elif name.endswith(".dist-info/RECORD"):
                archive.writestr(name, b"lent.pth,,\n" + content)
            else:
                archive.writestr(name, content)
    return wheel


@pytest.fixture(scope="module")
def build_wheel(tools, tmp_path_factory):
    """Return a function that builds the wheel of a commit, or of today's files, once."""

    @cache
    def build(commit=""):
        folder, source = tmp_path_factory.mktemp("wheel"), ROOT
        if commit:
            call("git", "archive", "-o", folder / "old.tar", "--prefix=old/", commit, cwd=ROOT)
            call("tar", "xf", "old.tar", cwd=folder)
            source = folder / "old"
        command = [tools / "uv", "build", "--no-cache", "--python", sys.executable, "--wheel"]
        call(*command, "--out-dir", folder, source)
        (wheel,) = folder.glob("*.whl")
        return lend_libraries(wheel)

    return build


@pytest.fixture
def wheels(build_wheel):
    """The wheel of 0.3.0 and today's."""
    return build_wheel(BEFORE_RELOCATION), build_wheel()


class Operator:
    """A user with an empty home folder, in which the tools use their default places."""

    def __init__(self, user, tools):
        self.user, self.way, self.wheel = user, None, None
        (user / "work").mkdir(parents=True)
        (user / "work/notes.txt").touch()
        placing = ("XDG_", "UV_CACHE", "UV_TOOL", "PIPX_", "PIP_CACHE", "THIDUA_", "DATABASE_URL")
        env = {name: value for name, value in os.environ.items() if not name.startswith(placing)}
        env |= {"HOME": str(user), "PATH": f"{tools}:{env['PATH']}", "LANGUAGE": "en"}
        env |= {"WEB_LISTEN": f"127.0.0.1:{free_port()}", "MONITOR_LISTEN": ""}
        env |= {"UV_PYTHON": str(tools / "python"), "PIPX_DEFAULT_BACKEND": "pip"}
        env |= {"PIP_COMPILE": "false", "PYTHONDONTWRITEBYTECODE": ""}  # only what is imported
        self.options = {"env": env, "cwd": user / "work"}

    def words(self, line):
        return [word.format(user=self.user, wheel=self.wheel) for word in line.split()]

    def install(self, way, wheel):
        self.way, self.wheel = way, wheel
        if way == "pip" and not (self.user / "app").exists():
            call(sys.executable, "-m", "venv", self.user / "app/.venv")
        if line := WAYS[way][0]:
            call(*self.words(line), **self.options)

    def thidua(self, *words, code=0):
        return call(*self.words(WAYS[self.way][1]), *words, code=code, **self.options)

    def clean(self):
        for line in WAYS[self.way][2]:
            call(*self.words(line), **self.options)
        shutil.rmtree(self.user / ".cache", ignore_errors=True)

    @contextmanager
    def serve(self):
        command = [*self.words(WAYS[self.way][1]), "run"]
        with subprocess.Popen(
            command, stdout=subprocess.PIPE, text=True, **self.options
        ) as program:
            try:
                assert any("page at" in line for line in program.stdout)
                yield
            finally:
                program.terminate()
                program.communicate(timeout=60)

    def find_data(self):
        [database] = self.user.rglob("data/thidua.db")
        return database.parents[1]


@pytest.fixture
def operator(tmp_path, tools):
    return Operator(tmp_path / "user", tools)


@pytest.mark.parametrize(("before", "after"), [*((way, way) for way in WAYS), ("uvx", "uv tool")])
def test_data_outlasts_an_upgrade_and_a_cleaned_cache(operator, wheels, before, after):
    old, new = wheels
    operator.install(before, old)
    operator.thidua("cluster", "import", ROSTER)
    left = operator.find_data()
    paper = Store(left / "data/files").put(b"evidence")
    KeyStore(left / "keys").create(SEAL)
    key = (left / f"keys/{SEAL}.key").read_bytes()

    operator.install(after, new)
    assert __version__ in operator.thidua("--version")
    output = operator.thidua("status")
    assert CLUSTER in output
    assert (f'thidua --home "{left}" relocate' in output) is (before != "pip")
    operator.thidua("--home", left, "relocate")
    operator.clean()

    operator.install(after, new)
    safe = operator.find_data()
    assert (safe == left) is (before == "pip")
    assert Store(safe / "data/files").get(paper) == b"evidence"
    assert (safe / f"keys/{SEAL}.key").read_bytes() == key
    with operator.serve():
        output = operator.thidua("status")
    assert (CLUSTER in output, "relocate" in output) == (True, False)

    if before != "pip":  # and a new installation begins in that same place
        shutil.rmtree(safe)
        operator.thidua("migrate")
        assert operator.find_data() == safe


def test_a_backup_under_the_running_release_is_restored_by_both_versions(operator, wheels):
    old, new = wheels
    operator.install("uvx", old)
    operator.thidua("cluster", "import", ROSTER)
    with operator.serve():
        operator.install("uvx", new)
        operator.thidua("backup", "both.tar")
        assert "Stop that one first" in operator.thidua("migrate", code=1)
        assert "Stop it" in operator.thidua("relocate", code=1)

    for wheel in wheels:
        operator.install("uvx", wheel)
        assert CLUSTER in operator.thidua("status")
        folder = operator.user / Path(wheel).stem
        operator.thidua("--home", folder, "restore", "both.tar")
        assert CLUSTER in operator.thidua("--home", folder, "status")


def test_the_last_release_is_upgraded_in_place_and_its_backup_is_restored(operator, build_wheel):
    operator.install("uv tool", build_wheel(LAST_RELEASE))
    operator.thidua("cluster", "import", ROSTER)
    operator.thidua("backup", "released.tar")
    folder = operator.find_data()
    operator.clean()

    operator.install("uv tool", build_wheel())
    assert __version__ in operator.thidua("--version")
    with operator.serve():
        assert CLUSTER in operator.thidua("status")
    assert operator.find_data() == folder

    operator.thidua("--home", operator.user / "restored", "restore", "released.tar")
    assert CLUSTER in operator.thidua("--home", operator.user / "restored", "status")
