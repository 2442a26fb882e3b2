"""A show of hands, mixed with votes by phone."""

import re
from dataclasses import replace

import pytest

from models.personal_data import load_personal_data
from models.shared.audit import Audit
from models.shared.messaging_tables import Letter
from models.voting.actions import casting
from models.voting.actions.show_of_hands import enter_hand, enter_remaining_hands
from models.voting.refusals import (
    HandOfAbsent,
    MarksInvalid,
    NoHands,
    NotAnElector,
    OwnUnitExcluded,
    OwnVoteStands,
    VoteClosed,
)
from models.voting.rules.motion import Absent, MotionKind, Option, OwnUnitRule, VotingForm
from models.voting.tables import MotionState
from tests.documents.minutes.count_minutes_helpers import numbered, said_in
from tests.meetings.meetings import living
from tests.record.record_helpers import checked
from tests.record.record_votes_helpers import PLAIN
from tests.scoring.one_moment_helpers import together
from tests.stage import Stage
from tests.statements import record_statements
from tests.voting.assembly import Assembly
from tests.voting.casting.hands_helpers import open_named
from tests.voting.room import Room
from tests.voting.sessions import USUAL
from tests.voting.witnesses import witness_hands


async def test_hands_and_phones_are_counted_together_and_told_apart(either_stage):
    head, _, room, motion = await open_named(either_stage)
    room.cast(motion, "Kho bạc", "abstain")
    await head.tap_data(f"hands.show:{motion}")
    assert [x for x in head.buttons if "Kho bạc" in x] == ["Kho bạc Nhà nước: đã tự chọn"]
    assert "Đơn vị nào giơ tay “Không đồng ý”?" in living(head)

    await head.tap("Không đồng ý")
    await head.tap("Hải quan")
    await head.tap("6 đơn vị còn lại: Đồng ý")
    assert "Tổng số giơ tay: Đồng ý 6; Không đồng ý 1 (Cục Hải quan)." in living(head)
    await head.tap_data(f"hands.all:{motion}")
    assert room.motion(motion).state is MotionState.OPEN
    await head.tap("Kiểm phiếu")

    assert room.motion(motion).result["votes"] == {"yes": 6, "no": 1, "abstain": 1}
    assert "thư ký ghi: 7." in checked(either_stage)
    entered = rf"Đồng chí {room.meeting.person('Cục Thuế')} ghi nhận (.+?) giơ tay “(.+?)”\."
    by_hand = {
        answer: units for units, answer in re.findall(entered, said_in(room, numbered(room)))
    }
    assert by_hand["Không đồng ý"] == "Cục Hải quan Thanh Hóa"
    assert len(by_hand["Đồng ý"].split("; ")) == 6
    assert "Kho bạc" not in by_hand["Đồng ý"]
    for unit, is_named in (("Cục Thuế", True), ("Kho bạc", False)):
        kept = room.by(
            lambda session, me, now: load_personal_data(session, me.person_id, now), who=unit
        )
        assert ("tellers" in kept.papers) is is_named


async def test_a_unit_is_told_of_its_hand_and_its_own_vote_replaces_it(stage):
    _, member, room, motion = await open_named(stage)
    unit = room.unit("Kho bạc")
    for marks, told in (
        (["yes"], "Nội dung 1: Đồng ý"),
        (None, "Đã xóa"),
        (["no"], "Không đồng ý"),
    ):
        room.by(enter_hand, motion, unit, marks)
        await stage.later(seconds=30)
        assert told in member.text

    await member.tap("Tự biểu quyết")
    assert "giơ tay: Không đồng ý" in member.card
    await member.tap("Không có ý kiến")

    for marks in (["yes"], None):
        with pytest.raises(OwnVoteStands):
            room.by(enter_hand, motion, unit, marks)
    assert [(vote.marks, vote.hand) for vote in room.open_votes(motion)] == [(["abstain"], None)]


