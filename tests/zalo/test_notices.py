"""A notice asks for no text until its reader opens it."""

import pytest

from models.voting.actions.conferences.scoring_session import propose_change
from models.voting.tables import MotionState
from tests.voting.deciding.deciding_helpers import WHY, RemoteReview
from tests.zalo.zalo_chat_helpers import join_without_page, notified


async def vote_below_objection(stage):
    """Let the head cast her vote while her last message is the notice of an objection."""
    (head,) = await join_without_page(stage, "Cục Thuế")
    review = RemoteReview(stage)
    await notified(stage)
    for text in ("/bieuquyet", "1", "mở"):
        await head.send(text)
    await notified(stage)
    review.by(propose_change, review.way.sheet_of("Kho bạc"), "I.1.1", "100", WHY, who="Kho bạc")
    await notified(stage)
    await head.send("P1")
    return head, review


@pytest.mark.in_ci
async def test_an_order_to_count_is_no_answer_to_an_objection(stage):
    head, review = await vote_below_objection(stage)
    [motion] = review.running
    review.cast_all(motion.id, None, *["yes"] * 7)
    await stage.later(seconds=1)
    await notified(stage)
    assert "Nhắn CHỐT để kiểm phiếu" in head.last

    await head.send("kiểm phiếu")
    assert review.motion(motion.id).state is MotionState.CLOSED


async def test_the_notices_letter_still_opens_the_objection(stage):
    head, _ = await vote_below_objection(stage)

    assert "Nếu tiếp thu" in await head.send("A")
