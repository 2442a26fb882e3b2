"""Walks a wide browser through the worksheets. Each step yields its name."""

import re

from playwright.async_api import expect

from handlers.toolkit.route import url_of
from tests.documents.sample_files import pdf, picture
from tests.meetings.meetings import HEAD
from tests.page.scoring.worksheet import PASTE, cell, row
from tests.page.tour import PC, UNIT
from tests.scoring.way import PeriodDriver

FILES = [
    {"name": "Quyết định giao chỉ tiêu.pdf", "mimeType": "application/pdf", "buffer": pdf(2)},
    {"name": "Báo cáo.jpg", "mimeType": "image/jpeg", "buffer": picture()},
]


async def visit(tour, route, unit=UNIT):
    await tour.open("home.show", unit)
    await tour.page.goto(url_of(route), wait_until="commit")
    await tour.page.wait_for_selector("#worksheet.scripted")


async def fill_sheet(tour, way=None):
    """A unit's sheet with answers, evidence, a note and a slip."""
    page = tour.page
    await page.set_viewport_size(PC)
    await tour.stage.joins(UNIT)
    await visit(tour, f"sheet.show:{(way or PeriodDriver(tour.stage)).sheet_of(UNIT)}")
    await row(page, "I.1.1").locator("a").click()
    await page.set_input_files("#detail [type=file]", FILES)
    await expect(page.locator("#detail img")).to_have_count(3)
    yield "evidence"
    await page.click("#detail .close")
    await cell(page, "I.2.1").select_option("1")
    await cell(page, "I.1.1", "note").fill("BC số 86")
    for code, text in (("I.1.1", "98"), ("I.1.2", "120"), ("I.1.3", "950")):
        await cell(page, code).fill(text)
    await cell(page, "I.1.2", "target").fill("100")
    await cell(page, "I.1.4").focus()
    await expect(page.locator(".fault")).to_have_text([re.compile("950%")])
    yield "grid"


async def walk_grids(tour):
    """The unit's sheet, then the head's three worksheets."""
    way = PeriodDriver(tour.stage)
    async for name in fill_sheet(tour, way):
        yield name
    sheet = way.sheet_of(UNIT)
    await visit(tour, f"proxy.form:{sheet}", HEAD)
    yield "on-behalf"
    await visit(tour, f"proxy.form:{sheet}", HEAD)
    await cell(tour.page, "I.1.1", "points").focus()
    await tour.page.evaluate(PASTE, "98\n550")
    await expect(tour.page.locator("#unpasted")).to_be_visible()
    yield "paste"
    await visit(tour, "outline.show:1", HEAD)
    yield "outline"
    way.submit_all()
    way.close()
    await visit(tour, f"appraisal.sheet:{sheet}", HEAD)
    await expect(tour.page.locator("#detail img")).to_have_count(3)
    yield "appraisal"
