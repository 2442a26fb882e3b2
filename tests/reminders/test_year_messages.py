"""Over a year, each message says by when, no right lapses unannounced, and the head has peace."""

from collections import Counter
from email import message_from_bytes

import icalendar
import pytest

from bot.notifications.mail import MailServer, build_mail
from bot.sending.channel import Notification
from models.shared.dates import get_local_date
from tests.notifications.letters_helpers import DAY, make_template
from tests.reminders.year_messages_helpers import Year, play_first_half, play_second_half

ROUTINE = {"remind", "pass-on"}
on_each_channel = pytest.mark.parametrize("channel", ["mail", "zalo", "telegram"])


@pytest.fixture(scope="module")
def year(tmp_path_factory):
    folder = tmp_path_factory.mktemp("year")
    played = Year(make_template(folder), folder / "played")
    play_first_half(played)
    play_second_half(played)
    played.database.close()
    return played


def list_days(year, reader, channel, words):
    return [f"{one.at:%d/%m}" for one in year.read(reader, channel) if words in one.text]


def test_the_head_gets_at_most_thirty_mails(year):
    assert 0 < len(year.read("head", "mail")) <= 30


@on_each_channel
def test_the_head_gets_one_routine_message_a_day(year, channel):
    days = Counter(one.at.date() for one in year.read("head", channel) if ROUTINE & {*one.kinds})

    assert set(days.values()) == {1}


def test_a_mail_names_each_deadline_that_the_head_comes_to_in_time(year):
    reached = [
        duty
        for duty, (_, last_seen) in year.heads_duties.items()
        if get_local_date(last_seen) >= get_local_date(duty.due_at)
    ]
    untold = [
        duty.thing
        for duty in reached
        if not any(
            mail.at < duty.due_at and f"{get_local_date(duty.due_at):%d/%m}" in mail.text
            for mail in year.read("head", "mail")
        )
    ]

    assert len(reached) > 4
    assert untold == []


def test_no_duty_of_the_head_is_overdue_before_she_can_do_it(year):
    duties = year.heads_duties

    assert [duty.thing for duty, (arose, _) in duties.items() if duty.is_overdue(arose)] == []
    assert [f"{duty.due_at:%d/%m}" for duty in duties if duty.thing == "begin:2:open"] == ["11/12"]


@on_each_channel
def test_the_missing_sheets_come_first_on_the_deadlines_day(year, channel):
    [message] = [one for one in year.read("head", channel) if f"{one.at:%d/%m}" == "20/11"]

    assert "Cần đôn đốc các đơn vị: Bảng tự chấm điểm" in message.text[:70]
    assert "3 đơn vị chưa hoàn thành" in message.text


def test_every_routine_message_has_a_date_and_no_checkpoint(year):
    texts = [one.text for one in year.messages if {*one.kinds} <= ROUTINE]

    assert texts
    assert [text for text in texts if not DAY.search(text) or "Mã đối chiếu" in text] == []


@on_each_channel
def test_a_right_is_named_when_it_begins_and_reminded_once(year, channel):
    explaining, objecting = "23:59 ngày 10/12/2026", "17:00 ngày 16/12/2026"

    assert list_days(year, "late", channel, explaining) == ["07/12", "10/12"]
    assert list_days(year, "diligent", channel, explaining) == [], "its points were not changed"
    assert list_days(year, "diligent", channel, objecting) == ["11/12", "16/12"]
    assert list_days(year, "late", channel, "23:59 ngày 22/06/2026")[-2:] == ["18/06", "22/06"]


@on_each_channel
def test_a_unit_that_has_not_answered_hears_of_the_meeting_until_its_eve(year, channel):
    days = list_days(year, "late", channel, "08:00 ngày 15/01/2027")

    assert days == ["04/01", "08/01", "14/01"]


def test_a_meetings_mail_and_its_calendar_file_have_cluster_kind_time_and_venue_only(year):
    [sent] = [one for one in year.read("late", "mail") if f"{one.at:%d/%m}" == "04/01"]
    notification = Notification("a@b.vn", "", sent.text, "1", sent.at, calendars=sent.calendars)
    mail = build_mail(MailServer("localhost", 25, "thidua@tinh.gov.vn"), notification)
    text, file = message_from_bytes(mail.as_bytes()).get_payload()
    [event] = icalendar.Calendar.from_ical(file.get_payload(decode=True)).walk("VEVENT")

    assert text.get_payload(decode=True).decode() == sent.text
    assert file.get_content_type() == "text/calendar"
    assert event["summary"] == "Hội nghị tổng kết · Cụm thi đua số 10"
    assert event["dtstart"].to_ical() == b"20270115T010000Z"
    assert event["uid"].endswith(".thidua")
    assert f"Địa điểm: {event['location']}." in sent.text
    assert not event.keys() & {"DESCRIPTION", "URL"}


@on_each_channel
def test_a_meetings_reminder_names_the_venue_except_in_mail(year, channel):
    texts = [one.text for one in year.read("diligent", channel) if "Kính nhắc: Dự họp" in one.text]

    assert {"Địa điểm: " in text for text in texts} == {channel != "mail"}


def test_a_right_that_ends_first_leads_a_mail_whose_link_also_opens_the_required_task(year):
    [mail] = [one for one in year.read("late", "mail") if f"{one.at:%d/%m}" == "03/07"]

    assert "Kính nhắc: Xem bảng điểm và nêu ý kiến" in mail.text
    assert "Bảng điểm được biểu quyết thông qua thì thôi nhận ý kiến." in mail.text
    assert "• Dự họp “Hội nghị sơ kết”" in mail.text
    assert mail.text.endswith("/s/reminders.mine")


def test_the_head_is_not_asked_to_urge_or_excuse_her_own_unit(year):
    messages = year.read("head", "telegram")
    [appraisal] = [one for one in messages if f"{one.at:%d/%m}" == "25/11"]

    assert "Cũng chưa hoàn thành: Cục Quản lý thị trường và STC." in appraisal.text
    assert [one.text for one in messages if "Xin vắng" in one.buttons] == []
