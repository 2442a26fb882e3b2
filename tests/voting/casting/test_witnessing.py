"""A list of hands that is checked before its count, and disputes after it."""

from datetime import timedelta
from functools import partial

import pytest

from handlers.toolkit.i18n import translator
from handlers.voting.conference.hall_slides import render_hall_slide
from models.meetings.actions import rollcall
from models.meetings.tables import Meeting, Presence
from models.people.refusals import NotForYou
from models.people.tables import Role
from models.shared.messaging_tables import Card, Letter, LetterState
from models.voting.actions import witnessing
from models.voting.actions.show_of_hands import enter_hand, enter_remaining_hands, strike_with_hands
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.hall.witnessing import hash_hand_lists, list_hand_lists
from models.voting.refusals import (
    BallotBeingMarked,
    HandsChanged,
    MarksInvalid,
    MinutesIssued,
    NoHandCounted,
    NotAWitness,
    WitnessNeeded,
)
from models.voting.rules.motion import VotingForm
from models.voting.tables import HandDispute, MotionState
from tests.documents.minutes.count_minutes_helpers import numbered, said_in
from tests.late_starter.late_starter_helpers import read_word
from tests.meetings.meetings import living
from tests.record.record_helpers import checked
from tests.voting.open_votes.voting_helpers import primary
from tests.voting.room import Room
from tests.voting.witnesses import witness_before_count, witness_hands

RIGHT, WRONG = "Đúng", "Chưa đúng"
UNWITNESSED = "Không có đơn vị khác xác nhận"


@pytest.fixture(autouse=True)
def _witness_before_count(monkeypatch):
    witness_before_count(monkeypatch)


class Hall:
    """The chair and two members at a meeting with open named votes."""

    @classmethod
    async def open(cls, stage, votes=1, minutes=30):
        self = cls()
        self.stage, self.head = stage, await stage.head()
        self.treasury, self.customs = await stage.joins("Kho bạc"), await stage.joins("Hải quan")
        self.room = Room(stage)
        self.motions = [self.room.add(form=VotingForm.OPEN) for _ in range(votes)]
        self.motion = self.motions[0]
        self.room.open(minutes=minutes, by_hands=True)
        await stage.later(seconds=2)
        await self.show_chair()
        return self

    async def show_chair(self):
        await self.head.tap_data(f"chair.show:{self.room.meeting.id}")

    async def ask_for_count(self):
        await self.head.tap("giơ tay đồng ý")
        await self.head.tap("Kiểm phiếu")
        await self.stage.later(seconds=2)

    @property
    def states(self):
        return {self.room.motion(motion).state for motion in self.motions}

    @property
    def stamp(self):
        now = self.stage.clock()
        return hash_hand_lists(self.stage.do(lambda s: list_hand_lists(s, self.room.id, now)))

    def confirm(self, who, stamp=None, role=Role.LEADER):
        args = (self.room.id, stamp or self.stamp)

        def confirm(session, me, now):
            return witnessing.confirm_hands(session, self.stage.keys, me, *args, now)

        return self.room.by(confirm, who=who, role=role)

    def list_messages(self, unit):
        letters = self.stage.rows(Letter, person_id=self.room.voter(unit)[0].id)
        return [x.kind for x in letters if x.state is LetterState.SENT and "agenda" in x.params]

    async def read_result(self):
        await self.head.tap_data(f"results.show:{self.motion}")
        return living(self.head)


@pytest.mark.by_page_too
async def test_one_tap_of_another_unit_counts_the_vote(either_stage):
    hall = await Hall.open(either_stage)
    await hall.ask_for_count()
    assert hall.states == {MotionState.OPEN}
    assert "Chờ xác nhận" in living(hall.head)
    with pytest.raises(WitnessNeeded):
        hall.room.close_early(hall.motion)

    assert "8/8 giơ tay đồng ý" in hall.treasury.text
    await hall.treasury.tap(RIGHT)
    await either_stage.later(seconds=2)

    assert hall.room.motion(hall.motion).result["votes"]["yes"] == 8
    outcome = "Vừa rồi: đạt, 8/8 phiếu" if either_stage.by_page else "(có phiếu giơ tay"
    assert outcome in living(hall.head)
    assert "Kho bạc Nhà nước tỉnh đã xác nhận" in await hall.read_result()
    assert "CHÚ Ý" not in checked(either_stage)
    assert "Kho bạc Nhà nước tỉnh đã xác nhận" in said_in(hall.room, numbered(hall.room))


