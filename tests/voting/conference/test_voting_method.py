"""Hands, phones or paper: asked on the chair's screen, remembered, and bound by the rules."""

import pytest

from models.criteria.rules.settings import read_ballot
from models.people.tables import Cluster
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.rules.voting_method import Manner, choose_form, list_manners
from models.voting.tables import Motion
from tests.scoring.way import PeriodDriver
from tests.voting.conference.chairing import BACK, Hall


async def present_table(stage, **options):
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    hall = Hall(stage, await stage.head(), **options)
    await hall.arrive()
    await hall.follow("Có mặt đủ 8", "Trình bảng điểm")
    return hall


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("rules", "from_file", "forms"),
    [
        ({}, True, {"hands": "open", "phones": "secret", "paper": "paper", "named": "open"}),
        (
            {"secret": True},
            False,
            {"hands": "open", "phones": "secret", "paper": "paper", "named": "open"},
        ),
        ({"secret": True}, True, {"phones": "secret", "paper": "paper"}),
        ({"secret": False}, True, {"hands": "open", "phones": "open"}),
    ],
)
def test_only_the_clusters_own_rules_limit_how_it_elects(rules, from_file, forms):
    ballot = read_ballot(rules, from_file=from_file)
    allowed = list_manners(MotionKind.HEAD, ballot)
    assert {manner: choose_form(manner, MotionKind.HEAD, ballot) for manner in allowed} == forms
    assert {choose_form(manner, MotionKind.HEAD, ballot) for manner in Manner} == {*forms.values()}
    assert list_manners(MotionKind.SCORE_TABLE, ballot) == ("hands", "phones", "paper")


async def test_hands_are_suggested_while_a_unit_in_the_room_has_no_phone(stage):
    hall = await present_table(stage, everybody_joins=False)
    assert hall.manners == ["✅ Giơ tay", "Điện thoại", "Phiếu giấy"]
    await hall.follow("Mở biểu quyết thông qua", "8 đơn vị giơ tay")


async def test_the_answer_is_remembered_and_changes_a_prepared_draft(stage):
    hall = await present_table(stage)
    assert hall.manners == ["Giơ tay", "✅ Điện thoại", "Phiếu giấy"]
    await hall.tap("Thể lệ", BACK, "Phiếu giấy")
    assert hall.manners == ["Giơ tay", "Điện thoại", "✅ Phiếu giấy"]
    assert [motion.form for motion in stage.rows(Motion)] == [VotingForm.PAPER]
    assert stage.rows(Cluster, id=1)[0].voting_manner == "paper"


async def test_a_button_from_before_the_choice_opens_nothing(stage):
    hall = await present_table(stage)
    outdated = hall.phone.data("Mở biểu quyết thông qua")
    await hall.tap("Phiếu giấy")
    await hall.phone.tap_data(outdated, hall.card.message_id)
    assert not hall.open_motions


async def test_the_warning_about_missing_voters_offers_hands(stage):
    hall = Hall(stage, await stage.head(), everybody_joins=False)
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    motion_id = hall.votes.add(form=VotingForm.SECRET)
    await hall.phone.tap_data(f"voting.open:{hall.votes.id}", hall.card.message_id)
    await hall.tap("Chuyển sang giơ tay")
    assert [(motion.id, motion.form) for motion in hall.open_motions] == [
        (motion_id, VotingForm.OPEN)
    ]
    assert stage.rows(Cluster, id=1)[0].voting_manner == "hands"
