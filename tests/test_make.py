"""How `make` finds a Python and installs the libraries, on machines that are made of stand-ins."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parent.parent
COMPILING = "This takes a minute or two"
NEEDED = "Python 3.14 is needed, or 3.15 with a C++ compiler."
PYTHON = """
case $1$2 in
  -c*) exec "{real}" -S -c "import sys; sys.version_info = (3, {minor}, 0); $2" ;;
  -mvenv) mkdir -p "$3/bin"; cp "$0" "$3/bin/python"; echo "$0" > "$3/origin" ;;
  -mpip) [ ! -e "$HOME/pip-fails" ] ;;
esac
"""
UV = """
if [ "$1" = venv ]; then
  python=$5
  [ "$python" != 3.14 ] || python=$HOME/uv/python3.14
  mkdir -p "$6"
  "$python" -m venv "$6"
fi
"""


class Machine:
    """A home folder, and a PATH with nothing but the programs that a test adds."""

    def __init__(self, home):
        self.home = home
        self.venv = home / "venv"
        (home / "bin").mkdir()
        for name in ("cp", "mkdir", "rm", "touch"):
            (home / "bin" / name).symlink_to(shutil.which(name))

    def add_program(self, path, script=""):
        program = self.home / path
        program.parent.mkdir(parents=True, exist_ok=True)
        program.write_text(f"#!/bin/sh\n{script}\n")
        program.chmod(0o755)

    def add_python(self, path, minor):
        self.add_program(path, PYTHON.format(real=sys.executable, minor=minor))

    def add_pyenv(self, *minors):
        """Its shims fail, as they do in a folder whose `.python-version` is not installed."""
        self.add_program("bin/pyenv", 'echo "$HOME/my pyenv"')
        for minor in minors:
            for name in ("python3", f"python3.{minor}"):
                self.add_program(f"bin/{name}", "exit 1")
                self.add_python(f"my pyenv/versions/3.{minor}.1/bin/{name}", minor)

    def install(self, *variables):
        made = subprocess.run(
            [shutil.which("make"), f"VENV={self.venv}", *variables, f"{self.venv}/.run"],
            cwd=ROOT,
            env={"PATH": str(self.home / "bin"), "HOME": str(self.home), "CXX": "g++"},
            capture_output=True,
            text=True,
            check=False,
        )
        self.has_failed = made.returncode != 0
        return made.stdout

    @property
    def chosen(self):
        """The Python from which the installed environment was made."""
        assert not self.has_failed
        assert (self.venv / ".run").exists()
        return (self.venv / "origin").read_text().strip().removeprefix(f"{self.home}/")


@pytest.fixture
def machine(tmp_path):
    return Machine(tmp_path)


@pytest.mark.parametrize(("default", "chosen"), [(13, "3.14"), (14, "3"), (15, "3.14")])
def test_a_python_that_needs_no_compiler_comes_first(machine, default, chosen):
    machine.add_python("bin/python3", default)
    machine.add_python("bin/python3.14", 14)
    machine.add_program("bin/g++")

    assert COMPILING not in machine.install()
    assert machine.chosen == f"bin/python{chosen}"


@pytest.mark.parametrize(("minors", "chosen"), [((13, 14, 15), 14), ((13, 15), 15)])
def test_the_versions_of_pyenv_are_found_behind_its_shims(machine, minors, chosen):
    machine.add_pyenv(*minors)
    machine.add_program("bin/g++")

    assert (COMPILING in machine.install()) is (chosen == 15)
    assert machine.chosen == f"my pyenv/versions/3.{chosen}.1/bin/python3"


@pytest.mark.parametrize("place", ["bin/uv", ".local/bin/uv"])
def test_uv_is_asked_before_anything_is_compiled(machine, place):
    machine.add_python("bin/python3", 15)
    machine.add_program("bin/g++")
    machine.add_program(place, UV)
    machine.add_python("uv/python3.14", 14)

    assert COMPILING not in machine.install()
    assert machine.chosen == "uv/python3.14"


def test_the_library_is_compiled_if_uv_fetches_nothing(machine):
    machine.add_python("bin/python3", 15)
    machine.add_program("bin/g++")
    machine.add_program("bin/uv", UV)

    assert COMPILING in machine.install()
    assert machine.chosen == "bin/python3"


@pytest.mark.parametrize("named", ["python3.15", "{home}/my pyenv/versions/3.15.1/bin/python3.15"])
def test_a_named_python_is_used_even_if_pyenv_hides_it(machine, named):
    machine.add_pyenv(14, 15)
    machine.add_program("bin/g++")

    assert COMPILING in machine.install(f"PYTHON={named.format(home=machine.home)}")
    assert machine.chosen == "my pyenv/versions/3.15.1/bin/python3.15"


def test_without_a_compiler_each_printed_remedy_helps(machine):
    machine.add_pyenv(15)
    machine.add_program("bin/apt-get")

    assert machine.install().splitlines() == [
        NEEDED,
        "Run one of these, and then make again:",
        "  pyenv install 3.14",
        "  curl -LsSf https://astral.sh/uv/install.sh | sh   # uv then fetches 3.14",
        "  sudo apt-get install g++",
    ]
    assert machine.has_failed
    assert not machine.venv.exists()

    machine.add_pyenv(14)
    machine.install()
    assert machine.chosen == "my pyenv/versions/3.14.1/bin/python3"


def test_a_compiler_is_no_remedy_for_an_old_python(machine):
    machine.add_python("bin/python3", 13)
    machine.add_program("bin/apt-get")
    machine.add_program("bin/uv", UV)

    assert machine.install().splitlines()[1:] == [
        NEEDED,
        "Run one of these, and then make again:",
        f"  {machine.home}/bin/uv python install 3.14",
    ]
    assert machine.has_failed
    assert not machine.venv.exists()


def test_a_failed_build_does_not_spoil_the_next_try(machine):
    machine.add_python("bin/python3", 15)
    machine.add_program("bin/g++")
    (machine.home / "pip-fails").touch()

    printed = machine.install()

    assert "If python-crfsuite failed to compile, get Python 3.14" in printed
    assert "network" not in printed
    assert machine.has_failed
    assert not machine.venv.exists()

    (machine.home / "pip-fails").unlink()
    machine.add_python("bin/python3.14", 14)
    machine.install()
    assert machine.chosen == "bin/python3.14"


def test_a_failed_upgrade_keeps_the_working_environment(machine):
    machine.add_python("bin/python3", 14)
    machine.install()
    (machine.home / "pip-fails").touch()

    assert "were not installed" in machine.install("--what-if=requirements.lock")
    assert machine.has_failed
    assert (machine.venv / "bin/python").exists()


@pytest.mark.parametrize(("minor", "is_usable"), [(13, False), (14, True)])
def test_nothing_is_installed_into_the_environment_of_an_old_python(machine, minor, is_usable):
    machine.add_python("venv/bin/python", minor)

    printed = machine.install()

    assert (machine.venv / ".run").exists() is is_usable
    assert ("Run make clean" in printed) is not is_usable
