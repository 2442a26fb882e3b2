"""The page in Chromium on a slow connection: a first visit, a tap, a photo, and worksheets."""

import asyncio
import re
import tempfile
import time
from functools import partial
from math import floor, log10
from pathlib import Path
from statistics import median

from PIL import ExifTags, Image, ImageChops, ImageDraw, ImageFilter, ImageFont
from playwright.async_api import expect

from bot.database import Database
from bot.page.signing_in.visitor_cookies import name_plain_http_cookie
from models.criteria.rules.validation import MOST_ROWS
from tests.bench import clusters, pages, programs
from tests.bench.clients.slow_link import ROUND_TRIP, SlowLink
from tests.bench.stored import (
    expect_answers,
)
from tests.browser import open_browser
from tests.page.browsing import PHONE
from tests.page.scoring.worksheet import PASTE
from tests.page.tour import PC

ITEMS = 190
PASTED = 40
READING_SECONDS = 0.8
FONT = "handlers/documents/paper/fonts/liberation-serif/LiberationSerif-Regular.ttf"
SENTENCE = "Quyết định số 1386/QĐ-UBND: đơn vị đã giải quyết 98,6% hồ sơ đúng hạn, vượt chỉ tiêu. "
STOPWATCH = """([event, selector]) => {
  const read = () => document.querySelector(selector).textContent;
  const before = read();
  window.elapsed = new Promise((resolve) => addEventListener(event, () => {
    const start = performance.now();
    const check = () =>
      read() === before ? requestAnimationFrame(check) : resolve(performance.now() - start);
    check();
  }, {once: true, capture: true}));
}"""
"""Times from an event until the frame in which an element's text has changed."""
NEXT_FRAME = """() => {
  window.drawn = new Promise((resolve) => addEventListener("keydown", ({timeStamp}) => {
    requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - timeStamp)));
  }, {once: true, capture: true}));
}"""
"""Times from the next key until a frame has been drawn."""


def make_table(count=ITEMS):
    """Return the sample table's rules with so many per-cent items under one heading.

    They add up to 1,000 points if their number is one to two times a power of ten.
    """
    table = clusters.read_sample()
    item = table["sections"][0]["children"][0]["children"][0]
    step = 500 / 10 ** floor(log10(count))
    doubled = round(1000 / step) - count
    points = [2 * step] * doubled + [step] * (count - doubled)
    items = [
        item | {"code": f"I.{number}", "max": most, "name_vi": f"{item['name_vi']} ({number})"}
        for number, most in enumerate(points, 1)
    ]
    section = table["sections"][0] | {"max": sum(points), "children": items}
    empty = {part: table[part] | {"items": []} for part in ("bonus", "deductions")}
    return table | empty | {"sections": [section], "worked_examples": []}


