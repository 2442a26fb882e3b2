"""The card of `/reminders`: the year, what will not happen, and days that are typed at it."""

import re
from datetime import date, time, timedelta

import pytest

from bot.turns.zalo_chat.text_menu import LONGEST
from handlers.intents.parsing.reminders import asks_for_list
from handlers.toolkit.grammar.sentence import Sentence
from models.people.tables import Membership, OpeningMode, Role, ScoringScope, Unit, UnitName
from models.reminders.actions.requested import schedule_units_reminder
from models.reminders.plan import load_reminder_schedule
from models.reminders.requested import Addressees, Matter
from models.reminders.rules.timing import Frequency, Rhythm
from models.reminders.tables import ReminderHold, ScheduleSetting
from models.scoring.tables import PeriodCode
from models.shared.duties import DutyKind
from models.year.rules.steps import make_moment_at_hour
from tests.autopilot.calendar_helpers import (
    call_conference,
    call_off,
    change_cluster,
    run_on,
    set_conference,
)
from tests.reminders.reminding_helpers import reminded, until
from tests.reminders.schedules_helpers import at_secretary
from tests.scoring.sheets.submission_helpers import presses, submits
from tests.year.calendar_helpers import Year
from tests.zalo.zalo_chat_helpers import start

SHEETS = "Mở tự chấm ngày 07/12, hạn nộp bảng 21/12"
USUAL_DAYS = "Nhắc ngày 14, 18 và 21/12; nếu trễ hạn: 22 và 23/12"


@pytest.fixture
async def head(stage):
    """It is Monday 9 November. Sheets are due on 21 December, for a meeting on 13 January."""
    head = await stage.head()
    change_cluster(stage, features="")
    set_conference(stage)
    await head.send("/lichnhac")
    return head


def schedule_for_units(stage, whom, text, day, timing=None):
    now = stage.clock()
    at = timing.find_next(now) if timing else make_moment_at_hour(day)
    Year(stage).does(lambda s, me: schedule_units_reminder(s, me, whom, text, at, now, timing))


def load_schedule(stage, kind=DutyKind.SHEET):
    schedule = stage.do(lambda session: load_reminder_schedule(session, 1, kind))
    return schedule.days, {step.hour for step in schedule.steps}


# -- the year --------------------------------------------------------------------------------------


@pytest.mark.in_ci
async def test_it_shows_the_reminders_of_a_period_that_will_open_by_itself(head):
    assert f"{SHEETS} · {USUAL_DAYS}" in head.card
    assert "Họp ngày 13/01/2027 · Nhắc ngày 06 và 12/01/2027" in head.card
    assert "Bot nhắc lúc 09:00." in head.card
    assert head.buttons == [
        "Đổi ngày, giờ nhắc",
        "Các mốc nhắc khác",
        "Bỏ qua, gửi ngay, hủy một lần nhắc",
        "🏠 Trang chính",
    ]


async def test_a_review_without_a_date_says_so_and_offers_to_set_it(stage):
    head = await stage.head()
    stage.clock.advance(make_moment_at_hour(date(2027, 4, 5)) - stage.clock())
    await head.send("/lichnhac")

    assert "Chưa chọn ngày nên bot chưa nhắc nộp bảng · Ngày 18/10 bot sẽ hỏi" in head.card
    assert "Dự kiến họp ngày 14/01/2028 · Nhắc ngày 07 và 13/01/2028" in head.card

    await head.tap("Chọn ngày tổng kết")
    await head.send("12/01/2028")
    await head.tap(head.buttons[0])
    await head.send("/lichnhac")

    assert "Họp ngày 12/01/2028" in head.card
    assert [label for label in head.buttons if "Chọn ngày" in label] == ["Chọn ngày sơ kết"]


