"""A written opinion that the office enters for a joined unit is provisional, like a hand."""

from dataclasses import replace

import pytest

from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.tables import EvidenceKind
from models.voting.actions.casting import store_named_answer
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.actions.tellers import enter_written_opinion
from models.voting.refusals import WitnessNeeded
from models.voting.rules.motion import Absent, MotionKind, VotingForm
from models.voting.tables import MotionState
from tests.documents.minutes.count_minutes_helpers import numbered, said_in
from tests.meetings.meetings import living
from tests.record.record_helpers import checked
from tests.remembered import remembered_conversation
from tests.voting.room import Room
from tests.voting.sessions import USUAL
from tests.voting.witnesses import witness_hands

ABSENT = "Hải quan"
PAPER = NewEvidence(EvidenceKind.PDF, "a" * 64, "y-kien.pdf", 10)
UNWITNESSED = "Không có đơn vị khác xác nhận danh sách phiếu ghi thay"


@remembered_conversation
async def open_vote(stage, kind=MotionKind.DOCUMENT, minutes=30, quorum=USUAL.quorum):
    """Open a named vote of which only the head, a witness and an absent unit have joined."""
    phones = await stage.head(), await stage.joins("Kho bạc"), await stage.joins(ABSENT)
    room = Room(stage, ABSENT)
    motion = room.add(
        kind, VotingForm.OPEN, terms=replace(USUAL, absent=Absent.WRITTEN, quorum=quorum)
    )
    room.open(minutes=minutes)
    await stage.later(seconds=2)
    return room, motion, *phones


def write(room, motion, *marks, said=""):
    room.by(enter_written_opinion, motion, room.unit(ABSENT), marks, said, PAPER)


def complete(room, motion):
    """Let the joined units in the room vote themselves, so that no hand needs a witness."""
    for name in ("Cục Thuế", "Kho bạc"):
        room.cast(motion, name, "yes")
    room.by(enter_remaining_hands, motion, ["yes"])


@pytest.mark.by_page_too
async def test_the_unit_is_told_and_its_own_vote_replaces_the_opinion(either_stage):
    room, motion, _, _, absent = await open_vote(either_stage)
    write(room, motion, "yes")
    await either_stage.later(seconds=31)
    assert "Đã ghi ý kiến bằng văn bản của đơn vị mình" in absent.text

    for label in ("Nội dung 1", "Bỏ phiếu lại", "Không đồng ý"):
        await absent.tap(label)
    complete(room, motion)
    room.close_early(motion)

    assert room.list_marks(motion)[room.unit(ABSENT)] == ["no"]
    assert "CHÚ Ý" not in checked(either_stage)


async def test_a_witness_sees_the_opinion_by_name_and_confirms_it(stage):
    room, motion, _, witness, absent = await open_vote(stage)
    complete(room, motion)
    write(room, motion, "yes")
    with pytest.raises(WitnessNeeded):
        room.close_early(motion)
    room.count_or_ask(motion)
    await stage.later(seconds=2)

    assert "Bằng văn bản, Đồng ý: Cục Hải quan" in witness.text
    await witness.tap("Đúng")
    await stage.later(seconds=2)

    assert "1/8 phiếu là ý kiến bằng văn bản" in living(witness)
    assert absent.text.endswith("Đơn vị mình được tính theo ý kiến bằng văn bản: Đồng ý.")
    assert "CHÚ Ý" not in checked(stage)
    minutes = said_in(room, numbered(room))
    assert "Tính theo ý kiến bằng văn bản: Cục Hải quan" in minutes
    assert "Kho bạc Nhà nước tỉnh đã xác nhận danh sách phiếu ghi thay" in minutes


async def test_without_a_witness_it_takes_five_minutes_and_can_be_disputed(stage):
    room, motion, head, _, absent = await open_vote(stage)
    complete(room, motion)
    write(room, motion, "no")
    room.count_or_ask(motion)
    await stage.later(minutes=5)
    write(room, motion, "yes")  # a correction starts the notice again
    with pytest.raises(WitnessNeeded):
        room.close_early(motion)
    room.count_or_ask(motion)
    await stage.later(minutes=5)
    room.close_early(motion)
    await stage.later(seconds=2)

    await absent.tap("không biểu quyết như vậy")
    await absent.tap("Ghi ý kiến")
    await head.tap_data(f"results.show:{motion}")
    for text in (living(head), said_in(room, numbered(room))):
        assert UNWITNESSED in text
        assert "Cục Hải quan Thanh Hóa cho biết không biểu quyết như" in text
    assert "trước hạn, không ai xác nhận phiếu giơ tay, ghi theo văn bản" in checked(stage)


@pytest.mark.in_ci
async def test_an_opinion_of_the_last_second_moves_the_deadline(stage):
    room, motion, *_ = await open_vote(stage, minutes=5)
    await stage.later(minutes=4, seconds=55)
    write(room, motion, "yes")
    await stage.later(minutes=5)

    assert room.motion(motion).state is MotionState.OPEN


async def test_an_answer_in_words_is_witnessed_and_recorded_by_its_hash(stage):
    room, motion, _, witness, _ = await open_vote(stage, MotionKind.QUESTION, quorum=(1, 8))
    for unit in ("Cục Thuế", "Kho bạc"):
        room.by(store_named_answer, motion, room.unit(unit), "Nhất trí", who=unit)
    write(room, motion, said="Giữ <nguyên>")
    room.count_or_ask(motion)
    await stage.later(seconds=2)

    assert "Bằng văn bản, Giữ <nguyên>: Cục Hải quan" in witness.text
    assert await witness_hands(stage) == [motion]
    assert "CHÚ Ý" not in checked(stage)


@pytest.mark.in_ci
async def test_the_opinion_of_a_unit_that_never_joined_needs_no_witness(stage):
    await stage.head()
    room = Room(stage, ABSENT)
    motion = room.add(form=VotingForm.OPEN, terms=replace(USUAL, absent=Absent.WRITTEN))
    room.open()
    room.by(enter_remaining_hands, motion, ["yes"])
    write(room, motion, "no")
    room.close_early(motion)

    assert "xác nhận" not in checked(stage)
