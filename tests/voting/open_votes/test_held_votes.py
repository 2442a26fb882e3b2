"""When a vote is held for a silent channel, and how much more time it gets."""

from datetime import datetime, timedelta

import pytest

from models.shared.dates import ZONE
from models.shared.hearing import PROGRAM, Gap
from models.shared.messaging_tables import Letter
from models.voting.actions.interruptions import (
    Deadline,
    choose_new_end,
    extend_held_votes,
    make_up_for_gap_in_votes,
    settle_deadline,
)
from models.voting.rules.motion import VotingForm
from tests.voting.refusing import read_database
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver

SECOND = timedelta(seconds=1)
MINUTE = timedelta(minutes=1)


def open_vote(sitting):
    motion_id = sitting.add(form=VotingForm.OPEN)
    sitting.open(minutes=10)
    return sitting.motion(motion_id)


def settle(stage, motion, now, *, is_heard=False, back_at=None):
    heard_until = {"telegram": motion.closes_at if is_heard else motion.opened_at}
    since = back_at or motion.opened_at
    return stage.do(lambda session: settle_deadline(session, motion.id, heard_until, since, now))


@pytest.mark.in_ci
def test_a_deadline_does_not_pass_before_its_time(flat):
    motion = open_vote(SessionDriver(flat))

    assert settle(flat, motion, motion.closes_at - SECOND, is_heard=True) is Deadline.PENDING
    assert settle(flat, motion, motion.closes_at, is_heard=True) is Deadline.PASSED


@pytest.mark.in_ci
@pytest.mark.parametrize(("back_after", "held_after"), [(-10, 2), (5, 7)])
def test_a_vote_is_held_two_minutes_after_its_end_or_a_later_restart(flat, back_after, held_after):
    motion = open_vote(SessionDriver(flat))
    back_at = motion.closes_at + back_after * MINUTE
    held_at = motion.closes_at + held_after * MINUTE

    assert settle(flat, motion, held_at - SECOND, back_at=back_at) is Deadline.PENDING
    assert flat.rows(Letter, kind="vote-interrupted") == []

    assert settle(flat, motion, held_at, back_at=back_at) is Deadline.HELD
    assert len(flat.rows(Letter, kind="vote-interrupted")) == 1


@pytest.mark.in_ci
def test_a_held_vote_is_extended_once(flat):
    sitting = SessionDriver(flat)
    motion = open_vote(sitting)
    flat.clock.advance(12 * MINUTE)
    settle(flat, motion, flat.clock())
    sitting.by(extend_held_votes, motion.id)
    extended = read_database(flat)

    flat.clock.advance(MINUTE)
    sitting.by(extend_held_votes, motion.id)

    assert sitting.motion(motion.id).closes_at == motion.opened_at + 23 * MINUTE
    assert read_database(flat) == extended


@pytest.mark.in_ci
def test_one_outage_that_ends_for_two_channels_shuts_nobody_out(flat):
    sitting = SessionDriver(flat)
    motion = open_vote(sitting)
    program = Gap(PROGRAM, motion.opened_at, motion.closes_at)
    telegram = Gap("telegram", motion.opened_at, motion.closes_at + 2 * MINUTE)

    flat.do(lambda session: make_up_for_gap_in_votes(session, program))
    flat.do(lambda session: make_up_for_gap_in_votes(session, telegram))

    extended = sitting.motion(motion.id)
    assert extended.closes_at == motion.closes_at + 11 * MINUTE
    assert extended.unheard_units == []


@pytest.mark.in_ci
def test_an_extension_at_a_late_meeting_does_not_wait_for_the_morning(flat):
    night = datetime(2026, 11, 10, 22, 30, tzinfo=ZONE)
    flat.clock.advance(night - flat.clock())
    room = Room(flat)
    SessionDriver.everybody_joins(room)
    motion = open_vote(room)

    new_end = flat.do(lambda session: choose_new_end(session, [motion], motion.closes_at))

    assert new_end == motion.closes_at + 11 * MINUTE