@pytest.mark.parametrize(
    ("settings", "sentence", "remedy"),
    [
        ({"opening_mode": OpeningMode.UNDECIDED}, "không tự mở", "🗓 Mở đợt tự chấm điểm"),
        ({"scoring_scope": ScoringScope.NONE}, "không nộp bảng tự chấm", "Đổi ngày, giờ nhắc"),
        ({"reminds_of_reviews": False}, "Đã tắt nhắc theo lịch năm", "Việc bot tự làm"),
    ],
)
async def test_it_says_why_no_sheets_are_asked_for(stage, head, settings, sentence, remedy):
    change_cluster(stage, **settings)
    await head.send("/lichnhac")

    assert sentence in head.card
    assert "21/12" not in head.card
    assert head.buttons[0] == remedy


async def test_nothing_opens_by_itself_after_a_period_without_any_sheet(stage, head):
    stage.open_period(days=2, grace=0, code=PeriodCode.MID_YEAR)
    await stage.settle()
    await head.send("/lichnhac")
    assert SHEETS in head.card

    await stage.later(days=3)
    await head.send("/lichnhac")
    assert "không tự mở" in head.card


async def test_a_postponed_meeting_reminds_nobody(stage, head):
    call_off(Year(stage, 2026))
    await head.send("/lichnhac")

    assert "Hội nghị chưa có ngày nên bot chưa nhắc dự họp" in head.card
    assert head.buttons[0] == "Chọn ngày tổng kết"


async def test_the_invitation_to_a_review_counts_as_its_meeting(stage):
    member = await stage.joins("Kho bạc")
    await stage.head()
    call_conference(stage, date(2027, 1, 13))
    await stage.settle()
    await member.send("/lichnhac")

    assert "Họp ngày 13/01/2027 · Nhắc ngày 06" in member.card
    assert "giấy mời" not in member.card


async def test_a_member_sees_only_what_reaches_her(stage, head):
    leader = await stage.joins("Kho bạc")
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    for phone in (leader, officer):
        await phone.send("/lichnhac")

    assert USUAL_DAYS in officer.card
    assert "Nhắc ngày 18 và 21/12;" in leader.card
    assert "Cán bộ của đơn vị còn được nhắc sớm hơn" in leader.card
    assert "Mời họp" not in leader.card
    assert leader.buttons == ["🏠 Trang chính"]


async def test_a_unit_that_has_submitted_is_promised_no_more(stage, head):
    stage.open_period()
    member = await submits(stage)
    await member.send("/lichnhac")

    assert "Đơn vị không còn phải nộp bảng tự chấm" in member.card


async def test_a_snooze_takes_the_place_of_the_reminders_before_it(stage, head):
    member = await stage.joins("Kho bạc")
    stage.open_period()
    await member.send("nhắc tôi 10h ngày 18/11")
    await member.send("/lichnhac")

    assert "Nhắc ngày 20 và 23/11;" in member.card
    assert "10:00 thứ Tư 18/11 · Việc cần làm" in member.card


async def test_another_cluster_is_refused(stage):
    member = await stage.joins("Kho bạc")
    for route in ("reminders.plan:2", "reminders.list:2"):
        await presses(member, route)
        assert member.card.startswith("⚠️")


async def test_released_buttons_of_both_lists_lead_to_it(head):
    for route in ("reminders.pending", "reminders.plan:1:2"):
        await presses(head, route)
        assert SHEETS in head.card


async def test_a_question_when_somebody_is_reminded_opens_it(stage, head):
    member = await stage.joins("Kho bạc")
    questions = [
        (member, "khi nào tôi bị nhắc nộp bảng?"),
        (member, "bao gio toi duoc nhac"),
        (member, "bot sẽ nhắc tôi vào lúc nào?"),
        (member, "when will I be reminded?"),
        (head, "Năm nay khi nào các đơn vị được nhắc vậy?"),
        (head, "khi nào nhắc các đơn vị?"),
        (head, "when do the units get their reminders?"),
    ]
    wrong = {}
    for phone, text in questions:
        await phone.send("/start")
        await phone.send(text)
        if SHEETS not in phone.card:
            wrong[text] = phone.card[:120]

    assert wrong == {}


