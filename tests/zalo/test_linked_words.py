"""A reminder's author is told of a link only where her words will not arrive."""

import pytest

from tests.page.visitor import served
from tests.zalo.zalo_chat_helpers import notified, start


@pytest.mark.parametrize("works_in_zalo", [True, False])
async def test_the_head_is_told_what_the_units_get(either_stage, works_in_zalo):
    stage = either_stage
    zalo = await start(stage)
    head = await zalo.accept_invitation(stage.code_for("Cục Thuế"), "head")
    member = await zalo.join("Kho bạc", agrees=works_in_zalo)
    read_back = await head.send("thứ hai hằng tuần nhắc các đơn vị gửi báo cáo tuần")
    await head.choose("Hẹn")
    await stage.later(minutes=31)
    await notified(stage)

    assert ("chỉ có liên kết" in read_back) is not works_in_zalo
    assert ("báo cáo tuần" in member.last) is works_in_zalo


@pytest.mark.parametrize("works_in_zalo", [True, False])
async def test_somebody_who_reminds_herself_is_told_what_she_gets(stage, works_in_zalo):
    member = await (await start(stage)).join("Kho bạc", agrees=works_in_zalo)
    async with served(stage) as url:
        visitor = member.visit(url)
        await visitor.look()
        await visitor.say("9h sáng nay nhắc tôi gọi kế toán")
    await stage.later(minutes=31)
    await notified(stage)

    assert ("chỉ ghi giờ hẹn" in visitor.answer.text) is not works_in_zalo
    assert ("kế toán" in member.last) is works_in_zalo