@pytest.mark.parametrize("hand_first", [True, False])
async def test_an_own_vote_wins_a_race_with_all_agree(postgresql_stage, hand_first):
    stage = postgresql_stage
    _, _, room, motion = await open_named(stage)
    unit, now = room.unit("Kho bạc"), stage.clock()

    def raise_hands(session):
        enter_remaining_hands(session, room.actor(session, room.head), motion, ["yes"], now)

    def vote(session):
        me = room.actor(session, "Kho bạc")
        casting.cast_vote(session, me, motion, unit, ["no"], now, stage.rng)

    together(stage, *((raise_hands, vote) if hand_first else (vote, raise_hands)))

    votes = room.open_votes(motion)
    assert len(votes) == 8
    assert [(vote.unit_id, vote.marks) for vote in votes if not vote.hand] == [(unit, ["no"])]


async def test_only_units_in_the_room_have_a_hand_and_only_until_the_count(stage):
    _, _, room, motion = await open_named(stage, "Hải quan")
    late = room.unit("Hải quan")
    assert room.by(enter_remaining_hands, motion, ["yes"]) == 7
    with pytest.raises(HandOfAbsent):
        room.by(enter_hand, motion, late, ["yes"])
    with pytest.raises(NotAnElector):
        room.by(enter_hand, motion, 9999, ["yes"])

    room.admit("Hải quan")
    with pytest.raises(MarksInvalid):
        room.by(enter_hand, motion, late, ["yes", "no"])
    room.by(enter_hand, motion, late, ["no"])
    room.count_or_ask(motion)
    await witness_hands(stage)

    with pytest.raises(VoteClosed):
        room.by(enter_hand, motion, late, ["yes"])
    assert "đến sau khi mở biểu quyết: 1." in checked(stage)


async def test_no_hand_enters_a_secret_ballot_or_a_units_own_honour(stage):
    await stage.head()
    room = Room(stage)
    unit, terms = room.unit("Kho bạc"), replace(USUAL, own_unit=OwnUnitRule.EXCLUDED)
    secret = room.add()
    honour = room.add(MotionKind.HONOUR, VotingForm.OPEN, terms=terms, subject={"unit": unit})
    room.open()

    with pytest.raises(NoHands):
        room.by(enter_remaining_hands, secret, ["yes"])
    with pytest.raises(OwnUnitExcluded):
        room.by(enter_hand, honour, unit, ["yes"])
    assert room.by(enter_remaining_hands, honour, ["yes"]) == 7


async def test_a_unit_raises_its_hand_once_for_each_seat(stage):
    choice = {"kind": MotionKind.CHOICE, "options": PLAIN, "terms": replace(USUAL, seats=2)}
    head, _, room, motion = await open_named(stage, **choice)
    unit = room.unit("Hải quan")
    await head.tap_data(f"hands.show:{motion}")
    presses = [("a", 1, ["a"]), ("b", 1, ["a", "b"]), ("c", 1, ["a", "b"]), ("a", 0, ["b"])]
    for answer, raised, marks in [*presses, ("-", 1, []), ("-", 0, None)]:
        await head.tap_data(f"hands.set:{motion}:{answer}:{unit}:{raised}")
        assert room.list_marks(motion).get(unit) == marks


async def test_a_vote_without_its_quorum_is_not_called_complete_nor_ended_unasked(stage):
    head, _, room, motion = await open_named(stage)
    for unit in ("Cục Thuế", "Kho bạc"):
        room.cast(motion, unit, "yes")
    await head.tap_data(f"voting.run:{room.id}")
    assert "đã đủ phiếu" not in "".join(head.buttons)

    await head.tap_data(f"voting.end:{motion}")
    assert "chưa ghi giơ tay" in living(head)
    assert room.motion(motion).state is MotionState.OPEN

    await head.tap("không có kết quả")
    assert room.motion(motion).state is MotionState.VOID


async def test_a_unit_that_votes_itself_keeps_its_row_and_has_the_chairs_words(stage):
    head, member, room, motion = await open_named(stage, kind=MotionKind.CHOICE, options=PLAIN)
    await head.tap_data(f"chair.show:{room.meeting.id}")
    await head.tap("Ghi giơ tay")
    assert "Về điều hành cuộc họp" not in head.buttons
    before = [label.partition(":")[0] for label in head.buttons if "còn lại" not in label]
    assert "Không có ý kiến" in before

    await member.tap_data(f"ballot.show:{motion}")
    await member.tap("Không có ý kiến")
    await head.tap_data(f"hands.show:{motion}")
    await head.tap("đã tự chọn")

    assert [label.partition(":")[0] for label in head.buttons if "còn lại" not in label] == before
    assert [(vote.marks, vote.hand) for vote in room.open_votes(motion)] == [([], None)]


