"""The unit that gains is not the second office, wherever another unit can be asked."""

from datetime import timedelta
from decimal import Decimal

import pytest

from bot.playground.telegram.user_actions import set_blocked
from handlers.people.consent_summary import describe_change
from handlers.toolkit.i18n import translator
from models.criteria.rules.answers import Answer
from models.honours.actions.honour_plan import choose_honour
from models.honours.tables import HonourProposal
from models.meetings.actions.rollcall import end_meeting
from models.people.queries.consent import find_approvers, list_second_offices
from models.people.refusals import NotForYou
from models.people.tables import ConsentRequest
from models.scoring.tables import Reopening, Sheet
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.voting.actions.score_table_votes import lock_table
from models.voting.actions.tie_break_lots import announce_lot, enter_drawn_number
from models.voting.rules.paper_count_and_lots import draw_lot
from models.voting.rules.tally import read_count
from models.voting.tables import LotDraw
from tests.meetings.meetings import STARTS, Gathering, living
from tests.people.consents import answer, seat
from tests.scoring.score_table.correcting_helpers import ask_own_correction
from tests.scoring.way import PeriodDriver
from tests.voting.corrections.repair_helpers import (
    DEPUTY,
    DISTINCT,
    pass_honours,
    propose_without_vote,
)
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote
from tests.voting.outcome.lots_helpers import SOURCE, confirm, tied, with_offices
from tests.voting.room import SparseSitting
from tests.voting.sessions import SessionDriver

SECOND_FOLLOWS = "Sau đồng chí, còn một đơn vị nữa phải xác nhận."


def is_asked(votes, unit, days=0):
    stage = votes.stage
    [request] = stage.rows(ConsentRequest)
    day = get_local_date(stage.clock()) + timedelta(days=days)
    return votes.voter(unit)[0].id in stage.do(lambda s: find_approvers(s, request, day))


def read_request(stage):
    [request] = stage.rows(ConsentRequest)
    return stage.do(lambda session: describe_change(session, request, translator("vi")))


@pytest.mark.in_ci
async def test_the_rejected_deputy_does_not_confirm_her_own_naming(either_stage):
    stage = either_stage
    head, deputy, member = (
        await stage.head(),
        await stage.joins(DEPUTY),
        await stage.joins("Kho bạc"),
    )
    review = RemoteReview(stage)
    await order_vote(head, "Bầu", DEPUTY, "Mở biểu quyết")
    await review.let_clock_count(*["yes"] * 3, *["no"] * 5)
    meeting = Gathering(stage)
    stage.clock.set(STARTS)
    meeting.by(end_meeting, meeting.id)
    await stage.later(hours=1)
    await head.send("/start")
    await head.tap_data(f"handover.name:1:2026:{review.unit(DEPUTY)}")

    assert "Không đồng ý: 5; Đồng ý: 3." in read_request(stage)
    assert not is_asked(review, DEPUTY, days=6)
    await answer(deputy)
    assert stage.rows(ConsentRequest)[0].state == "waiting"
    await answer(member)
    assert stage.rows(ConsentRequest)[0].state == "given"


@pytest.mark.parametrize(("unit", "asks_deputy"), [(DEPUTY, False), ("Hải quan", True)])
async def test_the_deputy_confirms_only_another_units_honour(stage, unit, asks_deputy):
    await stage.joins("Kho bạc")
    hall = await pass_honours(stage)
    flag = stage.rows(HonourProposal)[0].code
    await propose_without_vote(hall.phone, hall.votes.unit(unit), flag)

    assert is_asked(hall.votes, DEPUTY) is asks_deputy
    assert is_asked(hall.votes, "Kho bạc") is not asks_deputy
    assert "Đồng ý: 8." in read_request(stage)


