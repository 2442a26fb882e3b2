"""A rush: 500 people open the link of a reminder about their sheet, and keep the page open.

They come within ten seconds, and then all at once, which shows how many pages a second the program
can open. Their browsers have the styles and scripts from an earlier visit.
"""

import asyncio
import time
from collections import defaultdict
from contextlib import AsyncExitStack, ExitStack
from math import inf

from tests.bench.checkouts import prepare_each, take_turns
from tests.bench.clients.tabs import Browser, Chat
from tests.bench.province import pace, raise_file_limit
from tests.bench.report import format_columns, format_spread

CLUSTERS = 50
ARRIVALS = {"50 a second": 50, "all at once": inf}


async def open_links(server, scripts, tokens, rate):
    """Return the figures of one rush. A page that fails, or is not the sheet, raises an error."""
    following = []
    async with AsyncExitStack() as stack, asyncio.TaskGroup() as tasks:

        async def open_link(sheet_id, token, due):
            chat = Chat(Browser([server.port], token), scripts)
            stack.push_async_callback(chat.browser.close)
            address = await chat.open_link(f"sheet.next:{sheet_id}")
            if not address.startswith("/s/sheet."):
                raise RuntimeError(f"the link has led to {address!r}")
            following.append(tasks.create_task(chat.follow()))
            return time.perf_counter() - due

        began, cpu = time.perf_counter(), server.cpu()
        visits = [
            tasks.create_task(open_link(*person, due))
            async for person, due in pace(tokens.items(), rate)
        ]
        waits = await asyncio.gather(*visits)
        figures = {
            "pages a second": len(waits) / (time.perf_counter() - began),
            "longest wait, s": max(waits),
            "processor time a page, ms": (server.cpu() - cpu) * 1000 / len(waits),
        }
        for task in following:
            task.cancel()
    return figures


def run(checkouts, *, clusters, rounds):
    """Let the checkouts take turns, each time with a new process, and print."""
    raise_file_limit()
    measured = {checkout.name: defaultdict(list) for checkout in checkouts}
    with ExitStack() as stack:

        def fill(checkout):
            url = stack.enter_context(checkout.migrate_database("sqlite")).template
            return url, checkout.call("open_sheets", url, clusters)

        filled = prepare_each(checkouts, fill)
        for _, checkout in take_turns(checkouts, rounds):
            url, tokens = filled[checkout.name]
            with checkout.serve(url) as (server,):
                for arrival, rate in ARRIVALS.items():
                    figures = asyncio.run(open_links(server, checkout.scripts, tokens, rate))
                    for name, value in figures.items():
                        measured[checkout.name][f"{arrival}: {name}"].append(value)
    columns = {
        version: {name: format_spread(values) for name, values in figures.items()}
        for version, figures in measured.items()
    }
    print(format_columns(f"{len(tokens)} people; median (range)", columns))
