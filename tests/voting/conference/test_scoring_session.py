"""A meeting goes through the scores, changes some, and agrees."""

import re
from dataclasses import replace
from datetime import timedelta
from decimal import Decimal
from random import SystemRandom

import pytest
from sqlalchemy import update

from bot.page.rendering.richtext import sanitize_html
from handlers.home.groups import vote_posts_view as posts
from handlers.home.groups.telegram_group_view import render_voting_status
from handlers.toolkit.i18n import translator
from handlers.voting.conference.hall_slides import render_hall_slide
from models.criteria.rules.kinds.rule import Compared
from models.meetings.actions.rollcall import end_meeting
from models.meetings.tables import Meeting
from models.scoring.actions.score_table import review
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.queries.score_table.changes import list_changes
from models.scoring.queries.score_table.reopening import find_waiting_reopening
from models.scoring.queries.time_limits import Timer
from models.scoring.refusals import AnsweredAlready, ChangeNeedsApproval, ObjectionLate
from models.scoring.rules.appraiser_replies import asks_for_vote
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    Agreed,
    Exchange,
    Period,
    Reopening,
    ScoreChange,
    Sheet,
    SheetState,
)
from models.voting.actions.conferences.hall_codes import make_code
from models.voting.actions.conferences.scoring_session import propose_change
from models.voting.actions.corrections.table_corrections import confirm_correction
from models.voting.actions.motion import change_motion
from models.voting.actions.open_votes import void_vote
from models.voting.actions.score_table_votes import lock_table, publish_table
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.conferences.scoring_session import list_meeting_changes
from models.voting.queries.outcome.results import load_group_result
from models.voting.queries.running.open_votes import list_open_vote_progress
from models.voting.refusals import (
    AlreadyBeingVoted,
    NoScoringSession,
    NotRepeatable,
    RevoteWeaker,
    ScoreMotionFixed,
    ScoreMotionOutdated,
)
from models.voting.rules.motion import MotionKind, VotingForm, read_terms
from models.voting.rules.motion_edits import MotionPart
from models.voting.tables import Motion, MotionState
from tests.documents.minutes.minutes_helpers import words
from tests.record.record_helpers import checked
from tests.remembered import remembered_conversation
from tests.scoring.score_table.correcting_helpers import DEPUTY, ask_own_correction, confirm
from tests.voting.conference.chairing import Hall
from tests.voting.conference.provisional_helpers import count_by_hands, deny
from tests.voting.conference.sitting_helpers import WHY, Sitting, score_units
from tests.voting.room import Room
from tests.zalo.zalo_chat_helpers import join_without_page, notified

YES = ["yes"] * 8


@remembered_conversation
async def begin_session(stage):
    score_units(stage)
    hall = Hall(stage, await stage.head())
    await hall.arrive()
    await hall.follow("Có mặt đủ 8", "Trình bảng điểm")
    return hall


def list_agreed(stage):
    return sorted(row.points for row in stage.rows(Agreed))


@pytest.mark.by_page_too
async def test_three_changes_reach_the_ballot_and_the_minutes(stage):
    member, deputy = await stage.joins("Hải quan"), await stage.joins(DEPUTY)
    hall = await begin_session(stage)
    head = hall.phone

    await head.send(f"Thống kê mục I.1.1 còn 85 vì {WHY}")
    assert ("90 → 85" in hall.text, list_agreed(stage)) == (True, [])
    await hall.follow("Sửa ngay, ghi biên bản")

    await hall.tap("Kho bạc", "I.1.1")
    await head.send("trừ 3 điểm vì cộng nhầm")
    assert "được gợi ý Cờ" in hall.text
    assert hall.action == "Đưa ra biểu quyết"
    await hall.tap("Sửa và xin xác nhận")
    assert list_agreed(stage) == [85]
    await confirm(deputy)

    await member.send("đề nghị nâng mục I.1.1 lên 93 vì đã có minh chứng")
    await member.tap("Gửi ý kiến")
    await stage.later(seconds=2)
    assert "I.1.1: 90 → 93" in hall.text
    await hall.follow("Đưa ra biểu quyết")
    await hall.vote(*YES[1:], "no")
    assert list_agreed(stage) == [85, 93, 97]
    assert stage.rows(Exchange)[0].accepted is True

    await hall.follow("Mở biểu quyết thông qua")
    await member.tap_data(f"ballot.show:{hall.open_motions[0].id}")
    assert "I.1.1: 100 → 97 điểm · cộng nhầm" in member.card
    await hall.vote(*YES)
    await head.tap_data(f"rollcall.minutes:{hall.meeting.id}")
    minutes = " ".join(words(head.files[-2][1]).split())
    assert re.search(f"I.1.1 .{{9,80}} 90 85 {WHY} Không biểu quyết riêng", minutes)
    assert re.search("I.1.1 .{9,80} 100 97 cộng nhầm Đồng chí", minutes)
    assert re.search("I.1.1 .{9,80} 90 93 đã có minh chứng Theo[^:]+: 7/8", minutes)
    assert re.findall(r"Theo ý kiến của (.+?)\.", minutes) == ["Cục Hải quan Thanh Hóa"]


