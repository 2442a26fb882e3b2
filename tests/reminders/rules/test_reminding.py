"""Who is reminded of what, with plain values: no database, no words."""

from dataclasses import replace
from datetime import timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from models.reminders.rules.plan import (
    ReminderSnapshot,
    find_latest_reminders,
    find_most_urgent_tone,
    find_next_check_time,
    list_reminder_items,
)
from models.reminders.rules.schedule import Audience, ReminderTime, Tone
from models.shared.dates import ZONE
from models.shared.duties import Duty, DutyKind
from tests.reminders.rules.reminding_helpers import (
    DUE,
    HEAD,
    HEAD_OFFICER,
    OFFICER,
    OTHER,
    UNIT,
    at,
    book,
    person,
    sheet,
    who,
)


@pytest.mark.parametrize(
    ("moment", "reminded"),
    [
        (at(30, 9, 10), {20}),
        (at(10, 9), {20}),
        (at(12, 9), {20, 21}),
        (at(13, 9), {10, 20, 21}),
        (at(16, 9), {10, 20, 21}),
    ],
    ids=["fourteen days", "three", "one", "the day", "after it"],
)
def test_the_officer_first_then_the_leader_then_the_head(moment, reminded):
    reminders = find_latest_reminders(book(sheet(UNIT)), moment - timedelta(minutes=1), moment)

    assert who(reminders) == reminded
    assert set(reminders.values()) == {moment}


def test_a_unit_without_an_officer_is_reminded_through_its_leader():
    moment = at(10, 9)

    assert who(
        find_latest_reminders(book(sheet(OTHER)), moment - timedelta(minutes=1), moment)
    ) == {31}


def test_after_nine_days_only_the_latest_step_is_sent():
    reminders = find_latest_reminders(book(sheet(UNIT)), at(1, 9), at(10, 14))

    assert reminders == {OFFICER: at(10, 9)}


def test_a_step_before_a_deadline_is_not_sent_after_it():
    gone = Duty(DutyKind.MEETING, "meeting:1", "1", 1, UNIT, at(13, 8))

    assert find_latest_reminders(book(gone), at(1, 9), at(13, 12)) == {}


def test_a_moved_deadline_moves_its_steps():
    later = book(sheet(UNIT, DUE + timedelta(days=7)))

    assert find_latest_reminders(later, at(12, 8), at(12, 10)) == {}
    assert find_latest_reminders(later, at(17, 8), at(17, 10)) == {OFFICER: at(17, 9)}


def test_a_person_who_has_just_been_told_is_not_reminded_at_once():
    told = replace(sheet(UNIT), since=at(9, 22))

    assert find_latest_reminders(book(told), at(10, 8), at(10, 10)) == {}
    assert who(find_latest_reminders(book(told), at(12, 8), at(12, 10))) == {20, 21}


def test_a_calm_step_waits_for_two_days_after_the_opening():
    just_told, told = (replace(sheet(UNIT), since=at(day, 9)) for day in (5, 4))

    assert find_latest_reminders(book(just_told), at(6, 8), at(6, 10)) == {}
    assert find_latest_reminders(book(told), at(6, 8), at(6, 10)) == {OFFICER: at(6, 9)}


def test_a_reminder_that_the_head_holds_back_is_not_sent():
    held = frozenset({("sheet:1", at(10, 9))})

    assert find_latest_reminders(book(sheet(UNIT), held=held), at(10, 8), at(10, 10)) == {}
    assert who(find_latest_reminders(book(sheet(UNIT), held=held), at(12, 8), at(12, 10))) == {
        20,
        21,
    }


def test_a_held_reminder_is_not_sent_along_with_another():
    due = [sheet(UNIT), replace(sheet(UNIT), thing="sheet:2", ref="other")]
    cluster_book = book(*due, held=frozenset({("sheet:1", at(10, 9))}))
    told = [item.duty.thing for item in list_reminder_items([cluster_book], 20, at(10, 9))]

    assert told == ["sheet:2"]
    assert (
        len(list_reminder_items([cluster_book], 20, at(9, 9)))
        == len(list_reminder_items([cluster_book], 20, at(12, 9)))
        == 2
    )


