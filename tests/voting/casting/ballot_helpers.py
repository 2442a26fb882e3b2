"""Helpers and values that `test_ballot.py` shares with other tests."""

from models.voting.actions import casting
from tests.remembered import remembered_conversation
from tests.voting.sessions import SessionDriver

VOTER = "Hải quan"


@remembered_conversation
async def ready(stage, *, read=True):
    """A voter at the phone, and a session of their cluster without motions."""
    phone = await stage.joins(VOTER)
    sitting = SessionDriver(stage)
    if read:
        sitting.by(casting.acknowledge_secrecy, who=VOTER)
    return phone, sitting


async def opened(stage, phone, sitting, **how):
    """Everything is open, and the letter of it has come."""
    sitting.open(**how)
    await stage.later(seconds=2)
