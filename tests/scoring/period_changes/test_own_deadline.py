"""A unit with an extension is told its own dates when the period's deadline moves."""

import re
from datetime import date

import pytest

from models.scoring.actions.deadline_extension import grant_time
from models.scoring.actions.period import move_deadline
from models.scoring.tables import Sheet
from models.shared.dates import compute_day_end
from tests.people.consents import actor, seat


def read_new_dates(phone):
    """Return the deadline and the last day for late sheets of each letter, as days of November."""
    letters = [text for text in phone.texts if "Hạn nộp mới" in text]
    return [[int(day) for day in re.findall(r"(\d+)/11/2026", text)] for text in letters]


LAST_DAYS = {18: 20, 19: 23, 22: 25}
"""Each deadline's second working day after it; the 24th is a holiday."""


@pytest.mark.parametrize(
    ("moves", "told"), [([18], []), ([22, 18], [[22, 25], [20, 22]]), ([19], [[20, 24]])]
)
async def test_a_unit_hears_only_of_changes_to_its_own_dates(either_stage, moves, told):
    stage = either_stage
    head = actor(await stage.head())
    extended = await stage.joins("Kho bạc")
    other = await stage.joins("Hải quan")
    period_id = stage.open_period(days=7, grace=2)
    [sheet] = stage.rows(Sheet, unit_id=seat(extended).unit_id)

    async def set_deadline(action, row_id, day, *reason):
        due_at = compute_day_end(date(2026, 11, day))
        stage.do(lambda session: action(session, head, row_id, due_at, *reason, stage.clock()))
        await stage.later(minutes=1)

    await set_deadline(grant_time, sheet.id, 20, "Chờ số liệu quyết toán")
    for day in moves:
        await set_deadline(move_deadline, period_id, day)

    assert read_new_dates(extended) == told
    assert read_new_dates(other) == [[day, LAST_DAYS[day]] for day in moves]
