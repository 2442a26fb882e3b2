"""Talks about reminders: who is reminded, when, in which words, and when it stops."""

from datetime import timedelta

import pytest

from handlers.routing_tables import on
from models.people.tables import Role
from models.shared.messaging_tables import Alarm, Letter, LetterState
from tests.reminders.reminding_helpers import DUE_IN, reminded, until
from tests.scoring.sheets.submission_helpers import submits


async def test_three_days_before_only_the_officers_of_units_that_owe_are_reminded(stage):
    await stage.head()
    stage.open_period(DUE_IN - 3)  # a Friday: no two steps fall together
    officers = [await stage.joins(unit, Role.OFFICER) for unit in ("Kho bạc", "Cục Thống kê")]
    leader = await stage.joins("Kho bạc")
    done = await submits(stage, "Cục Hải quan")
    await until(stage, 17, 9)

    assert [len(reminded(officer)) for officer in officers] == [1, 1]  # the 16th's is overtaken
    assert reminded(leader) == reminded(done) == []
    assert "còn 3 ngày" in reminded(officers[0])[-1]
    assert "Kho bạc Nhà nước chưa nộp bảng tự chấm điểm" in reminded(officers[0])[-1]


@pytest.mark.by_page_too
async def test_the_button_opens_the_sheet_and_the_old_message_then_says_that_it_is_done(stage):
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 16, 9)
    message = officer.from_bot[-1].id
    await officer.tap("Tự chấm điểm", message_id=message)

    assert "I.1.1 · tối đa 100 điểm" in officer.card

    await submits(stage, "Kho bạc")

    assert "✅ Đã xong: Bảng tự chấm điểm" in officer.chat.posts[message].data["text"]
    assert "Tự chấm điểm" not in str(officer.chat.posts[message].data["reply_markup"])
    before = len(officer.texts)
    await until(stage, 20, 9)
    assert not reminded(officer)[1:]
    assert len(officer.texts) == before


@pytest.mark.slow
async def test_of_several_reminders_only_the_last_says_that_it_is_done(stage):
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    for day in (16, 20, 23):
        await until(stage, day, 9)
    messages = [post.id for post in officer.from_bot if "hạn cuối" in post.data["text"]]
    messages += [post.id for post in officer.from_bot if "Kính nhắc" in post.data["text"]]
    assert len(messages) == 3

    await submits(stage, "Kho bạc")

    texts = [officer.chat.posts[message_id].data["text"] for message_id in sorted(messages)]
    assert texts[0].startswith("Đã nhắc hôm thứ Hai 16/11: Bảng tự chấm điểm")
    assert texts[1].startswith("Đã nhắc hôm thứ Sáu 20/11: Bảng tự chấm điểm")
    assert texts[2].startswith("✅ Đã xong: Bảng tự chấm điểm")


async def test_a_sheet_that_was_never_handed_in_is_not_called_done(stage):
    head = await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN, grace=2)  # until the 23rd, taken until the 25th
    await until(stage, 25, 9)  # the 24th is a holiday
    message = officer.from_bot[-1].id

    assert "Sau 23:59 ngày 25/11/2026 sẽ không nhận bảng nữa" in officer.text

    await until(stage, 26, 9)

    text = officer.chat.posts[message].data["text"]
    assert "❌ CHƯA NỘP: Bảng tự chấm điểm" in text
    assert "không được xếp hạng" in text
    assert "Đã xong" not in "".join(officer.texts)
    assert "liên hệ ngay" in text
    assert "Đơn vị thiếu bảng tự chấm điểm không được xếp hạng" in "".join(head.texts)
    assert "liên hệ ngay" not in "".join(head.texts)


