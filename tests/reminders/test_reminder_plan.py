"""Talks about what is to come: read it, hold it back, send it now; and the head's Monday."""

import pytest

from models.people.outbox import enqueue_letters
from models.people.tables import Account, Role
from models.reminders.rules.plan import hash_duty_subject
from models.reminders.tables import ReminderHold
from models.scoring.tables import PeriodCode
from models.shared.audit import Audit
from models.shared.messaging_tables import Letter, LetterState
from tests.remembered import remembered_conversation
from tests.reminders.reminding_helpers import DUE_IN, reminded, until
from tests.reminders.schedules_helpers import at_secretary, cluster_id
from tests.scoring.sheets.submission_helpers import presses, submits
from tests.scoring.way import PeriodDriver


async def to_plan(stage, phone):
    await presses(phone, f"reminders.list:{cluster_id(stage)}")


@remembered_conversation
async def begun(stage, *, days=DUE_IN):
    """Head and two officers; the period is open; the head reads what is to come."""
    head = await stage.head()
    officers = [await stage.joins(unit, Role.OFFICER) for unit in ("Kho bạc", "Cục Thống kê")]
    stage.open_period(days)
    await to_plan(stage, head)
    return head, officers


async def test_the_head_sees_what_will_go_out_when_and_to_whom(stage):
    head, _ = await begun(stage)

    assert "09:00 thứ Hai 16/11 · Bảng tự chấm điểm Tổng kết năm 2026" in head.card
    assert max(map(len, head.buttons)) <= 40

    stage.open_period(DUE_IN + 21, code=PeriodCode.MID_YEAR)  # more than a page holds
    await to_plan(stage, head)
    await head.tap("▶️")

    assert "Sơ kết 6 tháng" in head.card

    await head.tap("◀️")
    await head.tap("16/11")

    assert "Lần nhắc lúc 09:00 thứ Hai 16/11" in head.card
    assert "Gửi 3 người của các đơn vị chưa hoàn thành: Cục Thuế, " in head.card
    assert "Chưa có người nhận tin của: " in head.card
    assert "Kính nhắc: Cục Thuế chưa nộp bảng" in head.card, "in the very words"
    assert "(còn 7 ngày)" in head.card


async def test_a_person_who_finishes_is_not_planned_for_any_more(stage):
    head, _ = await begun(stage)
    await submits(stage, "Kho bạc")
    await to_plan(stage, head)
    await head.tap("16/11")

    assert "Gửi 2 người" in head.card


async def test_a_held_back_reminder_is_sent_only_if_it_is_released(either_stage):
    stage = either_stage
    head, officers = await begun(stage)
    await head.tap("16/11")
    again = head.data("Bỏ lần nhắc")
    await head.tap("Bỏ lần nhắc")

    assert "Đã giữ lại lần nhắc này" in head.toast
    assert "Đang giữ lại" in head.card

    await presses(head, again)

    assert len(stage.rows(ReminderHold)) == 1
    assert len(stage.rows(Audit, verb="reminder held")) == 1

    await until(stage, 9, 9)
    before = [len(reminded(officer)) for officer in officers]
    await until(stage, 16, 10)

    assert [len(reminded(officer)) for officer in officers] == before

    await to_plan(stage, head)
    await head.tap("20/11")
    await head.tap("Bỏ lần nhắc")
    await head.tap("Bỏ giữ lại")

    assert "sẽ được gửi theo lịch" in head.card

    await until(stage, 20, 9)

    assert [len(reminded(officer)) for officer in officers] == [count + 1 for count in before]


@pytest.mark.in_ci
async def test_a_reminder_that_has_gone_out_is_not_held_back(stage):
    head, _ = await begun(stage)
    await head.tap("16/11")
    late = head.data("Bỏ lần nhắc")
    await until(stage, 16, 9)
    await presses(head, late)

    assert "Lời nhắc này đã gửi lúc 09:00 ngày 16/11/2026" in head.card
    assert not stage.rows(ReminderHold)


