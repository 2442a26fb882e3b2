"""A pytest plugin that keeps all cores busy until the end of a parallel run."""

import os

from xdist.scheduler import LoadFileScheduling

LONGEST_FIRST = (
    "test_crawl.py",
    "test_two_years.py",
    "test_late_starter.py",
    "test_explorer.py",
    "test_slips.py",
    "test_outages.py",
    "test_kills.py",
    "test_demo.py",
    "test_conferences.py",
    "test_cross_blind.py",
    "test_visibility.py",
    "test_workbook_recalculated.py",
    "test_year_simulated.py",
)
"""Begun last, one of these files would leave the other cores idle. `.ci/run` prints durations."""
SPREAD = ("test_two_years.py", "test_explorer.py", "test_slips.py")
"""Files whose tests are long and share nothing, so that each may go to another worker."""
MOST_WORKERS = 8
"""Each worker imports the program and collects all tests, which takes some 400 MB."""


class FileScheduling(LoadFileScheduling):
    """Gives a worker whole files, whose tests share fixtures and caches, except for `SPREAD`."""

    def _split_scope(self, nodeid):  # the method that xdist's own schedulers override
        path = super()._split_scope(nodeid)
        return nodeid if path.endswith(SPREAD) else path


def pytest_xdist_make_scheduler(config, log):
    return FileScheduling(config, log) if config.getoption("dist") == "loadfile" else None


def pytest_xdist_auto_num_workers(config):
    """One worker a core; one more beyond the quick tier, where tests wait for other programs."""
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()
    return min(cores + (config.getoption("tier") != "quick"), MOST_WORKERS)


def pytest_collection_modifyitems(items):
    """Hand out the longest files first; all others stay in their order."""
    places = {name: place for place, name in enumerate(LONGEST_FIRST)}
    items.sort(key=lambda item: places.get(item.path.name, len(places)))
