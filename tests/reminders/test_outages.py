"""What becomes of a deadline or a scheduled reminder that falls into an outage."""

from datetime import time

import pytest

from models.announcements.tables import Announcement
from models.reminders.actions.absence import make_up_for_gap
from models.reminders.actions.requested import schedule_units_reminder
from models.reminders.actions.standing import carry_out_reminder
from models.reminders.requested import Addressees
from models.reminders.rules.timing import Frequency, Rhythm
from models.shared.hearing import PROGRAM, Gap
from models.shared.messaging_tables import Letter
from tests.reminders.rules.reminding_helpers import at
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import Year

pytestmark = pytest.mark.in_ci


def remind_after_outage(stage, addressees, text, due_at, back_at, timing=None):
    letter_id = Year(stage).does(
        lambda s, head: schedule_units_reminder(
            s, head, addressees, text, due_at, stage.clock(), timing
        )
    )
    stage.do(lambda session: make_up_for_gap(session, Gap(PROGRAM, stage.clock(), back_at)))
    stage.do(lambda s: carry_out_reminder(s, s.get_one(Letter, letter_id), back_at))


@pytest.mark.parametrize(
    ("due_at", "back_at", "timing", "count"),
    [
        (at(10, 9), at(10, 10), None, 1),
        (at(10, 9), at(10, 11), None, 0),
        (at(10, 23), at(11, 0), None, 0),
        (at(10, 9), at(11, 9), Rhythm(Frequency.WEEKLY, 2, time(9)), 1),
    ],
    ids=["an hour late", "two hours late", "past midnight", "a series"],
)
def test_the_heads_words_go_out_late_only_if_they_still_hold(flat, due_at, back_at, timing, count):
    SessionDriver(flat)  # every leader joins

    remind_after_outage(flat, Addressees(1), "Chiều nay gửi báo cáo", due_at, back_at, timing)

    assert len(flat.rows(Announcement)) == count


def test_a_reminder_without_her_words_goes_out_a_day_late(flat):
    SessionDriver(flat)
    missing = Addressees(1, things=(f"sheet:{flat.open_period()}",))

    remind_after_outage(flat, missing, "", at(10, 9), at(11, 9))

    assert len(flat.rows(Letter, kind="remind")) == 8


@pytest.mark.parametrize(("channel", "count"), [(PROGRAM, 1), ("zalo", 0)])
def test_the_head_hears_of_a_missed_deadline_only_if_a_unit_was_shut_out(flat, channel, count):
    SessionDriver(flat)  # every leader joins in Telegram
    flat.open_period(days=1)

    flat.do(lambda session: make_up_for_gap(session, Gap(channel, at(10, 15), at(11, 9))))

    assert len(flat.rows(Letter, kind="absence")) == count
