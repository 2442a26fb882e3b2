"""`python -m tests.bench costs`: the costliest turns, letters, papers and commands of a year.

A cost is the processor time and the statements of one transaction, file or command, on SQLite.
`played_year.py` has the story.
"""

import asyncio
import gc
import resource
import shutil
import time
from collections import defaultdict
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial

import pytest
from sqlalchemy import Engine, event

from bot.database import Database
from bot.playground.telegram.state import DEFAULT_TOKEN
from bot.sending import paper_rendering
from bot.sending.file_sender import FileSender
from bot.zalo.quota import Quota
from models.people.tables import Cluster
from tests.bench.counted import CONTROL
from tests.bench.played_year import PlayedYear
from tests.bench.programs import Program, free_port
from tests.databases import SqliteTemplate
from tests.journeys.installation_helpers import install
from tests.zalo.platforms import TOKEN

SIZES = ((10, 40), (60, 400))
"""Units and items."""
SHOWN = 10
PAID_PLAN = 100_000
"""Zalo's messages in a month; sixty units need more than the free plan has."""
TURNS, LETTERS, JOBS, PAPERS, COMMANDS = "turns", "letters", "other jobs", "papers", "commands"
TRANSACTIONS = {
    "Dispatcher.handle_next_update": TURNS,
    "Talk.show.<locals>.open_screen": TURNS,
    "PageReader.run.<locals>.<lambda>": TURNS,
    "LetterSender._claim_with_lease": LETTERS,
    "NotificationSender._claim_with_lease": LETTERS,
    "ReminderJobs._claim_outdated": LETTERS,
    "ZaloChats._prepare": LETTERS,
}


@dataclass(frozen=True, order=True)
class Cost:
    seconds: float
    statements: int


class Meter:
    """Files each cost under its kind, and under the step of the story that has caused it."""

    def __init__(self):
        self.step = ""
        self.statements = 0
        self.costs = defaultdict(partial(defaultdict, list))

    def name_step(self, step):
        self.step = step

    def count_statement(self, _connection, _cursor, sql, *_):
        self.statements += not sql.startswith(CONTROL)

    @contextmanager
    def measure(self, kind, name):
        began = Cost(time.thread_time(), self.statements)
        try:
            yield
        finally:
            statements = 0 if kind == PAPERS else self.statements - began.statements
            self.costs[kind][name].append(Cost(time.thread_time() - began.seconds, statements))

    def attach(self, patch):
        """Measure every transaction, and every file that is rendered outside of one."""
        do, render_file = Database.do, FileSender._render_file
        render_issued = paper_rendering.render_file_from_wording

        def measure_transaction(database, work):
            function = getattr(work, "func", work).__qualname__
            kind = TRANSACTIONS.get(function, JOBS)
            with self.measure(kind, f"{self.step} ({function.partition('.')[0]})"):
                return do(database, work)

        def measure_file(sender, file):
            with self.measure(PAPERS, file.name):
                return render_file(sender, file)

        def measure_issued_paper(*arguments):
            with self.measure(PAPERS, f"one paper of: {self.step}"):
                return render_issued(*arguments)

        patch.setattr(Database, "do", measure_transaction)
        patch.setattr(FileSender, "_render_file", measure_file)
        patch.setattr(paper_rendering, "render_file_from_wording", measure_issued_paper)

    def print_costliest(self):
        for kind in (TURNS, LETTERS, JOBS, PAPERS, COMMANDS):
            named = self.costs[kind]
            costs = [cost for alike in named.values() for cost in alike]
            print(f"\n{len(costs)} {kind}, {sum(cost.seconds for cost in costs):.1f} s in all")
            print(" worst s  statements  times  all s")
            for name in sorted(named, key=lambda name: max(named[name]), reverse=True)[:SHOWN]:
                worst, times = max(named[name]), len(named[name])
                total = sum(cost.seconds for cost in named[name])
                print(f"{worst.seconds:8.2f}{worst.statements:12}{times:7}{total:7.1f}  {name}")


async def play_year(meter, folder, units, items):
    """Play the year; return the database's address, the files' folder and the cluster's code."""
    url = SqliteTemplate(folder, has_samples=False).copy(folder)
    with pytest.MonkeyPatch.context() as patch:
        patch.chdir(folder)
        patch.setenv("XDG_STATE_HOME", str(folder / "state"))
        patch.setenv("ZALO_BOT_TOKEN", TOKEN)
        patch.setenv("TELEGRAM_TOKEN", DEFAULT_TOKEN)
        async with install(url, folder, patch) as installation:
            stage = installation.stage
            stage.quota = Quota(monthly=PAID_PLAN)
            installation.zalo.quota = installation.zalo.daily_quota = PAID_PLAN
            await installation.load_settings()
            meter.attach(patch)
            await PlayedYear(installation, units, items, meter.name_step).play()
            shutil.copytree(stage.store.root, folder / "data" / "files")
            return url, stage.rows(Cluster)[0].code


def measure_commands(meter, folder, url, code):
    """Run each command in a process of its own, on the year that was played."""
    tally = folder / "statements"
    settings = {
        "DATABASE_URL": url,
        "STATEMENTS_FILE": str(tally),
        "WEB_LISTEN": f"127.0.0.1:{free_port()}",
    }
    for command in (
        "status",
        "doctor",
        "admin",
        "files report",
        "backup backup.zip",
        "person Nguyễn",
        f"invite {code}",
        f"cluster export {code}",
        f"criteria export --cluster {code} --year 2026",
        f"record export {code} 2026",
    ):
        tally.write_text("")
        began = measure_children()
        arguments = ("-m", "tests.bench.counted", *command.split())
        program = Program(folder, "command", *arguments, **settings)
        with program.log:
            status = program.process.wait()
        expected = 1 if command == "doctor" else 0  # it finds no chat and no public address
        assert status == expected, (folder / "command.log").read_text()
        cost = Cost(measure_children() - began, tally.stat().st_size)
        meter.costs[COMMANDS][command].append(cost)


def measure_children():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def run(folder, *, quick):
    """Play the year at each size, and print what was costliest."""
    gc.freeze()  # as the program does after its imports
    gc.set_threshold(10_000)
    for units, items in SIZES[:1] if quick else SIZES:
        home = folder / str(units)
        home.mkdir()
        meter = Meter()
        event.listen(Engine, "before_cursor_execute", meter.count_statement)
        url, code = asyncio.run(play_year(meter, home, units, items))
        event.remove(Engine, "before_cursor_execute", meter.count_statement)
        measure_commands(meter, home, url, code)
        print(f"\n== {units} units, {items} items")
        meter.print_costliest()
