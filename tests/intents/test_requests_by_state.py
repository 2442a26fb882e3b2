"""What the head's words mean depends on what is open, or called already."""

import pytest

from models.meetings.tables import Meeting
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
