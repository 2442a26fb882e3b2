"""A restore is announced in the groups, and the head is reminded of the votes that it stopped."""

from datetime import timedelta

from models.voting.tables import Motion, MotionState
from tests.kills.absence_helpers import MINUTE, make_backup, restore, run_for
from tests.voting.room import SparseSitting
from tests.voting.sessions import SessionDriver
from tests.zalo.platforms import Group
from tests.zalo.vote_helpers import PLAN, call_vote
from tests.zalo.zalo_chat_helpers import start

REMINDER = f"Biểu quyết lại hoặc hủy “{PLAN}”"


async def count_reminders_of_week(stage, *phones):
    before = [len(phone.texts) for phone in phones]
    for _ in range(7):
        await run_for(stage, timedelta(days=1))
    return [
        sum(REMINDER in text for text in phone.texts[earlier:])
        for phone, earlier in zip(phones, before, strict=True)
    ]


async def test_the_zalo_group_is_told_once_from_when_entries_are_lost(stage, tmp_path):
    group = Group(await start(stage))
    await group.link(await stage.head())
    make_backup(stage, tmp_path)
    await run_for(stage, 5 * MINUTE)

    await restore(stage, tmp_path)
    await group.wait(minutes=1)

    (news,) = [post for post in group.posts if "khôi phục" in post]
    assert "sau 08:30 ngày 09/11" in news


async def test_at_night_only_those_who_write_are_told_at_once(stage, tmp_path):
    writer = await stage.joins("Kho bạc")
    sleeper = await stage.head()
    await run_for(stage, timedelta(hours=14))
    make_backup(stage, tmp_path)
    await restore(stage, tmp_path)

    def list_told():
        return [x for x in (writer, sleeper) if "khôi phục từ bản sao lưu" in " ".join(x.texts)]

    assert list_told() == []

    await writer.send("/start")
    await run_for(stage, MINUTE)
    assert list_told() == [writer]

    await run_for(stage, timedelta(hours=9))
    assert list_told() == [writer, sleeper]


async def test_the_head_is_reminded_until_she_decides(stage, tmp_path):
    head = await stage.head()
    member = await stage.joins("Kho bạc")
    await call_vote(SparseSitting(stage))
    make_backup(stage, tmp_path)
    await restore(stage, tmp_path)

    for _ in range(3):
        of_head, of_member = await count_reminders_of_week(stage, head, member)
        assert of_head > 0
        assert of_member == 0

    await head.tap("Biểu quyết lại hoặc hủy")
    await head.tap("Hủy biểu quyết")

    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.VOID]
    assert await count_reminders_of_week(stage, head) == [0]


async def test_a_stopped_vote_says_so_and_home_leads_to_its_unopened_repetition(stage, tmp_path):
    head = await stage.head()
    await call_vote(SessionDriver(stage))
    make_backup(stage, tmp_path)
    await restore(stage, tmp_path)
    [stopped] = stage.rows(Motion)

    await head.tap_data(f"results.show:{stopped.id}")
    assert "đã dừng do khôi phục dữ liệu" in head.card

    await head.tap_data(f"voting.drop:{stopped.id}:1")
    await head.send("/start")
    await head.tap("Mở biểu quyết lại")
    await head.tap("Mở bỏ phiếu")

    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.VOID, MotionState.OPEN]
