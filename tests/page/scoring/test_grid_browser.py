"""The worksheet in a real browser: typing, pasting, files, colleagues, and nothing lost."""

import asyncio
import base64
import errno
import re
from datetime import timedelta
from io import BytesIO

import pytest
from openpyxl import load_workbook
from playwright.async_api import expect

from bot.page.worksheets import grid_updates
from bot.turns.lost_requests import LostTimes
from models.criteria.rules.points import compute_end_of_grace
from models.people.tables import Role
from models.scoring.tables import Appraisal, Entry, Evidence, Sheet
from tests.documents.sample_files import EXE, pdf, picture
from tests.meetings.meetings import HEAD
from tests.page.browsing import PHONE, UNIT, press, read_storage, sign_in, signed_in_page
from tests.page.scoring.worksheet import PASTE, Worksheet, cell, open_grid, row
from tests.page.tour import PC
from tests.page.updates.live_browser_helpers import TITLE, open_vote
from tests.page.updates.unsent_browser_helpers import make_photo, read_answers
from tests.page.visitor import Visitor
from tests.scoring.way import PeriodDriver

FIRST, SECOND, THIRD = "I.1.1", "I.1.2", "I.1.3"
SAVES = re.compile(r"/bang/[^/]+$")
SKIP_BACK_OFF = "setInterval(() => dispatchEvent(new Event('online')), 300)"
DROP = """(row, files) => {
  const dataTransfer = new DataTransfer();
  for (const [name, type, content] of files) {
    const bytes = Uint8Array.from(atob(content), (each) => each.charCodeAt(0));
    dataTransfer.items.add(new File([bytes], name, {type}));
  }
  row.dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true, cancelable: true}));
}"""


@pytest.fixture
def way(stage):
    return PeriodDriver(stage)


@pytest.fixture
async def page(stage, way):
    """The unit's own grid, reached by the sheet's ordinary address."""
    async with signed_in_page(stage) as page:
        page.sheet_id = way.sheet_of(UNIT)
        await page.set_viewport_size(PC)
        await open_grid(page, f"sheet.show:{page.sheet_id}")
        yield page


async def enter(page, code, text, name="result"):
    await cell(page, code, name).fill(text)
    await page.keyboard.press("Enter")


async def expect_saved(page, total=None):
    if total:
        await expect(page.locator(".figure b")).to_have_text(total)
    await expect(page.locator("#saving")).to_contain_text("đã lưu")


async def switch_to_head(stage, page, route):
    await page.goto("about:blank")
    await sign_in(stage, page.site, page.context, HEAD)
    await open_grid(page, route)


async def test_the_keyboard_moves_each_cell_saves_itself_and_totals_follow(stage, page):
    await cell(page, FIRST).focus()
    for key in (
        "9",
        "8",
        "Enter",
        "ArrowDown",
        "ArrowDown",
        "9",
        "0",
        "ArrowDown",
        "2",
        "Shift+Enter",
    ):
        await page.keyboard.press(key)
    await expect(cell(page, THIRD)).to_be_focused()
    await expect_saved(page, "158")
    await expect(row(page, THIRD).locator(".points")).to_have_text("60")
    await expect(row(page, "I").locator(".points")).to_have_text("158")

    for key in ("7", "Escape", "End", "ArrowRight"):
        await page.keyboard.press(key)
    await expect(cell(page, THIRD)).to_have_value("90")
    await expect(cell(page, THIRD, "note")).to_be_focused()
    await cell(page, "I.2.1").press("2")
    await expect(cell(page, "I.2.1")).to_have_value("2")
    await page.keyboard.press("1")
    await expect_saved(page, "218")
    assert await read_storage(page) == []


async def test_home_leads_to_the_grid_and_back_leads_home(page):
    await page.goto("/s/home.show")
    await page.locator("#card .primary").click()
    await expect(cell(page, FIRST)).to_be_visible()

    await page.go_back()
    await expect(page).to_have_url(re.compile("/s/home.show"))
    await expect(page.locator("#card .primary")).to_be_visible()


