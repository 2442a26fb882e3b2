"""Nothing typed is lost, doubled or sent as somebody else, in a real browser."""

import errno
from io import BytesIO

import pytest
from PIL import Image
from playwright.async_api import expect

from models.scoring.tables import Evidence
from tests.page.browsing import UNIT, press, read_storage, say, sign_in, signed_in_page
from tests.page.updates.unsent_browser_helpers import make_photo, read_answers
from tests.scoring.way import PeriodDriver

FIRST = "I.1.1"


@pytest.fixture
async def page(stage):
    """The first question of a sheet."""
    async with signed_in_page(stage) as page:
        await page.goto(f"/s/sheet.show:{PeriodDriver(stage).sheet_of(UNIT)}")
        await press(page, "sheet.item")
        yield page


def note(page, kind):
    return page.locator(f'#pending [data-kind="{kind}"]')


async def cut_off(target):
    """Make sending fail; return a function that ends that. `unroute` can strand a request."""
    down = [True]
    await target.route("**/gui", lambda route: route.abort() if down else route.continue_())
    return down.clear


async def test_a_draft_survives_reload_back_another_button_and_closing_the_tab(page):
    field, question = page.locator("#text"), page.url
    await field.fill("92,5")
    await page.reload()
    await expect(field).to_have_value("92,5")

    await page.go_back()
    await expect(field).to_have_value("")
    await page.go_forward()
    await expect(field).to_have_value("92,5")

    await page.locator("header button").first.click()
    await expect(note(page, "draft")).to_contain_text("92,5")
    await page.get_by_role("button", name="Mở lại").click()
    await expect(field).to_have_value("92,5")

    other = await page.context.new_page()
    await page.close()
    await other.goto(question)
    await expect(other.locator("#text")).to_have_value("92,5")


async def test_text_waits_out_no_network_a_restart_and_a_lost_reply_and_counts_once(stage, page):
    async def lose_reply(route):
        await route.fetch()
        await route.abort()

    await page.context.set_offline(True)
    await say(page, "92")
    await expect(note(page, "waiting")).to_contain_text("92")
    assert read_answers(stage) == {}

    await page.route("**/gui", lose_reply, times=1)
    await page.route("**/gui", lambda route: route.fulfill(status=502), times=1)
    await page.context.set_offline(False)

    await expect(page.locator("#pending")).to_be_empty()
    assert read_answers(stage) == {FIRST: (92, 1)}
    assert await read_storage(page) == []


async def test_two_other_tabs_send_a_closed_tabs_text_once_to_its_question(stage, page):
    reconnect = await cut_off(page.context)
    await say(page, "92")
    tabs = [await page.context.new_page() for _ in range(2)]
    await page.close()
    for tab in tabs:
        await tab.goto("/s/home.show")
        await expect(note(tab, "waiting")).to_be_visible()
    await press(tabs[0], "home.show")
    reconnect()

    for tab in tabs:
        await expect(tab.locator("#pending")).to_be_empty()
        assert tab.url.endswith("/s/home.show")
    assert read_answers(stage) == {FIRST: (92, 1)}


async def test_text_refused_after_one_has_left_can_be_corrected(stage, page):
    reconnect = await cut_off(page)
    await say(page, "9x2")
    await page.goto("/s/home.show")
    reconnect()
    await expect(note(page, "refused")).to_contain_text("9x2")
    await page.reload()
    await page.get_by_role("button", name="Mở lại").click()
    await expect(page.locator("#text")).to_have_value("9x2")
    await say(page, "92")

    await expect(page.locator("#pending")).to_be_empty()
    assert read_answers(stage) == {FIRST: (92, 1)}


async def test_a_refused_text_is_forgotten_once_its_question_is_answered(stage, page):
    reconnect = await cut_off(page)
    await say(page, "9x2")
    await expect(note(page, "waiting")).to_contain_text("9x2")
    await say(page, "92")
    reconnect()

    await expect(page.locator("#card")).to_contain_text("I.1.2")
    await expect(page.locator("#pending")).to_be_empty()
    assert read_answers(stage) == {FIRST: (92, 1)}


@pytest.mark.parametrize(("typed", "notes"), [("9x2", 0), ("92", 1)])
async def test_a_refused_text_is_called_unsent_only_after_a_change(page, typed, notes):
    await say(page, "9x2")
    await expect(page.locator("#text[data-unsaved]")).to_have_value("9x2")
    await page.locator("#text").fill(typed)
    await press(page, "sheet.item")

    await expect(page.locator("#text")).to_have_value("")
    await expect(note(page, "draft")).to_have_count(notes)


