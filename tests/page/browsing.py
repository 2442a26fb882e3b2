"""A signed-in phone with a real browser."""

import contextlib

from playwright.async_api import expect

from tests.browser import open_browser
from tests.page.visitor import Visitor, served

PHONE = {"width": 360, "height": 640}
UNIT = "Hải quan"


async def sign_in(stage, url, context, unit):
    cookies = (await Visitor(stage, url).joins(unit)).wire.cookies.items()
    await context.add_cookies([{"name": name, "value": x, "url": url} for name, x in cookies])


@contextlib.asynccontextmanager
async def signed_in_page(stage):
    """Yield a blank page of `UNIT`'s leader; no script in any of its tabs may throw."""
    async with served(stage) as url, open_browser() as browser:
        context = await browser.new_context(
            viewport=PHONE, locale="vi-VN", base_url=url, service_workers="block"
        )
        errors = []
        context.on("weberror", lambda event: errors.append(event.error.stack))
        await sign_in(stage, url, context, UNIT)
        page = await context.new_page()
        page.site = url
        yield page
        assert errors == []


async def say(page, text):
    await page.locator("#text").fill(text)
    await page.keyboard.press("Enter")


async def press(page, route):
    """Press the card's first button for a route, and wait for the reply."""
    await page.locator(f'button[form="press"][value^="{route}"]:visible').first.click()
    await expect(page.locator("[aria-busy]")).to_have_count(0)


async def read_storage(page):
    """Return all that the browser keeps."""
    return await page.evaluate("[localStorage, sessionStorage].flatMap(Object.values)")
