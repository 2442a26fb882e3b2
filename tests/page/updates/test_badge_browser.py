"""The header's badge counts what others have done, on every page of a signed-in person."""

from playwright.async_api import expect

from models.admin.actions.broadcasts import send_notice
from models.voting.rules.motion import choose_method, list_choices, read_options
from models.voting.tables import Motion, MotionState
from tests.browser import open_browser
from tests.page.browsing import PHONE, UNIT, signed_in_page
from tests.page.scoring.worksheet import cell, open_grid
from tests.page.tour import PC
from tests.page.visitor import served
from tests.scoring.way import PeriodDriver
from tests.voting.assembly import Assembly

MOST_PRESSES = 40
TITLE_ROOM = 90
IS_WHOLE = "(x) => x.scrollWidth <= x.clientWidth && x.scrollHeight <= x.clientHeight + 2"
OWN_BALLOT = '#card [value^="ballot."]'


async def send_news(stage, text, cluster_id=1):
    await stage.later(seconds=5)
    stage.do(lambda session: send_notice(session, cluster_id, text, text, stage.clock()))
    await stage.later(seconds=5)


async def press_next(stage, page):
    """Press the main button, or else the first choice; return its route once all is delivered."""
    main = page.locator("#card .primary")
    choices = page.locator("#card .current :is(.option, li button, .button)")
    chairs = page.locator('#card [value^="chair.name:"]')
    button = (main if await main.count() else choices).first
    if await chairs.count():
        button = chairs.first
    if await page.locator("#card h1", has_text="Ký giao ước").count():
        button = page.get_by_role("button", name="Bỏ qua bước này")
    route = await button.get_attribute("value")
    await stage.later(seconds=10)
    await button.click()
    await expect(page.locator("[aria-busy]")).to_have_count(0)
    await stage.later(seconds=10)
    return route


def let_others_vote(room):
    for motion in room.stage.rows(Motion, state=MotionState.OPEN):
        options = read_options(motion.options)
        choice = list_choices(choose_method(motion.kind, options), options)[0]
        room.cast_all(motion.id, None, *[choice] * (len(room.names) - 1))


async def test_the_chair_of_a_whole_meeting_is_shown_only_what_others_did(stage, tmp_path):
    room = Assembly(stage, 5, scored=True)
    room.way.open()
    await stage.later(seconds=10)
    async with served(stage) as url, open_browser() as browser:
        page = await browser.new_page(viewport=PHONE, service_workers="block")
        cookie = {"name": f"thidua-{url.rpartition(':')[2]}", "value": room.tokens[room.head]}
        await page.context.add_cookies([cookie | {"url": url}])
        await page.goto(f"{url}/s/chair.show:{room.meeting_id}")
        badge = page.locator("a.unread")
        routes = [await press_next(stage, page)]
        await send_news(stage, "Lưu ý hạn nộp hồ sơ", room.cluster_id)
        await expect(badge).to_have_text("1 tin mới")
        await expect(page.locator("#card h1")).to_be_in_viewport(ratio=0.99)
        assert (await page.locator(".top .title").bounding_box())["width"] > TITLE_ROOM
        await expect(page.locator(".top time")).to_be_visible()
        assert await page.locator(".top .title").evaluate(IS_WHOLE)
        await page.screenshot(path=tmp_path / "news.png")
        await badge.click()
        await expect(badge).to_be_hidden()
        let_others_vote(room)

        while await page.locator("h1").first.inner_text() != "Đã bế mạc":
            assert len(routes) < MOST_PRESSES, routes
            routes.append(await press_next(stage, page))
            await page.screenshot(path=tmp_path / f"{len(routes):02}.png")
            await expect(page.locator("[data-new], a.unread:visible")).to_have_count(0)
            if routes[-1].startswith("chair.open"):
                await expect(page.locator(OWN_BALLOT).first).to_be_in_viewport()
                let_others_vote(room)

        # A reload shows what a slow poll may not have brought yet.
        await page.reload()
        await expect(badge).to_have_count(0)
        assert await page.locator("#earlier .letter").count() > 0
        assert {motion.state for motion in stage.rows(Motion)} == {MotionState.CLOSED}


async def test_the_worksheet_and_the_devices_count_new_messages_and_lead_to_them(stage, tmp_path):
    sheet_id = PeriodDriver(stage).sheet_of(UNIT)
    await stage.later(seconds=5)
    async with signed_in_page(stage) as page:
        badge = page.locator("a.unread")
        await page.set_viewport_size(PC)
        await open_grid(page, f"sheet.show:{sheet_id}")
        await expect(badge).to_be_hidden()

        await send_news(stage, "Tin thứ nhất")
        await expect(badge).to_have_text("1 tin mới")
        await cell(page, "I.1.1").fill("100")
        await page.keyboard.press("Enter")
        await send_news(stage, "Tin thứ hai")
        await expect(badge).to_have_text("2 tin mới")
        await page.screenshot(path=tmp_path / "worksheet.png")

        await page.set_viewport_size(PHONE)
        await page.goto("/may")
        await expect(badge).to_have_text("2 tin mới")
        await page.screenshot(path=tmp_path / "devices.png")
        await badge.click()
        await expect(page.locator(".letter", has_text="Tin thứ hai")).to_be_in_viewport()
