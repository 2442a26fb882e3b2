"""Helpers and values that `test_explanations.py` shares with other tests."""

from tests.remembered import remembered_conversation
from tests.scoring.appraising.appraisal_helpers import DECLARED, PLACE, UNIT
from tests.scoring.way import PeriodDriver
from tests.zalo.zalo_chat_helpers import join_without_page, notified

RESULT = "Kết quả thẩm định"
CHANGES = {PLACE: {"I.1.1": ("90", "chưa đủ minh chứng"), "I.1.3": ("60", "hai việc quá hạn")}}


@remembered_conversation
async def told(stage):
    """The head's and a unit's phone; the unit has been told that two items differ."""
    unit = await stage.joins(UNIT)
    head = await stage.head()
    way = PeriodDriver(stage)
    way.submit_all(DECLARED)
    way.close()
    way.appraise_all(CHANGES)
    await stage.later(minutes=5)
    await unit.send("/start")
    return head, unit, way


async def explains(unit, text="Đã gửi bổ sung quyết định", code="I.1.1"):
    """From home to a sent explanation."""
    await unit.send("/start")
    await unit.tap(RESULT)
    await unit.tap(code)
    await unit.send(text)
    await unit.tap("Gửi giải trình")


async def lowered_in_zalo(stage):
    """The chat of a unit whose last message says that I.1.1 was lowered."""
    (chat,) = await join_without_page(stage, UNIT)
    way = PeriodDriver(stage)
    way.submit_all(DECLARED)
    way.close()
    way.appraise_all({PLACE: {"I.1.1": CHANGES[PLACE]["I.1.1"]}})
    await stage.later(minutes=5)
    await notified(stage)
    assert "Đơn vị có giải trình không?" in chat.last
    return chat
