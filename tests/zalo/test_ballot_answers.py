"""Sixty model-written, model-labelled ways to answer a ballot, written without the code.

`meant` holds the numbers of the options that the voter wants; null if she has not decided.
"""

import json
import re
from pathlib import Path

import pytest

from tests.zalo.vote_helpers import (
    PLACES,
    SCHOOLS,
    call_vote,
    choose_among,
    list_doubted,
    list_votes,
    seat_voter,
)

ANSWERS = json.loads(Path(__file__).with_name("ballot_answers.json").read_text("utf-8"))
BALLOTS = {"yesno": {}, "place": choose_among(PLACES), "two": choose_among(SCHOOLS, seats=2)}
MARKS = {
    "yesno": [["yes"], ["no"], ["abstain"]],
    "place": [["o1"], ["o2"], ["o3"], []],
    "two": [["o1"], ["o2"], ["o3"], ["o4"], []],
}
SAYS_WHAT_STANDS = re.compile("Chưa tính là phiếu|Phiếu vẫn là")


@pytest.mark.parametrize("answer", ANSWERS)
async def test_a_vote_is_as_meant_or_its_voter_is_told_what_stands(stage, answer):
    voter, sitting = await seat_voter(stage)
    motion = await call_vote(sitting, **BALLOTS[answer["kind"]])
    replies = [await voter.send(text) for text in answer["messages"]]
    marks = list_votes(stage).get(motion)
    meant = answer["meant"] and [x for n in answer["meant"] for x in MARKS[answer["kind"]][n - 1]]

    if marks is None or meant is None or sorted(marks) != sorted(meant):
        assert SAYS_WHAT_STANDS.search("".join(replies[-2:])), replies
        assert list_doubted(stage) == ([] if marks is None else [motion])
