"""Run the benchmarks of docs/benchmarks.md. Without a part, measure its main tables.

These parts measure this checkout and, with --other, another one in the same run:

    province    2,000 open pages and 20 cells and a typed question a second, on SQLite
    failover    the same on PostgreSQL with two processes, of which one is killed
    rush        500 people open a reminder's link, on SQLite
    untouched   the requests of pages that nobody touches, in Chromium
    conference  opening a vote for 30 phones, and casting
    compare     200 simultaneous votes, also beside the baseline (an echo bot as durable as ours)
    growth      pasting a column and "all remaining hands", at ten times the size
    pastes      a table that is pasted into a chat in 6 and in 60 pieces
    home        the statements and processor time of the demo's heaviest home screens
    start       the first answer, the first typed request and the demo's first step

    git worktree add --detach ../released <commit>
    python -m tests.bench compare --other ../released --database sqlite --rounds 5
"""

import argparse
import asyncio
import tempfile
from dataclasses import dataclass, field
from decimal import Decimal
from pathlib import Path

from bot.database import Database
from models.scoring.tables import Entry
from tests.bench import (
    browser,
    compare,
    conference,
    costs,
    decade,
    first_use,
    growth,
    home,
    pages,
    pair,
    pastes,
    programs,
    province,
    report,
    rush,
    turns,
    untouched,
    votes,
)
from tests.bench.burst import a_then_b, bursts
from tests.bench.checkouts import open_checkouts
from tests.bench.clients.people import gather_people
from tests.bench.clients.scripts import EchoPress, EchoText, SheetPress, SheetText
from tests.bench.clusters import Source
from tests.bench.files import documents, standings, uploads
from tests.bench.reminding import reminders
from tests.bench.start import drop_pending, first_answers, letters
from tests.bench.stored import (
    expect_answers,
    expect_script_stored,
)
from tests.bench.talk import Watch, prepare, quietest

COMPARING = (
    "province",
    "failover",
    "rush",
    "untouched",
    "conference",
    "compare",
    "growth",
    "pastes",
    "home",
    "start",
)


@dataclass
class Plan:
    """How much is measured."""

    crowds: tuple = (1, 50, 500)
    seconds: float = 8.0
    bursts: int = 5
    crowd_of_burst: tuple = (30, 200)
    doubles: int = 60
    turns: int = 2000
    letters: int = 1000
    papers: int = 20
    starts: int = 3

    @property
    def people(self):
        """Everybody who takes part in something."""
        return max(*self.crowds, *self.crowd_of_burst, self.doubles)


QUICK = Plan(
    crowds=(1, 50),
    seconds=2.0,
    bursts=1,
    crowd_of_burst=(30,),
    turns=200,
    letters=100,
    starts=1,
    papers=3,
)


@dataclass
class Found:
    """Everything that was measured of one bot."""

    talks: dict = field(default_factory=dict)
    idle: float = 0.0
    start: float = 0.0
    bursts: dict = field(default_factory=dict)
    wrong: tuple = ()
    turns: list = field(default_factory=list)
    letters: tuple = ()


async def measure_talks(found, plan, people, ours, others, scripts, database_url=""):
    """Each script with each crowd."""
    for name, script in scripts:
        for crowd in plan.crowds:
            taking_part = people[:crowd]
            await prepare(taking_part, script)
            with expect_script_stored(database_url, script):
                figures = await quietest(
                    taking_part, script, plan.seconds, lambda: Watch(ours, others, database_url)
                )
            found.talks[name, crowd] = figures
            print(f"  {name} {crowd}: {figures}", flush=True)


async def measure_echo(folder, plan):
    """The baseline."""
    measurements = Found()
    ground, url = programs.playground(folder)
    try:
        people = await gather_people(url, max(plan.crowds))
        measurements.start = await first_answers(
            folder, url, people[0], lambda: programs.echo(folder, url), plan.starts
        )
        bot = programs.echo(folder, url)
        try:
            await prepare(people[:1], EchoText())
            measurements.idle = bot.rss()
            scripts = [("text", EchoText()), ("press", EchoPress())]
            await measure_talks(measurements, plan, people, bot, [ground], scripts)
        finally:
            bot.stop()
    finally:
        ground.stop()
    return measurements


