"""A pytest plugin that selects tests by tier (`--tier`) and subject (`--subject`, `--without`).

Each test is in one tier: `quick` needs nothing but Python, `release` waits for the run before a
release, and `ci` is the rest. So a new file runs in CI without being listed here.
"""

from fnmatch import fnmatch
from pathlib import Path

import pytest

TESTS = Path(__file__).parent
QUICK = {
    "reminders": "reminding",
    "reminders/rules": "*",
    "scoring/rules": "*",
    "scoring/sheets": "submission",
    "voting/casting": "ballot",
    "voting/preparing": "quick_vote",
    "voting/rules": "*",
    "zalo": "main_jobs",
}
"""Folder -> its files in the quick tier, without `test_` and `.py`."""
BEFORE_RELEASE = {
    "the crawl, and all but one journey in a browser": {
        "admin": "browser",
        "bot": "demo demo_tour",
        "page": "crawl engines grid_look guides_browser look main_action_browser notices_browser",
        "page/scoring": "file_grid_browser grid_browser parts_browser scoring_fits",
        "page/signing_in": "invitations_browser way_in_browser",
        "page/updates": "double_tap_browser live_browser unsent_browser",
        "page/voting": """
            chair_browser dossier_browser hall_browser hands_browser honours_browser
            repairs_browser scoring_session_browser
        """,
        "playground": "clients page",
    },
    "proxies, installations and other processes": {
        "bot": "channel_imports cli worker_pool",
        "operations": "installed plain_http proxies read_only relocate settings",
        "page/server": "long_input serving",
        "page/updates": "tabs two_processes",
    },
    "LibreOffice, and the wording and layout of papers": {
        "documents": "corrected_papers documents formats paper_layout papers_agree plain_papers",
        "documents/dossier": "dossier_details dossier_screens",
        "documents/minutes": "minutes_wording",
        "documents/workbooks": "documents_workbook workbook workbook_recalculated",
    },
    "long stories and simulations": {
        "bot": "demo_detours",
        "home": "demo_statements repair_list",
        "kills": "kills outages",
        "late_starter": "late_starter late_starter_screens",
        "newcomer": "head_taps news_items preparatory_year",
        "notifications": "every_letter",
        "one_person": "explorer",
        "people": "repairs",
        "reminders": "year_messages year_simulated",
        "scoring": "whole_way",
        "screens": "held_screens payloads",
        "voting/conference": "conference_journey conferences",
        "voting/corrections": "repairs",
        "zalo": "ballot_answers",
    },
    "variants of imported tables and typed requests": {
        "criteria": "long_tables outline_talk transcript_talk xlsx_file",
        "criteria/rules/transcript": """
            transcript_grid transcript_issues transcript_leftovers transcript_random_nesting
            transcript_structure
        """,
        "intents": """
            accuracy appraisal_corrections appraising_in_words follow_ups intents
            running_conversation
        """,
        "scoring": "spoken_replies",
        "scoring/sheets": "acts filled_table_talk ways_of_entering workbook_talk",
        "zalo": "whole_channel zalo_keywords",
    },
    "side paths of screens whose main way the journeys take": {
        "elections": "handover naming outgoing_head",
        "home": "brevity features",
        "honours": "honour_plan",
        "page": "page",
        "page/scoring": "grid grid_updates",
        "page/voting": "hall_screen vote_auto_open",
        "reminders": "passing_on reminder_plan",
        "scoring": "review_edges",
        "scoring/appraising": "explanations",
        "scoring/attachments": "evidence misplaced_photos papers",
        "scoring/period_changes": "time_limits",
        "scoring/periods": "progress_board",
        "scoring/score_table": "correcting stage_changes",
        "voting": "vote_talk",
        "voting/conference": "chair consensus criteria_vote programmes scoring_session",
        "voting/open_votes": "messages paper_fallback stand_ins substitute_seats substitutes",
        "voting/preparing": "agenda agenda_motion",
        "year": "calendar next_year schedule_talk suggested_dates",
    },
    "optional features, apart from their rules": {
        "admin": "cluster_overview clusters",
        "announcements": "announcing",
        "consultation": "consultation criteria_consultation",
        "movements": "movement",
        "notifications": "mail push",
        "pledges": "agreement_text goal_items goals registration",
        "scoring/appraising": "outside_bodies",
        "scoring/cross_scoring": "cross cross_blind cross_round",
        "scoring/sheets": "proxy",
        "zalo": "zalo_group",
    },
}
"""Reason -> folder -> the files that wait. The races in them still run in CI."""
ON_BOTH_DATABASES = {"sending", "storage", "kills", "secrecy", "casting"}
"""Outside these folders CI runs a test on PostgreSQL only if it is a race."""
SUBJECTS = sorted({path.parent.name for path in TESTS.glob("*/test_*.py")})


def list_patterns(files):
    return [f"{folder}/test_{name}.py" for folder in files for name in files[folder].split()]


QUICK_FILES = list_patterns(QUICK)
RELEASE_FILES = [name for files in BEFORE_RELEASE.values() for name in list_patterns(files)]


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


def pytest_configure(config):
    config.addinivalue_line("markers", "slow: not in the quick tier, although its file is")
    config.addinivalue_line("markers", "before_release: waits, although its file runs in CI")
    config.addinivalue_line("markers", "race: runs in CI on both databases, whatever its file")


def pytest_ignore_collect(collection_path, config):
    """Skip whole files before they are imported."""
    if not collection_path.match("test_*.py"):
        return None
    subject = config.getoption("subject")
    if subject and not collection_path.is_relative_to(TESTS / subject):
        return True
    if any(collection_path.is_relative_to(TESTS / name) for name in config.getoption("without")):
        return True
    if config.getoption("tier") == "quick" and not is_quick_file(collection_path):
        return True
    return None


def pytest_collection_modifyitems(config, items):
    if tier := config.getoption("tier"):
        tiers = ("ci", "release") if tier == "slow" else (tier,)
        items[:] = [item for item in items if find_tier(item) in tiers]


def list_seeds(count):
    """Return the seeds of a property test, of which CI runs the first fifth."""
    marks = pytest.mark.before_release
    return [*range(count // 5), *(pytest.param(x, marks=marks) for x in range(count // 5, count))]


def is_quick_file(path):
    return any(fnmatch(path.relative_to(TESTS).as_posix(), pattern) for pattern in QUICK_FILES)


def find_tier(item):
    name = item.path.relative_to(TESTS).as_posix()
    is_repeat = "postgresql" in item.name.partition("[")[2]
    needs_postgresql = "postgresql_template" in item.fixturenames
    is_race = item.get_closest_marker("race") or "postgresql_url" in item.fixturenames
    is_needless_repeat = is_repeat and item.path.parent.name not in ON_BOTH_DATABASES
    is_listed = name in RELEASE_FILES or is_needless_repeat
    if item.get_closest_marker("before_release") or (is_listed and not is_race):
        return "release"
    is_slow = is_repeat or needs_postgresql or item.get_closest_marker("slow")
    return "quick" if is_quick_file(item.path) and not is_slow else "ci"
