"""A pytest plugin that selects tests by `--tier`, `--subject`, `--without` and `--shard`.

Each test is in one tier. `quick` and `ci` are listed here, and `release` is the rest. So a new file
makes neither `make test` nor CI longer until somebody decides that it should. Of a file that is not
listed, CI runs the tests that are marked `in_ci`. Of a listed file, it leaves out:

- a test that is marked `before_release`;
- a test's repeat through the web app;
- its repeat on PostgreSQL, unless it is marked `race` or its folder is in `ON_BOTH_DATABASES`.
"""

import re
from argparse import ArgumentTypeError
from fnmatch import fnmatch
from functools import cache
from pathlib import Path
from zlib import crc32

import pytest

TESTS = Path(__file__).parent
QUICK = {
    "criteria/rules": "pattern_examples",
    "intents": "vocabulary",
    "reminders": "reminding sheet_reminders",
    "reminders/rules": "*",
    "scoring/rules": """
        appraiser_replies clauses evidence filled_table final_points item_matching periods ranking
        relative_points sheet_shortcuts typed_figures typed_points verdict visibility
    """,
    "scoring/sheets": "submission",
    "voting/casting": "ballot",
    "voting/deciding": "due_decisions",
    "voting/preparing": "quick_vote",
    "voting/rules": "*",
    "zalo": "main_jobs",
}
"""Folder -> its files in the quick tier, without `test_` and `.py`. They need only Python."""
QUICK_TESTS = {
    "autopilot/test_conferences.py": ["test_opening_the_scoring_leaves_the_conferences_reminders"],
    "shared/test_years.py": ["test_a_year_holds_exactly_the_days_of_its_span"],
    "voting/casting/test_casting.py": ["test_a_ranking_names_all_of_them"],
    "voting/casting/test_dissent.py": ["test_a_complaint_leaves_no_doubt_about_a_no"],
    "voting/outcome/test_counting.py": ["test_a_missing_vote_prevents_an_early_count"],
    "voting/test_vote.py": ["test_without_quorum_nothing_is_read"],
    "year/test_calendar.py": ["test_only_those_who_owe_a_step_are_asked_for_it"],
    "year/test_current_review.py": [
        "test_a_school_year_goes_on_through_january",
        "test_an_unfinished_review_gives_way_to_the_next_and_can_still_be_closed",
        "test_year_end_sheets_end_the_mid_year_review_before_its_day",
    ],
    "year/test_expected_dates.py": [
        "test_an_inherited_date_is_a_working_day_of_its_year",
        "test_the_sheets_deadline_follows_the_conference_unless_it_was_chosen",
    ],
}
"""File -> the tests that are in the quick tier without the rest of it."""
CI = {
    "a vote is lost, doubled or miscounted": {
        "kills": "lost_votes missing_keys unheard_votes votes wrong_clock",
        "meetings/rules": "quorum",
        "page/voting": "ballots",
        "record": "record_votes verify",
        "voting": "vote vote_edges",
        "voting/casting": "ballot_machine casting double_taps one_tap said_once show_of_hands",
        "voting/conference": "table_vote",
        "voting/corrections": "decision_guard score_table_votes unsettled_votes",
        "voting/deciding": "ordered_terms remote_votes roll_first texts_beside_votes typed_orders",
        "voting/open_votes": "group_vote opening_warnings voting",
        "voting/outcome": "counting tellers",
        "voting/preparing": "everyday_questions",
        "zalo": "ballot_delivery last_ballot overlapping_polls quota zalo_votes",
    },
    "a secret choice leaks": {
        "bot": "ballot_key_store key_places logs",
        "notifications": "public_wording",
        "secrecy": "secrecy secrecy_attacks secrecy_schema secrecy_talks",
    },
    "somebody acts or reads without the right": {
        "admin": "sign_in",
        "authorization": "admin_pages grids matrix pin_tries",
        "bot/backups": "sign_outs",
        "page/server": "http",
        "page/signing_in": "pin_guessing",
        "people": "joining shared_logins",
        "scoring": "visibility",
        "zalo": "allowed_routes",
    },
    "stored data, the manual's script or an old button stops working": {
        ".": "scripts",
        "bot": "retired_names",
        "bot/backups": "backup backup_ownership",
        "bot/storage": "database group_commit lock_order migrations",
        "criteria/rules": "stored_tables",
        "reminders": "daily_migration",
        "voting/open_votes": "old_buttons",
    },
    "a self-assessment is lost or scored wrongly": {
        "bot": "answered_screen",
        "criteria": "csv_import english_tables own_table_import",
        "criteria/rules": "scoring summing totals typed_answers",
        "criteria/rules/transcript": "transcript_full_scale",
        "documents": "text_files",
        "page/scoring": "grid_paste",
        "scoring": "one_moment",
        "scoring/appraising": "accepting_all answer_outcomes resubmitted_sheets",
        "scoring/attachments": "file_targets received_files",
        "scoring/period_changes": "early_end lapsed_returns",
        "scoring/rules": "cross_aggregate",
        "scoring/sheets": "both_ways figure_lists sheet",
        "voting/deciding": "awaited_sheets",
        "zalo": "counted_faults zalo_sheet",
    },
    "a reminder does not come": {
        "autopilot": "conference_status conferences ending opening",
        "bot": "scheduler supervisor",
        "bot/sending": "delivery outbox",
        "notifications": "quiet_hours",
        "scoring/periods": "last_sheet",
        "reminders": "reminding_edges",
        "shared": "calendar past_days working_days years",
        "year": "current_review expected_dates typed_dates",
        "year/rules": "review_deadlines year_steps",
    },
    "a main journey breaks; the first use runs in a browser": {
        "bot": "first_start layer_rules",
        "intents": "deadline_times opening_requests slash_commands",
        "scoring/score_table": "published_ranking",
        "journeys": """
            english_first_use remote_counts troubled_reviews vote_command readme_chats roster_steps
            zalo_year
        """,
    },
    "a translation, the manual or a check is wrong": {
        ".": """
            absent_words architecture catalogs docs docs_labels guards make release_check tiers
            year_guesses
        """,
        "intents": "guides",
        "screens": "reached_routes",
        "web": "new_scripts",
    },
}
"""A harm -> folder -> the files that CI runs after the quick tier."""
ON_BOTH_DATABASES = {"sending", "storage", "kills", "secrecy", "casting"}
"""Outside these folders CI runs a test on PostgreSQL only if it is a race."""
SUBJECTS = sorted({path.parent.name for path in TESTS.glob("*/test_*.py")})


