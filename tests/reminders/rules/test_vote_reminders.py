"""A vote is reminded relative to its length, while there is time to vote."""

from dataclasses import replace
from datetime import timedelta
from random import Random

import pytest

from handlers.reminders.duty_view import name_shared_duty
from handlers.toolkit.i18n import translator
from models.reminders.rules.schedule import TIME_TO_VOTE, USUAL, change_hour
from models.shared.dates import ZONE, convert_to_local
from models.shared.duties import Duty, DutyKind
from tests.reminders.rules.reminding_helpers import UNIT, at, book
from tests.year.rules.schedule_helpers import at as read_moment

ABOUT = {"title": "Biểu quyết nhanh", "question": "Góp quỹ cụm?", "left": 1, "all": 1}


def make_vote(opened_at, closes_at):
    return Duty(DutyKind.BALLOT, "ballot", "1", 1, UNIT, closes_at, closes_at, ABOUT, opened_at)


def list_times(vote, schedules=None):
    return [x.at for x in replace(book(vote), schedules=schedules or {}).list_steps(vote, ZONE.key)]


@pytest.mark.parametrize(
    ("opened", "closes", "expected"),
    [
        ("09/11 09:03", "10/11 09:03", "09/11 16:00"),
        ("09/11 08:30", "10/11 08:30", "09/11 16:00"),
        ("09/11 14:30", "10/11 14:30", "10/11 08:30"),
        ("09/11 17:00", "10/11 17:00", "10/11 09:00"),
        ("09/11 15:30", "10/11 09:00", "10/11 07:00"),
        ("09/11 08:00", "09/11 12:00", "09/11 11:00"),
        ("09/11 08:00", "09/11 08:30", ""),
        ("13/11 09:00", "16/11 09:00", "13/11 16:00"),
        ("09/11 08:00", "13/11 17:00", "10/11 09:00, 12/11 09:00, 13/11 09:00"),
        ("09/11 08:00", "13/11 09:03", "10/11 09:00, 12/11 16:00"),
    ],
)
def test_the_last_reminder_leaves_time_to_vote(opened, closes, expected):
    times = list_times(make_vote(read_moment(opened), read_moment(closes)))

    assert ", ".join(f"{convert_to_local(time):%d/%m %H:%M}" for time in times) == expected


def test_every_vote_of_a_day_or_more_is_reminded_by_day_and_in_time():
    rng = Random(1)  # noqa: S311 - the same cases each time
    for _ in range(500):
        opened_at = at(9, 0) + timedelta(days=rng.randrange(60), minutes=rng.randrange(480, 1200))
        closes_at = opened_at + timedelta(days=rng.randint(1, 7))

        times = list_times(make_vote(opened_at, closes_at))

        assert opened_at + timedelta(hours=6) <= times[0]
        assert times[-1] <= closes_at - TIME_TO_VOTE
        assert {convert_to_local(time).hour for time in times} <= {*range(7, 21)}


def test_a_clusters_own_schedule_stays_as_it_was_set():
    own = {DutyKind.BALLOT: change_hour(USUAL[DutyKind.BALLOT], 15)}

    assert list_times(make_vote(at(9, 16), at(10, 16)), own) == [at(10, 15)]


@pytest.mark.parametrize(
    ("count", "name"), [(1, "Biểu quyết: Góp quỹ cụm?"), (2, "Bỏ phiếu: Biểu quyết nhanh")]
)
def test_the_head_is_told_the_question_of_a_single_vote(count, name):
    vote = replace(make_vote(at(9, 9), at(10, 9)), about=ABOUT | {"all": count})

    assert name_shared_duty(vote, translator("vi")) == name
