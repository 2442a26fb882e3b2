"""A review that is decided without a meeting announces none, and does not hold up the next."""

from datetime import date, timedelta

import pytest

from models.reminders.duties.rights import list_running_rights
from models.reminders.queries import load_snapshot
from models.scoring.actions.score_table.versions import bind_version
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.shared.dates import ZONE, get_local_date
from models.shared.years import YearKind
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import Motion, MotionState
from models.year.rules.steps import YearStep
from tests.autopilot.calendar_helpers import (
    change_cluster,
    count_texts,
    run_on,
    set_conference,
    vote_on_table,
)
from tests.autopilot.years_helpers import Mornings, set_clock
from tests.home.walking import draw, list_buttons
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import ZaloUser
from tests.journeys.school_year_helpers import invite_schools
from tests.journeys.vote_command_helpers import SIZE, decide_review
from tests.journeys.year_helpers import join, wait_for_news
from tests.scoring.way import PeriodDriver
from tests.voting.corrections.table_votes_helpers import Review
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import Year
from tests.year.following import find_main, jump_to
from tests.zalo.zalo_chat_helpers import join_without_page, notified


def lock_table(stage, *, is_voted=True, **period):
    driver = PeriodDriver(stage, **period)
    for advance in (driver.submit_all, driver.close, driver.appraise_all, driver.open):
        advance()
    stage.clock.advance(stage.rows(Period)[0].review_due_at - stage.clock() + timedelta(hours=9))
    driver.agree()
    if is_voted:
        vote_on_table(stage)


async def decide_first_term(installation):
    """Set up schools in January with only May's conference, and approve the scores by phone."""
    stage = installation.stage
    set_clock(stage, date(2027, 1, 1), 14)
    people, invitations = await invite_schools(
        installation, ZaloUser, size=SIZE, day="28/5", beginning="school-2026-start"
    )
    await join(people, invitations)
    await stage.later(hours=1)
    head = people[0]
    await head.go_home()
    assert head.is_offered("Chọn ngày hội nghị")
    assert not head.is_offered("Sửa ngày hội nghị")

    await head.choose("Tự chấm điểm")
    await head.send("12/1")
    await head.choose("Mở đợt")
    await wait_for_news(stage)
    for person in people:
        await person.go_home()
        await person.choose("Bắt đầu tự chấm")
        await person.confirm_part()
        await person.confirm_part()
        await person.choose("Nộp, tổng")
    await wait_for_news(stage)
    await decide_review(stage, people, is_year_end=False, has_meeting=False)
    return people