async def test_the_chair_accepts_one_proposal_and_declines_another(stage):
    member = await stage.joins("Hải quan")
    hall = await begin_session(stage)
    for unit in ("Hải quan", "Thống kê"):
        await member.tap_data(f"ranking.show:{stage.period().id}")
        for label in (unit, "I.1.1", "ý kiến"):
            await member.tap(label)
        await member.send("92 vì đã có minh chứng")
        await member.tap("Gửi ý kiến")
    await stage.later(seconds=2)

    await hall.tap("Chấp nhận", "Giữ nguyên")
    await hall.phone.send("minh chứng của năm trước")
    await hall.tap(hall.action)

    assert [row.accepted for row in stage.rows(Exchange)] == [True, False]
    assert [(row.points, row.reason) for row in stage.rows(Agreed)] == [(92, "đã có minh chứng")]
    assert hall.action == "Mở biểu quyết thông qua bảng điểm"


async def test_a_change_is_proposed_and_put_to_the_vote_in_zalo(stage):
    chair, member = await join_without_page(stage, "Cục Thuế", "Hải quan")
    Sitting(stage)
    await notified(stage)
    assert "90 → 93" in await member.send("đề nghị nâng mục I.1.1 lên 93 vì đã có minh chứng")
    await member.choose("Gửi ý kiến")
    await notified(stage)

    step = await chair.send("điều hành hội nghị")
    assert "I.1.1: 90 → 93" in step
    assert "1. Kho bạc" in step
    assert "để đưa ra biểu quyết." in step
    await chair.choose("Đưa ra biểu quyết")
    await notified(stage)

    assert "từ 90 thành 93 điểm" in member.last
    assert "Lý do: đã có minh chứng" in member.last


async def test_points_that_are_requested_at_an_item_in_zalo_can_be_voted_on_at_once(stage):
    chair, member = await join_without_page(stage, "Cục Thuế", "Hải quan")
    Sitting(stage)
    await notified(stage)
    await member.send("đề nghị nâng mục I.1.1 lên 91 vì gõ nhầm")
    await member.send("quay lại")
    await member.choose("ý kiến")
    assert "90 → 93" in await member.send("Đề nghị nâng lên 93 điểm vì có giải nhất hội thi")
    await member.choose("Gửi ý kiến")
    await notified(stage)

    assert "để đưa ra biểu quyết." in await chair.send("điều hành hội nghị")


@pytest.mark.parametrize("typed", ["", "99"])
async def test_a_typed_call_for_a_vote_does_not_decline_an_objection(stage, typed):
    hall = Hall(stage, await stage.head())
    room = Sitting(stage)
    room.by(propose_change, room.sheet_id, "I.1.1", typed, WHY, who=DEPUTY)
    await hall.phone.tap_data("objections.objection:1")
    await hall.phone.send("đưa ra biểu quyết")
    assert "Giữ nguyên điểm." not in hall.text
    if not typed:
        await hall.phone.send("99")
    await hall.tap("Đưa ra biểu quyết")

    assert "từ 100 thành 99" in stage.rows(Motion)[0].title


def test_a_reason_that_mentions_a_vote_calls_for_none():
    assert all(map(asks_for_vote, ["dua ra bieu quyet", "Đưa ý kiến này ra biểu quyết nhé"]))
    assert not any(
        map(asks_for_vote, ["không biểu quyết", "đã biểu quyết rồi", "cho", "9 vì bỏ phiếu"])
    )


