"""A pytest plugin that runs the tests as the bot runs: without the old names of released versions.

The tests of those names need the import hook from the start. So they are collected only when they
are named alone, which `test_scripts.py` does in a process of its own.
"""

from pathlib import Path

import pytest

from models import released

NEED_HOOK = ("test_released_calls.py", "test_released_names.py")


def pytest_addoption(pluginmanager):
    """Decide in the earliest hook, because a named folder's `conftest.py` imports the program."""
    arguments = pluginmanager.get_plugin("pytestconfig").known_args_namespace.file_or_dir
    named = [Path(argument.partition("::")[0]).name in NEED_HOOK for argument in arguments]
    if not any(named):
        released.remove_import_hook()
    elif not all(named):
        raise pytest.UsageError(f"Run {' and '.join(NEED_HOOK)} without other files.")


def pytest_ignore_collect(collection_path):
    return True if collection_path.name in NEED_HOOK else None
