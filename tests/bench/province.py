"""A province on deadline day: half of its people on a worksheet, half in the chat.

`province` serves it from one process on SQLite. `failover` serves it from two on PostgreSQL, and
kills one half-way. Cells are saved at a fixed rate whether the program keeps up or not, and each is
timed from the moment at which it was due. Meanwhile people in the chat type questions.
"""

import asyncio
import gc
import json
import resource
import time
from collections import Counter
from contextlib import AsyncExitStack, ExitStack
from dataclasses import dataclass
from decimal import Decimal
from itertools import cycle
from math import ceil, inf
from random import Random
from types import SimpleNamespace

from tests.bench.checkouts import prepare_each, take_turns
from tests.bench.clients.tabs import POLL_SECONDS, Browser, Chat, Worksheet
from tests.bench.clusters import read_rows
from tests.bench.report import format_columns
from tests.bench.stored import (
    require_stored,
)
from tests.bench.talk import Watch

CLUSTERS = 200
SECONDS = 30
CELLS_PER_CLUSTER = 0.1
"""A second: 20 in a province."""
CELLS_PER_QUESTION = 20
QUESTIONS = (
    "còn mấy ngày nữa thì hết hạn nộp",
    "đơn vị tôi được bao nhiêu điểm rồi",
    "tôi còn việc gì phải làm",
    "cụm mình có những đơn vị nào",
)
ARRIVALS = 40
"""Pages opened a second. A province then takes 50 s, as long as a request is held, so that
the requests are renewed at an even rate."""
OPENING_AT_ONCE = 4
GRACE_SECONDS = 10
"""How long the last cells may take before they count as unanswered."""
SHARED_EVERY = 10
"""With two processes, every tenth worksheet is also open at the other one."""
KILL_AFTER = 0.005
"""Seconds from sending a cell to killing its process, which is then at work on it."""


@dataclass
class Cell:
    """One saved value; times are those of `time.perf_counter`."""

    sheet: Worksheet
    name: str
    value: int
    due: float
    confirmed: float = inf

    @property
    def place(self):
        return self.sheet.sheet_id, self.sheet.cells[self.name]

    async def save(self):
        await self.sheet.answer(self.name, self.value)
        self.confirmed = time.perf_counter()


class Province:
    """The pages of all people, spread evenly over the servers."""

    def __init__(self, servers, scripts, tokens):
        self._servers = servers
        self.pages, self.sheets, self.colleagues = [], [], {}
        self.cells, self.killed_at = [], inf
        self.replies = []
        """The seconds that each typed question took."""
        people, rng = list(tokens.items()), Random(1)  # noqa: S311 - who does what, and when
        rng.shuffle(people)
        ports = [server.port for server in servers]
        for number, (sheet_id, token) in enumerate(people):
            order = ports[::-1] if number // 2 % 2 else ports
            if number % 2:
                self.pages.append(Chat(Browser(order, token), scripts))
                continue
            self.sheets.append(Worksheet(Browser(order, token), scripts, sheet_id))
            self.pages.append(self.sheets[-1])
            # Two in a row, so that changes cross in both directions.
            if len(ports) > 1 and number // 4 % SHARED_EVERY == 0:
                colleague = Worksheet(Browser(order[::-1], token), scripts, sheet_id)
                self.colleagues[sheet_id] = colleague
                self.pages.append(colleague)
        rng.shuffle(self.sheets)  # or each would save at the same point of its wait

    async def arrive(self, start_task):
        """Open every page, and have it follow changes."""
        slots, polling = asyncio.Semaphore(OPENING_AT_ONCE), []

        async def open_page(page):
            await page.open()
            slots.release()
            if isinstance(page, Worksheet) and page.polls:
                polling.append(page)  # later, or they would keep the others from arriving
            else:
                start_task(page.follow())

        async with asyncio.TaskGroup() as opening:
            async for page, _ in pace(self.pages, ARRIVALS):
                await slots.acquire()
                opening.create_task(open_page(page))
        async for page, _ in pace(polling, len(polling) / POLL_SECONDS):
            start_task(page.follow())
        await asyncio.sleep(POLL_SECONDS)

    async def save_cells(self, start_task, count, rate):
        """Let the worksheets take turns with their next items, and the chats with questions.

        Return the tasks of both.
        """
        sheets, saves = cycle(self.sheets), []
        chats, questions = cycle(x for x in self.pages if isinstance(x, Chat)), cycle(QUESTIONS)
        async for number, due in pace(range(count), rate):
            sheet, visit = next(sheets), number // len(self.sheets)
            if visit >= len(sheet.cells):
                raise SystemExit("the worksheets are full: measure for a shorter time")
            self.cells.append(Cell(sheet, list(sheet.cells)[visit], 80 + number % 20, due))
            saves.append(start_task(self.cells[-1].save()))
            if number % CELLS_PER_QUESTION == 0:
                saves.append(start_task(self._ask(next(chats), next(questions), due)))
            victim, *survivors = self._servers
            is_time = survivors and number >= count / 2 and self.killed_at == inf
            if is_time and sheet.browser.port == victim.port:
                await asyncio.sleep(KILL_AFTER)
                self.killed_at = time.perf_counter()
                victim.kill()
        return saves

    async def _ask(self, chat, question, due):
        await chat.send(question)
        self.replies.append(time.perf_counter() - due)

    def list_delays(self, cells):
        """Return the seconds from each confirmation until a colleague's worksheet had the row."""
        delays = []
        for cell in cells:
            if colleague := self.colleagues.get(cell.sheet.sheet_id):
                shown = next((at for at in colleague.refreshed_at if at > cell.due), inf)
                delays.append(max(shown - cell.confirmed, 0) if shown < inf else inf)
        return delays

    async def close(self):
        for page in self.pages:
            await page.browser.close()


