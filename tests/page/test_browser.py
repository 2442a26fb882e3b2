"""The page in a real browser, as small as a cheap phone: with scripts, and without."""

import pytest
from playwright.async_api import expect

from tests.page.browser_helpers import FAINT, SMALL, WIDE, phone
from tests.page.browsing import say
from tests.page.visitor import served


async def within_reach(page, name):
    """The button lies on the screen, without scrolling, and a thumb can press it."""
    button = page.get_by_role("button", name=name).last  # the card's, below the letters'
    await expect(button).to_be_in_viewport(ratio=1)
    return button


async def open_first_question(page):
    """From home, by the filled buttons, each of which is on the screen without scrolling."""
    for _ in range(2):
        button, before = page.locator("#card .primary"), page.url
        await expect(button).to_be_in_viewport(ratio=1)
        await button.click()
        await expect(page).not_to_have_url(before)
        await page.wait_for_load_state()
        if "sheet.item" in page.url:
            break


@pytest.mark.parametrize("scripts", [True, False])
async def test_an_official_joins_and_answers_on_a_small_phone(stage, scripts, tmp_path):
    async with served(stage) as url, phone(url, scripts=scripts) as page:
        code = stage.code_for("Kho bạc")
        await page.goto(f"/vao#{code}")
        if not scripts:
            await page.get_by_role("textbox").fill(code.lower())
        await expect(page.get_by_role("textbox")).to_have_value(code if scripts else code.lower())
        assert await page.evaluate(SMALL) == []
        await (await within_reach(page, "Tiếp tục")).click()
        await (await within_reach(page, "Đúng, xác nhận")).click()
        await expect(page.locator("#offer")).to_be_visible()
        stage.open_period()
        await stage.settle()
        if scripts:  # it comes by itself
            await expect(page.locator("article").first).to_contain_text("tự chấm điểm")
        else:
            await page.goto("/")
        await expect(page.locator("#card")).to_contain_text("Kho bạc")
        await page.goto("/s/home.show#card")
        await open_first_question(page)
        await page.get_by_role("textbox").fill("92,5")
        await page.keyboard.press("Tab")
        await page.keyboard.press("Enter")
        await expect(page.locator("#card .notice")).to_contain_text("92,5")

        assert await page.evaluate(SMALL) == []
        assert await page.evaluate(FAINT) == []
        assert await page.evaluate(WIDE) <= 0
        if scripts:
            assert page.errors == []


async def test_with_letters_of_twice_the_size_nothing_is_cut_off(stage):
    async with served(stage) as url, phone(url, scale=2) as page:
        await page.goto(f"/vao#{stage.code_for('Kho bạc')}")
        await page.get_by_role("button").click()
        await page.get_by_role("button", name="Đúng, xác nhận").click()
        await expect(page.locator("#offer")).to_be_visible()
        await expect(page.locator("#card")).to_contain_text("Kho bạc")

        assert await page.evaluate(WIDE) <= 0


async def test_on_a_pc_a_list_is_a_table_and_on_a_phone_it_is_text(stage):
    async with served(stage) as url, phone(url) as page:
        await page.goto(f"/vao#{stage.code_for('Cục Thuế')}")
        await page.get_by_role("button").click()
        await page.get_by_role("button", name="Đúng, xác nhận").click()
        await expect(page.locator("#offer")).to_be_visible()
        await page.locator('#card [value^="menu.all"]').click()
        await page.locator('#card button[value^="people.show"]').click()
        listed = page.locator("#card").locator("li", has_text="Kho bạc")

        await expect(page.get_by_role("table")).to_be_hidden()
        await expect(listed).to_be_visible()

        await page.set_viewport_size({"width": 1280, "height": 800})
        line = page.get_by_role("row", name="Kho bạc")

        await expect(listed).to_be_hidden()
        await expect(page.get_by_role("columnheader", name="Người đại diện")).to_be_visible()
        await expect(line.get_by_role("cell")).to_contain_text(["Phạm Anh Toàn"])

        await line.get_by_role("rowheader").get_by_role("button").click()

        await expect(page.locator("#card")).to_contain_text("chưa tham gia Thủ trưởng đơn vị")


async def test_the_next_button_or_field_is_within_reach(stage):
    async with served(stage) as url, phone(url) as page:
        await page.goto(f"/vao#{stage.code_for('Kho bạc')}")
        await page.get_by_role("button").click()
        await page.get_by_role("button", name="Đúng, xác nhận").click()
        await expect(page.locator("#offer")).to_be_visible()
        stage.open_period()
        await stage.settle()
        await page.goto("/")
        await open_first_question(page)

        await expect(page.get_by_role("textbox")).to_be_in_viewport(ratio=1)
        await within_reach(page, "Gửi")