@pytest.mark.telegram
async def test_a_person_who_put_it_off_is_reminded_again_then_and_only_if_it_is_still_owed(stage):
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 20, 9)
    message = officer.from_bot[-1].id
    await officer.tap("Nhắc sau 3 giờ", message_id=message)

    assert "Sẽ nhắc đồng chí lúc 12:00 thứ Sáu 20/11" in officer.card

    await officer.tap("Nhắc sau 3 giờ", message_id=message)
    await until(stage, 20, 11, 59)
    assert len(reminded(officer)) == 1
    await until(stage, 20, 12, 1)
    assert len(reminded(officer)) == 2

    await officer.tap("Nhắc sáng mai")
    assert "09:00 thứ Hai 23/11.\nVì ngày mai là ngày nghỉ." in officer.card
    await submits(stage, "Kho bạc")
    await until(stage, 23, 9, 1)
    assert len(reminded(officer)) == 0  # both messages say by now that it is done
    snoozes = [row for row in stage.rows(Letter, kind="remind") if "promised" in row.params]
    assert sorted(row.state for row in snoozes) == [LetterState.DROPPED, LetterState.SENT]


async def test_an_urgent_reminder_cannot_be_snoozed(stage):
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 23, 16)

    assert [label for label in officer.buttons if "⏰" in label] == ["⏰ Nhắc sau 3 giờ"]

    await officer.tap_data("reminders.snooze:morning")

    assert "không thể lùi thêm" in officer.card


@pytest.mark.telegram
async def test_a_snooze_into_the_night_says_why_it_ends_in_the_morning(stage):
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 16, 20, 1)
    await officer.tap("Nhắc sau 3 giờ")

    assert "07:00 thứ Ba 17/11.\nVì trước đó là giờ yên lặng" in officer.card


async def test_a_reminder_due_at_night_comes_in_the_morning(stage):
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 19, 23)  # the 16th's step is late, and it is night

    assert reminded(officer) == []

    await until(stage, 20, 7)

    assert len(reminded(officer)) == 1
    assert reminded(officer)[0].endswith("Hạn: 23:59 ngày 23/11/2026 (còn 3 ngày)")


@pytest.mark.telegram  # two processes, of which a page has one
async def test_after_nine_days_off_the_latest_step_comes_once(stage):
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await stage.end()
    stage.clock.advance(timedelta(days=9, hours=6))  # the 18th, 14:30
    stage.app = stage.new_app()
    await stage.begin()
    await stage.settle()

    assert len(reminded(officer)) == 1
    assert reminded(officer)[0].endswith("(còn 5 ngày)")


async def test_the_clock_stepping_back_an_hour_reminds_nobody_twice(stage):
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 20, 9)
    await stage.later(hours=-1)
    await stage.later(hours=1)
    await stage.later(minutes=5)

    assert len(reminded(officer)) == 1


async def test_a_deadline_that_is_moved_takes_its_reminders_along(stage):
    head = await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 20, 8)
    await head.seeks("Bảng theo dõi tiến độ")
    await head.tap("hạn")
    await head.send("30/11")
    await head.tap("✅")
    await until(stage, 20, 9)
    assert len(reminded(officer)) == 1  # of the 16th; the step of the 20th has gone along

    await until(stage, 27, 9)
    assert len(reminded(officer)) == 2


@pytest.mark.telegram  # two processes, of which a page has one
@pytest.mark.race
async def test_two_schedulers_at_once_send_one_reminder(either_stage):
    stage = either_stage
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    other = stage.app
    stage.app = stage.new_app()
    await stage.begin()
    await until(stage, 20, 9)
    await other.settle()
    await other.stop()

    assert len(reminded(officer)) == 1


async def test_every_cluster_has_an_alarm_and_it_lies_ahead(stage):
    await until(stage, 20, 9)

    alarms = stage.rows(Alarm)
    assert len(alarms) == 2
    assert all(alarm.at > stage.clock() >= alarm.ran_until for alarm in alarms)


@pytest.mark.slow
async def test_a_message_that_goes_on_telling_of_what_is_done_is_edited_once(stage, monkeypatch):
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 20, 9)
    edited = []

    def stubborn(turn, params, tells):
        edited.append(tells)
        assert len(edited) < 5, "again and again"
        return follow(turn, params, tells).with_letter(tells=tuple(tells))

    follow = on.FOLLOW_UPS["remind"]
    monkeypatch.setitem(on.FOLLOW_UPS, "remind", stubborn)
    await submits(stage, "Kho bạc")
    await stage.later(minutes=5)

    assert len(edited) == 1
    assert "✅ Đã xong" in "".join(officer.texts)
