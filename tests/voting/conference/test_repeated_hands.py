"""A vote that the chair calls by hands stays one, although the bot first asks for a reason."""

import pytest

from tests.voting.conference.chairing import Hall
from tests.voting.conference.sitting_helpers import score_units
from tests.voting.deciding.deciding_helpers import order_vote


@pytest.mark.parametrize(("manner", "is_by_hands"), [("Giơ tay", True), ("ghi tên", False)])
async def test_a_repeated_vote_opens_in_the_manner_that_was_read_back(stage, manner, is_by_hands):
    score_units(stage)
    head = await stage.head()
    hall = Hall(stage, head)
    await hall.arrive()
    await hall.follow("Có mặt đủ", "Trình bảng điểm", "Mở biểu quyết thông qua")
    await hall.vote(*["no"] * 8)

    await order_vote(head, "Thông qua", "Đổi hình thức", manner, "Mở biểu quyết")
    await head.enter("Các đơn vị đã trao đổi thêm")
    await head.tap("Mở bỏ phiếu")

    assert [motion.is_by_hands for motion in hall.open_motions] == [is_by_hands]
