"""What happens around the vote on the score table wastes no vote, and leaves nobody behind."""

import pytest

from handlers.toolkit.i18n import translator
from handlers.voting.conference.hall_slides import RESULT_STAYS, render_hall_slide
from models.meetings.tables import Meeting
from models.scoring.actions.score_table import review
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.time_limits import Timer
from models.scoring.rules.stages import Stage
from models.scoring.tables import Agreed, Exchange
from models.voting.actions.conferences.scoring_session import propose_change
from models.voting.actions.open_votes import void_vote
from models.voting.queries.conferences.conference import load_conference
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import Motion, MotionState
from tests.honours.honour_years import reach_honours
from tests.meetings.meetings import living
from tests.record.record_helpers import checked
from tests.remembered import remembered_conversation
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.voting.conference.chairing import BACK
from tests.voting.conference.provisional_helpers import deny
from tests.voting.conference.sitting_helpers import WHY, Sitting
from tests.zalo.zalo_chat_helpers import join_without_page, notified

CHANGE = f"Thống kê mục I.1.1 còn 85 vì {WHY}"
WARNING = "sửa thì phải biểu quyết lại"
RESTART = "Sửa và biểu quyết lại"
OUTDATED = "Bảng điểm đã sửa trong lúc biểu quyết"


@remembered_conversation
async def open_table_vote(stage, form=VotingForm.OPEN):
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    room = Sitting(stage)
    motion = room.add(MotionKind.SCORE_TABLE, form)
    room.open(motion)
    await head.tap_data(f"chair.show:{room.meeting.id}")
    return head, deputy, room, motion


def list_states(stage):
    return [(motion.state, motion.subject["version"]) for motion in stage.rows(Motion)]


def read_slide(stage, room):
    def read(session):
        now = stage.clock()
        conference = load_conference(session, session.get_one(Meeting, room.meeting.id), now)
        return render_hall_slide(session, conference, now, translator("vi"))

    return stage.do(read)


@pytest.mark.parametrize("form", [VotingForm.OPEN, VotingForm.SECRET])
async def test_one_press_makes_a_change_and_restarts_the_vote_under_its_rules(stage, form):
    head, _, room, motion = await open_table_vote(stage, form)
    room.cast(motion, "Hải quan", "yes")
    await head.send(CHANGE)
    assert WARNING in head.card
    assert "Đưa ra biểu quyết" not in head.buttons
    press = head.data(RESTART)
    await head.tap_data(press)
    await head.tap_data(press)

    assert [row.points for row in stage.rows(Agreed)] == [85]
    assert list_states(stage) == [(MotionState.VOID, 1), (MotionState.OPEN, 2)]
    old, new = stage.rows(Motion)
    assert (new.form, new.terms, OUTDATED in old.void_why) == (form, old.terms, True)
    room.cast_all(new.id, *["yes"] * 8)
    room.close_early(new.id)
    assert stage.period().stage is Stage.LOCKED
    assert "ĐẠT" in checked(stage)


async def test_a_vote_whose_outcome_shows_is_restarted_only_with_a_second_office(stage):
    head, deputy, room, motion = await open_table_vote(stage)
    room.cast_all(motion, *["no"] * 8)
    await head.send(CHANGE)
    await head.tap(RESTART)
    assert "Đang chờ xác nhận" in living(head)
    assert list_states(stage) == [(MotionState.OPEN, 1)]

    await deputy.send("/start")
    await deputy.tap(deputy.buttons[0])
    await deputy.tap("xác nhận")
    await head.tap_data(f"chair.show:{room.meeting.id}")
    await head.tap("Mở biểu quyết thông qua")
    assert list_states(stage) == [(MotionState.VOID, 1), (MotionState.OPEN, 2)]


async def test_a_change_from_elsewhere_makes_the_restart_the_chairs_main_button(stage):
    head, _, room, _ = await open_table_vote(stage)
    assert OUTDATED not in head.card
    room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "99", WHY)
    await stage.later(seconds=2)
    await head.tap_data(f"chair.show:{room.meeting.id}")
    assert OUTDATED in head.card
    press = head.data(head.buttons[0])
    await head.tap_data(press)
    await head.tap_data(press)
    assert list_states(stage) == [(MotionState.VOID, 1), (MotionState.OPEN, 2)]


