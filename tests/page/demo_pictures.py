"""Plays the demo as docs/demo.md describes it, for the pictures of the docs."""

from io import BytesIO
from types import SimpleNamespace

from PIL import Image
from playwright.async_api import expect

from tests.bot.demo_helpers import PICTURE, card, phone, press, program, reach_step
from tests.browser import open_browser

OFFICER = "Cán bộ thi đua · Kho bạc Nhà nước (Cụm 10)"


async def photograph_demo():
    """Return the pictures by name."""
    async with program() as (address, url), open_browser() as browser:
        page = await browser.new_page(viewport={"width": 1400, "height": 900}, base_url=url)
        await page.goto(address)
        people = await (await page.request.get("/playground/people")).json()
        demo, shots = SimpleNamespace(page=page, url=url, people=people), {}

        [head] = await show_only(demo, "Trưởng khối · bảng điểm")
        shots["score-table"] = await fetch_picture(head, "Bảng tổng hợp điểm")

        [chair] = await show_only(demo, "điều hành phiên bỏ phiếu")
        shots["results"] = await fetch_picture(
            chair, "Hội nghị, bình xét", "Biểu quyết, kết quả", "Họp trù bị", "Kết quả"
        )

        late, scoring, head = await show_only(
            demo, OFFICER, "đang tự chấm điểm", "Cụm trưởng · theo dõi"
        )
        reminder = page.get_by_test_id("next-reminder")
        for day in ("09/11", "11/11", "12/11"):
            await expect(reminder).to_contain_text(day)
            await reminder.click()
        for column in (late, scoring):
            await expect(card(column)).to_contain_text("Kính nhắc")
        await press(scoring, "Tự chấm điểm")
        await expect(card(scoring)).to_contain_text("đạt tối đa")
        await press(head, "Bảng theo dõi tiến độ")
        await expect(card(head)).to_contain_text("Hải quan")
        await expect(card(head)).to_contain_text("3/8 đơn vị đã nộp")
        await card(head).evaluate("(each) => each.scrollIntoView()")
        shots["reminders"] = await take_screenshot(page)
        return shots | await photograph_tour(browser, url)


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


async def show_only(demo, *notes):
    """Open the phones of the people with these notes, and no others."""
    ids = [next(str(who["id"]) for who in demo.people if note in who["note"]) for note in notes]
    await demo.page.goto("about:blank")
    await demo.page.goto(f"/#people={','.join(ids)}")
    await expect(demo.page.get_by_test_id("column")).to_have_count(len(ids))
    return [await phone(demo, note) for note in notes]


async def fetch_picture(column, *labels):
    """Go to a screen, ask for its picture and return the first that the bot sends."""
    for label in (*labels, "Ảnh"):
        await press(column, label)
    address = await column.locator(PICTURE).first.get_attribute("src")
    return await (await column.page.request.get(address)).body()


async def take_screenshot(page):
    await page.mouse.move(0, 0)
    await page.wait_for_timeout(3000)  # until the toasts have gone
    return await page.screenshot(animations="disabled")
