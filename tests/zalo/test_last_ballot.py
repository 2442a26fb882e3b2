"""A polled bot may lose a vote, so a missing voter gets her ballot once more before the end."""

from datetime import timedelta
from functools import partial

import pytest

from models.shared.channel_status import Receiving, record_receiving
from models.shared.messaging_tables import Letter
from models.voting.actions.open_votes import extend_vote, remind_voters
from models.voting.rules.motion import VotingForm
from tests.voting.room import Room
from tests.zalo.vote_helpers import PLAN, list_votes, seat_voter
from tests.zalo.zalo_chat_helpers import notified


async def open_vote(stage, minutes=30 * 60, receiving=Receiving.POLLING, *, in_meeting=False):
    voter, sitting = await seat_voter(stage)
    sitting = Room(stage) if in_meeting else sitting
    note = partial(record_receiving, channel="zalo-bot", receiving=receiving, fault="")
    stage.do(partial(note, now=stage.clock()))
    motion = sitting.add(form=VotingForm.OPEN, title=PLAN)
    sitting.open(minutes=minutes)
    await notified(stage)
    await wait_until_left(sitting, motion, min(minutes - 1, 200))  # past the usual reminders
    return voter, sitting, motion


async def wait_until_left(sitting, motion, minutes):
    stage = sitting.stage
    stage.clock.set(sitting.motion(motion).closes_at - timedelta(minutes=minutes))
    await stage.later()
    await notified(stage)


def count_last_ballots(stage):
    return sum(":last:" in letter.key for letter in stage.rows(Letter, kind="ballot-remind"))


async def test_a_missing_voter_gets_her_ballot_once_half_an_hour_before_the_end(either_stage):
    stage = either_stage
    voter, sitting, motion = await open_vote(stage)
    await wait_until_left(sitting, motion, 31)
    before = len(voter.received)
    await wait_until_left(sitting, motion, 30)
    await voter.zalo.restart()
    await wait_until_left(sitting, motion, 10)

    [ballot] = voter.received[before:]
    assert (PLAN in ballot, "\nP1. Đồng ý" in ballot) == (True, True)
    assert count_last_ballots(stage) == 1

    await voter.send("P1")

    assert list_votes(stage) == {motion: ["yes"]}


async def test_a_voter_whose_vote_has_arrived_gets_none(stage):
    voter, sitting, motion = await open_vote(stage)
    await voter.send("P1")
    await wait_until_left(sitting, motion, 30)

    assert count_last_ballots(stage) == 0


@pytest.mark.parametrize(("reminded_at", "ballots"), [(155, 1), (145, 0)])
async def test_she_is_spared_if_she_has_had_it_within_two_hours(stage, reminded_at, ballots):
    _, sitting, motion = await open_vote(stage)
    await wait_until_left(sitting, motion, reminded_at)
    sitting.by(remind_voters, motion)
    await notified(stage)
    for minutes in (30, 5):
        await wait_until_left(sitting, motion, minutes)

    assert count_last_ballots(stage) == ballots


@pytest.mark.parametrize(
    "vote", [{"minutes": 120}, {"receiving": Receiving.WEBHOOK}, {"in_meeting": True}], ids=str
)
async def test_a_short_vote_a_webhook_and_a_meeting_need_none(stage, vote):
    _, sitting, motion = await open_vote(stage, **vote)
    await wait_until_left(sitting, motion, 30)

    assert count_last_ballots(stage) == 0


async def test_an_extended_vote_has_a_last_half_hour_again(stage):
    _, sitting, motion = await open_vote(stage)
    await wait_until_left(sitting, motion, 30)
    sitting.by(extend_vote, motion, stage.clock() + timedelta(hours=3))
    await notified(stage)
    await wait_until_left(sitting, motion, 30)

    assert count_last_ballots(stage) == 2
