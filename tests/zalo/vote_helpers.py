"""A voter who works in Zalo, and the named votes that are put to her."""

from dataclasses import replace

from models.people.tables import AddressKind
from models.voting.rules.motion import MotionKind, Option, VotingForm
from models.voting.tables import OpenVote
from tests.voting.room import SparseSitting
from tests.voting.sessions import USUAL
from tests.zalo.zalo_chat_helpers import notified, start

PLAN, REPORT = "Thông qua kế hoạch năm 2027", "Thông qua báo cáo tổng kết"
PLACES = ("Thành phố Hạ Long", "Sầm Sơn", "Cửa Lò")
SCHOOLS = tuple(f"Trường THPT {x}" for x in ("Lê Lợi", "Nguyễn Trãi", "Hàm Rồng", "Quang Trung"))


def choose_among(names, seats=1, kind=MotionKind.CHOICE):
    """Return the fields of a vote whose options have the keys o1, o2 and so on."""
    options = [Option(f"o{number}", name) for number, name in enumerate(names, 1)]
    return {"kind": kind, "options": options, "terms": replace(USUAL, seats=seats)}


async def seat_voter(stage, kind=AddressKind.ZALO_BOT, **options):
    voter = await (await start(stage, kind)).join("Kho bạc", **options)
    await stage.head()
    return voter, SparseSitting(stage)


async def call_vote(sitting, title=PLAN, form=VotingForm.OPEN, **fields):
    motion = sitting.add(form=form, title=title, **fields)
    sitting.open()
    await notified(sitting.stage)
    return motion


def list_votes(stage):
    return {vote.motion_id: vote.marks for vote in stage.rows(OpenVote) if not vote.hand}


def list_doubted(stage):
    return [vote.motion_id for vote in stage.rows(OpenVote) if vote.is_doubted]
