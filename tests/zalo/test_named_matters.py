"""A message in Zalo names the person or the vote that it is about."""

from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.rules.motion import VotingForm
from tests.voting.room import Room
from tests.zalo.zalo_chat_helpers import join_without_page, notified


async def test_the_last_read_back_names_the_clerk_who_is_removed(stage):
    (leader,) = await join_without_page(stage, "Kho bạc")
    await leader.send("thêm cán bộ của đơn vị tôi")
    await leader.choose("Đặng Xuân Phong")
    await leader.choose("Kết thúc đại diện")
    read_back = await leader.send("B")

    assert "Đặng Xuân Phong" in read_back
    assert read_back.endswith("để xác nhận.")


async def test_counted_hands_are_told_apart_though_their_titles_begin_alike(stage):
    _, member = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    room = Room(stage)
    lead = "Đề nghị tặng Bằng khen của Chủ tịch UBND tỉnh cho Trường THPT"
    hands = {f"{lead} Lê Lợi": "yes", f"{lead} Hàm Rồng": "yes", f"{lead} Ba Đình": "no"}
    motions = [room.add(form=VotingForm.OPEN, title=title) for title in hands]
    room.open()
    for motion, hand in zip(motions, hands.values(), strict=True):
        room.by(enter_remaining_hands, motion, [hand])
        room.count_or_ask(motion)
    await notified(stage)

    assert [title for title in hands if f"({title})" not in member.last] == [], member.last
