"""The days of calendar years and school years, and the periods and terms that follow them."""

from datetime import date, timedelta

import pytest

from models.elections.rules.terms_of_office import compute_usual_term, is_term_due
from models.people.rules.year_head import find_year_head
from models.people.tables import OfficeTerm
from models.shared.grammar.period_days import find_period_days
from models.shared.years import YearKind

CALENDAR, SCHOOL = YearKind


@pytest.mark.parametrize(
    ("kind", "first", "last"),
    [
        (CALENDAR, date(2026, 1, 1), date(2026, 12, 31)),
        (SCHOOL, date(2026, 8, 1), date(2027, 7, 31)),
    ],
)
def test_a_year_holds_exactly_the_days_of_its_span(kind, first, last):
    days = (first - timedelta(days=1), first, last, last + timedelta(days=1))

    assert kind.compute_span(2026) == (first, last)
    assert [kind.get_year(day) for day in days] == [2025, 2026, 2026, 2027]


@pytest.mark.parametrize(
    ("code", "first", "last"),
    [
        ("T9", date(2026, 9, 1), date(2026, 9, 30)),
        ("T2", date(2027, 2, 1), date(2027, 2, 28)),
        ("Q4", date(2026, 10, 1), date(2026, 12, 31)),
        ("Q1", date(2027, 1, 1), date(2027, 3, 31)),
        ("SK6", date(2026, 8, 1), date(2027, 1, 31)),
        ("TK", date(2026, 8, 1), date(2027, 7, 31)),
    ],
)
def test_a_schools_periods_lie_in_its_year(code, first, last):
    assert find_period_days(code, 2026, SCHOOL) == (first, last)


def test_a_head_whom_schools_elect_in_may_takes_office_in_august():
    elected_on = date(2027, 5, 25)

    assert compute_usual_term(2026, elected_on, SCHOOL) == (date(2027, 8, 1), date(2028, 7, 31))
    assert not is_term_due(2026, elected_on, date(2027, 7, 30), SCHOOL)
    assert is_term_due(2026, elected_on, date(2027, 7, 31), SCHOOL)


@pytest.mark.parametrize(
    ("kind", "first", "last", "takes_over"),
    [
        (CALENDAR, date(2027, 1, 1), date(2027, 12, 31), False),
        (CALENDAR, date(2026, 11, 27), date(2027, 12, 31), False),
        (CALENDAR, date(2026, 11, 27), date(2026, 12, 31), True),
        (SCHOOL, date(2027, 5, 26), date(2028, 7, 31), False),
        (SCHOOL, date(2027, 1, 1), date(2027, 7, 31), True),
    ],
)
def test_a_replacement_takes_the_year_over_and_a_successor_does_not(kind, first, last, takes_over):
    earlier = OfficeTerm(from_on=kind.get_first_day(2026), to_on=first - timedelta(days=1))
    later = OfficeTerm(from_on=first, to_on=last)

    assert find_year_head([later, earlier], 2026, kind) is (later if takes_over else earlier)