@pytest.mark.parametrize(
    "text",
    [
        "khi nào có điểm thì nhắc tôi",
        "khi nào được thì nhắc tôi",
        "8h mai nhắc tôi hỏi khi nào họp",
        "nhắc tôi lúc nào cũng được",
        "when the vote opens remind me",
    ],
)
def test_a_request_with_a_condition_is_no_such_question(text):
    assert not asks_for_list(Sentence.read(text))


# -- a cluster that begins in January --------------------------------------------------------------


@pytest.fixture
async def new_head(stage):
    """It is Monday 4 January 2027, and neither review of that year has a date."""
    stage.clock.advance(make_moment_at_hour(date(2027, 1, 4)) - stage.clock())
    head = await stage.head()
    change_cluster(stage, features="")
    await presses(head, "beginning.set:1:calendar-2027-start")
    await head.send("/lichnhac")
    assert "2026" not in head.card
    return head


async def test_chosen_days_show_while_no_sheet_is_due(stage, new_head):
    member = await stage.joins("Kho bạc")
    await new_head.send("trước 10 và 2 ngày, lúc 2 giờ chiều")
    await new_head.tap("Lưu")
    await member.send("/lichnhac")

    assert "Đã chọn: nhắc nộp bảng trước hạn 10 và 2 ngày, lúc 14:00." in new_head.card
    for phone in (new_head, member):
        assert "Dự kiến họp ngày 09/07 · Nhắc lúc 09:00 ngày 02 và 08/07" in phone.card
        assert "Bot nhắc lúc" not in phone.card


async def test_the_other_reminders_stand_in_order_and_with_their_years(stage, new_head):
    set_conference(stage, date(2027, 7, 9), PeriodCode.MID_YEAR)
    set_conference(stage, date(2028, 1, 21))
    schedule_for_units(stage, Addressees(1), "mang dấu", date(2028, 1, 14))
    await new_head.send("/lichnhac")

    others = new_head.card.partition("Các lời nhắc khác")[2]
    assert re.findall(r"\d\d/[\d/]+", others) == ["08/03", "25/06", "07/01/2028", "14/01/2028"]


@pytest.mark.parametrize(
    ("screen", "text", "start"),
    [
        ("/lichnhac", "14/1", "08:00 thứ Sáu 14/01/2028"),
        ("/lichnhac", "14h ngày 17/12", "14:00 thứ Sáu 17/12/2027"),
        ("/settings", "14/1 14:00", "14:00 thứ Sáu 14/01/2028"),
        ("/settings", "14/01/2028", "08:00 thứ Sáu 14/01/2028"),
    ],
)
async def test_the_review_that_she_has_chosen_gets_the_typed_day(new_head, screen, text, start):
    await new_head.send(screen)
    await new_head.send("chọn ngày tổng kết")
    assert "Hội nghị tổng kết" in new_head.card

    await new_head.send(text)
    assert "Các thời hạn: Tổng kết năm 2027" in new_head.card
    assert f"Hội nghị tổng kết: {start}" in new_head.card


async def test_the_deadline_of_that_review_lies_in_the_coming_december_too(new_head):
    await new_head.send("/lichnhac")
    await new_head.send("chọn ngày tổng kết")
    await new_head.send("nộp 3/12, họp 17/12")

    assert "Tự chấm điểm cuối năm: 23:59 thứ Sáu 03/12" in new_head.card
    assert "Hội nghị tổng kết: 08:00 thứ Sáu 17/12/2027" in new_head.card


async def test_the_calendar_reads_the_day_of_that_review_alike(new_head):
    await presses(new_head, "calendar.move:1:2027:year_review")
    await new_head.send("21/1")

    assert "21/01/2028" in new_head.card


