"""The default deadline of a vote outside a meeting."""

from datetime import datetime

import pytest

from models.voting.rules.closing_time import choose_closing_time


@pytest.mark.parametrize(
    ("opened", "working_days", "day"),
    [
        ("2026-11-09 00:30", 1, "2026-11-10"),
        ("2026-11-09 23:30", 1, "2026-11-10"),
        ("2026-11-13 09:00", 1, "2026-11-16"),  # a Friday
        ("2026-11-14 09:00", 1, "2026-11-16"),
        ("2026-11-12 09:00", 3, "2026-11-17"),
        ("2026-12-31 09:00", 1, "2027-01-04"),  # before a holiday and a weekend
    ],
)
def test_a_vote_closes_in_the_afternoon_of_a_working_day(opened, working_days, day):
    now = datetime.fromisoformat(f"{opened}+07:00")

    assert choose_closing_time(now, working_days) == datetime.fromisoformat(f"{day} 16:00+07:00")
