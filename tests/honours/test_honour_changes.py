"""After a correction, every honour that differs from the new ranks is shown and voted on."""

import pytest

from models.honours.actions.honours import record_award
from models.honours.queries.doubtful_honours import list_doubtful_honours
from models.honours.queries.honour_changes import list_honour_changes
from models.honours.tables import HonourProposal, HonourState
from models.scoring.actions.score_table.correcting import ask_correction
from models.scoring.rules.evidence import Decision
from models.scoring.tables import Reopening, Sheet
from models.shared.dates import get_local_date
from models.voting.actions.corrections.table_corrections import confirm_correction
from tests.honours.honour_years import reach_honours
from tests.people.consents import actor
from tests.record.record_helpers import checked
from tests.voting.corrections.repair_helpers import DISTINCT, NO, YES, join_deputy, pass_honours

FLAG = "Cờ thi đua của UBND tỉnh"
CERTIFICATE = "Bằng khen của Chủ tịch UBND tỉnh"
TAX, STATISTICS, TREASURY = 1, 2, 3
"""The units that were ranked first, second and third."""


async def correct(hall, deputy, unit, percent):
    """Correct a unit's points with the deputy's consent, and pass the table again."""
    stage = hall.stage
    [sheet] = stage.rows(Sheet, unit_id=hall.votes.unit(unit))
    await stage.later(minutes=1)
    now = stage.clock()
    head = actor(hall.phone)
    second = actor(deputy)
    stage.do(
        lambda s: ask_correction(
            s, head, sheet.id, "I.1.1", percent, "cộng nhầm", now, exchange_id=None
        )
    )
    [request] = stage.rows(Reopening)
    stage.do(lambda s: confirm_correction(s, second, hall.period_id, request.id, now))
    await hall.show()
    await hall.follow("hông qua")
    await hall.vote(*YES)


async def swap_first_two(stage):
    deputy = await join_deputy(stage)
    hall = await pass_honours(stage)
    await correct(hall, deputy, "Cục Thuế", "98,5")
    return hall


def list_differences(stage):
    today = get_local_date(stage.clock())
    doubts = stage.do(lambda session: list_doubtful_honours(session, 1, 2026, today))
    return [(doubt.unit_name, doubt.successor_name) for doubt in doubts]


def list_standing(stage):
    rows = stage.rows(HonourProposal, state=HonourState.PROPOSED)
    return sorted((row.unit_id, row.vi) for row in rows)


@pytest.mark.in_ci
async def test_the_first_two_units_exchange_their_honours_in_one_opening(either_stage):
    stage = either_stage
    hall = await swap_first_two(stage)
    await hall.phone.send("/start")
    assert f"{CERTIFICATE} thuộc về Cục Thuế, không phải Cục Thống kê" in hall.text

    await hall.tap("Biểu quyết lại")
    press = hall.phone.data("Mở biểu quyết lại")
    await hall.phone.tap_data(press)
    await hall.phone.tap_data(press)
    assert len(hall.open_motions) == 2
    await hall.show()
    await hall.vote(*YES)

    assert list_standing(stage) == [(TAX, CERTIFICATE), (STATISTICS, FLAG), (TREASURY, CERTIFICATE)]
    assert list_differences(stage) == []
    assert checked(stage).startswith("ĐẠT")


async def test_a_new_vote_on_the_flag_alone_leaves_the_certificate_to_mend(stage):
    hall = await swap_first_two(stage)
    await hall.phone.tap_data(f"revote.preview:2:score:{STATISTICS}")
    await hall.tap("Mở biểu quyết lại")
    await hall.vote(*YES)

    assert list_differences(stage) == [("Cục Thống kê", "Cục Thuế")]


@pytest.mark.parametrize(
    ("on_certificate", "differences"), [(NO, []), (YES, [("Cục Thuế", "Cục Thống kê")])]
)
async def test_a_refused_exchange_of_the_flag_stands(stage, on_certificate, differences):
    hall = await swap_first_two(stage)
    await hall.phone.tap_data("honours.changes:1:2026")
    await hall.tap("Mở biểu quyết lại")
    for motion, choices in zip(hall.open_motions, (NO, on_certificate), strict=True):
        hall.votes.cast_all(motion.id, *choices)
        hall.votes.close_early(motion.id)

    assert (TAX, FLAG) in list_standing(stage)
    assert list_differences(stage) == differences


async def test_a_correction_below_the_honours_changes_none(stage):
    deputy = await join_deputy(stage)
    hall = await pass_honours(stage)
    await correct(hall, deputy, "Hải quan", "90")

    assert list_differences(stage) == []


async def test_a_proposal_without_a_vote_is_replaced_too(stage):
    deputy = await join_deputy(stage)
    hall = await reach_honours(stage, percents=DISTINCT)
    await hall.phone.tap_data("honours.making:1:2026")
    await hall.tap("ghi vào hồ sơ")
    await correct(hall, deputy, "Kho bạc", "96,5")
    await hall.phone.send("/start")
    await hall.tap("Biểu quyết lại", "Mở biểu quyết lại")
    await hall.vote(*YES)

    assert list_standing(stage) == [(TAX, FLAG), (STATISTICS, CERTIFICATE), (4, CERTIFICATE)]


@pytest.mark.in_ci
async def test_an_honour_that_the_higher_level_has_awarded_is_left_alone(stage):
    hall = await swap_first_two(stage)
    [flag] = stage.rows(HonourProposal, unit_id=TAX)
    decision = Decision("15/QĐ-UBND", get_local_date(stage.clock()), "UBND tỉnh")

    def list_doubted_units(session):
        return [change.holder.unit_id for change in list_honour_changes(session, 1, 2026)]

    assert stage.do(list_doubted_units) == [TAX, STATISTICS]
    hall.votes.by(record_award, flag.id, decision)

    assert TAX not in stage.do(list_doubted_units)
