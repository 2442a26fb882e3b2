"""`python -m tests.bench compare`: simultaneous votes in this checkout, another and the baseline.

Every round gives each of them a fresh database, playground and process. The playground and the
people are always this checkout's, and the order rotates from round to round.
"""

import asyncio
import time
from contextlib import AsyncExitStack, ExitStack
from typing import NamedTuple

from tests.bench import programs
from tests.bench.burst import LATENCY_MS, slow_api
from tests.bench.clients.people import gather_people
from tests.bench.clients.scripts import EchoText
from tests.bench.report import format_spread, table
from tests.bench.stored import (
    count_envelopes,
    require_stored,
)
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


class Voting:
    """Our bot, as one checkout has it."""

    button, script, database_url = "ballot.cast", ReadyToConfirm(), ""

    def __init__(self, checkout, databases):
        self.name, self._checkout, self._databases = checkout.name, checkout, databases

    def start(self, folder, url, group):
        self.database_url = self._databases.fresh()
        keys = self._checkout.call("open_votes", self.database_url, folder, PEOPLE, group)
        settings = {"PYTHONPATH": self._checkout.root, "KEYS_DIR": keys, "LOG_LEVEL": "WARNING"}
        return programs.bot(folder, url, self.database_url, **settings)

    def check(self):
        """Fail unless every vote is stored."""
        require_stored(f"votes of {self.name}", count_envelopes(self.database_url), PEOPLE)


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
        await asyncio.gather(*(press(person) for person in people))
        wall = time.perf_counter() - began
        await asyncio.sleep(SETTLE_SECONDS)
        _, cpu, server_cpu, foreign_cores = watch.stop()
    subject.check()
    return Result(wall, cpu + server_cpu, foreign_cores)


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


def run(checkouts, kinds, folder, *, rounds):
    """Measure and print."""
    for kind in kinds:
        print(f"{PEOPLE} votes at once, {kind}, each Bot API call {LATENCY_MS} ms", flush=True)
        with ExitStack() as stack:
            subjects = [
                Voting(checkout, stack.enter_context(checkout.migrate_database(kind)))
                for checkout in checkouts
            ]
            subjects.append(Baseline())
            results = {subject.name: [] for subject in subjects}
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
