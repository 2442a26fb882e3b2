"""Which letters are queued when a reminder is due."""

from datetime import time

import pytest

from models.people.outbox import GROUP_NEWS
from models.reminders.actions import due_reminders
from models.reminders.actions.requested import schedule_units_reminder
from models.reminders.actions.standing import carry_out_reminder
from models.reminders.requested import Addressees
from models.reminders.rules.timing import Frequency, Rhythm
from models.shared.messaging_tables import Letter
from tests.autopilot.calendar_helpers import change_cluster
from tests.reminders.rules.reminding_helpers import HEAD, OTHER, UNIT, at, book, person, sheet
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import Year

pytestmark = pytest.mark.in_ci


@pytest.fixture
def queue(flat, monkeypatch):
    """Queue what a snapshot has had due since Monday 9 November."""
    flat.do(lambda session: due_reminders.set_alarms(session, flat.clock()))

    def run(snapshot, now):
        monkeypatch.setattr(due_reminders, "load_snapshots", lambda *_: {1: snapshot})
        flat.do(lambda session: due_reminders.queue_due_reminders(session, now, only=1))

    return run


def test_a_linked_group_gets_each_post_once(flat, queue):
    change_cluster(flat, group_chat_id=-100)

    for day in (9, 10, 12, 13):
        queue(book(sheet(UNIT), people=()), at(day, 9))

    posts = flat.rows(Letter, kind=GROUP_NEWS)
    assert sorted(post.made_at for post in posts) == [at(9, 9), at(10, 9), at(13, 9)]


@pytest.mark.parametrize("due_days", [(12, 13), (13, 12)])
def test_a_person_of_two_units_gets_one_letter_for_the_later_step(flat, queue, due_days):
    first, second = (at(day, 23) for day in due_days)
    seats = (person(1, UNIT), person(1, OTHER))

    queue(book(sheet(UNIT, first), sheet(OTHER, second), people=seats), at(10, 10))

    [letter] = flat.rows(Letter, kind="remind")
    assert letter.params["slot"] == at(10, 9).isoformat()


def test_a_head_who_owes_nothing_is_still_told_whom_to_remind_by_hand(flat, queue):
    queue(book(sheet(UNIT), people=(person(1, HEAD),)), at(10, 9))

    assert [(letter.kind, letter.person_id) for letter in flat.rows(Letter)] == [("pass-on", 1)]


@pytest.mark.parametrize(("archived_at", "is_sent"), [(None, True), (at(9, 12), False)])
def test_a_series_rests_while_its_cluster_is_archived(flat, archived_at, is_sent):
    SessionDriver(flat)  # every leader joins
    tuesdays = Rhythm(Frequency.WEEKLY, 2, time(9))
    series_id = Year(flat).does(
        lambda s, head: schedule_units_reminder(
            s, head, Addressees(1), "Gửi lịch", at(10, 9), flat.clock(), tuesdays
        )
    )
    change_cluster(flat, archived_at=archived_at)

    copy = flat.do(lambda s: carry_out_reminder(s, s.get_one(Letter, series_id), at(10, 9)))

    assert (copy is not None) is is_sent
    assert flat.rows(Letter, id=series_id)[0].not_before == at(17, 9)
