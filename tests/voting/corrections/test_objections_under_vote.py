"""A passed vote on an item answers the objections to it, and its voters know what it moves."""

from datetime import timedelta

import pytest

from models.scoring.actions.score_table import review
from models.scoring.queries.score_table.ranking import load_objections
from models.scoring.tables import Exchange
from models.shared.messaging_tables import Letter
from models.voting.actions.conferences.scoring_session import propose_change
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.tables import Motion
from tests.voting.conference.provisional_helpers import deny
from tests.voting.conference.sitting_helpers import Sitting, score_units
from tests.voting.deciding.deciding_helpers import order_vote
from tests.voting.sessions import SessionDriver

SAID = "đã có minh chứng"


def object_to(room, typed, unit, code="I.1.1"):
    room.by(propose_change, room.sheet_id, code, typed, SAID, who=unit)


def list_answers(room):
    """Return each objection's verdict and voted points, oldest first."""
    stage = room.stage
    objections = stage.do(lambda s: load_objections(s, room.way.period_id, stage.clock().date()))
    return [(x.accepted, x.voted_points) for x in sorted(objections, key=lambda x: x.exchange_id)]


@pytest.mark.in_ci
def test_a_passed_vote_answers_what_was_waiting_when_it_opened(either_stage):
    room = Sitting(either_stage)
    object_to(room, "95,0", "Hải quan")
    object_to(room, "90", "Thống kê")
    object_to(room, "", "Kho bạc")
    object_to(room, "", "Kho bạc", "I.1.2")
    motion = room.draft("95")
    room.open(motion)
    either_stage.clock.advance(timedelta(seconds=1))
    object_to(room, "95", "Cục Thuế")
    room.cast_all(motion, *["yes"] * 8)
    room.close_early(motion)

    assert list_answers(room) == [(True, 95), (False, 95), (False, 95), (None, None), (None, None)]
    assert either_stage.rows(Letter, kind="points-agreed") == []  # the unit's answer tells it


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("typed", "mark", "answers"),
    [
        ("", "yes", [(True, 95), (True, 95)]),
        ("97", "yes", [(False, 95), (True, 95)]),
        ("95", "no", [(False, None), (None, None)]),
    ],
)
def test_a_vote_that_is_opened_for_one_objection(stage, typed, mark, answers):
    room = Sitting(stage)
    object_to(room, typed, "Hải quan")
    object_to(room, "95", "Thống kê")
    room.decide(room.draft("95", 1), mark)

    assert list_answers(room) == answers


@pytest.mark.in_ci
def test_the_vote_replaces_an_answer_given_meanwhile_and_its_annulment_reopens_it(stage):
    room = Sitting(stage)
    for unit in ("Hải quan", "Thống kê", "Kho bạc"):
        object_to(room, "95", unit)
    room.by(review.answer_objection, 1, "", "minh chứng của năm trước")
    stage.clock.advance(timedelta(seconds=1))
    motion = room.draft("95")
    room.open(motion)
    stage.clock.advance(timedelta(seconds=1))
    room.by(review.answer_objection, 2, "", "minh chứng của năm trước")
    room.by(enter_remaining_hands, motion, ["yes"])
    room.count_or_ask(motion)
    assert list_answers(room) == [(False, None), (True, 95), (True, 95)]

    deny(room, motion, "Hải quan")

    assert list_answers(room) == [(False, None), (None, None), (None, None)]
    assert [row.answer for row in stage.rows(Exchange)] == ["minh chứng của năm trước", "", ""]


async def open_vote_on_cut(stage, head, points):
    """Have Kho bạc, which leads by two points, object; then put a cut to the vote by `/vote`."""
    way = score_units(stage)
    way.open()
    votes = SessionDriver(stage)
    votes.by(propose_change, way.sheet_of("Kho bạc"), "I.1.1", "", SAID, who="Kho bạc")
    await order_vote(head, "Điểm của một đơn vị", "Kho bạc", "I.1.1")
    await head.send(f"{points} vì cộng nhầm")
    await head.tap("Mở biểu quyết")
    return votes, stage.rows(Motion)[-1].id


async def test_voters_read_the_new_ranks_and_the_objector_the_voted_points(stage):
    head, objector = await stage.head(), await stage.joins("Kho bạc")
    votes, motion = await open_vote_on_cut(stage, head, 97)
    await objector.tap_data(f"ballot.show:{motion}")
    assert "thứ hạng thay đổi: Cục Thuế 2 → 1; Kho bạc Nhà nước 1 → 2." in objector.card

    votes.cast_all(motion, *["yes"] * 8)
    votes.close_early(motion)
    await stage.later(minutes=20)

    (answer,) = [text for text in objector.texts if "mà đơn vị có ý kiến" in text]
    assert "Theo kết quả biểu quyết, mục này được 97 điểm." in answer
    await objector.tap_data("objections.objection:1")
    assert ("được 97 điểm" in objector.card, "giữ nguyên" in objector.card) == (True, False)


@pytest.mark.parametrize("points", [99, 97])
async def test_a_ballot_names_no_ranks_that_stay_or_are_outdated(stage, points):
    head, voter = await stage.head(), await stage.joins("Kho bạc")
    votes, motion = await open_vote_on_cut(stage, head, points)
    if points == 97:
        sheet_id = stage.rows(Exchange)[0].sheet_id + 1
        votes.by(review.record_agreed_points, sheet_id, "I.1.1", "80", "cộng nhầm")
    await voter.tap_data(f"ballot.show:{motion}")

    assert ("Lý do: cộng nhầm" in voter.card, "thứ hạng" in voter.card) == (True, False)
