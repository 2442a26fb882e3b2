"""Who is a second office, and that a member can stand in for one."""

import pytest

from models.people.queries.consent import list_second_offices
from models.scoring.actions.score_table.correcting import ask_correction
from models.scoring.tables import Reopening
from models.shared.dates import get_local_date
from tests.people.consents import actor
from tests.scoring.way import PeriodDriver
from tests.voting.corrections.repair_helpers import DEPUTY


@pytest.mark.parametrize(("joined", "count"), [(DEPUTY, 1), ("Hải quan", 7)])
async def test_any_unit_is_a_second_office_until_one_with_an_office_has_joined(
    stage, joined, count
):
    (seat,) = actor(await stage.head()).seats
    await stage.joins(joined)
    args = (seat.cluster_id, {seat.unit_id}, get_local_date(stage.clock()))

    units = stage.do(lambda session: list_second_offices(session, *args, gaining=()))

    assert len(units) == count
    assert any(joined in unit.name for unit in units)


async def test_a_member_confirms_a_correction_while_the_deputy_has_not_joined(stage):
    head, member, way = await stage.head(), await stage.joins("Hải quan"), PeriodDriver(stage)
    for step in (way.submit_all, way.close, way.appraise_all, way.open):
        step()
    await stage.later(days=7)
    way.agree()
    args = (actor(head), way.sheet_of("Kho bạc"), "I.1.1", "80", "cộng nhầm", stage.clock())
    stage.do(lambda session: ask_correction(session, *args, exchange_id=None))
    await stage.later(seconds=2)

    await member.send("/start")
    await member.tap("Xem đề nghị sửa điểm")
    await member.tap("Xác nhận")

    assert stage.rows(Reopening)[0].confirmed_by == actor(member).person_id
