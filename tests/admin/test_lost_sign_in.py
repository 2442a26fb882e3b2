"""Whoever has lost their sign-in learns why and whom to ask, and gets back in the browser."""

import re
from datetime import timedelta

from models.admin.tables import AdminKey
from models.people.tables import Device
from tests.admin.clerk import Clerk
from tests.databases import CLUSTER
from tests.page.visitor import Visitor

PIN = "395712"


async def download_spare_key(clerk):
    await clerk.open()
    await clerk.press("Lấy khóa dự phòng")
    answer = await clerk.press("Tải khóa dự phòng")
    return re.search(r"http\S+", answer.text)[0]


async def test_members_and_administrators_come_back_after_thirteen_months(admin):
    member = await Visitor(admin.stage, admin.url).joins("Hải quan")
    admin.stage.clock.advance(timedelta(days=396))
    await admin.open()

    assert admin.path == ""
    assert "Set-Cookie" in (await member.look()).headers

    admin.stage.clock.advance(timedelta(days=398))
    await admin.open()
    await member.look()
    advice = member.tree.xpath("//details[@open]")[0].text_content()

    assert "13 tháng không dùng" in admin.words
    assert "13 tháng không dùng" in member.tree.get_element_by_id("why").text_content()
    assert "Nếu đồng chí là Cụm trưởng" in advice


async def test_a_head_who_is_the_only_administrator_gets_back_after_losing_all_cookies(admin):
    stage, link = admin.stage, await download_spare_key(admin)
    former = await Visitor(stage, admin.url).joins("Cục Thuế")
    await former.wire.post("/pin", data={"pin": PIN, "again": PIN})
    (page,) = {device.user_id for device in stage.rows(Device)}
    stage.clock.advance(timedelta(days=30))

    clerk, head = Clerk(stage, admin.url), Visitor(stage, admin.url)
    await clerk.open()
    assert "khóa dự phòng" in clerk.words
    desk_taps = ("Đăng nhập", "Cụm thi đua số 10", "Mời lại")
    await clerk.press(desk_taps[0], link=link)
    for label in desk_taps[1:]:
        await clerk.press(label)
    (code,) = clerk.tree.xpath("//input[@name='line.codes']/@value")
    await head.look()
    own_taps = ("Tiếp tục", "mã PIN")
    await head.press(own_taps[0], code=code)
    await head.press(own_taps[1], pin=PIN)

    assert len(desk_taps + own_taps) == 5
    assert clerk.path == f"/cum/{CLUSTER}/moi"
    assert [device.user_id for device in stage.rows(Device)] == [page, page]
    assert "Cục Thuế" in head.card
    assert stage.rows(AdminKey, is_spare=True) == []


async def test_a_spare_key_ends_with_the_next_one_and_with_an_administrators_access(admin):
    first = await download_spare_key(admin)
    await admin.open("/truy-cap")
    second = re.search(r"http\S+", (await admin.press("Tải khóa dự phòng")).text)[0]
    other = await Clerk(admin.stage, admin.url).sign_in()
    await other.open()
    assert "Lấy khóa dự phòng" not in other.words
    await other.open("/truy-cap")
    await other.press("Thu hồi")

    for link in (first, second):
        await admin.enter(link)
        assert admin.path == "/vao"