async def test_it_can_be_installed_and_says_so_where_there_is_no_connection(stage):
    async with served(stage) as url, phone(url) as page:
        await page.goto("/vao")
        wire = await page.context.new_cdp_session(page)
        manifest = await wire.send("Page.getAppManifest")
        errors = (await wire.send("Page.getInstallabilityErrors"))["installabilityErrors"]

        assert manifest["errors"] == []
        assert {error["errorId"] for error in errors} <= {"in-incognito"}  # as every test's browser

        await page.evaluate("navigator.serviceWorker.ready")
        await page.goto(f"/?#{stage.code_for('Kho bạc')}")
        await page.get_by_role("button").click()
        await page.get_by_role("button", name="Đúng, xác nhận").click()
        await expect(page.locator("#offer")).to_be_visible()
        await expect(page.locator("#card")).to_contain_text("Kho bạc")
        await page.context.set_offline(True)
        await page.locator("#card").get_by_role("button").first.click()

        await expect(page.locator("#pending")).to_contain_text("Chưa gửi được")

        await page.reload()

        await expect(page.get_by_role("heading")).to_have_text("Chưa kết nối được")

        kept = await page.evaluate(
            "caches.keys().then((all) => Promise.all(all.map((each) => caches.open(each)"
            ".then((one) => one.keys())))).then((all) => all.flat().map((each) => each.url))"
        )
        assert {cached_url.removeprefix(url).split("/")[1] for cached_url in kept} == {"look"}

        await page.context.set_offline(False)
        await page.get_by_role("link").click()

        await expect(page.locator("#card")).to_contain_text("Kho bạc")


async def test_home_lists_the_main_menu_only_where_there_is_no_sidebar(stage, tmp_path):
    async with served(stage) as url, phone(url) as page:
        await page.goto(f"/vao#{stage.code_for('Cục Thuế')}")
        await page.get_by_role("button").click()
        await page.get_by_role("button", name="Đúng, xác nhận").click()
        more = page.locator('#card [value^="menu.all"]')
        await expect(more).to_be_visible()

        await page.set_viewport_size({"width": 1366, "height": 768})
        await expect(more).to_be_hidden()
        await expect(page.locator(".sidebar").get_by_role("link", name="Thêm")).to_be_visible()
        await page.screenshot(path=tmp_path / "home.png")


async def test_by_keys_alone_with_back_and_a_second_tab(stage):
    async with served(stage) as url, phone(url) as page:
        await page.goto(f"/vao#{stage.code_for('Kho bạc')}")
        await page.get_by_role("textbox").press("Enter")
        await expect(page.locator("#card:focus")).to_be_visible()  # the scripts have started
        await page.get_by_role("button", name="Đúng, xác nhận").press("Enter")
        await page.locator('#card [value^="menu.all"]').press("Enter")
        await expect(page).to_have_url("/s/menu.all:1:0")

        # After a press one goes on in the card, not at the top of the page.
        await expect(page.locator("#card:focus")).to_be_visible()

        await page.locator("#card").get_by_role("button").first.focus()
        stage.open_period()
        await stage.settle()
        await expect(page.locator("article")).to_contain_text("tự chấm điểm")

        await expect(page.locator("#card button:focus")).to_be_visible()  # also when news come

        other = await page.context.new_page()  # the same person, elsewhere
        await other.goto("/s/home.show")
        await open_first_question(other)
        await page.reload()
        await expect(page).to_have_url("/s/menu.all:1:0")  # each tab has its own place
        await page.go_back()
        await expect(page.locator("#card")).to_contain_text("Tự chấm điểm")  # what is true now

        assert page.errors == []


async def test_unsent_text_survives_a_second_tab_and_stays_with_its_question(stage):
    async with served(stage) as url, phone(url) as page:
        await page.goto(f"/vao#{stage.code_for('Kho bạc')}")
        await page.get_by_role("button").click()
        await page.get_by_role("button", name="Đúng, xác nhận").click()
        await expect(page.locator("#offer")).to_be_visible()
        stage.open_period()
        await stage.settle()
        await page.goto("/")
        await open_first_question(page)
        await page.get_by_role("textbox").fill("92,5")

        other = await page.context.new_page()
        await other.goto(page.url)
        await say(other, "80")
        await expect(page.locator("#card")).to_contain_text("80%")
        await expect(other).not_to_have_url(page.url)

        await expect(other.locator("#text")).to_have_value("")
        await expect(other.get_by_label("Kết quả")).to_have_value("")
        await expect(page.get_by_role("textbox")).to_have_value("92,5")

        await page.reload()

        await expect(page.get_by_role("textbox")).to_have_value("92,5")
