"""A head who starts on 25 December for a conference on 7 January."""

from datetime import date

import pytest

from models.admin.actions.clusters import make_stand_in_head
from models.meetings.actions.review_deadlines import propose_schedule
from models.meetings.tables import Meeting
from models.people.tables import EmulationYear
from models.reminders.queries import list_all_duties
from models.scoring.queries.sheet_deadlines import compute_late_limit
from models.scoring.tables import PeriodCode
from models.shared.audit import Audit
from models.shared.dates import compute_day_end
from models.shared.messaging_tables import Letter
from models.shared.refusals import DateInPast, UnknownButton
from models.voting.tables import ReviewSession
from models.year.queries.review_deadlines import load_schedule
from models.year.refusals import StepIsDone
from models.year.rules.review_deadlines import Milestone
from models.year.tables import CalendarStep, StepDone
from tests.meetings.meetings import Gathering
from tests.meetings.signer_helpers import let_leaders_sign
from tests.remembered import remembered_conversation
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import Year
from tests.year.rules.schedule_helpers import CONFERENCE, at
from tests.year.schedule_talk_helpers import move_clock

ADOPT = "Dùng các thời hạn này"


@remembered_conversation
async def propose(stage, day="07/01", now="25/12 09:00"):
    move_clock(stage, now)
    head = await stage.head()
    await stage.later(seconds=0)
    await head.tap_data(f"schedule.day:{Year(stage).cluster_id}")
    await head.send(day)
    return head


@remembered_conversation
async def adopt(stage, day="07/01", now="25/12 09:00"):
    head = await propose(stage, day, now)
    await head.tap(ADOPT)
    return head


def read_schedule(stage, code=PeriodCode.YEAR_END):
    cluster_id = Year(stage).cluster_id
    return stage.do(lambda session: load_schedule(session, cluster_id, 2026, code))


async def follow_home(stage, head, expected):
    """Home names `expected` as the next step, and its first button is pressed."""
    await stage.later(seconds=1)
    await head.send("/start")

    assert expected in head.card.splitlines()[0]
    assert expected in head.buttons[0]
    assert "năm 2027" not in head.card

    await head.tap(head.buttons[0])


@pytest.mark.by_page_too
async def test_home_leads_from_the_conference_day_to_an_open_period(either_stage):
    stage = either_stage
    move_clock(stage, "25/12 09:00")
    head = await stage.head()
    await follow_home(stage, head, "Chọn ngày hội nghị")
    await head.send("07/01")

    assert "Tự chấm điểm cuối năm: 17:00 thứ Tư 30/12" in head.card
    assert not stage.rows(CalendarStep)

    await head.tap(ADOPT)
    await follow_home(stage, head, "Mời đại diện")
    await head.tap("7 mã")
    await follow_home(stage, head, "Mở đợt tự chấm điểm")
    await head.tap(head.buttons[0])
    period = stage.period()

    assert (period.year, period.due_at, period.grace_days) == (2026, at("30/12 17:00"), 0)
    owed = stage.do(lambda session: list_all_duties(session, [period.cluster_id], stage.clock()))
    assert min(duty.due_at for duty in owed) > stage.clock()


async def test_the_review_of_the_old_year_goes_on_across_new_year(stage):
    move_clock(stage, "25/12 09:00")
    way = PeriodDriver(stage, grace=0)
    head = await adopt(stage, "07/01 14:00")
    await head.send("/start")
    await head.tap("Mời họp")
    await head.tap(head.buttons[0])
    (meeting,) = stage.rows(Meeting)
    await head.tap_data(f"meeting.call:{meeting.id}")
    way.submit_all(but=(5, 6, 7))
    move_clock(stage, "04/01 08:00")
    await follow_home(stage, head, "Chốt tự chấm")
    way.close()
    await follow_home(stage, head, "Thẩm định")
    way.appraise_all()
    move_clock(stage, "05/01 16:00")
    await follow_home(stage, head, "Mở bảng điểm")
    owed = stage.do(lambda session: list_all_duties(session, [meeting.cluster_id], stage.clock()))

    after = {duty.about["code"] for duty in owed if duty.due_at > meeting.starts_at}
    assert after == {"dossier"}, "nothing is handed over without a successor"

    way.open(days=1)
    move_clock(stage, "07/01 14:00")
    await stage.later(seconds=1)
    await follow_home(stage, head, "Điều hành")
    await head.tap("Có mặt đủ")
    way.agree()
    sitting = SessionDriver(stage)
    await head.tap_data(f"agenda.of:{meeting.id}")
    await head.tap(head.buttons[1])
    (agenda,) = stage.rows(ReviewSession, meeting_id=meeting.id)
    sitting.id = agenda.id
    motion_id = sitting.add()
    sitting.open()
    sitting.cast_all(motion_id, *["yes"] * 8)
    await sitting.run_out(motion_id)
    await follow_home(stage, head, "Điều hành")
    stage.do(let_leaders_sign)
    await head.tap_data(f"chair.show:{meeting.id}:close")
    await head.tap("Bế mạc")

    assert (meeting.year, meeting.starts_at) == (2026, at("07/01 14:00"))
    assert agenda.year == 2026
    assert len(head.files) == 4, "both minutes, in Word and as PDF"