async def test_a_reminder_whose_date_has_moved_is_said_to_be_gone(stage):
    head, _ = await begun(stage)
    await head.tap("16/11")
    mark = head.data("Bỏ lần nhắc").split(":")[-1]
    for verb in ("hold", "release", "slot"):
        await presses(head, f"reminders.{verb}:{cluster_id(stage)}:20261117T0200Z:{mark}")

        assert "Lần nhắc này không còn trong lịch" in head.card


async def test_the_head_reminds_now_and_only_once_a_day(stage):
    await stage.joins("Kho bạc")
    head, officers = await begun(stage, days=40)
    done = await submits(stage, "Cục Hải quan")
    await to_plan(stage, head)
    await head.tap("Bảng tự chấm điểm")
    payload = head.data("Nhắc ngay")
    await head.tap("Nhắc ngay")

    assert "Đang nhắc 4 người của 3 đơn vị." in head.toast
    assert [len(reminded(officer)) for officer in (*officers, done)] == [1, 1, 0]
    assert "còn 40 ngày" in reminded(officers[0])[0], "long before the first step"
    assert len(reminded(await stage.joins("Kho bạc"))) == 1, "the leader, too"

    await to_plan(stage, head)
    await presses(head, payload)

    assert "hôm nay đã được nhắc" in head.card
    assert len(reminded(officers[0])) == 1

    await submits(stage, "Kho bạc")
    assert "✅ Đã xong" in "".join(officers[0].texts)
    assert len(reminded(officers[1])) == 1, "still owed: it is not said to be done"


@pytest.mark.telegram
async def test_reminding_now_waits_for_the_end_of_quiet_hours(stage):
    head, officers = await begun(stage)
    await until(stage, 10, 22)
    before = len(reminded(officers[0]))
    await to_plan(stage, head)
    await head.tap("16/11")
    await head.tap("Nhắc ngay")

    assert "3 người nhận tin khi hết giờ yên lặng" in head.toast
    assert len(reminded(officers[0])) == before

    await until(stage, 11, 7)

    assert len(reminded(officers[0])) == before + 1


@pytest.mark.in_ci
async def test_nobody_is_reminded_of_what_nobody_owes(stage):
    head, _ = await begun(stage)
    await presses(
        head, f"reminders.now:{cluster_id(stage)}:20261116T0200Z:{hash_duty_subject('sheet:999')}"
    )

    assert "không còn đơn vị nào cần nhắc" in head.card
    assert not stage.rows(Letter, kind="remind")


async def test_the_secretary_sees_the_plan_and_changes_nothing(stage):
    head, _ = await begun(stage)
    await head.tap("16/11")
    forged = [head.data("Bỏ lần nhắc"), head.data("Nhắc ngay")]
    secretary = await at_secretary(stage)
    await to_plan(stage, secretary)
    await secretary.tap("16/11")

    assert secretary.buttons == ["◀️ Lịch nhắc"]

    for payload in forged:
        await presses(secretary, payload)
        assert "⚠️" in secretary.card
    assert not stage.rows(ReminderHold)


async def test_the_words_of_an_example_never_say_who_scores_whom(stage):
    head = await stage.head()
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    stage.do(lambda session: way._open_round(session, 2))
    for unit in ("Kho bạc", "Cục Hải quan"):
        await stage.joins(unit)
    await to_plan(stage, head)
    await head.tap("Chấm chéo")

    assert "Chấm chéo (tên đơn vị)" in head.card


async def test_no_weekly_digest_is_queued_and_one_from_an_earlier_version_is_dropped(stage):
    head, _ = await begun(stage, days=DUE_IN - 3)
    reader = stage.rows(Account, user_id=head.user_id)[0].person_id
    stage.do(lambda session: enqueue_letters(session, stage.clock(), "week", "x", [reader]))
    await until(stage, 16, 8)

    assert [letter.state for letter in stage.rows(Letter, kind="week")] == [LetterState.DROPPED]
