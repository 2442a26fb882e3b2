"""Makes every picture of the guides, the README and the docs: `make screenshots`."""

import asyncio
import re
import tempfile
from contextlib import asynccontextmanager
from io import BytesIO
from pathlib import Path

from PIL import Image, ImageDraw
from playwright.async_api import expect
from sqlmodel import update

from bot.page.guides import MANUAL
from models.shared.messaging_tables import PageLetter
from tests.criteria.own_tables import DOCX, word_file
from tests.databases import SqliteTemplate
from tests.late_starter.late_cluster import CODE, import_late_cluster
from tests.page.chat_pictures import STORIES, photograph_jobs
from tests.page.demo_pictures import photograph_demo
from tests.page.english_story import EnglishStory
from tests.page.tour import PHONE, PRIMARY, Tour, open_tour
from tests.stage import EVERYBODY, Stage
from tests.year.schedule_talk_helpers import move_clock

DOCS = Path(__file__).parents[2] / "docs"
COLLAGES = {
    "page": (("home", "item", "receipt", "ballot", "chair"), ("grid", "result")),
    "reminders": (("reminder", "sheet", "board"),),
}
MARGIN = 20
WIDE = PHONE | {"width": 4 * PHONE["width"] + 3 * MARGIN}


async def begin_late(tour):
    """A head joins on 25 December and sends her own criteria table."""
    stage, page = tour.stage, tour.page
    move_clock(stage, "25/12 09:00")
    with tempfile.TemporaryDirectory() as folder:
        stage.do(lambda session: import_late_cluster(session, Path(folder), stage.clock()))
    await page.goto(f"/vao#{stage.code_for('Chữ thập đỏ', cluster=CODE)}")
    await page.click(".primary")
    await page.wait_for_selector(PRIMARY)
    yield "join"
    await tour.press(PRIMARY)
    await tour.press(PRIMARY)
    await tour.press(".top [value^=home]")
    yield "start"
    await tour.press("#card [value^=criteria]")
    file = {"name": "Bảng tiêu chí.docx", "mimeType": DOCX, "buffer": word_file()}
    await tour.attach(file)
    await expect(page.locator("#card")).to_contain_text("khớp với tệp")
    yield "criteria"


@asynccontextmanager
async def open_fresh_tour():
    """Open a phone's browser on a fresh database."""
    with tempfile.TemporaryDirectory() as template, tempfile.TemporaryDirectory() as folder:
        stage = Stage(SqliteTemplate(Path(template)).copy(Path(folder)), EVERYBODY)
        await stage.begin()
        async with open_tour(stage, bypass_csp=True) as tour:
            yield tour
        await stage.end()


def read_picture(content):
    return Image.open(BytesIO(content)).convert("RGB")


def assemble(shots, rows):
    """Lay the screenshots out in rows, with rounded corners."""
    step = PHONE["height"] + MARGIN
    size = (len(rows[0]) * (PHONE["width"] + MARGIN) + MARGIN, len(rows) * step + MARGIN)
    picture = Image.new("RGB", size, "#c9d0da")
    for row, names in enumerate(rows):
        left = MARGIN
        for shot in (shots[name] for name in names):
            mask = Image.new("L", shot.size)
            ImageDraw.Draw(mask).rounded_rectangle((0, 0, *shot.size), 14, fill=255)
            picture.paste(shot, (left, MARGIN + row * step), mask)
            left += shot.width + MARGIN
    return picture


def find_wanted(folder):
    """Return the names of the pictures that a folder's pages show."""
    text = "".join(page.read_text("utf-8") for page in folder.glob("*.md"))
    return set(re.findall(r"\]\(([\w-]+)\.png\)", text))


def mark_letters_seen(stage):
    """Keep earlier letters out of the next picture, however fast the story is played."""
    unseen = update(PageLetter).filter_by(seen_at=None)
    stage.do(lambda session: session.execute(unseen.values(seen_at=stage.clock())))


async def illustrate_guides():
    """Make the Vietnamese pictures."""
    shots = {}
    for story in (begin_late, Tour.score, Tour.vote):
        async with open_fresh_tour() as tour:
            async for name in story(tour):
                shots[name] = await tour.page.screenshot(style="* { scrollbar-width: none; }")
                mark_letters_seen(tour.stage)
    for name in find_wanted(MANUAL):
        # Phones load these.
        small = read_picture(shots[name]).quantize(method=Image.Quantize.MAXCOVERAGE)
        small.save(MANUAL / f"{name}.png", optimize=True)


async def illustrate_docs():
    """Make the English pictures."""
    async with open_fresh_tour() as tour:
        contents = await EnglishStory(tour, WIDE).play()
    shots = {name: read_picture(content) for name, content in contents.items()}
    shots |= {name: assemble(shots, rows) for name, rows in COLLAGES.items()}
    for name in find_wanted(DOCS) & shots.keys():
        shots[name].save(DOCS / f"{name}.png", optimize=True)


async def illustrate_readmes():
    """Make each README's picture of three chats."""
    for name, story in STORIES.items():
        shots = [read_picture(content) for content in await photograph_jobs(story)]
        step = shots[0].width + MARGIN
        size = (len(shots) * step + MARGIN, shots[0].height + 2 * MARGIN)
        picture = Image.new("RGB", size, shots[0].getpixel((0, 0)))
        for place, shot in enumerate(shots):
            picture.paste(shot, (MARGIN + place * step, MARGIN))
        picture.save(DOCS / f"{name}.png", optimize=True)


async def main():
    await illustrate_readmes()
    await illustrate_guides()
    await illustrate_docs()
    for name, content in (await photograph_demo()).items():
        read_picture(content).save(DOCS / f"{name}.png", optimize=True)


if __name__ == "__main__":
    asyncio.run(main())
