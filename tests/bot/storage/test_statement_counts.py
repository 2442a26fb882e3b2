"""Upper bounds for the SQL statements of the most frequent requests."""

from functools import partial

import pytest

from models.scoring.tables import Entry
from models.voting.rules.motion import VotingForm
from tests.bot.frequent_requests_helpers import Visitor, answer_item, cast_vote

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


async def test_a_typed_answer_takes_no_more_statements_than_a_press(stage):
    stage.open_period()
    visitor = Visitor(stage, await stage.joins("Hải quan"))
    sheet_id = visitor.find_button("sheet.").split(":")[1]
    texts = ("92,5", "I.1.1=93", "94 điểm", "95% ạ")
    for version in (0, 1):  # the second press replaces an answer, as each text does
        await visitor.press(f"sheet.set:{sheet_id}:1:{90 + version}:{version}")
    for text in texts:
        await visitor.press(f"sheet.item:{sheet_id}:1:0:1")
        await visitor.send(text)

    assert [entry.version for entry in stage.rows(Entry)] == [2 + len(texts)]
    assert [text for text in texts if visitor.counts[text] > visitor.counts["sheet.set"]] == [], (
        visitor.counts
    )
