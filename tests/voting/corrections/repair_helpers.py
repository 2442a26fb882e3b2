"""A conference in which the head has made a mistake, and the papers that come of it."""

from models.honours.tables import HonourProposal, HonourState
from models.people.tables import OfficeTerm
from models.scoring.actions.score_table.correcting import ask_correction
from models.scoring.tables import Reopening, Sheet
from models.shared.messaging_tables import Card
from models.voting.actions.corrections.table_corrections import confirm_correction
from models.voting.actions.tellers import put_count
from models.voting.rules.motion import MotionKind, VotingForm
from tests.honours.honour_years import reach_honours
from tests.late_starter.late_starter_helpers import read_word
from tests.people.consents import actor
from tests.remembered import remembered_conversation
from tests.voting.conference.chairing import Hall

DEPUTY = "Quản lý thị trường"
DISTINCT = (100, 99, 98, 97, 96, 95, 94, 93)
"""Ranks in the roster's order: Thuế, Thống kê, Kho bạc, Ngân hàng, Hải quan …"""
YES, NO = ["yes"] * 8, ["no"] * 8
MOST_TAPS = 5


async def repair(hall, *labels):
    """Tap these labels from the screen that shows the mistake; return the number of taps."""
    await hall.tap(*labels)
    assert len(labels) <= MOST_TAPS
    return len(labels)


async def join_deputy(stage):
    """Give the deputy a phone, before everybody else gets an account without one."""
    return await stage.joins(DEPUTY)


async def confirm_from_home(phone):
    """Confirm the request that is the main task of this person's home."""
    await phone.send("/start")
    card = phone.stage.rows(Card, chat_id=phone.user_id)[0]
    await phone.tap("Xem và trả lời", message_id=card.message_id)
    await phone.tap("Tôi xác nhận")
    await phone.stage.later(seconds=2)


@remembered_conversation
async def pass_honours(stage):
    """Return the hall after it has passed the flag for Thuế, and two Bằng khen."""
    hall = await reach_honours(stage, percents=DISTINCT)
    await hall.follow("Mở bình xét")
    await hall.vote(*YES)
    return hall


async def propose_without_vote(head, unit_id, code):
    """Have the head put an honour beside a unit, and record it although no vote has passed it."""
    await head.send("/start")
    await head.tap_data(f"honours.plan:1:2026:{unit_id}:{code}:0")
    await head.tap_data("honours.making:1:2026")
    await head.tap("Xin xác nhận")


async def outrank_third_honour(stage):
    """Return the hall after Kho bạc has fallen to rank 4, and the table has passed again."""
    deputy = await join_deputy(stage)
    hall = await pass_honours(stage)
    correct_points(hall, deputy)
    await hall.show()
    await hall.follow("hông qua")
    await hall.vote(*YES)
    return hall


def correct_points(hall, deputy):
    """Lower Kho bạc from rank 3 to rank 4, with the deputy's confirmation."""
    stage, head, second = hall.stage, actor(hall.phone), actor(deputy)
    (sheet,) = stage.rows(Sheet, unit_id=hall.votes.unit("Kho bạc"))
    now = stage.clock()
    stage.do(
        lambda s: ask_correction(
            s, head, sheet.id, "I.1.1", "96,5", "cộng nhầm", now, exchange_id=None
        )
    )
    (request,) = stage.rows(Reopening)
    stage.do(lambda s: confirm_correction(s, second, hall.period_id, request.id, now))


@remembered_conversation
async def begin_election(stage):
    """Return a hall with everybody present. Nothing was scored, so the election is next."""
    hall = Hall(stage, await stage.head())
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    return hall


async def elect(hall, unit):
    await hall.tap(unit)
    await hall.follow("Mở bầu")
    await hall.vote(*YES)


def elect_on_paper(sitting, unit):
    """Have the head and the deputy count eight ballots for a unit; return the open vote's id."""
    options = sitting.unit_options(unit)
    motion = sitting.add(MotionKind.HEAD, VotingForm.PAPER, options=options, subject={"year": 2027})
    sitting.open(motion)
    numbers = {"issued": 8, "collected": 8, "invalid": 0, "option:yes": 8, "option:no": 0}
    for teller in (sitting.head, DEPUTY):
        sitting.by(put_count, motion, numbers | {"option:abstain": 0}, who=teller)
    return motion


async def skip_to_closing(hall):
    await hall.show()
    while any("Bỏ qua bước" in label for label in hall.phone.buttons):
        await hall.tap("Bỏ qua bước")


async def close(hall):
    """Skip what is left, close, and return the papers as `read_papers` does."""
    await skip_to_closing(hall)
    return await _take_papers(hall, "Bế mạc ")


async def read_papers(hall):
    """Return the text of the minutes and of all counting records of a closed meeting."""
    await hall.show()
    return await _take_papers(hall, "biên bản")


async def _take_papers(hall, label):
    before = len(hall.phone.files)
    await hall.tap(label)
    texts = [read_word(data) for name, data in hall.phone.files[before:] if name.endswith(".docx")]
    return texts[0], " ".join(texts[1:])


def list_proposed_ranks(stage):
    rows = stage.rows(HonourProposal)
    return sorted(row.rank for row in rows if row.state is not HonourState.WITHDRAWN)


def list_elected_heads(stage):
    return [term.unit_id for term in stage.rows(OfficeTerm, office="head") if term.motion_id]
