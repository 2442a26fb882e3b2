"""A vote on the score table approves one version, and no later one."""

import json
from datetime import timedelta
from decimal import Decimal

import pytest
from sqlalchemy import update

from models.dossier.tables import Dossier
from models.honours.actions import honours
from models.honours.tables import HonourProposal
from models.people.actions.roster import assign_target
from models.people.tables import Membership
from models.record.tables import RecordEntry
from models.scoring.actions.membership import align_sheets
from models.scoring.actions.score_table import review as agreeing
from models.scoring.queries.score_table.ranking import compute_unfiltered_score_table
from models.scoring.refusals import ApprovalOutdated
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import Period
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.voting.actions import agenda
from models.voting.actions.open_votes import void_vote
from models.voting.queries.deciding.score_table_votes import find_approval
from models.voting.rules.motion import MotionKind
from models.voting.tables import Motion
from tests.documents.minutes.minutes_helpers import words
from tests.honours.honours_helpers import FLAG
from tests.voting.corrections.table_votes_helpers import WHY, Review
from tests.voting.open_votes.paper_fallback_helpers import read_pdf


@pytest.mark.parametrize(
    "change", ["change_points", "accept_objection", "enter_sheet", "record_ground", "reopen"]
)
def test_every_change_needs_approval_again(stage, change):
    review = Review(stage)
    review.decide(review.open_vote())
    assert review.read(find_approval) is TableApproval.APPROVED
    getattr(review, change)()

    assert review.read(find_approval) is TableApproval.OUTDATED
    assert len(stage.rows(Letter, kind="table-changed")) >= 8


@pytest.mark.parametrize(
    ("meanwhile", "mark", "stage_after"),
    [
        ("nothing", "yes", Stage.LOCKED),
        ("nothing", "no", Stage.REVIEW),
        ("change", "yes", Stage.REVIEW),
        ("objection", "yes", Stage.REVIEW),
    ],
)
@pytest.mark.parametrize("count", [Review.close_early, Review.count_by_clock])
def test_any_count_locks_only_an_approved_and_undisputed_table(
    either_stage, count, meanwhile, mark, stage_after
):
    review = Review(either_stage)
    motion = review.open_vote()
    if meanwhile == "change":
        review.change_points()
    if meanwhile == "objection":
        review.by(agreeing.object_to, review.sheet_id, "I.1.1", WHY, who="Hải quan")
    review.cast_all(motion, *[mark] * 8)
    count(review, motion)
    assert either_stage.period().stage is stage_after


@pytest.mark.parametrize(("count", "is_named"), [("close_early", True), ("count_by_clock", False)])
def test_the_record_says_who_counted_and_a_later_lock_adds_nothing(stage, count, is_named):
    review = Review(stage)
    motion = review.open_vote()
    review.cast_all(motion, *["yes"] * 8)
    getattr(review, count)(motion)
    review.lock()

    entries = [
        *stage.rows(RecordEntry, kind="closed"),
        *stage.rows(RecordEntry, kind="table-agreed"),
    ]
    assert [json.loads(entry.body)["by"] is not None for entry in entries] == [is_named, is_named]


async def test_a_change_during_the_vote_is_told_once_and_not_approved_by_it(stage):
    member = await stage.joins("Hải quan")
    review = Review(stage)
    motion = review.open_vote()
    review.change_points("28")
    review.change_points("27")
    await stage.later(minutes=1)
    assert sum("Phiên bản 3 chưa được thông qua" in text for text in member.texts) == 1

    review.decide(motion)
    assert review.read(find_approval) is TableApproval.OUTDATED
    review.decide(review.open_vote(), "no")
    assert review.read(find_approval) is TableApproval.REJECTED


def test_membership_targets_and_the_lock_leave_the_approved_table_as_it_is(stage):
    review = Review(stage)
    review.decide(review.open_vote())
    voted = review.read(compute_unfiltered_score_table)[2]
    cluster_id, unit_id = review.cluster_id, review.unit("Kho bạc")
    stage.do(lambda s: assign_target(s, cluster_id, 2026, unit_id, "I.1.1", Decimal(500)))
    stage.clock.advance(timedelta(days=2))
    leaves = update(Membership).filter_by(unit_id=review.way.unit_id)
    yesterday = get_local_date(stage.clock()) - timedelta(days=1)
    stage.do(lambda s: s.execute(leaves.values(to_on=yesterday)).rowcount)
    stage.do(lambda s: align_sheets(s, cluster_id, stage.clock()))
    review.lock()
    review.by(agenda.add_usual_motions, review.id, "", lambda draft: draft.kind.value)

    assert review.read(compute_unfiltered_score_table)[2] == voted
    assert review.read(find_approval) is TableApproval.APPROVED
    assert len(stage.rows(Motion, kind=MotionKind.SCORE_TABLE)) == 1


def test_a_vote_that_named_no_version_is_about_the_one_of_its_day(either_stage):
    review = Review(either_stage)
    review.change_points("28")
    review.decide(motion := review.open_vote())
    either_stage.do(lambda s: setattr(s.get_one(Motion, motion), "subject", {}))
    assert review.read(find_approval) is TableApproval.APPROVED
    review.change_points()
    assert review.read(find_approval) is TableApproval.OUTDATED