@pytest.mark.telegram  # it counts a chat's messages
async def test_several_votes_take_one_press_one_tap_and_one_message(stage):
    hall = await Hall.open(stage, votes=4)
    await hall.ask_for_count()
    await stage.later(minutes=1)
    await hall.treasury.tap(RIGHT)
    await stage.later(minutes=1)

    assert hall.states == {MotionState.CLOSED}
    assert hall.list_messages("Hải quan") == ["ballot-open", "witness-asked", "hands-counted"]
    assert sum("Nội dung 1" in text for text in hall.customs.texts) == 1
    assert "Đơn vị mình được tính theo giơ tay: Đồng ý." in hall.customs.text
    assert hall.customs.text.count("8/8 đồng ý") == 4
    assert hall.customs.text.count("8/8 phiếu là giơ tay") == 1


async def test_the_request_is_the_main_button_of_home(stage):
    hall = await Hall.open(stage)
    await hall.head.tap("giơ tay đồng ý")
    await hall.treasury.send("/start")
    assert hall.treasury.buttons[0] == "Xem ý kiến giơ tay của đơn vị"

    await hall.head.tap("Kiểm phiếu")
    await hall.treasury.send("/start")
    assert hall.treasury.buttons[0] == "Xác nhận giơ tay"


@pytest.mark.in_ci
async def test_only_the_voter_of_another_unit_is_a_witness(stage):
    await stage.joins("Kho bạc", Role.OFFICER)
    hall = await Hall.open(stage)
    hall.room.by(enter_remaining_hands, hall.motion, ["yes"])
    with pytest.raises(HandsChanged):  # the head has not asked yet
        hall.confirm("Kho bạc")
    hall.room.count_or_ask(hall.motion)

    for who, role in (("Cục Thuế", Role.LEADER), ("Kho bạc", Role.OFFICER)):
        with pytest.raises(NotAWitness):
            hall.confirm(who, role=role)
    assert hall.confirm("Kho bạc") == [hall.motion]


async def test_a_changed_list_needs_a_new_confirmation(stage):
    hall = await Hall.open(stage)
    await hall.ask_for_count()
    stale = hall.treasury.data(RIGHT)
    hall.room.by(enter_hand, hall.motion, hall.room.unit("Hải quan"), ["no"])
    with pytest.raises(HandsChanged):
        hall.confirm("Kho bạc")
    hall.room.count_or_ask(hall.motion)
    await stage.later(seconds=2)

    await hall.treasury.tap_data(stale)
    assert hall.states == {MotionState.OPEN}
    assert "đã thay đổi" in living(hall.treasury)
    assert "Không đồng ý (1): Cục Hải quan" in living(hall.treasury)
    await hall.treasury.tap(RIGHT)
    assert hall.room.motion(hall.motion).result["votes"]["no"] == 1


async def test_a_second_witness_changes_nothing(stage):
    hall = await Hall.open(stage)
    await hall.ask_for_count()
    late = hall.customs.data(RIGHT)
    await hall.treasury.tap(RIGHT)
    await hall.customs.tap_data(late)

    assert "không còn gì chờ" in living(hall.customs)
    assert "Kho bạc Nhà nước tỉnh đã xác nhận" in await hall.read_result()


async def test_after_five_minutes_the_chair_counts_without_a_witness(either_stage):
    stage = either_stage
    hall = await Hall.open(stage)
    await hall.ask_for_count()
    await stage.later(minutes=4)
    assert hall.head.buttons[0] == "Xem danh sách giơ tay"
    await hall.head.tap_data(f"voting.end:{hall.motion}")
    assert hall.states == {MotionState.OPEN}

    await stage.later(minutes=1)
    await stage.later(seconds=2)
    await hall.head.tap("Kiểm phiếu, không có xác nhận")

    assert hall.states == {MotionState.CLOSED}
    assert UNWITNESSED in await hall.read_result()
    assert "CHÚ Ý: «Nội dung 1» kiểm phiếu trước hạn" in checked(stage)
    await hall.head.tap_data(f"rollcall.minutes:{hall.room.meeting.id}")
    minutes = next(read_word(x) for name, x in hall.head.files if name.endswith(".docx"))
    assert UNWITNESSED in minutes
    assert UNWITNESSED in said_in(hall.room, numbered(hall.room))


async def test_a_correction_starts_the_five_minutes_again(stage):
    hall = await Hall.open(stage)
    await hall.ask_for_count()
    await stage.later(minutes=6)
    hall.room.by(enter_hand, hall.motion, hall.room.unit("Hải quan"), ["no"])

    with pytest.raises(WitnessNeeded):
        hall.room.close_early(hall.motion)