async def test_a_phone_stays_in_the_chat_and_a_pc_can_go_there(page):
    await page.get_by_role("button", name="Excel").click()
    await expect(page.get_by_role("button", name="Bản Excel")).to_be_visible()
    await page.locator("header .back").click()
    await expect(page.locator("#card [data-grid]")).to_be_visible()

    await page.set_viewport_size(PHONE)
    await page.reload()
    await press(page, "sheet.item")
    await expect(page.locator(".ask")).to_be_visible()


async def test_a_slip_is_read_back_and_stops_the_hand_in_until_it_is_settled(stage, page):
    await enter(page, FIRST, "950")
    await expect(row(page, FIRST)).to_contain_text("Chưa lưu: 950% → 100 điểm hay 95% →")
    await page.reload()
    await page.get_by_role("button", name="Kiểm tra và nộp").click()
    await expect(cell(page, FIRST)).to_be_focused()
    await expect(page.locator("#held")).to_be_visible()
    assert read_answers(stage) == {}

    await page.get_by_role("button", name="Vẫn lưu").click()
    await expect_saved(page, "100")
    await expect(page.locator("#held")).to_be_hidden()
    assert read_answers(stage) == {FIRST: (950, 1)}


async def test_the_likely_value_is_saved_by_one_press_and_no_number_is_cut(stage, page):
    await enter(page, FIRST, "950")
    await page.get_by_role("button", name="Lưu 95%").click()
    await expect_saved(page, "95")
    assert read_answers(stage) == {FIRST: (95, 1)}

    await enter(page, THIRD, "95,2")
    subtotal = row(page, "I").locator("[data-subtotal]")
    await expect(subtotal).to_have_text("161,64")
    assert await subtotal.evaluate("(each) => each.getClientRects().length") == 1

    await cell(page, "I.2.3", "count0").focus()
    await page.evaluate(PASTE, "1\n0")
    await expect(page.locator("#card")).to_contain_text("× 1")


async def test_handing_in_takes_the_cell_that_is_still_being_typed(stage, way, page):
    way.submit_all()
    await page.goto(f"/s/sheet.show:{page.sheet_id}")
    await press(page, "sheet.recall")
    await press(page, "sheet.withdraw")
    await page.locator("#card [data-grid]").click()
    await page.wait_for_selector(".scripted")

    await cell(page, FIRST).fill("91")
    await page.get_by_role("button", name="Kiểm tra và nộp").click()
    await press(page, "sheet.submit")
    await expect(page.locator(".seal")).to_be_visible()
    assert stage.rows(Sheet, id=page.sheet_id)[0].state == "submitted"
    (entry,) = stage.rows(Entry, sheet_id=page.sheet_id, code=FIRST)
    assert float(entry.answer["actual"]) == 91


@pytest.mark.parametrize(
    "copied",
    [
        "\r\n\r\n98%\r\n\r\n90\r\n",
        'I.1.3\t"Nhiệm vụ\n""gấp"""\t90\nI.1.1\tKế hoạch\t98\nIX\tKhác\t5',
    ],
    ids=["with-headings", "with-codes"],
)
async def test_a_pasted_column_is_shown_at_its_items_and_then_saved(stage, page, copied):
    await cell(page, FIRST).focus()
    await page.evaluate(PASTE, copied)
    await expect(page.locator("#card li", has_text=THIRD)).to_contain_text("90")
    assert read_answers(stage) == {}

    await press(page, "sheet.sure")
    assert read_answers(stage) == {FIRST: (98, 1), THIRD: (90, 1)}


async def test_dropped_photos_are_shrunk_and_sent_with_progress(stage, page):
    photos = [make_photo(f"{n}.jpg", (2400, 1800))["buffer"] for n in range(2)]
    files = [("a.jpg", "image/jpeg", photos[0]), ("b.jpg", "image/jpeg", photos[1])]
    files.append(("c.pdf", "application/pdf", EXE))
    held = asyncio.Queue()
    await page.route("**/muc/*", held.put, times=1)
    encoded = [(name, kind, base64.b64encode(data).decode()) for name, kind, data in files]
    await row(page, THIRD).evaluate(DROP, encoded)
    await expect(row(page, THIRD)).to_contain_text("Đang gửi 1/3")
    await (await held.get()).continue_()

    await expect(row(page, THIRD)).to_contain_text("2 tệp")
    await expect(row(page, THIRD).locator(".fault")).to_contain_text("c.pdf")
    await expect(page.locator("#saving")).to_contain_text("1 mục chưa lưu")
    stored = stage.rows(Evidence, code=THIRD)
    assert [evidence.size < len(photos[0]) / 2 for evidence in stored] == [True, True]
    await row(page, THIRD).get_by_role("button", name="Bỏ").click()
    await expect_saved(page)


