"""Who vouched for a count is named to everybody, and to the unit's next leader."""

from dataclasses import replace

import pytest

from models.people.tables import Role
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.actions.tellers import put_count
from models.voting.rules.motion import QuorumOn, VotingForm
from tests.people.consents import answer, invite, mandate_of, sees, use
from tests.remembered import remembered_conversation
from tests.voting.room import Room
from tests.voting.sessions import USUAL
from tests.voting.witnesses import witness_before_count, witness_hands

UNIT, LEADER = "Kho bạc", "Phạm Anh Toàn"
PAST = "trước khi đồng chí tham gia"
TELLERS = "Kiểm phiếu: Cục Thuế"
COUNT = {"issued": 8, "collected": 8, "invalid": 0, "option:yes": 8, "option:no": 0,
         "option:abstain": 0}  # fmt: skip


@remembered_conversation
async def open_votes(stage, *forms):
    """Open votes at a meeting; only the head and the holder of one first invitation have joined."""
    head = await stage.head()
    holder = await use(stage.stranger(), invite(head, mandate_of(stage, LEADER)))
    room = Room(stage)
    terms = replace(USUAL, quorum_on=QuorumOn.PRESENCE)
    motions = [room.add(form=form, terms=terms) for form in forms]
    room.open()
    return head, holder, room, motions


def count_paper(room, motion):
    for unit in ("Cục Thuế", UNIT):
        room.by(put_count, motion, COUNT, who=unit)
    room.close_early(motion)


@pytest.mark.parametrize("votes", [1, 7])
async def test_the_message_and_the_screen_of_a_paper_result_name_the_tellers(stage, votes):
    _, holder, room, motions = await open_votes(stage, *[VotingForm.PAPER] * votes)
    for motion in motions:
        count_paper(room, motion)
    await stage.later(seconds=2)

    (line,) = (line for line in holder.text.splitlines() if TELLERS in line)
    assert UNIT in line

    await holder.tap_data(f"results.show:{motions[0]}")

    assert sum(TELLERS in text for text in holder.texts) == 2


async def test_a_message_of_many_results_names_the_witness_once(stage, monkeypatch):
    witness_before_count(monkeypatch)
    head, _, room, motions = await open_votes(stage, *[VotingForm.OPEN] * 7)
    for motion in motions:
        room.by(enter_remaining_hands, motion, ["yes"])
    room.count_or_ask(*motions)
    await witness_hands(stage)

    assert "".join(head.texts).count("đã xác nhận danh sách giơ tay") == 1


@pytest.mark.parametrize("by_head", [False, True])
async def test_the_next_leader_learns_what_was_done_in_the_units_name(either_stage, by_head):
    stage = either_stage
    forms = VotingForm.SECRET, VotingForm.OPEN, VotingForm.PAPER
    head, holder, room, (secret, named, paper) = await open_votes(stage, *forms)
    for unit in ("Cục Thuế", UNIT):
        room.cast(secret, unit, "no")
    room.close_early(secret)
    room.by(enter_remaining_hands, named, ["yes"])
    room.count_or_ask(named)
    await witness_hands(stage)
    count_paper(room, paper)

    code = invite(head, mandate_of(stage, LEADER)) if by_head else stage.code_for(UNIT)
    leader = await use(stage.stranger(), code)
    if by_head:
        await answer(holder)

    (text,) = (text for text in leader.texts if PAST in text)
    assert [line for line in text.splitlines() if "Nội dung" in line] == [
        "Nội dung 3 · 09/11/2026: kiểm phiếu giấy",
        "Nội dung 2 · 09/11/2026: xác nhận phiếu ghi thay các đơn vị",
        "Nội dung 1 · 09/11/2026: bỏ phiếu",
    ]


async def test_nobody_is_told_of_their_own_acts_nor_an_officer_nor_another_unit(stage):
    _, holder, room, (paper,) = await open_votes(stage, VotingForm.PAPER)
    count_paper(room, paper)

    await use(holder, stage.code_for(UNIT))
    officer = await use(stage.stranger(), stage.code_for(UNIT, Role.OFFICER))
    other = await use(stage.stranger(), stage.code_for("Hải quan"))

    assert not any(sees(phone, PAST) for phone in (holder, officer, other))
