import re
import subprocess
import sys
from types import SimpleNamespace

import pytest

from tests.tiers import QUICK_FILES, RELEASE_FILES, TESTS, find_tier, pytest_ignore_collect

NEEDS_A_PROGRAM = re.compile(r"^from tests\.(browser|office) import", re.MULTILINE)


def collect(*options):
    command = [
        sys.executable,
        "-m",
        "pytest",
        "--collect-only",
        "-q",
        "--subject=reminders",
        *options,
    ]
    result = subprocess.run(command, cwd=TESTS.parent, capture_output=True, text=True, check=True)
    return [line for line in result.stdout.splitlines() if "::" in line]


@pytest.mark.before_release
def test_each_test_of_a_subject_is_in_exactly_one_tier():
    quick, ci, release = (collect(f"--tier={tier}") for tier in ("quick", "ci", "release"))

    assert sorted(quick + ci + release) == sorted(collect())
    assert {name.split("/")[1] for name in quick} == {"reminders"}
    assert ["postgresql" in "".join(names) for names in (quick, ci, release)] == [False, True, True]


@pytest.mark.parametrize(
    ("path", "variant", "uses", "tier"),
    [
        ("voting/rules/test_tally.py", "", "", "quick"),
        ("voting/rules/test_tally.py", "", "slow", "ci"),
        ("voting/test_not_listed.py", "", "", "ci"),
        ("voting/test_not_listed.py", "", "before_release", "release"),
        ("voting/test_not_listed.py", "[postgresql]", "", "release"),
        ("voting/test_not_listed.py", "[postgresql]", "race", "ci"),
        ("voting/casting/test_ballot.py", "[postgresql]", "", "ci"),
        ("page/test_crawl.py", "", "", "release"),
        ("page/test_crawl.py", "", "postgresql_url", "ci"),
    ],
)
def test_a_test_waits_only_if_it_is_listed_marked_or_a_repeat(path, variant, uses, tier):
    item = SimpleNamespace(
        path=TESTS / path,
        name=f"test_it{variant}",
        fixturenames=[uses],
        get_closest_marker=lambda name: name == uses,
    )

    assert find_tier(item) == tier


def test_the_files_that_wait_exist():
    assert [name for name in RELEASE_FILES if not (TESTS / name).exists()] == []


@pytest.mark.parametrize(
    ("path", "is_left_out"),
    [("page/test_page.py", True), ("people/test_people.py", False), ("test_docs.py", False)],
)
def test_a_subject_can_be_left_out(path, is_left_out):
    options = {"subject": None, "without": ["newcomer", "page"], "tier": "slow"}
    config = SimpleNamespace(getoption=options.get)

    assert bool(pytest_ignore_collect(TESTS / path, config)) == is_left_out


def test_the_files_of_the_quick_tier_exist_and_need_no_other_program():
    for pattern in QUICK_FILES:
        files = list(TESTS.glob(pattern))

        assert files, pattern
        assert [file for file in files if NEEDS_A_PROGRAM.search(file.read_text("utf-8"))] == []
