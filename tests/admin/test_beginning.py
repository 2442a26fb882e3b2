"""Set-up asks what comes next, and a wrong answer can be corrected until a sheet is begun."""

from datetime import date
from functools import partial
from io import BytesIO

import pytest
from openpyxl import load_workbook

from models.admin.tables import AdminRole
from models.criteria.tables import CriteriaSet, SetState
from models.people.rules.beginning import list_beginnings
from models.people.tables import Cluster, Office, OfficeTerm
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.dates import get_local_date
from models.voting.tables import Motion
from models.year.queries.beginning import load_beginning
from models.year.rules.steps import DateSource, make_moment_at_hour
from models.year.tables import CalendarStep
from tests.admin.clerk import CODE, NAME, UNITS, Clerk
from tests.admin.clusters_helpers import join, set_up
from tests.databases import CLUSTER
from tests.meetings.meetings import Gathering
from tests.scoring.way import PeriodDriver

JANUARY = date(2027, 1, 4)
GONE = "Lựa chọn này không còn hiệu lực"
ADOPT = "Dùng các thời hạn này"


async def come_on(admin, day):
    admin.stage.moment = make_moment_at_hour(day)
    await admin.sign_in()


def list_own(stage, table, **equals):
    return stage.rows(table, cluster_id=stage.rows(Cluster, code=CODE)[0].id, **equals)


def list_conferences(stage):
    return [
        (row.year, row.code, get_local_date(row.at))
        for row in list_own(stage, CalendarStep, source=DateSource.CALENDAR)
        if row.code in ("signing", "mid_review", "year_review")
    ]


def read_choice(stage, code=CODE):
    cluster_id = stage.rows(Cluster, code=code)[0].id
    return stage.do(lambda session: load_beginning(session, cluster_id)).key


async def tap_each(phone, *labels):
    for label in labels:
        await phone.tap(label)


@pytest.mark.parametrize(
    ("month", "calendar", "school"),
    [
        (1, "2026-review 2027-start", "2026-start 2026-review"),
        (4, "2027-start 2027-review", "2026-start 2026-review"),
        (6, "2027-start 2027-review", "2026-review 2027-start"),
        (10, "2027-review 2028-start", "2026-review 2027-start"),
    ],
)
def test_each_kind_of_year_offers_a_start_and_a_review(month, calendar, school):
    assert [choice.key for choice in list_beginnings(date(2027, month, 4))] == [
        *(f"calendar-{choice}" for choice in calendar.split()),
        *(f"school-{choice}" for choice in school.split()),
    ]


async def test_a_launch_in_february_is_no_review(admin):
    await come_on(admin, JANUARY)
    await set_up(admin, "26/02/2027", "Ký kết", next="calendar-2027-start")
    await admin.open(f"/cum/{CODE}")

    assert list_conferences(admin.stage) == [(2027, "signing", date(2027, 2, 26))]
    assert [table.year for table in list_own(admin.stage, CriteriaSet)] == [2027]
    assert "26/02/2027" in admin.words


async def test_a_day_that_was_given_to_the_wrong_conference_leaves_it(admin):
    await come_on(admin, JANUARY)
    codes = await set_up(admin, "26/02/2027", "Hội nghị sơ kết", next="calendar-2027-start")
    head = await join(admin.stage, codes[0])
    await head.send("/start")
    await head.send("dời hội nghị sang 26/2")
    await head.tap("Ký kết")
    assert "Ngày đã chọn cho “Hội nghị sơ kết” sẽ được bỏ" in head.card

    await head.tap(head.buttons[0])

    assert list_conferences(admin.stage) == [(2027, "signing", date(2027, 2, 26))]
    assert list_own(admin.stage, CalendarStep, code="mid:objections") == []


async def test_moving_a_conference_out_of_its_year_makes_no_second_one(admin):
    await come_on(admin, JANUARY)
    codes = await set_up(admin, "26/02/2027", next="calendar-2026-review")
    head = await join(admin.stage, codes[0])
    await head.send("/start")
    await head.tap("Sửa ngày hội nghị")
    await head.send("15/12/2027")
    assert "đến 31/03/2027" in head.card

    await head.send("5/3")
    await head.tap(ADOPT)

    assert list_conferences(admin.stage) == [(2026, "year_review", date(2027, 3, 5))]
    assert [table.year for table in list_own(admin.stage, CriteriaSet)] == [2026]


async def test_a_school_enters_its_may_conference_in_autumn(either_admin):
    stage = either_admin.stage
    codes = await set_up(either_admin, "25/05/2027", next="school-2026-start")
    head = await join(stage, codes[0])
    await head.send("/start")
    await head.send("dời hội nghị sang 14/1/2027")
    assert "Sơ kết học kỳ I năm học 2026–2027" in head.card

    await head.tap(ADOPT)

    assert sorted(list_conferences(stage)) == [
        (2026, "mid_review", date(2027, 1, 14)),
        (2026, "year_review", date(2027, 5, 25)),
    ]
    (term,) = list_own(stage, OfficeTerm, office=Office.HEAD)
    assert (term.from_on, term.to_on) == (date(2026, 8, 1), date(2027, 7, 31))