@pytest.mark.parametrize(
    ("unit", "percent", "asks_deputy"),
    [(DEPUTY, "100", False), ("Kho bạc", "50", True), (DEPUTY, "50", True)],
)
async def test_the_deputy_confirms_no_correction_in_her_favour(stage, unit, percent, asks_deputy):
    await stage.joins("Thống kê")
    hall = await pass_honours(stage)
    [sheet] = stage.rows(Sheet, unit_id=hall.votes.unit(unit))

    hall.votes.by(ask_own_correction, sheet.id, "I.1.1", percent, "cộng nhầm")
    await stage.later(seconds=5)

    assert is_asked(hall.votes, DEPUTY) is asks_deputy
    assert is_asked(hall.votes, "Thống kê") is not asks_deputy


def find_number_for(stage, sitting, motion_id, winner):
    """Find a number with which a lot goes to this unit."""
    [lot] = stage.rows(LotDraw)
    tied_keys = read_count(sitting.motion(motion_id).result).candidates
    numbers = map(str, range(10_000, 10_100))
    key = f"u{sitting.unit(winner)}"
    return next(x for x in numbers if draw_lot(tied_keys, lot.commitment, x)[0] == key)


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("winner", "refused", "asked"),
    [("Hải quan", "Hải quan", "Thống kê"), ("Ngân hàng", "Thống kê", "Hải quan")],
)
async def test_a_tied_deputy_confirms_only_a_lot_that_she_loses(stage, winner, refused, asked):
    await stage.joins("Thống kê")
    sitting = SessionDriver(stage)
    with_offices(sitting, deputy="Hải quan")
    motion_id = await tied(sitting)
    sitting.by(announce_lot, motion_id, SOURCE)
    number = find_number_for(stage, sitting, motion_id, winner)
    sitting.by(enter_drawn_number, motion_id, number)

    with pytest.raises(NotForYou):
        confirm(sitting, motion_id, number, who=refused)
    confirm(sitting, motion_id, number, who=asked)

    assert stage.rows(LotDraw)[0].confirmed_by == sitting.voter(asked)[0].id
    assert f"u{sitting.unit(winner)}" in sitting.motion(motion_id).result["elected"]


async def test_the_unit_that_gains_is_asked_if_no_other_has_joined(stage):
    own = {seat(await stage.head()).unit_id}
    deputy_id = seat(await stage.joins(DEPUTY)).unit_id
    today = get_local_date(stage.clock())

    units = stage.do(lambda s: list_second_offices(s, 1, own, today, gaining={deputy_id}))

    assert [unit.unit_id for unit in units] == [deputy_id]


async def test_the_runner_up_does_not_confirm_the_cut_that_puts_her_first(stage):
    await stage.joins("Hải quan")
    hall = await pass_honours(stage)
    with_offices(hall.votes, deputy="Thống kê")
    [sheet] = stage.rows(Sheet, unit_id=hall.votes.unit("Cục Thuế"))

    hall.votes.by(ask_own_correction, sheet.id, "I.1.1", "50", "cộng nhầm")
    await stage.later(seconds=5)

    assert not is_asked(hall.votes, "Thống kê")
    assert is_asked(hall.votes, "Hải quan")


@pytest.mark.in_ci
@pytest.mark.telegram
@pytest.mark.parametrize("is_second_lost", [False, True])
async def test_a_favour_to_the_deputy_does_not_pass_her_by_for_other_honours(
    either_stage, is_second_lost
):
    stage = either_stage
    deputy = await stage.joins(DEPUTY)
    member = await stage.joins("Bảo hiểm")
    hall = await pass_honours(stage)
    flag, *_, certificate = (proposal.code for proposal in stage.rows(HonourProposal))
    voted = len(stage.rows(HonourProposal))
    hall.meeting.by(choose_honour, 1, 2026, [hall.votes.unit("Hải quan")], flag)
    hall.meeting.by(choose_honour, 1, 2026, [hall.votes.unit(DEPUTY)], certificate)
    await hall.phone.send("/start")
    await hall.phone.tap_data("honours.making:1:2026")
    await hall.phone.tap("Xin xác nhận")

    await stage.later(seconds=5)
    assert SECOND_FOLLOWS in deputy.text

    await answer(member)
    await answer(deputy)
    await answer(deputy)
    await stage.later(seconds=5)
    assert len(stage.rows(HonourProposal)) == voted
    assert "cần thêm một đơn vị khác xác nhận" in member.text
    assert SECOND_FOLLOWS not in member.text

    if is_second_lost:
        set_blocked(stage.world, member.person, blocked=True)
        await stage.later(seconds=5)
        await answer(deputy)
    else:
        await member.tap("Tôi xác nhận")
    assert len(stage.rows(HonourProposal)) == voted + 2


