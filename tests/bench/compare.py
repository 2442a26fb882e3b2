"""`python -m tests.bench compare`: simultaneous votes in this checkout, another and the baseline.

Every round gives each of them a fresh database, playground and process. The playground and the
people are always this checkout's, and the order rotates from round to round.
"""

import asyncio
import json
import os
import subprocess
import sys
import tempfile
import time
from contextlib import AsyncExitStack, ExitStack, closing
from pathlib import Path
from statistics import median
from typing import NamedTuple

from tests.bench import programs
from tests.bench.burst import LATENCY_MS, slow_api
from tests.bench.people import gather_people
from tests.bench.report import table
from tests.bench.scripts import EchoText
from tests.bench.talk import Watch, prepare
from tests.bench.votes_talk import Ballot, make_group, pick
from tests.secrecy.town import FIRST_USER

PEOPLE = 200
SETTLE_SECONDS = 0.5
"""Processor time is counted for so long after the last screen, to include the last commit."""


class Result(NamedTuple):
    """One round of one bot. Times are in seconds; `cpu` includes the database server's."""

    wall: float
    cpu: float
    foreign_cores: float


class ReadyToConfirm(Ballot):
    """Opens the ballot and chooses, so that only the confirmation is left."""

    async def prepare(self, person):
        await super().prepare(person)
        await pick(person, person.id % 3)


class Baseline:
    """The echo bot."""

    name, button, script, database_url = "baseline", "a", EchoText(), ""

    def start(self, folder, url, _group):
        return programs.echo(folder, url)

    def check(self):
        """It has no votes to count."""


class Checkout:
    """Our bot, as one checkout has it."""

    button, script, database_url = "ballot.cast", ReadyToConfirm(), ""

    def __init__(self, name, root, kind, folder):
        self.name, self.root = name, str(root)
        script, own = Path(__file__).with_name("compare_worker.py"), tempfile.mkdtemp(dir=folder)
        self.worker = subprocess.Popen(
            [sys.executable, "-P", script, kind, own, str(PEOPLE)],
            cwd=own,
            env=os.environ | {"PYTHONPATH": self.root},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )

    def _ask(self, line):
        print(line, file=self.worker.stdin, flush=True)
        return json.loads(self.worker.stdout.readline())

    def start(self, folder, url, group):
        self.database_url, keys = self._ask(group)
        settings = {"PYTHONPATH": self.root, "KEYS_DIR": keys, "LOG_LEVEL": "WARNING"}
        return programs.bot(folder, url, self.database_url, **settings)

    def check(self):
        """Fail unless every vote is stored."""
        if (votes := self._ask("count")) != PEOPLE:
            raise RuntimeError(f"{self.name} has stored {votes} of {PEOPLE} votes")

    def close(self):
        self.worker.communicate()


async def measure_round(subject, folder):
    """Let everybody press at once, and wait until everybody sees the changed message."""

    async def press(person):
        await person.chooses(subject.button)
        await person.sees(subject.button, gone=True)

    async with AsyncExitStack() as stack:
        playground, url = programs.playground(folder)
        stack.callback(playground.stop)
        people = await gather_people(url, PEOPLE, FIRST_USER)
        for person in people:
            stack.callback(person.wire.close)
        bot = subject.start(folder, url, await make_group(url))
        stack.callback(bot.stop)
        await prepare(people, subject.script)
        await slow_api(url, LATENCY_MS)
        watch, began = Watch(bot, [playground], subject.database_url), time.perf_counter()
        await asyncio.gather(*(press(each) for each in people))
        wall = time.perf_counter() - began
        await asyncio.sleep(SETTLE_SECONDS)
        _, cpu, server_cpu, foreign_cores = watch.stop()
    subject.check()
    return Result(wall, cpu + server_cpu, foreign_cores)


def format_spread(values):
    """Return the median and the range."""
    return f"{median(values):.2f} ({min(values):.2f}–{max(values):.2f})"


def format_results(results):
    """Return a table of each bot's times, and of their ratios within a round."""
    rows = [
        [name, *(format_spread(column) for column in zip(*rounds, strict=True))]
        for name, rounds in results.items()
    ]
    names = list(results)
    for at, name in enumerate(names):
        for other in names[at + 1 :]:
            pairs = list(zip(results[name], results[other], strict=True))
            wall = format_spread([one.wall / two.wall for one, two in pairs])
            cpu = format_spread([one.cpu / two.cpu for one, two in pairs])
            rows.append([f"{name} / {other}", wall, cpu, "–"])
    return table(["median (range)", "wall time, s", "processor time, s", "other load, cores"], rows)


def run(kinds, folder, *, other, rounds):
    """Measure and print. `other` is the path of another checkout, or None."""
    roots = {"this checkout": programs.ROOT} | ({other.name: other} if other else {})
    for kind in kinds:
        print(f"{PEOPLE} votes at once, {kind}, each Bot API call {LATENCY_MS} ms", flush=True)
        with ExitStack() as stack:
            subjects = [
                stack.enter_context(closing(Checkout(name, root, kind, folder)))
                for name, root in roots.items()
            ]
            subjects.append(Baseline())
            results = {each.name: [] for each in subjects}
            for number in range(1, rounds + 1):
                for subject in subjects:
                    result = asyncio.run(measure_round(subject, folder))
                    results[subject.name].append(result)
                    print(
                        f"  round {number}, {subject.name}: {result.wall:.2f} s,"
                        f" processor {result.cpu:.2f} s",
                        flush=True,
                    )
                subjects.append(subjects.pop(0))
        print(format_results(results), flush=True)
