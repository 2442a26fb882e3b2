"""A member gets one message for each vote of a conference, which later news rewrites."""

import pytest

from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.tables import Reply
from models.people.tables import AddressKind
from models.shared.messaging_tables import PageLetter
from models.voting.actions.show_of_hands import enter_hand, enter_remaining_hands
from models.voting.queries.outcome.record import find_chain_head
from models.voting.rules.motion import VotingForm
from models.voting.tables import Motion
from tests.remembered import remembered_conversation
from tests.scoring.way import PeriodDriver
from tests.voting.conference.chairing import Hall
from tests.voting.room import Room
from tests.voting.witnesses import confirm_waiting_hands, witness_before_count, witness_hands
from tests.zalo.zalo_chat_helpers import notified, start

pytestmark = pytest.mark.telegram  # they count and edit a chat's messages

CONFIRM = "Đúng"


def list_buttons(phone):
    markups = (post.data.get("reply_markup", {}) for post in phone.posts)
    return [
        key["text"]
        for markup in markups
        for row in markup.get("inline_keyboard", ())
        for key in row
    ]


def read_checkpoint(stage, sitting):
    return stage.do(lambda session: find_chain_head(session, sitting.cluster_id)).mark


async def decide_by_hands(hall, *labels):
    """Open a vote and count it, with pauses in which every letter and notification goes out."""
    for label in (*labels, "giơ tay đồng ý", "Kiểm phiếu"):
        await hall.tap(label)
        await hall.stage.later(seconds=25)
    await hall.stage.later(seconds=25)


async def test_a_conference_costs_one_message_for_each_vote_on_every_channel(stage):
    zalo = await (await start(stage, AddressKind.ZALO_BOT)).join("Kho bạc")
    telegram, way = await stage.joins("Hải quan"), PeriodDriver(stage)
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
    await decide_by_hands(hall, "Mở biểu quyết thông qua")
    await hall.tap("Bỏ qua bước")
    await decide_by_hands(hall, "Cục Thống kê", "Mở bầu")
    await decide_by_hands(hall, "Kho bạc", "Mở bầu")
    await hall.tap("Biểu quyết nhanh")
    await hall.phone.send("Nghỉ giải lao?")
    await hall.tap("công khai", "Ghi giơ tay", "còn lại: Đồng ý")
    await stage.later(seconds=25)
    await hall.tap("Kiểm phiếu")
    await stage.later(seconds=25)
    await stage.later(seconds=25)
    await hall.tap("Bỏ qua bước")
    await hall.follow("Mời xác nhận")
    await stage.later(seconds=25)
    await stage.later(seconds=25)
    assert await witness_hands(stage)
    await hall.follow("Bế mạc")
    await stage.later(minutes=1)

    added = [after - earlier for after, earlier in zip(count_messages(), before, strict=True)]
    votes = len(stage.rows(Motion))
    assert votes == 4
    # Zalo cannot edit or delete. Each channel ends with the one checkpoint.
    # One unit is asked to witness. The other stood for deputy, and is only shown its hands again.
    # The quick vote is one by phone, so Zalo also gets its ballot.
    # Each channel also tells of the published result.
    assert added == [votes + 3, votes + 3, votes + 3]
    alerts = zalo.received[before[2] :]
    assert sum("được tính theo giơ tay" in text for text in alerts[:-1]) == votes + 1
    assert [text for text in alerts if "Mã đối chiếu" in text] == alerts[-1:]
    assert read_checkpoint(stage, hall.votes) in alerts[-1]
    assert "Thông qua" not in alerts[-1]
    assert sum("Đã có kết quả chính thức" in text for text in telegram.texts) == 1
    assert sum("Nhiệm kỳ: từ ngày 01/01/2027" in text for text in telegram.texts) == 2
    assert sum("được tính theo giơ tay" in text for text in telegram.texts) == votes
    assert CONFIRM not in list_buttons(telegram)


@pytest.fixture
def _checked_first(monkeypatch):
    witness_before_count(monkeypatch)


checked_first = pytest.mark.usefixtures("_checked_first")


@remembered_conversation
async def open_named_vote(stage):
    await stage.head()
    member, room = await stage.joins("Hải quan"), Room(stage)
    motion = room.add(form=VotingForm.OPEN)
    room.open(minutes=30)
    await stage.later(seconds=2)
    return member, room, motion


async def ask_for_witness(room, motion):
    room.by(enter_remaining_hands, motion, ["yes"])
    room.count_or_ask(motion)
    await room.stage.later(seconds=2)


@checked_first
async def test_a_withdrawn_request_for_a_witness_leaves_the_chat(stage):
    member, room, motion = await open_named_vote(stage)
    messages = len(member.posts)
    await ask_for_witness(room, motion)
    assert CONFIRM in list_buttons(member)

    room.by(enter_hand, motion, room.unit("Kho bạc"), ["no"])
    await stage.later(seconds=2)

    assert CONFIRM not in list_buttons(member)
    assert len(member.posts) == messages


