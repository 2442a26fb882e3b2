"""Once the units have been asked, only a passed vote or a second office locks their table."""

from datetime import UTC, datetime, timedelta

import pytest

from models.people.tables import ConsentRequest
from models.scoring.actions.score_table.review import object_to
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import Exchange
from models.voting.actions.conferences.scoring_session import draft_score_motion
from models.voting.actions.open_votes import void_vote
from models.voting.actions.score_table_votes import lock_table, publish_table
from models.voting.actions.show_of_hands import enter_hand
from models.voting.queries.deciding.score_table_votes import find_approval, find_unsettled_vote
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.rules.score_motion import ScoreMotion
from tests.meetings.meetings import living
from tests.record.record_helpers import checked
from tests.scoring.sheets.submission_helpers import presses
from tests.scoring.way import PeriodDriver
from tests.voting.corrections.repair_helpers import confirm_from_home, join_deputy
from tests.voting.corrections.table_votes_helpers import FIVE_AGAINST, WHY, Review
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote
from tests.voting.sessions import SessionDriver

OPEN = "Mở biểu quyết"
AGAIN = "Biểu quyết lại"


async def open_remote_vote(head):
    review = RemoteReview(head.stage)
    await order_vote(head, "Thông qua", OPEN)
    return review


def cancel_after_a_no(review):
    motion = review.open_vote()
    review.cast(motion, "Hải quan", "no")
    review.by(void_vote, motion, "Mở nhầm")


async def test_a_void_vote_says_who_voted_how_and_leads_to_a_new_one(stage):
    head = await stage.head()
    member = await stage.joins("Hải quan")
    review = await open_remote_vote(head)
    await review.let_clock_count(*FIVE_AGAINST)

    [result] = [text for text in member.texts if "Chưa có kết quả" in text]
    assert "Chưa có kết quả: 5/8 đơn vị bỏ phiếu, cần 6." in result
    assert "Chưa bỏ phiếu: Cục Thuế, Cục Thống kê, Kho bạc Nhà nước." in result
    assert "Không đồng ý: Ngân hàng Nhà nước, Cục Hải quan," in result
    assert "Bảng điểm chưa khóa." in result
    assert head.data(AGAIN) == "decide.show:1:2026:TK:table"

    await presses(member, "ranking.show:1:0")
    assert "Nhận ý kiến đến" not in living(member)

    await head.send("/start")
    assert head.buttons[0] == AGAIN
    await head.tap(AGAIN)
    await head.tap(OPEN)
    await review.let_clock_count()
    assert (stage.period().stage, stage.rows(ConsentRequest)) == (Stage.LOCKED, [])


@pytest.mark.parametrize(
    ("form", "is_cancelled", "shown"),
    [(VotingForm.OPEN, False, 5), (VotingForm.SECRET, False, 0), (VotingForm.OPEN, True, 0)],
)
async def test_secret_and_cancelled_votes_stay_unread(either_stage, form, is_cancelled, shown):
    member = await either_stage.joins("Hải quan")
    votes = SessionDriver(either_stage)
    motion = votes.add(form=form)
    votes.open(motion)
    votes.cast_all(motion, *FIVE_AGAINST)
    if is_cancelled:
        votes.by(void_vote, motion, "Mở nhầm")
    await votes.run_out(motion)
    await either_stage.later(minutes=1)

    await presses(member, f"results.show:{motion}")
    assert ("5/8 đơn vị bỏ phiếu" in living(member)) is not is_cancelled
    assert ("Không đồng ý" in living(member)) is bool(shown)
    await presses(member, f"results.votes:{motion}:0")
    assert living(member).count("Không đồng ý") == shown
    await presses(member, f"results.list:{votes.id}:0")
    listed = " ".join([living(member), *member.buttons])
    assert ("chưa có kết quả" in listed) is not is_cancelled