async def measure_ours(folder, plan, source):
    """Our bot on one database."""
    measurements = Found()
    ground, url = programs.playground(folder)
    database_url = source.fresh()
    try:
        people = await gather_people(url, plan.people)
        measurements.start = await first_answers(
            folder, url, people[0], lambda: programs.bot(folder, url, database_url), plan.starts
        )
        bot = programs.bot(folder, url, database_url)
        try:
            await prepare(people[:1], SheetText())
            measurements.idle = bot.rss()
            await measure_bursts(measurements, plan, url, people, database_url)
            scripts = [("text", SheetText()), ("press", SheetPress())]
            await measure_talks(measurements, plan, people, bot, [ground], scripts, database_url)
        finally:
            bot.stop()
    finally:
        ground.stop()
        source.drop(database_url)
    return measurements


async def measure_bursts(found, plan, url, people, database_url):
    """Many at once: how soon, and whether the last press won."""
    found.wrong = await wrong_values(url, people[: plan.doubles], database_url)
    print("  A then B:", found.wrong, flush=True)
    for crowd in plan.crowd_of_burst:
        with expect_answers(database_url, crowd * plan.bursts):
            found.bursts[crowd] = await bursts(url, people[:crowd], plan.bursts)
        print(f"  burst of {crowd}:", found.bursts[crowd], flush=True)


async def wrong_values(url, people, database_url):
    """How many of how many ended with another value than the one they pressed last."""
    meant = await a_then_b(url, people)
    database = Database(database_url)
    try:
        wrong = 0
        for _, sheet_id, _number, value, _version in meant:
            entry = database.do(lambda s, sheet=int(sheet_id): s.get(Entry, (sheet, "I.1.1")))
            wrong += entry is None or Decimal(entry.answer["actual"]) != Decimal(value)
    finally:
        database.close()
    return wrong, len(meant)


def measure_turns(plan, source):
    """A turn by itself."""
    url = source.fresh()
    try:
        return turns.measure(url, plan.turns)
    finally:
        source.drop(url)


def profile_turns(kind, folder, times):
    """Where a turn's time goes."""
    source = Source(kind, folder, 10)
    url = source.fresh()
    try:
        return turns.profile(url, times)
    finally:
        source.drop(url)
        source.close()


