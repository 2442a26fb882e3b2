"""Self-scoring opens by itself, after a notice that the head or the deputy can answer."""

from contextlib import closing
from datetime import date

import pytest
from alembic import command
from sqlmodel import update

from bot.database import Database, make_alembic_config
from bot.jobs.calendar_run import CalendarJob
from models.admin.actions.clusters import set_archived
from models.autopilot.actions.opening import postpone_opening
from models.autopilot.tables import CalendarNotice
from models.criteria.actions import adopt_draft, store_draft
from models.criteria.queries import find_current, read_table_document
from models.criteria.tables import SetState
from models.people.tables import Cluster, OpeningMode
from models.scoring.refusals import PeriodExists
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.shared.refusals import StaleCard
from models.year.rules.steps import make_moment_at_hour
from tests.autopilot.calendar_helpers import change_cluster, count_texts, run_on, set_conference
from tests.autopilot.years_helpers import set_clock
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year

NOTICE = "Sắp mở tự chấm điểm"


async def announce(stage):
    """Let the opening on 7 December be announced, and return the head and the deputy."""
    head = await stage.head()
    deputy = await stage.joins("Quản lý thị trường")
    change_cluster(stage, features="")
    set_conference(stage)
    await run_on(stage, 2026, 11, 30)
    return head, deputy


async def test_it_opens_a_week_after_head_and_deputy_were_told(either_stage):
    stage = either_stage
    member = await stage.joins("Bảo hiểm")
    head, deputy = await announce(stage)
    await run_on(stage, 2026, 12, 4)

    assert [count_texts(phone, NOTICE) for phone in (head, deputy, member)] == [1, 1, 0]
    assert stage.rows(Period) == []

    await run_on(stage, 2026, 12, 7)

    [period] = stage.rows(Period)
    assert (period.opened_by, get_local_date(period.due_at)) == (None, date(2026, 12, 21))
    assert "21/12" in member.text


@pytest.mark.parametrize(("hour", "opens_on"), [(10, 10), (15, 11)])
async def test_a_late_notice_leaves_one_working_day(stage, hour, opens_on):
    head = await stage.head()
    set_conference(stage)
    await run_on(stage, 2026, 12, 9, hour=hour)
    for day in (10, 11):
        await run_on(stage, 2026, 12, day)

    assert count_texts(head, f"{opens_on}/12 bot sẽ mở") == 1
    assert [get_local_date(period.opened_at).day for period in stage.rows(Period)] == [opens_on]


async def test_one_reply_postpones_it_once_however_often_it_comes(stage):
    head, deputy = await announce(stage)
    payload = deputy.data("Lùi ngày mở đến 14/12")
    await deputy.tap_data(payload)
    await deputy.tap_data(payload)
    for day in (7, 14):
        await run_on(stage, 2026, 12, day)

    assert count_texts(head, "14/12 bot sẽ mở") == 1
    assert [get_local_date(period.opened_at).day for period in stage.rows(Period)] == [14]


async def test_only_the_offered_day_is_taken_and_only_before_the_opening(stage):
    await announce(stage)

    def postpone(session, head):
        at = make_moment_at_hour(date(2026, 12, 28))
        postpone_opening(session, head, 1, 2026, PeriodCode.YEAR_END, at, stage.clock())

    with pytest.raises(StaleCard):
        Year(stage).does(postpone)
    await run_on(stage, 2026, 12, 7)
    with pytest.raises(PeriodExists):
        Year(stage).does(postpone)


async def test_one_reply_switches_it_off_and_the_deputy_opens_it_by_hand(stage):
    head, deputy = await announce(stage)
    await head.tap("Để tôi tự mở")
    await run_on(stage, 2026, 12, 7)

    assert stage.rows(Period) == []
    assert "Kính nhắc: Mở" in head.text

    await deputy.send("mở đợt tự chấm")
    for label in ("Tổng kết", "21/12", "Mở đợt"):
        await deputy.tap(label)

    assert len(stage.rows(Period)) == 1


async def test_a_cancelled_period_is_not_opened_again(stage):
    await announce(stage)
    await run_on(stage, 2026, 12, 7)
    stage.do(lambda s: s.execute(update(Period).values(stage=Stage.CANCELLED)).rowcount)
    await run_on(stage, 2026, 12, 8)

    assert len(stage.rows(Period)) == 1


async def test_after_an_absence_past_the_deadline_they_are_asked_for_another(stage):
    phones = await announce(stage)
    await run_on(stage, 2026, 12, 22)

    assert stage.rows(Period) == []
    assert [count_texts(phone, "Chưa mở tự chấm") for phone in phones] == [1, 1]