async def test_hands_of_the_last_second_move_the_deadline(stage):
    hall = await Hall.open(stage, minutes=5)
    await stage.later(minutes=4, seconds=55)
    hall.room.by(enter_remaining_hands, hall.motion, ["yes"])
    await stage.later(seconds=30)
    assert "Đã ghi đơn vị mình giơ tay" in hall.customs.text
    await stage.later(minutes=5)
    assert hall.states == {MotionState.OPEN}

    await hall.room.run_out(hall.motion)
    assert UNWITNESSED in await hall.read_result()
    assert "khi hết giờ, không ai xác nhận" in checked(stage)


async def test_changes_in_another_vote_do_not_put_off_the_message(stage):
    hall = await Hall.open(stage, votes=2, minutes=6)
    unit, other = hall.room.unit("Hải quan"), hall.motions[1]
    hall.room.by(enter_hand, hall.motion, unit, ["yes"])
    for answer in ("yes", "no", "yes"):
        hall.room.by(enter_hand, other, unit, [answer])
        await stage.later(seconds=19)

    assert "hands-entered" in hall.list_messages("Hải quan")


async def test_hands_of_units_that_never_joined_need_no_witness(stage):
    head, room = await stage.head(), Room(stage)
    motion = room.add(form=VotingForm.OPEN)
    room.open()
    await head.tap_data(f"hands.all:{motion}")
    await head.tap("Kiểm phiếu")

    assert room.motion(motion).state is MotionState.CLOSED
    assert "xác nhận" not in checked(stage)


async def test_an_objection_stops_a_list_once_and_stands_if_it_is_not_corrected(stage):
    hall = await Hall.open(stage, votes=2)
    await hall.ask_for_count()
    await hall.customs.tap(WRONG)
    await hall.customs.tap("Nội dung 1")
    await stage.later(seconds=2)
    assert "Cục Hải quan báo danh sách giơ tay chưa đúng" in living(hall.head)
    assert hall.head.buttons[0] == "Ghi giơ tay"

    await hall.head.tap("Kiểm phiếu")
    await hall.customs.tap_data(f"hands.object:{hall.room.id}:{hall.stamp}:{hall.motion}")
    assert hall.confirm("Kho bạc") == hall.motions

    assert "Cục Hải quan Thanh Hóa cho rằng danh sách" in await hall.read_result()
    assert checked(stage).count("không nhất trí với phiếu giơ tay") == 1


async def test_a_corrected_list_leaves_no_objection(stage):
    hall = await Hall.open(stage)
    await hall.ask_for_count()
    await hall.customs.tap(WRONG)
    hall.room.by(enter_hand, hall.motion, hall.room.unit("Hải quan"), ["no"])
    hall.room.count_or_ask(hall.motion)

    assert await witness_hands(stage) == [hall.motion]
    assert stage.rows(HandDispute) == []


@pytest.mark.by_page_too
async def test_all_remaining_spares_a_ballot_that_is_being_marked(either_stage):
    hall = await Hall.open(either_stage)
    await hall.customs.tap_data(f"ballot.show:{hall.motion}")
    await hall.customs.tap_data(hall.customs.data("Không đồng ý").replace(".tap", ".pick"))
    await hall.head.tap("giơ tay đồng ý")
    await either_stage.later(seconds=2)

    assert "Đang tự biểu quyết: Cục Hải quan" in living(hall.head)
    rows = either_stage.rows(Card, chat_id=hall.head.user_id)[0].screen["rows"]
    assert "Ghi giơ tay" not in [x["label"] for r in rows for x in r if x.get("style") == "primary"]
    assert hall.room.unit("Hải quan") not in hall.room.list_marks(hall.motion)
    await hall.customs.tap("Xác nhận")
    assert hall.room.list_marks(hall.motion)[hall.room.unit("Hải quan")] == ["no"]


@pytest.mark.in_ci
async def test_a_choice_survives_a_hand_and_holds_the_count_for_a_minute(stage):
    hall = await Hall.open(stage)
    unit = hall.room.unit("Hải quan")
    await hall.customs.tap_data(f"ballot.show:{hall.motion}")
    await hall.customs.send("không nhất trí")
    hall.room.by(enter_hand, hall.motion, unit, ["yes"])
    await stage.later(seconds=2)
    await hall.ask_for_count()

    with pytest.raises(BallotBeingMarked):
        hall.confirm("Kho bạc")
    await hall.customs.tap("Xác nhận")
    hall.confirm("Kho bạc")
    assert hall.room.list_marks(hall.motion)[unit] == ["no"]


