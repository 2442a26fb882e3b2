"""The runner of the release check, with small commands in a repository of its own."""

import re
import subprocess
import sys

import pytest

from tests.guards import RESULTS_VARIABLE, ROOT
from tests.release_check import OTHER_TESTS, PARTS, STYLE, main

SMALL_PARTS = {
    name: ("sh", "-c", f"echo {name} >> ran; test ! -e {name}.broken") for name in ("a", "b", "c")
}


def commit(root):
    author = ["-c", "user.name=Test", "-c", "user.email=test@example.org"]
    subprocess.run(["git", "add", "source"], cwd=root, check=True)
    subprocess.run(["git", *author, "commit", "--no-gpg-sign", "-qm", "Edit"], cwd=root, check=True)


@pytest.fixture
def root(tmp_path):
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)
    (tmp_path / "source").write_text("first")
    commit(tmp_path)
    return tmp_path


def check(root, *names, parts=SMALL_PARTS):
    """Return the exit status, and the parts that ran."""
    (root / "ran").write_text("")
    status = main(names, parts, root)
    return status, (root / "ran").read_text().split()


def test_all_parts_run_and_only_the_failed_one_runs_again(root, capsys):
    (root / "a.broken").touch()
    assert check(root) == (1, ["a", "b", "c"])
    assert re.findall(r"(\w+) +FAILED", capsys.readouterr().out) == ["a"]

    (root / "a.broken").unlink()
    assert check(root) == (0, ["a"])
    assert check(root) == (0, [])


def test_a_pass_holds_only_for_the_committed_source(root):
    check(root)

    (root / "source").write_text("second")
    assert [check(root), check(root)] == [(0, ["a", "b", "c"])] * 2

    commit(root)
    assert check(root) == (0, ["a", "b", "c"])


def test_a_part_during_which_the_source_was_edited_runs_again(root):
    check(root, parts=SMALL_PARTS | {"b": ("sh", "-c", "echo second > source")})
    (root / "source").write_text("first")

    assert check(root) == (0, ["b", "c"])


def test_parts_are_chosen_by_name(root, capsys):
    assert check(root, "c", "a") == (0, ["a", "c"])
    assert check(root) == (0, ["b"])

    with pytest.raises(SystemExit):
        check(root, "d")
    assert "there is no part d; choose from a, b, c" in capsys.readouterr().err


def test_the_guards_that_an_earlier_call_reached_are_kept(root, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    script = "from tests import guards; guards.note_reached('late'); guards.pytest_sessionfinish()"
    parts = {
        "tests": (sys.executable, "-c", script),
        "guards": ("sh", "-c", f'cat "${RESULTS_VARIABLE}"/* > ran'),
    }
    check(root, "tests", parts=parts)

    assert check(root, parts=parts) == (0, ["late"])


def test_each_file_that_the_shards_leave_out_has_one_part():
    ignored = re.findall(r"--ignore=(\S+)", " ".join(OTHER_TESTS))
    named = [word for command in PARTS.values() for word in command if word.startswith("tests/")]

    assert sorted(ignored) == sorted([*named, STYLE])  # which make lint runs