async def measure_letters(folder, plan, kind):
    """Letters that wait to be sent."""
    source = Source(kind, folder, plan.letters // 2, letters=True)
    ground, url = programs.playground(folder)
    database_url = source.fresh()
    try:
        people = await gather_people(url, plan.letters // 2)
        for person in people:  # nobody can be written to who has not written first
            await person.send("/start")
            person.wire.close()
        await drop_pending(url)
        return await letters(folder, url, database_url, plan.letters)
    finally:
        ground.stop()
        source.drop(database_url)
        source.close()


async def measure(kinds, plan, parts):
    """Everything, the echo bot first."""
    measurements = {}
    with tempfile.TemporaryDirectory(prefix="thidua-bench-") as folder:
        if "talks" in parts:
            print("echo", flush=True)
            measurements["echo"] = await measure_echo(folder, plan)
        for kind in kinds:
            print(kind, flush=True)
            source = Source(kind, folder, plan.people)
            try:
                measurements[kind] = (
                    await measure_ours(folder, plan, source) if "talks" in parts else Found()
                )
                if "turns" in parts:
                    measurements[kind].turns = measure_turns(plan, source)
            finally:
                source.close()
            if "letters" in parts:
                measurements[kind].letters = await measure_letters(folder, plan, kind)
    return measurements


def parse_checkout(text):
    """Return the absolute path of a checkout. A wrong one would measure the installed package."""
    root = Path(text).resolve()
    if not (root / "tests" / "bench" / "votes_talk.py").is_file():
        raise argparse.ArgumentTypeError(f"{text} is not a checkout with the votes benchmark")
    return root


def parse_count(text):
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"{text} is not a positive whole number")
    return int(text)


def compare_checkouts(chosen, checkouts, kinds, folder):
    """Run one of the parts that take --other."""
    rounds = chosen.rounds or (2 if chosen.quick else 5)
    seconds = chosen.seconds or (10 if chosen.quick else None)
    if chosen.part == "compare":
        compare.run(checkouts, kinds, folder, rounds=rounds)
    elif chosen.part == "conference":
        conference.run(checkouts, kinds, rounds=rounds)
    elif chosen.part == "home":
        home.run(checkouts, folder, rounds=rounds)
    elif chosen.part == "growth":
        growth.run(checkouts, quick=chosen.quick)
    elif chosen.part == "pastes":
        pastes.run(checkouts, rounds=chosen.rounds or pastes.ROUNDS)
    elif chosen.part == "start":
        first_use.run(checkouts, folder, rounds=chosen.rounds or first_use.ROUNDS)
    elif chosen.part == "rush":
        clusters = chosen.clusters or (5 if chosen.quick else rush.CLUSTERS)
        rush.run(checkouts, clusters=clusters, rounds=rounds)
    elif chosen.part == "untouched":
        untouched.run(checkouts, seconds=seconds or untouched.SECONDS)
    else:
        province.run(
            checkouts,
            "sqlite" if chosen.part == "province" else "postgresql",
            clusters=chosen.clusters or (10 if chosen.quick else province.CLUSTERS),
            seconds=seconds or province.SECONDS,
            rounds=chosen.rounds or 1,
        )


def main():
    """Measure, print, and write the page if asked."""
    options = argparse.ArgumentParser(
        prog="python -m tests.bench",
        description=__doc__,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    options.add_argument(
        "part",
        nargs="?",
        choices=(
            *COMPARING,
            *reminders.PARTS,
            "votes",
            "pages",
            "pair",
            "profile",
            "decade",
            "costs",
            "browser",
            "uploads",
        ),
        help="one part by itself",
    )
    options.add_argument("--quick", action="store_true", help="fewer people, shorter windows")
    options.add_argument("--database", choices=("sqlite", "postgresql", "both"), default="both")
    options.add_argument(
        "--only", choices=("talks", "turns", "letters", "documents"), help="one part alone"
    )
    options.add_argument(
        "--write", action="store_true", help="put the tables into docs/benchmarks.md"
    )
    options.add_argument("--other", type=parse_checkout, help="the path of another checkout")
    options.add_argument(
        "--rounds",
        type=parse_count,
        help="compare, conference, home, rush (5; --quick: 2), start, pastes (3), province (1)",
    )
    options.add_argument(
        "--clusters", type=parse_count, help="province, failover (200), rush (50): how many"
    )
    options.add_argument(
        "--seconds",
        type=parse_count,
        help="province, failover (30), untouched (60): how long (with --quick, 10)",
    )
    chosen = options.parse_args()
    kinds = ("sqlite", "postgresql") if chosen.database == "both" else (chosen.database,)
    parts = (chosen.only,) if chosen.only else ("talks", "turns", "letters", "documents")
    if chosen.part:
        with tempfile.TemporaryDirectory(prefix="thidua-bench-") as folder:
            if chosen.part == "profile":
                for kind in kinds:
                    print(
                        kind, profile_turns(kind, folder, 50 if chosen.quick else 400), sep="\n\n"
                    )
            elif chosen.part in COMPARING:
                with open_checkouts(chosen.other, Path(folder)) as checkouts:
                    compare_checkouts(chosen, checkouts, kinds, Path(folder))
            elif chosen.part == "decade":
                decade.run(Path(folder), quick=chosen.quick)
            elif chosen.part == "costs":
                costs.run(Path(folder), quick=chosen.quick)
            elif chosen.part == "browser":
                browser.run(Path(folder), quick=chosen.quick)
            elif chosen.part == "uploads":
                uploads.run(Path(folder))
            elif chosen.part == "pair":
                pair.run(Path(folder), quick=chosen.quick)
            elif chosen.part in ("votes", "pages"):
                run = votes.run if chosen.part == "votes" else pages.run
                run(kinds, Path(folder), quick=chosen.quick)
            else:
                reminders.run(chosen.part, kinds, Path(folder), quick=chosen.quick)
        return
    plan = QUICK if chosen.quick else Plan()
    measurements = asyncio.run(measure(() if chosen.only == "documents" else kinds, plan, parts))
    tables = report.tables(measurements)
    if "documents" in parts:
        tables += "\n\n" + report.standings(standings.measure(plan.papers))
        tables += "\n\n" + report.papers(documents.measure(plan.papers))
    print(tables)
    if chosen.write:
        report.write(Path(programs.ROOT) / "docs" / "benchmarks.md", tables)


if __name__ == "__main__":
    main()
