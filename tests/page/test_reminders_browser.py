"""The card of `/reminders` on a small phone."""

from datetime import date, datetime

from playwright.async_api import expect

from models.scoring.tables import PeriodCode
from models.shared.dates import ZONE
from tests.autopilot.calendar_helpers import change_cluster, set_conference
from tests.browser import open_browser
from tests.page.browser_helpers import FAINT, SMALL, WIDE
from tests.page.browsing import PHONE, press, say, sign_in
from tests.page.visitor import served


async def test_the_head_reads_the_year_and_moves_its_reminders(stage):
    stage.clock.advance(datetime(2027, 4, 5, 10, tzinfo=ZONE) - stage.clock())
    change_cluster(stage, features="")
    set_conference(stage, date(2027, 7, 9), PeriodCode.MID_YEAR)
    async with served(stage) as url, open_browser() as browser:
        context = await browser.new_context(viewport=PHONE, base_url=url, service_workers="block")
        await sign_in(stage, url, context, "Cục Thuế")
        page = await context.new_page()
        card = page.locator("#card")
        await page.goto("/s/reminders.plan:1")

        await expect(card).to_contain_text("Nhắc ngày 10, 14, 16 và 17/06")
        assert [await page.evaluate(check) for check in (WIDE, SMALL, FAINT)] == [0, [], []]

        await say(page, "trước 10 và 2 ngày, lúc 14h")
        await expect(card).to_contain_text("thứ Hai 07/06 và thứ Ba 15/06")
        await press(page, "ladders.save")

        await expect(card).to_contain_text("Nhắc lúc 14:00 ngày 07 và 15/06")
