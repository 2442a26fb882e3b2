"""The head's change to reminders takes effect once, however often she asks for it."""

from dataclasses import replace

import pytest

from models.people.queries.features import load_features
from models.people.rules.features import Feature
from models.reminders.actions import schedules
from models.reminders.actions.features import switch_feature
from models.reminders.rules.plan import hash_duty_subject
from models.reminders.tables import ReminderHold, ScheduleSetting
from models.shared.audit import Audit
from models.shared.duties import DutyKind
from models.shared.messaging_tables import Letter
from models.shared.refusals import RemindedToday
from tests.reminders.rules.reminding_helpers import at
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import Year

pytestmark = pytest.mark.in_ci


def act_as_head(stage, action, *args, **options):
    Year(stage).does(lambda s, head: action(s, head, 1, *args, stage.clock(), **options))


@pytest.fixture
def sheet_mark(flat):
    SessionDriver(flat)  # every leader joins
    return hash_duty_subject(f"sheet:{flat.open_period()}")


def test_a_reminder_is_held_and_released_once(flat, sheet_mark):
    for _ in range(2):
        act_as_head(flat, schedules.hold_reminder, at(16, 9), sheet_mark)
        assert [hold.slot for hold in flat.rows(ReminderHold)] == [at(16, 9)]
        assert len(flat.rows(Audit, verb="reminder held")) == 1

    for _ in range(2):
        act_as_head(flat, schedules.release_reminder, at(16, 9), sheet_mark)
        assert flat.rows(ReminderHold) == []
        assert len(flat.rows(Audit, verb="reminder released")) == 1


def test_units_are_reminded_by_hand_once_a_day(flat, sheet_mark):
    act_as_head(flat, schedules.remind_now, sheet_mark)
    with pytest.raises(RemindedToday):
        act_as_head(flat, schedules.remind_now, sheet_mark)
    assert len(flat.rows(Letter, kind="remind")) == 8

    flat.clock.advance(at(10, 8) - flat.clock())
    act_as_head(flat, schedules.remind_now, sheet_mark)

    assert len(flat.rows(Letter, kind="remind")) == 16


def test_a_schedule_is_reset_once(flat):
    def end_at_deadline(schedule):
        return replace(schedule, after_days=0)

    act_as_head(flat, schedules.change_reminder_schedule, DutyKind.SHEET, end_at_deadline)

    for _ in range(2):
        act_as_head(flat, schedules.reset_reminder_schedule, DutyKind.SHEET)
        assert flat.rows(ScheduleSetting) == []
        assert len(flat.rows(Audit, verb="ladder reset")) == 1


def test_a_feature_is_switched_off_once(flat):
    for _ in range(2):
        act_as_head(flat, switch_feature, Feature.MOVEMENTS, on=False)
        assert Feature.MOVEMENTS not in flat.do(lambda session: load_features(session, 1))
        assert len(flat.rows(Audit, verb="switched")) == 1