async def test_a_head_who_starts_in_january_reviews_last_year(stage):
    move_clock(stage, "05/01 09:00")
    head = await stage.head()
    await follow_home(stage, head, "Chọn ngày hội nghị")
    await head.send("07/01")
    await head.tap(ADOPT)

    assert max(read_schedule(stage).deadlines.values()) == at("06/01 17:00")
    assert not stage.rows(EmulationYear, year=2027)


async def test_without_a_schedule_an_open_period_comes_before_the_new_year(stage):
    move_clock(stage, "25/12 09:00")
    way = PeriodDriver(stage)
    Gathering(stage, starts_at=CONFERENCE)
    way.submit_all()
    move_clock(stage, "04/01 08:00")
    way.close()
    way.appraise_all()
    head = await stage.head()
    await head.send("/start")

    assert "năm 2027" not in head.card
    assert "14/01" not in head.card
    assert head.card.startswith("Mở bảng điểm")


async def test_a_conference_in_summer_is_the_mid_year_review(stage):
    await adopt(stage, "10/07", now="25/06 09:00")

    assert read_schedule(stage, PeriodCode.MID_YEAR).conference_at == at("10/07 08:00")
    assert not read_schedule(stage).deadlines


async def test_only_the_head_adopts_and_twice_is_once(stage):
    member = await stage.joins("Kho bạc")
    head = await propose(stage)
    press = head.data(ADOPT)
    await member.tap_data(press)

    assert not stage.rows(CalendarStep)

    await head.tap_data(press)
    await stage.later(seconds=5)
    await head.tap_data(press)

    assert len(stage.rows(Audit, verb="scheduled")) == len(stage.rows(Letter, kind="schedule")) == 1
    assert any("Hội nghị tổng kết: 08:00 thứ Năm 07/01/2027" in text for text in member.texts)


async def test_a_proposal_that_time_has_overtaken_is_not_adopted(stage):
    head = await propose(stage)
    move_clock(stage, "31/12 09:00")
    await head.tap(ADOPT)

    assert not stage.rows(CalendarStep)

    await head.tap(ADOPT)

    assert min(read_schedule(stage).deadlines.values()) > stage.clock()


@pytest.mark.parametrize(
    ("day", "reason"),
    [
        ("25/12 11:00", "không còn đủ một giờ"),
        ("20/12", "20/12/2026 đã qua"),
        ("20/12/2027", "chưa bắt đầu"),
    ],
)
async def test_a_day_that_cannot_be_meant_is_refused(stage, day, reason):
    head = await propose(stage, day)

    assert reason in head.text


async def test_a_deadline_that_has_passed_stays_and_only_late_days_are_cut(stage):
    move_clock(stage, "20/12 09:00")
    stage.open_period(days=3, grace=15)
    before = stage.period().due_at
    await adopt(stage)
    period = stage.period()

    assert period.due_at == before
    assert compute_late_limit(before, period.grace_days, period.late_until) == compute_day_end(
        date(2026, 12, 29)
    )


async def test_an_earlier_meeting_is_warned_of_and_home_offers_new_deadlines(stage):
    head = await adopt(stage)
    meeting = Gathering(stage, starts_at=CONFERENCE)
    await stage.later(seconds=1)
    await head.tap_data(f"meeting.part:{meeting.id}:starts_at")
    await head.send("30/12 14:00")

    assert "chưa hết hạn: Tự chấm điểm" in head.card

    await head.tap(head.buttons[0])
    await head.send("/start")
    assert "Mở đợt tự chấm điểm Tổng kết năm 2026 · Dự kiến: thứ Sáu 25/12" in head.card
    await follow_home(stage, head, "Tính lại các thời hạn")
    await head.tap(ADOPT)

    assert max(read_schedule(stage).deadlines.values()) < at("30/12 14:00")


async def test_the_stages_follow_a_meeting_that_still_comes_after_the_sheets(stage):
    head = await adopt(stage)
    meeting = Gathering(stage, starts_at=CONFERENCE)
    await stage.later(seconds=1)
    await head.tap_data(f"meeting.part:{meeting.id}:starts_at")
    await head.send("05/01 14:00")

    assert "chưa hết hạn" not in head.card

    await head.tap(head.buttons[0])
    deadlines = read_schedule(stage).deadlines

    assert deadlines[Milestone.SCORING] == at("30/12 17:00")
    assert max(deadlines.values()) < meeting.row.starts_at == at("05/01 14:00")


async def test_the_warning_of_an_earlier_meeting_leads_to_new_deadlines(stage):
    head = await adopt(stage)
    meeting = Gathering(stage, starts_at=CONFERENCE)
    await stage.later(seconds=1)
    await head.tap_data(f"meeting.part:{meeting.id}:starts_at")
    await head.send("30/12 14:00")
    await head.tap("⚠️ Tính lại các thời hạn")
    await head.tap(ADOPT)

    assert meeting.row.starts_at == at("30/12 14:00")
    assert max(read_schedule(stage).deadlines.values()) < at("30/12 14:00")