@pytest.mark.parametrize("absent", [(), ("Kho bạc",)])
async def test_the_count_minutes_say_if_a_voter_was_not_in_the_room(stage, absent):
    terms = replace(USUAL, absent=Absent.CAST)
    _, _, room, motion = await open_named(stage, *absent, terms=terms)
    room.cast(motion, "Kho bạc", "yes")
    room.by(enter_remaining_hands, motion, ["yes"])
    room.close_early(motion)

    text = said_in(room, numbered(room))
    assert "Đồng ý: 8/8 đơn vị" in text
    assert "có mặt: 8" in text
    assert ("7 đơn vị theo điểm danh và 1 đơn vị" in text) is bool(absent)
    assert ("theo điểm danh" in text) is bool(absent)


async def test_all_remaining_hands_take_as_many_statements_for_thirty_units_as_for_three(
    sqlite_template, tmp_path
):
    counts = {}
    for size in (3, 30):
        stage = Stage(sqlite_template.copy(tmp_path))
        room = Assembly(stage, size)
        motion_id = room.add(form=VotingForm.OPEN)
        room.open()
        with record_statements(stage.database.engine) as statements:
            assert room.by(enter_remaining_hands, motion_id, ["yes"]) == size
        counts[size] = len(statements)
        assert len(stage.rows(Audit, verb="hand-entered", new=["yes"])) == size
        assert len(stage.rows(Letter, kind="hands-entered")) == size - 1
        await stage.end()

    assert counts[30] == counts[3]


@pytest.mark.parametrize(
    ("text", "places"),
    [("2, 3 và 5 ạ", [2, 3, 5]), ("4", [4]), ("TẤT CẢ", [*range(1, 9)]), ("khong ai", [])],
)
@pytest.mark.telegram
async def test_typed_units_are_read_back_and_become_the_only_hands(stage, text, places):
    head, _, room, motion = await open_named(stage)
    units = sorted(room.unit(name) for _, name in room.units())
    room.by(enter_hand, motion, units[0], ["no"])
    await head.tap_data(f"hands.show:{motion}")
    await head.send(text)

    assert room.list_marks(motion) == {units[0]: ["no"]}
    assert ("Xóa lượt giơ tay của" in head.card) is (1 not in places)

    await head.tap("Ghi như trên")

    assert room.list_marks(motion) == {units[place - 1]: ["no"] for place in places}


@pytest.mark.telegram
async def test_typed_hands_leave_out_the_absent_and_those_who_voted_themselves(stage):
    head, _, room, motion = await open_named(stage, "Hải quan")
    units = sorted(room.unit(name) for _, name in room.units())
    own, absent = (units.index(room.unit(name)) + 1 for name in ("Kho bạc", "Hải quan"))
    room.cast(motion, "Kho bạc", "yes")
    await head.tap_data(f"hands.show:{motion}")
    for text in (f"8 {absent}", "8 9", "trừ 8"):
        await head.send(text)

        assert "Chưa ghi" in head.card, text
    await head.send(f"{own} 8")

    assert "Kho bạc Nhà nước: đã tự chọn" in head.card

    await head.tap("Ghi như trên")

    assert room.list_marks(motion) == {units[own - 1]: ["yes"], units[7]: ["no"]}


@pytest.mark.telegram
async def test_all_who_have_a_seat_left_raise_their_hands_for_a_further_candidate(stage):
    options = [Option(f"o{number}", f"Nơi {number}") for number in (1, 2, 3)]
    head, _, room, motion = await open_named(
        stage, kind=MotionKind.CHOICE, options=options, terms=replace(USUAL, seats=2)
    )
    await head.tap_data(f"hands.show:{motion}")
    for text in ("tất cả", "1 2", "tất cả"):
        await head.send(text)
        await head.tap("Ghi như trên")

    assert sorted(room.list_marks(motion).values()) == [["o1", "o2"]] * 2 + [["o1", "o3"]] * 6
