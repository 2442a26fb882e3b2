"""Of which duties a cluster's group is reminded, and when."""

from dataclasses import replace
from datetime import timedelta

import pytest

from models.reminders.rules.group_reminders import PlannedPost, plan_posts
from models.shared.duties import Duty, DutyKind
from tests.reminders.rules.reminding_helpers import DUE, OTHER, UNIT, at, book, sheet

pytestmark = pytest.mark.slow


def list_posts(now, *duties):
    return plan_posts(book(*duties), now - timedelta(minutes=1), now)


@pytest.mark.parametrize(
    ("kind", "about", "keys"),
    [
        (DutyKind.SHEET, {}, ["task:new"]),
        (DutyKind.SHEET, {"items": 2}, []),
        (DutyKind.DOCUMENT, {"agreement": 1}, ["task:new"]),
        (DutyKind.DOCUMENT, {"consultation": 1}, ["task:new"]),
        (DutyKind.DOCUMENT, {"code": "registration"}, []),
        (DutyKind.MOVEMENT, {"what": "join"}, ["task:new"]),
        (DutyKind.MOVEMENT, {"what": "report"}, []),
    ],
)
def test_only_what_the_head_has_set_for_all_is_announced_at_once(kind, about, keys):
    duty = Duty(kind, "task", "1", 1, UNIT, DUE, about=about)

    posts = list_posts(at(2, 10), duty, replace(duty, unit_id=OTHER))

    assert [post.key for post in posts] == keys


def test_a_duty_is_not_announced_after_its_deadline():
    assert list_posts(at(14, 10), sheet(UNIT)) == []


@pytest.mark.parametrize(
    ("kind", "about", "days"),
    [
        (DutyKind.SHEET, {}, [10, 13, 16]),
        (DutyKind.CROSS, {}, [10, 13]),
        (DutyKind.BALLOT, {}, [13]),
        (DutyKind.APPRAISAL, {}, []),
        (DutyKind.ANSWER, {"what": "question"}, []),
    ],
)
def test_a_group_is_reminded_at_few_steps_and_only_of_public_duties(kind, about, days):
    duty = Duty(kind, "task", "1", 1, UNIT, DUE, about=about)

    posts = [post for day in range(1, 31) for post in list_posts(at(day, 9), duty)]

    assert [post.at for post in posts if post.key != "task:new"] == [at(day, 9) for day in days]


def test_a_meeting_is_posted_on_its_eve_unless_it_was_just_called():
    starts = at(13, 8).isoformat()
    duty = Duty(DutyKind.MEETING, "meeting:5", "5", 1, UNIT, at(13, 8), about={"starts": starts})
    params = {"meeting": 5, "starts": starts}
    eve = PlannedPost("meeting-eve", "5:2026-11-13 01:00", at(12, 9), params)

    assert list_posts(at(11, 20), duty) == [eve]
    assert list_posts(at(11, 21), duty) == []
