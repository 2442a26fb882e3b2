"""A sent reminder says “done” only of work that was done."""

from datetime import date

import pytest

from models.people.access import find_actor
from models.reminders.outcomes import find_done
from models.scoring.actions.cancelling import cancel_period
from models.shared.duties import make_duty_key
from tests.reminders.reminding_helpers import DUE_IN, until
from tests.voting.sessions import SessionDriver

TODAY = date(2026, 11, 23)
THINGS = (
    "sheet:1 items:1:2026-11-10 cross:1 appraisal:1 question:1 explanation:1 objection:1 "
    "ballot:1:1 invite:1 meeting:1 step:2026:signing step:2026:registration begin:1:close "
    "begin:2026:mid_review begin:2026:Q1 prepare:2026:mid_report expect:2026:year_report "
    "agreement:1 unit-report:2026:SK6 consultation:1 consultation-end:1 join:1 "
    "report:1:2026-11-10 begin:1:appraise"
)


async def test_no_kind_of_duty_is_done_without_a_trace(either_stage):
    await either_stage.head()
    either_stage.open_period()
    keys = [make_duty_key(1, thing, 1, 1) for thing in THINGS.split()]

    assert either_stage.do(lambda session: find_done(session, keys, either_stage.clock())) == set()


async def test_the_sheet_of_a_cancelled_period_is_not_done(stage):
    head, leader = await stage.head(), await stage.joins("Kho bạc")
    period_id = stage.open_period(DUE_IN)
    await until(stage, 23, 9)
    stage.do(
        lambda session: cancel_period(
            session, find_actor(session, head.user_id, TODAY), period_id, stage.clock()
        )
    )
    await stage.later(minutes=1)

    assert "Không nhắc nữa: Bảng tự chấm điểm" in "".join(leader.texts)
    assert "Đã xong" not in "".join(leader.texts)


@pytest.mark.parametrize("has_voted", [True, False])
async def test_a_vote_that_has_ended_is_done_only_for_those_who_cast(stage, has_voted):
    await stage.head()
    leader = await stage.joins("Kho bạc")
    sitting = SessionDriver(stage)
    motion = sitting.add()
    sitting.open(minutes=4 * 24 * 60)
    await stage.later(hours=1)
    await stage.later(days=1)
    if has_voted:
        sitting.cast(motion, "Kho bạc", "no")
    await stage.later(seconds=2)
    await stage.later(days=4)

    assert ("Đã xong: Biểu quyết" in "".join(leader.texts)) is has_voted
    assert ("Không nhắc nữa: Biểu quyết" in "".join(leader.texts)) is not has_voted