async def test_an_overdue_year_end_keeps_its_year(stage):
    head = await stage.head()
    stage.open_period()
    stage.clock.advance(make_moment_at_hour(date(2027, 1, 20)) - stage.clock())
    for text in ("/settings", "chọn ngày tổng kết", "26/2"):
        await head.send(text)

    assert "Các thời hạn: Tổng kết năm 2026" in head.card
    assert "26/02/2027" in head.card


# -- requested reminders ---------------------------------------------------------------------------


@pytest.mark.in_ci
async def test_unsent_words_show_only_to_who_may_cancel_them(either_stage):
    stage = either_stage
    head = await stage.head()
    others = [await stage.joins("Kho bạc"), await at_secretary(stage)]
    words = "mang theo bảng điểm đã ký và con dấu của đơn vị"
    schedule_for_units(stage, Addressees(1), words, date(2026, 11, 13))
    for phone in (head, *others):
        await phone.send("/lichnhac")

    assert f"08:00 thứ Sáu 13/11, gửi các đơn vị · “{words}”" in head.card
    assert "08:00 thứ Sáu 13/11 · Lời nhắc của Cụm trưởng" in others[0].card
    assert "08:00 thứ Sáu 13/11, gửi các đơn vị\n" in others[1].card
    for phone in others:
        await presses(phone, "reminders.list:1")
        assert "mang theo" not in "".join(phone.texts)

    await head.tap("hủy một lần nhắc")
    await head.tap("08:00 thứ Sáu 13/11")
    await head.tap("Lịch nhắc")
    assert "13/11" not in head.card


async def test_a_member_sees_the_next_date_of_her_series_and_cancels_it(stage):
    member = await stage.joins("Kho bạc")
    await member.send("8h thứ hai hằng tuần nhắc tôi xem thư")
    await member.send("/lichnhac")
    assert "Thứ Hai hằng tuần, lần tới 08:00 thứ Hai 16/11 · “xem thư”" in member.card

    await member.tap("Hủy một lời nhắc")
    await member.tap("08:00 thứ Hai 16/11")
    await member.send("/lichnhac")
    assert "xem thư" not in member.card


async def test_the_head_is_told_if_her_reminder_would_find_nothing_due(stage, head):
    member = await stage.joins("Kho bạc")
    for day in (date(2026, 11, 20), date(2026, 12, 10)):
        schedule_for_units(stage, Addressees(1, matter=Matter.SHEET), "", day)
    for phone in (head, member):
        await phone.send("/lichnhac")

    assert "20/11, gửi đơn vị chưa xong · Hiện chưa có việc nào" in head.card
    assert "10/12, gửi đơn vị chưa xong\n" in head.card
    assert "20/11" not in member.card
    assert "10/12 · Nhắc nếu đơn vị chưa xong việc" in member.card


@pytest.mark.telegram  # the page has room for all
async def test_words_are_cut_short_only_to_make_room_for_every_line(stage, head):
    words = "mang theo bảng điểm đã ký và con dấu của đơn vị, " * 3 + "cảm ơn"
    for number in range(1, 11):
        schedule_for_units(stage, Addressees(1), words, date(2026, 11, 10 + number))
        if number == 3:
            await head.send("/lichnhac")
            assert head.card.count(f"“{words}”") == 3

    await head.send("/lichnhac")

    assert head.card.count("“mang theo bảng điểm đã ký và…”") == 10


def add_units(session, count):
    for number in range(count):
        unit = Unit(code=f"truong-{number}")
        session.add(unit)
        session.flush()
        name = f"Trường Trung học phổ thông Dân tộc nội trú số {number}"
        since = date(2026, 1, 1)
        session.add(UnitName(unit_id=unit.id, name=name, short_name=name, from_on=since))
        session.add(Membership(cluster_id=1, unit_id=unit.id, from_on=since))


