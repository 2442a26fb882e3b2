"""What the head's words mean depends on what is open, or called already."""

import pytest

from models.meetings.tables import Meeting
from models.people.queries.members import list_member_units
from models.people.tables import Office
from models.scoring.tables import PeriodCode
from models.shared.dates import convert_to_local
from models.shared.messaging_tables import Card
from tests.meetings.meetings import Gathering
from tests.scoring.way import PeriodDriver
from tests.voting.preparing.agenda_helpers import in_order

TOTALS = ("xuất excel bảng tổng hợp", "xem bảng tổng hợp điểm", "show me all the scores")


async def open_by_words(stage, phone, text):
    await phone.send("/start")
    await phone.send(text)
    return stage.rows(Card, chat_id=phone.user_id)[0].route


async def test_during_self_scoring_all_totals_are_on_the_heads_board(stage):
    head, member = await stage.head(), await stage.joins("Kho bạc")
    way = PeriodDriver(stage, code=PeriodCode.YEAR_END)
    way.submit_all(in_order(8))

    routes = [await open_by_words(stage, head, text) for text in (*TOTALS, "bảng xếp hạng")]

    assert [route.split(":")[0] for route in routes] == ["board.show"] * 4
    assert (await open_by_words(stage, member, TOTALS[0])).startswith("ask.answer:leaders")


@pytest.mark.parametrize(
    "text",
    [
        "tổng kết chuyển qua 14h ngày 16/12 tại nhà khách",
        "họp tổng kết 14h ngày 16/12 tại nhà khách",
        "cuộc họp chuyển sang 14h ngày 16/12 ở nhà khách",
    ],
)
async def test_a_new_time_moves_the_called_conference(stage, text):
    head = await stage.head()
    Gathering(stage)
    await head.send(text)
    await head.tap("Đổi và báo")

    (meeting,) = stage.rows(Meeting)
    moved = (f"{convert_to_local(meeting.starts_at):%H:%M %d/%m}", meeting.place)
    assert moved == ("14:00 16/12", "Nhà khách")


@pytest.mark.parametrize(
    ("is_called", "text"),
    [
        (False, "mời họp tổng kết 14h ngày 16/12 tại nhà khách"),
        (True, "mời họp giao ban 14h ngày 16/12 tại nhà khách"),
        (True, "mời họp trù bị 14h ngày 16/12 tại nhà khách"),
        (True, "mời họp về chuyển đổi số 14h đến 16h ngày 16/12 tại nhà khách"),
        (True, "mời họp bàn chuyển đổi số đến các đơn vị 14h ngày 16/12 tại nhà khách"),
        (True, "mời họp tổ thư ký hội nghị tổng kết 14h ngày 16/12 tại nhà khách"),
        (True, "mời họp rút kinh nghiệm sau hội nghị tổng kết 14h ngày 16/12 tại nhà khách"),
        (True, "mời họp tổng kết phong trào văn nghệ 14h ngày 16/12 tại nhà khách"),
    ],
)
async def test_any_other_meeting_is_called(stage, is_called, text):
    head = await stage.head()
    Gathering(stage, called=is_called)
    await stage.settle()
    await head.send(text)

    assert any("Gửi giấy mời" in label for label in head.buttons), head.card


async def open_table(stage):
    head, member = await stage.head(), await stage.joins("Kho bạc")
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    way.appraise_all()
    way.open()
    await stage.settle()
    return head, member, way


@pytest.mark.parametrize("is_locked", [False, True])
async def test_points_in_the_appraisals_words_change_the_open_table(stage, is_locked):
    head, _, way = await open_table(stage)
    if is_locked:
        await stage.later(days=7)
        way.agree()
        await stage.settle()
    reasons = {
        "Hải quan item I.1.1 to 90 because of late reports": "late reports",
        "Hải quan mục I.1.1 thành 90 vì nộp chậm": "nộp chậm",
    }
    for text, reason in reasons.items():
        assert (await open_by_words(stage, head, text)).startswith("agreeing.correcting:"), text
        assert "→ 90" in head.card
        assert f"Lý do: {reason}" in head.card

        await head.tap("Giữ nguyên")


async def test_an_order_for_another_stage_names_what_works_now(stage):
    head, member, way = await open_table(stage)
    for text in ("appraise Hải quan", "trả lại bảng cho Hải quan"):
        await open_by_words(stage, head, text)

        assert "Muốn sửa điểm, đồng chí mở bảng tổng hợp" in head.card, text
        assert head.data("Bảng tổng hợp điểm") == f"ranking.show:{way.period_id}:0"

    await open_by_words(stage, member, "withdraw my submission")
    assert "Nếu chưa nhất trí về điểm" in member.card
    assert member.data("Nêu ý kiến về điểm").startswith("ranking.unit:")

    await stage.later(days=7)
    way.agree()
    await stage.settle()
    await open_by_words(stage, member, "withdraw my submission")
    assert "đồng chí liên hệ Cụm trưởng" in member.card

    await open_by_words(stage, head, "extend the deadline to Friday")
    assert "Bảng điểm đã thống nhất và khóa." in head.card


async def test_an_order_that_lacks_its_period_vote_or_meeting_offers_to_begin_one(stage):
    head = await stage.head()
    ways = {
        "thẩm định": "Mở đợt tự chấm",
        "nhắc các đơn vị bỏ phiếu": "Mở biểu quyết",
        "điểm danh": "Mời họp",
    }
    for text, label in ways.items():
        await open_by_words(stage, head, text)

        assert label in head.buttons, text


async def test_a_sheet_that_cannot_be_withdrawn_says_who_returns_it(stage):
    member = await stage.joins("Kho bạc")
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    await stage.settle()
    await open_by_words(stage, member, "withdraw my submission")

    assert member.card.startswith("Bảng đã nộp không rút lại được nữa.")


@pytest.mark.parametrize(
    "text", ["mời các đơn vị", "em mời các đơn vị giúp chị", "invite all units"]
)
async def test_an_invitation_may_be_to_join_while_units_are_missing(stage, text):
    head = await stage.head()
    await head.send(text)

    assert {"Đơn vị, đại diện, mã mời", "Mời họp"} <= {*head.buttons}


async def test_an_invitation_is_to_a_meeting_once_every_unit_has_joined(stage):
    head = await stage.head()
    for unit in stage.do(lambda session: list_member_units(session, 1, stage.clock().date())):
        if Office.HEAD not in unit.offices:
            await stage.joins(unit.name)
    await head.send("mời các đơn vị")

    assert "cuộc họp nào" in head.card
