"""Prepares databases for `compare`, with the code and schema of the checkout on PYTHONPATH.

It may use only what the benchmarks of released versions offer, too.
"""

import json
import sys
from pathlib import Path

from tests.bench.reminders import template
from tests.bench.votes_talk import Ground


def main(kind, folder, people):
    """For each group id on stdin, print a fresh database; at the next line, its number of votes."""
    with template(kind, Path(folder)) as source:
        while line := sys.stdin.readline():
            ground = Ground(source, Path(folder), int(people))
            ground.group = int(line)
            ground.fill()
            print(json.dumps([ground.url, str(ground.keys)]), flush=True)
            sys.stdin.readline()
            print(ground.envelopes(), flush=True)
            source.drop(ground.url)


if __name__ == "__main__":
    main(*sys.argv[1:])