async def test_the_year_end_follows_an_unpublished_first_term(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage = installation.stage
        head, *_, member = await decide_first_term(installation)
        mornings = Mornings(stage, [head, member])
        for day in (8, 14, 18):
            await mornings.live_through(date(2027, 1, day))
        news = [message.text for messages in mornings.unasked.values() for message in messages]
        assert [text for text in news if "Hội nghị sơ kết" in text] == []
        await head.go_home()
        assert head.screen.startswith("Công bố kết quả")

        await mornings.live_through(date(2027, 4, 28))
        assert "29/04 bot sẽ mở" in head.screen
        await head.go_home()
        assert head.screen.startswith("Mở đợt tự chấm điểm")
        assert head.is_offered("Công bố kết quả")
        await head.send("/nhacviec")
        assert "Mở tự chấm ngày 29/04" in head.screen

        await mornings.live_through(date(2027, 5, 5))
        first_term, year_end = stage.rows(Period)
        assert first_term.stage is Stage.LOCKED
        assert (year_end.opened_by, get_local_date(year_end.due_at)) == (None, date(2027, 5, 6))
        assert "06/05" in member.screen


@pytest.mark.parametrize(
    ("is_voted", "is_dated", "is_ahead"),
    [(True, False, False), (True, True, True), (False, False, True)],
)
async def test_a_vote_waives_only_a_conference_that_nobody_dated(
    stage, is_voted, is_dated, is_ahead
):
    if is_dated:
        set_conference(stage, date(2027, 1, 15))
    lock_table(stage, is_voted=is_voted)
    jump_to(stage, 2027, 1, 7)
    member = await stage.joins("Bảo hiểm")
    await member.tap_data("calendar.step:1:2026:year_review")

    assert bool(Year(stage, 2026).rung_for("year_review")) is is_ahead
    assert "Hội nghị tổng kết" in member.card
    assert ("Nếu cần" not in member.card) is is_ahead


async def test_without_a_conference_only_the_successor_is_asked_for(either_stage):
    stage = either_stage
    head = await stage.head()
    lock_table(stage)
    await run_on(stage, 2027, 1, 18)

    assert Year(stage, 2026).state(YearStep.YEAR_REVIEW).is_waived
    assert count_texts(head, "đã họp chưa") == 0
    routes = [button.to for button in list_buttons(draw(stage, head, "home.show"))]
    assert "handover.show:1:2026" in routes


async def test_home_turns_to_a_year_end_that_has_no_date_yet(stage):
    head = await stage.head()
    change_cluster(stage, year_kind=YearKind.SCHOOL)
    lock_table(stage, code=PeriodCode.MID_YEAR)
    jump_to(stage, 2027, 4, 20)

    assert find_main(stage, head) == "schedule.day:1"


@pytest.mark.parametrize("is_voted", [True, False])
async def test_count_minutes_replace_those_of_a_conference_that_a_vote_made_needless(
    stage, is_voted
):
    head = await stage.head()
    lock_table(stage, is_voted=False)
    if is_voted:
        sitting = SessionDriver(stage)
        motion = sitting.add(MotionKind.SCORE_TABLE, VotingForm.OPEN, title="Thông qua bảng điểm")
        sitting.open(motion)
        sitting.cast_all(motion, *["yes"] * 8)
        sitting.close_early(motion)
    stage.do(lambda session: session.get_one(Period, 1).sqlmodel_update({"stage": Stage.PUBLISHED}))
    await run_on(stage, 2027, 1, 5)
    await head.tap_data("dossier.show:1:2026")

    assert find_main(stage, head) == ("dossier.show:1:2026" if is_voted else "chair.new:1:year_end")
    assert ("Thay bằng biên bản kiểm phiếu" in head.card) is is_voted
    assert ("Chưa họp" not in head.card) is is_voted
    assert len(Year(stage, 2026).rung_for("dossier")) == is_voted


async def test_a_vote_that_decided_nothing_replaces_no_minutes(stage):
    head = await stage.head()
    lock_table(stage, is_voted=False)
    stage.do(lambda session: bind_version(session, 1))  # put to the vote, and never counted
    await stage.settle()
    await head.tap_data("dossier.show:1:2026")

    assert "Biên bản họp bình xét · ⏳ Chưa họp" in head.card


@pytest.mark.parametrize(
    ("choice", "state", "is_waived"),
    [
        ("yes", MotionState.CLOSED, True),
        ("no", MotionState.CLOSED, False),
        ("yes", MotionState.VOID, False),
    ],
)
def test_only_a_vote_that_passed_waives_the_conference(either_stage, choice, state, is_waived):
    stage = either_stage
    lock_table(stage, is_voted=False)
    vote_on_table(stage, [choice] * 8)
    stage.do(lambda session: session.get_one(Motion, 1).sqlmodel_update({"state": state}))

    assert stage.rows(Period)[0].is_locked_as_voted
    assert Year(stage, 2026).state(YearStep.YEAR_REVIEW).is_waived is is_waived


@pytest.mark.parametrize("has_conference", [False, True])
async def test_once_the_sheets_are_in_the_head_is_reminded_once_to_go_on(stage, has_conference):
    head = await stage.head()
    if has_conference:
        set_conference(stage)
    PeriodDriver(stage).submit_all()
    [duty] = Year(stage, 2026).rung_for("close")
    await run_on(stage, *get_local_date(duty.due_at).timetuple()[:3])
    await stage.later(minutes=1)
    assert head.data("Chốt tự chấm").endswith("agreeing.close:1")

    await stage.later(days=8)
    [reminder] = [text for text in head.texts if "Kính nhắc" in text and "Chốt tự chấm" in text]
    assert "không xếp hạng" not in reminder


@pytest.mark.parametrize("is_in_zalo", [False, True])
async def test_her_reminder_names_who_is_left_out_and_leads_where_home_does(stage, is_in_zalo):
    head = (await join_without_page(stage, "Cục Thuế"))[0] if is_in_zalo else await stage.head()
    PeriodDriver(stage).submit_all(but=(1,))
    jump_to(stage, 2026, 12, 4)
    [duty] = Year(stage, 2026).rung_for("close")
    await run_on(stage, *get_local_date(duty.due_at).timetuple()[:3])
    await notified(stage)
    reminder = head.last if is_in_zalo else head.texts[-1]

    assert "Chốt tự chấm điểm" in reminder
    assert "không xếp hạng: Cục Thống kê" in reminder
    assert "/bieuquyet" in reminder

    await head.send("menu" if is_in_zalo else "/start")
    assert "Chốt tự chấm điểm" in (head.last if is_in_zalo else head.card).splitlines()[0]


@pytest.mark.parametrize("is_voted", [True, False])
async def test_the_reminder_to_close_is_done_by_the_vote_too(stage, is_voted):
    head = await stage.head()
    review = RemoteReview(stage)
    [duty] = Year(stage, 2026).rung_for("close")
    await run_on(stage, *get_local_date(duty.due_at).timetuple()[:3])
    await stage.later(minutes=1)
    if is_voted:
        await order_vote(head, "Thông qua", "Mở biểu quyết")
    else:
        review.way.close()
    await stage.later(minutes=5)

    assert sum("Đã xong: Chốt tự chấm điểm" in text for text in head.texts) == 1


@pytest.mark.parametrize("days_off", [0, 1, 7])
async def test_the_advice_to_close_outlasts_an_outage_and_is_repeated_once(stage, days_off):
    head = await stage.head()
    set_conference(stage, date(2026, 12, 18))
    PeriodDriver(stage).submit_all()
    [duty] = Year(stage, 2026).rung_for("close")
    for days in (-1, days_off):
        await run_on(stage, *(get_local_date(duty.due_at) + timedelta(days=days)).timetuple()[:3])
        await stage.later(minutes=1)
    lines = (x for text in head.texts if "Kính nhắc" in text for x in text.splitlines())
    [advice] = [x for x in lines if "Chốt tự chấm điểm" in x]
    when = "Cần làm" if days_off else "hôm nay · Dự kiến: thứ Tư 25/11"
    assert advice == f"Chốt tự chấm điểm Tổng kết năm 2026 · ⏳ {when}"

    for day, is_repeated in ((9, True), (17, False)):
        told = len(head.texts)
        await run_on(stage, 2026, 12, day)
        await stage.later(minutes=1)
        [later] = [text for text in head.texts[told:] if "Kính nhắc" in text]
        assert Year(stage, 2026).rung_for("close") == [duty]
        assert ("Chốt tự chấm điểm" in later) is is_repeated


async def test_home_gives_the_day_to_close_as_expected_like_its_reminder(stage):
    head = await stage.head()
    set_conference(stage, date(2026, 12, 18))
    PeriodDriver(stage).submit_all()
    await stage.later(minutes=1)
    await head.send("/start")

    assert head.card.startswith("Chốt tự chấm điểm")
    assert "Dự kiến: thứ Tư 25/11" in head.card
    assert "23:59 ngày 25/11" not in head.card


def test_no_vote_is_advised_if_no_unit_has_submitted(stage):
    PeriodDriver(stage)
    jump_to(stage, 2026, 12, 4)
    book = stage.do(lambda session: load_snapshot(session, 1, stage.clock()))
    [duty] = Year(stage, 2026).rung_for("close")

    assert book.list_steps(duty, ZONE.key) == ()


async def test_the_dossier_is_expected_after_a_vote_that_came_late(stage):
    lock_table(stage)
    jump_to(stage, 2027, 3, 1)
    stage.do(lambda s: s.get_one(Period, 1).sqlmodel_update({"locked_at": stage.clock()}))
    await run_on(stage, 2027, 3, 2)

    [duty] = Year(stage, 2026).rung_for("dossier")
    assert get_local_date(duty.due_at) == date(2027, 3, 10)


def test_no_unit_is_reminded_to_object_during_the_vote_nor_after_its_own(either_stage):
    stage = either_stage
    review = Review(stage)
    motion = review.open_vote()

    def list_reminded():
        return {x.unit_id for x in stage.do(lambda s: list_running_rights(s, [1], stage.clock()))}

    assert list_reminded() == set()

    review.cast_all(motion, *(None if "Kho bạc" in name else "no" for _, name in review.units()))
    opened_at = stage.clock()
    review.count_by_clock(motion)
    stage.clock.set(opened_at)  # the time for objections may have ended with the vote

    assert list_reminded() == {review.unit("Kho bạc")}
