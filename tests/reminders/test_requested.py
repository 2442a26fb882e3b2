"""Reminders that people ask for: for themselves, and the head's for units."""

from datetime import timedelta
from functools import partial

import pytest

from models.announcements.tables import Announcement
from models.people.refusals import NotForYou
from models.people.tables import Mandate
from models.personal_data import erase_person, load_personal_data
from models.reminders.actions import requested as act
from models.reminders.actions.schedules import snooze_duties_until
from models.reminders.refusals import ReminderNotPending, SnoozeOver, TooManyReminders
from models.reminders.requested import Addressees
from models.shared.messaging_tables import Letter, LetterState
from models.shared.refusals import DateInPast
from tests.page.visitor import Visitor, served
from tests.people.consents import actor, confirm_latest, invite
from tests.reminders.reminding_helpers import reminded, until
from tests.scoring.sheets.submission_helpers import submits
from tests.zalo.zalo_chat_helpers import answered, at_first_item, join_without_page, notified, start


def list_own_reminders(phone):
    return [text for text in phone.texts if "Lời nhắc đã hẹn lúc" in text]


@pytest.mark.telegram
async def test_own_words_come_back_once_after_a_restart_even_at_night(either_stage):
    stage = either_stage
    member = await stage.joins("Kho bạc")
    for _ in range(2):
        await member.send("3h chiều thứ sáu nhắc tôi xin <b>chữ</b> ký")

    assert "Sẽ nhắc đồng chí lúc 15:00 thứ Sáu 13/11" in member.card

    await member.send("à nhầm, 10h tối")
    await stage.restart()
    await until(stage, 13, 21, 59)
    assert list_own_reminders(member) == []
    await until(stage, 13, 22, 1)
    await stage.restart()
    await stage.later(minutes=5)

    (reminder,) = list_own_reminders(member)
    assert "xin <b>chữ</b> ký" in reminder

    await member.send("lời nhắc của tôi")

    assert "✅ Đã nhắc lúc 22:01 thứ Sáu 13/11" in member.card

    await member.send("sáng mai nhắc lại")

    assert "09:00 thứ Bảy 14/11. “xin <b>chữ</b> ký”" in member.card


@pytest.mark.telegram
async def test_past_time_and_missing_words_are_asked_for_and_the_list_cancels(stage):
    member = await stage.joins("Kho bạc")
    await member.send("/remind 7h")
    assert "07:00 thứ Hai 09/11 đã qua" in member.card
    await member.send("mai")
    assert "Nhắc việc gì lúc 07:00 thứ Ba 10/11?" in member.card
    await member.send("đóng dấu")
    await member.send("dời lời nhắc đóng dấu sang 7h30")
    await member.send("cho xem lịch nhắc")
    assert "07:30 thứ Ba 10/11 · “đóng dấu”" in member.card
    await member.tap("Hủy một lời nhắc")
    await member.tap("Hủy lời nhắc 07:30 thứ Ba 10/11")
    await until(stage, 10, 8)

    assert list_own_reminders(member) == []
    assert [letter.params for letter in stage.rows(Letter, kind="own-reminder")] == [{}, {}]


@pytest.mark.by_page_too
async def test_a_draft_survives_a_request_and_may_itself_speak_of_reminding(stage):
    head = await stage.head()
    await head.tap_data("announce.new:1")
    await head.send("8h mai nhắc các đơn vị mang dấu")
    await head.send("tuần sau nhắc tôi đặt phòng")
    await head.tap("09:00 thứ Ba 10/11")

    assert len(stage.rows(Letter, kind="own-reminder", state=LetterState.WAITING)) == 1

    await head.tap("Hủy lời nhắc")

    assert "8h mai nhắc các đơn vị mang dấu" in head.card
    assert not stage.rows(Letter, kind="own-reminder", state=LetterState.WAITING)


async def test_zalo_keeps_the_item_open_and_gets_promised_and_early_reminders(stage):
    chat = await at_first_item(stage)

    assert "Sẽ nhắc đồng chí lúc 09:00 thứ Ba 10/11" in await chat.send("sáng mai nhắc tôi")

    await chat.send("/remind 10h mai xin chữ ký")
    await chat.send("95")
    assert list(answered(stage)) == ["I.1.1"]
    for day, hour, words in ((10, 9, "23/11"), (10, 10, "xin chữ ký"), (16, 9, "23/11")):
        count = len(chat.received)
        await until(stage, day, hour)
        await notified(stage)
        assert [words in text for text in chat.received[count:]] == [True]
    assert len(stage.rows(Letter, kind="remind", state=LetterState.SENT)) == 2


