"""The bars above the message box speak in words, and end once they are no longer true."""

import asyncio

import pytest
from playwright.async_api import expect

from models.voting.actions.open_votes import void_vote
from models.voting.rules.motion import MotionKind, VotingForm
from tests.honours.honour_years import reach_honours
from tests.page.browsing import press, say, sign_in, signed_in_page
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver


@pytest.mark.parametrize("is_opened_elsewhere", [False, True])
async def test_a_missed_tap_is_named_until_its_job_is_done(stage, is_opened_elsewhere):
    hall = await reach_honours(stage)
    await stage.later(minutes=5)
    async with signed_in_page(stage) as page:
        await sign_in(stage, page.site, page.context, "Cục Thuế")
        await page.goto(f"/s/chair.show:{hall.meeting.id}")
        released = asyncio.Event()

        async def hold(route):
            await released.wait()
            await route.continue_()

        await page.route("**/bam", hold)
        await page.locator('[value^="chair.manner"]:not([aria-pressed])').first.click()
        await page.get_by_role("button", name="Mở bình xét").click()
        released.set()
        await expect(page.locator("[aria-busy]")).to_have_count(0)
        await expect(page.locator('[data-kind="tap-missed"]')).to_contain_text("Mở bình xét")

        if is_opened_elsewhere:
            other = await page.context.new_page()
            await other.goto(page.url)
            await press(other, "chair.open")
            await other.close()
            await stage.later(seconds=2)
        else:
            await press(page, "chair.open")

        await expect(page.locator("#card")).to_contain_text("Nội dung 1/")
        await expect(page.locator("#pending")).to_be_empty()


@pytest.mark.parametrize("reloads", [False, True])
async def test_a_text_that_cast_no_vote_is_named_until_she_votes(stage, reloads):
    await stage.head()
    async with signed_in_page(stage) as page:
        votes = SessionDriver(stage)
        motion_id = votes.add(MotionKind.QUICK, VotingForm.OPEN)
        await page.goto("/s/home.show")
        await page.locator("#text").fill("ok")
        await stage.later(seconds=10)
        votes.open()
        await stage.later(seconds=10)
        await expect(page.locator('.letter [value^="ballot.tap"]').first).to_be_attached()
        await page.locator("#text").press("Enter")
        await expect(page.locator("#card")).to_contain_text("không được tính là phiếu")
        if reloads:
            await page.reload()
        await expect(page.locator('[data-kind="refused"] .text')).to_have_text("ok")

        await page.locator("#card").get_by_role("button", name="Không đồng ý").click()

        await expect(page.locator("#card")).to_contain_text("Đã ghi nhận")
        await expect(page.locator("#pending")).to_be_empty()
        assert [vote.marks for vote in votes.open_votes(motion_id)] == [["no"]]


async def test_a_vote_leaves_the_refused_answer_to_another_question(stage):
    async with signed_in_page(stage) as page:
        votes = SessionDriver(stage)
        motion_id = votes.add(MotionKind.QUICK, VotingForm.OPEN)
        await page.goto("/s/home.show")
        refusal = {"status": 403, "body": ""}
        await page.route("**/gui", lambda route: route.fulfill(**refusal))
        await say(page, "Lời giải trình")
        await expect(page.locator('[data-kind="refused"]')).to_be_visible()
        votes.open()
        await page.goto(f"/s/ballot.show:{motion_id}")

        await press(page, "ballot.tap")

        await expect(page.locator("#card")).to_contain_text("Đã ghi nhận")
        await expect(page.locator('[data-kind="refused"] .text')).to_have_text("Lời giải trình")


async def test_an_earlier_votes_end_waits_at_home_and_not_below_a_new_receipt(stage):
    async with signed_in_page(stage) as page:
        votes = SessionDriver(stage)
        mistaken = votes.add(MotionKind.QUICK, VotingForm.OPEN)
        votes.open()
        votes.by(void_vote, mistaken, "Mở nhầm")
        await stage.later(minutes=1)
        motion_id = votes.add(MotionKind.QUICK, VotingForm.OPEN)
        votes.open()
        votes.cast(motion_id, "Hải quan", "yes")
        news = page.locator("#unread ~ .letter", has_text="Mở nhầm")

        await page.goto(f"/s/ballot.show:{motion_id}")
        await expect(page.locator("#card")).to_contain_text("Đã ghi nhận")
        await expect(news).to_have_count(0)

        await page.goto("/s/home.show")
        await expect(news).to_have_count(1)


async def test_a_form_is_quoted_by_the_labels_of_its_choices(stage):
    sheet_id = PeriodDriver(stage).sheet_of("Cục Thuế")
    async with signed_in_page(stage) as page:
        await sign_in(stage, page.site, page.context, "Cục Thuế")
        form = f"/s/sheet.show:{sheet_id}"
        await page.goto(form)
        await page.locator("#whole summary").click()
        choice = page.locator("form.whole select").first
        await choice.select_option(index=1)
        label = await choice.locator("option").nth(1).text_content()
        await page.locator("header button").first.click()
        await expect(page.locator('[data-kind="draft"] .text')).to_have_text(label)

        await page.goto(form)
        await page.route("**/gui", lambda route: route.abort())
        await page.locator("form.whole").dispatch_event("submit")

        await expect(page.locator('[data-kind="waiting"] .text')).to_contain_text(label)