async def test_a_cluster_that_never_chose_a_date_is_asked_for_one(stage):
    head = await stage.head()
    for day in (9, 10, 23):
        await run_on(stage, 2026, 11, day)

    assert count_texts(head, "Hội nghị tổng kết năm 2026 chưa có ngày") == 1
    assert stage.rows(Period) == []


def test_an_upgraded_cluster_has_not_agreed_to_openings(either_url):
    with closing(Database(either_url)) as database:
        command.downgrade(make_alembic_config(database.url), "0084")
        database.upgrade()
        cluster = database.do(lambda session: session.get_one(Cluster, 1))

    assert cluster.opening_mode is OpeningMode.UNDECIDED


@pytest.mark.parametrize("agrees", [False, True])
async def test_an_upgraded_cluster_is_asked_once(stage, agrees):
    change_cluster(stage, opening_mode=OpeningMode.UNDECIDED)
    _, deputy = await announce(stage)
    if agrees:
        await deputy.tap("Để bot tự mở")
    for day in (7, 14):
        await run_on(stage, 2026, 12, day)

    assert len(stage.rows(Letter, kind="calendar-question", chat_id=deputy.user_id)) == 1
    assert len(stage.rows(Period)) == agrees


@pytest.mark.parametrize("agrees", [False, True])
async def test_so_is_a_cluster_in_whose_last_period_nobody_handed_in(stage, agrees):
    stage.open_period(days=1, grace=0, code=PeriodCode.MID_YEAR)
    _, deputy = await announce(stage)
    assert "Đợt trước không đơn vị nào nộp bảng" in deputy.text

    if agrees:
        await deputy.tap("Để bot tự mở")
    for day in (7, 14):
        await run_on(stage, 2026, 12, day)

    assert len(stage.rows(Letter, kind="calendar-question", chat_id=deputy.user_id)) == 1
    assert len(stage.rows(Period, code=PeriodCode.YEAR_END)) == agrees


async def test_next_year_has_the_same_table_and_terms_and_keeps_the_heads_draft(either_stage):
    stage = either_stage
    await stage.head()
    PeriodDriver(stage, grace=3).submit_all()

    def write_draft(session, head):
        content = read_table_document(find_current(session, 1, 2026))
        return store_draft(
            session, head, 1, {**content, "year": 2027, "title_vi": "Dự thảo"}, stage.clock()
        ).id

    draft_id = Year(stage).does(write_draft)
    for day in (2, 9):
        await run_on(stage, 2027, 11, day)

    [period] = stage.rows(Period, year=2027)
    assert (get_local_date(period.due_at), period.grace_days) == (date(2027, 11, 23), 3)
    assert period.criteria_set_id != draft_id
    adopted = Year(stage).does(lambda s, head: adopt_draft(s, head, draft_id, stage.clock()))
    assert adopted.state is SetState.ADOPTED


@pytest.mark.parametrize(
    ("day", "hour", "archived", "notices"),
    [(7, 8, False, 1), (7, 8, True, 0), (7, 22, False, 0), (6, 8, False, 0)],
    ids=["monday", "archived", "night", "sunday"],
)
async def test_the_job_acts_on_working_days_in_clusters_that_are_in_use(
    either_stage, day, hour, archived, notices
):
    stage = either_stage
    await stage.head()
    set_conference(stage)
    stage.do(lambda session: set_archived(session, 1, stage.clock(), archived=archived))
    set_clock(stage, date(2026, 12, day), hour)

    await CalendarJob(stage.database, stage.clock).run_calendars()

    assert len(stage.rows(CalendarNotice)) == notices


async def test_asking_for_the_opening_in_words_leads_to_postponing_it_too(stage):
    head, _ = await announce(stage)
    await head.send("hoãn mở tự chấm điểm")
    await head.tap("Mở sau, hoặc không chấm")

    assert "Lùi ngày mở đến 14/12" in head.buttons


@pytest.mark.parametrize(("due", "is_missed"), [("26/11", True), ("8/12", False)])
async def test_the_head_is_asked_at_once_to_open_what_the_clock_cannot(stage, due, is_missed):
    head = await stage.head()
    await run_on(stage, 2026, 11, 24)
    assert "chưa có ngày" in head.text
    await head.send(f"nộp 11h {due}, họp 25/12")
    await head.tap("Dùng các thời hạn này")
    await run_on(stage, 2026, 11, 25)
    await run_on(stage, 2026, 11, 26)
    await head.send("/tasks")

    assert count_texts(head, "Chưa mở tự chấm") == is_missed
    assert len(stage.rows(Period)) == (not is_missed)
    assert ("Mở đợt" in head.card) == is_missed