async def test_the_hall_follows_the_chair(stage):
    hall = await begin_session(stage)
    hall.votes.by(
        lambda session, me, now: make_code(session, me, hall.meeting.id, now, SystemRandom())
    )

    def look(session):
        conference = load_conference(
            session, session.get_one(Meeting, hall.meeting.id), stage.clock()
        )
        return render_hall_slide(session, conference, stage.clock(), translator("vi")).table

    overview = stage.do(look)
    assert (overview.columns[2], len(overview.rows)) == ("I /600", 8)
    await hall.tap("Kho bạc", "I.1.1")
    items = stage.do(look)
    assert [row.cells[0].split()[0] for row in items.rows if row.mine] == ["I.1.1"]
    assert "Minh chứng" not in items.columns
    await hall.tap("Về điều hành")
    assert stage.do(look) == overview


@pytest.mark.parametrize("points", ["97", "98"])
def test_the_head_alone_cuts_no_rival_down_to_her_own_rank(stage, points):
    room = Sitting(stage)
    room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "99", WHY)
    room.by(propose_change, room.sheet_id, "I.1.1", points, WHY)

    with pytest.raises(ChangeNeedsApproval):
        room.by(review.record_agreed_points, room.sheet_id, "I.1.1", points, WHY)
    with pytest.raises(ChangeNeedsApproval):
        room.by(review.answer_objection, stage.rows(Exchange)[0].id, points, WHY)
    assert list_agreed(stage) == [99]


@pytest.mark.in_ci
def test_only_present_units_object_after_the_deadline(stage):
    room = Sitting(stage, "Hải quan")
    room.by(end_timer, room.way.period_id, Timer.OBJECTIONS)

    with pytest.raises(ObjectionLate):
        room.by(propose_change, room.sheet_id, "I.1.1", "95", WHY, who="Hải quan")
    room.by(propose_change, room.sheet_id, "I.1.1", "95", WHY, who=DEPUTY)
    room.by(end_meeting, room.meeting.id)
    with pytest.raises(ObjectionLate):
        room.by(propose_change, room.sheet_id, "I.1.1", "95", WHY, who="Thống kê")
    with pytest.raises(NoScoringSession):
        room.draft("95")
    assert [row.typed for row in stage.rows(Exchange)] == ["95"]


@pytest.mark.in_ci
def test_a_declined_change_is_not_made_by_the_head_alone(stage):
    room = Sitting(stage)
    room.by(propose_change, room.sheet_id, "I.1.1", "99", WHY, who=DEPUTY)
    room.decide(room.draft("99", 1), "no")

    assert (stage.rows(Exchange)[0].accepted, list_agreed(stage)) == (False, [])
    with pytest.raises(AnsweredAlready):
        room.draft("99", 1)
    with pytest.raises(ChangeNeedsApproval):
        room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "99", WHY)


@pytest.mark.in_ci
def test_a_motion_is_drafted_once_and_keeps_its_words(stage):
    room = Sitting(stage)
    motion = room.draft("95")

    assert room.draft("95") == motion
    with pytest.raises(ScoreMotionFixed):
        room.by(change_motion, motion, 1, MotionPart.TITLE, "Nghỉ giải lao?")
    room.open(motion)
    with pytest.raises(AlreadyBeingVoted):
        room.draft("94")


@pytest.mark.in_ci
@pytest.mark.parametrize("is_computed", [False, True])
def test_denied_hands_undo_the_change_and_the_approval_that_followed(either_stage, is_computed):
    stage, room = either_stage, Sitting(either_stage)
    items = stage.do(
        lambda session: load_period_criteria(session, session.get_one(Period, room.way.period_id))
    ).table.items
    code = next(item.code for item in items if isinstance(item.rule, Compared) == is_computed)
    room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "99", "cộng nhầm")
    room.by(propose_change, room.sheet_id, code, "50", WHY, who=DEPUTY)
    before, motion = room.read_units(), room.draft("50", 1, code)
    room.raise_hands(motion)
    approval = count_by_hands(room, MotionKind.SCORE_TABLE)
    assert (stage.period().stage, room.read_units() == before) == (Stage.LOCKED, False)

    deny(room, motion, "Hải quan")

    assert room.read_units() == before
    assert (stage.period().stage, room.motion(approval).state) == (Stage.REVIEW, MotionState.VOID)
    assert [row.why for row in stage.rows(ScoreChange)] == ["cộng nhầm"]
    [objection] = stage.rows(Exchange)
    assert (objection.accepted, objection.answer) == (None, "")
    assert (objection.answered_by, objection.answered_at) == (None, None)
    assert "bị hủy" in checked(stage)


