"""`make release-check`: run each part of the check that has not yet passed at this commit.

All parts run even if one fails. `.release/<commit>` remembers which have passed, and which guards
their tests have reached. Nothing is remembered of a run with uncommitted changes.
"""

import argparse
import os
import shlex
import shutil
import subprocess
import sys
import time

from bot import __version__
from tests.guards import RESULTS_VARIABLE, ROOT

IN_PARALLEL = ("-n", "auto", "--dist", "loadfile", "--no-loadscope-reorder")
PYTEST = (sys.executable, "-m", "pytest", "-p", "tests.guards", *IN_PARALLEL)
STYLE = "tests/test_style.py"
NEWCOMERS = "tests/newcomer/test_two_years.py"
EXPLORERS = ("tests/one_person/test_explorer.py", "tests/one_person/test_one_person.py")
SLIPS = "tests/journeys/test_slips.py"
OTHER_TESTS = (*PYTEST, *(f"--ignore={path}" for path in (STYLE, NEWCOMERS, *EXPLORERS, SLIPS)))
"""Runs the files that have no part of their own."""
IS_PATCH_RELEASE = not __version__.endswith(".0")
PLAIN_STEPS = 1000 if IS_PATCH_RELEASE else 5000
"""The explorer's steps in the states that have neither a meeting nor honours."""


def split_part(name, command, option, count):
    """Return `count` parts, each of which runs one shard of a command's test files."""
    return {
        f"{name}-{number}": (*command, f"{option}={number}/{count}")
        for number in range(1, count + 1)
    }


PARTS = {
    "lint": ("make", "lint"),
    **split_part("tests", OTHER_TESTS, "--shard", 6),
    "newcomers": (*PYTEST, NEWCOMERS, "--seeds=all"),
    "explorer": (*PYTEST, *EXPLORERS, "--steps=5000", f"--plain-steps={PLAIN_STEPS}"),
    "slips": (*PYTEST, SLIPS, "--slips=1"),
    "guards": (sys.executable, "-m", "tests.guards", "check"),  # reads what the parts above left
    **split_part("pages", ("make", "pages"), "SHARD", 3),
    "install": ("make", "test-install"),
    "windows": ("make", "test-windows"),
}


def find_clean_commit(root):
    """Return the checked-out commit; None if a tracked file differs from it."""
    command = ["git", "describe", "--always", "--abbrev=40", "--exclude=*", "--dirty"]
    commit = subprocess.check_output(command, cwd=root, text=True).strip()
    return None if commit.endswith("-dirty") else commit


def run_parts(parts, root):
    """Run the parts that have not passed at this commit; return the names of those that fail."""
    commit = find_clean_commit(root)
    folder = root / ".release" / (commit or "uncommitted")
    if commit is None:
        print("There are uncommitted changes, so this run will not be remembered.")
        shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True, exist_ok=True)
    # With CI=true, a test whose program is missing fails instead of being skipped.
    environment = os.environ | {"CI": "true", RESULTS_VARIABLE: str(folder / "guards")}

    failed = []
    summary = []
    for name, command in parts.items():
        stamp = folder / f"{name}.passed"
        if stamp.exists():
            summary.append(f"{name:10} passed earlier")
            continue

        print(f"\n== {name}: {shlex.join(command)}", flush=True)
        start = time.monotonic()
        status = subprocess.call(command, cwd=root, env=environment)
        minutes = (time.monotonic() - start) / 60
        summary.append(f"{name:10} {'FAILED' if status else 'passed'} in {minutes:.1f} min")

        if status:
            failed.append(name)
        elif find_clean_commit(root) == commit:  # somebody may have edited the source meanwhile
            stamp.touch()

    print("", *summary, sep="\n")
    return failed


def main(arguments=None, parts=PARTS, root=ROOT):
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="PART", help=f"only these: {', '.join(parts)}")
    names = parser.parse_args(arguments).names or list(parts)
    if unknown := [name for name in names if name not in parts]:
        parser.error(f"there is no part {unknown[0]}; choose from {', '.join(parts)}")

    chosen = {name: command for name, command in parts.items() if name in names}
    return 1 if run_parts(chosen, root) else 0


if __name__ == "__main__":
    sys.exit(main())
