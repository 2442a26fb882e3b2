"""Seventeen mistakes of a head, each mended on a small phone from the screen that shows it."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from playwright.async_api import expect

from models.criteria.tables import CriteriaSet
from models.meetings.tables import Meeting
from models.people.tables import Account, Office
from models.scoring.rules.stages import Stage
from models.scoring.tables import Agreed, Entry, ProxySheet, Sheet, SheetState
from models.shared.dates import get_local_date
from models.voting.tables import Motion, MotionState
from tests.criteria.own_tables import DOCX, word_file
from tests.honours.honour_years import reach_honours
from tests.page.tour import open_tour
from tests.page.voting.repair_helpers import HEAD, use_phone
from tests.people.consents import actor, seat, use
from tests.people.repairs_helpers import Typed, confirm_as
from tests.people.units_helpers import Units
from tests.scoring.score_table.correcting_helpers import DEPUTY, go_home, read_period, send_dossier
from tests.scoring.sheets.proxy_helpers import Absent
from tests.scoring.way import PeriodDriver
from tests.voting.conference.chairing import Hall
from tests.voting.corrections.repair_helpers import (
    DISTINCT,
    YES,
    begin_election,
    close,
    elect,
    list_elected_heads,
    list_proposed_ranks,
    pass_honours,
)
from tests.voting.preparing.agenda_helpers import in_order, locked

PIN = "395712"


@pytest.fixture
def by_page():
    """The head has the browser; those who confirm have Telegram."""
    return HEAD


def open_ranking(stage):
    way = PeriodDriver(stage)
    way.submit_all(in_order(8))
    way.close()
    way.appraise_all()
    way.open()
    return f"ranking.show:{way.period_id}"


async def test_a_wrong_maximum(stage, tmp_path):
    await stage.head()
    PeriodDriver(stage).submit_all()
    before = stage.period().criteria_set_id

    async with use_phone(stage, "criteria.table:1", tmp_path) as finger:
        assert await finger.repair("I.1.1", Typed("90"), "Dùng cho", "Đổi sang bảng mới") == 3

    assert stage.period().criteria_set_id != before
    assert len(stage.rows(Entry, code="I.1.1")) == 8


async def test_a_wrong_table(stage, tmp_path):
    await stage.head()
    PeriodDriver(stage).submit_all()

    async with use_phone(stage, "criteria.table:1", tmp_path) as finger:
        await finger.send_file("Bảng tiêu chí.docx", DOCX, word_file())
        steps = ("Đúng, tiếp tục", "Dùng cho", "Tiêu chí mới", "Đổi sang bảng mới")
        assert await finger.repair(*steps) == 4

    assert stage.period().criteria_set_id == stage.rows(CriteriaSet, cluster_id=1)[-1].id
    assert {sheet.state for sheet in stage.rows(Sheet)} == {SheetState.RETURNED}


async def test_a_missing_unit(stage, tmp_path):
    async with use_phone(stage, "people.show:1", tmp_path) as finger:
        assert await finger.repair("Thêm đơn vị", Typed("Sở Nội vụ"), "Ghi thay đổi") == 2

    assert Units(stage).list_members()[-1].name == "Sở Nội vụ"


async def test_units_that_merge(stage, tmp_path):
    deputy = await stage.joins(DEPUTY)
    await stage.joins("Hải quan")
    await stage.head()

    async with use_phone(stage, open_ranking(stage), tmp_path) as finger:
        steps = ("Hải quan", "Sửa đơn vị", "Sáp nhập", "Dự trữ", "Ghi, vẫn xếp hạng")
        assert await finger.repair(*steps) == 5
    await confirm_as(deputy)

    assert len(Units(stage).list_members()) == 7


async def test_a_unit_that_leaves(stage, tmp_path):
    deputy = await stage.joins(DEPUTY)
    await stage.joins("Hải quan")
    await stage.head()
    ranking = open_ranking(stage)

    async with use_phone(stage, ranking, tmp_path) as finger:
        assert await finger.repair("Hải quan", "Sửa đơn vị", "rời cụm", "không xếp hạng") == 4
        await confirm_as(deputy)
        await finger.open(ranking)
        await finger.sees("rời cụm từ 09/11/2026")

    assert len(stage.rows(Sheet, unranked=True)) == 1


async def test_a_misspelt_person_in_a_sent_dossier(stage, tmp_path):
    head = await stage.head()
    await send_dossier(stage)
    steps = ("Sửa tên đơn vị, tên người", HEAD, actor(head).name, "Sửa họ tên")

    async with use_phone(stage, "dossier.show:1:2026", tmp_path) as finger:
        assert await finger.repair(*steps, Typed("Lê Thị Đúng"), "Đúng, sửa họ tên") == 5

    assert actor(head).name == "Lê Thị Đúng"


async def test_a_misspelt_unit_in_a_sent_dossier(stage, tmp_path):
    await send_dossier(stage)
    right = "Cục Hải Quan Thanh Hoá"
    steps = ("Sửa tên đơn vị, tên người", "Hải quan", "Sửa tên đơn vị", Typed(right))

    async with use_phone(stage, "dossier.show:1:2026", tmp_path) as finger:
        assert await finger.repair(*steps, "Sửa lỗi viết sai") == 4
        await finger.open("home.show")
        await finger.sees("Đính chính hồ sơ")

    assert right in [unit.name for unit in Units(stage).list_members()]


async def test_a_conference_postponed_after_its_invitations(stage, tmp_path):
    hall = Hall(stage, await stage.head())

    async with use_phone(stage, f"meeting.show:{hall.meeting.id}", tmp_path) as finger:
        await finger.repair("Thời gian")
        await finger.card.locator("[name$=starts_at]").fill("08:00 28/12")
        assert await finger.repair("Tiếp tục", "Thay đổi và thông báo") == 3

    assert get_local_date(stage.rows(Meeting)[0].starts_at) == date(2026, 12, 28)


async def correct_score(stage, period_id, tmp_path, deputy):
    """Return the taps from the score table to the request, which the deputy then confirms."""
    steps = ("Kho bạc", "I.1.1", Typed("70 vì cộng nhầm"), "Sửa và xin xác nhận")
    async with use_phone(stage, f"ranking.show:{period_id}", tmp_path) as finger:
        taps = await finger.repair(*steps)
    await deputy.tap(await go_home(deputy))
    await deputy.tap("Xác nhận sửa điểm")
    return taps


async def test_a_wrong_score_in_a_locked_table(stage, tmp_path):
    deputy = await stage.joins(DEPUTY)
    await stage.head()
    way = locked(stage, answers=in_order(8))

    assert await correct_score(stage, way.period_id, tmp_path, deputy) == 3

    assert [(row.code, row.points) for row in stage.rows(Agreed)] == [("I.1.1", Decimal(70))]
    assert read_period(stage).stage is Stage.LOCKED


async def test_a_wrong_score_that_was_voted_on_and_sent(stage, tmp_path):
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    review = await send_dossier(stage)

    assert await correct_score(stage, review.period_id, tmp_path, deputy) == 3

    assert [(row.code, row.points) for row in stage.rows(Agreed)] == [("I.1.1", Decimal(70))]
    assert "Biểu quyết lại bảng điểm" in await go_home(head)


async def test_a_vote_opened_by_mistake(stage, tmp_path):
    hall = await begin_election(stage)
    await hall.tap("Kho bạc")
    await hall.follow("Mở bầu")

    async with use_phone(stage, f"chair.show:{hall.meeting.id}", tmp_path) as finger:
        assert await finger.repair("Hủy biểu quyết", "Mở nhầm", "Hủy biểu quyết") == 3

    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.VOID]


async def test_an_honour_passed_for_the_wrong_unit(stage, tmp_path):
    hall = await pass_honours(stage)
    steps = ("Biểu quyết lại", "Kho bạc", "Nhầm đơn vị", "Ngân hàng", "Mở biểu quyết lại")

    async with use_phone(stage, f"chair.show:{hall.meeting.id}", tmp_path) as finger:
        assert await finger.repair(*steps) == 5
    await hall.show()
    await hall.vote(*YES)

    assert list_proposed_ranks(stage) == [1, 2, 4]


async def test_the_wrong_unit_elected(stage, tmp_path):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")

    async with use_phone(stage, f"chair.show:{hall.meeting.id}", tmp_path) as finger:
        await expect(finger.card.locator(".notice")).to_have_text(
            "Vừa rồi: Kho bạc Nhà nước trúng cử, 8/8 phiếu"
        )
        assert await finger.repair("Bầu lại", "Nhầm đơn vị", "Hải quan", "Mở bầu lại") == 4
    await hall.show()
    await hall.vote(*YES)
    await close(hall)

    assert list_elected_heads(stage) == [hall.votes.unit("Hải quan")]


async def test_a_conference_closed_too_early(stage, tmp_path):
    hall = await begin_election(stage)
    await hall.tap("Cả chương trình", "Bế mạc", "Bế mạc dù còn")

    async with use_phone(stage, f"chair.show:{hall.meeting.id}", tmp_path) as finger:
        assert await finger.repair("Mở lại cuộc họp", "Mở lại cuộc họp") == 2

    assert stage.rows(Meeting)[0].closed_at is None


async def test_a_paper_sheet_entered_for_the_wrong_unit(stage, tmp_path):
    await stage.head()
    way = Absent(stage)
    way.enter()

    async with use_phone(stage, f"board.show:{way.period_id}", tmp_path) as finger:
        steps = ("Bảo hiểm", "Sửa bản nhập thay", "Nhầm đơn vị", "Kho bạc", "Chuyển bảng điểm")
        assert await finger.repair(*steps) == 5

    assert [row.sheet_id for row in stage.rows(ProxySheet)] == [way.sheet_of("Kho bạc")]


async def test_a_head_who_is_transferred(stage, tmp_path):
    head = await stage.head()

    async with use_phone(stage, f"seats.show:1:{seat(head).unit_id}", tmp_path) as finger:
        assert await finger.repair("Tôi chuyển công tác", Typed("Lê Văn Mới"), "Thay người") == 2
        invitation = await finger.page.locator(".secret").first.inner_text()
    colleague = await use(stage.stranger(), invitation)

    assert Office.HEAD in seat(colleague).offices
    assert seat(head) is None


async def test_a_sentence_leads_to_the_same_repair(stage, tmp_path):
    hall = await pass_honours(stage)
    sentence = Typed("bằng khen của Kho bạc bị nhầm")

    async with use_phone(stage, f"chair.show:{hall.meeting.id}", tmp_path) as finger:
        steps = ("cho Kho bạc", "Nhầm đơn vị", "Ngân hàng", "Mở biểu quyết lại")
        assert await finger.repair(sentence, *steps) == 4

    assert "(thay cho Kho bạc Nhà nước tỉnh)" in hall.open_motions[0].title


async def test_a_lost_sign_in(stage, tmp_path):
    head = await stage.head()
    await head.wire.post("/pin", data={"pin": PIN, "again": PIN})
    stage.clock.advance(timedelta(days=400))

    async with open_tour(stage) as tour:
        page = tour.page
        await page.goto("/")
        await page.screenshot(path=tmp_path / "01.png")
        await expect(page.locator(".lost")).to_contain_text("Nếu đồng chí là Cụm trưởng")
        await page.fill("#code", stage.code_for(HEAD))
        await page.get_by_role("button", name="Tiếp tục", exact=True).tap()
        await page.fill("#pin", PIN)
        await page.screenshot(path=tmp_path / "02.png")
        await page.get_by_role("button", name="mã PIN").first.tap()

        await expect(page.locator("#card")).to_contain_text(HEAD)

    assert len(stage.rows(Account)) == 1


async def test_a_trial_that_is_to_be_wiped(stage, tmp_path):
    head = await stage.head()
    open_ranking(stage)
    stage.clock.advance(timedelta(minutes=1))

    async with use_phone(stage, "home.show", tmp_path) as finger:
        steps = ("Sửa khi lỡ nhầm", "Làm lại sau khi dùng thử", "Lưu trữ và làm lại")
        assert await finger.repair(*steps) == 3

    assert seat(head).cluster_id != 1
    assert len(stage.rows(Sheet)) == 8


@pytest.mark.parametrize("manner", ["Điện thoại", "Giơ tay", "Phiếu giấy"])
async def test_a_running_vote_can_be_cancelled_without_scrolling(stage, tmp_path, manner):
    hall = await reach_honours(stage, percents=DISTINCT)
    await hall.tap(manner)
    await hall.follow("Mở bình xét")

    async with use_phone(stage, "home.show", tmp_path) as finger:
        motion_id = hall.open_motions[0].id
        for route in (f"chair.show:{hall.meeting.id}", f"voting.options:{motion_id}"):
            await finger.open(route)
            await finger.take_picture()
            await expect(finger.card.get_by_text("Hủy biểu quyết")).to_be_in_viewport(ratio=0.99)
