"""Before the conference, the head's main button leads on and cuts nothing short."""

from datetime import UTC, date, datetime, timedelta

from models.meetings.tables import Invitee, Meeting, Reply
from models.scoring.tables import Sheet
from models.shared.messaging_tables import Card
from tests.autopilot.calendar_helpers import change_cluster, set_conference
from tests.meetings.meetings import Gathering, living
from tests.remembered import remembered_conversation
from tests.scoring.way import PeriodDriver


def list_buttons(phone):
    (card,) = phone.stage.rows(Card, chat_id=phone.user_id)
    return [button for row in card.screen["rows"] for button in row]


def read_main(phone):
    """Return the labels of the card's filled buttons."""
    return [button["label"] for button in list_buttons(phone) if button.get("style") == "primary"]


@remembered_conversation
async def draft_meeting(stage):
    head = await stage.head()
    await head.tap_data("meeting.make:1:year_end:20261215T0100Z")
    return head


async def test_a_meeting_is_called_by_its_place_and_one_confirmation(stage):
    head = await draft_meeting(stage)
    assert read_main(head) == []

    await head.send("Hội trường Cục Thuế")
    assert "Hội trường Cục Thuế" in head.card
    await head.tap(*read_main(head))

    (meeting,) = stage.rows(Meeting)
    assert (meeting.place, bool(meeting.called_at)) == ("Hội trường Cục Thuế", True)
    assert [row.reply for row in stage.rows(Invitee) if row.reply] == [Reply.COMES]
    assert "1/8 đơn vị đã trả lời" in living(head)


async def test_a_place_that_is_too_long_is_refused_and_the_draft_stays(stage):
    head = await draft_meeting(stage)

    await head.send("Phòng họp " * 100)

    assert "⚠️" in head.card
    assert [(row.place, row.called_at) for row in stage.rows(Meeting)] == [("", None)]
    await head.tap("Kiểm tra và triệu tập")
    assert "chưa ghi địa điểm" in head.card


async def test_reminding_of_an_invitation_is_never_the_main_button(stage):
    await stage.joins("Kho bạc")
    head = await draft_meeting(stage)
    await head.tap_data("meeting.call:1")

    await head.tap("Danh sách trả lời")

    assert any("Nhắc" in button["label"] for button in list_buttons(head))
    assert read_main(head) == []


async def test_a_conference_gives_way_to_missing_sheets_but_not_to_finished_work(stage):
    head, member = await stage.head(), await stage.joins("Kho bạc")
    meeting = Gathering(stage, starts_at=stage.clock() + timedelta(days=13))
    PeriodDriver(stage).submit_all({}, but=(6, 7))
    for phone in (head, member):
        await phone.tap_data(f"invited.show:{meeting.id}")
        await phone.tap("Dự họp")
        await phone.send("/start")

    assert read_main(head) == ["Bảng theo dõi tiến độ"]
    assert any(button["label"].startswith("Dự họp") for button in list_buttons(head))
    assert read_main(member)[0].startswith("Dự họp")


async def test_calling_the_meeting_waits_for_her_own_sheet_and_for_the_appraisal(stage):
    head = await stage.head()
    await stage.joins("Kho bạc")
    change_cluster(stage, features="")
    set_conference(stage, date(2026, 11, 27))
    period = PeriodDriver(stage, days=3)
    await head.send("/start")
    assert read_main(head) == ["Bắt đầu tự chấm điểm"]
    assert "Mời họp: Hội nghị tổng kết" in [button["label"] for button in list_buttons(head)]

    period.submit_all({})
    await head.tap_data(f"agreeing.close:{period.period_id}")
    await head.tap(*read_main(head))
    await head.send("/start")

    assert read_main(head)[0].startswith("Thẩm định")
    assert "Mời họp: Hội nghị tổng kết" in [button["label"] for button in list_buttons(head)]


async def test_missing_sheets_are_entered_before_self_scoring_is_closed(stage):
    head = await stage.head()
    period_id = stage.open_period(days=1, grace=0)
    await stage.later(days=3)

    await head.tap_data(f"agreeing.close:{period_id}")

    assert read_main(head) == ["✍️ Nhập thay đơn vị (7 chưa nộp)"]
    assert any("Chốt" in label for label in head.buttons)


async def test_the_table_is_not_led_to_its_lock_while_units_may_object(stage):
    way, head = PeriodDriver(stage), await stage.head()
    way.submit_all()
    way.close()
    await head.tap_data(f"agreeing.next:{way.period_id}")

    await head.tap(*read_main(head))
    assert "Đã mở bảng điểm" in living(head)
    assert read_main(head) == []

    await stage.later(days=7)
    await head.tap_data(f"ranking.show:{way.period_id}")
    assert read_main(head) == ["➡️ Thống nhất và khóa"]


async def test_the_year_end_period_is_not_offered_months_before_its_deadline(stage):
    stage.clock.advance(datetime(2026, 2, 3, 2, tzinfo=UTC) - stage.clock())
    head = await stage.head()
    await head.tap_data("schedule.day:1")
    await head.send("07/01/2027")
    await head.tap(*read_main(head))
    await head.tap_data("people.inviting:1")
    await head.tap(*read_main(head))

    await head.send("/start")
    assert not any("Mở đợt" in label for label in read_main(head))

    stage.clock.advance(datetime(2026, 6, 1, 2, tzinfo=UTC) - stage.clock())
    await head.send("/start")
    assert "/4 · Sơ kết" in head.card


async def test_no_main_button_starts_a_conference_weeks_early(stage):
    way, head = PeriodDriver(stage), await draft_meeting(stage)
    await head.tap_data("meeting.call:1")
    way.submit_all()
    way.close()
    await head.tap_data(f"agreeing.next:{way.period_id}")
    await head.tap(*read_main(head))
    await stage.later(days=7)
    await head.tap_data(f"agreeing.next:{way.period_id}")
    await head.tap(*read_main(head))
    assert "đã thống nhất và khóa" in living(head)
    assert read_main(head) == [], "the conference votes before the result is published"

    await head.send("/start")
    assert not any("Hồ sơ" in button["label"] for button in list_buttons(head))
    await head.tap_data("chair.show:1")
    assert read_main(head) == []
    assert any("Bắt đầu họp ngay" in button["label"] for button in list_buttons(head))


async def test_after_the_paper_sheets_the_head_is_led_to_her_own(stage):
    head, period_id = await stage.head(), stage.open_period()
    own, *others = stage.rows(Sheet)
    for sheet in others:
        await head.tap_data(f"proxy.show:{sheet.id}")
        await head.send("900")
        await head.tap("Lưu")

    await head.tap_data(f"proxy.units:{period_id}")

    assert "Đơn vị mình chưa nộp" in living(head)
    assert [button["to"] for button in list_buttons(head) if button.get("style")] == [
        f"sheet.show:{own.id}"
    ]
