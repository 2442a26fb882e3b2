"""Back, reload and links lose nothing on the administrator's pages, in a real browser."""

import pytest
from playwright.async_api import expect

from bot.admin.links import ROOT
from models.admin.actions.broadcasts import send_notice
from models.people.tables import Cluster
from tests.admin.clerk import NAME, UNITS
from tests.browser import open_browser
from tests.databases import CLUSTER
from tests.page.browsing import PHONE, signed_in_page


@pytest.fixture
async def page(admin):
    async with open_browser() as browser:
        context = await browser.new_context(viewport=PHONE, base_url=admin.url)
        cookies = admin.wire.cookies.items()
        await context.add_cookies([{"name": n, "value": x, "url": admin.url} for n, x in cookies])
        yield await context.new_page()


async def press(page, label):
    async with page.expect_navigation():
        await page.get_by_role("button", name=label).click()


async def test_links_keep_the_codes_and_back_leads_to_the_cluster(page):
    await page.goto(f"{ROOT}/cum/{CLUSTER}")
    await page.evaluate("navigator.serviceWorker.ready.then(() => true)")
    await press(page, "Mời các đại diện")
    async with page.context.expect_page() as opened:
        await page.locator("main a").last.click()
    await (await opened.value).close()
    await expect(page.locator(".copy").first).to_be_visible()

    await page.goto(ROOT)
    await page.go_back()
    await expect(page.locator("main")).to_contain_text("Đơn vị thành viên")
    await expect(page.locator("main")).to_contain_text("Mã đã phát vẫn dùng được")

    await page.context.route("**/tao-cum", lambda route: route.abort())
    await page.context.set_offline(True)
    await page.goto(f"{ROOT}/tao-cum")
    await expect(page.locator("h1")).to_have_text("Chưa kết nối được")
    await page.context.unroute("**/tao-cum")
    await page.context.set_offline(False)
    await page.get_by_text("Mở lại trang", exact=True).click()
    await expect(page.get_by_label("Tên cụm")).to_be_visible()


async def test_a_name_survives_back_and_a_notice_a_reload_until_it_is_sent(page):
    await page.goto(f"{ROOT}/tao-cum")
    await page.get_by_label("Tên cụm").fill(NAME)
    await page.get_by_label("Các đơn vị").fill(UNITS)
    await page.get_by_label("Tổng kết năm 2026").check()
    await press(page, "Tiếp tục")
    await page.go_back()
    await expect(page.get_by_label("Tên cụm")).to_have_value(NAME)

    await page.goto(f"{ROOT}/thong-bao?cum=*")
    await page.locator("textarea").fill("Họp sớm")
    await page.reload()
    await expect(page.locator("textarea")).to_have_value("Họp sớm")
    await press(page, "Gửi thông báo")
    await page.goto(f"{ROOT}/thong-bao?cum=*")
    await expect(page.locator("textarea")).to_have_value("")


async def test_a_member_who_has_opened_a_notice_is_not_told_of_it_again(stage):
    [cluster] = stage.rows(Cluster, code=CLUSTER)

    async def notify(text):
        await page.goto("about:blank")
        await stage.later(seconds=5)
        stage.do(lambda session: send_notice(session, cluster.id, text, text, stage.clock()))
        await stage.later(seconds=5)
        await page.goto("/s/calendar.show:1")  # long enough to leave the notice out of sight

    async with signed_in_page(stage) as page:
        await notify("first")
        await page.locator("a.unread").click()
        await page.reload()
        await expect(page.locator("a.unread")).to_be_hidden()
        await notify("second")
        await expect(page.locator("a.unread")).to_be_visible()


async def test_one_press_divides_units_that_ran_together(page):
    await page.goto(f"{ROOT}/tao-cum")
    await page.get_by_label("Tên cụm").fill(NAME)
    text = "Cụm gồm 4 đơn vị: Sở Y tế, Thành đoàn, Sở Văn hóa, Thể thao, Sở Nội vụ."
    await page.get_by_label("Các đơn vị").fill(text)
    await page.get_by_label("Tổng kết năm 2026").check()
    await press(page, "Tiếp tục")
    await expect(page.locator(".verdict")).to_contain_text("Đọc được 3 đơn vị, danh sách ghi 4")

    await page.get_by_role("button", name="Tách riêng “Thành đoàn”").click()

    await expect(page.locator("h1")).to_contain_text("4 đơn vị")


async def return_to_tab(page):
    async with page.expect_response(page.url) as fetched:
        await page.evaluate("dispatchEvent(new Event('visibilitychange'))")
    await (await fetched.value).finished()


async def test_an_open_overview_follows_its_cluster_and_keeps_a_tick(page, stage):
    await page.goto(f"{ROOT}/cum/{CLUSTER}")
    await expect(page.locator(".figure")).to_contain_text("0/8")
    await stage.joins("Kho bạc")
    await return_to_tab(page)
    await expect(page.locator(".figure")).to_contain_text("1/8")

    await page.goto(ROOT)
    tick = page.get_by_role("checkbox").first
    await tick.check()
    stage.do(lambda session: setattr(session.get_one(Cluster, 1), "name", "Cụm mới đổi tên"))
    await return_to_tab(page)
    await expect(tick).to_be_checked()

    await tick.uncheck()
    await return_to_tab(page)
    await expect(page.locator("main")).to_contain_text("Cụm mới đổi tên")