async def test_a_colleagues_change_leaves_the_cursor_and_a_conflict_is_asked(stage, page):
    officer = await Visitor(stage, page.site).joins(UNIT, role=Role.OFFICER)
    theirs = await Worksheet(officer, f"grid.sheet:{page.sheet_id}").load()
    await cell(page, FIRST).fill("95")
    await page.keyboard.press("ArrowLeft")
    await theirs.post(theirs.edit(FIRST, result="80") | theirs.edit(THIRD, result="100"))

    await expect(cell(page, THIRD)).to_have_value("100")
    await expect(page.locator(".figure b")).to_have_text("150")
    await page.keyboard.type("2,")
    await page.keyboard.press("Enter")
    await expect(cell(page, FIRST)).to_have_value("92,5")
    await expect(row(page, FIRST).locator(".fault")).to_contain_text("“80”")
    assert read_answers(stage)[FIRST] == (80, 1)

    await page.get_by_role("button", name="Vẫn lưu").click()
    await expect_saved(page, "162,5")


async def test_an_untouched_worksheet_holds_one_request_and_shows_its_deadline(stage, page):
    officer = await Visitor(stage, page.site).joins(UNIT, role=Role.OFFICER)
    theirs = await Worksheet(officer, f"grid.sheet:{page.sheet_id}").load()
    period = stage.period()
    stage.clock.set(compute_end_of_grace(period.due_at, period.grace_days) - timedelta(seconds=1))
    await page.clock.install()
    async with page.expect_request("**/moi?*"):
        await page.reload()
    asked = []
    page.on("request", lambda request: asked.append(request.url))

    await page.clock.run_for(45_000)
    await expect(cell(page, FIRST)).to_be_editable()
    assert asked == []

    await theirs.save(FIRST, result="80")
    await expect(cell(page, FIRST)).to_have_value("80")
    stage.clock.advance(timedelta(seconds=2))
    await expect(page.locator("#summary")).to_contain_text("Đã hết thời gian nộp")
    await expect(page.locator('[name^="v."]')).to_have_count(0)


async def test_half_typed_text_survives_reload_back_and_a_second_tab(stage, page):
    await page.context.route(SAVES, lambda x: x.abort() if x.request.post_data else x.fallback())
    await cell(page, FIRST, "note").fill("Theo báo cáo số")
    await page.reload()
    await expect(row(page, FIRST)).to_contain_text("Chưa lưu")
    await page.goto("/may")
    await page.go_back()
    await expect(cell(page, FIRST, "note")).to_have_value("Theo báo cáo số")

    other = await page.context.new_page()
    await other.goto(page.url)
    await page.context.unroute(SAVES)
    await expect(cell(other, FIRST, "note")).to_have_value("Theo báo cáo số")
    await other.get_by_role("button", name="Vẫn lưu").click()
    for tab in (other, page):
        await expect_saved(tab)
        await expect(cell(tab, FIRST, "note")).to_have_value("Theo báo cáo số")
    assert [(entry.note, entry.version) for entry in stage.rows(Entry)] == [("Theo báo cáo số", 1)]


