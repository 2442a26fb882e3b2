"""What is typed where the venue is asked for becomes the venue only if it looks like one."""

import pytest

from handlers.toolkit.grammar.venues import resembles_venue
from models.meetings.tables import Meeting
from tests.zalo.zalo_chat_helpers import join_without_page

DOUBT = "Đây có phải địa điểm họp không?"
UNKNOWN_ORDER = "đặt giúp chị hai mâm cơm trưa"


@pytest.mark.parametrize(
    "text", ["Hội trường tầng 3", "tại phòng họp số 2", "hoi truong A", "ở Sầm Sơn", "UBND huyện"]
)
def test_a_kind_of_place_or_a_name_resembles_a_venue(text):
    assert resembles_venue(text)


@pytest.mark.parametrize(
    "text", [UNKNOWN_ORDER, "Tải biên bản", "bạn in giấy mời đi", "Gửi", "", "Đồng Ý", "Dạ Cảm Ơn"]
)
def test_another_text_does_not(text):
    assert not resembles_venue(text)


async def draft_meeting(stage):
    head = await stage.head()
    await head.tap_data("meeting.make:1:year_end:20261215T0100Z")
    return head


def list_places(stage):
    return [meeting.place for meeting in stage.rows(Meeting)]


async def test_an_unknown_order_is_asked_about_and_an_unusual_venue_is_confirmed(stage):
    head = await draft_meeting(stage)
    await head.send(UNKNOWN_ORDER)

    assert DOUBT in head.card
    assert list_places(stage) == [""]

    await head.send("không")
    await head.send("chỗ năm ngoái")
    await head.send("đúng")

    assert list_places(stage) == ["chỗ năm ngoái"]


async def test_a_clear_order_takes_the_place_of_the_question(stage):
    head = await draft_meeting(stage)
    await head.send("lấy ý kiến việc góp quỹ cụm 2 triệu")

    assert "Góp quỹ cụm 2 triệu" in head.card
    assert "địa điểm" not in head.card
    assert list_places(stage) == [""]


async def test_a_typed_call_asks_before_it_takes_an_unusual_venue(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    await head.send("mời họp 8h ngày 25/11")

    assert DOUBT in await head.send(UNKNOWN_ORDER)
    assert UNKNOWN_ORDER not in await head.send("không")
    assert DOUBT in await head.send("chỗ năm ngoái")
    assert "Địa điểm: chỗ năm ngoái" in await head.send("đúng")


async def test_thanks_for_another_answer_does_not_confirm_the_doubted_venue(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    for text in ("mời họp", "5", "a"):
        await head.send(text)
    assert DOUBT in await head.send("9 giờ nhé")

    await head.send("chị Lan ơi gửi em xin số anh Bình")
    await head.send("dạ vâng")

    assert list_places(stage) == [""]
