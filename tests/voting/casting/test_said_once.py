"""A chat holds one receipt of a vote, and one announcement of its result."""

from datetime import timedelta

import pytest

from handlers.voting.opening_preview.opening_plan import OpeningPlan
from models.shared.messaging_tables import Letter
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import Motion
from tests.stage import MONDAY
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver

pytestmark = pytest.mark.telegram  # they count a chat's messages

RECEIPT = "Đã ghi nhận biểu quyết"
RESULT = "Thông qua: 8/8"


def count_messages(phone, words):
    return sum(words in text for text in phone.texts)


async def open_vote(stage, driver):
    await stage.head()
    member, sitting = await stage.joins("Hải quan"), driver(stage)
    SessionDriver.everybody_joins(sitting)
    motion = sitting.add(form=VotingForm.OPEN)
    sitting.open()
    await stage.later(seconds=2)
    return member, sitting, motion


@pytest.mark.parametrize("driver", [SessionDriver, Room])
@pytest.mark.parametrize("votes_in_chat", [True, False])
async def test_a_voter_reads_one_receipt_and_one_result(stage, driver, votes_in_chat):
    member, sitting, motion = await open_vote(stage, driver)
    if votes_in_chat:
        await member.tap("Đồng ý")
    sitting.cast_all(motion, *["yes"] * 8)
    await stage.later(seconds=2)
    assert count_messages(member, RECEIPT) == 1

    sitting.close_early(motion)
    await stage.later(seconds=2)
    assert count_messages(member, RESULT) == 1

    await member.tap_data(f"ballot.show:{motion}")
    assert sum(RESULT in text and RECEIPT in text for text in member.texts) == 1


async def test_the_call_becomes_a_receipt_that_stays_when_she_leaves_it(stage):
    member, _, _ = await open_vote(stage, SessionDriver)
    await member.tap("Đồng ý")
    await stage.later(seconds=2)
    await member.tap_data("home.show")

    assert RECEIPT in member.texts[-2]
    assert RECEIPT not in member.card


@pytest.mark.parametrize(
    ("second", "minutes", "expected"),
    [(0, 30, 30), (1, 30, 30), (59, 30, 30), (0, 1, 1), (1, 1, 2)],
)
def test_a_vote_lasts_from_the_minute_on_the_clock_and_at_least_one(second, minutes, expected):
    closes_at = OpeningPlan(1, {}, minutes).closes_at(MONDAY + timedelta(seconds=second))

    assert closes_at == MONDAY + timedelta(minutes=expected)


async def test_a_quick_votes_result_has_its_checkpoint_too(stage):
    head, sitting = await stage.head(), SessionDriver(stage)
    motion = sitting.add(kind=MotionKind.QUICK, form=VotingForm.OPEN)
    sitting.open()
    sitting.cast_all(motion, *["yes"] * 8)
    sitting.close_early(motion)
    await stage.later(seconds=2)

    assert count_messages(head, RESULT) == 1
    assert count_messages(head, "Mã đối chiếu") == 1


@pytest.mark.parametrize("is_poll", [False, True], ids=["cancelled", "poll"])
async def test_what_decides_nothing_is_said_once_and_without_a_checkpoint(stage, is_poll):
    head, member = await stage.head(), await stage.joins("Hải quan")
    sitting = SessionDriver(stage)
    await head.send("/bieuquyet Họp ở đâu?\nHuế\nVinh")
    if is_poll:
        await head.tap("Cho chọn nhiều")
    await head.tap("Mở biểu quyết công khai")
    [motion] = stage.rows(Motion)
    if is_poll:
        sitting.cast_all(motion.id, *["o1"] * 8)
        await head.tap_data(f"voting.show:{motion.id}")
        await head.tap("Kiểm phiếu")
    else:
        await head.tap_data(f"voting.voiding:{motion.id}")
        await head.send("Đổi địa điểm")
        await head.tap_data(f"voting.void:{motion.id}")
    await stage.later(seconds=5)

    outcome = "8/8 đơn vị đã trả lời" if is_poll else "Đổi địa điểm"
    assert [count_messages(phone, outcome) for phone in (head, member)] == [1, 1]
    await head.tap_data(f"results.share:{motion.session_id}")
    assert [count_messages(phone, "Mã đối chiếu") for phone in (head, member)] == [0, 0]
    assert [letter.kind for letter in stage.rows(Letter) if "checkpoint" in letter.params] == []