@pytest.mark.parametrize("day", [25, 27])
async def test_changing_a_conferences_kind_leaves_one_conference(admin, day):
    await come_on(admin, JANUARY)
    codes = await set_up(admin, "25/05/2027", "Hội nghị sơ kết", next="calendar-2027-start")
    head = await join(admin.stage, codes[0])
    await head.send("/start")
    await head.send(f"dời hội nghị sơ kết sang {day}/5")
    await tap_each(head, "Đổi sang: Tổng kết", ADOPT)

    assert list_conferences(admin.stage) == [(2027, "year_review", date(2027, 5, day))]
    assert list_own(admin.stage, CalendarStep, code="mid:objections") == []


async def test_a_cluster_that_prepares_next_year_works_at_once(admin):
    codes = await set_up(admin, "15/12/2027", next="calendar-2027-start")
    head = await join(admin.stage, codes[0])
    await head.send("/start")
    await head.send("dời hội nghị tổng kết sang 17/12/2027")
    await head.tap(ADOPT)

    assert list_conferences(admin.stage) == [(2027, "year_review", date(2027, 12, 17))]


async def test_the_head_corrects_the_year_after_a_vote(either_admin):
    stage = either_admin.stage
    await come_on(either_admin, JANUARY)
    codes = await set_up(either_admin, "15/12/2027", next="calendar-2027-start")
    head = await join(stage, codes[0])
    member = await join(stage, codes[1])
    await head.send("/bieuquyet Góp quỹ 2 triệu?")
    await head.tap("Mở biểu quyết")
    (vote,) = list_own(stage, Motion)

    await head.tap_data(f"repairs.list:{vote.cluster_id}")
    await tap_each(head, "Đổi năm thi đua", "Tổng kết năm 2026", "Đổi năm thi đua")
    await stage.later(seconds=5)
    assert list_conferences(stage) == []
    assert sum("không còn áp dụng" in text for text in member.texts) == 1

    await head.tap_data(f"schedule.day:{vote.cluster_id}")
    await head.send("28/1")
    await head.tap(ADOPT)

    assert list_conferences(stage) == [(2026, "year_review", date(2027, 1, 28))]
    assert [x.year for x in list_own(stage, CriteriaSet, state=SetState.ADOPTED)] == [2026]
    assert {term.to_on for term in list_own(stage, OfficeTerm)} == {date(2026, 12, 31)}
    assert list_own(stage, Motion) == [vote]


async def test_the_administrator_corrects_the_year_and_an_unused_period_goes(admin):
    await come_on(admin, JANUARY)
    codes = await set_up(admin, "29/01/2027", next="calendar-2026-review")
    head = await join(admin.stage, codes[0])
    await head.send("/start")
    await tap_each(head, "Mở đợt", "✅ Mở đợt")
    desk = await Clerk(admin.stage, admin.url).sign_in(AdminRole.DESK)
    await desk.post(f"/cum/{CODE}/nam", next="calendar-2027-start")
    await admin.post(f"/cum/{CODE}/nam", next="calendar-2031-start")
    assert read_choice(admin.stage) == "calendar-2026-review"

    await admin.open(f"/cum/{CODE}")
    await admin.press("Năm thi đua")
    await admin.press("Đổi năm thi đua", next="calendar-2027-start")
    await admin.send_again()

    assert "Phát động hoặc sơ kết năm 2027" in admin.words
    assert [period.stage for period in list_own(admin.stage, Period)] == [Stage.CANCELLED]
    assert [x.year for x in list_own(admin.stage, CriteriaSet, state=SetState.ADOPTED)] == [2027]


async def test_the_choice_stands_while_units_are_invited_and_once_a_sheet_is_begun(admin):
    stage = admin.stage
    Gathering(stage)
    await admin.post(f"/cum/{CLUSTER}/nam", next="school-2026-start")
    assert "hủy việc đó trước" in admin.words

    PeriodDriver(stage).submit_all(but=range(1, 8))
    await admin.post(f"/cum/{CLUSTER}/nam", next="school-2026-start")
    head = await stage.head()
    await head.tap_data("beginning.ask:1")

    assert "không đổi năm thi đua được nữa" in admin.words
    assert "không đổi năm thi đua được nữa" in head.card
    assert read_choice(stage, CLUSTER) == "calendar-2026-start"


async def test_no_cluster_is_made_by_a_form_that_does_not_say_what_comes_next(admin):
    await come_on(admin, JANUARY)
    await admin.open("/tao-cum")
    await admin.press("Tiếp tục", name=NAME, units=UNITS)
    await admin.press("Tạo cụm", next="", year="2026")

    assert GONE in admin.words
    assert admin.stage.rows(Cluster, code=CODE) == []


async def test_a_date_is_taken_only_with_the_conference_that_was_shown(admin):
    await come_on(admin, JANUARY)
    day = date(2027, 1, 29)
    await admin.create(next="calendar-2026-review")
    confirm = partial(
        admin.post,
        f"/hoi-nghi?cum={CODE}",
        day="29/1",
        confirmed=make_moment_at_hour(day).isoformat(),
    )
    await confirm()

    assert GONE in admin.words
    assert list_conferences(admin.stage) == []

    await confirm(shown="2026-year_review")

    assert list_conferences(admin.stage) == [(2026, "year_review", day)]


async def test_the_desk_and_its_workbook_name_a_schools_year_among_others(admin):
    await admin.create(next="school-2026-start")
    await admin.open()
    assert f"{NAME} (2026–2027)" in admin.words

    workbook = load_workbook(BytesIO((await admin.press("Excel")).content))

    assert f"{NAME} (2026–2027)" in [row[0] for row in workbook.active.values]
