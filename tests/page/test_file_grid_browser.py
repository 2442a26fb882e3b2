"""A file's grid in a real browser: each change is sent at once, on a phone and on a PC."""

import pytest
from playwright.async_api import expect

from tests.browser import script_errors
from tests.criteria.own_tables import DOCX, ROWS, word_file
from tests.page.tour import PC, PHONE, open_tour
from tests.stage import EVERYBODY
from tests.year.meetings import HEAD


@pytest.mark.parametrize("by_page", [EVERYBODY])
@pytest.mark.parametrize("viewport", [PHONE, PC], ids=["phone", "pc"])
async def test_the_sums_follow_each_change(stage, viewport):
    rows = [(*row[:2], "") if row[1].startswith("Nộp báo cáo") else row for row in ROWS]
    rows.insert(11, ("3", "Việc của năm trước", "7"))
    async with open_tour(stage, viewport=viewport, is_mobile=viewport is PHONE) as tour:
        page, errors = tour.page, script_errors(tour.page)
        await tour.open("criteria.show:1:2026", HEAD)
        file = {"name": "bang.docx", "mimeType": DOCX, "buffer": word_file(rows)}
        await page.set_input_files(".attach input", file)
        verdict = page.locator(".verdict")
        await expect(verdict).to_contain_text("Cộng được 97")

        await page.locator("tr", has_text="năm trước").locator("select").select_option("skip")
        await expect(verdict).to_contain_text("Cộng được 90")
        points = page.locator("tr", has_text="Nộp báo cáo").locator("input")
        await points.fill("10")
        await points.press("Enter")

        await expect(verdict).to_contain_text("Tổng 100 khớp với tệp")
        await expect(points).to_be_in_viewport()
        await expect(verdict).to_be_in_viewport()
        assert await page.evaluate(
            "(x => x.scrollWidth <= x.clientWidth)(document.querySelector('.sections'))"
        )
        await page.get_by_role("button", name="Đúng, tiếp tục").click()
        await page.locator("tr", has_text="trễ hạn").locator("select").select_option("no")
        await page.get_by_role("button", name="Đúng, dùng 1 cách tính").click()
        await expect(page.locator("#card")).to_contain_text("Đã đọc xong")
        assert errors == []
