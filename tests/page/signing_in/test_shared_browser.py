"""In a real browser, a successor keeps nothing of what his predecessor has typed there."""

import pytest
from playwright.async_api import expect

from tests.page.browsing import UNIT, read_storage, signed_in_page
from tests.people.consents import actor, confirm_latest
from tests.people.shared_login_helpers import HIM, find_seat, hand_on

UNSENT = "việc riêng chưa gửi"


@pytest.mark.telegram
@pytest.mark.parametrize("waits", [False, True])
async def test_the_tab_becomes_his_without_her_unsent_text(stage, waits):
    head = await stage.head()
    async with signed_in_page(stage) as page:
        await page.goto("/s/home.show")
        await page.locator("#text").fill(UNSENT)
        seat = find_seat(stage, UNIT)
        code = hand_on(stage, actor(head).person_id if waits else seat.person_id, seat.id)
        await page.goto(f"/vao#{code}")
        await expect(page.get_by_role("button", name="Không đúng")).to_be_in_viewport()
        assert UNSENT in str(await read_storage(page))

        async with page.expect_event("load"):
            await page.get_by_role("button", name=f"Tôi là {HIM}").click()
            if waits:
                await expect(page.locator("#card")).to_contain_text("Trong lúc chờ")
                await confirm_latest(stage)

        await expect(page.locator("#talk")).to_contain_text("Đã xác nhận")
        await expect(page.locator("#card")).to_contain_text(HIM)
        assert UNSENT not in str(await read_storage(page))
