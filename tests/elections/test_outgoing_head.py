"""The outgoing head finishes the year that she led, and has no right over the next."""

from datetime import date, timedelta

import pytest

from models.dossier.tables import Dossier
from models.elections.actions import handover
from models.elections.tables import Handover
from models.honours.actions import honours
from models.honours.tables import HonourProposal, HonourState
from models.people.refusals import NotForYou
from models.reminders.duties import head_duties
from models.scoring.actions import stage_changes as steps
from models.scoring.actions.score_table import review as agreeing
from models.scoring.actions.sheets import proxy
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.time_limits import Timer
from models.scoring.rules.stages import Stage
from models.scoring.tables import Exchange, Period
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.voting.actions import counting
from models.voting.rules.motion import MotionKind
from models.voting.tables import Motion, MotionState
from models.year.actions.calendar import set_theme
from tests.elections.handover_helpers import Handing
from tests.elections.outgoing_head_helpers import YEAR_END, hand_over
from tests.home.walking import draw, list_buttons
from tests.honours.honours_helpers import FLAG
from tests.meetings.meetings import STARTS, Gathering
from tests.scoring.sheets.proxy_helpers import UNIT, Absent
from tests.scoring.way import PeriodDriver
from tests.voting.conference.chairing import Hall
from tests.voting.corrections.repair_helpers import begin_election, close, elect, skip_to_closing
from tests.voting.corrections.table_votes_helpers import WHY, Review
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import store_issued_calendar


@pytest.mark.parametrize(
    ("first", "last", "year"),
    [
        (date(2027, 1, 1), YEAR_END, 2026),
        (date(2027, 1, 8), YEAR_END, 2026),
        (date(2026, 11, 10), YEAR_END, 2026),
        (date(2026, 11, 10), date(2026, 12, 31), None),
        (date(2026, 7, 1), date(2027, 7, 31), None),
    ],
)
def test_only_who_led_the_year_to_its_end_finishes_it(stage, first, last, year):
    sitting = SessionDriver(stage)
    hand_over(sitting, first, last)
    seat = stage.do(lambda s: sitting.actor(s, "Cục Thuế")).seat

    assert (seat.finishes, seat.was_head) == (year, {2026})


@pytest.mark.by_page_too
async def test_she_locks_proposes_downloads_and_sends(either_stage):
    stage = either_stage
    head = await stage.head()
    review = Review(stage)
    review.by(agreeing.object_to, review.sheet_id, "I.1.1", WHY, who="Hải quan")
    review.by(store_issued_calendar, review.cluster_id, 2026)
    hand_over(review)
    review.by(agreeing.answer_objection, stage.rows(Exchange)[0].id, "", WHY)
    with pytest.raises(NotForYou):
        review.by(steps.lock_agreed_table, review.period_id, who="Hải quan")
    await stage.later(minutes=1)
    await head.send("/start")
    for label in ("Hồ sơ đề nghị", "Bảng tổng hợp điểm", "Thống nhất bảng điểm", "🔒", "➡️", "📣"):
        await head.tap(label)
    assert stage.rows(Period)[0].stage is Stage.PUBLISHED

    review.voted("Hải quan", FLAG)
    review.by(counting.number_count_minutes, review.id, who="Cục Thuế")
    await stage.later(minutes=1)
    await head.send("/start")
    await head.tap("Hồ sơ đề nghị")
    for route in ("dossier.zip", "honours.sent"):
        await head.tap_data(f"{route}:{review.cluster_id}:2026")

    assert head.files[-1][0].endswith(".zip")
    assert {proposal.state for proposal in stage.rows(HonourProposal)} == {HonourState.FORWARDED}
    await head.send("/start")
    assert not any("Hồ sơ đề nghị" in label for label in head.buttons)

    stage.clock.advance(date(2027, 6, 15) - get_local_date(stage.clock()))
    await head.tap_data(f"honours.show:{review.cluster_id}:2027")
    await head.tap("Năm 2026")
    assert "Hải quan" in head.card


