"""Three sets of sixty model-written, model-labelled ways to answer a ballot.

`meant` holds the numbers of the options that the voter wants; null if she has not decided. `casts`
says whether her last message is enough. The held-out set was written without sight of the first
reader of codes; today it only guards against regressions.
"""

import json
import re
from pathlib import Path

import pytest

from models.voting.rules.motion import Absent, MotionKind, make_poll_terms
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
WORDED = json.loads(Path(__file__).with_name("worded_ballot_answers.json").read_text("utf-8"))
HELD_OUT = json.loads(Path(__file__).with_name("held_out_ballot_answers.json").read_text("utf-8"))
DAYS = ("Thứ Hai 14/12", "Thứ Ba 15/12", "Thứ Tư 16/12", "Thứ Năm 17/12")
POLL = choose_among(DAYS, kind=MotionKind.QUICK) | {"terms": make_poll_terms(4, Absent.CAST)}
BALLOTS = {
    "yesno": {},
    "place": choose_among(PLACES),
    "two": choose_among(SCHOOLS, seats=2),
    "days": POLL,
}
MARKS = {
    "yesno": [["yes"], ["no"], ["abstain"]],
    "place": [["o1"], ["o2"], ["o3"], []],
    "two": [["o1"], ["o2"], ["o3"], ["o4"], []],
    "days": [["o1"], ["o2"], ["o3"], ["o4"], []],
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


@pytest.mark.parametrize("answer", WORDED + HELD_OUT)
async def test_a_message_casts_what_is_meant_or_changes_nothing(stage, answer):
    voter, sitting = await seat_voter(stage)
    motion = await call_vote(sitting, **BALLOTS[answer["kind"]])
    *earlier, last = answer["messages"]
    for text in earlier:
        await voter.send(text)
    before = list_votes(stage)
    reply = await voter.send(last)

    if answer["casts"]:
        meant = [mark for n in answer["meant"] for mark in MARKS[answer["kind"]][n - 1]]
        assert list_votes(stage) == {motion: meant}
    else:
        assert list_votes(stage) == before
        assert SAYS_WHAT_STANDS.search(reply)


async def test_a_guess_at_another_request_comes_with_all_the_codes(stage):
    voter, sitting = await seat_voter(stage)
    await call_vote(sitting)

    reply = await voter.send("Nội dung này bên anh xin bỏ phiếu trắng")

    assert "P1. Đồng ý\nP2. Không đồng ý\nP3. Không có ý kiến" in reply
    assert list_votes(stage) == {}
