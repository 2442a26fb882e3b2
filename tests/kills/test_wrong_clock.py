"""With the PC 15 hours ahead or behind, a timely sheet is on time and a vote ends as announced."""

from datetime import datetime, timedelta

import pytest
from sqlalchemy import delete

from models.people.tables import Account
from models.record.tables import RecordEntry
from models.scoring.tables import Sheet, SheetState
from models.shared.dates import ZONE
from models.shared.messaging_tables import Letter
from models.voting.actions.counting import number_paper
from models.voting.actions.open_votes import extend_vote
from models.voting.actions.voters.late_voters import admit_late_voter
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


# -- the record, after an entry that a clock 15 hours ahead has dated ---------------------------

AHEAD = MONDAY + WRONG
STEP_BACK = "Mục {} diễn ra sau mục {}, dù ghi giờ sớm hơn."
ending_before_or_after = pytest.mark.parametrize(
    ("length", "keeps_order"), [(10 * MINUTE, False), (WRONG, False), (20 * HOUR, True)]
)


async def add_entry_ahead(office):
    """Write an entry while there is no line, and then let the service put the clock back."""
    office.error, office.has_line = WRONG, False
    await office.start()
    add(office.stage)
    office.has_line = True
    await office.watch()
    assert office.stage.clock() == office.time()


async def add_entry_ahead_by_command(office):
    """Write such an entry while the bot is off, so that it takes no vote's time for over."""
    office.error = WRONG
    office.stage.clock = office.start_clock(has_line=False)
    add(office.stage)
    await office.start()


def check_last_entry(stage, kind, *, keeps_order):
    """Check that it repeats the previous entry's time, or that the verifier gives its place."""
    previous, last = stage.rows(RecordEntry)[-2:]
    assert (last.kind, last.at) == (kind, previous.at if keeps_order else stage.clock())
    assert previous.at > stage.clock()
    steps = [line for line in checked(stage).splitlines() if "sớm hơn" in line]
    assert steps == ([] if keeps_order else [STEP_BACK.format(last.seq, previous.seq)])


async def test_the_records_times_do_not_run_backwards_after_a_correction(office):
    stage = office.stage
    sitting = SessionDriver(stage)
    motion = open_vote(sitting, 7, minutes=20 * 60)
    await add_entry_ahead(office)
    sitting.cast_all(motion, *[None] * 7, "yes")
    sitting.close_early(motion)

    assert kinds(stage) == ["opened", "handover", "closed"]
    assert [x.at for x in stage.rows(RecordEntry)] == [MONDAY, AHEAD, AHEAD]
    assert "3 mục" in checked(stage)


@pytest.mark.parametrize(("length", "keeps_order"), [(10 * MINUTE, False), (20 * HOUR, True)])
async def test_a_vote_that_opens_afterwards_runs_as_announced(office, length, keeps_order):
    await add_entry_ahead(office)
    sitting = SessionDriver(office.stage)
    motion = open_vote(sitting, 7, minutes=length // MINUTE)

    assert sitting.motion(motion).opened_at == office.time()
    check_last_entry(office.stage, "opened", keeps_order=keeps_order)
    await check_end_as_announced(office, sitting, motion, office.time() + length)
    assert "3 mục" in checked(office.stage)


@ending_before_or_after
async def test_an_extension_afterwards_is_dated_before_the_old_end(office, length, keeps_order):
    sitting = SessionDriver(office.stage)
    motion = open_vote(sitting, 7, minutes=length // MINUTE)
    await add_entry_ahead_by_command(office)
    sitting.by(extend_vote, motion, MONDAY + 21 * HOUR)

    check_last_entry(office.stage, "extended", keeps_order=keeps_order)
    await check_end_as_announced(office, sitting, motion, MONDAY + 21 * HOUR)
    assert "4 mục" in checked(office.stage)


@ending_before_or_after
async def test_an_admission_afterwards_is_dated_before_the_end(office, length, keeps_order):
    stage = office.stage
    sitting = SessionDriver(stage)
    person, _ = sitting.voter("Kho bạc")
    stage.do(lambda session: session.execute(delete(Account).filter_by(person_id=person.id)))
    motion = open_vote(sitting, 0, minutes=length // MINUTE)
    await add_entry_ahead_by_command(office)
    sitting.everybody_joins()
    cluster_id = sitting.cluster_id
    stage.do(lambda session: admit_late_voter(session, cluster_id, person.id, stage.clock()))

    check_last_entry(stage, "voter-admitted", keeps_order=keeps_order)
    sitting.cast_all(motion, *["yes"] * 8)
    sitting.close_early(motion)
    assert "4 mục" in checked(stage)


async def test_an_extension_for_an_absence_keeps_the_time_at_which_that_began(office):
    stage = office.stage
    open_vote(SessionDriver(stage), 7, minutes=20 * 60)
    await add_entry_ahead_by_command(office)
    office.sleep(21 * HOUR)
    await office.start()

    assert kinds(stage) == ["opened", "handover", "extended"]
    assert [x.at for x in stage.rows(RecordEntry)] == [MONDAY, AHEAD, MONDAY]
    assert STEP_BACK.format(3, 2) in checked(stage)


@pytest.mark.parametrize(("day", "keeps_order"), [(30, True), (31, False)])
async def test_a_paper_afterwards_is_dated_in_the_year_of_its_number(office, day, keeps_order):
    office.time.set(datetime(2026, 12, day, 10, tzinfo=ZONE))
    sitting = SessionDriver(office.stage)
    await add_entry_ahead(office)

    def number(session, me, subject, now):
        cluster_id = sitting.cluster_id_in(session)
        paper = number_paper(session, me, cluster_id, 2026, "BB", subject, now)
        return paper.year, paper.number

    assert sitting.by(number, "meeting:1") == (2026, 1)
    check_last_entry(office.stage, "paper", keeps_order=keeps_order)
    office.time.advance(48 * HOUR)
    assert sitting.by(number, "meeting:2") == (2027, 1)
    assert "3 mục" in checked(office.stage)
