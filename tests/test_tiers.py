import re
import subprocess
import sys
from argparse import ArgumentTypeError
from types import SimpleNamespace

import pytest

from tests.tiers import (
    CI_FILES,
    QUICK_FILES,
    QUICK_TESTS,
    TESTS,
    find_tier,
    parse_shard,
    pytest_ignore_collect,
)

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


def list_collected_files(**options):
    config = SimpleNamespace(getoption={"without": [], **options}.get)
    return [path for path in TESTS.rglob("test_*.py") if not pytest_ignore_collect(path, config)]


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
        ("voting/test_vote.py", "", "", "ci"),
        ("voting/test_vote.py", "", "before_release", "release"),
        ("voting/test_vote.py", "[postgresql]", "", "release"),
        ("voting/test_vote.py", "[postgresql]", "race", "ci"),
        ("voting/casting/test_ballot.py", "[postgresql]", "", "ci"),
        ("test_docs.py", "", "", "ci"),
        ("voting/test_not_listed.py", "", "", "release"),
        ("voting/test_not_listed.py", "", "in_ci", "ci"),
        ("voting/test_not_listed.py", "[postgresql]", "in_ci", "release"),
        ("page/test_crawl.py", "", "", "release"),
        ("page/test_crawl.py", "", "postgresql_url", "release"),
    ],
)
def test_ci_runs_the_listed_files_without_marked_tests_and_repeats(path, variant, uses, tier):
    item = SimpleNamespace(
        path=TESTS / path,
        name=f"test_it{variant}",
        fixturenames=[uses],
        get_closest_marker=lambda name: name == uses,
    )

    assert find_tier(item) == tier


def test_ci_imports_an_unlisted_file_only_for_a_marked_test():
    files = list_collected_files(tier="ci")

    assert TESTS / "reminders/test_standing.py" in files
    assert TESTS / "page/test_crawl.py" not in files


def test_the_files_of_ci_exist():
    assert [name for name in CI_FILES if not (TESTS / name).exists()] == []


def test_ci_needs_no_office_program_and_a_browser_for_one_journey():
    files = list_collected_files(tier="ci")

    needy = [file.name for file in files if NEEDS_A_PROGRAM.search(file.read_text("utf-8"))]
    assert needy == ["test_english_first_use.py"]


@pytest.mark.parametrize("name", QUICK_TESTS)
def test_the_single_tests_of_the_quick_tier_exist(name):
    defined = re.findall(r"def (test_\w+)", (TESTS / name).read_text("utf-8"))

    assert set(QUICK_TESTS[name]) - set(defined) == set()
    assert TESTS / name in list_collected_files(tier="quick")


def test_each_file_is_in_exactly_one_shard():
    shards = [list_collected_files(shard=parse_shard(text)) for text in ("1/3", "2/3", "3/3")]

    assert all(shards)
    assert sorted(file for shard in shards for file in shard) == sorted(TESTS.rglob("test_*.py"))


@pytest.mark.parametrize("text", ["0/3", "4/3", "1/0", "2", "a/b"])
def test_a_shard_that_does_not_exist_is_refused(text):
    with pytest.raises(ArgumentTypeError):
        parse_shard(text)


@pytest.mark.parametrize(
    ("path", "is_left_out"),
    [("page/test_page.py", True), ("people/test_people.py", False), ("test_docs.py", False)],
)
def test_a_subject_can_be_left_out(path, is_left_out):
    options = {"subject": None, "without": ["newcomer", "page"], "tier": "slow"}
    config = SimpleNamespace(getoption=options.get)

    assert bool(pytest_ignore_collect(TESTS / path, config)) == is_left_out


def test_the_files_of_the_quick_tier_exist_and_need_no_other_program():
    for pattern in (*QUICK_FILES, *QUICK_TESTS):
        files = list(TESTS.glob(pattern))

        assert files, pattern
        assert [file for file in files if NEEDS_A_PROGRAM.search(file.read_text("utf-8"))] == []