async def test_a_successor_is_asked_for_a_channel_and_gets_no_promise_without_one(stage):
    await start(stage)
    head, holder = await stage.head(), await stage.joins("Kho bạc")
    async with served(stage) as url:
        successor = Visitor(stage, url)
        await successor.enter(invite(head, actor(holder).seat.mandate_id))
        await successor.tap("Không đúng")
        assert "vẫn dùng được" in successor.card
        await successor.tap("Xem lại")
        await successor.tap("Đúng")
        await confirm_latest(stage)
        await successor.look()

        assert "Nhận tin báo" in successor.card

        await successor.say("9h mai nhắc tôi đóng dấu")

        assert "chỉ hiện trên trang này" in successor.tree.text_content()
        assert "Sẽ nhắc" not in successor.tree.text_content()
        assert [
            box.text for box in successor.tree.iter("textarea") if box.text_content().strip()
        ] == []


async def test_the_head_reminds_those_missing_at_that_time_and_announces_to_all(either_stage):
    stage = either_stage
    head, late = await stage.head(), await stage.joins("Kho bạc")
    stage.open_period()
    await stage.settle()
    await head.send("8h thứ tư nhắc ai chưa nộp")

    assert "08:00 thứ Tư 11/11" in head.card
    assert not stage.rows(Letter, kind="units-reminder")

    await head.tap("Hẹn nhắc")
    await head.send("/remind 8h thứ năm các đơn vị gửi báo cáo bản giấy")
    await head.tap("Hẹn nhắc")
    done = await submits(stage, "Cục Hải quan")
    await until(stage, 11, 8)

    assert (len(reminded(late)), reminded(done), stage.rows(Announcement)) == (1, [], [])
    assert "Cụm trưởng gửi lời nhắc này." in reminded(late)[0]

    await until(stage, 12, 8)
    await stage.restart()
    await stage.later(minutes=2)

    assert sum("gửi báo cáo bản giấy" in text for text in done.texts) == 1


@pytest.mark.telegram
async def test_putting_off_the_reminder_to_units_sets_none_for_the_head(stage):
    head, _ = await stage.head(), await stage.joins("Kho bạc")
    stage.open_period()
    await head.send("nhắc các đơn vị chưa nộp")
    await head.send("thôi để mai hẵng nhắc")

    assert "Sẽ nhắc đồng chí lúc" not in head.card

    await head.send("nhắc các đơn vị chưa nộp")
    await head.send("sáng mai nhắc tôi")

    assert "Sẽ nhắc đồng chí lúc 09:00 thứ Ba 10/11" in head.card


