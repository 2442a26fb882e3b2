"""Paper ballots cannot outnumber the units present, and tellers are led through their count."""

from dataclasses import replace
from datetime import timedelta

import pytest

from models.meetings.actions import rollcall
from models.meetings.tables import Presence
from models.voting.queries.hall.tellers import propose_tellers
from models.voting.refusals import MoreBallotsThanUnits
from models.voting.rules.motion import Absent, MotionKind, VotingForm
from models.voting.rules.paper_count_and_lots import count_ballots_in_room
from models.voting.tables import Motion, PaperCount
from tests.honours.honours_helpers import FLAG
from tests.voting.outcome.tellers_helpers import put
from tests.voting.room import Room
from tests.voting.sessions import USUAL, SessionDriver
from tests.zalo.reading_helpers import find_verb
from tests.zalo.zalo_chat_helpers import join_without_page, notified

LATE = "Thống kê"
TERMS = replace(USUAL, absent=Absent.NONE)


def all_agree(ballots):
    return {"issued": ballots, "collected": ballots, "option:yes": ballots}


def open_on_paper(room, **motion):
    motion_id = room.add(form=VotingForm.PAPER, terms=TERMS, **motion)
    room.open(motion_id)
    room.stage.clock.advance(timedelta(minutes=1))
    return motion_id


def list_tellers(room, motion_id):
    def propose(session):
        motion = session.get_one(Motion, motion_id)
        return {x.unit_id for x in propose_tellers(session, motion, room.stage.clock())}

    unit_ids = room.stage.do(propose)
    return [name for unit_id, name in room.units() if unit_id in unit_ids]


def find_stay(room, name):
    return room.stage.rows(Presence, unit_id=room.unit(name))[-1].id


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("absent", "in_room"), [(Absent.NONE, 8), (Absent.CAST, 8), (Absent.WRITTEN, 6)]
)
def test_only_written_opinions_come_from_outside_the_room(absent, in_room):
    assert count_ballots_in_room(absent, {"issued": 8, "collected": 7, "written": 1}) == in_room


@pytest.mark.in_ci
async def test_a_count_needs_as_many_units_on_the_roll_as_it_has_ballots(either_stage):
    room = Room(either_stage, LATE)
    SessionDriver.everybody_joins(room)
    motion = open_on_paper(room)
    with pytest.raises(MoreBallotsThanUnits):
        put(room, motion, "Kho bạc", all_agree(8))

    room.admit(LATE)
    room.by(rollcall.mark_unit_departed, room.meeting.id, find_stay(room, "Ngân hàng"))
    for teller in ("Kho bạc", "Hải quan"):
        put(room, motion, teller, all_agree(8))
    room.by(rollcall.delete_stay, room.meeting.id, find_stay(room, LATE))
    with pytest.raises(MoreBallotsThanUnits):
        room.close_early(motion)

    room.admit(LATE)
    room.close_early(motion)

    assert room.motion(motion).result["votes"]["yes"] == 8


async def test_one_pair_counts_every_round(stage):
    room = Room(stage)
    SessionDriver.everybody_joins(room)
    names = [name for _, name in room.units()]
    first = open_on_paper(room, kind=MotionKind.CHOICE, options=room.unit_options(*names[1:5]))
    pair = list_tellers(room, first)
    for teller in pair:
        put(room, first, teller, {"issued": 8, "collected": 8})

    second = open_on_paper(room, kind=MotionKind.CHOICE, options=room.unit_options(*names[3:5]))

    assert list_tellers(room, second) == pair


async def test_a_chair_who_counts_goes_to_the_roll_and_back_to_her_numbers(stage):
    head = await stage.head()
    room = Room(stage, LATE)
    motion = open_on_paper(room)
    await head.send("/start")
    await head.tap_data(f"tellers.show:{motion}")
    await head.send("8 8 0 5 3 0")

    assert "Có 8 phiếu, nhưng chỉ 7 đơn vị có mặt" in head.card

    for label in ("Điểm danh bổ sung", LATE, "Xác nhận"):
        stage.clock.advance(timedelta(seconds=5))
        await head.tap(label)

    assert [count.numbers["option:yes"] for count in stage.rows(PaperCount)] == [5]


