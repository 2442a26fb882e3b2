"""Texts and files are handed to the phone's own list of apps."""

import re

from playwright.async_api import expect

from tests.browser import open_browser
from tests.page.browsing import PHONE, press, sign_in
from tests.page.visitor import served

IPHONE_HOME_SCREEN = """
navigator.standalone = true;
navigator.share = async ({ text, files }) => {
  document.documentElement.dataset.shared = text ?? files[0].name;
};
"""


async def test_the_reminder_and_a_download_are_shared_from_an_iphones_home_screen(stage):
    stage.open_period()
    async with served(stage) as url, open_browser() as browser:
        context = await browser.new_context(viewport=PHONE, base_url=url, service_workers="block")
        await context.add_init_script(IPHONE_HOME_SCREEN)
        await sign_in(stage, url, context, "Cục Thuế")
        page = await context.new_page()
        await page.goto("/s/zalo.text:1")
        await expect(page.get_by_role("button", name="Sao chép")).to_be_visible()
        await page.get_by_role("button", name="Chia sẻ").click()

        await expect(page.locator("html")).to_have_attribute("data-shared", re.compile("Bảng tự"))

        await page.goto("/s/sheet.downloads:1")
        await press(page, "workbook.get")
        await page.locator("a[download]").click()

        await expect(page.locator("html")).to_have_attribute("data-shared", re.compile(r"\.xlsx$"))
