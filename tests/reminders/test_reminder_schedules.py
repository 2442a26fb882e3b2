"""Talks about the steps of reminders, and about a person's quiet hours and zone."""

import pytest

from models.people.tables import Person, Role
from models.reminders.rules.schedule import Audience, Tone, parse_reminder_schedule
from models.reminders.tables import ScheduleSetting
from models.shared.audit import Audit
from tests.remembered import remembered_conversation
from tests.reminders.reminding_helpers import DUE_IN, reminded, until
from tests.reminders.schedules_helpers import at_secretary, cluster_id
from tests.scoring.sheets.submission_helpers import presses


def stored(stage):
    (row,) = stage.rows(ScheduleSetting)
    return parse_reminder_schedule(row.rungs, row.after_days, daily=row.daily)


@remembered_conversation
async def at_sheets(stage):
    """The head at the steps of self-score sheets."""
    head = await stage.head()
    await presses(head, f"reminders.plan:{cluster_id(stage)}")
    await head.tap("Các mốc nhắc")
    await head.tap("Bảng tự chấm điểm")
    return head


async def test_the_usual_steps_stand_there_in_plain_words(stage):
    head = await at_sheets(stage)

    assert "Trước hạn 14 ngày: 9:00 · nhẹ nhàng, không chuông · cán bộ phụ trách" in head.card
    assert "Đúng ngày đến hạn: 9:00 · khẩn trương, có chuông" in head.card
    assert "danh sách gửi Cụm trưởng" in head.card
    assert "nhắc như lần cuối vào ngày làm việc thứ 1, 5 và 10" in head.card
    assert not stage.rows(ScheduleSetting), "looking changes nothing"


async def test_reminders_come_on_the_days_that_the_head_typed(either_stage):
    stage = either_stage
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    head = await at_sheets(stage)
    stage.open_period(DUE_IN)
    await head.tap("Đổi các ngày")
    await head.send("12, 5, 5, 0")

    assert "Đã thay đổi các mốc nhắc" in head.card
    assert "Trước hạn 5 ngày: 9:00" in head.card
    assert [step.days for step in stored(stage).steps] == [12, 5, 0]

    await until(stage, 11, 9)
    await until(stage, 16, 9)
    await until(stage, 18, 9)

    assert ["còn 12 ngày" in text or "còn 5 ngày" in text for text in reminded(officer)] == [
        True,
        True,
    ]
    (line,) = stage.rows(Audit, verb="ladder changed")
    assert (line.part, line.new["rungs"][1]["days"]) == ("sheet", 5)


async def test_days_beyond_the_limits_are_refused_and_nothing_changes(stage):
    head = await at_sheets(stage)
    await head.tap("Đổi các ngày")
    for typed in ("90, 7", "mười bốn"):
        await head.send(typed)

        assert "tối đa 8 số ngày, mỗi số từ 0 đến 60" in head.card

    await head.send(", ,")

    assert "cần có ít nhất một lần nhắc" in head.card.lower()
    assert not stage.rows(ScheduleSetting)


@pytest.mark.in_ci
async def test_a_steps_tone_and_readers_are_toggled(stage):
    head = await at_sheets(stage)
    await head.tap("Trước hạn 7 ngày")
    again = head.data("○ khẩn trương")
    await head.tap("○ khẩn trương")
    await head.tap("⬜ thủ trưởng")
    await presses(head, again)

    chosen = [label for label in head.buttons if label[0] in "●☑"]
    assert chosen == ["☑️ cán bộ phụ trách", "☑️ thủ trưởng đơn vị", "● khẩn trương, có chuông"]
    step = stored(stage).steps[1]
    assert (step.tone, step.audience) == (Tone.URGENT, {Audience.OFFICER, Audience.LEADER})
    assert len(stage.rows(Audit, verb="ladder changed")) == 2, "pressed twice, changed once"

    await head.tap("☑️ thủ trưởng")
    assert "☑️ cán bộ phụ trách · Muốn bỏ, chọn thêm người nhận khác trước." in head.card
    await presses(head, "ladders.audience:1:sheet:7:-")

    assert "Cần có ít nhất một lần nhắc và người nhận" in head.card
    assert stored(stage).steps[1].audience == {Audience.OFFICER}


@pytest.mark.in_ci
async def test_hour_and_days_after_are_chosen_and_the_usual_steps_come_back(stage):
    head = await at_sheets(stage)
    await head.tap("Đổi giờ")
    await head.tap("● 9:00")

    assert not stage.rows(ScheduleSetting), "as they were"

    await head.tap("Đổi giờ")
    await head.tap("15:00")
    await head.tap("Sau hạn")
    await head.tap("○ Không nhắc")

    assert "Sau hạn: không nhắc." in head.card
    assert ({step.hour for step in stored(stage).steps}, stored(stage).after_days) == ({15}, 0)

    await head.tap("Các loại việc")

    assert "Bảng tự chấm điểm · đã điều chỉnh · Trước hạn 14, 7, 3, 1, 0 ngày\n" in head.card

    await head.tap("Bảng tự chấm điểm")
    await head.tap("thường dùng")

    assert "Trở về các mốc thường dùng?" in head.card
    assert stage.rows(ScheduleSetting), "not yet"

    await head.tap("Dùng các mốc này")

    assert "ngày: 9:00" in head.card
    assert not stage.rows(ScheduleSetting)