def make_photo(path):
    """Write a 12-megapixel photo of a full A4 page: askew, unevenly lit, with a sensor's noise."""
    size = (3024, 4032)
    paper = Image.new("L", size, 235)
    for line in range(48):
        points = 13 if line < 40 else 9
        font = ImageFont.truetype(Path(programs.ROOT) / FONT, round(points * size[1] / 842))
        text = (SENTENCE * 3)[line : line + 1170 // points]
        ImageDraw.Draw(paper).text((300, 220 + 75 * line), text, 35, font)
    paper = paper.rotate(1.5, Image.Resampling.BICUBIC, fillcolor=90)
    light = Image.linear_gradient("L").resize(size).point(lambda value: 255 - value // 4)
    lit = ImageChops.multiply(paper.filter(ImageFilter.GaussianBlur(1.2)), light)
    bands = [ImageChops.add(lit, Image.effect_noise(size, 7), 1, -x) for x in (124, 128, 138)]
    exif = Image.Exif()
    exif[ExifTags.Base.Orientation] = 6
    Image.merge("RGB", bands).rotate(90, expand=True).save(path, quality=97, exif=exif)


async def time_action(page, link, action, event, selector):
    """Return milliseconds, bytes both ways, and requests other than those of live updates."""
    await asyncio.sleep(READING_SECONDS)
    await page.evaluate(STOPWATCH, [event, selector])
    urls, before = [], link.carried

    def record(request):
        urls.append(request.url)

    page.on("request", record)
    await action()
    elapsed = await page.evaluate("window.elapsed")
    page.remove_listener("request", record)
    return (
        elapsed,
        link.carried - before,
        sum(not re.search("^blob:|/moi|/live", url) for url in urls),
    )


def report(name, samples):
    elapsed, size, requests = map(median, zip(*samples, strict=True))
    print(
        f"{name}: {elapsed:.0f} ms ({elapsed / 1000 / ROUND_TRIP:.2f} round trips), "
        f"{size / 1000:.1f} KB, {requests:.0f} request(s); median of {len(samples)}, "
        f"slowest {max(samples)[0]:.0f} ms",
        flush=True,
    )


async def measure_photo(page, link, folder):
    photo = folder / "photo.jpg"
    choose = partial(page.locator("[type=file]").set_input_files, photo)
    sample = await time_action(page, link, choose, "change", "#card")
    await expect(page.locator("#pending")).to_be_empty()
    report(f"a photo of {photo.stat().st_size / 1e6:.1f} MB", [sample])
    preview = await page.locator('#card a[href^="/xem/"]').first.get_attribute("href")
    with tempfile.NamedTemporaryFile(prefix="thidua-photo-", suffix=".jpg", delete=False) as out:
        out.write(await (await page.request.get(preview, fail_on_status_code=True)).body())
    print(f"  as its reader sees it: {out.name}")


async def measure_grid(page, link, sheet, count, repeats):
    """Open a worksheet of `count` items, save single cells, and paste a column."""
    await page.set_viewport_size(PC)
    began, before = time.perf_counter(), link.carried
    await page.goto(f"/bang/grid.sheet:{sheet}")
    await page.wait_for_selector(".scripted")
    seconds, size = time.perf_counter() - began, (link.carried - before) / 1000
    print(f"opening a worksheet of {count} items: {seconds:.1f} s, {size:.0f} KB", flush=True)

    cells = page.locator('[name^="v."][name$=".result"]')
    await expect(cells).to_have_count(count)
    enter, moves, saves = partial(page.keyboard.press, "Enter"), [], []
    await cells.nth(count // 2).focus()
    for _ in range(repeats):
        await page.keyboard.type("92,5")
        await page.evaluate(NEXT_FRAME)
        saves.append(await time_action(page, link, enter, "keydown", "#summary .figure"))
        moves.append(await page.evaluate("window.drawn"))
    report(f"saving one cell of {count}", saves)
    print(f"  the cursor is in the next cell after {median(moves):.0f} ms")

    await cells.first.focus()
    began = time.perf_counter()
    await page.evaluate(PASTE, "90%\n" * PASTED)
    await expect(cells.first).to_have_value(re.compile("^90"))
    await expect(page.locator("#saving")).to_contain_text("✓")
    print(f"  a pasted column of {PASTED} is saved in {time.perf_counter() - began:.1f} s")
    return saves


async def measure_chat(page, link, sheet, folder, repeats):
    began = time.perf_counter()
    await page.goto("/")
    seconds = time.perf_counter() - began
    await page.evaluate("navigator.serviceWorker.ready")
    print(f"first visit: {link.carried / 1000:.0f} KB, loaded in {seconds:.1f} s", flush=True)

    await page.goto(f"/s/sheet.next:{sheet}")
    tap = page.locator('#card [value^="sheet.set"]').first.click
    taps = [await time_action(page, link, tap, "click", "h1") for _ in range(repeats)]
    report("tap to next question", taps)
    await measure_photo(page, link, folder)
    return taps


async def measure(link, sheet, token, folder, count, repeats):
    server = await asyncio.start_server(link.serve, "127.0.0.1", 0)
    port = server.sockets[0].getsockname()[1]
    url = f"http://127.0.0.1:{port}"
    async with server, open_browser() as browser:
        page = await browser.new_page(viewport=PHONE, base_url=url)
        await page.context.add_cookies(
            [{"name": name_plain_http_cookie(port), "value": token, "url": url}]
        )
        taps = await measure_chat(page, link, sheet, folder, repeats) if count == ITEMS else []
        saves = await measure_grid(page, link, sheet, count, repeats)
        if taps:
            ratio = median(sample[0] for sample in saves) / median(sample[0] for sample in taps)
            print(f"  a cell takes {ratio:.2f} of a tap's time")
    await asyncio.sleep(4 * ROUND_TRIP)  # the closing of the connections crosses the link, too


def serve_and_measure(folder, count, repeats):
    database_url, port = f"sqlite:///{folder}/bench-{count}.db", programs.free_port()
    database = Database(database_url)
    database.upgrade()
    clusters.fill(database, clusters.UNITS, table=make_table(count))
    database.close()
    ((sheet, token),) = pages.give_pages(database_url, 1).items()
    bot = pages.launch(folder, database_url, port)
    try:
        programs.wait_for(port, "/live", bot)
        taps = repeats if count == ITEMS else 0
        with expect_answers(database_url, taps + repeats + min(PASTED, count)):
            asyncio.run(measure(SlowLink(port), sheet, token, folder, count, repeats))
    finally:
        bot.stop()


def run(folder, *, quick):
    """Measure and print."""
    make_photo(folder / "photo.jpg")
    for count in (ITEMS, MOST_ROWS - 1):  # the heading is a row, too
        serve_and_measure(folder, count, 7 if quick else 21)
