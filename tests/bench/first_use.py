"""`python -m tests.bench start`: what the first people wait for, in this checkout and another.

Every round starts each version twice: as a bot with an update waiting at Telegram, and as the demo.
The versions take turns in going first.
"""

import asyncio
import tempfile
import time
from contextlib import AsyncExitStack, ExitStack
from http import HTTPStatus
from http.client import HTTPConnection
from pathlib import Path
from statistics import median

from tests.bench import programs
from tests.bench.clients.people import PATIENCE, gather_people
from tests.bench.report import format_columns, format_spread

ROUNDS = 3
REQUESTS = (
    "bao giờ hết hạn nộp và ai chưa nộp vậy",
    "làm sao để nộp minh chứng cho tiêu chí này",
    "gia hạn cho Sở 2 đến thứ sáu vì đang bận quyết toán",
)
QUIET_SECONDS = 2.0
"""Nobody types for so long after the first answer."""


async def send_and_wait(person, text):
    """Return the seconds from sending a message until its answer."""
    began = time.perf_counter()
    await person.send(text)
    await person.answered()
    return time.perf_counter() - began


async def find_longest_wait(person, meanwhile):
    """Let a person open home again and again until `meanwhile` ends; return the longest wait."""
    task, waits = asyncio.ensure_future(meanwhile), []
    while not task.done():
        waits.append(await send_and_wait(person, "/start"))
    await task
    return max(waits)


async def measure_typed_request(bot, person):
    """Return the bot's mean processor time for a typed request, in seconds."""
    texts = REQUESTS * 10
    began = bot.cpu()
    for text in texts:
        await send_and_wait(person, text)
    return (bot.cpu() - began) / len(texts)


async def measure_bot(checkout, folder, database_url):
    """Time the start, and then what one person waits while another types."""
    async with AsyncExitStack() as stack:
        playground, url = programs.playground(folder)
        stack.callback(playground.stop)
        typist, other = await gather_people(url, 2)
        stack.callback(typist.wire.close)
        stack.callback(other.wire.close)
        await typist.send("/start")
        began = time.perf_counter()
        bot = programs.bot(folder, url, database_url, PYTHONPATH=checkout.root)
        stack.callback(bot.stop)
        await typist.answered()
        figures = {
            "start to the first answer, s": time.perf_counter() - began,
            "… its processor time, s": bot.cpu(),
            "memory after it, MiB": bot.rss(),
        }
        await send_and_wait(other, "/start")
        quiet = await find_longest_wait(other, asyncio.sleep(QUIET_SECONDS))
        first, *later = [
            await find_longest_wait(other, send_and_wait(typist, text)) for text in REQUESTS * 3
        ]
        memory = bot.rss()
        request_seconds = await measure_typed_request(bot, typist)
        return figures | {
            "others' longest wait before anybody types, s": quiet,
            "… at the first typed request, s": first,
            "… at later typed requests, median, s": median(later),
            "… at later typed requests, longest, s": max(later),
            "memory after typed requests, MiB": memory,
            "processor time of a typed request, ms": request_seconds * 1000,
        }


def is_answering(port, path):
    """Say whether a path is served; a redirection to the demo's waiting page does not count."""
    connection = HTTPConnection("127.0.0.1", port, timeout=PATIENCE)
    try:
        connection.request("GET", path)
        return connection.getresponse().status == HTTPStatus.OK
    except ConnectionRefusedError:
        return False
    finally:
        connection.close()


def measure_demo(checkout, folder):
    """Time the demo from its start until its first page has something to press."""
    # The tour's page is served at once, and waits for its state. Older versions have no tour.
    path = "/tour/vi/state" if Path(checkout.root, "bot", "demo", "tour").is_dir() else "/"
    port, began = programs.free_port(), time.perf_counter()
    arguments = ("-m", "bot", "demo", "--port", str(port))
    demo = programs.Program(folder, "demo", *arguments, PYTHONPATH=checkout.root)
    try:
        while not is_answering(port, path):
            if demo.process.poll() is not None or time.perf_counter() > began + 3 * PATIENCE:
                raise SystemExit(f"The demo of {checkout.name} does not start")
            time.sleep(0.1)
        return {
            "demo to its first step, s": time.perf_counter() - began,
            "… the demo's processor time, s": demo.cpu(),
        }
    finally:
        demo.stop()


def format_results(results):
    """Return a table of each version's figures, and of their ratios within a round."""
    columns = dict(results)
    if len(results) > 1:
        columns[" / ".join(results)] = [
            {name: ours[name] / theirs[name] for name in ours}
            for ours, theirs in zip(*results.values(), strict=True)
        ]
    spreads = {
        column: {name: format_spread([figures[name] for figures in rounds]) for name in rounds[0]}
        for column, rounds in columns.items()
    }
    return format_columns("median (range)", spreads)


def run(checkouts, folder, *, rounds):
    """Measure and print."""
    results, order = {checkout.name: [] for checkout in checkouts}, list(checkouts)
    with ExitStack() as stack:
        databases = {}
        for checkout in checkouts:
            databases[checkout] = stack.enter_context(checkout.migrate_database("sqlite"))
            checkout.call("seat_people", databases[checkout].template, 2)
            checkout.call("import_program")
        for number in range(1, rounds + 1):
            for checkout in order:
                home = tempfile.mkdtemp(dir=folder)
                figures = asyncio.run(measure_bot(checkout, home, databases[checkout].fresh()))
                results[checkout.name].append(figures | measure_demo(checkout, home))
                print(f"  round {number}, {checkout.name}", flush=True)
            order.reverse()
    print(format_results(results), flush=True)
