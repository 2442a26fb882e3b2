"""What a head types of a meeting, and the moments that follow from others."""

from datetime import UTC, date, datetime, time, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from models.meetings.refusals import AnswerByTooLate, DelegateNeeded, MeetingEndsFirst, NotAMapLink
from models.meetings.rules import (
    MeetingField,
    add_implied_changes,
    check_times,
    clean_reason,
    clean_substitute_name,
    compute_usual_answer_deadline,
    map_link,
    read_end,
    read_part,
    read_start,
    suggest_start_times,
)
from models.shared.dates import compute_day_end, get_local_date, is_working
from models.shared.refusals import DateInPast, HiddenCharacters, NotADate, TextTooLong, WhyNeeded
from models.year.rules.steps import make_moment_at_hour

NOW = datetime(2026, 11, 9, 1, 30, tzinfo=UTC)
STARTS = datetime(2026, 12, 15, 1, tzinfo=UTC)


def test_a_day_without_an_hour_begins_at_eight():
    assert read_start("15/12", NOW) == STARTS
    assert read_start("15/12 14:00", NOW) == STARTS + timedelta(hours=6)


@pytest.mark.parametrize(
    ("typed_at", "start"),
    [
        (time(7, 59), time(8)),
        (time(8), time(9)),
        (time(14, 20), time(15)),
        (time(23, 5), time(23, 59)),
    ],
)
def test_today_begins_at_the_next_full_hour_once_the_usual_one_has_passed(typed_at, start):
    today = date(2026, 11, 9)

    assert read_start("hôm nay", make_moment_at_hour(today, typed_at)) == make_moment_at_hour(
        today, start
    )


def test_a_meeting_cannot_begin_in_the_past():
    with pytest.raises(DateInPast):
        read_start("8:00 hôm nay", NOW)
    with pytest.raises(DateInPast):
        read_start("8:00", NOW)
    with pytest.raises(DateInPast):
        check_times(NOW, None, None, NOW)


def test_an_hour_alone_ends_it_on_its_own_day():
    assert read_end("11:30", STARTS) == STARTS + timedelta(hours=3, minutes=30)
    assert read_end("16/12 17h", STARTS) == STARTS + timedelta(days=1, hours=9)


@pytest.mark.parametrize("typed", ["7:30", "8:00", "14/12/2026 17:00"])
def test_it_cannot_end_before_it_begins(typed):
    with pytest.raises(MeetingEndsFirst):
        read_end(typed, STARTS)


def test_answers_are_wanted_two_days_before_on_a_working_day():
    assert compute_usual_answer_deadline(STARTS, NOW) == compute_day_end(date(2026, 12, 11)), (
        "not on a Sunday"
    )
    after_tet = make_moment_at_hour(date(2027, 2, 11))

    assert compute_usual_answer_deadline(after_tet, NOW) == compute_day_end(date(2027, 2, 3)), (
        "Tết from 4/2 on"
    )


def test_for_a_meeting_soon_answers_are_wanted_as_late_as_there_is_time():
    assert compute_usual_answer_deadline(
        make_moment_at_hour(date(2026, 11, 10)), NOW
    ) == compute_day_end(date(2026, 11, 9))
    this_noon = NOW + timedelta(hours=3)

    assert compute_usual_answer_deadline(this_noon, NOW) == this_noon


@given(st.integers(1, 60 * 24 * 300))
def test_answers_are_always_wanted_ahead_and_before_it_begins(minutes):
    starts_at = NOW + timedelta(minutes=minutes)

    assert NOW < compute_usual_answer_deadline(starts_at, NOW) <= starts_at


def test_answers_are_not_wanted_after_it_has_begun():
    with pytest.raises(AnswerByTooLate):
        check_times(STARTS, None, STARTS + timedelta(minutes=1), NOW)
    with pytest.raises(DateInPast):
        check_times(STARTS, None, NOW, NOW)


def test_a_new_beginning_takes_the_end_and_the_day_for_answers_along():
    ends_at = STARTS + timedelta(hours=3)
    new = STARTS + timedelta(days=7)
    parts = add_implied_changes({MeetingField.STARTS: new}, STARTS, ends_at, NOW)

    assert parts[MeetingField.ENDS] == new + timedelta(hours=3)
    assert parts[MeetingField.ANSWER_BY] == compute_day_end(date(2026, 12, 18))

    changes = {MeetingField.STARTS: new, MeetingField.ENDS: new + timedelta(hours=1)}

    assert add_implied_changes(changes, STARTS, ends_at, NOW)[MeetingField.ENDS] == new + timedelta(
        hours=1
    )
    assert add_implied_changes({MeetingField.PLACE: "B"}, STARTS, ends_at, NOW) == {
        MeetingField.PLACE: "B"
    }


def test_the_calendars_day_is_offered_first_and_never_a_day_off():
    offers = suggest_start_times(date(2027, 1, 16), NOW)

    assert offers[0] == make_moment_at_hour(date(2027, 1, 15)), (
        "a Saturday gives way to the day before"
    )
    assert all(is_working(get_local_date(offer)) for offer in offers)
    assert suggest_start_times(date(2026, 7, 10), NOW) == suggest_start_times(None, NOW), (
        "what is over is not offered"
    )


@pytest.mark.parametrize(
    "typed",
    [
        "javascript:alert(1)",
        "http://maps.app.goo.gl/abc",
        "https://",
        "https:///maps",
        "https://localhost/x",
        "https://a b.vn",
        "https://user:word@maps.vn",
        "Hội trường A",
        "tg://resolve?domain=x",
        "https://a..b/x",
        "https://map.local/x",
        "https://192.168.1.4/map",
    ],
)
def test_only_an_https_address_with_a_host_is_a_map(typed):
    with pytest.raises(NotAMapLink):
        map_link(typed)


def test_a_map_is_kept_as_it_was_sent():
    assert map_link(" https://maps.app.goo.gl/Abc?q=1 ") == "https://maps.app.goo.gl/Abc?q=1"
    with pytest.raises(TextTooLong):
        map_link("https://maps.vn/" + "a" * 500)


@pytest.mark.parametrize("typed", ["", "   ", "-", "1234", "A"])
def test_a_substitute_needs_a_name(typed):
    with pytest.raises(DelegateNeeded):
        clean_substitute_name(typed)


def test_a_name_stands_on_one_line():
    assert clean_substitute_name(" Nguyễn Văn An ") == "Nguyễn Văn An"
    with pytest.raises(HiddenCharacters):
        clean_substitute_name("Nguyễn\nVăn An")


def test_a_reason_is_a_few_words():
    assert clean_reason(" đi công tác ") == "đi công tác"
    with pytest.raises(WhyNeeded):
        clean_reason(" bận ")


def test_each_part_is_read_in_its_own_way():
    assert read_part(MeetingField.STARTS, "15/12", NOW, STARTS) == STARTS
    assert read_part(MeetingField.ANSWER_BY, "12/12", NOW, STARTS) == compute_day_end(
        date(2026, 12, 12)
    )
    assert read_part(MeetingField.PLACE, "Hội trường A", NOW, STARTS) == "Hội trường A"
    with pytest.raises(NotADate):
        read_part(MeetingField.ENDS, "trưa", NOW, STARTS)
    with pytest.raises(TextTooLong):
        read_part(MeetingField.TITLE, "a" * 201, NOW, STARTS)
