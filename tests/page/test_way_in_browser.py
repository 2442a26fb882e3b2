"""The way in on the smallest phone, in a real browser: with scripts, and without."""

import pytest
from playwright.async_api import expect

from tests.page.test_browser import FAINT, SMALL, WIDE, phone
from tests.page.visitor import served
from tests.voting.sessions import Sitting


async def fits(page):
    """Nothing is too small to press or to read, and nothing is cut off."""
    await page.wait_for_load_state()  # its style, too
    assert await page.evaluate(SMALL) == []
    assert await page.evaluate(FAINT) == []
    assert await page.evaluate(WIDE) <= 0


async def enters(page, code, *, scripts):
    """By a link as Zalo passes it on; without scripts the code is typed."""
    await page.goto(f"/vao?zarsrc=31&utm_source=zalo#{code}")
    if not scripts:
        await page.locator("#code").fill(code.lower())
    await page.locator("summary").click()
    await fits(page)
    await page.get_by_role("button", name="Tiếp tục").click()


@pytest.mark.parametrize("scripts", [True, False])
async def test_a_pin_a_second_browser_and_a_ballot_there(stage, scripts):
    async with served(stage) as url, phone(url, scripts=scripts) as page:
        await enters(page, stage.code_for("Kho bạc"), scripts=scripts)
        await page.get_by_role("button", name="Đúng, xác nhận").click()
        await expect(page.locator("#offer")).to_be_in_viewport(ratio=1)
        await page.get_by_role("link", name="Đặt mã PIN").click()
        await fits(page)
        await page.get_by_role("textbox").fill("395712")
        await page.get_by_role("button", name="Lưu mã PIN").click()
        sitting = Sitting(stage)
        sitting.add(title="Đề nghị tặng Cờ thi đua cho Cục Thuế")
        sitting.open()
        await stage.later(seconds=2)
        await page.goto("/may")
        await page.get_by_role("button", name="Mở trên thiết bị khác").click()
        await fits(page)
        code = await page.locator(".code").inner_text()
        async with phone(url, scripts=scripts) as new:
            await enters(new, code, scripts=scripts)
            card = new.locator("#card")
            await card.get_by_role("button", name="▶️ Bỏ phiếu").click()
            await card.get_by_role("button", name="⬜ 1.").click()
            await fits(new)
            await new.get_by_role("textbox").fill("395712")
            await new.get_by_role("button", name="Tiếp tục").click()

            await expect(card).to_contain_text("Đồng ý")

        await stage.later(seconds=2)
        await page.goto("/may")
        await fits(page)

        assert await page.get_by_role("button", name="Đăng xuất", exact=True).count() == 1
