"""Quarters and months: their days, and until when their sheets are due."""

from datetime import date

import pytest

from models.scoring.rules.periods import compute_usual_deadline
from models.shared.dates import get_local_date
from models.shared.grammar.period_days import find_period_days
from models.shared.years import YearKind


@pytest.mark.parametrize(
    ("code", "first", "last", "due"),
    [
        ("Q1", (1, 1), (3, 31), date(2026, 4, 10)),
        ("Q4", (10, 1), (12, 31), date(2027, 1, 11)),  # the tenth is a Sunday
        ("T2", (2, 1), (2, 28), date(2026, 3, 5)),
        ("SK6", (1, 1), (6, 30), None),
        ("TK", (1, 1), (12, 31), None),
    ],
)
def test_a_period_has_its_days_and_a_usual_deadline(code, first, last, due):
    assert find_period_days(code, 2026, year_kind=YearKind.CALENDAR) == (
        date(2026, *first),
        date(2026, *last),
    )
    if due is not None:
        assert get_local_date(compute_usual_deadline(code, 2026)) == due