async def test_she_hears_that_a_unit_replaced_what_her_successor_entered(stage):
    head, sitting, way = await stage.head(), SessionDriver(stage), Absent(stage)
    hand_over(sitting)
    sitting.by(proxy.enter_sheet, way.sheet_id, way.paper(), 0, who="Thống kê")
    unit = await stage.joins(UNIT)
    await unit.tap_data(f"sheet.show:{way.sheet_id}")
    await unit.tap("Tự chấm và nộp lại")
    await unit.send("I.1.1=95")
    await unit.tap_data(f"sheet.check:{way.sheet_id}")
    await unit.tap("📤")

    assert any("thay cho bản nhập thay" in text for text in head.texts)


async def test_she_hears_that_her_successor_withdrew_a_request_to_reopen(stage):
    head = await stage.head()
    review = Review(stage)
    review.lock()
    hand_over(review)
    review.by(steps.ask_reopening, review.period_id, WHY, who="Thống kê")

    review.by(steps.drop_reopening, review.period_id, who="Thống kê")
    await stage.later(seconds=5)

    (notice,) = (text for text in head.texts if "không được mở lại" in text)
    assert "rút lại" in notice
    assert "không đồng ý" not in notice
    told = [letter.person_id for letter in stage.rows(Letter, kind="reopening-declined")]
    assert told == [stage.do(lambda s: review.actor(s, "Cục Thuế")).person_id]


def test_a_term_that_ran_into_january_gives_no_right_over_that_year(stage):
    sitting, period_id = SessionDriver(stage), stage.open_period()
    stage.do(lambda s: setattr(s.get_one(Period, period_id), "year", 2027))
    hand_over(sitting)
    for request in (
        (end_timer, period_id, Timer.SHEETS),
        (steps.close_scoring, period_id),
        (honours.propose_units, sitting.cluster_id, 2027, []),
        (honours.forward_proposals, sitting.cluster_id, 2027, date(2027, 1, 8)),
    ):
        with pytest.raises(NotForYou):
            sitting.by(*request)

    assert stage.rows(Period)[0].stage is Stage.SCORING
    assert not stage.rows(Dossier)
    sitting.by(steps.close_scoring, period_id, who="Thống kê")
    assert stage.rows(Period)[0].stage is Stage.APPRAISAL


def test_the_handover_ends_her_rights(either_stage):
    handing = Handing(either_stage).new_year()
    sitting, (row,) = handing.sitting, either_stage.rows(Handover)
    sitting.by(handover.confirm_given, row.id, row.version)
    sitting.by(set_theme, sitting.cluster_id, 2026, "Đoàn kết")

    sitting.by(handover.confirm_taken, row.id, row.version, who="Kho bạc")

    with pytest.raises(NotForYou):
        sitting.by(set_theme, sitting.cluster_id, 2026, "Đổi mới")
    sitting.by(set_theme, sitting.cluster_id, 2026, "Đổi mới", who="Kho bạc")


def test_her_rights_lapse_six_months_after_her_term(stage):
    sitting = SessionDriver(stage)
    hand_over(sitting)
    stage.clock.advance(date(2027, 7, 7) - get_local_date(stage.clock()))
    sitting.by(set_theme, sitting.cluster_id, 2026, "Đoàn kết")

    stage.clock.advance(timedelta(days=1))

    with pytest.raises(NotForYou):
        sitting.by(set_theme, sitting.cluster_id, 2026, "Đổi mới")


@pytest.mark.parametrize("motion", [{"kind": MotionKind.DEPUTY}, {"subject": {"criteria": 2027}}])
def test_she_opens_no_vote_about_the_new_year(stage, motion):
    sitting = SessionDriver(stage)
    successors, hers = sitting.add(**motion), sitting.add()
    hand_over(sitting)

    with pytest.raises(NotForYou):
        sitting.open(successors)
    sitting.open(hers)

    assert [row.id for row in stage.rows(Motion, state=MotionState.OPEN)] == [hers]