@pytest.mark.in_ci
@pytest.mark.by_page_too
async def test_a_unit_disputes_its_hand_until_the_minutes_are_issued(either_stage):
    stage = either_stage
    hall = await Hall.open(stage)
    room, unit = hall.room, hall.room.unit("Hải quan")
    await hall.ask_for_count()
    with pytest.raises(NoHandCounted):
        room.by(witnessing.dispute_hand, hall.motion, unit, who="Hải quan")
    await witness_hands(stage)
    with pytest.raises(NotForYou):
        room.by(witnessing.dispute_hand, hall.motion, unit)

    await hall.customs.tap("không biểu quyết như vậy")
    await hall.customs.tap("Ghi ý kiến")
    room.by(witnessing.dispute_hand, hall.motion, unit, who="Hải quan")
    await stage.later(seconds=2)
    assert [x.state for x in stage.rows(Letter, kind="hand-disputed")] == [LetterState.SENT]
    assert "Cục Hải quan Thanh Hóa cho biết không biểu quyết như" in await hall.read_result()
    assert "không nhất trí với phiếu giơ tay: " in checked(stage)

    assert "cho biết không biểu quyết như" in said_in(room, numbered(room))
    with pytest.raises(MinutesIssued):
        room.by(witnessing.dispute_hand, hall.motion, room.unit("Kho bạc"), who="Kho bạc")
    await hall.treasury.tap_data(f"hands.counted:{room.id}")
    assert "Biên bản đã ban hành" in hall.treasury.card


@pytest.mark.parametrize(("choice", "counts"), [("Ghi nhận ra về", True), ("Về trước", False)])
async def test_the_chair_says_whether_a_unit_left_before_raising_its_hand(stage, choice, counts):
    hall = await Hall.open(stage)
    room, unit = hall.room, hall.room.unit("Hải quan")
    leaving = f"rollcall.leaving:{room.meeting.id}:{unit}"
    await hall.head.tap_data(leaving)
    assert "giơ tay" not in living(hall.head)
    room.by(enter_remaining_hands, hall.motion, ["yes"])

    await hall.head.tap_data(leaving)
    assert "vẫn được tính" in living(hall.head)
    await hall.head.tap(choice)

    assert stage.rows(Presence, unit_id=unit)[0].left_at
    assert (unit in room.list_marks(hall.motion)) == counts
    await hall.show_chair()
    assert ("vẫn có quyền bỏ phiếu: Cục Hải quan" in living(hall.head)) != counts


async def test_a_unit_struck_from_the_roll_call_loses_its_hands(either_stage):
    stage = either_stage
    hall = await Hall.open(stage, votes=2)
    await hall.ask_for_count()
    room, unit = hall.room, hall.room.unit("Thống kê")
    (stay,) = stage.rows(Presence, unit_id=unit)

    await hall.head.tap_data(f"rollcall.strike:{room.meeting.id}:{unit}:{stay.id}")
    assert "giơ tay" in living(hall.head)
    assert not any(unit in room.list_marks(motion) for motion in hall.motions)
    assert await witness_hands(stage) == []

    room.count_or_ask(*hall.motions)
    await witness_hands(stage)
    assert room.motion(hall.motion).result["sizes"] == {"entitled": 8, "present": 7, "cast": 7}


@pytest.mark.in_ci
async def test_a_struck_unit_that_has_joined_is_led_to_its_ballot(stage):
    hall = await Hall.open(stage)
    await hall.ask_for_count()
    room, unit = hall.room, hall.room.unit("Hải quan")
    room.by(strike_with_hands, room.meeting.id, stage.rows(Presence, unit_id=unit)[0].id)
    await hall.customs.tap_data(f"hands.check:{room.id}")

    assert hall.customs.data(hall.customs.buttons[0]) == f"ballot.list:{room.id}"


async def test_a_clock_set_back_before_the_roll_call_loses_nobody(either_stage):
    stage = either_stage
    hall = await Hall.open(stage)
    stage.moment -= timedelta(minutes=10)
    await hall.show_chair()
    assert "Cả 8 đơn vị giơ tay đồng ý" in hall.head.buttons

    for name in ("Cục Thuế", "Kho bạc", "Hải quan"):
        hall.room.cast(hall.motion, name, "yes")
    for unit, _ in hall.room.units():
        if len(marks := hall.room.list_marks(hall.motion)) < 7 and unit not in marks:
            hall.room.by(enter_hand, hall.motion, unit, ["yes"])
    hall.room.close_early(hall.motion)
    assert hall.room.motion(hall.motion).result["sizes"] == {"entitled": 8, "present": 8, "cast": 7}