async def pace(items, rate):
    """Yield so many items a second, each with the moment at which it was due."""
    began = time.perf_counter()
    for number, item in enumerate(items):
        due = began + number / rate
        await asyncio.sleep(due - time.perf_counter())
        yield item, due


def format_percentiles(seconds):
    """Return p50, p95, p99 and the longest, by nearest rank. What never came ranks last."""
    if not seconds:
        return "–"
    ranked = sorted(seconds)
    picked = (ranked[ceil(len(ranked) * share) - 1] for share in (0.5, 0.95, 0.99, 1))
    return " / ".join("none" if each == inf else f"{each:.3f}" for each in picked)


def count_faults(database_url, cells):
    """Return how many confirmed cells are not stored, and how many cells were written twice."""
    answers = read_rows(database_url, "SELECT sheet_id, code, CAST(answer AS TEXT) FROM entry")
    stored = {(sheet, code): Decimal(json.loads(text)["actual"]) for sheet, code, text in answers}
    lost = sum(stored.get(cell.place) != cell.value for cell in cells if cell.confirmed < inf)
    writes = read_rows(database_url, "SELECT thing, part FROM audit WHERE verb = 'answered'")
    return lost, sum(count > 1 for count in Counter(writes).values())


async def measure(servers, scripts, tokens, database_url, seconds, rate):
    """Return the figures of one version by their names."""
    province, running = Province(servers, scripts, tokens), []
    async with AsyncExitStack() as stack:
        stack.push_async_callback(province.close)
        tasks = await stack.enter_async_context(asyncio.TaskGroup())

        def start_task(work):
            running.append(tasks.create_task(work))
            return running[-1]

        began = time.perf_counter()
        await province.arrive(start_task)
        arrived_in = time.perf_counter() - began
        gc.freeze()  # or pauses to collect among thousands of pages would count as latency
        requests = sum(page.browser.requests for page in province.pages)
        together = SimpleNamespace(cpu=lambda: sum(server.cpu() for server in servers))
        watch, own_cpu = Watch(together, [], database_url), time.process_time()
        saves = await province.save_cells(start_task, round(seconds * rate), rate)
        passed, cpu, database_cpu, foreign_cores = watch.stop()
        own_cpu = time.process_time() - own_cpu
        requests = sum(page.browser.requests for page in province.pages) - requests
        await asyncio.wait(saves, timeout=GRACE_SECONDS)
        if province.colleagues:
            await asyncio.sleep(POLL_SECONDS + 1)
        for task in running:
            task.cancel()
    for server in servers:
        server.kill()  # what was confirmed must not depend on an orderly end
    lost, doubled = count_faults(database_url, province.cells)
    confirmed = sum(cell.confirmed < inf for cell in province.cells)
    require_stored("confirmed cells", confirmed - lost, confirmed)
    return {
        "open pages / seconds to open them": f"{len(province.pages)} / {arrived_in:.0f}",
        "cells sent / confirmed": f"{len(province.cells)} / {confirmed}",
        "confirmed and not stored / written twice": f"{lost} / {doubled}",
        **describe_times(province),
        "typed questions answered": len(province.replies),
        "answering one, s": format_percentiles(province.replies),
        "requests a second": f"{requests / passed:.0f}",
        "cores: the program": f"{cpu / passed:.2f}",
        "cores: PostgreSQL": f"{database_cpu / passed:.2f}" if len(servers) > 1 else "–",
        "cores: the pages / other load": f"{own_cpu / passed:.2f} / {foreign_cores:.2f}",
        "peak MiB of each process": " / ".join(f"{server.peak_mib:.0f}" for server in servers),
    }


def describe_times(province):
    edge, cells = province.killed_at - 1, province.cells  # the kill hits what is under way, too
    phases = {"": cells}
    if edge < inf:
        phases = {
            " before the kill": [cell for cell in cells if cell.due < edge],
            " from the kill on": [cell for cell in cells if cell.due >= edge],
        }
    rows = {}
    for phase, part in phases.items():
        took = [cell.confirmed - cell.due for cell in part]
        rows[f"saving a cell{phase}, s"] = format_percentiles(took)
        if delays := province.list_delays(part):
            rows[f"until a colleague sees it{phase}, s"] = format_percentiles(delays)
    return rows


def raise_file_limit():
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))  # servers inherit it


def run(checkouts, kind, *, clusters, seconds, rounds=1):
    """Let the checkouts take turns, each time on a fresh copy of its database, and print."""
    raise_file_limit()
    rate, measurements = clusters * CELLS_PER_CLUSTER, {}
    print(f"{clusters} clusters on {kind}, {rate:g} cells a second for {seconds} s", flush=True)
    with ExitStack() as stack:

        def fill(checkout):
            databases = stack.enter_context(checkout.migrate_database(kind))
            return databases, checkout.call("open_sheets", databases.template, clusters)

        filled = prepare_each(checkouts, fill)
        for number, checkout in take_turns(checkouts, rounds):
            databases, tokens = filled[checkout.name]
            url = databases.fresh()
            with checkout.serve(url, 1 if kind == "sqlite" else 2) as servers:
                work = measure(servers, checkout.scripts, tokens, url, seconds, rate)
                measurements[f"{checkout.name}, round {number}"] = asyncio.run(work)
    print(format_columns("times are p50 / p95 / p99 / longest", measurements))
