"""The last reminder before a right lapses, and how the head's reminders are kept few."""

from dataclasses import replace

import pytest

from models.reminders.rules.plan import (
    ReminderItem,
    list_reminder_items,
    sort_by_urgency,
)
from models.reminders.rules.schedule import USUAL, change_hour, change_overdue_days, list_last_call
from models.shared.dates import ZONE, get_local_date
from models.shared.duties import DutyKind
from tests.reminders.rules.reminding_helpers import HEAD, HEAD_OFFICER, UNIT, at, book, sheet

HEADS_STEP = replace(sheet(HEAD), kind=DutyKind.DOCUMENT, thing="step", about={"by_head": True})


def list_days(duty, schedule=None):
    snapshot = replace(book(duty), schedules={duty.kind: schedule} if schedule else {})
    return [get_local_date(slot.at).day for slot in snapshot.list_steps(duty, ZONE.key)]


@pytest.mark.parametrize(
    ("until", "day"), [(at(12, 17), 12), (at(12, 10), 11), (at(15, 23), 13), (at(16, 8), 13)]
)
def test_the_last_call_leaves_time_to_act_on_a_working_day(until, day):
    assert [slot.at for slot in list_last_call(until, ZONE.key)] == [at(day, 9)]


def test_a_late_sheet_gets_a_last_call_unless_the_head_wants_no_late_reminders():
    duty = replace(sheet(UNIT), until=at(18, 23))

    assert 18 in list_days(duty)
    assert list_days(duty, change_overdue_days(USUAL[duty.kind], 0))[-1] == 13


def test_the_heads_steps_are_fewer_unless_she_has_set_them():
    assert list_days(HEADS_STEP) == [6, 13, 20]
    assert list_days(HEADS_STEP, change_hour(USUAL[DutyKind.DOCUMENT], 8)) == [6, 12, 13, 16, 20]


def test_missing_sheets_come_before_the_heads_own_task_on_their_day():
    snapshot = book(replace(HEADS_STEP, due_at=at(20, 17)), sheet(UNIT))
    items = list_reminder_items([snapshot], HEAD_OFFICER.person_id, at(13, 9))

    assert [item.duty.thing for item in sort_by_urgency(items, at(13, 9))] == ["sheet:1", "step"]


@pytest.mark.parametrize(("day", "first"), [(12, "step"), (13, "step"), (16, "object")])
def test_a_right_leads_only_if_it_ends_on_an_earlier_day_than_a_required_task(day, first):
    right = replace(
        sheet(HEAD, at(13, 17)), kind=DutyKind.ANSWER, thing="object", about={"optional": True}
    )
    [slot] = list_last_call(right.due_at, ZONE.key)
    duties = (replace(HEADS_STEP, due_at=at(day, 23)), right)
    items = [ReminderItem(duty, slot, own=True) for duty in duties]

    assert sort_by_urgency(items, at(13, 9))[0].duty.thing == first