def list_patterns(files):
    return [
        Path(folder, f"test_{name}.py").as_posix()
        for folder, names in files.items()
        for name in names.split()
    ]


QUICK_FILES = list_patterns(QUICK)
CI_FILES = [name for files in CI.values() for name in list_patterns(files)]


def parse_shard(text):
    """Read `2/6` as the second of six shards."""
    match = re.fullmatch(r"(\d+)/(\d+)", text)
    if not (match and 1 <= int(match[1]) <= int(match[2])):
        raise ArgumentTypeError("give the shard and the number of shards, such as 2/6")
    return int(match[1]), int(match[2])


def pytest_addoption(parser):
    parser.addoption(
        "--tier",
        choices=["quick", "ci", "release", "slow"],
        help="run one tier instead of all; slow is ci and release",
    )
    parser.addoption("--subject", choices=SUBJECTS, help="run one folder of tests")
    parser.addoption(
        "--without", choices=SUBJECTS, action="append", default=[], help="leave a folder out"
    )
    parser.addoption("--shard", type=parse_shard, help="run a share of the files, such as 2/6")


def pytest_configure(config):
    config.addinivalue_line("markers", "slow: not in the quick tier, although its file is")
    config.addinivalue_line("markers", "before_release: waits, although its file runs in CI")
    config.addinivalue_line("markers", "in_ci: runs in CI, although its file is not listed")
    config.addinivalue_line("markers", "race: if CI runs it, it does so on both databases")


def pytest_ignore_collect(collection_path, config):
    """Skip whole files before they are imported."""
    if not (collection_path.match("test_*.py") and collection_path.is_relative_to(TESTS)):
        return None
    name = collection_path.relative_to(TESTS).as_posix()
    folder = name.partition("/")[0]
    is_wanted = (
        config.getoption("subject") in (None, folder)
        and folder not in config.getoption("without")
        and may_hold_tier(name, config.getoption("tier"))
        and is_in_shard(name, config.getoption("shard"))
    )
    return None if is_wanted else True


def pytest_collection_modifyitems(config, items):
    if tier := config.getoption("tier"):
        tiers = ("ci", "release") if tier == "slow" else (tier,)
        items[:] = [item for item in items if find_tier(item) in tiers]


def list_seeds(count):
    """Return the seeds of a property test, of which CI runs the first fifth."""
    marks = pytest.mark.before_release
    return [*range(count // 5), *(pytest.param(x, marks=marks) for x in range(count // 5, count))]


def is_in_shard(name, shard):
    """Say whether a file is in a shard. Its name decides, so a new file moves no other."""
    if shard is None:
        return True
    number, count = shard
    return crc32(name.encode()) % count == number - 1


@cache
def is_quick_file(name):
    return any(fnmatch(name, pattern) for pattern in QUICK_FILES)


def is_listed_file(name):
    return is_quick_file(name) or name in CI_FILES


def may_hold_tier(name, tier):
    """Say whether a file can have tests of a tier."""
    if tier == "quick":
        return is_quick_file(name) or name in QUICK_TESTS
    if tier == "ci":
        return is_listed_file(name) or "pytest.mark.in_ci" in (TESTS / name).read_text("utf-8")
    return True


def find_tier(item):
    name = item.path.relative_to(TESTS).as_posix()
    function, _, variant = item.name.partition("[")
    is_repeat = "postgresql" in variant
    is_race = item.get_closest_marker("race") or "postgresql_url" in item.fixturenames
    is_needless_repeat = (
        is_repeat and not is_race and item.path.parent.name not in ON_BOTH_DATABASES
    )
    if item.get_closest_marker("before_release") or is_needless_repeat:
        return "release"

    is_listed_as_quick = is_quick_file(name) or function in QUICK_TESTS.get(name, ())
    needs_postgresql = is_repeat or "postgresql_template" in item.fixturenames
    if is_listed_as_quick and not (needs_postgresql or item.get_closest_marker("slow")):
        return "quick"
    return "ci" if is_listed_file(name) or item.get_closest_marker("in_ci") else "release"