async def test_tellers_in_zalo_are_led_past_a_latecomer_and_a_mismatch(stage):
    head, first, second = await join_without_page(stage, "Cục Thuế", "Kho bạc", "Hải quan")
    room = Room(stage, LATE)
    await notified(stage)
    motion = open_on_paper(room)
    await notified(stage)

    assert "Mời đồng chí kiểm phiếu giấy" in first.last
    assert "Có 8 phiếu, nhưng chỉ 7 đơn vị có mặt" in await first.send("8 8 0 5 3 0")
    assert (await first.send("chốt")).startswith("⚠️ Chưa ghi số phiếu.")
    assert stage.rows(PaperCount) == []

    await notified(stage)
    await head.choose("Điểm danh bổ sung")

    assert "Đã điểm danh: " in await head.choose(LATE)

    await first.send(find_verb(first.last))
    await second.send("8 8 0 6 2 0")
    await second.send("chốt")
    await notified(stage)

    assert "chưa khớp. Mời đồng chí đếm lại" in first.last

    await first.send("8 8 0 6 2 0")
    await first.send(find_verb(first.last))
    room.close_early(motion)
    open_on_paper(room, title="Quy chế năm 2027")
    await notified(stage)

    assert "Mời đồng chí kiểm phiếu giấy" in first.last
    assert "Quy chế năm 2027" in first.last
    assert "MENU" not in first.last


async def test_the_chair_is_asked_again_while_a_second_latecomer_is_missing(stage):
    head, teller = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    room = Room(stage, LATE, "Ngân hàng")
    await notified(stage)
    open_on_paper(room)
    await notified(stage)
    await teller.send("8 8 0 5 3 0")

    for latecomer in (LATE, "Ngân hàng"):
        await teller.send(find_verb(teller.last))
        await notified(stage)
        await head.choose("Điểm danh bổ sung")
        await head.choose(latecomer)
    await teller.send(find_verb(teller.last))

    assert len(stage.rows(PaperCount)) == 1


async def test_a_slip_of_honours_waits_for_the_roll_with_its_numbers(stage):
    teller, head = await stage.joins("Kho bạc"), await stage.head()
    room = Room(stage, LATE)
    motions = [
        room.add(
            MotionKind.HONOUR,
            VotingForm.PAPER,
            terms=TERMS,
            subject={"unit": room.unit(name), "honour": FLAG},
        )
        for name in ("Hải quan", "Ngân hàng")
    ]
    room.open()
    await stage.later(seconds=5)
    await teller.send("/start")
    await teller.tap_data(f"tellers.show:{motions[0]}")
    await teller.send("8 8; 8; 7 1")
    await teller.tap("Xác nhận")
    await stage.later(seconds=5)

    assert stage.rows(PaperCount) == []

    await head.tap("Điểm danh bổ sung")
    await head.tap(LATE)
    await stage.later(seconds=5)
    await teller.tap("Xác nhận")

    assert [count.numbers["option:yes"] for count in stage.rows(PaperCount)] == [8, 7]


async def test_a_roll_that_is_final_warns_the_tellers_but_loses_no_ballots(stage):
    head, teller = await stage.head(), await stage.joins("Kho bạc")
    room = Room(stage, LATE)
    SessionDriver.everybody_joins(room)
    motion_id = open_on_paper(room)
    with pytest.raises(MoreBallotsThanUnits):
        put(room, motion_id, "Hải quan", all_agree(8))
    room.meeting.by(rollcall.end_meeting, room.meeting.id)

    put(room, motion_id, "Hải quan", all_agree(8))
    await teller.send("/start")
    await teller.tap_data(f"tellers.show:{motion_id}")
    await teller.send("8 8 0 8 0 0")
    assert "Cuộc họp đã kết thúc" in teller.card

    await teller.tap(teller.buttons[0])
    await head.send("/start")
    await head.tap_data(f"tellers.show:{motion_id}")
    await head.tap("Chốt kết quả")

    assert room.motion(motion_id).result["votes"]["yes"] == 8
