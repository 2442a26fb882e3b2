"""Pasting into a worksheet in a real browser, with a clerk's own table."""

import asyncio

import pytest
from playwright.async_api import expect

from models.scoring.tables import Entry
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.page.browsing import UNIT, signed_in_page
from tests.page.scoring.worksheet import PASTE, cell, open_grid
from tests.page.tour import PC
from tests.scoring.sheets.filled_tables import open_own_table
from tests.scoring.sheets.pasting_helpers import SHORT_CRITERIA, SHORT_POINTS, SHORT_TABLE


@pytest.fixture
async def page(stage):
    way = open_own_table(stage, Owner(SHORT_CRITERIA).data)
    async with signed_in_page(stage) as page:
        await page.set_viewport_size(PC)
        await open_grid(page, f"sheet.show:{way.sheet_of(UNIT)}")
        await cell(page, "I.1").focus()
        yield page


async def paste_from_clipboard(page, text):
    await page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    await page.evaluate("(text) => navigator.clipboard.writeText(text)", text)
    await page.keyboard.press("Control+V")


def load_points(stage):
    return {entry.code: float(entry.answer["actual"]) for entry in stage.rows(Entry)}


async def test_a_table_with_a_heading_parts_and_subtotals_gives_her_points(stage, page):
    await paste_from_clipboard(page, SHORT_TABLE.replace("\n", "\r\n") + "\r\n")
    await expect(page.locator("#card")).to_contain_text("khớp với tổng")
    assert load_points(stage) == {}

    await page.get_by_role("button", name="Lưu 5 mục").click()
    await expect(page.locator("#card")).to_contain_text("Đã lưu")
    assert load_points(stage) == SHORT_POINTS


async def test_a_column_is_saved_whole_or_not_at_all_and_one_cell_is_typed(stage, page):
    await paste_from_clipboard(page, "36\r\n31\r\n10\r\n")
    await expect(page.locator("#unpasted")).to_contain_text("Chưa dán ô nào. I.2:")
    await expect(cell(page, "I.1")).to_have_value("")

    await paste_from_clipboard(page, "36\r\n27\r\n10\r\n")
    await expect(page.locator(".figure b")).to_have_text("73")
    await expect(page.locator("#unpasted")).to_be_hidden()

    await cell(page, "II.2").focus()
    await paste_from_clipboard(page, "8\r\n")
    await page.keyboard.press("Enter")
    await expect(page.locator(".figure b")).to_have_text("81")
    assert load_points(stage) == {"I.1": 36, "I.2": 27, "II.1": 10, "II.2": 8}


async def test_a_paste_without_a_connection_says_so(stage, page):
    await page.route("**/chep", lambda route: route.abort())

    await page.evaluate(PASTE, "36\n27")

    await expect(page.locator("#unpasted")).to_contain_text("Chưa lưu")
    assert load_points(stage) == {}


@pytest.mark.parametrize(("typed", "is_saved"), [("7", True), ("70", False)])
async def test_saving_waits_for_the_cell_that_was_just_corrected(stage, page, typed, is_saved):
    await page.evaluate(PASTE, SHORT_TABLE.replace("10\t8", "10\t6").replace("\t90", "\t89"))
    held = asyncio.Queue()
    await page.route("**/gui", held.put, times=1)

    await page.get_by_label("Điểm của dòng 7").fill(typed)
    await page.get_by_role("button", name="Lưu 5 mục").click()
    await (await held.get()).continue_()

    await expect(page.locator("#card")).to_contain_text("Đã lưu" if is_saved else "“70”")
    assert load_points(stage) == (SHORT_POINTS | {"II.2": 7} if is_saved else {})
