"""Uploaded tables: how reading grows, how fast a refusal comes, and what others wait meanwhile."""

import asyncio
from statistics import median
from time import perf_counter

from bot.files.inspection import inspect_upload
from bot.files.worker_pool import Workers, close_idle_workers
from bot.playground.telegram.user_actions import send_user_text
from handlers.criteria.table_file_reader import is_in_senders_layout, read_criteria_rows
from handlers.documents.readers.rows import read_rows
from models.shared.refusals import TooMuchToRead
from tests.databases import OTHER_CLUSTER, SqliteTemplate
from tests.documents.office_files import HEADINGS, make_docx, make_pdf, make_xls, make_xlsx, table
from tests.stage import Stage

MAKERS = {
    "docx": lambda rows: make_docx(table(*rows)),
    "xlsx": make_xlsx,
    "xls": make_xls,
    "pdf": make_pdf,
}


def make_file(kind, count):
    rows = [(str(n + 1), f"Hoàn thành nhiệm vụ {n} được giao", "1") for n in range(count)]
    return MAKERS[kind]([HEADINGS, *rows])


def time_reading(content, *, as_criteria=False):
    """Return the seconds for inspecting and reading a file, and whether it was refused."""
    began = perf_counter()
    try:
        read = Workers().run(inspect_upload, "", content)
        if as_criteria:
            Workers().run(is_in_senders_layout, content, read.kind)
        Workers().run(read_criteria_rows if as_criteria else read_rows, content, read.kind)
    except TooMuchToRead:
        return perf_counter() - began, True
    return perf_counter() - began, False


async def time_answer(stage, phone):
    send_user_text(stage.world, phone.person, phone.chat, "/start")
    began = perf_counter()
    await asyncio.sleep(0)  # a turn that holds the thread is waited for here
    await stage.app.accept(await stage.pull())
    while stage.app.lanes.is_running(phone.user_id):  # noqa: ASYNC110 - only this lane
        await asyncio.sleep(0.001)
    return (perf_counter() - began) * 1000


async def measure_waits(folder):
    (folder / "template").mkdir()
    stage = Stage(SqliteTemplate(folder / "template").copy(folder))
    await stage.begin()
    head, other = await stage.head(), await stage.joins("", cluster=OTHER_CLUSTER)
    waits = {"nothing": [await time_answer(stage, other) for _ in range(50)]}
    for kind, count in (("docx", 12_000), ("xlsx", 12_000), ("docx", 1000), ("pdf", 400)):
        await head.send("/start")
        await head.seeks("Bảng tiêu chí")
        await head.send_file(f"a.{kind}", make_file(kind, count), settle=False)
        times = waits[f".{kind} of {count} rows"] = [await time_answer(stage, other)]
        while stage.app.lanes.is_running(head.user_id):
            times.append(await time_answer(stage, other))
    await stage.end()
    return waits


def run(folder):
    """Print both tables."""
    print("| format | 400 rows | 1,600 rows | ratio | 12,000 rows refused, new worker |")
    print("|---|---|---|---|---|")
    for kind in MAKERS:
        close_idle_workers()
        refusal, refused = time_reading(make_file(kind, 12_000), as_criteria=True)
        files = make_file(kind, 400), make_file(kind, 1600)
        (small, _), (large, too_large) = (min(map(time_reading, [file] * 2)) for file in files)
        assert (refused, too_large) == (True, False)
        print(f"| {kind} | {small:.2f} s | {large:.2f} s | {large / small:.1f} | {refusal:.2f} s |")
    print("\n| a head sends | another cluster waits: median | longest |\n|---|---|---|")
    for name, times in asyncio.run(measure_waits(folder)).items():
        print(f"| {name} | {median(times):.0f} ms | {max(times):.0f} ms |")
