"""A meeting has one ending, which waits for its votes."""

import re

import pytest

from models.meetings.actions.rollcall import end_meeting
from tests.voting.corrections.repair_helpers import (
    YES,
    begin_election,
    list_elected_heads,
    read_papers,
)


async def open_election(stage):
    hall = await begin_election(stage)
    await hall.tap("Kho bạc")
    await hall.follow("Mở bầu")
    return hall


@pytest.mark.in_ci
@pytest.mark.telegram
async def test_the_button_of_the_attendance_list_waits_for_an_open_vote(stage):
    hall = await open_election(stage)

    await hall.phone.tap_data("rollcall.ending:1", hall.card.message_id)
    assert "Bế mạc, biên bản" in hall.text
    assert not any("Bế mạc" in label for label in hall.phone.buttons)
    assert hall.meeting.row.closed_at is None

    await hall.show()
    await hall.vote(*YES)
    await stage.later(seconds=20)
    await hall.phone.tap_data("rollcall.ending:1", hall.card.message_id)
    await hall.tap("Bế mạc")

    assert hall.meeting.row.closed_at == stage.clock()
    assert list_elected_heads(stage) == [hall.votes.unit("Kho bạc")]


async def test_minutes_do_not_deny_an_election_that_was_counted_after_a_scripts_ending(stage):
    hall = await open_election(stage)
    [motion] = hall.open_motions
    hall.votes.cast_all(motion.id, *YES)
    hall.meeting.by(end_meeting, hall.meeting.id)
    await hall.votes.run_out(motion.id)

    minutes, _ = await read_papers(hall)

    assert "Hội nghị bầu Kho bạc" in minutes
    assert re.findall(r"chưa bầu (Cụm \w+)", minutes) == ["Cụm phó"]
