"""Plays the demo's tour, for its pictures in the manual."""

from io import BytesIO

from PIL import Image
from playwright.async_api import expect

from tests.bot.demo_helpers import program, reach_step
from tests.browser import open_browser


async def photograph_demo():
    """Return the pictures by name."""
    async with program() as (_, url), open_browser() as browser:
        return await photograph_tour(browser, url)


async def photograph_tour(browser, url):
    """Return the tour in both languages: once the sheet is handed in, and during the vote."""
    shots = {}
    for name, locale in (("tour", "en"), ("tour-vi", "vi")):
        page = await browser.new_page(viewport={"width": 1366, "height": 768}, locale=locale)
        await page.goto(url)
        for step in ("remind", "hand-in", "meet", "call"):
            await reach_step(page, step)
            if step == "meet":
                above = await take_screenshot(page)
            await page.click("#help")
        await expect(page.frame_locator("#hall iframe").locator("li.good")).to_have_count(3)
        await expect(page.locator("#zalo .bubble").last).to_contain_text("P1")
        shots[name] = stack_pictures(above, await take_screenshot(page))
        await page.close()
    return shots


def stack_pictures(above, below, masthead=49):
    """Put two screenshots below each other, the second without its masthead."""
    first, second = (Image.open(BytesIO(content)) for content in (above, below))
    picture, content = Image.new("RGB", (first.width, 2 * first.height - masthead)), BytesIO()
    picture.paste(second, (0, first.height - masthead))
    picture.paste(first)
    picture.save(content, "PNG")
    return content.getvalue()


async def take_screenshot(page):
    await page.mouse.move(0, 0)
    await page.wait_for_timeout(3000)  # until the toasts have gone
    return await page.screenshot(animations="disabled")
