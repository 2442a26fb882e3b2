"""The honours step in a browser: a list on a phone, a table on a PC, read before it is opened."""

from playwright.async_api import expect

from tests.browser import open_browser
from tests.honours.honour_years import reach_honours
from tests.page.browsing import press, sign_in, signed_in_page
from tests.page.tour import PC, PHONE
from tests.page.visitor import served


async def test_the_head_sees_every_row_above_the_main_button_and_changes_one(stage, tmp_path):
    hall = await reach_honours(stage)
    await stage.later(minutes=5)
    async with served(stage) as url, open_browser() as browser:
        context = await browser.new_context(base_url=url, service_workers="block")
        await sign_in(stage, url, context, "Cục Thuế")
        page = await context.new_page()
        for viewport, rows in ((PC, "tbody tr"), (PHONE, "button.item[value^='honours.row']")):
            await page.set_viewport_size(viewport)
            await page.goto(f"/s/chair.show:{hall.meeting.id}")
            await expect(page.locator(f"#card {rows}:visible")).to_have_count(5)
            await page.screenshot(path=tmp_path / f"step-{viewport['width']}.png")
            last = await page.locator(f"#card {rows}:visible").last.bounding_box()
            actions = await page.locator("#card .main-action").bounding_box()
            assert last["y"] + last["height"] <= actions["y"] + 1

        await press(page, "honours.row")
        await page.screenshot(path=tmp_path / "row.png")
        await page.get_by_role("button", name="Cờ thi đua của Chính phủ").click()
        await expect(page.locator(f"#card {rows}").first).to_contain_text("Chính phủ")
        await page.goto("/s/honours.show:1:2026")
        await expect(page.locator(f"#card {rows}").first).to_contain_text("Chính phủ")
        await page.screenshot(path=tmp_path / "year.png")


async def test_each_honour_of_a_ballot_begins_in_sight_and_so_does_the_confirmation(
    stage, tmp_path
):
    hall = await reach_honours(stage)
    async with signed_in_page(stage) as page:
        await hall.tap(hall.action)
        await page.goto(f"/s/ballot.show:{hall.open_motions[0].id}")
        for number, motion in enumerate(hall.open_motions, 1):
            await expect(page.locator("#card h1")).to_have_text(motion.title)
            await expect(page.locator("#card .notice")).to_be_in_viewport(ratio=0.99)
            await page.screenshot(path=tmp_path / f"honour-{number}.png")
            await press(page, "ballot.pick")
        await expect(page.locator("[value^='ballot.cast']")).to_be_in_viewport(ratio=0.99)
        await page.screenshot(path=tmp_path / "read-back.png")
        await press(page, "ballot.cast")
        await expect(page.locator("#card code")).to_have_count(4)
        await page.screenshot(path=tmp_path / "receipt.png")
