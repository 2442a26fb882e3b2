"""The chair's screen on a small phone: what has happened and the next action are both in sight."""

from datetime import timedelta

from playwright.async_api import expect

from models.voting.rules.motion import Absent, MotionKind, Option, VotingForm, make_poll_terms
from models.voting.tables import Motion
from tests.browser import open_browser
from tests.meetings.signer_helpers import let_leaders_sign
from tests.page.browsing import press
from tests.page.tour import PC, PHONE
from tests.page.visitor import served
from tests.voting.assembly import Assembly

TITLE = "Đề nghị tặng Bằng khen của Thủ tướng Chính phủ cho Sở Văn hóa, Thể thao và Du lịch"
TWO_LINES = 44


async def test_results_and_closing_are_in_sight_with_the_next_action(stage, tmp_path):
    room = Assembly(stage, 9)
    stage.app.dispatcher.page = "https://thidua.khoi-kinh-te.thanhhoa.example.vn"
    async with served(stage) as url, open_browser() as browser:
        page = await browser.new_page(viewport=PHONE, service_workers="block")
        cookie = {"name": f"thidua-{url.rpartition(':')[2]}", "value": room.tokens[room.head]}
        await page.context.add_cookies([cookie | {"url": url}])

        async def check(picture, *selectors):
            for selector in selectors:
                await expect(page.locator(f"#card {selector}").first).to_be_in_viewport(ratio=0.99)
            await page.screenshot(path=tmp_path / f"{picture}.png")

        for together, outcome in ((1, "đạt, 9/9 phiếu"), (3, "3/3 nội dung đạt")):
            stage.clock.advance(timedelta(seconds=10))
            motion_ids = [room.add(form=VotingForm.OPEN, title=TITLE) for _ in range(together)]
            room.open()
            for motion_id in motion_ids:
                room.cast_all(motion_id, *["yes"] * 9)
            await stage.later(seconds=2)
            await page.goto(f"{url}/s/chair.show:{room.meeting_id}")
            await page.get_by_role("button", name="Kiểm phiếu").click()
            # The election comes next, and begins with the choice of a nominee.
            await check(f"counted-{together}", ".notice", "h1", "[value^='chair.nominate']")
            notice = page.locator("#card .notice")
            await expect(notice).to_have_text(f"Vừa rồi: {outcome}")
            assert (await notice.bounding_box())["height"] < TWO_LINES
            await expect(page.locator(".current [value^='revote.']")).to_have_count(0)
            step = await page.locator("#card .current").bounding_box()
            assert 0 <= step["y"] - (await page.locator("#log").bounding_box())["y"] <= 12

        await page.goto(f"{url}/s/hall.link:{room.meeting_id}")
        await page.get_by_role("button", name="Mở màn chiếu").click()
        await check("address", ".secret b")
        await expect(page.locator(".secret b").last).to_have_text("/chieu")

        stage.clock.advance(timedelta(seconds=10))
        stage.do(let_leaders_sign)
        await page.goto(f"{url}/s/chair.show:{room.meeting_id}:close")
        await page.get_by_role("button", name="Bế mạc dù còn").click()
        await check("closed", ".file", "h1")
        await expect(page.locator("h1")).to_have_text("Đã bế mạc")
        # She has not asked for the minutes, so they are not saved by themselves.
        await expect(page.locator(".file a").first).to_contain_text("Bấm để lưu")


async def test_the_manners_of_voting_share_a_line_above_the_action(stage, tmp_path):
    room = Assembly(stage, 5, scored=True)
    room.way.open()
    async with served(stage) as url, open_browser() as browser:
        page = await browser.new_page(viewport=PHONE, service_workers="block")
        cookie = {"name": f"thidua-{url.rpartition(':')[2]}", "value": room.tokens[room.head]}
        await page.context.add_cookies([cookie | {"url": url}])
        await page.goto(f"{url}/s/chair.show:{room.meeting_id}")
        await expect(page.locator("#card .primary")).to_be_in_viewport(ratio=0.99)
        manners = await page.locator('#card [value^="chair.manner:"]').all()
        tops = [(await manner.bounding_box())["y"] for manner in manners]
        assert tops == [tops[0]] * 3
        first = page.locator('#card li [value^="ranking.unit"]').first
        await expect(first.locator("b")).to_have_text("1.000")
        await expect(first).not_to_contain_text("hạng 1")
        await page.screenshot(path=tmp_path / "table.png")

        room.open(motion_id := room.add(MotionKind.SCORE_TABLE, VotingForm.OPEN))
        await page.goto(f"{url}/s/ballot.show:{motion_id}")
        await page.screenshot(path=tmp_path / "ballot.png")
        await expect(page.locator("#card .option").last).to_be_in_viewport(ratio=0.99)
        await expect(page.get_by_text("Hạng 1 · ").first).to_be_in_viewport()


async def test_long_lists_of_candidates_and_voters_leave_the_next_action_in_sight(stage):
    room = Assembly(stage, 12)
    async with served(stage) as url, open_browser() as browser:
        page = await browser.new_page(service_workers="block")
        cookie = {"name": f"thidua-{url.rpartition(':')[2]}", "value": room.tokens[room.head]}
        await page.context.add_cookies([cookie | {"url": url}])

        async def check(step=""):
            for viewport in (PC, PHONE):
                await page.set_viewport_size(viewport)
                await page.goto(f"{url}/s/chair.show:{room.meeting_id}{step}")
                await expect(page.locator("#card")).to_contain_text(room.names[3])
                for selector in ("h1", ".primary"):
                    await expect(page.locator(f"#card {selector}")).to_be_in_viewport(ratio=0.99)

        await page.goto(f"{url}/s/chair.nominees:{room.meeting_id}")
        await page.get_by_role("button", name="bầu tự do").click()
        await expect(page.locator("#card .primary")).to_be_in_viewport(ratio=0.99)
        stage.clock.advance(timedelta(seconds=10))
        await page.goto(f"{url}/s/chair.show:{room.meeting_id}")
        await press(page, "chair.open")
        await check()  # those who have yet to vote
        (head,) = stage.rows(Motion)
        room.cast_all(head.id, *[head.options[0]["key"]] * 12)
        await room.run_out(head.id)
        await stage.later(seconds=2)
        await page.goto(f"{url}/s/chair.show:{room.meeting_id}")
        await page.get_by_role("button", name=room.names[3]).click()
        await expect(page.locator("#card .primary")).to_be_visible()
        await check()  # the deputy's nominee, while the head's result is news
        await stage.later(minutes=3)
        await check(":election")  # drawn anew, with that result inside the panel


async def test_several_answers_have_boxes_and_a_single_one_has_circles(stage):
    room = Assembly(stage, 5)
    days = [Option("o1", "7/1"), Option("o2", "8/1")]
    terms = make_poll_terms(2, Absent.NONE)
    poll = room.add(MotionKind.QUICK, VotingForm.OPEN, options=days, terms=terms)
    choice = room.add(MotionKind.QUICK, VotingForm.OPEN, options=days)
    room.open()
    corners = []
    async with served(stage) as url, open_browser() as browser:
        page = await browser.new_page(viewport=PHONE, service_workers="block")
        cookie = {"name": f"thidua-{url.rpartition(':')[2]}", "value": room.tokens[room.head]}
        await page.context.add_cookies([cookie | {"url": url}])
        for motion_id in (poll, choice):
            await page.goto(f"{url}/s/ballot.show:{motion_id}")
            option = page.locator("#card .option").first
            corners.append(
                await option.evaluate("x => getComputedStyle(x, '::before').borderRadius")
            )

    assert corners == ["3px", "50%"]
