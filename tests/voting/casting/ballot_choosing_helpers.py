"""Helpers and values that `test_ballot_choosing.py` shares with other tests."""

from models.voting.actions import casting
from models.voting.rules.motion import PRESETS, MotionKind, MotionTerms, Option, VotingForm
from tests.remembered import remembered_conversation
from tests.voting.sessions import SessionDriver

VOTER = "Hải quan"
LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZÀÁÂÃ"


def several(count):
    return [Option(f"k{number}", f"Đơn vị {LETTERS[number]}") for number in range(count)]


def seats(count):
    return MotionTerms((PRESETS["more_than_half"].threshold,), seats=count)


@remembered_conversation
async def at_the_paper(stage, kind=MotionKind.CHOICE, form=VotingForm.SECRET, **about):
    """A voter in front of the ballot paper of one open motion."""
    phone = await stage.joins(VOTER)
    sitting = SessionDriver(stage)
    sitting.by(casting.acknowledge_secrecy, who=VOTER)
    motion = sitting.add(kind, form, **about)
    sitting.open()
    await stage.later(seconds=2)
    await phone.tap("🗳 Bỏ phiếu")
    return phone, sitting, motion