@checked_first
async def test_each_entry_alerts_its_unit_once_and_leaves_the_earlier_notice(either_stage):
    member, room, motion = await open_named_vote(either_stage)
    messages, called = len(member.posts), member.card_id
    await ask_for_witness(room, motion)
    warned = member.card_id
    assert warned > called
    assert not member.posts[-1].data.get("disable_notification")

    await either_stage.later(seconds=40)
    assert member.card_id == warned

    room.by(enter_hand, motion, room.unit("Hải quan"), ["no"])
    await either_stage.later(seconds=40)
    assert member.card_id > warned
    assert "Không đồng ý" in " ".join([member.card, *member.buttons])
    assert len(member.posts) == messages + 1
    assert warned in [post.id for post in member.posts]


@checked_first
async def test_a_hand_that_is_counted_before_any_warning_alerts_with_the_result(stage):
    member, room, motion = await open_named_vote(stage)
    called = member.card_id
    await stage.joins("Kho bạc")
    room.by(enter_remaining_hands, motion, ["yes"])
    room.count_or_ask(motion)
    assert confirm_waiting_hands(stage) == [motion]
    await stage.later(seconds=2)

    assert member.card_id > called
    assert "được tính theo giơ tay" in member.card
    assert read_checkpoint(stage, room) not in member.card


@checked_first
async def test_a_warning_leaves_the_call_to_a_secret_ballot_alone(stage):
    await stage.head()
    member, room = await stage.joins("Hải quan"), Room(stage)
    named = room.add(form=VotingForm.OPEN)
    room.add(form=VotingForm.SECRET)
    room.open(minutes=30)
    await stage.later(seconds=2)
    called = member.card_id
    await ask_for_witness(room, named)

    assert CONFIRM in member.buttons
    assert called in member.chat.posts
    assert member.card_id > called


@checked_first
async def test_zalo_is_warned_at_once_and_gets_the_checkpoint_of_an_unclosed_meeting(stage):
    zalo = await (await start(stage, AddressKind.ZALO_BOT)).join("Kho bạc")
    _, room, motion = await open_named_vote(stage)
    await stage.later(seconds=25)
    await stage.later(seconds=25)
    before = len(zalo.received)
    await ask_for_witness(room, motion)
    await stage.later(seconds=25)
    assert len(zalo.received) == before + 1
    assert "Mời xác nhận" in zalo.received[-1]

    assert await witness_hands(stage)
    await stage.later(minutes=31)

    assert len(zalo.received) == before + 2
    assert zalo.last.startswith("Thông qua: 8/8 đồng ý.")
    assert "Mã đối chiếu" not in zalo.last

    await stage.later(hours=12)
    await stage.later(hours=12)
    await notified(stage)

    assert sum(read_checkpoint(stage, room) in text for text in zalo.received) == 1


@checked_first
async def test_a_late_warning_of_an_entered_hand_is_a_new_message(stage):
    member, room, motion = await open_named_vote(stage)
    await stage.later(minutes=11)
    messages = len(member.posts)
    await ask_for_witness(room, motion)

    assert len(member.posts) == messages + 1
    assert CONFIRM in member.buttons


@checked_first
async def test_news_is_sent_anew_if_its_message_was_deleted(stage):
    member, room, motion = await open_named_vote(stage)
    del member.chat.posts[member.card_id]
    await ask_for_witness(room, motion)

    assert CONFIRM in member.buttons


async def test_presenting_the_table_is_announced_only_to_the_absent(stage):
    present = await stage.joins("Kho bạc")
    absent = await stage.joins("Hải quan")
    replaced = await stage.joins("Thống kê")
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    hall = Hall(stage, await stage.head(), everybody_joins=False)
    hall.meeting.answer("Thống kê", InvitationAnswer(Reply.SUBSTITUTE, "Lê Văn Nam"))
    await hall.arrive()
    await hall.phone.send("vắng Hải quan")
    await hall.tap("Ghi như trên")
    await stage.later(minutes=1)
    before = len(present.posts), len(absent.posts), len(replaced.posts)

    await hall.tap("Trình bảng điểm")
    await stage.later(minutes=1)

    assert (len(present.posts), len(absent.posts) - 1, len(replaced.posts) - 1) == before


async def test_a_table_that_is_presented_after_the_meetings_day_is_announced_to_all(stage):
    present = await stage.joins("Kho bạc")
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    hall = Hall(stage, await stage.head(), everybody_joins=False)
    await hall.arrive()
    await hall.phone.send("vắng Hải quan")
    await hall.tap("Ghi như trên")
    await stage.later(days=4)
    await stage.later(minutes=1)
    await hall.show()
    before = len(present.posts)

    await hall.tap("Trình bảng điểm")
    await stage.later(minutes=1)

    (post,) = present.posts[before:]
    assert "Nhận ý kiến đến 23:59 ngày 19/12/2026" in post.data["text"]