def lock_scores(stage, percents):
    """Lock a table in which the units have these results, and return its driver of votes."""
    way = PeriodDriver(stage)
    way.submit_all({at: {"I.1.1": Answer(Decimal(x))} for at, x in enumerate(percents)})
    way.close()
    way.open()
    votes = SparseSitting(stage)
    votes.by(lock_table, way.period_id)
    return votes


async def confirm_twice(phone, *, is_first):
    await phone.tap("Xem đề nghị")
    assert (SECOND_FOLLOWS in living(phone)) is is_first
    press = phone.data("Xác nhận sửa")
    [card] = phone.stage.rows(Card, chat_id=phone.user_id)
    for _ in range(2):
        await phone.tap_data(press, card.message_id)


@pytest.mark.in_ci
async def test_a_cut_that_favours_both_head_and_deputy_needs_her_and_another_unit(stage):
    head = await stage.head()
    deputy = await stage.joins(DEPUTY)
    member = await stage.joins("Hải quan")
    votes = lock_scores(stage, (99, 100, 98, 92, 93, 96, 97, 90))
    [sheet] = stage.rows(Sheet, unit_id=votes.unit("Thống kê"))
    votes.by(ask_own_correction, sheet.id, "I.1.1", "50", "cộng nhầm")
    await stage.later(seconds=5)
    assert not is_asked(votes, "Hải quan")
    await head.tap_data(f"agreeing.second:{sheet.period_id}")
    assert "rồi thêm một đơn vị khác" in living(head)

    await confirm_twice(deputy, is_first=True)
    assert "Đã mời đơn vị khác xác nhận" in living(deputy)
    assert stage.rows(Reopening)[0].confirmed_at is None

    await stage.later(seconds=5)
    await confirm_twice(member, is_first=False)
    assert living(member).startswith("✅ Đã sửa điểm")
    assert stage.rows(Reopening)[0].confirmed_by == votes.voter("Hải quan")[0].id


@pytest.mark.telegram
async def test_the_deputy_confirms_alone_if_the_second_unit_is_lost_after_her_yes(stage):
    deputy = await stage.joins(DEPUTY)
    member = await stage.joins("Hải quan")
    votes = lock_scores(stage, (99, 100, 98, 92, 93, 96, 97, 90))
    [sheet] = stage.rows(Sheet, unit_id=votes.unit("Thống kê"))
    votes.by(ask_own_correction, sheet.id, "I.1.1", "50", "cộng nhầm")
    await stage.later(seconds=5)
    await confirm_twice(deputy, is_first=True)
    await stage.later(seconds=5)
    assert stage.rows(Reopening)[0].confirmed_at is None

    set_blocked(stage.world, member.person, blocked=True)
    await stage.later(seconds=5)
    await deputy.send("/start")
    await deputy.tap_data(f"agreeing.second:{sheet.period_id}")
    await deputy.tap("Xác nhận sửa")

    assert stage.rows(Reopening)[0].confirmed_by == votes.voter(DEPUTY)[0].id


@pytest.mark.telegram
@pytest.mark.parametrize("is_blocked", [False, True])
async def test_a_unit_that_nothing_reaches_does_not_take_the_deputys_place(stage, is_blocked):
    await stage.head()
    await stage.joins(DEPUTY)
    member = await stage.joins("Kho bạc")
    votes = lock_scores(stage, DISTINCT)
    set_blocked(stage.world, member.person, blocked=is_blocked)
    await stage.later(seconds=5)
    [sheet] = stage.rows(Sheet, unit_id=votes.unit(DEPUTY))

    votes.by(ask_own_correction, sheet.id, "I.1.1", "99", "cộng nhầm")
    await stage.later(seconds=5)

    assert is_asked(votes, DEPUTY) is is_blocked
