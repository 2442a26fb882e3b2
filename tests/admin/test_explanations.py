"""The administrator's pages say what will happen, to whom and when, and show what is stored."""

from datetime import UTC, datetime
from io import BytesIO

import pytest
from openpyxl import load_workbook
from pypdf import PdfReader

from tests.admin.clerk import CODE, NAME, UNITS
from tests.admin.clusters_helpers import join, set_up
from tests.databases import CLUSTER

LONG = "Ban Quản lý Quần thể danh thắng Tràng An"


async def test_a_notice_at_night_says_when_it_will_arrive(admin):
    stage, member = admin.stage, await admin.stage.joins("Kho bạc")
    stage.moment = datetime(2026, 11, 9, 19, 36, tzinfo=UTC)
    await admin.open("/thong-bao?cum=*")
    assert "giờ yên lặng" in admin.words
    await admin.press("Gửi thông báo", text="Họp sớm")
    await stage.later(seconds=5)

    assert "sẽ nhận chậm nhất lúc 07:00 ngày 10/11/2026. Chờ gửi" in admin.words
    assert "Chưa ai tham gia để nhận" in admin.words
    assert "Đã gửi" not in admin.words
    assert not any("Họp sớm" in text for text in member.texts)
    await stage.later(hours=4, minutes=25)
    assert any("Họp sớm" in text for text in member.texts)


async def test_an_unnamed_representative_is_invited_by_the_full_name_of_the_unit(admin):
    codes = await set_up(admin, units=f"{UNITS}\n4. {LONG}")
    slips = PdfReader(BytesIO((await admin.press("Phiếu có mã QR")).content)).pages[0]
    book = load_workbook(BytesIO((await admin.press("Excel")).content))
    head = await join(admin.stage, codes[0])
    await head.send("/start")
    await head.tap("Mở đợt")

    for text in (admin.words, " ".join(slips.extract_text().split()), str([*book.active.values])):
        assert all(phrase in text for phrase in (LONG, NAME, "chấm điểm thi đua và biểu quyết"))
        assert "…" not in text
    assert LONG in head.card


async def test_a_taken_name_is_refused_unless_the_same_form_comes_twice(admin):
    await admin.open("/tao-cum")
    await admin.press("Tiếp tục", name=NAME, units=UNITS)
    check = admin.tree
    await admin.press("Tạo cụm")
    assert (await admin.send_again()).status_code == 200
    assert "xóa rồi tạo lại" in admin.words

    admin.tree = check
    await admin.press("Tạo cụm", **{"person.1": "Lê Thị Lan"})
    assert "Đã có cụm tên" in admin.words
    assert admin.tree.xpath("//input[@name='line.person.1']/@value") == ["Lê Thị Lan"]

    await admin.open("/tao-cum")
    await admin.press("Tiếp tục", name=NAME, units=UNITS)
    assert "Đã có cụm tên" in admin.words
    assert "Sở Tư pháp" in admin.words


async def test_a_clusters_page_shows_its_progress_and_leads_to_its_items(admin):
    admin.stage.open_period()
    await admin.open(f"/cum/{CLUSTER}")
    assert ": 0/8" in admin.words

    await admin.press("Bảng tiêu chí")
    assert "I.1.1" in admin.tree.xpath("string(//main//details//td)")


async def test_a_blocs_page_uses_a_blocs_titles(admin):
    await admin.create("Khối Văn hóa")

    assert "Sở Tư pháp Phó trưởng khối" in admin.words
    assert "Chỉ mời Trưởng khối" in admin.words
    assert "Cụm trưởng" not in admin.words


@pytest.mark.parametrize("path", ["/thong-bao", "/tieu-chi", "/hoi-nghi"])
async def test_sending_to_no_cluster_stays_on_the_desk(admin, path):
    await admin.open(path)

    assert "ít nhất một" in admin.tree.xpath("string(//*[@role='alert'])")
    assert admin.tree.xpath("//input[@name='cum']")


async def test_a_wrong_conference_day_is_not_explained_as_a_deadline(admin):
    await admin.create()
    await admin.open(f"/hoi-nghi?cum={CODE}")
    for day, message in [("1/1/2026", "đã qua"), ("31/02", "09/12/2026"), ("tết", "09/12/2026")]:
        await admin.press("Tiếp tục", day=day)
        assert message in admin.words
        assert "23:59" not in admin.words


async def test_the_conferences_date_says_which_year_it_reviews(admin):
    await admin.create()
    await admin.open(f"/hoi-nghi?cum={CODE}")

    await admin.press("Tiếp tục", day="20/02/2027")

    assert "đánh giá năm 2026" in admin.words