@pytest.mark.parametrize("rhythm", [None, Frequency.QUARTERLY])
async def test_with_sixty_units_and_ten_reminders_it_is_one_message_in_zalo(stage, rhythm):
    chat = await (await start(stage)).join("Cục Thuế")
    stage.do(lambda session: add_units(session, 52))
    units = tuple(row.unit_id for row in stage.rows(Membership, cluster_id=1))
    stage.clock.advance(make_moment_at_hour(date(2027, 1, 4)) - stage.clock())
    set_conference(stage, date(2027, 7, 9), PeriodCode.MID_YEAR)
    set_conference(stage, date(2028, 1, 12))
    for number in range(1, 11):
        timing = rhythm and Rhythm(rhythm, number, time(8))
        day = date(2027, 2, 1) + timedelta(days=number)
        schedule_for_units(stage, Addressees(1, units[number:]), "📌 nhớ nộp " * 25, day, timing)

    for text in ("/lichnhac", "hủy lời nhắc"):
        await chat.send(text)
        assert len(chat.last.encode("utf-16-le")) // 2 <= LONGEST
        assert "📌" in chat.last
    await chat.send("/lichnhac")
    assert len(units) == 60
    assert chat.last.startswith("Lịch nhắc")
    assert chat.last.count("“") == (9 if rhythm else 10)  # a series takes a longer line


# -- skipping --------------------------------------------------------------------------------------


@pytest.mark.parametrize("is_restored", [False, True])
async def test_a_reminder_is_skipped_before_its_period_opens(stage, head, is_restored):
    member = await stage.joins("Kho bạc")
    await head.tap("Bỏ qua, gửi ngay")
    await head.tap("14/12")
    assert "📨 Nhắc ngay" not in head.buttons

    await head.tap("Bỏ lần nhắc")
    await run_on(stage, 2026, 11, 30)
    await run_on(stage, 2026, 12, 7)
    await head.send("/lichnhac")
    assert "Nhắc ngày 18 và 21/12; nếu trễ hạn: 22 và 23/12; sẽ bỏ qua: 14/12" in head.card

    if is_restored:
        for label in ("Bỏ qua, gửi ngay", "14/12", "Bỏ giữ lại"):
            await head.tap(label)
        assert not stage.rows(ReminderHold)
    await until(stage, 14, 9, month=12)
    assert len(reminded(member)) == is_restored


# -- typed days and hours --------------------------------------------------------------------------


@pytest.mark.in_ci
@pytest.mark.by_page_too
async def test_typed_days_and_hour_are_read_back_and_then_saved(stage, head):
    await head.send("/language")
    await head.tap("English")
    await head.send("/reminders")
    await head.send("10 and 2 days before, at 14:00")

    assert "their sheets 10 and 2 days before each deadline, at 14:00?" in head.card
    assert "Next: Fri 11 Dec and Fri 18 Dec." in head.card
    assert "No reminder comes on the deadline's day." in head.card
    assert not stage.rows(ScheduleSetting)

    await head.tap("Save")

    assert "Reminders at 14:00 on 11 and 18 Dec;" in head.card
    assert "Reminders at 09:00 on 6 and 12 Jan 2027" in head.card
    assert load_schedule(stage) == ((10, 2), {14})


