"""Taps in place, live updates and ballots, in a real browser."""

import re

import pytest
from playwright.async_api import expect

from models.scoring.tables import Entry
from tests.page.browsing import UNIT, press, read_storage, say, sign_in, signed_in_page
from tests.page.updates.live_browser_helpers import open_vote
from tests.scoring.way import PeriodDriver


@pytest.fixture
async def page(stage):
    async with signed_in_page(stage) as page:
        await page.goto("/s/home.show")
        yield page


async def test_a_double_tap_is_one_request_and_the_next_choices_are_in_view(stage, page):
    await page.goto(f"/s/sheet.show:{PeriodDriver(stage).sheet_of(UNIT)}")
    await press(page, "sheet.item")
    first, paths = page.url, []
    page.on("request", lambda request: paths.append(request.url.removeprefix(page.site)))
    choice = page.locator('#card [value^="sheet.set"]').first
    await choice.dblclick()

    await expect(page).not_to_have_url(first)
    await expect(choice).to_be_in_viewport(ratio=1)
    await expect(page.locator("h1")).to_be_in_viewport()
    assert [path for path in paths if not path.startswith(("/moi", "/live", "/da-xem"))] == ["/bam"]
    assert len(stage.rows(Entry)) == 1


async def test_neither_news_nor_a_vote_nor_enter_breaks_a_word_being_composed(stage, page):
    field, keyboard = page.locator("#text"), await page.context.new_cdp_session(page)
    await field.fill("hạn ")
    composing = {"text": "nôp", "selectionStart": 3, "selectionEnd": 3}
    await keyboard.send("Input.imeSetComposition", composing)
    await open_vote(stage)
    await expect(page.locator("article")).not_to_have_count(0)
    await keyboard.send("Input.dispatchKeyEvent", {"type": "rawKeyDown", "key": "Enter"})
    await keyboard.send("Input.insertText", {"text": "nộp"})

    await expect(field).to_have_value("hạn nộp")
    assert page.url.endswith("/s/home.show")


async def test_a_vote_comes_up_says_when_it_did_not_arrive_and_leaves_nothing(stage, page):
    sitting, motion = await open_vote(stage)
    await page.get_by_role("button", name="Không đồng ý").click()
    confirm = page.get_by_role("button", name=re.compile("Xác nhận.*Không đồng ý"))
    await expect(confirm).to_be_visible()
    await page.route("**/bam", lambda route: route.fulfill(status=502), times=1)
    await confirm.click()

    await expect(page.get_by_text("Phiếu có thể chưa đến nơi")).to_be_in_viewport()
    assert await read_storage(page) == []
    assert not sitting.envelopes(motion)

    await confirm.click()
    await expect(page.locator("#card")).to_contain_text("Đã ghi nhận")
    await expect(page.locator("#pending")).to_be_empty()
    await page.go_back()

    await expect(page).to_have_url("/s/home.show")
    assert len(sitting.envelopes(motion)) == 1


async def test_a_quick_vote_is_typed_in_lines_and_counts_down(stage, page):
    await page.goto("about:blank")
    await sign_in(stage, page.site, page.context, "Cục Thuế")
    await open_vote(stage)
    await page.goto("/s/home.show")
    await say(page, "biểu quyết nhanh")
    await page.get_by_role("button", name="Việc khác").click()
    await expect(page.locator("#card")).not_to_contain_text("Việc khác")
    await expect(page.locator("#pending")).to_be_empty()
    await page.locator("#text").press_sequentially("Họp ở đâu?\nHuế\nVinh")
    await expect(page.locator("#text")).to_have_value("Họp ở đâu?\nHuế\nVinh")
    await page.keyboard.press("Control+Enter")
    await expect(page.locator("#card")).to_contain_text("Vinh")
    await page.locator("#card .primary").click()

    await expect(page.locator("header time")).to_have_text(re.compile(r"còn \d+:[1-5]\d"))
