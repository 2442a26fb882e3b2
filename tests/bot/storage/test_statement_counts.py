"""Upper bounds for the SQL statements of the most frequent requests."""

from functools import partial

import pytest

from models.voting.rules.motion import VotingForm
from tests.bot.frequent_requests_helpers import answer_item, cast_vote

SCORING = {"sheet.show": 14, "sheet.item": 12, "sheet.set": 17}
OPEN_VOTE = {"ballot.list": 9, "ballot.show": 8, "ballot.tap": 13}
SECRET_VOTE = {"ballot.list": 9, "ballot.show": 11, "ballot.pick": 11, "ballot.cast": 15}


@pytest.mark.parametrize(
    ("journey", "limits"),
    [
        pytest.param(answer_item, SCORING, id="scoring"),
        pytest.param(partial(cast_vote, form=VotingForm.OPEN), OPEN_VOTE, id="open"),
        pytest.param(partial(cast_vote, form=VotingForm.SECRET), SECRET_VOTE, id="secret"),
    ],
)
async def test_a_press_stays_within_its_statements(either_stage, journey, limits):
    lane_lock = 0 if either_stage.database.is_sqlite else 1

    counts = await journey(either_stage)

    assert counts.keys() == limits.keys()
    assert {route: n for route, n in counts.items() if n > limits[route] + lane_lock} == {}