async def test_a_cell_waits_out_no_network_a_restart_and_a_full_disk(stage, page, monkeypatch):
    save_edits, failures = grid_updates.save_edits, [OSError(errno.ENOSPC, "full")]

    def fail_once(*arguments):
        if failures:
            raise failures.pop()
        return save_edits(*arguments)

    async def lose_reply(route):
        await route.fetch()
        await route.abort()

    monkeypatch.setattr(grid_updates, "save_edits", fail_once)
    await page.context.set_offline(True)
    await enter(page, FIRST, "92")
    await expect(row(page, FIRST)).to_contain_text("sẽ tự lưu khi có kết nối")
    await enter(page, THIRD, "100")
    await page.get_by_role("button", name="Kiểm tra và nộp").click()
    await expect(cell(page, FIRST)).to_be_focused()

    for obstacle in (lose_reply, lose_reply, lambda route: route.fulfill(status=502)):
        await page.route(SAVES, obstacle, times=1)
    await page.context.set_offline(False)
    await page.evaluate(SKIP_BACK_OFF)
    await expect_saved(page, "162")
    assert (read_answers(stage), failures) == ({FIRST: (92, 1), THIRD: (100, 1)}, [])
    assert await read_storage(page) == []


async def test_a_cell_retyped_after_a_lost_reply_ends_with_the_last_value(stage, page):
    await enter(page, FIRST, "90")
    await expect_saved(page, "90")
    held = asyncio.Queue()
    await page.route(SAVES, held.put, times=1)
    await enter(page, FIRST, "80")
    first_try = await held.get()
    await enter(page, FIRST, "90")
    await first_try.fetch()
    await first_try.abort()

    await expect_saved(page)
    assert read_answers(stage) == {FIRST: (90, 3)}


async def test_a_closed_tabs_edits_are_sent_or_pointed_out_by_the_chat(stage, page):
    await page.route(SAVES, lambda route: route.abort())
    await enter(page, FIRST, "92")
    await enter(page, THIRD, "80")
    await cell(page, SECOND).fill("12")
    other = await page.context.new_page()
    await page.close()

    await other.goto(f"/s/sheet.check:{page.sheet_id}")
    await expect(other.locator("#pending")).to_contain_text("“12”")
    await other.get_by_role("button", name="Mở lại").click()
    await expect(other.locator("#saving")).to_contain_text("1 mục chưa lưu")
    await expect(other.locator(".figure b")).to_have_text("148")
    assert read_answers(stage) == {FIRST: (92, 1), THIRD: (80, 1)}


async def test_text_stays_readable_when_a_colleague_hands_in_meanwhile(way, page):
    await cell(page, FIRST, "note").fill("Số liệu bổ sung")
    way.submit_all()

    await expect(page.locator("#summary")).to_contain_text("Đã nộp")
    await expect(page.locator("#stranded")).to_contain_text("Số liệu bổ sung")
    await expect(page.locator('[name^="v."]')).to_have_count(0)


async def test_the_head_enters_for_a_unit_and_corrects_the_outline(stage, page):
    await switch_to_head(stage, page, f"proxy.form:{page.sheet_id}")
    await enter(page, "I", "580", "points")
    await cell(page, "II", "points").fill("190")
    await page.locator("#summary .primary").click()
    await press(page, "proxy.save")
    assert stage.rows(Sheet, id=page.sheet_id)[0].points == 770

    await open_grid(page, "outline.show:1")
    await enter(page, FIRST, "90", "points")
    await enter(page, SECOND, "50", "points")
    await expect_saved(page, "980")
    assert not page.url.endswith(":1")
    await page.reload()
    await expect(cell(page, SECOND, "points")).to_have_value("50")


async def test_the_appraiser_has_each_items_evidence_beside_it(stage, way, page):
    unit = await Visitor(stage, page.site).joins(UNIT, role=Role.OFFICER)
    sheet = await Worksheet(unit, f"grid.sheet:{page.sheet_id}").load()
    await sheet.attach(FIRST, "Quyết định.pdf", pdf(2))
    await sheet.attach(SECOND, "Ảnh.jpg", picture())
    way.submit_all()
    way.close()
    await switch_to_head(stage, page, f"appraisal.sheet:{page.sheet_id}")
    pictures = page.locator("#detail img")

    await expect(pictures).to_have_count(2)
    await expect(pictures.first).to_have_js_property("naturalWidth", 1800)
    await enter(page, FIRST, "90", "points")
    await expect(row(page, FIRST).locator(".fault")).to_contain_text("lý do")
    await expect(pictures).to_have_count(1)
    await expect(pictures).to_have_js_property("naturalWidth", 60)

    await enter(page, FIRST, "Thiếu số liệu quý IV", "note")
    await row(page, THIRD).get_by_role("button", name="Giữ 70").click()
    await expect_saved(page, "990")
    assert {appraisal.code for appraisal in stage.rows(Appraisal)} == {FIRST, THIRD}


