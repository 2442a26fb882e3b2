"""On the day of the review's meeting, a decision asks for the roll first."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.files.import_export import import_criteria
from models.meetings.tables import Meeting
from models.scoring.rules.stages import Stage
from models.voting.actions.conferences.scoring_session import propose_change
from models.voting.queries.motion import list_unit_ids_on_ballot
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.rules.motion import PRESETS, MotionKind, VotingForm, build_usual_terms
from models.voting.tables import Motion, MotionState, ReviewSession
from tests.databases import CLUSTER
from tests.meetings.meetings import Gathering
from tests.voting.conference.criteria_helpers import make_table
from tests.voting.deciding.deciding_helpers import WHY, RemoteReview, order_vote
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import join_without_page, notified

OPEN = "Mở biểu quyết"
ROLL_FIRST = "điểm danh trước"


def call_meeting(stage, hours=0.5):
    return Gathering(stage, starts_at=stage.clock() + timedelta(hours=hours))


def draft_table_vote(review, form, **changes):
    ballot = review.stage.do(lambda session: load_voting_rules(session, 1, 2026))
    terms = replace(build_usual_terms(MotionKind.SCORE_TABLE, ballot, ""), **changes)
    return review.add(MotionKind.SCORE_TABLE, form, terms=terms, subject={"period": 1})


def find_meeting_id(stage, motion):
    return stage.rows(ReviewSession, id=motion.session_id)[0].meeting_id


async def test_the_count_does_not_wait_for_a_unit_that_the_roll_found_absent(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    review = RemoteReview(stage)
    call_meeting(stage)
    await notified(stage)
    await head.send("/bieuquyet")
    assert ROLL_FIRST in await head.send("1")

    await head.send("8")
    assert "Nhắn MỞ" in await head.send("điểm danh")
    await head.send("mở")
    [motion] = review.running
    review.cast_all(motion.id, *["yes"] * 7)
    review.close_early(motion.id)
    assert stage.period().stage is Stage.LOCKED


@pytest.mark.parametrize(("answer", "is_in_hall"), [("Có mặt đủ", True), ("từ xa", False)])
async def test_her_order_outlives_the_question(stage, answer, is_in_hall):
    head = await stage.head()
    review = RemoteReview(stage)
    meeting = call_meeting(stage)
    await order_vote(head)
    await head.send("/vote bầu Kho bạc làm cụm trưởng")
    for label in ("Bầu Cụm", answer, OPEN):
        await head.tap(label)

    [motion] = review.running
    assert list_unit_ids_on_ballot(motion) == {review.unit("Kho bạc")}
    assert find_meeting_id(stage, motion) == (meeting.id if is_in_hall else None)


@pytest.mark.parametrize(("hours", "is_asked"), [(5, True), (24, False)])
async def test_a_held_button_asks_for_the_roll_only_on_the_day(stage, hours, is_asked):
    head = await stage.head()
    review = RemoteReview(stage)
    await order_vote(head, "Thông qua")
    press = head.data(OPEN)
    call_meeting(stage, hours)
    await head.tap_data(press)

    assert any(ROLL_FIRST in text for text in head.texts) == is_asked
    assert len(review.running) == (0 if is_asked else 1)
    assert stage.rows(Meeting)[0].roll_opened_at is None


@pytest.mark.by_page_too
async def test_an_objection_is_put_to_the_vote_only_after_the_question(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    review.way.close()
    review.way.open()
    review.by(propose_change, review.way.sheet_of("Kho bạc"), "I.1.1", "100", WHY, who="Kho bạc")
    call_meeting(stage)
    await order_vote(head)
    await head.tap_data("objections.objection:1")
    await head.tap("ra biểu quyết")
    assert (ROLL_FIRST in head.card, review.running) == (True, [])

    await head.tap("từ xa")
    assert [motion.subject["change"]["typed"] for motion in review.running] == ["100"]


def draft_election(votes):
    options = votes.unit_options("Kho bạc")
    return votes.add(MotionKind.HEAD, options=options, subject={"year": 2027})


@pytest.mark.by_page_too
@pytest.mark.parametrize(("answer", "present"), [("Có mặt đủ", 8), ("từ xa", 0)])
async def test_an_agenda_asks_once_and_then_opens_its_decision(stage, answer, present):
    head = await stage.head()
    votes = SessionDriver(stage, meeting_id=call_meeting(stage).id)
    election = draft_election(votes)
    await order_vote(head)
    await head.tap_data(f"voting.open:{votes.id}")
    for label in (answer, "15 phút", "Mở bỏ phiếu"):
        await head.tap(label)

    assert votes.motion(election).state is MotionState.OPEN
    assert sum(elector.present for elector in votes.roll(election)) == present


@pytest.mark.parametrize(
    ("hours", "answers", "present"), [(0.5, ["Có mặt đủ"], 8), (0.5, ["từ xa"], 0), (24, [], 0)]
)
async def test_the_criteria_on_its_agenda_ask_only_on_the_day(stage, hours, answers, present):
    head = await stage.head()
    table = make_table("Bảng mới")
    stage.do(lambda session: import_criteria(session, CLUSTER, table, stage.clock(), adopted=False))
    votes = SessionDriver(stage, meeting_id=call_meeting(stage, hours).id)
    criteria = votes.add(MotionKind.DOCUMENT, subject={"criteria": 2027})
    await order_vote(head)
    await head.tap_data(f"voting.open:{votes.id}")
    for label in (*answers, "Mở bỏ phiếu"):
        await head.tap(label)

    assert votes.motion(criteria).state is MotionState.OPEN
    assert sum(elector.present for elector in votes.roll(criteria)) == present


async def test_the_held_button_of_another_agenda_leads_to_the_vote_in_the_hall(stage):
    head = await stage.head()
    review = RemoteReview(stage)
    review.way.close()
    review.way.open()
    draft_table_vote(review, VotingForm.OPEN)
    await order_vote(head)
    await head.tap_data(f"voting.open:{review.id}")
    press = head.data("Mở bỏ phiếu")
    meeting = call_meeting(stage)
    await head.tap_data(press)
    assert review.running == []

    await head.tap("Có mặt đủ")
    await head.tap(OPEN)
    assert [find_meeting_id(stage, motion) for motion in review.running] == [meeting.id]


@pytest.mark.parametrize(
    ("labels", "is_in_hall"),
    [
        (("Có mặt đủ", "Mở bầu lại"), True),
        (("từ xa", "Mở bầu lại"), False),
        (("từ xa", "Chọn giờ đóng phiếu khác", "Mở bỏ phiếu"), False),
    ],
)
async def test_a_revote_asks_once_and_keeps_its_reason(stage, labels, is_in_hall):
    head = await stage.head()
    votes = SessionDriver(stage)
    election = draft_election(votes)
    votes.open(election)
    votes.cast_all(election, *["yes"] * 8)
    votes.close_early(election)
    await order_vote(head)
    await head.tap_data(f"revote.ask:{election}")
    await head.send(WHY)
    press = head.data("Mở bầu lại")
    meeting = call_meeting(stage)
    await head.tap_data(press)
    assert stage.rows(Motion, replaces_id=election) == []

    for label in labels:
        await head.tap(label)
    [revote] = stage.rows(Motion, state=MotionState.OPEN)
    assert revote.replaces_why == WHY
    assert find_meeting_id(stage, revote) == (meeting.id if is_in_hall else None)


@pytest.mark.parametrize("has_table", [False, True])
async def test_another_agenda_keeps_its_prepared_motions_over_the_roll(stage, has_table):
    head = await stage.head()
    review = RemoteReview(stage)
    review.way.close()
    review.way.open()
    prepared = {review.add(MotionKind.SCORE_TABLE, subject={"period": 1})} if has_table else set()
    prepared.add(draft_election(review))
    call_meeting(stage)
    await order_vote(head)
    await head.tap_data(f"voting.open:{review.id}")
    await head.tap("Có mặt đủ")
    await head.tap("Mở bỏ phiếu")

    assert {motion.id for motion in review.running} == prepared


@pytest.mark.parametrize(
    ("form", "changes"),
    [
        (VotingForm.SECRET, {}),
        (VotingForm.OPEN, {"quorum": (3, 4)}),
        (VotingForm.OPEN, {"thresholds": (PRESETS["80"].threshold,)}),
    ],
)
async def test_a_vote_on_the_table_keeps_its_own_rules_over_the_roll(stage, form, changes):
    head = await stage.head()
    review = RemoteReview(stage)
    review.way.close()
    review.way.open()
    prepared = draft_table_vote(review, form, **changes)
    call_meeting(stage)
    await order_vote(head)
    await head.tap_data(f"voting.open:{review.id}")
    await head.tap("Có mặt đủ")
    await head.tap("Mở bỏ phiếu")

    assert [motion.id for motion in review.running] == [prepared]