async def test_a_quick_vote_with_three_against_takes_the_chair_eight_taps(stage):
    head, member, room = await stage.head(), await stage.joins("Kho bạc"), Room(stage)
    await head.tap_data(f"chair.show:{room.meeting.id}")
    await head.tap("Biểu quyết nhanh")
    await head.send("Nghỉ giải lao?")
    against = ("Hải quan", "Thống kê", "Kho bạc")
    for label in ("công khai", "Ghi giơ tay", *against, "còn lại: Đồng ý", "Kiểm phiếu"):
        await head.tap(label)
    await stage.later(seconds=2)
    await member.tap(RIGHT)

    assert "Đồng ý: 5" in living(member)


async def test_a_unit_that_was_noted_as_gone_still_replaces_its_hand(stage):
    await stage.head()
    member, room = await stage.joins("Hải quan"), Room(stage, "Hải quan")
    motion, unit = room.add(form=VotingForm.OPEN), room.unit("Hải quan")
    room.open()
    room.admit("Hải quan")
    room.by(enter_remaining_hands, motion, ["yes"])
    (stay,) = stage.rows(Presence, unit_id=unit)
    room.by(rollcall.mark_unit_departed, room.meeting.id, stay.id)

    await member.tap_data(f"ballot.show:{motion}")
    await member.tap("Không đồng ý")
    assert room.list_marks(motion)[unit] == ["no"]


async def test_the_hall_and_the_text_for_zalo_count_the_hands(stage):
    hall = await Hall.open(stage)
    hall.room.cast(hall.motion, "Kho bạc", "no")
    await hall.ask_for_count()
    await witness_hands(stage)

    await hall.head.tap_data(f"results.share:{hall.room.id}")
    assert any("7/8 phiếu là giơ tay" in text for text in hall.head.texts[-2:])

    def read_slide(session):
        meeting, now = session.get_one(Meeting, hall.room.meeting.id), stage.clock()
        return render_hall_slide(
            session, load_conference(session, meeting, now), now, translator("vi")
        )

    assert "(có phiếu giơ tay" in stage.do(read_slide).layout.context


async def test_a_dispute_says_how_the_unit_really_voted(either_stage):
    hall = await Hall.open(either_stage)
    room, unit = hall.room, hall.room.unit("Hải quan")
    await hall.ask_for_count()
    await witness_hands(either_stage)
    for answer in ("yes", "perhaps"):
        with pytest.raises(MarksInvalid):
            room.by(
                partial(witnessing.dispute_hand, answer=answer), hall.motion, unit, who="Hải quan"
            )

    for label in ("không biểu quyết như vậy", "Không đồng ý", "Ghi ý kiến"):
        await hall.customs.tap(label)

    claim = "Cục Hải quan Thanh Hóa cho biết đã biểu quyết: Không đồng ý."
    assert claim in await hall.read_result()
    assert claim in said_in(room, numbered(room))
    assert room.motion(hall.motion).result["votes"]["yes"] == 8


async def test_the_hand_of_a_unit_that_has_left_is_removed_where_hands_are_entered(stage):
    hall = await Hall.open(stage)
    room, unit = hall.room, hall.room.unit("Thống kê")
    room.by(enter_remaining_hands, hall.motion, ["yes"])
    room.by(rollcall.mark_unit_departed, room.meeting.id, stage.rows(Presence, unit_id=unit)[0].id)

    await hall.head.tap_data(f"hands.show:{hall.motion}")
    await hall.head.tap("Thống kê đã về: xóa phiếu")

    assert unit not in room.list_marks(hall.motion)


async def test_too_few_votes_lead_to_voting_again(stage):
    head, room = await stage.head(), Room(stage)
    motion = room.add(form=VotingForm.SECRET)
    room.open()
    room.cast(motion, "Cục Thuế", "yes")
    await stage.later(seconds=2)
    await head.tap_data(f"chair.show:{room.meeting.id}")
    assert "Không đủ phiếu" in head.card
    assert head.buttons[0] == "Kết thúc để bỏ phiếu lại"

    await head.tap("Kết thúc để bỏ phiếu lại")
    await head.tap("không có kết quả")
    await head.tap("Xem kết quả")
    assert primary(head) == ["🔁 Tổ chức bỏ phiếu lại"]
