"""The scoring session in a browser: the chair's PC and the hall screen show a change."""

from random import SystemRandom

from playwright.async_api import expect

from models.voting.actions.conferences.hall_codes import make_code
from models.voting.actions.conferences.scoring_session import propose_change
from models.voting.actions.open_votes import void_vote
from tests.browser import open_browser
from tests.page.browsing import press, sign_in
from tests.page.tour import PC, PHONE
from tests.page.visitor import served
from tests.voting.conference.sitting_helpers import WHY, Sitting


async def test_a_change_is_struck_out_and_a_proposal_shows_its_effect(stage, tmp_path):
    room = Sitting(stage)
    code = room.by(
        lambda session, me, now: make_code(session, me, room.meeting.id, now, SystemRandom())
    )
    async with served(stage) as url, open_browser() as browser:
        context = await browser.new_context(base_url=url, viewport=PC, service_workers="block")
        await sign_in(stage, url, context, "Cục Thuế")
        page, hall = await context.new_page(), await context.new_page()
        await hall.goto(f"/chieu#{code}")
        await page.goto(f"/s/chair.show:{room.meeting.id}")
        await page.locator("textarea").fill(f"Thống kê mục I.1.1 còn 85 vì {WHY}")
        await page.keyboard.press("Enter")
        await press(page, "objections.record")

        await expect(page.get_by_role("button", name="Rút lại I.1.1")).to_be_in_viewport()
        await page.screenshot(path=tmp_path / "changed.png")
        for screen in (page, hall):
            last = screen.locator("tbody tr").last
            await expect(last).to_contain_text("Thống kê ↓")
            await expect(last.locator("del").first).to_have_text("590")
            await expect(last.locator(".status")).to_have_text("đã sửa")

        await page.set_viewport_size(PHONE)
        await page.reload()
        await page.screenshot(path=tmp_path / "changed-phone.png")
        await expect(page.locator("#card .current h1 ~ .notice")).to_be_in_viewport(ratio=0.99)
        await page.set_viewport_size(PC)

        cancelled = room.draft("99")
        room.open(cancelled)
        room.by(void_vote, cancelled, "Mở nhầm")
        room.by(propose_change, room.sheet_id, "I.1.1", "97", WHY, who="Hải quan")
        await stage.later(seconds=2)
        await expect(hall.locator(".marked")).to_contain_text("Kho bạc")
        await hall.screenshot(path=tmp_path / "hall-proposal.png")
        await expect(page.locator("#card .warns")).to_contain_text("100 → 97")
        await page.screenshot(path=tmp_path / "proposal.png")
        await page.set_viewport_size(PHONE)
        await page.reload()
        await page.screenshot(path=tmp_path / "proposal-phone.png")
        step = await page.locator("#card .current").bounding_box()
        assert 0 <= step["y"] - (await page.locator("#log").bounding_box())["y"] <= 12
        unit = await page.locator("button.item[value^='ranking.unit']").nth(3).bounding_box()
        assert (
            unit["y"] + unit["height"] <= (await page.locator(".main-action").bounding_box())["y"]
        )
        await press(page, "scores.vote")

        await expect(hall.locator(".tiles li").last).to_be_in_viewport(ratio=0.99)
        await hall.screenshot(path=tmp_path / "hall-vote.png")
        await expect(hall.locator(".marked .total")).to_have_text("97")
        await expect(hall.locator("tbody tr").last).to_contain_text("Tổng, hạng 1 → 2")