async def test_the_head_in_zalo_is_asked_for_the_time_and_confirms_by_a_verb(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    stage.open_period()
    await notified(stage)

    assert "Nhắc vào lúc nào?" in await head.send("tuần sau nhắc ai chưa nộp")
    assert "Nhắn NHẮC để hẹn nhắc" in await head.send("8h thứ ba")
    assert "Đã hẹn gửi lời nhắc lúc 08:00 thứ Ba 17/11" in await head.send("nhắc")

    await head.send("lời nhắc của tôi")
    await head.choose("Bỏ qua, gửi ngay, hủy")

    assert "Đã hủy" in await head.choose("Hủy lời nhắc 08:00")


@pytest.mark.telegram
async def test_a_snooze_rests_the_schedule_unless_the_deadline_would_pass(stage):
    await stage.head()
    early, late = await stage.joins("Kho bạc"), await stage.joins("Cục Hải quan")
    stage.open_period()
    await stage.settle()
    await early.send("thôi để ngày 18 làm tiếp")
    await early.tap("Nhắc lúc 09:00 thứ Tư 18/11")
    assert "⏰ Sẽ nhắc đồng chí lúc 09:00 thứ Tư 18/11." in early.card
    await late.send("ngày 25 nhắc tôi")
    await until(stage, 16, 9)
    assert (len(reminded(early)), len(reminded(late))) == (0, 1)
    await until(stage, 18, 9)
    assert len(reminded(early)) == 1
    await until(stage, 23, 9)
    assert any("Kính nhắc" in text and "điểm/ngày" in text for text in late.texts)


@pytest.mark.by_page_too
async def test_only_a_clearly_named_reminder_is_cancelled(stage):
    member = await stage.joins("Kho bạc")
    await member.send("sáng nào cũng nhắc tôi uống thuốc lúc 6h")
    await member.tap("06:00 thứ Ba 10/11")
    await member.send("mai nhắc tôi mang con dấu")
    for text in ("hủy lời nhắc ngày mai", "huy nhac ky bien ban"):
        await member.send(text)
        assert "lời nhắc nào?" in member.card
    await member.send("thôi khỏi nhắc vụ con dấu nữa")
    assert "Đã hủy" in member.card
    await member.send("toi da hen nhung gi")
    await member.tap("Hủy một lời nhắc")
    await member.tap("06:00")
    assert not stage.rows(Letter, kind="own-reminder", state=LetterState.WAITING)


async def test_the_head_sends_her_own_words_now_after_a_press(stage):
    head, member = await stage.head(), await stage.joins("Kho bạc")
    stage.open_period()
    await head.send("đôn đốc ngay các đơn vị chưa nộp")
    await head.send("mai nhắc tôi in bảng")
    assert "nộp bảng?" not in head.card
    await head.send("nhắc ngay các đơn vị mai mang con dấu")
    assert not stage.rows(Announcement)
    await head.tap("Gửi lời nhắc")
    await stage.settle()

    assert sum("mai mang con dấu" in text for text in member.texts) == 1


@pytest.mark.in_ci
async def test_limits_rights_and_erasure(stage):
    head, member = actor(await stage.head()), actor(await stage.joins("Kho bạc"))
    now = stage.clock()
    at = now + timedelta(days=2)

    def run(action, *args):
        return stage.do(lambda session: action(session, *args, now))

    remind_self = partial(act.schedule_own_reminder, timing=None)
    remind_units = partial(act.schedule_units_reminder, timing=None)
    ids = [run(remind_self, member, f"việc {n}", at) for n in range(10)]
    with pytest.raises(TooManyReminders):
        run(remind_self, member, "thêm", at)
    with pytest.raises(ReminderNotPending):
        run(act.cancel_reminder, head, ids[0])
    run(act.cancel_reminder, member, ids[0])
    with pytest.raises(DateInPast):
        run(remind_self, member, "thêm", now)
    with pytest.raises(SnoozeOver):
        run(snooze_duties_until, member, at)
    with pytest.raises(NotForYou):
        run(remind_units, member, Addressees(1), "mang dấu", at)
    run(remind_self, member, "thêm", at)
    run(remind_units, head, Addressees(1), "mang dấu", at)

    assert run(load_personal_data, member.person_id).reminders[0] == (at, "thêm")

    def end_seats(session):
        for person in (head, member):
            session.get(Mandate, person.seat.mandate_id).to_on = now.date() - timedelta(days=1)

    stage.do(end_seats)
    run(erase_person, member.person_id, "Đã xóa")
    await stage.later(days=2)

    assert stage.rows(Letter, kind="own-reminder") == stage.rows(Announcement) == []
    assert stage.rows(Letter, kind="units-reminder")[0].params["reminded"] is None


async def test_a_zalo_bundle_keeps_all_words_and_offers_each_receipt(stage):
    chat, head = await (await start(stage)).join("Kho bạc"), await stage.head()
    errands = [f"in {'hồ sơ ' * 45}tập {number}" for number in range(7)]
    for errand in errands:
        await chat.send(f"10h mai nhắc tôi {errand}")
    for words in ("mang dấu", "đóng quỹ"):
        await head.send(f"10h mai nhắc các đơn vị {words}")
        await head.tap("Hẹn nhắc")
    count = len(chat.received)
    await until(stage, 10, 10)
    await notified(stage)
    bundle = "\n".join(chat.received[count:])

    assert [errand for errand in errands if errand not in bundle] == []
    assert "A. ✅ Đã nhận\nB. Đã nhận" in chat.last
    assert "Đã nhận: đ/c" in await chat.send("A")


async def test_words_about_the_sheet_come_with_their_day_its_deadline_and_its_button(stage):
    head = await stage.head()
    stage.open_period()
    await stage.settle()
    await head.send("Đơn vị nào chưa nộp thì trước hạn 2 ngày nhắc họ hộ anh")
    assert "Nhắc lúc 09:00 thứ Bảy 21/11?" in head.card

    await head.send("Tôi đi công tác hết tuần, chiều mai hãy nhắc tự chấm điểm")
    await head.tap("Chỉ nhắc tôi")
    await until(stage, 10, 14)

    (text,) = list_own_reminders(head)
    assert "thứ Hai 09/11" in text
    assert "23/11" in text
    assert any(label.startswith("Tự chấm điểm") for label in head.buttons)


async def test_words_for_the_missing_units_reach_each_of_them_once(stage):
    head, late = await stage.head(), await stage.joins("Kho bạc")
    stage.open_period()
    await stage.settle()
    await head.send("8h thứ tư nhắc các đơn vị chưa nộp mang theo con dấu")
    await head.tap("Hẹn nhắc")
    done = await submits(stage, "Cục Hải quan")
    await until(stage, 11, 8)
    await stage.later(minutes=2)

    (text,) = reminded(late)
    assert "Kính nhắc: mang theo con dấu" in text
    assert reminded(done) == []


@pytest.mark.by_page_too
async def test_a_date_behind_the_units_is_proposed_and_can_be_sent_now_instead(stage):
    head, member = await stage.head(), await stage.joins("Kho bạc")
    await head.send("Nhắc các đơn vị ngày 22/11 gửi bản ký")
    assert "nhắc lúc 09:00 chủ nhật 22/11?" in head.card.lower()
    await head.tap("Gửi ngay bây giờ")
    assert not stage.rows(Announcement)
    await head.tap("Gửi lời nhắc")
    await stage.settle()

    assert sum("Kính nhắc: ngày 22/11 gửi bản ký" in text for text in member.texts) == 1
    assert not stage.rows(Letter, kind="units-reminder")
