"""Deadlines counted backwards from a conference."""

from datetime import timedelta
from itertools import pairwise
from random import Random

import pytest

from models.shared.dates import convert_to_local, get_local_date, is_working
from models.year.rules.review_deadlines import Milestone, Schedule, propose_deadlines
from tests.year.rules.schedule_helpers import CONFERENCE, at


@pytest.mark.parametrize(
    ("now", "expected"),
    [
        (
            "02/11 09:00",
            "15/12 17:00, 17/12 23:59, 24/12 17:00, 29/12 17:00, 30/12 17:00, 05/01 17:00",
        ),
        ("25/12 09:00", "30/12 17:00, 04/01 11:00, 05/01 11:00, 05/01 17:00, 06/01 17:00"),
        ("06/01 08:00", "06/01 11:00, 06/01 14:00, 06/01 15:00, 06/01 16:00, 06/01 17:00"),
        ("06/01 15:00", ""),
    ],
)
def test_stages_shrink_with_the_time_that_is_left(now, expected):
    deadlines = propose_deadlines(CONFERENCE, at(now))

    assert (
        ", ".join(f"{convert_to_local(deadline):%d/%m %H:%M}" for deadline in deadlines.values())
        == expected
    )


def test_deadlines_are_in_order_and_avoid_days_off_whenever_a_working_day_is_left():
    rng = Random(1)  # noqa: S311 - the same cases each time
    for _ in range(400):
        now = at("01/12 00:00") + timedelta(minutes=rng.randrange(100 * 24 * 60))
        conference = now + timedelta(hours=rng.randrange(26, rng.choice((100, 1500))))
        first = rng.choice(list(Milestone))

        deadlines = propose_deadlines(conference, now, first)

        assert {*deadlines, Milestone.LATE} == {*first.onwards, Milestone.LATE}
        assert all(a < b for a, b in pairwise([now, *deadlines.values(), conference]))
        between = (now + timedelta(days=n) for n in range(1, (conference - now).days))
        if any(is_working(get_local_date(deadline)) for deadline in between):
            assert all(is_working(get_local_date(deadline)) for deadline in deadlines.values())


@pytest.mark.parametrize(
    ("since", "expected"),
    [
        ("31/12 08:00", "04/01 11:00"),
        ("06/01 08:00", "06/01 11:00"),
        ("07/01 07:30", "07/01 08:00"),
        ("08/01 08:00", "14/01 17:00"),
    ],
)
def test_a_stage_that_begins_late_still_ends_by_the_conference(since, expected):
    schedule = Schedule(CONFERENCE, propose_deadlines(CONFERENCE, at("25/12 09:00")))

    assert schedule.fit_deadline(Milestone.APPRAISAL, at("14/01 17:00"), at(since)) == at(expected)


def test_two_working_days_for_late_sheets_come_before_the_later_stages():
    schedule = Schedule(CONFERENCE, propose_deadlines(CONFERENCE, at("02/11 09:00")))
    days = [schedule.fit_grace_days(at(f"{day}/12 17:00"), 10) for day in (10, 15, 16, 20, 31)]

    assert days == [4, 2, 2, 2, 5]
    assert schedule.fit_grace_days(at("05/01 17:00"), 10) == 0
    assert Schedule(CONFERENCE).fit_grace_days(at("31/12 17:00"), 10) == 5
    assert Schedule().fit_grace_days(at("31/12 17:00"), 10) == 10


def test_an_adopted_deadline_holds_even_if_a_meeting_is_put_before_it():
    adopted = {Milestone.EXPLANATIONS: at("05/01 17:00")}
    schedule = Schedule(CONFERENCE, adopted, preparatory_at=at("04/01 08:00"))

    end = schedule.fit_deadline(Milestone.EXPLANATIONS, at("29/12 23:59"), at("24/12 09:00"))

    assert end == at("05/01 17:00")


@pytest.mark.parametrize("milestone", [Milestone.APPRAISAL, Milestone.OBJECTIONS])
@pytest.mark.parametrize(
    ("published", "expected"), [("06/01 17:00", "06/01 17:00"), ("15/01 11:00", "07/01 08:00")]
)
def test_no_deadline_is_proposed_after_the_conference(milestone, published, expected):
    schedule = Schedule(CONFERENCE, {milestone: at(published)})

    end = schedule.propose_deadline(milestone, at("31/12 23:59"), at("28/12 09:00"))

    assert end == at(expected)


def test_a_usual_deadline_ends_before_a_coming_preparatory_meeting():
    schedule = Schedule(CONFERENCE, preparatory_at=at("04/01 08:00"))
    usual = at("05/01 17:00")

    assert schedule.fit_deadline(Milestone.OBJECTIONS, usual, at("30/12 09:00")) == at(
        "31/12 17:00"
    )
    assert schedule.fit_deadline(Milestone.OBJECTIONS, usual, at("04/01 14:00")) == usual


@pytest.mark.parametrize(
    ("planned", "opened", "expected"),
    [
        ("28/12 17:00", "28/12 14:04", "29/12 23:59"),
        ("29/12 17:00", "28/12 14:04", "29/12 17:00"),
        ("06/01 17:00", "06/01 14:04", "06/01 17:00"),
    ],
)
def test_objections_get_a_full_working_day_if_the_conference_leaves_one(planned, opened, expected):
    schedule = Schedule(CONFERENCE, {Milestone.OBJECTIONS: at(planned)})

    end = schedule.fit_deadline(Milestone.OBJECTIONS, at("31/12 23:59"), at(opened))

    assert f"{convert_to_local(end):%d/%m %H:%M}" == expected