async def test_after_a_void_vote_the_lock_needs_a_second_office_and_says_so(either_stage):
    stage = either_stage
    head = await stage.head()
    deputy = await join_deputy(stage)
    review = await open_remote_vote(head)
    await review.let_clock_count(*FIVE_AGAINST)

    await head.send("/start")
    await head.send("khóa bảng điểm")
    assert head.buttons[0] == f"🗳 {AGAIN}"
    assert "cần một đơn vị khác xác nhận" in head.card
    await head.tap("Thống nhất và khóa")
    assert "đã đưa ra biểu quyết mà chưa được thông qua" in living(head)
    assert stage.period().stage is Stage.REVIEW

    await confirm_from_home(deputy)
    await presses(head, "agreeing.published:1")
    assert stage.period().stage is Stage.PUBLISHED
    assert "chưa được biểu quyết thông qua" in living(head)
    assert checked(stage)


async def test_a_head_with_nobody_to_ask_is_led_to_a_new_vote_but_locks_alone(stage):
    head = await stage.head()
    PeriodDriver(stage).submit_all()
    await order_vote(head, "Thông qua", OPEN, "Vẫn mở")
    await stage.later(days=2)

    await head.send("/start")
    await head.tap_data("agreeing.next:1")
    assert head.buttons[0] == f"🗳 {AGAIN}"
    assert "cần một đơn vị khác xác nhận" not in head.card
    await head.tap("Thống nhất và khóa")
    assert stage.period().stage is Stage.LOCKED


async def test_no_lock_is_offered_or_taken_while_the_units_vote(stage):
    head = await stage.head()
    await open_remote_vote(head)
    await stage.later(minutes=1)

    await presses(head, "ranking.show:1:0")
    assert [label for label in head.buttons if "khóa" in label] == []
    await presses(head, "timer.end:1:objections")
    assert "đang biểu quyết bảng điểm" in head.card
    await head.tap_data("agreeing.agreed:1")
    assert (stage.period().stage, stage.rows(ConsentRequest)) == (Stage.REVIEW, [])


@pytest.mark.parametrize(
    ("form", "ballot"),
    [
        (VotingForm.OPEN, None),
        (VotingForm.OPEN, "cast"),
        (VotingForm.OPEN, "removed hand"),
        (VotingForm.SECRET, None),
        (VotingForm.SECRET, "cast"),
    ],
)
def test_a_vote_that_is_cancelled_before_any_ballot_has_asked_nobody(stage, form, ballot):
    review = Review(stage)
    motion = review.add(MotionKind.SCORE_TABLE, form)
    review.open(motion)
    if ballot == "cast":
        review.cast(motion, "Hải quan", "no")
    if ballot == "removed hand":
        review.by(enter_hand, motion, review.unit("Hải quan"), ["no"])
        review.by(enter_hand, motion, review.unit("Hải quan"), None)
    review.by(void_vote, motion, "Mở nhầm")

    assert (review.read(find_unsettled_vote) is None) == (ballot is None)


def test_neither_an_edit_nor_an_empty_vote_clears_the_last_one(stage):
    review = Review(stage)
    cancel_after_a_no(review)
    review.change_points()
    review.by(void_vote, review.open_vote(), "Mở nhầm")

    assert review.read(find_unsettled_vote).id == 1


@pytest.mark.parametrize(("change", "is_free"), [("change_points", False), ("reopen", True)])
def test_a_passed_table_that_has_changed_is_locked_alone_only_if_reopened(stage, change, is_free):
    review = Review(stage)
    review.decide(review.open_vote())
    getattr(review, change)()

    assert (review.read(find_unsettled_vote) is None) == is_free


@pytest.mark.before_release
async def test_the_chair_locks_without_a_vote_only_until_a_unit_has_voted(stage):
    head = await stage.head()
    review = Review(stage)
    await stage.later(minutes=1)
    await presses(head, f"chair.show:{review.meeting.id}")
    held = head.data("không biểu quyết")
    cancel_after_a_no(review)
    await stage.later(minutes=1)

    await presses(head, held)
    assert stage.period().stage is Stage.REVIEW
    await presses(head, f"chair.show:{review.meeting.id}")
    assert [label for label in head.buttons if "không biểu quyết" in label] == []