@pytest.mark.parametrize("chair", ["Cục Thuế", "Thống kê"])
async def test_either_head_runs_the_conference_and_its_minutes_name_her(stage, chair):
    hall = Hall(stage, await stage.joins(chair))
    hand_over(hall.votes, get_local_date(STARTS))
    await hall.arrive()
    await hall.phone.send("điều hành hội nghị")
    assert hall.card.route.startswith("chair.show")
    await hall.phone.send("/start")
    assert ("Điều hành" in hall.action) == (chair == "Cục Thuế")
    await hall.tap("Điều hành")
    await hall.follow("Có mặt đủ 8")
    await hall.phone.tap_data(f"agenda.kinds:{hall.votes.id}", hall.card.message_id)
    assert ("Bầu Cụm trưởng" in hall.text) == (chair == "Thống kê")
    await hall.phone.tap_data(f"chair.show:{hall.meeting.id}:election", hall.card.message_id)
    assert ("Nhiệm kỳ mới đã bắt đầu" in hall.text) == (chair == "Cục Thuế")

    await skip_to_closing(hall)
    if chair == "Thống kê":  # the new head has not yet said who signs for her unit
        await hall.tap(hall.meeting.person(chair))
    minutes, _ = await close(hall)

    assert hall.meeting.person(chair) in minutes.partition("Chủ trì")[2][:60]
    assert ("(Cụm trưởng năm 2026)" in minutes) == (chair == "Cục Thuế")


async def test_she_corrects_names_but_manages_no_seats(stage):
    head, sitting = await stage.head(), SessionDriver(stage)
    hand_over(sitting)
    await head.send("/start")
    await head.tap_data(f"dossier.show:{sitting.cluster_id}:2026")
    for label in ("Sửa tên đơn vị, tên người", "Hải quan", "Sửa tên đơn vị"):
        await head.tap(label)
    await head.send("Cục Hải quan Thanh Hoá")
    await head.tap("Sửa lỗi viết sai")
    await head.tap(sitting.voter("Hải quan")[0].name)
    await head.send("Lê Thị Đúng")
    assert not [label for label in head.buttons if "người khác" in label]
    await head.tap("Đúng, sửa họ tên")

    assert "Cục Hải quan Thanh Hoá" in head.card
    assert "Lê Thị Đúng" in head.buttons
    assert not [label for label in head.buttons if label.startswith("Thêm")]


async def test_home_holds_the_handover_back_until_her_conference_is_over(stage):
    head, handing = await stage.head(), Handing(stage)
    Gathering(stage, starts_at=STARTS + timedelta(days=33))
    handing.new_year()
    await stage.later(seconds=5)
    await head.send("/start")
    assert "Bàn giao" not in f"{head.card} {head.buttons}"

    await stage.later(days=9)
    await head.send("/start")

    assert "Bàn giao" in f"{head.card} {head.buttons}"


def test_the_duties_of_her_year_stay_hers(stage):
    sitting, way = SessionDriver(stage), PeriodDriver(stage)
    way.submit_all()
    hand_over(sitting, get_local_date(stage.clock()) + timedelta(days=1))
    cluster_ids = [sitting.cluster_id]

    duties = stage.do(lambda session: head_duties.list_duties(session, cluster_ids, stage.clock()))

    assert {duty.unit_id for duty in duties} == {sitting.unit("Cục Thuế")}


async def test_the_successors_step_says_which_office_is_still_open(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    hand_over(hall.votes, get_local_date(STARTS))
    await hall.show()

    assert "Đã có Cụm trưởng, chỉ còn bầu Cụm phó.\nNhiệm kỳ mới đã bắt đầu" in hall.text


async def test_home_leads_her_to_her_dossier_and_not_her_successor(stage):
    head = await stage.head()
    successor = await stage.joins("Thống kê")
    review = Review(stage)
    review.lock()
    hand_over(review, first=date(2027, 1, 20))

    def is_led(phone):
        return "dossier.show:1:2026" in [
            way.to for way in list_buttons(draw(stage, phone, "home.show"))
        ]

    assert is_led(head)
    assert not is_led(successor)


@pytest.mark.in_ci
@pytest.mark.parametrize("is_hers", [True, False])
async def test_home_offers_her_only_the_count_of_her_own_years_vote(stage, is_hers):
    head = await stage.head()
    sitting = SessionDriver(stage)
    hand_over(sitting)
    if not is_hers:
        sitting = SessionDriver(stage, head="Thống kê")
    motion_id = sitting.add()
    sitting.open(motion_id)
    sitting.cast_all(motion_id, *["yes"] * 8)

    ways = [way.to for way in list_buttons(draw(stage, head, "home.show"))]

    about_votes = [way for way in ways if way.startswith("voting.")]
    assert about_votes == ([f"voting.count:{motion_id}"] if is_hers else [])
