"""`python -m tests.bench pair`: one program and two on the same PostgreSQL, turns a second."""

import subprocess
import sys
import time
from statistics import median

from tests.bench.clusters import FIRST_PERSON, Source
from tests.bench.programs import ROOT
from tests.bench.stored import (
    require_stored,
)
from tests.bench.turns import Desk

SECONDS = 6
OTHER_CLUSTER = 11
"""People after whom the next cluster begins: the two programs have nothing to wait for."""


class Answering:
    """One person who opens an item and answers it, again and again."""

    def __init__(self, url, person):
        self.desk = Desk(url, person=person)
        self.desk.take("/start")
        self.desk.settle()
        for prefix in ("sheet.next", "sheet.part", "sheet.item"):
            if payloads := self.desk.payloads(prefix):
                self.desk.take(payloads[0])
        self.item, self.answers = payloads[0], 0
        self.desk.take(self.desk.payloads("sheet.set")[-1])  # whatever an earlier round has left

    def turns(self, seconds):
        """How many turns a second."""
        version = self._read_version()
        began, done = time.perf_counter(), 0
        while time.perf_counter() < began + seconds:
            self.desk.take(self.item)
            self.desk.take(self.desk.payloads("sheet.set")[self.answers % 4])
            self.answers += 1
            done += 2
        rate = done / (time.perf_counter() - began)
        require_stored("answers", self._read_version() - version, done // 2)
        return rate

    def _read_version(self):
        """Return how often the item has been written; the other program writes its own."""
        self.desk.take(self.item)
        return int(self.desk.payloads("sheet.set")[0].rpartition(":")[2])


def side_by_side(url, count):
    """Turns a second of so many programs together."""
    command = [sys.executable, "-m", "tests.bench.pair", url]
    programs = [
        subprocess.Popen(
            [*command, str(FIRST_PERSON + number * OTHER_CLUSTER)],
            cwd=ROOT,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )
        for number in range(count)
    ]
    for program in programs:
        program.stdout.readline()  # warm
    for program in programs:
        program.stdin.close()
    return sum(float(program.stdout.read()) for program in programs)


def run(folder, *, quick):
    """In turns, so that both meet the same machine."""
    source = Source("postgresql", folder, 2 * OTHER_CLUSTER)
    url = source.fresh()
    try:
        rates = [(side_by_side(url, 1), side_by_side(url, 2)) for _ in range(2 if quick else 5)]
    finally:
        source.drop(url)
        source.close()
    for one, two in rates:
        print(f"one {one:.0f} turns/s, two {two:.0f}: {two / one:.2f}", flush=True)
    print(f"two programs / one, median: {median(two / one for one, two in rates):.2f}")


def main(url, person):
    """One of the programs: ready, then at work when its input ends."""
    answering = Answering(url, int(person))
    answering.turns(1)
    print("ready", flush=True)
    sys.stdin.read()
    print(answering.turns(SECONDS), flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
