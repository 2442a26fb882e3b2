"""Run the conversation tests on this checkout and on another, and print what differs.

    python -m tests.replay ../other-checkout tests/zalo tests/voting/casting/test_ballot.py

The other checkout's recording is kept in `.replay` until its source changes. This checkout is
always recorded anew, so `python -m tests.replay .` shows whether two recordings are equal.
The exit code is 0 if nothing differs, 1 if something does, and 2 if the tests could not run.
"""

import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from pathlib import Path

from tests.replay.differences import compare_recordings, write_report
from tests.replay.recordings import Recording, RecordingError, find_or_record, record

ROOT = Path(__file__).parents[2]


def parse_arguments():
    parser = ArgumentParser(
        "python -m tests.replay", description=__doc__, formatter_class=RawDescriptionHelpFormatter
    )
    parser.add_argument("other", type=Path, help="the checkout to compare with")
    parser.add_argument("tests", nargs="*", help="folders or files that both checkouts have")
    parser.add_argument("--workers", default="auto", help="pytest's processes; 0 for only one")
    parser.add_argument("--store", type=Path, default=ROOT / ".replay", help="for the recordings")
    arguments = parser.parse_args()
    if not (arguments.other / "tests" / "stage.py").exists():
        parser.error(f"{arguments.other} is no checkout of this project")
    return arguments


def main():
    arguments = parse_arguments()
    store = arguments.store.resolve()
    this = store / "this"
    try:
        other = find_or_record(arguments.other.resolve(), arguments.tests, store, arguments.workers)
        record(ROOT, arguments.tests, this, arguments.workers)
    except RecordingError as error:
        print(error, file=sys.stderr)
        return 2

    comparison = compare_recordings(Recording(other), Recording(this))
    print(write_report(comparison))
    return 0 if comparison.is_equal else 1


if __name__ == "__main__":
    sys.exit(main())
