"""What the head types below last year's agreement, from which a new one starts."""

import pytest

from models.pledges.tables import Agreement
from tests.pledges.agreement_helpers import put_up

OLD = ["Thu đủ ngân sách", "Giữ vững kỷ cương"]
NEW = ["Đẩy mạnh chuyển đổi số", "Trồng thêm cây xanh"]
ONE = "Thực hành tiết kiệm"


async def open_next_draft(stage):
    head = await put_up(stage, "\n".join(OLD))
    await stage.later(minutes=1)
    await head.tap_data("agreement.new:1:2027")
    return head


async def send_for_signing(stage, head):
    await head.tap("Tiếp tục")
    await head.tap("Gửi các đơn vị ký")
    return [text for text, _, _ in stage.rows(Agreement, year=2027)[0].contents]


@pytest.mark.parametrize(
    ("messages", "contents"),
    [([NEW], NEW), ([NEW, NEW], NEW), ([[ONE]], [*OLD, ONE]), ([[ONE], NEW], [*OLD, ONE, *NEW])],
)
async def test_only_a_list_replaces_an_untouched_suggestion(stage, messages, contents):
    head = await open_next_draft(stage)
    for number, lines in enumerate(messages):
        if number:
            await head.tap("Thêm nội dung")
        await head.send("\n".join(lines))

    assert await send_for_signing(stage, head) == contents


async def test_the_reply_names_the_replacement_and_can_undo_it(stage):
    head = await open_next_draft(stage)
    await head.send("\n".join(NEW))
    assert "Đã thay các nội dung cũ" in head.card

    await head.tap("Giữ cả nội dung cũ")

    assert await send_for_signing(stage, head) == [*OLD, *NEW]
