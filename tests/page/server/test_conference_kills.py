"""A conference of thirty, on browsers and drivers, whose program is killed amid a secret vote."""

import asyncio
from collections import Counter

from playwright.async_api import expect

from bot.page.signing_in.visitor_cookies import name_plain_http_cookie
from models.voting.tables import Ballot, Motion, Turnout
from tests.browser import open_browser
from tests.kills.nursery import Forked
from tests.page.browsing import PHONE
from tests.page.delegates import Server

QUESTION = "Tổ chức hội nghị năm sau tại Sầm Sơn"
LABELS = {"yes": "Đồng ý", "no": "Không đồng ý", "abstain": "Không có ý kiến"}
CHOICES = ["yes", "no", "yes", "yes", "abstain", "yes"] * 5
RECEIPT = "Đã ghi nhận"


async def open_phone(browser, server, unit):
    context = await browser.new_context(viewport=PHONE, service_workers="block")
    token = server.room.tokens[server.room.names[unit]]
    await context.add_cookies(
        [{"name": name_plain_http_cookie(server.port), "value": token, "url": server.url}]
    )
    page = await context.new_page()
    await page.goto(f"{server.url}/s/home.show")
    return page


async def choose(page, choice):
    await page.get_by_role("button", name=LABELS[choice], exact=True).click()
    await expect(page.get_by_role("button", name=f"Xác nhận: {LABELS[choice]}")).to_be_visible()


async def confirm(page):
    await page.get_by_role("button", name="Xác nhận:").click()


async def cast(delegate):
    await delegate.press("Xác nhận")
    assert RECEIPT in delegate.card


async def test_no_vote_is_lost_or_doubled_and_the_hall_screen_recovers(sqlite_url, tmp_path):
    server = Server(sqlite_url, tmp_path, Forked)
    async with server.running() as delegates, open_browser() as browser, asyncio.timeout(300):
        head, drivers = delegates[0], delegates[3:]
        early, late = [await open_phone(browser, server, unit) for unit in (1, 2)]
        hall = await browser.new_page(service_workers="block")
        await hall.goto(f"{server.url}/chieu#{server.hall_code}")
        await asyncio.gather(*(driver.open("home.show") for driver in drivers))

        await head.draft_quick_vote(QUESTION)
        await head.press("Việc khác")
        await head.press("Mở bỏ phiếu kín")
        await expect(hall.locator("h1")).to_have_text(QUESTION)
        await asyncio.gather(*(driver.wait_for_ballot() for driver in drivers))
        await asyncio.gather(*(x.press(LABELS[CHOICES[n]]) for n, x in enumerate(drivers, 3)))
        await choose(early, CHOICES[1])
        await choose(late, CHOICES[2])
        await confirm(early)
        await expect(hall.locator("li.good")).to_have_count(1)

        casts = [asyncio.create_task(cast(driver)) for driver in drivers]
        await asyncio.wait(casts, return_when=asyncio.FIRST_COMPLETED)
        server.program.kill()  # the other casts are on their way
        await expect(hall.get_by_role("alert")).to_contain_text("Mất kết nối")
        await confirm(late)
        await expect(late.get_by_text("Phiếu có thể chưa đến nơi")).to_be_visible()

        await server.start()
        await asyncio.gather(*casts)
        await confirm(late)
        await expect(late.locator("#card")).to_contain_text(RECEIPT)
        await expect(hall.locator("li.good")).to_have_count(29)
        await expect(hall.locator("#lost")).to_be_hidden()

        await head.open(f"chair.show:{server.room.meeting_id}")
        for label in ("Bỏ phiếu", LABELS[CHOICES[0]], "Xác nhận", "Về điều hành", "Kiểm phiếu"):
            await head.press(label)
        await expect(hall.locator("li").first).to_contain_text("20 · 66,7%")

        (motion,) = server.stage.rows(Motion)
        assert motion.result["votes"] == Counter(CHOICES)
        assert len(server.stage.rows(Ballot)) == len(server.stage.rows(Turnout)) == 30