async def test_another_day_moves_the_called_conference(stage):
    meeting = Gathering(stage, starts_at=CONFERENCE)
    await adopt(stage, "12/01")

    assert meeting.row.starts_at == at("12/01 08:00")


async def test_a_period_that_was_not_opened_in_time_gets_new_deadlines(stage):
    head = await adopt(stage)
    move_clock(stage, "31/12 09:00")
    await follow_home(stage, head, "Tính lại các thời hạn")
    await head.tap(ADOPT)

    assert read_schedule(stage).deadlines[Milestone.SCORING] > stage.clock()


async def test_seats_that_end_with_the_year_are_named_before_a_january_conference(stage):
    head = await propose(stage)

    assert "⚠️" not in head.card

    Gathering(stage, called=False, starts_at=CONFERENCE).leaves("Cục Thuế", date(2026, 12, 31))
    await head.send("07/01")

    assert "hết nhiệm kỳ điều hành" in head.card
    assert "không còn là thành viên: Cục Thuế" in head.card


@pytest.mark.parametrize("opened", [False, True], ids=["explanations", "objections"])
async def test_limits_that_are_running_end_before_the_new_conference_day(stage, opened):
    move_clock(stage, "28/12 09:00")
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    way.appraise_all()
    if opened:
        way.open()
    await adopt(stage, "30/12", now="28/12 10:00")
    period = stage.period()

    assert (period.review_due_at if opened else period.explain_until) < at("30/12 08:00")


async def test_a_sheet_that_the_deputy_never_finishes_does_not_hide_the_next_step(stage):
    move_clock(stage, "25/12 09:00")
    way = PeriodDriver(stage, grace=0)
    head = await adopt(stage)
    Gathering(stage, starts_at=CONFERENCE)
    way.submit_all()
    way.close()
    way.appraise_all(tell_but=(0,))
    move_clock(stage, "05/01 14:00")

    await follow_home(stage, head, "Mở bảng điểm")


async def test_a_conference_later_today_can_still_be_called_by_invitation(stage):
    head = await propose(stage, "25/12 10:00")
    await head.tap("Mời họp lúc 10:00 hôm nay")

    (meeting,) = stage.rows(Meeting)
    assert (meeting.starts_at, meeting.roll_opened_at) == (at("25/12 10:00"), None)


async def test_the_head_starts_in_words_a_conference_that_only_the_calendar_has(stage):
    head = await adopt(stage)
    move_clock(stage, "07/01 08:00")
    await head.send("/start")
    await head.send("Bắt đầu họp nhé")
    await head.tap("Bắt đầu")

    (meeting,) = stage.rows(Meeting)
    assert meeting.roll_opened_at is not None


async def test_a_conference_moves_after_its_scores_are_agreed(stage):
    move_clock(stage, "25/12 09:00")
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    way.appraise_all()
    way.open()
    move_clock(stage, "31/12 09:00")
    way.agree()
    head = await stage.head()
    await head.send("lùi hội nghị tổng kết sang 20/1")
    await head.tap(ADOPT)

    assert read_schedule(stage).conference_at == at("20/01 08:00")


@pytest.mark.parametrize(
    ("day", "year", "refusal"),
    [
        ("24/12 08:00", 2026, DateInPast),
        ("29/12 08:00", 1, UnknownButton),
        ("29/12 08:00", 2026, StepIsDone),
    ],
)
async def test_a_conference_that_is_over_gets_no_deadlines(stage, day, year, refusal):
    move_clock(stage, "25/12 09:00")
    held = {"cluster_id": 1, "year": 2026, "code": "year_review", "unit_id": 1, "by": 1}
    stage.do(lambda session: session.add(StepDone(**held, at=stage.clock())))

    def propose_as_head(session):
        head = make_stand_in_head(session, 1)
        propose_schedule(session, head, 1, PeriodCode.YEAR_END, at(day), stage.clock(), year=year)

    with pytest.raises(refusal):
        stage.do(propose_as_head)


async def test_a_meeting_that_is_put_off_keeps_the_announced_late_days(stage):
    head = await adopt(stage, "10/07", now="25/06 09:00")
    stage.open_period(days=3, code=PeriodCode.MID_YEAR)
    await stage.later(seconds=5)

    await head.send("dời hội nghị sơ kết sang 13/7")
    assert "08/07" in head.card
    assert "không đủ ngày nhận nộp muộn" not in head.card

    await head.send("6/7")
    assert "không đủ ngày nhận nộp muộn" in head.card


async def test_a_review_whose_scoring_is_open_keeps_its_kind(stage):
    head = await adopt(stage, "10/07", now="25/06 09:00")
    stage.open_period(days=3, code=PeriodCode.MID_YEAR)
    await stage.later(seconds=5)
    await head.send("dời hội nghị sơ kết sang 13/7")
    await head.tap("Đổi sang: Tổng kết")

    assert "hủy việc đó trước" in head.card