def test_locked_points_change_by_a_vote_but_not_by_unwitnessed_hands(either_stage):
    stage, room = either_stage, Sitting(either_stage)
    room.by(lock_table, room.way.period_id)
    room.decide(room.draft("95"), "yes")
    assert (stage.period().stage, stage.period().version) == (Stage.LOCKED, 2)

    motion = room.draft("10", code="I.1.2")
    room.raise_hands(motion)

    assert (room.motion(motion).state, list_agreed(stage)) == (MotionState.OPEN, [95])
    assert checked(stage).startswith("ĐẠT")


@pytest.mark.parametrize("first", ["declined change", "approved table"])
def test_a_change_is_voted_as_strictly_as_what_it_overturns(either_stage, first):
    stage, room = either_stage, Sitting(either_stage)
    early, is_table = room.draft("94"), first == "approved table"
    motion = room.add(kind=MotionKind.SCORE_TABLE) if is_table else room.draft("95")
    terms = replace(read_terms(room.motion(motion).terms), min_yes=8).serialize()
    strict = update(Motion).filter_by(id=motion).values(form=VotingForm.SECRET, terms=terms)
    stage.do(lambda session: session.execute(strict))
    room.decide(motion, "yes" if is_table else "no")

    with pytest.raises(RevoteWeaker):
        room.open(early)
    with pytest.raises(NotRepeatable):
        room.declare_revote(early)
    room.decide(room.draft("94"), "yes")

    same, other = room.motion(room.draft("93")), room.motion(room.draft("10", code="I.1.2"))
    assert list_agreed(stage) == [94]
    assert (same.form, read_terms(same.terms).min_yes) == (VotingForm.SECRET, 8)
    assert other.form is (VotingForm.SECRET if is_table else VotingForm.OPEN)


@pytest.mark.in_ci
def test_a_kept_draft_opens_neither_with_old_points_nor_beside_another(stage):
    room = Sitting(stage)
    outdated = room.draft("95")
    room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "99", WHY)
    first, second = room.draft("95"), room.draft("94")

    with pytest.raises(ScoreMotionOutdated):
        room.open(outdated)
    room.open(first)
    with pytest.raises(AlreadyBeingVoted):
        room.open(second)


async def put_cut_to_vote(stage):
    hall = await begin_session(stage)
    await hall.phone.send(f"Thống kê mục I.1.1 còn 85 vì {WHY}")
    await hall.tap("Đưa ra biểu quyết")
    return hall, hall.open_motions[0]


async def test_a_group_reads_the_item_of_a_change_but_not_its_points(stage):
    (hall, motion), t, now = await put_cut_to_vote(stage), translator("vi"), stage.clock()
    votes = stage.do(lambda session: list_open_vote_progress(session, motion.cluster_id, now))
    await hall.vote(*YES)
    result = stage.do(lambda session: load_group_result(session, motion.id))

    texts = (
        posts.describe_call(votes, posts.IN_TELEGRAM, t),
        render_voting_status(motion.cluster_id, "", votes, "", now, t).text,
        posts.describe_results([result], posts.IN_ZALO, t),
    )
    assert ("85" in result.title, result.is_unapplied) == (True, False)
    assert [("I.1.1" in text, "85" in text) for text in texts] == [(True, False)] * 3


async def test_a_change_that_passes_but_cannot_be_made_says_so(stage):
    hall, motion = await put_cut_to_vote(stage)
    sheet = update(Sheet).filter_by(id=motion.subject["change"]["sheet_id"])
    stage.do(lambda session: session.execute(sheet.values(state=SheetState.RETURNED)))

    await hall.vote(*YES)

    assert list_agreed(stage) == []
    assert "không áp dụng được" in hall.text
    await hall.phone.tap_data(f"rollcall.minutes:{hall.meeting.id}")
    assert "không áp dụng được" in words(hall.phone.files[-2][1])