async def test_the_result_column_of_our_own_workbook_pastes_back(stage, page):
    unit = await stage.joins(UNIT, Role.OFFICER)
    await unit.tap_data(f"sheet.show:{page.sheet_id}")
    await unit.send(
        "I.1.1=98\nI.1.2=120/100\nI.1.3=95; 2\nI.1.4=56/50\n"
        "I.2.1=mức 2\nI.2.2=12/12\nI.2.3=1 0\nI.3.4=đạt"
    )
    await unit.tap_data(f"workbook.get:{page.sheet_id}")
    workbook = load_workbook(BytesIO(unit.files[-1][1]), data_only=True).worksheets[0]
    workbook["G9"] = 125
    column = ["" if one.value is None else str(one.value) for one in workbook["G"][5:]]
    before = {entry.code: entry.answer for entry in stage.rows(Entry)}
    await expect(cell(page, SECOND, "target")).to_have_value("100", timeout=15_000)
    await cell(page, FIRST).focus()
    await page.evaluate(PASTE, "\n".join(column))
    await page.locator('[value^="sheet.sure"][value$=":results"]').click()

    await expect(page.locator("#card")).to_contain_text("Đã lưu")
    after = {entry.code: entry.answer for entry in stage.rows(Entry)}
    assert [float(after[SECOND][name]) for name in ("actual", "target")] == [125, 100]
    assert after | {SECOND: before[SECOND]} == before


async def test_an_opened_vote_comes_up_and_what_is_being_typed_is_kept(stage, page):
    line = page.locator("#vote")
    await cell(page, FIRST).fill("9")
    await expect(line).to_be_hidden()
    sitting, motion = await open_vote(stage)

    await expect(page.locator("h1")).to_have_text(TITLE, timeout=15_000)
    assert read_answers(stage) == {}, "half a number is not saved"

    await open_grid(page, f"sheet.show:{page.sheet_id}")
    await expect(cell(page, FIRST)).to_have_value("9")
    await expect(line).to_be_visible(timeout=15_000)
    sitting.cast(motion, UNIT, "yes")

    await expect(line).to_be_hidden(timeout=15_000)


async def test_a_column_that_may_be_points_is_asked_about_once(stage, page):
    await cell(page, FIRST).focus()
    await page.evaluate(PASTE, "I.1.3\t35\nI.2.1\t0\nI.2.3\t20")
    await expect(page.locator("#card li", has_text=THIRD)).to_contain_text("hoặc 35 điểm")
    assert not stage.rows(Entry)

    await page.locator('[value^="sheet.sure"][value$=":points"]').click()
    await expect(page.locator("#card")).to_contain_text("Đã lưu")
    await page.goto(f"/bang/grid.sheet:{page.sheet_id}")
    await expect_saved(page, "55")
    await expect(cell(page, "I.2.3", "count0")).to_have_value("20 điểm")


async def test_after_a_restore_it_reloads_and_asks_before_saving_older_input(
    stage, page, monkeypatch
):
    await page.context.set_offline(True)
    await enter(page, FIRST, "90")
    await expect(row(page, FIRST)).to_contain_text("Chưa lưu")
    backed_up = int(stage.clock().timestamp()) - 60
    stage.clock.advance(timedelta(minutes=5))
    lost = [range(backed_up, int(stage.clock().timestamp()))]

    async def find_last(*_):
        return lost[0]

    monkeypatch.setattr(LostTimes, "find_last", find_last)
    monkeypatch.setattr(LostTimes, "_load_spans", lambda *_: lost)
    await page.context.set_offline(False)

    await expect(page.locator("#restored")).to_be_visible()
    await expect(row(page, FIRST)).to_contain_text("trước khi khôi phục")
    assert not stage.rows(Entry)

    await row(page, FIRST).get_by_text("Vẫn lưu").click()
    await expect_saved(page, "90")
