"""A member gets one message for each vote of a conference, which later news rewrites."""

from models.people.tables import BellKind
from models.shared.post import PageLetter
from models.voting.actions.hands import enter_hand, enter_remaining_hands
from models.voting.rules.motion import Form
from models.voting.tables import Motion
from tests.scoring.way import Way
from tests.voting.chairing import Hall
from tests.voting.room import Room
from tests.voting.witnesses import witness_hands
from tests.zalo.zalo_chat_helpers import start

CONFIRM = "Đúng như vậy"


def list_buttons(phone):
    markups = (post.data.get("reply_markup", {}) for post in phone.posts)
    return [
        key["text"]
        for markup in markups
        for row in markup.get("inline_keyboard", ())
        for key in row
    ]


async def decide_by_hands(hall, *labels):
    """Open a vote and count it, with pauses in which every letter and notification goes out."""
    for label in (*labels, "giơ tay đồng ý", "Kiểm phiếu"):
        await hall.tap(label)
        await hall.stage.later(seconds=25)
    await hall.stage.later(seconds=25)
    assert await witness_hands(hall.stage)
    await hall.stage.later(seconds=25)


async def test_a_conference_costs_one_message_for_each_vote_on_every_channel(stage):
    zalo = await (await start(stage, BellKind.ZALO_BOT)).join("Kho bạc")
    telegram, way = await stage.joins("Hải quan"), Way(stage)
    way.submit_all()
    way.close()
    hall = Hall(stage, await stage.head(), everybody_joins=False)
    await hall.arrive()
    await hall.follow("Có mặt đủ 8", "Trình bảng điểm")
    await stage.later(minutes=1)
    await stage.later(minutes=1)

    def count_messages():
        return len(telegram.posts), len(stage.rows(PageLetter)), len(zalo.received)

    before = count_messages()
    await decide_by_hands(hall, "Biểu quyết thông qua")
    await hall.tap("Bỏ qua bước")
    await decide_by_hands(hall, "Cục Thống kê", "Mở bầu")
    await decide_by_hands(hall, "Kho bạc", "Mở bầu")
    await hall.tap("Biểu quyết nhanh")
    await hall.phone.send("Nghỉ giải lao?")
    await decide_by_hands(hall, "công khai")
    await hall.tap("Bỏ qua bước")
    await hall.follow("Bế mạc")
    await stage.later(minutes=1)

    added = [after - earlier for after, earlier in zip(count_messages(), before, strict=True)]
    votes = len(stage.rows(Motion))
    assert votes == 4
    # The others announce that the table is locked, the date that follows, and its publication.
    assert max(added) <= votes + 3
    assert sum("Nhiệm kỳ: từ ngày 01/01/2027" in text for text in telegram.texts) == 2
    assert sum("được tính theo giơ tay" in text for text in telegram.texts) == votes
    assert CONFIRM not in list_buttons(telegram)


async def open_named_vote(stage):
    await stage.head()
    member, room = await stage.joins("Hải quan"), Room(stage)
    motion = room.add(form=Form.OPEN)
    room.open(minutes=30)
    await stage.later(seconds=2)
    return member, room, motion


async def ask_for_witness(room, motion):
    room.by(enter_remaining_hands, motion, ["yes"])
    room.count_or_ask(motion)
    await room.stage.later(seconds=2)


async def test_a_withdrawn_request_for_a_witness_leaves_the_chat(either_stage):
    member, room, motion = await open_named_vote(either_stage)
    messages = len(member.posts)
    await ask_for_witness(room, motion)
    assert CONFIRM in list_buttons(member)

    room.by(enter_hand, motion, room.unit("Kho bạc"), ["no"])
    await either_stage.later(seconds=2)

    assert CONFIRM not in list_buttons(member)
    assert len(member.posts) == messages


async def test_a_late_warning_of_an_entered_hand_is_a_new_message(stage):
    member, room, motion = await open_named_vote(stage)
    await stage.later(minutes=11)
    messages = len(member.posts)
    await ask_for_witness(room, motion)

    assert len(member.posts) == messages + 1
    assert CONFIRM in member.buttons


async def test_news_is_sent_anew_if_its_message_was_deleted(stage):
    member, room, motion = await open_named_vote(stage)
    del member.chat.posts[member.card_id]
    await ask_for_witness(room, motion)

    assert CONFIRM in member.buttons
