"""The head plans a review by the sheets' deadline and the meeting's day; the rest follows."""

import pytest

from models.scoring.queries.sheet_deadlines import compute_late_limit
from models.scoring.tables import PeriodCode
from models.shared.dates import convert_to_local
from models.year.queries.review_deadlines import load_current_schedule
from models.year.rules.review_deadlines import Milestone
from models.year.tables import CalendarStep
from tests.meetings.meetings import Gathering
from tests.year.calendar_helpers import Year
from tests.year.rules.schedule_helpers import at
from tests.year.schedule_talk_helpers import move_clock
from tests.zalo.zalo_chat_helpers import start

ADOPT = "Dùng các thời hạn này"
BOTH = "nộp 8/12, họp 25/12"
NO_ROOM = "không đủ ngày nhận nộp muộn"


async def type_dates(stage, *texts):
    move_clock(stage, "23/11 09:00")
    head = await stage.head()
    await stage.later(seconds=0)
    await head.tap_data("schedule.day:1:TK:2026")
    for text in texts:
        await head.send(text)
    return head


async def plan(stage, *texts):
    head = await type_dates(stage, *texts)
    await head.tap(ADOPT)
    return head


async def open_scoring(head):
    await head.tap_data("period.preview:1:2026:TK:20261208T1659Z:2")
    await head.tap(head.buttons[0])


def read_schedule(stage):
    return stage.do(lambda session: load_current_schedule(session, 1, 2026, PeriodCode.YEAR_END))


def read_days(stage):
    """Return the days of the deadline, the last late sheet, the last objection and the meeting."""
    schedule = read_schedule(stage)
    stages = (Milestone.SCORING, Milestone.LATE, Milestone.OBJECTIONS)
    moments = (*(schedule.deadlines[milestone] for milestone in stages), schedule.conference_at)
    return " ".join(f"{convert_to_local(moment):%d/%m}" for moment in moments)


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    "texts", [[BOTH], ["25/12", "hạn nộp 8/12"], ["nộp 8/12, họp 21/12", "25/12"]]
)
async def test_both_dates_are_read_back_and_then_stored(stage, texts):
    head = await type_dates(stage, *texts)

    assert all(day in head.card for day in ("08/12", "10/12", "25/12"))
    assert "Thẩm định" not in head.card
    assert not stage.rows(CalendarStep)

    await head.tap(ADOPT)

    assert read_days(stage) == "08/12 10/12 23/12 25/12"


async def test_both_dates_are_given_in_zalo(stage):
    move_clock(stage, "23/11 09:00")
    head = await (await start(stage)).join("Cục Thuế")
    for text in ("chọn ngày tổng kết", "25/12", "hạn nộp 8/12"):
        await head.send(text)

    assert all(day in head.last for day in ("08/12", "10/12", "25/12"))

    await head.choose(ADOPT)

    assert read_days(stage) == "08/12 10/12 23/12 25/12"


async def test_a_deadline_that_came_first_stays_when_the_meeting_is_dated(stage):
    head = await type_dates(stage, "hạn nộp 8/12")
    await head.tap(head.buttons[0])

    assert read_schedule(stage).conference_at != at("08/12 08:00")

    await head.tap_data("schedule.day:1:TK:2026")
    await head.send("25/12")
    await head.tap(ADOPT)

    assert read_days(stage) == "08/12 10/12 23/12 25/12"


@pytest.mark.parametrize(
    ("order", "days"),
    [
        ("hạn nộp 11/12", "11/12 15/12 23/12 25/12"),
        ("lùi hội nghị tổng kết sang 30/12", "08/12 10/12 28/12 30/12"),
        ("nộp 11/12, họp 30/12", "11/12 15/12 28/12 30/12"),
    ],
)
async def test_an_order_moves_only_the_dates_that_it_names(stage, order, days):
    head = await plan(stage, BOTH)
    await head.send(order)

    assert read_days(stage) == "08/12 10/12 23/12 25/12"

    await head.tap(ADOPT)

    assert read_days(stage) == days


@pytest.mark.parametrize(("is_told", "days"), [(True, "07/12 09/12"), (False, "08/12 10/12")])
async def test_a_derived_deadline_follows_the_meeting_until_it_is_told(stage, is_told, days):
    if is_told:
        await stage.joins("Kho bạc")
    head = await plan(stage, "25/12")
    await head.send("lùi hội nghị tổng kết sang 30/12")

    assert ("Đổi hạn nộp sang thứ Ba 08/12" in " ".join(head.buttons)) is is_told

    await head.tap(ADOPT)

    assert read_days(stage) == f"{days} 28/12 30/12"


async def test_the_deadline_is_not_offered_to_move_to_its_own_day(stage):
    head = await plan(stage, "nộp 8/12, họp 25/12")

    await head.send("lùi hội nghị tổng kết sang 30/12")

    assert ADOPT in " ".join(head.buttons)
    assert "Đổi hạn nộp" not in " ".join(head.buttons)


async def test_a_told_deadline_that_no_longer_fits_is_named_before_it_moves(stage):
    head = await plan(stage, BOTH)
    await head.send("dời hội nghị tổng kết sang 7/12")

    assert "thay cho hạn cũ là 23:59 ngày 08/12" in head.card


