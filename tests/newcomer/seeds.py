"""A pytest plugin that chooses the newcomers' seeds: four by the commit's hash, or `--seeds`."""

import re
import subprocess
from argparse import ArgumentTypeError
from functools import cache
from pathlib import Path

ALL_SEEDS = range(20)
SEEDS_A_RUN = 4
"""Four seeds in a row have every way of voting, with and without a tie."""


def parse_seeds(text):
    if text == "all":
        return list(ALL_SEEDS)
    if (span := re.fullmatch(r"(\d+)-(\d+)", text)) and int(span[1]) <= int(span[2]):
        return list(range(int(span[1]), int(span[2]) + 1))
    if not all(part.isdecimal() for part in text.split(",")):
        raise ArgumentTypeError("give numbers with commas, a range such as 3-7, or 'all'")
    return [int(part) for part in text.split(",")]


def choose_seeds(commit):
    first = int(commit, 16) * SEEDS_A_RUN % len(ALL_SEEDS)
    return list(ALL_SEEDS[first : first + SEEDS_A_RUN])


@cache
def read_commit():
    """Return the hash of the checked-out commit; 0 in a copy without git."""
    try:
        git = subprocess.run(
            ["git", "rev-parse", "HEAD"], cwd=Path(__file__).parent, capture_output=True, check=True
        )
    except OSError, subprocess.CalledProcessError:
        return "0"
    return git.stdout.decode().strip()


def get_seeds(config):
    return config.getoption("seeds") or choose_seeds(read_commit())


def pytest_addoption(parser):
    parser.addoption(
        "--seeds",
        type=parse_seeds,
        help="the seeds of the simulations: 3,7 or 3-7 or all",
    )


def pytest_report_header(config):
    if config.getoption("tier") in ("quick", "ci"):
        return None
    return f"newcomers: SEEDS={','.join(map(str, get_seeds(config)))}"


def pytest_generate_tests(metafunc):
    if "newcomer_seed" in metafunc.fixturenames:
        metafunc.parametrize("newcomer_seed", get_seeds(metafunc.config))
