"""One person casts one vote; proxies, new voters and checkpoints are made known."""

import re
from datetime import timedelta

import pytest

from models.people.tables import AddressKind
from models.voting.actions.agenda import appoint_proxy
from models.voting.refusals import CountsDoNotAddUp, OtherVotes
from models.voting.rules.motion import Base, MotionKind, MotionTerms, Op, Threshold, VotingForm
from models.voting.tables import Substitute
from tests.documents.minutes.count_minutes_helpers import numbered, said_in
from tests.notifications.notifications_helpers import GATHERED_BY, with_bells
from tests.people.consents import actor, answer, invite, mandate_of, sees, use
from tests.people.seats_helpers import DEPUTY, gather, press, voter_changes
from tests.record.record_helpers import checked
from tests.record.record_votes_helpers import PLAIN, facts
from tests.voting.outcome.tellers_helpers import put
from tests.voting.sessions import SessionDriver


def units_of(sitting, motion, phone):
    return {row.unit_id for row in sitting.roll(motion) if row.person_id == actor(phone).person_id}


async def test_a_person_who_leads_two_units_votes_for_the_one_they_led_first(either_stage):
    stage = either_stage
    head, leader = await stage.head(), await stage.joins("Hải quan")
    await use(leader, invite(head, mandate_of(stage, "Phạm Anh Toàn")))
    sitting = SessionDriver(stage)
    motion = sitting.add()
    await press(head, f"voting.open:{sitting.id}")

    assert "7/8 đơn vị" in head.card
    assert "Mỗi người chỉ bỏ một phiếu. Thủ trưởng Kho bạc" in head.card

    sitting.open()

    assert units_of(sitting, motion, leader) == {sitting.unit("Hải quan")}
    with pytest.raises(OtherVotes):
        sitting.cast(motion, "Kho bạc", "yes")


@pytest.mark.in_ci
async def test_a_second_vote_needs_a_confirmed_proxy_and_is_announced(either_stage):
    stage = either_stage
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    await use(head, invite(head, mandate_of(stage, "Phạm Anh Toàn")))
    sitting = SessionDriver(stage)
    motion = sitting.add()
    await press(head, f"agenda.voter:{sitting.id}:{sitting.unit('Kho bạc')}")
    await head.tap("Phạm Thanh Sơn")
    await answer(head)

    assert not stage.rows(Substitute)
    assert sees(deputy, "Người này còn đại diện cho Cục Thuế")

    await answer(deputy)
    sitting.open()
    await stage.settle()

    assert len(units_of(sitting, motion, head)) == 2
    assert sees(deputy, "Cùng một người bỏ phiếu cho Cục Thuế và Kho bạc")
    assert "chung người bỏ phiếu: thanh-hoa-cuc-thue, thanh-hoa-kho-bac" in checked(stage)


async def test_a_leader_is_told_when_the_head_gives_the_vote_to_an_officer(stage):
    people, sitting = await gather(stage), SessionDriver(stage)
    sitting.by(appoint_proxy, sitting.id, sitting.unit("Kho bạc"), actor(people.officer).person_id)
    await stage.settle()

    assert sees(people.leader, "Người bỏ phiếu cho Kho bạc Nhà nước tỉnh: Đặng Xuân Phong")
    assert voter_changes(stage) == [("kho-bac", "proxy", "none")]


async def test_a_new_voter_is_named_until_the_cluster_has_voted_and_a_month_has_passed(stage):
    people = await gather(stage)
    await use(stage.stranger(), stage.code_for("Kho bạc"))
    stage.clock.advance(timedelta(days=35))
    sentence, named = "hoặc đăng nhập lại bằng mã mới: Kho bạc Nhà nước (09/11/2026)", []
    for _ in range(2):
        sitting = SessionDriver(stage)
        motion = sitting.add()
        sitting.open()
        await stage.settle()
        notice = people.other.text
        sitting.cast_all(motion, *["yes"] * 8)
        sitting.close_early(motion)
        await stage.settle()
        named.append((sentence in notice, sentence in said_in(sitting, numbered(sitting))))

    assert named == [(True, True), (False, False)]


async def test_results_carry_a_checkpoint_by_mail_and_in_the_text_to_paste(stage):
    head = await stage.head()
    await with_bells(stage, AddressKind.MAIL)
    sitting = SessionDriver(stage)
    motion = sitting.add()
    sitting.open()
    sitting.cast_all(motion, *["yes"] * 8)
    sitting.close_early(motion)
    await stage.settle()
    await stage.later(**GATHERED_BY)
    await head.tap("Tin để gửi vào nhóm")
    letter, pasted = (text for text in head.texts if "Mã đối chiếu" in text)

    for text in (stage.notifiers[AddressKind.MAIL].arrived[-1].text, letter, pasted):
        (mark,) = re.findall(r"bị sửa: (2:[0-9a-f]{16})", text)
        assert "ĐẠT" in checked(stage, mark)


@pytest.mark.in_ci
@pytest.mark.parametrize(("blank", "elected"), [(5, ["a", "b"]), (2, [])])
async def test_blank_paper_ballots_for_several_seats_are_counted(stage, blank, elected):
    sitting = SessionDriver(stage)
    terms = MotionTerms((Threshold(Op.MORE_THAN, 1, 2, Base.YES_NO),), seats=2)
    motion = sitting.add(MotionKind.CHOICE, VotingForm.PAPER, options=PLAIN, terms=terms)
    sitting.open()
    numbers = {"issued": 8, "collected": 8, "option:a": 3, "option:b": 3}
    for impossible in (0, 1, 6):
        with pytest.raises(CountsDoNotAddUp):
            put(sitting, motion, "Kho bạc", numbers | {"blank": impossible})
    for teller in ("Kho bạc", "Hải quan"):
        put(sitting, motion, teller, numbers | {"blank": blank})
    sitting.close_early(motion)
    result = sitting.motion(motion).result

    assert (result["abstain"], result["elected"]) == (blank, elected)
    assert ("blank" in facts(stage, -1)["counts"]) == (blank == 5)
    assert "ĐẠT" in checked(stage)


async def test_no_round_is_announced_among_one_candidate(stage):
    head, sitting = await stage.head(), SessionDriver(stage)
    motion = sitting.add(MotionKind.CHOICE, options=PLAIN)
    sitting.open()
    sitting.cast_all(motion, *[("a",), ()] * 4)
    sitting.close_early(motion)
    await stage.settle()

    assert sees(head, "Chỉ còn Phương án A")
