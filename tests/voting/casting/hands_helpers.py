"""Helpers and values that `test_show_of_hands.py` shares with other tests."""

from models.voting.rules.motion import VotingForm
from tests.remembered import remembered_conversation
from tests.voting.room import Room


@remembered_conversation
async def open_named(stage, *absent, by_hands=False, **motion):
    head, member = await stage.head(), await stage.joins("Kho bạc")
    room = Room(stage, *absent)
    motion_id = room.add(form=VotingForm.OPEN, **motion)
    room.open(by_hands=by_hands)
    await stage.later(seconds=2)
    return head, member, room, motion_id