@pytest.mark.parametrize(
    ("choice", "sentence", "days"),
    [
        ("Hằng ngày", "mỗi ngày làm việc nhắc một lần như lần cuối, tối đa 3 lần", [17, 18, 19]),
        ("Hằng tuần", "vào ngày làm việc thứ 1 và 3", [17, 19]),
    ],
)
async def test_screen_list_and_overdue_reminders_agree(stage, choice, sentence, days):
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(7)  # until Monday the 16th
    head = await at_sheets(stage)
    await head.tap("Sau hạn")
    await head.tap("○ Hằng ngày")
    await head.tap(choice)

    assert f"● {choice}" in head.buttons

    await presses(head, f"ladders.after:{cluster_id(stage)}:sheet:3")  # as every version sent it

    assert sentence in head.card

    await head.tap("Các loại việc")

    assert f"đã điều chỉnh · Trước hạn 14, 7, 3, 1, 0 ngày (sau hạn: {len(days)} lần)" in head.card

    await until(stage, 16, 10)
    sent_on = []
    for day in range(17, 21):
        before = len(officer.from_bot)
        await until(stage, day, 10)
        sent_on += [day] * (len(officer.from_bot) - before)

    assert sent_on == days


async def test_choosing_weekly_again_returns_to_the_usual_steps(stage):
    head = await at_sheets(stage)
    await head.tap("Sau hạn")
    await head.tap("○ Hằng ngày")

    assert stored(stage).daily

    await head.tap("○ Hằng tuần")

    assert "ngày làm việc thứ 1, 5 và 10" in head.card
    assert not stage.rows(ScheduleSetting)
    assert [line.new["daily"] for line in stage.rows(Audit, verb="ladder changed")] == [True, False]


FORGED = (
    "ladders.hour:{}:sheet:21",
    "ladders.after:{}:sheet:21",
    "ladders.daily:{}:prize:1",
    "ladders.daily:{}:sheet",
    "ladders.tone:{}:sheet:7:shrill",
    "ladders.tone:{}:sheet:8:calm",
    "ladders.audience:{}:sheet:7:x",
    "ladders.show:{}:prize",
    "reminders.slot:{}:soon:00000000",
    "reminders.hold:{}:20261116T0200Z",
    "settings.rest:0:23",
    "settings.rest:-1:99",
)


async def test_a_forged_button_changes_nothing(stage):
    head = await at_sheets(stage)
    for payload in FORGED:
        await presses(head, payload.format(cluster_id(stage)))

        assert "⚠️" in head.card, payload
    assert not stage.rows(ScheduleSetting)
    assert {person.quiet_from for person in stage.rows(Person)} == {21}


async def test_the_secretary_reads_and_only_the_head_changes(stage):
    secretary = await at_secretary(stage)
    here = cluster_id(stage)
    await presses(secretary, f"ladders.show:{here}:sheet")

    assert "Chỉ Trưởng khối/Cụm trưởng" in secretary.card
    assert not [label for label in secretary.buttons if "Đổi" in label]

    for payload in (f"ladders.hour:{here}:sheet:8", f"ladders.reset:{here}:sheet"):
        await presses(secretary, payload)
        assert "⚠️" in secretary.card

    member = await stage.joins("Cục Hải quan")
    for route in (f"ladders.list:{here}", f"ladders.show:{here}:sheet"):
        await presses(member, route)
        assert "⚠️" in member.card
    assert not stage.rows(ScheduleSetting)


# -- a person's own hours -----------------------------------------------------------------------


async def to_settings(phone):
    await phone.stage.settle()
    await phone.send("/start")
    await phone.seeks("Cài đặt")


async def test_quiet_hours_are_chosen_and_kept(either_stage):
    stage = either_stage
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await to_settings(officer)

    assert "Giờ yên lặng: từ 21:00 đến 7:00" in " ".join([officer.card, *officer.buttons])

    await officer.tap("Giờ yên lặng")
    await officer.tap("không có")

    assert "● không có" in officer.buttons

    await officer.tap("◀️ Cài đặt")

    assert "Giờ yên lặng: không có" in " ".join([officer.card, *officer.buttons])

    await until(stage, 19, 23)

    assert len(reminded(officer)) == 1, "at night, as was wished"


async def test_a_zone_is_typed_and_reminders_follow_its_clocks(stage):
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await to_settings(officer)
    await officer.tap("Múi giờ")
    await officer.send("Hà Nội")

    assert "Không có múi giờ “Hà Nội”" in officer.card

    await officer.send("europe/berlin")

    assert "Hiện nay: Europe/Berlin, 02:30" in officer.card
    await until(stage, 16, 14, 59)
    before = len(reminded(officer))
    await until(stage, 16, 15)

    assert len(reminded(officer)) == before + 1, "nine o'clock in Berlin"

    await to_settings(officer)
    await officer.tap("Múi giờ")
    await officer.tap("Việt Nam")

    assert "● Việt Nam" in officer.buttons