def test_each_is_reminded_at_the_hour_of_their_own_zone():
    there = person(22, UNIT, zone="Europe/Berlin")
    cluster_book = book(sheet(UNIT), people=(OFFICER, there))

    assert find_latest_reminders(cluster_book, at(10, 8), at(10, 9)) == {OFFICER: at(10, 9)}
    assert who(find_latest_reminders(cluster_book, at(10, 14), at(10, 15))) == {22}


def test_a_person_with_three_duties_in_two_clusters_sees_all_of_them_once():
    first = book(sheet(UNIT), sheet(OTHER), people=(OFFICER,))
    second = ReminderSnapshot(
        2,
        (
            Duty(DutyKind.CROSS, "cross:2", "7", 2, UNIT, at(11, 17)),
            Duty(DutyKind.DOCUMENT, "step:2026:plan", "2026:plan", 2, UNIT, at(12, 17)),
        ),
        (OFFICER,),
        frozenset(),
        schedules={},
        held=frozenset(),
        more_at=None,
        stand_ins=frozenset(),
        stranded=frozenset(),
    )
    items = list_reminder_items([first, second], OFFICER.person_id, at(10, 9))

    assert [item.duty.kind for item in items] == [
        DutyKind.CROSS,
        DutyKind.DOCUMENT,
        DutyKind.SHEET,
    ]
    assert find_most_urgent_tone(items) is Tone.PLAIN


def test_the_head_sees_who_is_behind_after_what_is_their_own():
    own, theirs = sheet(HEAD), sheet(UNIT)
    items = list_reminder_items([book(theirs, own)], HEAD_OFFICER.person_id, at(13, 9))

    assert [(item.duty.unit_id, item.own) for item in items] == [(HEAD, True), (UNIT, False)]


@given(
    st.lists(st.integers(0, 40), min_size=1, max_size=4),
    st.lists(st.integers(1, 60 * 24 * 40), min_size=2, max_size=30, unique=True),
)
def test_each_step_is_sent_exactly_once_however_often_it_is_checked(due_days, looks):
    """Looking at any moments at all finds the same as looking once, but for overtaken steps."""
    start = at(1, 0, 10)
    duties = [sheet(UNIT + n, DUE + timedelta(days=d)) for n, d in enumerate(due_days)]
    people = tuple(person(100 + n, UNIT + n) for n in range(len(duties)))
    reminders, since = [], start
    for minutes in sorted(looks):
        now = start + timedelta(minutes=minutes)
        step = find_latest_reminders(book(*duties, people=people), since, now)
        reminders += [(recipient.person_id, slot) for recipient, slot in step.items()]
        since = now

    assert len(reminders) == len(set(reminders))
    for number, duty in enumerate(duties):
        steps = [s.at for s in book(duty).list_steps(duty, ZONE.key) if start < s.at <= since]
        mine = [slot for who_, slot in reminders if who_ == 100 + number]
        assert set(mine) <= set(steps)
        if steps and duty.due_at >= since:
            assert steps[-1] in mine


@given(st.integers(0, 60 * 24 * 60))
def test_the_next_look_is_never_after_the_next_step(minutes):
    now = at(1, 0, 10) + timedelta(minutes=minutes)
    cluster_book = book(sheet(UNIT))
    following = [
        s.at for s in cluster_book.list_steps(cluster_book.duties[0], ZONE.key) if s.at > now
    ]

    assert (
        now < find_next_check_time(cluster_book, now) <= min([now + timedelta(days=7), *following])
    )


def test_a_weekly_sheet_has_one_reminder():
    weekly = replace(sheet(UNIT), about={"code": "W12", "year": 2026, "done": 0, "all": 42})

    assert [slot.days for slot in book(weekly).list_steps(weekly, ZONE.key)] == [0]


@pytest.mark.slow
def test_an_officers_personal_duty_reaches_her_at_a_step_for_leaders():
    duty = replace(sheet(UNIT), person_id=OFFICER.person_id)
    for_leaders = ReminderTime(at(10, 9), 3, Tone.PLAIN, frozenset({Audience.LEADER}))
    for_head = replace(for_leaders, audience=frozenset({Audience.HEAD}))

    assert list(book(duty).iterate_addressed(duty, for_leaders)) == [(OFFICER, True)]
    assert list(book(duty).iterate_addressed(duty, for_head)) == [(HEAD_OFFICER, False)]