async def test_a_proposal_is_accepted_with_the_restart(stage):
    head, _, room, _ = await open_table_vote(stage)
    room.by(propose_change, room.sheet_id, "I.1.1", "99", WHY, who=DEPUTY)
    await stage.later(seconds=2)
    await head.tap_data("objections.objection:1")
    assert (WARNING in head.card, "Đưa ra biểu quyết" in head.buttons) == (True, False)
    await head.tap(RESTART)
    assert stage.rows(Exchange)[0].accepted is True
    assert list_states(stage) == [(MotionState.VOID, 1), (MotionState.OPEN, 2)]


async def test_no_vote_on_a_change_is_offered_beside_another_vote_on_the_scores(stage):
    head, _, room, motion = await open_table_vote(stage)

    async def list_ways():
        await head.send("/start")
        await head.send(f"Cục Thuế mục I.1.1 lên 99 vì {WHY}")
        return [head.data(label).partition(":")[0] for label in head.buttons[:2]]

    assert await list_ways() == ["agreeing.request", "ranking.unit"]
    room.by(void_vote, motion, "Mở nhầm")
    assert await list_ways() == ["scores.vote", "agreeing.request"]
    room.open(room.draft("99"))
    assert await list_ways() == ["agreeing.request", "ranking.unit"]


@pytest.mark.parametrize("end", ["cancelled", "denied", "rejected"])
def test_the_hall_returns_to_the_table(stage, end):
    room = Sitting(stage)
    motion = room.add(MotionKind.SCORE_TABLE, VotingForm.OPEN)
    if end == "cancelled":
        room.open(motion)
        room.by(void_vote, motion, "Mở nhầm")
    elif end == "denied":
        room.raise_hands(motion)
        deny(room, motion)
    else:
        room.decide(motion, "no")
        assert read_slide(stage, room).table is None
        stage.clock.advance(RESULT_STAYS)
    slide = read_slide(stage, room)
    assert len(slide.table.rows) == 8
    assert ("không có giá trị" in slide.layout.body) == (end != "rejected")


async def test_a_members_home_offers_to_propose_only_in_the_room(stage):
    member, absent = await stage.joins("Hải quan"), await stage.joins("Thống kê")
    room = Sitting(stage, "Thống kê")
    room.by(end_timer, room.way.period_id, Timer.OBJECTIONS)
    await stage.later(minutes=1)
    for phone in (member, absent):
        await phone.send("/start")
        assert "Nhận ý kiến đến" not in phone.card
    assert "Đề nghị sửa điểm" not in absent.buttons

    assert member.buttons[0] == "Đề nghị sửa điểm"
    for label in ("Đề nghị sửa điểm", "I.1.1", "ý kiến"):
        await member.tap(label)
    await member.send("92 vì đã có minh chứng")
    await member.tap("Gửi ý kiến")
    assert [row.typed for row in stage.rows(Exchange)] == ["92"]


async def test_the_chair_casts_all_honours_and_her_receipt_leads_back(stage):
    hall = await reach_honours(stage)
    await hall.tap(hall.action)
    await hall.follow("Bỏ phiếu của đơn vị mình")
    assert len(hall.open_motions) == 4
    await hall.tap(*["Đồng ý"] * 4, "Xác nhận")
    await hall.follow(BACK)
    assert "1/8" in hall.text


async def test_only_its_own_verb_closes_the_meeting_in_zalo(stage):
    (chair,) = await join_without_page(stage, "Cục Thuế")
    room = Sitting(stage)
    skipped = {"skipped_steps": ["table", "honours", "election", "agreement"]}
    stage.do(lambda session: session.get_one(Meeting, room.meeting.id).sqlmodel_update(skipped))
    await notified(stage)
    assert "BẾ MẠC để bế mạc" in await chair.send("điều hành hội nghị")

    await chair.send("CHỐT")
    assert stage.rows(Meeting)[0].closed_at is None

    await chair.send("BẾ MẠC")
    assert stage.rows(Meeting)[0].closed_at is not None
