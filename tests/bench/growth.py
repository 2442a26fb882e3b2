"""`python -m tests.bench growth`: how much more work ten times the size is, on SQLite.

A column is pasted into a worksheet of the running program. "All remaining hands" is measured twice:
its action alone, and the head's whole press, whose screen adds work that hardly grows.
"""

import asyncio
from contextlib import ExitStack
from itertools import product
from statistics import median

from tests.bench.browser import make_table
from tests.bench.checkouts import prepare_each
from tests.bench.clients.tabs import Browser, Worksheet
from tests.bench.report import format_columns, format_spread
from tests.bench.stored import (
    expect_answers,
)

ROUNDS = 5
PATIENCE_SECONDS = 20
"""A version that has spent this long on pasting takes no further round."""
SETTLE_SECONDS = 1.1
"""The program's jobs run every second, and what a paste leaves them is not the next one's work."""


class Pasting:
    """One version with a small and a large table; each paste has an empty sheet."""

    def __init__(self, stack, checkout, sizes):
        self._scripts, self.spent = checkout.scripts, 0.0
        url = stack.enter_context(checkout.migrate_database("sqlite")).template
        self._url = url
        self._people = {
            size: checkout.call("open_sheets", url, 1, make_table(size), size) for size in sizes
        }
        (self._server,) = stack.enter_context(checkout.serve(url, counted=True))

    async def paste(self, size):
        """Return the processor seconds and the statements of pasting a whole column."""
        sheet_id, token = self._people[size].popitem()
        server, browser = self._server, Browser([self._server.port], token)
        try:
            sheet = Worksheet(browser, self._scripts, sheet_id)
            await sheet.open()
            if len(sheet.cells) != size:
                raise RuntimeError(f"the worksheet has {len(sheet.cells)} of {size} cells")
            await asyncio.sleep(SETTLE_SECONDS)
            with expect_answers(self._url, size):
                cpu, statements = server.cpu(), server.count_statements()
                await sheet.save(dict.fromkeys(sheet.cells, "90"))
                cpu, statements = server.cpu() - cpu, server.count_statements() - statements
        finally:
            await browser.close()
        self.spent += cpu
        return cpu, statements


def make_samples(checkouts, sizes):
    return {checkout.name: {size: [] for size in sizes} for checkout in checkouts}


def measure_pasting(checkouts, sizes):
    """Return each version's samples by size."""
    samples = make_samples(checkouts, sizes)
    with ExitStack() as stack:
        versions = prepare_each(checkouts, lambda checkout: Pasting(stack, checkout, sizes))
        for version in versions.values():
            asyncio.run(version.paste(sizes[0]))  # compiles the statements and templates
        for _ in range(ROUNDS):
            for name, version in versions.items():
                for size in sizes if version.spent < PATIENCE_SECONDS else ():
                    samples[name][size].append(asyncio.run(version.paste(size)))
    return samples


def measure_hands(checkouts, sizes):
    """Return each version's samples by size: those of the action, and those of the press."""
    actions, presses = make_samples(checkouts, sizes), make_samples(checkouts, sizes)
    with ExitStack() as stack:

        def open_votes(checkout):
            databases = stack.enter_context(checkout.migrate_database("sqlite"))
            urls = {size: databases.fresh() for size in sizes}
            return {
                size: (url, *checkout.call("open_named_votes", url, size, ROUNDS + 1))
                for size, url in urls.items()
            }

        meetings = prepare_each(checkouts, open_votes)
        for number in range(ROUNDS + 1):
            for checkout, size in product(checkouts, sizes):
                url, head, motions = meetings[checkout.name][size]
                action, press = checkout.call("enter_all_hands", url, head, motions[number], size)
                if number:  # the first compiles the statements
                    actions[checkout.name][size].append(action)
                    presses[checkout.name][size].append(press)
    return actions, presses


def describe(samples):
    """Return the work at both sizes, and its ratio within a round."""
    rows = {}
    for size, size_samples in samples.items():
        rows[f"{size}: processor ms"] = format_spread([cpu * 1000 for cpu, _ in size_samples], 0)
        rows[f"{size}: statements"] = f"{median(count for _, count in size_samples):,.0f}"
    pairs = list(zip(*samples.values(), strict=True))
    for at, name in enumerate(("processor time", "statements")):
        rows[f"ratio of {name}"] = format_spread(
            [large[at] / small[at] for small, large in pairs], 1
        )
    return rows | {"rounds": len(pairs)}


def print_samples(title, samples):
    columns = {name: describe(version_samples) for name, version_samples in samples.items()}
    print(format_columns(title, columns), end="\n\n", flush=True)


def run(checkouts, *, quick):
    """Measure and print."""
    pastes = measure_pasting(checkouts, (10, 100) if quick else (100, 1000))
    print_samples("pasting a column, by items", pastes)
    actions, presses = measure_hands(checkouts, (5, 50) if quick else (30, 300))
    print_samples("all remaining hands, by units: the action", actions)
    print_samples("all remaining hands, by units: the whole press", presses)
