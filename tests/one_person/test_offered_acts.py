"""No screen offers a button that is then refused."""

from collections import deque
from contextlib import closing
from datetime import timedelta

import pytest

from models.meetings.actions.rollcall import end_meeting
from models.meetings.tables import Meeting
from models.people.tables import Account
from models.voting.actions.conferences.acting_chair import take_chair
from tests.meetings.meetings import STARTS, Gathering
from tests.one_person.decided_states import (
    approve_table_that_is_still_open,
    lock_table_and_refuse_her_honour,
    raise_five_hands_against_her,
)
from tests.one_person.lone_head import LoneHead
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.voting.conference.sitting_helpers import score_units
from tests.voting.sessions import SessionDriver


async def open_scoring(stage):
    await stage.joins("Kho bạc")
    stage.open_period()


def press_everything(user):
    """Press each kind of button once, the nearest to home first.

    Returns how many there were, and the way to each one that was refused.
    """
    positions = deque([user.start])
    pressed = set()
    refused = []
    while positions:
        position = positions.popleft()
        for move in user.list_moves(position.screen):
            if move.kind in pressed or not move.event or move.event.kind not in ("tap", "command"):
                continue
            pressed.add(move.kind)
            if reached := user.play(position, move):
                positions.append(reached)
            else:
                refused.append(" > ".join(step.kind for step in (*position.moves, move)))
    return len(pressed), refused


@pytest.mark.parametrize(
    "prepare",
    [
        open_scoring,
        pytest.param(approve_table_that_is_still_open, marks=pytest.mark.before_release),
        pytest.param(lock_table_and_refuse_her_honour, marks=pytest.mark.before_release),
        pytest.param(raise_five_hands_against_her, marks=pytest.mark.before_release),
    ],
)
async def test_whatever_the_head_and_a_member_are_offered_is_served(stage, prepare):
    head_id = (await stage.head()).user_id
    await prepare(stage)
    member_id = [row.user_id for row in stage.rows(Account) if row.user_id != head_id][-1]

    for user_id, at_least in ((member_id, 40), (head_id, 400)):
        with closing(LoneHead(stage, user_id)) as user:
            count, refused = press_everything(user)

        assert not refused, "\n".join(refused)
        assert count >= at_least


@pytest.mark.before_release
@pytest.mark.parametrize(
    ("kind", "is_closed"),
    [("year_end", False), ("year_end", True), ("mid_year", False), ("signing", False)],
)
async def test_whatever_the_deputy_in_the_chair_is_offered_is_served(stage, kind, is_closed):
    await stage.head()
    deputy = await stage.joins(DEPUTY)
    score_units(stage).open()
    later = Gathering(stage, starts_at=STARTS + timedelta(days=9))
    SessionDriver(stage, meeting_id=later.id).add()
    meeting = Gathering(stage)
    stage.do(lambda s: s.get_one(Meeting, meeting.id).sqlmodel_update({"kind": kind}).id)
    stage.clock.set(STARTS)
    meeting.by(take_chair, meeting.id, who=DEPUTY)
    if is_closed:
        meeting.by(end_meeting, meeting.id, who=DEPUTY)

    with closing(LoneHead(stage, deputy.user_id)) as user:
        count, refused = press_everything(user)

    assert not refused, "\n".join(refused)
    assert count >= 100