READ_BACKS = {
    "trước 10 và 2 ngày, lúc 14h": "nộp bảng trước hạn 10 và 2 ngày, lúc 14:00?",
    "nhắc trước 10 ngày và 2 ngày lúc 2h chiều": "trước hạn 10 và 2 ngày, lúc 14:00?",
    "luc 14h, truoc 5 ngay": "trước hạn 5 ngày, lúc 14:00?",
    "nhắc các đơn vị trước 10 và 2 ngày": "trước hạn 10 và 2 ngày, lúc 09:00?",
    "remind the units 10 days and 2 days before the deadline": "10 và 2 ngày, lúc 09:00?",
    "10 and 2 days before, at 2 pm": "trước hạn 10 và 2 ngày, lúc 14:00?",
    "7, 0": "trước hạn 7 ngày và vào đúng ngày đó, lúc 09:00?",
    "at 8": "14, 7, 3 và 1 ngày và vào đúng ngày đó, lúc 08:00?",
    "đổi giờ nhắc sang 8 giờ": "vào đúng ngày đó, lúc 08:00?",
    "change the reminder time to 8am": "vào đúng ngày đó, lúc 08:00?",
    "3 days before the meeting": "dự họp trước ngày họp 3 ngày, lúc 09:00?",
    "trước hội nghị 5 và 1 ngày": "dự họp trước ngày họp 5 và 1 ngày, lúc 09:00?",
    "nhắc trước 10 ngày và 2 ngày, vào buổi chiều nhé": "trước hạn 10 và 2 ngày, lúc 14:00?",
    "trước 10 và 2 ngày, buổi chiều": "trước hạn 10 và 2 ngày, lúc 14:00?",
    "nhắc họp trước 7 và 1 ngày, lúc 14h": "trước ngày họp 7 và 1 ngày, lúc 14:00?",
    "doi lich nhac thanh truoc 7 va 3 ngay luc 3h": "trước hạn 7 và 3 ngày, lúc 15:00?",
    "remind 10 days and 2 days before, in the afternoon please": "10 và 2 ngày, lúc 14:00?",
    "10 and 2 days before, afternoon": "trước hạn 10 và 2 ngày, lúc 14:00?",
    "meeting reminders 7 and 1 days before, at 2pm": "trước ngày họp 7 và 1 ngày, lúc 14:00?",
    "remind of meetings 7 and 1 days before, at 14:00": "trước ngày họp 7 và 1 ngày, lúc 14:00?",
    "change the reminder schedule to 7 and 3 days before at 3": "hạn 7 và 3 ngày, lúc 15:00?",
    "90 days before": "⚠️ Đồng chí nhập",
    "trước 1 tuần": "nộp bảng trước hạn 7 ngày, lúc 09:00?",
    "nhắc trước hai tuần và 3 ngày, lúc 8h": "trước hạn 14 và 3 ngày, lúc 08:00?",
    "2 and 1 weeks before the meeting": "trước ngày họp 14 và 7 ngày, lúc 09:00?",
    "1 week before and on the day": "trước hạn 7 ngày và vào đúng ngày đó",
    "nhắc ngày 11 và 14/12": "nộp bảng trước hạn 10 và 7 ngày, lúc 09:00?",
    "11 and 18 Dec, at 14:00": "trước hạn 10 và 3 ngày, lúc 14:00?",
    "nhắc họp ngày 30/12 và 6/1": "trước ngày họp 14 và 7 ngày, lúc 09:00?",
    "nhắc ngày 14 và 22/12": "⚠️ Đồng chí nhập",
    "nhắc ngày 31/11": "⚠️ Đồng chí nhập",
    "nhắc tôi ngày 14/12 xin chữ ký": "09:00 thứ Hai 14/12",
    "nhắc cả cụm 1 tuần trước hội nghị tổng kết": "Nhắc tất cả các đơn vị dự họp",
    "ngày 25 hằng tháng nhắc tôi nộp báo cáo": "25/11",
    "14:30": "từ 7:00 đến 20:00",
    "trước 3 ngày, lúc 22h": "từ 7:00 đến 20:00",
    "nhắc tôi lúc 14h xin chữ ký": "14:00 thứ Hai 09/11",
    "khi nào họp tổng kết": "13/01",
}


async def test_each_wording_is_read_back_or_refused_and_saves_nothing(stage, head):
    wrong = {}
    for text, expected in READ_BACKS.items():
        await head.send("/lichnhac")
        await head.send(text)
        if expected not in head.card:
            wrong[text] = head.card[:120]

    assert wrong == {}
    assert not stage.rows(ScheduleSetting)


