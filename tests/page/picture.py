"""Photographs the real page for the README: `python -m tests.page.picture [FILE]`."""

import asyncio
import sys
import tempfile
from io import BytesIO
from pathlib import Path

from PIL import Image, ImageDraw

from tests.databases import SqliteTemplate
from tests.page.grid_tour import fill_sheet
from tests.page.tour import PHONE, Tour, open_tour
from tests.stage import EVERYBODY, Stage

PICTURE = Path(__file__).parents[2] / "docs" / "page.png"
ROWS = (("home", "answered", "receipt", "ballot", "chair"), ("grid", "result"))
MARGIN = 20
WIDE = PHONE | {"width": 4 * PHONE["width"] + 3 * MARGIN}


async def photograph(story):
    """Play a tour on a fresh database and return its screenshots by name."""
    shots = {}
    with tempfile.TemporaryDirectory() as template, tempfile.TemporaryDirectory() as folder:
        stage = Stage(SqliteTemplate(Path(template)).copy(Path(folder)), EVERYBODY)
        await stage.begin()
        async with open_tour(stage, bypass_csp=True) as tour:
            async for name in story(tour):
                await tour.page.set_viewport_size(WIDE if story is fill_sheet else PHONE)
                shots[name] = await tour.page.screenshot(style="* { scrollbar-width: none; }")
        await stage.end()
    return shots


def assemble(shots):
    """Lay the screenshots out in rows, with rounded corners."""
    step = PHONE["height"] + MARGIN
    size = (len(ROWS[0]) * (PHONE["width"] + MARGIN) + MARGIN, len(ROWS) * step + MARGIN)
    picture = Image.new("RGB", size, "#c9d0da")
    for row, names in enumerate(ROWS):
        left = MARGIN
        for shot in (Image.open(BytesIO(shots[name])) for name in names):
            mask = Image.new("L", shot.size)
            ImageDraw.Draw(mask).rounded_rectangle((0, 0, *shot.size), 14, fill=255)
            picture.paste(shot, (left, MARGIN + row * step), mask)
            left += shot.width + MARGIN
    return picture


async def main(path=PICTURE):
    shots = {}
    for story in (Tour.score, Tour.vote, fill_sheet):
        shots |= await photograph(story)
    assemble(shots).save(path, optimize=True)


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