async def test_the_minutes_tell_the_tables_that_were_voted_on_apart(stage):
    head, review = await stage.head(), Review(stage)
    review.by(void_vote, review.open_vote(), "Mở nhầm")
    review.change_points("29")
    review.decide(review.open_vote(), "no")
    review.change_points("28")
    review.decide(review.open_vote())
    await stage.later(minutes=1)
    await head.tap_data(f"rollcall.minutes:{review.meeting.id}:1")
    minutes = words(head.files[-2][1])

    assert "1. Thông qua bảng điểm (bản thứ 1, trước khi điều chỉnh): Cụm trưởng đã hủy" in minutes
    assert "2. Thông qua bảng điểm (bản thứ 2, trước khi điều chỉnh): Không đạt" in minutes
    assert "thống nhất thông qua bảng điểm, với 8/8" in minutes
    assert ("29\n(bản thứ 2)" in minutes, "28\n(bản thứ 3)" in minutes) == (True, True)


@pytest.mark.in_ci
async def test_a_changed_table_is_called_agreed_only_after_its_new_vote(stage):
    head = await stage.head()
    member = await stage.joins("Hải quan")
    review = Review(stage)
    review.decide(review.open_vote())
    review.change_points()
    review.lock()
    await stage.later(minutes=1)
    assert "Đã thống nhất" not in member.text
    assert "chưa được thông qua" in member.text

    async def read(payload):
        await stage.later(minutes=1)
        await member.send("/start")
        await member.tap_data(payload)
        return member.card

    async def ask(text):
        await member.send(text)
        return member.card

    async def read_paper():
        await read(f"ranking.pdf:{review.period_id}")
        return read_pdf(member, member.files[-1][0])

    table = f"ranking.show:{review.period_id}:0"
    for route in (table, f"board.show:{review.period_id}:0", "home.show"):
        screen = await read(route)
        assert "Chờ biểu quyết lại" in screen
        assert "Đã thống nhất" not in screen
    assert "cuối cùng" not in await read("home.show")
    assert "tạm" in await read(f"ranking.own:{review.period_id}")
    assert "chưa được thông qua" in await ask("/results")
    assert "tạm" in await ask("đơn vị nào đứng đầu?")
    await head.send("gia hạn nộp")
    assert "chờ biểu quyết lại" in head.card
    assert "Đã thống nhất" not in await read_paper()

    review.decide(review.open_vote())
    assert "Đã thống nhất" in await read(table)
    assert "cuối cùng" in await read("home.show")
    assert "chưa được thông qua" not in await ask("/results")
    assert "Đã thống nhất" in await read_paper()
    assert "Bảng điểm hiện tại" in await ask("/results")

    review.way.publish()
    await stage.later(minutes=1)
    assert "Bảng điểm đã công bố" in await ask("/results")


async def test_changed_points_go_nowhere_until_they_are_approved(either_stage):
    stage = either_stage
    head, member = await stage.head(), await stage.joins("Hải quan")
    review = Review(stage)
    review.decide(review.open_vote())
    review.change_points()
    review.lock()
    review.voted("Hải quan", FLAG)
    year, picks = (review.cluster_id, 2026), [(review.unit("Hải quan"), FLAG)]
    await stage.later(minutes=1)

    async def press(phone, payload):
        await stage.settle()
        await phone.send("/start")
        await phone.tap_data(payload)

    async def read_minutes():
        await press(head, f"rollcall.minutes:{review.meeting.id}:1")
        return words(head.files[-2][1])

    minutes = await read_minutes()
    assert "CHƯA" in minutes
    assert "thống nhất thông qua bảng điểm (bản thứ 1, trước khi điều chỉnh)" in minutes
    with pytest.raises(ApprovalOutdated):
        review.by(honours.propose_units, *year, picks)
    await press(head, f"honours.sent:{review.cluster_id}:2026")
    await press(head, f"agreeing.published:{review.period_id}")
    await press(member, f"agreeing.revote:{review.period_id}")
    assert stage.rows(Period)[0].stage is Stage.LOCKED
    assert [proposal.state for proposal in stage.rows(HonourProposal)] == ["proposed"]
    assert not stage.rows(Dossier)
    assert len(stage.rows(Motion, kind=MotionKind.SCORE_TABLE)) == 1

    for _ in range(2):
        await press(head, f"ranking.show:{review.period_id}:0")
        assert "Phiên bản 2 chưa được thông qua" in head.card
        await head.tap("Biểu quyết lại")
    _, again = sorted(motion.id for motion in stage.rows(Motion, kind=MotionKind.SCORE_TABLE))
    review.open(again)
    review.decide(again)
    await press(head, f"agreeing.published:{review.period_id}")

    assert stage.rows(Period)[0].stage is Stage.PUBLISHED
    assert review.by(honours.propose_units, *year, picks) == 0, "its vote has proposed it"
    assert "điểm đã được các đơn vị biểu quyết thông qua" in await read_minutes()