@pytest.mark.parametrize(
    ("route", "text", "read_back"),
    [
        (
            "ladders.show:1:meeting",
            "nhắc họp trước 7 và 1 ngày, lúc 14h",
            "họp 7 và 1 ngày, lúc 14",
        ),
        ("ladders.show:1:meeting", "trước 5 ngày", "trước ngày họp 5 ngày, lúc 09:00?"),
        ("ladders.show:1:sheet", "trước 5 ngày", "trước hạn 5 ngày, lúc 09:00?"),
        (
            "home.show",
            "doi lich nhac thanh truoc 7 va 3 ngay luc 3h",
            "hạn 7 và 3 ngày, lúc 15:00?",
        ),
    ],
)
async def test_a_change_is_also_read_back_beside_the_card(stage, head, route, text, read_back):
    await presses(head, route)
    await head.send(text)

    assert read_back in head.card
    assert not stage.rows(ScheduleSetting)


@pytest.mark.parametrize("text", ["đổi ngày họp 20/12", "hạn nộp 14/12", "nhắc cả cụm ngày 14/12"])
async def test_the_date_of_an_event_or_of_one_more_reminder_is_no_schedule(head, text):
    await head.send(text)

    assert "Lưu" not in head.buttons


async def test_the_question_for_the_hour_saves_no_part_of_the_day(stage, head):
    await presses(head, "ladders.hours:1:sheet")
    await head.send("buổi chiều")

    assert not stage.rows(ScheduleSetting)


async def test_the_schedule_says_that_late_reminders_end_with_late_sheets(head):
    await head.tap("Đổi ngày, giờ nhắc")

    assert "Hết thời gian nhận nộp muộn thì bot thôi nhắc." in head.card


async def test_the_last_typed_day_reaches_a_leader_who_has_an_officer(stage, head):
    leader = await stage.joins("Kho bạc")
    await stage.joins("Kho bạc", Role.OFFICER)
    await head.send("10, 3")
    await head.tap("Lưu")
    await leader.send("/lichnhac")

    assert "Nhắc ngày 18/12;" in leader.card


async def test_only_the_head_changes_the_days(stage, head):
    for phone in (await stage.joins("Kho bạc"), await at_secretary(stage)):
        await phone.send("/lichnhac")
        await phone.send("trước 10 và 2 ngày")
        assert "Lưu" not in phone.buttons

        await presses(phone, "ladders.save:1:sheet:10,2:14")
        assert "⚠️" in phone.card
    assert not stage.rows(ScheduleSetting)


async def test_in_zalo_a_new_head_finds_the_days_and_moves_them_in_two_halves(stage):
    chat = await (await start(stage)).join("Cục Thuế")
    change_cluster(stage, features="")
    set_conference(stage)
    await chat.send("khi nào bot nhắc các đơn vị")
    assert USUAL_DAYS in chat.last

    for text in ("10, 2", "14h", "ok"):
        await chat.send(text)
    assert not stage.rows(ScheduleSetting)

    await chat.send("lưu")
    assert "Nhắc lúc 14:00 ngày 11 và 18/12" in chat.last
    assert load_schedule(stage) == ((10, 2), {14})


@pytest.mark.parametrize(
    "typed",
    [
        "5 days before and on the day",
        "trước 5 ngày và đúng ngày",
        "nhắc các đơn vị trước 5 ngày và vào ngày hết hạn",
        "nhắc trước 5 ngày và đúng ngày, lúc 9h",
    ],
)
async def test_the_day_of_the_deadline_can_be_named_in_words(stage, typed):
    head = await stage.head()
    await head.send("/reminders")
    await head.send(typed)
    await head.tap("Lưu")

    [setting] = stage.rows(ScheduleSetting)
    assert [step["days"] for step in setting.rungs] == [5, 0]