def test_only_a_counted_change_of_points_is_called_unapplied(flat):
    room = Sitting(flat)
    other, change = room.add(), room.draft("99")

    def is_unapplied(motion):
        return flat.do(lambda session: load_group_result(session, motion)).is_unapplied

    room.decide(other, "yes")
    room.open(change)
    assert (is_unapplied(other), is_unapplied(change)) == (False, False)

    returned = update(Sheet).filter_by(id=room.sheet_id).values(state=SheetState.RETURNED)
    flat.do(lambda session: session.execute(returned))
    room.cast_all(change, *YES)
    room.close_early(change)
    assert is_unapplied(change) is True


async def test_an_unknown_unit_is_not_taken_for_the_one_on_screen(stage):
    hall = await begin_session(stage)
    await hall.tap("Kho bạc")

    await hall.phone.send("lhp mục I.1.1 còn 85")

    assert ("“lhp”" in hall.text, "→ 85" in hall.text) == (True, False)


async def test_the_hall_reads_a_proposal_and_the_chair_sees_its_tie(stage):
    hall = await begin_session(stage)
    await hall.tap("Kho bạc")
    sheet_id = int(hall.card.route.split(":")[1])
    hall.votes.by(propose_change, sheet_id, "I.1.1", "98", WHY, who=DEPUTY)
    await hall.show()

    def look(session):
        meeting, now = session.get_one(Meeting, hall.meeting.id), stage.clock()
        conference = load_conference(session, meeting, now)
        return render_hall_slide(session, conference, now, translator("vi"))

    assert "2 → 1 (đồng hạng)" in hall.text
    assert "1 → 1" not in hall.text
    slide = stage.do(look)
    assert f"<b>100 → 98</b> · “{WHY}”" in slide.layout.body
    assert [row.cells[0] for row in slide.table.rows if row.mine] == ["1. Kho bạc Nhà nước"]


def test_only_the_hall_screen_is_linked_without_an_address(stage):
    room = Room(stage)
    code = room.by(
        lambda session, me, now: make_code(session, me, room.meeting.id, now, SystemRandom())
    )
    targets = (f"/chieu#{code}", "/chieu/../thoat", "//example.org/chieu#A")

    links = [sanitize_html(f'<a href="{target}">') for target in targets]

    assert [link.startswith("<a ") for link in links] == [True, False, False]


def test_only_the_change_that_answers_an_objection_names_its_unit(either_stage):
    room = Sitting(either_stage)
    room.by(propose_change, room.sheet_id, "I.1.1", "99", WHY, who="Hải quan")
    room.by(review.answer_objection, either_stage.rows(Exchange)[0].id, "99", WHY)
    room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "100", "trừ nhầm")

    changes = room.by(lambda session, _, now: list_changes(session, room.way.period_id, now.date()))
    assert [change.proposer for change in changes] == ["Cục Hải quan Thanh Hóa", ""]


def test_an_item_is_not_changed_alone_while_its_vote_is_open(either_stage):
    room = Sitting(either_stage)
    motion = room.draft("99")
    room.open(motion)

    with pytest.raises(ChangeNeedsApproval):
        room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "99", WHY)
    room.by(void_vote, motion, "mở nhầm")
    room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "99", WHY)
    assert list_agreed(either_stage) == [99]


@pytest.mark.in_ci
def test_a_passed_change_that_the_item_has_already_counts_as_applied(stage):
    room = Sitting(stage)
    motion = room.draft("99")
    room.open(motion)
    room.by(ask_own_correction, room.sheet_id, "I.1.1", "99", WHY)
    room.by(confirm_correction, room.way.period_id, stage.rows(Reopening)[0].id, who=DEPUTY)
    room.cast_all(motion, *YES)
    room.close_early(motion)

    assert stage.do(lambda session: load_group_result(session, motion)).is_unapplied is False
    assert list_agreed(stage) == [99]