@pytest.mark.before_release
@pytest.mark.parametrize("route", ["agreeing.published", "decide.publish"])
async def test_a_table_that_was_locked_before_its_void_vote_is_not_published_alone(stage, route):
    head = await stage.head()
    deputy = await join_deputy(stage)
    review = Review(stage)
    review.lock()
    cancel_after_a_no(review)
    await stage.later(minutes=1)

    await presses(head, f"{route}:1")
    assert stage.period().stage is Stage.LOCKED
    await presses(deputy, "consent.give:1")
    assert stage.period().stage is Stage.PUBLISHED
    assert review.read(find_approval) is TableApproval.CONFIRMED


def test_a_script_still_locks_after_a_void_vote_and_such_a_table_stays_as_it_is(stage):
    review = Review(stage)
    cancel_after_a_no(review)
    stage.clock.advance(timedelta(minutes=1))
    review.by(lock_table, review.period_id)

    assert review.read(find_unsettled_vote) is None
    assert review.read(find_approval) is TableApproval.NONE
    review.by(publish_table, review.period_id)
    assert stage.period().stage is Stage.PUBLISHED


async def test_a_passed_vote_waits_for_objections_and_the_last_answer_applies_it(either_stage):
    stage = either_stage
    head = await stage.head()
    review = await open_remote_vote(head)
    for name in ("Hải quan", "Kho bạc"):
        review.by(object_to, review.way.sheet_of(name), "I.1.1", WHY, who=name)
    await review.let_clock_count()
    assert any("chưa khóa, vì còn 2 ý kiến chờ trả lời" in text for text in head.texts)
    assert head.data("Trả lời 2 ý kiến") == "objections.objections:1"

    outcomes = []
    for objection in stage.rows(Exchange):
        await presses(head, f"objections.objection:{objection.id}")
        await head.send("Giữ nguyên vì chưa có minh chứng")
        is_announced = "bảng điểm sẽ khóa" in head.card
        await head.tap_data(f"objections.send:{objection.id}")
        outcomes.append((is_announced, stage.period().stage))

    assert outcomes == [(False, Stage.REVIEW), (True, Stage.LOCKED)]
    assert checked(stage)


@pytest.mark.parametrize(("mark", "stage_after"), [("no", Stage.LOCKED), ("yes", Stage.REVIEW)])
def test_a_vote_that_declines_the_last_objection_applies_the_passed_one(stage, mark, stage_after):
    review = Review(stage)
    on_table = review.open_vote()
    review.by(object_to, review.sheet_id, "I.1.1", WHY, who="Kho bạc")
    review.cast_all(on_table, *["yes"] * 8)
    review.close_early(on_table)

    change = ScoreMotion(review.sheet_id, "I.1.1", "29", WHY, exchange_id=1)
    motion = review.by(
        lambda s, me, now: draft_score_motion(s, me, change, "Sửa điểm", now, session_title="").id
    )
    review.open(motion)
    review.cast_all(motion, *[mark] * 8)
    review.close_early(motion)

    assert stage.period().stage is stage_after


@pytest.mark.before_release
async def test_after_a_failed_vote_home_leads_first_to_a_waiting_objection(stage):
    head = await stage.head()
    review = await open_remote_vote(head)
    review.by(object_to, review.way.sheet_of("Kho bạc"), "I.1.1", WHY, who="Kho bạc")
    await review.let_clock_count(*["no"] * 8)

    await head.send("/start")
    assert head.buttons[0] == "Trả lời 1 ý kiến"
    await head.tap_data("agreeing.next:1")
    assert [label for label in head.buttons if "ý kiến" in label.lower()] == ["Trả lời 1 ý kiến"]


async def test_a_repeated_vote_keeps_its_chosen_deadline_through_the_reason(stage):
    head = await stage.head()
    review = await open_remote_vote(head)
    await review.let_clock_count(*["no"] * 8)
    await order_vote(head, "Thông qua", "Đổi hạn")
    await head.send("17:00 18/12")
    await head.tap(OPEN)
    await head.enter("Các đơn vị đã trao đổi thêm")
    await head.tap("Mở bỏ phiếu")

    assert review.running[0].closes_at == datetime(2026, 12, 18, 10, tzinfo=UTC)
