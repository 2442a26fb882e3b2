"""With the PC 15 hours ahead or behind, a timely sheet is on time and a vote ends as announced."""

from datetime import timedelta

import pytest

from models.record.tables import RecordEntry
from models.scoring.tables import Sheet, SheetState
from models.shared.messaging_tables import Letter
from models.voting.tables import MotionState
from tests.bot.service_clock_helpers import WRONG, Office, ahead_or_behind
from tests.kills.absence_helpers import HOUR, MINUTE, SECOND, open_vote
from tests.record.record_helpers import add, checked
from tests.record.record_votes_helpers import kinds
from tests.scoring.sheets.submission_helpers import submits
from tests.stage import MONDAY
from tests.voting.sessions import SessionDriver


@pytest.fixture
def office(monkeypatch, tmp_path, stage):
    return Office(monkeypatch, tmp_path / "keys", stage)


async def check_end_as_announced(office, sitting, motion, end):
    await office.run_until(end - 2 * SECOND)
    assert sitting.motion(motion).state is MotionState.OPEN

    await office.watch(3)
    vote = sitting.motion(motion)
    assert (vote.state, vote.closes_at, vote.closed_at) == (MotionState.CLOSED, end, end)
    assert list_absences(office.stage) == []


def list_absences(stage):
    return [x.kind for x in stage.rows(Letter) if x.kind in ("absence", "ballot-again")]


async def submit_sheet(stage):
    await submits(stage)
    [sheet] = stage.rows(Sheet, state=SheetState.SUBMITTED)
    return sheet


@ahead_or_behind
async def test_a_vote_ends_as_announced(office, error):
    sitting = SessionDriver(office.stage)
    motion = open_vote(sitting, 7, minutes=450)
    await office.start()
    office.error = error
    await office.start()

    await check_end_as_announced(office, sitting, motion, MONDAY + 450 * MINUTE)


@ahead_or_behind
@pytest.mark.parametrize(("after", "late_days"), [(-HOUR, 0), (HOUR, 1)])
async def test_a_sheet_is_late_only_by_the_true_time(office, error, after, late_days):
    office.stage.open_period(days=1)
    office.time.set(office.stage.period().due_at + after)
    office.error = error
    await office.start()

    assert (await submit_sheet(office.stage)).late_days == late_days


@ahead_or_behind
@pytest.mark.parametrize("is_mended", [False, True])
async def test_a_start_without_a_line_ends_no_vote_and_makes_no_sheet_late(
    office, error, is_mended
):
    stage = office.stage
    stage.open_period(days=1)
    office.time.set(stage.period().due_at - 3 * HOUR)
    office.error = error
    await office.start()
    sitting = SessionDriver(stage)
    motion = open_vote(sitting, 8, minutes=120)
    office.time.advance(MINUTE)
    office.error = timedelta() if is_mended else error
    office.has_line = False
    await office.start()
    await office.watch()

    assert stage.clock() == office.time()
    assert sitting.motion(motion).state is MotionState.OPEN
    assert (await submit_sheet(stage)).late_days == 0


@ahead_or_behind
@pytest.mark.parametrize("is_mended", [False, True], ids=["is set wrong", "is mended"])
async def test_a_step_of_the_pcs_clock_is_no_gap(office, error, is_mended):
    office.error = error if is_mended else timedelta()
    await office.start()
    sitting = SessionDriver(office.stage)
    motion = open_vote(sitting, 7)
    office.error = timedelta() if is_mended else error
    await office.watch()

    await check_end_as_announced(office, sitting, motion, MONDAY + 15 * MINUTE)


@pytest.mark.parametrize("is_restarted", [False, True])
async def test_the_first_correction_is_no_gap(office, is_restarted):
    sitting = SessionDriver(office.stage)
    motion = open_vote(sitting, 7, minutes=5)
    office.error, office.has_line = -WRONG, False
    await office.start()
    office.has_line = True
    if is_restarted:
        await office.start()
    await office.watch()

    await check_end_as_announced(office, sitting, motion, MONDAY + 5 * MINUTE)


@ahead_or_behind
@pytest.mark.parametrize("cause", ["sleeps", "is off", "is mended while off"])
async def test_a_real_gap_still_extends_a_vote(office, error, cause):
    office.error = error
    await office.start()
    sitting = SessionDriver(office.stage)
    motion = open_vote(sitting, 7)
    office.sleep(HOUR)
    if cause == "is mended while off":
        office.error = timedelta()
    await (office.watch(1) if cause == "sleeps" else office.start())

    assert sitting.motion(motion).closes_at == MONDAY + HOUR + 16 * MINUTE


async def test_the_records_times_do_not_run_backwards_after_a_correction(office):
    stage = office.stage
    sitting = SessionDriver(stage)
    motion = open_vote(sitting, 7, minutes=20 * 60)
    office.error, office.has_line = WRONG, False
    await office.start()
    add(stage)
    office.has_line = True
    await office.watch()
    sitting.cast_all(motion, *[None] * 7, "yes")
    sitting.close_early(motion)

    assert stage.clock() == office.time()
    assert kinds(stage) == ["opened", "handover", "closed"]
    assert [x.at for x in stage.rows(RecordEntry)] == [MONDAY, MONDAY + WRONG, MONDAY + WRONG]
    assert "3 mục" in checked(stage)


async def test_a_vote_that_opens_after_such_a_correction_keeps_its_times_and_verifies(office):
    stage = office.stage
    office.error, office.has_line = WRONG, False
    await office.start()
    add(stage)
    office.has_line = True
    await office.watch()
    sitting = SessionDriver(stage)
    motion = open_vote(sitting, 7)

    await check_end_as_announced(office, sitting, motion, office.time() + 15 * MINUTE)
    assert "3 mục" in checked(stage)