def test_a_meeting_that_nobody_closes_lists_no_change_of_a_later_day(stage):
    room = Sitting(stage)
    room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "99,5", WHY)
    stage.clock.advance(timedelta(days=1))
    room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "99", WHY)

    changes = stage.do(lambda s: list_meeting_changes(s, s.get_one(Meeting, room.meeting.id)))
    assert [change.new_points for change in changes] == [Decimal("99.5")]


@pytest.mark.by_page_too
async def test_a_slip_is_taken_back_and_stays_out_of_the_minutes(stage):
    member = await stage.joins("Thống kê")
    hall = await begin_session(stage)
    await hall.phone.send(f"Thống kê mục I.1.1 còn 85,5 vì {WHY}")
    await hall.follow("Sửa ngay")
    press = hall.phone.data("Rút lại I.1.1")

    await hall.tap("Rút lại I.1.1")
    assert "85,5 → 90" in hall.text
    await hall.follow("Rút lại thay đổi")
    await stage.later(minutes=1)

    assert (list_agreed(stage), len(stage.rows(ScoreChange))) == ([90], 2)
    assert "rút lại" in member.card.lower()
    assert stage.do(lambda s: list_meeting_changes(s, s.get_one(Meeting, hall.meeting.id))) == ()
    await hall.phone.tap_data(press)
    assert "không có thay đổi nào" in hall.text


@pytest.mark.telegram
async def test_taking_back_a_rivals_gain_needs_approval(stage):
    await stage.joins(DEPUTY)
    hall = await begin_session(stage)
    await hall.phone.send(f"Thống kê mục I.1.1 thành 99 vì {WHY}")
    await hall.follow("Sửa ngay")

    await hall.tap("Thống kê", "I.1.1", "Rút lại I.1.1")

    assert hall.action == "Đưa ra biểu quyết"
    assert "Rút lại thay đổi" not in hall.phone.buttons


@pytest.mark.parametrize(("has_vote", "listed"), [(False, []), (True, [99, 100])])
def test_a_change_and_its_reversal_are_listed_if_a_vote_lay_between(either_stage, has_vote, listed):
    stage, room = either_stage, Sitting(either_stage)
    room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "99", WHY)
    if has_vote:
        room.decide(room.add(), "yes")
    room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "100", WHY)

    changes = stage.do(lambda s: list_meeting_changes(s, s.get_one(Meeting, room.meeting.id)))
    assert [change.new_points for change in changes] == listed


async def test_units_that_share_a_place_stand_under_its_number(stage):
    hall = await begin_session(stage)

    buttons = [button for row in hall.card.screen["rows"] for button in row]
    units = [button["label"] for button in buttons if button["to"].startswith("ranking.unit:")]
    assert [re.search(r"\d", label)[0] for label in units[:4]] == ["1", "2", "3", "3"]


@pytest.mark.in_ci
def test_a_vote_on_an_item_ends_the_request_that_waited_to_change_it(flat):
    room = Sitting(flat)
    room.by(ask_own_correction, room.sheet_id, "I.1.1", "80", WHY)

    room.decide(room.draft("95"), "no")

    assert flat.do(lambda session: find_waiting_reopening(session, room.way.period_id)) is None
    assert list_agreed(flat) == []


@pytest.mark.in_ci
def test_denied_hands_against_a_change_leave_the_points_and_free_the_item(flat):
    room = Sitting(flat)
    before = room.read_units()
    motion = room.draft("99")
    room.open(motion)
    room.by(enter_remaining_hands, motion, ["no"])
    room.count_or_ask(motion)
    assert [change.motion_id for change in flat.rows(ScoreChange)] == [motion]

    deny(room, motion, "Hải quan")

    assert room.read_units() == before
    assert flat.rows(ScoreChange) == []


@pytest.mark.in_ci
def test_a_published_table_is_published_again_once_its_change_is_approved(flat):
    room = Sitting(flat)
    room.decide(room.add(MotionKind.SCORE_TABLE, VotingForm.OPEN), "yes")
    room.by(publish_table, room.way.period_id)
    room.decide(room.draft("95"), "yes")
    assert flat.period().stage is Stage.LOCKED

    room.decide(room.add(MotionKind.SCORE_TABLE, VotingForm.OPEN), "yes")

    assert flat.period().stage is Stage.PUBLISHED
