"""Reminders at their edges: two at one moment, a clock gone wrong, a cluster with a bug, nights."""

import asyncio
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import update
from sqlmodel import select

from bot.sending.outbox import LetterResult, claim_due_letters, record_letter_results
from handlers.reminders.reminders_view import Names, Reminder, render_reminder
from handlers.toolkit.formatting import describe_time_left, format_deadline
from handlers.toolkit.i18n import translator
from handlers.year.calendar_words import format_days_left
from models.people import access
from models.people.outbox import enqueue_letter_at, recheck_reminders
from models.people.tables import Cluster, Membership, Role
from models.reminders.actions.schedules import PUT_OFF, Snooze, snooze_duties
from models.reminders.queries import load_snapshots
from models.reminders.rules.plan import ReminderItem
from models.reminders.rules.schedule import EVERYBODY, ReminderTime, Tone
from models.reminders.tables import ScheduleSetting
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.dates import get_local_date
from models.shared.duties import Duty, DutyKind
from models.shared.messaging_tables import Letter, LetterState
from tests.bot.sending.letters_helpers import person_of
from tests.databases import CLUSTER, OTHER_CLUSTER
from tests.meetings.meetings import Gathering, living
from tests.people.consents import accept
from tests.reminders.reminding_helpers import DUE_IN, reminded, until

MOMENT = datetime(2026, 11, 13, 2, tzinfo=UTC)
"""9:00 in Vietnam on a Friday."""


def when(moment):
    return {"slot": moment.isoformat(), "meant": moment.isoformat()}


async def test_put_off_until_the_very_moment_of_a_step_it_comes_once(either_stage):
    stage = either_stage
    await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN - 3)  # a Friday, with steps on that day and the one before
    await until(stage, 19, 9)
    await officer.tap("Nhắc sáng mai")
    await until(stage, 20, 9)
    rows = stage.rows(Letter, person_id=person_of(stage, officer))
    states = [row.state for row in sorted(rows, key=lambda row: row.id)[-2:]]

    assert sorted(states) == [LetterState.DROPPED, LetterState.SENT]


async def test_a_manual_reminder_is_not_lost_among_others(stage):
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(3)
    meeting = Gathering(stage)  # no step of its reminders has come yet
    await stage.later(hours=2)
    person, now = person_of(stage, officer), stage.clock()
    asked = {"asked": [[meeting.cluster_id, f"meeting:{meeting.id}"]]}
    stage.do(lambda s: enqueue_letter_at(s, now, now, "remind", "one", person, when(now)))
    before = when(now - timedelta(hours=1)) | asked
    stage.do(lambda s: enqueue_letter_at(s, now, now, "remind", "other", person, before))
    await stage.settle()

    assert meeting.row.title in officer.text


async def test_a_letter_on_its_way_is_not_put_off_again_but_another_one_is_owed(stage):
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    person, now = person_of(stage, officer), stage.clock()

    def presses(session):
        me = access.load_person_as_actor(session, person, get_local_date(now))
        return snooze_duties(session, me, Snooze.HOURS, now)

    def leaves(session):
        session.exec(select(Letter).where(Letter.kind == "remind")).one().held_until = (
            now + timedelta(seconds=30)
        )

    stage.do(
        lambda s: enqueue_letter_at(
            s, now, now + timedelta(seconds=1), "remind", "put-off:x", person, when(now)
        )
    )
    stage.do(leaves)
    later = stage.do(presses)
    letters = [row for row in stage.rows(Letter, kind="remind") if row.key.startswith(PUT_OFF)]

    assert [row.not_before for row in letters] == [now + timedelta(seconds=1), later]


async def test_a_clock_that_was_far_ahead_silences_nobody_once_it_is_right_again(stage):
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await stage.later(days=400)
    await stage.later(days=-400)
    await until(stage, 20, 9)

    assert len(reminded(officer)) == 1


async def test_a_cluster_with_a_bug_holds_up_no_other_and_comes_late_once_it_is_mended(stage):
    sound = await stage.joins("Kho bạc", Role.OFFICER)
    broken = await stage.joins("Liên minh", cluster=OTHER_CLUSTER)
    stage.open_period(DUE_IN)
    stage.open_period(DUE_IN, cluster=OTHER_CLUSTER)
    (cluster,) = stage.rows(Cluster, code=OTHER_CLUSTER)
    spoilt = {"cluster_id": cluster.id, "kind": "sheet", "rungs": [{"no": 1}], "after_days": 1}
    stage.do(lambda s: s.add(ScheduleSetting(**spoilt, by=1, at=stage.clock())))
    await until(stage, 20, 9)

    assert len(reminded(sound)) == 1

    stage.do(lambda s: s.delete(s.exec(select(ScheduleSetting)).one()))
    await until(stage, 20, 11)

    assert len(reminded(sound)) == 1
    assert len(reminded(broken)) == 1


async def test_a_unit_that_has_left_the_cluster_owes_nothing_and_nobody_is_told_of_it(stage):
    stage.open_period(DUE_IN)
    now = stage.clock()

    def owing(session):
        return {duty.unit_id for duty in load_snapshots(session, [1], now)[1].duties}

    before = stage.do(owing)

    def leaves(session):
        membership = select(Membership).where(Membership.unit_id == max(before))
        session.exec(membership).one().to_on = get_local_date(now) - timedelta(days=1)

    stage.do(leaves)

    assert stage.do(owing) == before - {max(before)}


@pytest.mark.telegram
async def test_a_manual_reminder_at_night_comes_in_the_morning(stage):
    head = await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 9, 23)
    await head.seeks("Bảng theo dõi tiến độ")
    await head.tap("Nhắc")

    assert "Kính nhắc" not in officer.text

    await until(stage, 10, 7)

    assert "Kính nhắc" in officer.text