async def test_waiting_text_is_not_sent_as_the_next_person(stage, page):
    # A poll would notice the new person and reload the page, sometimes before the next attempt.
    await page.route("**/moi?*", lambda route: route.abort())
    reconnect = await cut_off(page)
    await say(page, "92")
    await sign_in(stage, page.site, page.context, "Kho bạc")
    async with page.expect_response("**/gui") as attempt:
        reconnect()
    await page.goto("/")

    assert (await attempt.value).status == 401
    assert read_answers(stage) == {}
    assert await read_storage(page) == []


async def test_a_code_is_never_stored_and_signing_out_clears_the_rest(page):
    await page.locator("#text").fill("K7M2P-9QXRT")
    assert await read_storage(page) == []

    await page.route("**/gui", lambda route: route.abort())
    await say(page, "92")
    await page.locator("#text").fill("93")
    await page.goto("/vao")
    assert len(await read_storage(page)) == 2

    await page.goto("/may")
    async with page.expect_navigation():
        await page.locator('[value="this"]').click()
    assert len(await read_storage(page)) == 2, "her only device asks first"

    async with page.expect_navigation():
        await page.locator('[value="last"]').click()
    assert await read_storage(page) == []


async def test_text_is_kept_and_sent_when_the_browsers_storage_is_full(stage, page):
    await page.evaluate("() => { Storage.prototype.setItem = () => { throw new Error('full') } }")
    await page.locator("#text").fill("92")
    await page.locator("header button").first.click()
    await page.get_by_role("button", name="Mở lại").click()
    await expect(page.locator("#text")).to_have_value("92")
    await page.locator("#text").press("Enter")

    await expect(page.locator("#pending")).to_be_empty()
    assert read_answers(stage) == {FIRST: (92, 1)}


async def test_photos_with_text_survive_a_full_disk_and_a_reload(stage, page, monkeypatch):
    def fail(*_args, **_options):
        raise OSError(errno.ENOSPC, "No space left on device")

    photos = [make_photo("small.jpg"), make_photo("large.jpeg", (2400, 1800))]
    with monkeypatch.context() as patch:
        patch.setattr(stage.page.came, "put", fail)
        await page.locator("#text").fill("92")
        await page.locator("[type=file]").set_input_files(photos[::-1])
        await expect(note(page, "waiting")).to_have_count(2)
        await expect(note(page, "waiting").first).to_contain_text(f"Minh chứng cho {FIRST}: Mức")
        await page.reload()
        await expect(page.locator(".pending")).to_have_count(2)

    await expect(page.locator("#pending")).to_be_empty()
    large, small = stage.rows(Evidence)
    assert [(x.code, x.name) for x in (large, small)] == [
        (FIRST, "large.jpg"),
        (FIRST, "small.jpg"),
    ]
    assert read_answers(stage)[FIRST][0] == 92
    assert Image.open(BytesIO(stage.store.get(large.sha256))).size == (1549, 2066)


async def test_a_chosen_file_is_sent_without_another_press(stage, page):
    await page.locator("[type=file]").set_input_files(make_photo("anh.jpg"))

    await expect(page.locator("#card")).to_contain_text(f"Đã nhận minh chứng cho {FIRST}")
    assert [(row.code, row.name) for row in stage.rows(Evidence)] == [(FIRST, "anh.jpg")]


async def test_a_heic_photo_that_the_browser_cannot_convert_is_named(stage, page):
    heic = b"\0\0\0\x18ftypheic\0\0\0\0mif1heic" + bytes(200)
    await page.locator("#text").fill("Quyết định số 5")
    await page.locator("#text").blur()
    await page.locator("[type=file]").set_input_files(
        {"name": "IMG_1.HEIC", "mimeType": "image/heic", "buffer": heic}
    )

    await expect(page.locator("#card")).to_contain_text("dạng HEIC")
    await expect(page.locator("#text")).to_have_value("Quyết định số 5")
    assert stage.rows(Evidence) == []


async def test_the_next_answer_may_be_begun_before_its_question_appears(stage, page):
    held, first = [], page.url
    await page.route("**/gui", lambda route: held.append(route), times=1)  # noqa: PLW0108
    await say(page, "92")
    await page.keyboard.type("8")
    await held[0].continue_()
    await expect(page).not_to_have_url(first)
    await page.keyboard.type("5/100\n")

    await expect(page.locator("#pending")).to_be_empty()
    assert list(read_answers(stage).values()) == [(92, 1), (85, 1)]


async def test_the_message_box_grows_to_four_lines_and_shrinks_again(page):
    field, heights = page.locator("#text"), []
    for count in (0, 2, 4, 9, 0):
        await field.fill("\n".join("a" * count))
        heights.append((await field.bounding_box())["height"])

    assert heights[4] == heights[0] < heights[1] < heights[2] == pytest.approx(heights[3], abs=1)
