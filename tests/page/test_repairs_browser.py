"""The hall's repairs on a small phone: each is in reach, and its main button in sight."""

from datetime import timedelta

from playwright.async_api import expect

from models.voting.tables import HonourProposal, Motion, MotionState
from models.year.tables import Meeting
from tests.browser import open_browser
from tests.page.tour import PHONE
from tests.page.visitor import served
from tests.voting.assembly import Assembly


async def test_the_head_cancels_votes_again_and_reopens_in_a_browser(stage, tmp_path):
    room = Assembly(stage, 9, scored=True)
    async with served(stage) as url, open_browser() as browser:
        page = await browser.new_page(viewport=PHONE, service_workers="block")
        cookie = {"name": f"thidua-{url.rpartition(':')[2]}", "value": room.tokens[room.head]}
        await page.context.add_cookies([cookie | {"url": url}])
        taps = []

        async def tap(*routes):
            for route in routes:
                stage.clock.advance(timedelta(seconds=10))
                target = page.locator(f"#card [value^='{route}'], #card [href*='/s/{route}']")
                target = target.locator("visible=true").first
                await target.wait_for()
                if route in ("voting.void:", "revote.open", "chair.reopen:"):
                    await expect(target).to_be_in_viewport(ratio=0.99)
                taps.append(route)
                await page.screenshot(path=tmp_path / f"{len(taps):02}.png")
                shown = await page.locator("#card").inner_text()
                await target.click()
                await expect(page.locator("#card")).not_to_have_text(shown, use_inner_text=True)

        async def pass_open_votes():
            for motion in stage.rows(Motion, state=MotionState.OPEN):
                room.cast_all(motion.id, *["yes"] * 9)
            await stage.later(seconds=2)
            await page.goto(f"{url}/s/chair.show:{room.meeting_id}")
            await tap("chair.count")

        await page.goto(f"{url}/s/chair.show:{room.meeting_id}")
        await tap("chair.present", "chair.lock", "chair.open")
        await tap("voting.voiding", "voting.voiding", "voting.void:")
        await pass_open_votes()
        await tap("revote.list", "revote.ask", "revote.choose", "revote.preview", "revote.open")
        await pass_open_votes()
        await page.goto(f"{url}/s/chair.show:{room.meeting_id}:close")
        await tap("chair.close", "chair.reopening", "chair.reopen:")

    assert len(stage.rows(Motion, state=MotionState.VOID)) == 1
    assert len(stage.rows(HonourProposal, state="withdrawn")) == 1
    assert stage.rows(Meeting, id=room.meeting_id)[0].closed_at is None