@pytest.mark.telegram
async def test_old_messages_are_not_edited_while_telegram_asks_to_wait(stage):
    officers = [await stage.joins(unit, Role.OFFICER) for unit in ("Kho bạc", "Cục Thống kê")]
    period = stage.open_period(DUE_IN)
    await until(stage, 20, 9)
    stage.do(lambda s: setattr(s.get(Period, period), "stage", Stage.PUBLISHED))
    stage.do(lambda s: recheck_reminders(s, 1, stage.clock()))
    await stage.app.reminders.enqueue_due_reminders()
    before = len(stage.world.calls.list_after(0))
    fault = {"method": "editMessageText", "times": 1, "error_code": 429, "retry_after": 1}
    stage.world.faults.order(fault)

    assert await stage.app.reminders.edit_outdated_letters() == 0
    assert len(stage.world.calls.list_after(0)) == before + 1

    await asyncio.sleep(1.0)
    await stage.later(seconds=70)

    assert all("❌ CHƯA NỘP" in officer.text for officer in officers)


async def test_a_reminder_becomes_stale_if_its_duty_is_done_while_it_is_sent(stage):
    """On PostgreSQL the bell may ring while a claim is open: it cannot see the letter yet."""
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    period = stage.open_period(DUE_IN)
    await until(stage, 20, 8)
    stage.clock.advance(timedelta(hours=1))
    await stage.app.reminders.enqueue_due_reminders()
    claimed = stage.do(
        lambda s: claim_due_letters(s, stage.clock(), stage.rng, "bot", most=100, page="", but=())
    )
    (letter,) = [letter for letter in claimed if letter.chat_id == officer.user_id]
    stage.do(lambda s: s.execute(update(Letter).values(open=False)))
    stage.clock.advance(timedelta(seconds=1))
    stage.do(lambda s: setattr(s.get(Period, period), "stage", Stage.PUBLISHED))
    stage.do(lambda s: recheck_reminders(s, 1, stage.clock()))
    await stage.app.reminders.enqueue_due_reminders()
    sent = LetterResult(letter.letter_id, letter.chat_id, LetterState.SENT, message_id=1)
    stage.do(lambda s: record_letter_results(s, [sent], stage.clock()))

    assert stage.rows(Letter, id=letter.letter_id)[0].stale


@pytest.mark.telegram  # the page names the cluster in its header
async def test_the_home_card_says_in_which_other_cluster_the_next_thing_waits(stage):
    phone = await stage.joins("Kho bạc")
    await phone.send(f"/start {stage.code_for('Kho bạc', cluster=OTHER_CLUSTER)}")
    await accept(phone)
    names = {row.code: row.name for row in stage.rows(Cluster)}
    for cluster, other in ((OTHER_CLUSTER, False), (CLUSTER, True)):
        stage.open_period(DUE_IN - other, cluster=cluster)
        await phone.send("/start")

        assert living(phone).splitlines()[1].startswith(names[cluster])
        assert names[OTHER_CLUSTER] in living(phone), "the cluster at hand"


def duty(cluster, kind=DutyKind.DOCUMENT, thing="step:2026:plan", **about):
    due = MOMENT + timedelta(days=3)
    about = about or {"year": 2026, "code": "plan"}
    return Duty(kind, thing, "x", cluster, cluster * 10, due, None, about)


def said(*duties, own=False, late=None):
    slot = ReminderTime(MOMENT, 0, Tone.URGENT, EVERYBODY)
    names = Names({10: "Kho bạc", 20: "Thống kê"}, {1: "Cụm số 1", 2: "Khối Đảng"})
    items = [ReminderItem(open_duty, slot, own) for open_duty in duties]
    return str(render_reminder(Reminder(items, names, late), MOMENT, translator("vi")).text).split(
        "\n\n"
    )


def test_the_head_of_two_clusters_reads_of_each_under_its_own_name():
    heading, first, second = said(duty(1), duty(2))

    assert "Cụm số 1" in heading
    assert first.endswith(": Kho bạc")
    assert "Khối Đảng" in second
    assert second.endswith(": Thống kê")


def test_a_meeting_is_not_called_a_deadline():
    meeting = duty(1, DutyKind.MEETING, "meeting:1", title="Họp")

    when = said(meeting, own=True)[0].splitlines()[-1]

    assert when.endswith(" · còn 3 ngày")
    assert when.startswith("Bắt đầu lúc")


def test_a_reminder_is_called_late_only_if_the_deadline_has_passed_meanwhile():
    missed, meant = replace(duty(1), due_at=MOMENT - timedelta(hours=1)), MOMENT - timedelta(days=1)

    assert said(missed, own=True, late=meant)[-1].startswith("Nhắc muộn")
    assert said(duty(1), own=True, late=meant) == said(duty(1), own=True)


def test_only_a_late_duty_is_called_overdue():
    late = replace(duty(1), due_at=MOMENT - timedelta(hours=1))

    first, second = said(late, duty(2), own=True)

    assert first.endswith("(đã quá hạn)")
    assert said(replace(late, due_at=MOMENT - timedelta(days=1)), own=True)[0].endswith("1 ngày)")
    assert "còn 3 ngày" in second
    assert "quá hạn" not in second


@pytest.mark.parametrize("describe", [format_deadline, format_days_left, describe_time_left])
def test_no_day_is_overdue_on_the_day_of_the_deadline(describe):
    t = translator("vi")

    assert "đã quá hạn" in describe(MOMENT, MOMENT + timedelta(minutes=2), t)
    assert "quá hạn 1 ngày" in describe(MOMENT, MOMENT + timedelta(days=1), t)
