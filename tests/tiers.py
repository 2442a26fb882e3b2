"""A pytest plugin that selects tests by tier (`--tier`) and subject (`--subject`, `--without`).

The quick tier needs nothing but Python. The slow tier is its complement, so a new file runs in CI
without being listed here.
"""

from fnmatch import fnmatch
from pathlib import Path

import pytest

TESTS = Path(__file__).parent
QUICK = {
    ".": "architecture catalogs docs style tiers",
    "*/rules": "*",
    "criteria/rules/transcript": "*",
    "shared": "*",
    "bot": "logs",
    "bot/sending": "cards",
    "criteria": "kinds",
    "documents": "word word_text",
    "documents/minutes": "count_minutes",
    "dossier": "dossier",
    "home": "home",
    "intents": "spelling",
    "late_starter": "late_starter",
    "meetings": "rollcall",
    "notifications": "setting_up",
    "operations": "tool_folders",
    "page": "guides",
    "page/voting": "ballots",
    "people": "joining",
    "playground": "methods",
    "record": "record record_talk",
    "reminders": "reminding",
    "scoring/sheets": "submission",
    "screens": "arguments forms i18n layout",
    "secrecy": "secrecy_schema",
    "voting": "vote_talk",
    "voting/casting": "ballot",
    "voting/outcome": "counting",
}
"""Folder -> its files in the quick tier, without `test_` and `.py`."""
PATTERNS = [
    str(Path(folder, f"test_{name}.py")) for folder in QUICK for name in QUICK[folder].split()
]
SUBJECTS = sorted({path.parent.name for path in TESTS.glob("*/test_*.py")})


def pytest_addoption(parser):
    parser.addoption("--tier", choices=["quick", "slow"], help="run one tier instead of both")
    parser.addoption("--subject", choices=SUBJECTS, help="run one folder of tests")
    parser.addoption(
        "--without", choices=SUBJECTS, action="append", default=[], help="leave a folder out"
    )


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
        items[:] = [item for item in items if find_tier(item) == tier]


def list_seeds(count):
    """Return the seeds of a property test, of which the quick tier runs the first fifth."""
    slow = (pytest.param(seed, marks=pytest.mark.slow) for seed in range(count // 5, count))
    return [*range(count // 5), *slow]


def is_quick_file(path):
    name = str(path.relative_to(TESTS))
    return any(fnmatch(name, pattern) for pattern in PATTERNS)


def find_tier(item):
    on_postgresql = "postgresql_template" in item.fixturenames or "postgresql" in item.name
    is_slow = on_postgresql or item.get_closest_marker("slow")
    return "quick" if is_quick_file(item.path) and not is_slow else "slow"
