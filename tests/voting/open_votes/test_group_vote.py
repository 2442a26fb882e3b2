"""The cluster's group while votes are open: who has voted, and the checkpoints."""

import re

import pytest

from models.record.tables import RecordEntry
from models.shared.messaging_tables import Letter, LetterState
from models.voting.actions.open_votes import void_vote
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import MotionState
from tests.bot.group_helpers import linked, list_buttons
from tests.record.record_helpers import checked
from tests.voting.sessions import SessionDriver


async def test_the_call_follows_the_vote_and_only_the_result_ends_with_a_checkpoint(either_stage):
    stage = either_stage
    _, group = await linked(stage)
    sitting = SessionDriver(stage)
    motion = sitting.add(title="Đề nghị tặng Cờ thi đua <A & B>")
    sitting.open(minutes=30)
    await stage.later(seconds=5)

    assert "Đề nghị tặng Cờ thi đua <A & B> · đến 09:00 hôm nay" in group.card
    assert group.last.startswith("🗳 Đề nghị tặng Cờ thi đua <A & B>\nBỏ phiếu kín")
    rule = "Thông qua khi có 6/8 đơn vị đồng ý."
    assert rule in group.last
    assert "Nhận phiếu đến 09:00 ngày 09/11/2026" in group.last

    sitting.cast_all(motion, "yes", "no", "no")
    await stage.later(seconds=5)

    assert "Đã bỏ phiếu 3/8 đơn vị\nChưa bỏ phiếu (5)" in group.last
    assert not re.search("đồng ý|tán thành", group.card + group.last.replace(rule, ""))

    sitting.cast_all(motion, *["yes"] * 8)
    sitting.close_early(motion)
    await stage.later(seconds=5)
    opened, closed = stage.rows(RecordEntry)
    call, result = (post.data["text"] for post in group.posts[1:])

    assert "Cờ thi đua" not in group.card
    assert sitting.motion(motion).manifest_hash in opened.body
    assert call.endswith("Đã kết thúc")
    assert result.endswith(f"không bị sửa: 2:{closed.hash[:16]}")
    assert "2 mục" in checked(stage, result.split()[-1])


async def test_several_motions_are_one_notice_and_a_void_one_leaves_the_card(stage):
    _, group = await linked(stage)
    sitting = SessionDriver(stage)
    table = sitting.add(MotionKind.SCORE_TABLE, VotingForm.OPEN, title="Thông qua bảng điểm")
    sitting.add(form=VotingForm.PAPER, title="Phiếu giấy")
    secret = sitting.add(title="Tờ trình")
    sitting.open()
    await stage.later(seconds=5)

    _, call = group.posts

    assert "Biểu quyết có ghi tên" in group.last
    assert "Bỏ phiếu giấy." in group.last
    assert list_buttons(call)[0]["url"].endswith(f"?start=vote_{table}")

    sitting.cast(table, "Kho bạc", "yes")
    await stage.later(seconds=5)

    assert "Chưa bỏ đủ phiếu (8)" in group.posts[1].data["text"], "not on everything yet"

    sitting.cast(secret, "Kho bạc", "yes")
    await stage.later(seconds=5)

    assert "Chưa bỏ đủ phiếu (7)" in group.posts[1].data["text"]

    sitting.by(void_vote, secret, "Nhầm danh sách đề cử")
    await stage.later(seconds=5)

    assert "Tờ trình" not in group.posts[1].data["text"]


async def test_thirty_motions_fit_into_one_notice_with_all_that_is_listed(stage):
    _, group = await linked(stage)
    sitting = SessionDriver(stage)
    for n in range(30):
        sitting.add(title=f"Đề nghị tặng Bằng khen của Chủ tịch Ủy ban nhân dân tỉnh số {n} " * 3)
    sitting.open()
    await stage.later(seconds=5)

    assert group.last.count("🗳") == 24
    assert "… và 6 nội dung khác" in group.last
    assert "… và 27 nội dung khác" in group.card


async def test_without_a_group_the_notice_goes_nowhere(stage):
    await stage.head()
    sitting = SessionDriver(stage)
    motion = sitting.add()
    sitting.open()
    await stage.later(seconds=5)

    assert {row.state for row in stage.rows(Letter, kind="ballot-opened")} == {LetterState.DROPPED}
    assert sitting.motion(motion).state is MotionState.OPEN


@pytest.mark.parametrize(
    "data", ["voting.open:1", "voting.show:1", "voting.void:1", "tellers.put:1"]
)
async def test_vote_buttons_are_refused_in_a_group(stage, data):
    head, group = await linked(stage)
    sitting = SessionDriver(stage)
    motion = sitting.add()
    sitting.open()
    await group.forges(head, data)

    assert "tin nhắn riêng với bot" in head.toast
    assert sitting.motion(motion).state is MotionState.OPEN