@pytest.mark.in_ci
async def test_a_deadline_that_is_moved_in_the_calendar_keeps_its_late_days(stage):
    head = await plan(stage, "25/12")
    await head.tap_data("calendar.move:1:2026:year_report")
    await head.send("16/12")

    assert NO_ROOM not in head.card

    await head.tap(ADOPT)

    assert read_days(stage) == "16/12 18/12 24/12 25/12"
    schedule = read_schedule(stage)
    assert schedule.fit_grace_days(schedule.deadlines[Milestone.SCORING], 10) == 2


async def test_late_days_and_stages_that_do_not_fit_are_named(stage):
    head = await type_dates(stage, "nộp 23/12, họp 25/12")

    assert NO_ROOM in head.card
    assert "không còn thời gian để thẩm định" not in head.card

    await head.send("nộp 24/12")

    assert "không còn thời gian để thẩm định" in head.card


async def test_a_typed_day_for_the_appraisal_is_named_before_it_moves(stage):
    move_clock(stage, "23/11 09:00")
    head = await stage.head()
    await head.tap_data("calendar.move:1:2026:appraisal")
    await head.send("4/12")
    await head.tap(head.buttons[0])
    await head.send(BOTH)

    assert "Thẩm định bảng tự chấm điểm: thay cho hạn cũ là 23:59 ngày 04/12" in head.card


async def test_a_deadline_after_the_meeting_is_refused(stage):
    head = await type_dates(stage, "25/12", "hạn nộp 28/12")

    assert "Hạn nộp phải trước hội nghị" in head.text
    assert not stage.rows(CalendarStep)


@pytest.mark.parametrize("route", ["period.move:1", "schedule.day:1:TK:2026"])
@pytest.mark.parametrize(("due", "late"), [("09/12", "11/12"), ("11/12", "15/12")])
async def test_a_moved_deadline_has_two_working_days_for_late_sheets(stage, route, due, late):
    head = await plan(stage, BOTH)
    await open_scoring(head)

    await head.tap_data(route)
    await head.send(f"hạn nộp {due}")
    assert late in head.card
    await head.tap(head.buttons[0])

    assert read_days(stage) == f"{due} {late} 23/12 25/12"


async def test_the_stages_and_late_days_follow_an_open_period(either_stage):
    stage = either_stage
    head = await plan(stage, BOTH)
    planned = read_schedule(stage).deadlines
    await open_scoring(head)

    assert read_schedule(stage).deadlines == planned

    await head.send("hạn nộp 16/12")
    await head.tap(head.buttons[0])
    period = stage.period()
    until = compute_late_limit(period.due_at, period.grace_days, period.late_until)

    assert read_days(stage) == "16/12 18/12 24/12 25/12"
    assert read_schedule(stage).deadlines[Milestone.APPRAISAL] > until


async def test_the_stages_follow_an_invitation_for_another_day(stage):
    await plan(stage, BOTH)
    Gathering(stage, starts_at=at("30/12 08:00"))

    assert read_days(stage) == "08/12 10/12 28/12 30/12"


async def test_a_stage_between_the_two_dates_is_not_moved_singly(stage):
    head = await plan(stage, BOTH)
    await head.tap_data(f"calendar.move:{Year(stage, 2026).at('appraisal')}")

    assert "được tính theo hạn nộp và ngày họp" in head.text


async def test_a_member_plans_nothing(stage):
    await plan(stage, BOTH)
    member = await stage.joins("Kho bạc")
    await member.tap_data("schedule.due:1:20261211T1659Z")
    await member.send("nộp 11/12, họp 30/12")

    assert ADOPT not in " ".join(member.buttons)
    assert read_days(stage) == "08/12 10/12 23/12 25/12"


@pytest.mark.parametrize("state", ["planned", "called"])
async def test_a_deadline_beside_a_venue_never_moves_the_meeting(stage, state):
    head = await plan(stage, BOTH)
    if state == "called":
        Gathering(stage, starts_at=at("25/12 08:00"))
        await stage.later(minutes=1)
    await head.send("hạn nộp lùi sang 15/12, họp ở Sở Nội vụ")

    assert "chưa rõ ý “hạn nộp lùi sang 15/12”" in head.card
    assert "thứ Ba 15/12" not in head.card


@pytest.mark.parametrize(
    ("text", "title", "start"),
    [
        ("mời họp ở hội trường Sở Nội vụ", "Hội nghị tổng kết", "08:00 thứ Sáu 18/12"),
        ("mời họp tổng kết ở hội trường Sở Nội vụ", "Hội nghị tổng kết", "08:00 thứ Sáu 18/12"),
        ("mời họp 14h 18/12 ở hội trường Sở Nội vụ", "Hội nghị tổng kết", "14:00 thứ Sáu 18/12"),
        ("mời họp 14h 1/12 ở hội trường Sở Nội vụ", "Hội nghị chuyên đề", "14:00 thứ Ba 01/12"),
        ("mời họp giao ban ở hội trường Sở Nội vụ", "Họp giao ban", "Ngày nào?"),
    ],
)
async def test_an_invitation_takes_what_is_not_said_from_the_calendar(stage, text, title, start):
    head = await plan(stage, "nộp 4/12, họp 18/12")
    await head.send(text)

    assert title in head.card
    assert start in head.card
