"""The ballot of a vote that a restore has lost casts nothing in the vote that gets its id."""

from datetime import timedelta

from bot.zalo.question_codes import RESERVED_FOR
from models.shared.last_restore import find_last_restore, record_restore
from tests.kills.absence_helpers import make_backup, restore
from tests.voting.room import SparseSitting
from tests.zalo.vote_helpers import REPORT, call_vote, list_votes, seat_voter


async def test_a_held_button_casts_nothing(stage, tmp_path):
    voter = await stage.joins("Kho bạc")
    await stage.head()
    sitting = SparseSitting(stage)
    make_backup(stage, tmp_path)
    lost = await call_vote(sitting)
    held = voter.prepare_press("Đồng ý")
    await restore(stage, tmp_path)
    assert await call_vote(sitting, REPORT) == lost
    fresh = voter.prepare_press("Không đồng ý")

    await voter.send_press(held)
    assert list_votes(stage) == {}

    await stage.restart()
    await voter.send_press(fresh)
    assert list_votes(stage) == {lost: ["no"]}


async def test_a_held_code_casts_nothing(stage, tmp_path):
    voter, sitting = await seat_voter(stage)
    make_backup(stage, tmp_path)
    lost = await call_vote(sitting)
    assert "\nP1. Đồng ý" in voter.last
    await restore(stage, tmp_path)
    assert await call_vote(sitting, REPORT) == lost

    reply = await voter.send("P1")
    assert list_votes(stage) == {}
    assert "\nBP1. Đồng ý" in reply

    await voter.send("bp2")
    assert list_votes(stage) == {lost: ["no"]}


async def test_a_week_after_a_restore_the_codes_are_the_usual_ones(either_stage):
    stage = either_stage
    restored_at = stage.clock() - RESERVED_FOR - timedelta(seconds=1)
    stage.do(lambda session: record_restore(session, restored_at))
    voter, sitting = await seat_voter(stage)
    await call_vote(sitting)

    assert "\nP1. Đồng ý" in voter.last
    assert stage.do(find_last_restore) == restored_at
