"""When a round of cross-scoring opens, takes scores, reminds and closes."""

from datetime import timedelta

import pytest

from bot.files.import_export import import_criteria
from models.scoring.actions import cross_round, cross_scores
from models.scoring.actions.period import return_sheet
from models.scoring.refusals import (
    CrossOver,
    NobodyOwes,
    NothingAsked,
    SheetNotHandedIn,
    StillCrossing,
)
from models.scoring.tables import CrossConflict, CrossRound, CrossScore
from models.shared.audit import Audit
from models.shared.messaging_tables import Letter
from models.shared.refusals import DateInPast, RemindedToday, UnknownButton
from tests.criteria.rules.criteria_tables import document_of
from tests.databases import CLUSTER, SEEDED_AT
from tests.scoring.cross_scoring.rounds import UNITS, Round
from tests.scoring.period_changes.steps import as_head

pytestmark = pytest.mark.in_ci

RATER, SCORED = 2, 3
PAIRS = [(RATER, SCORED)]
WHY = "cùng ngành dọc"


@pytest.fixture
def cross(flat):
    return Round(flat, PAIRS)


@pytest.fixture
async def cross_with_rater(stage):
    await stage.joins(UNITS[RATER])
    return Round(stage, PAIRS)


def run_as_head(cross, action, *args):
    return as_head(cross.way, action, cross.period_id, *args)


def run_as_rater(cross, action, *args):
    rater = cross.actor(RATER)
    task = cross.task(RATER, SCORED)
    cross.stage.do(lambda session: action(session, rater, task.id, *args, cross.stage.clock()))


def test_a_round_opens_only_with_a_deadline_ahead(flat):
    cross = Round(flat, pairs=())
    with pytest.raises(DateInPast):
        cross.open(PAIRS, days=-1)

    cross.open(PAIRS, days=0)

    assert cross.row.opened_at == flat.clock()


def test_no_round_opens_if_the_table_asks_nothing_of_peers(flat):
    table = document_of(("a", "points", 100, {"verifier": "system"}))
    flat.do(lambda session: import_criteria(session, CLUSTER, table, SEEDED_AT, adopted=True))
    cross = Round(flat, pairs=())

    with pytest.raises(NothingAsked):
        cross.open(PAIRS)

    assert flat.rows(CrossRound) == []


def test_a_round_waits_for_missing_scores_until_its_deadline(cross, flat):
    flat.clock.advance(cross.row.due_at - flat.clock())
    with pytest.raises(StillCrossing):
        cross.close()

    flat.clock.advance(timedelta(seconds=1))

    assert cross.close() == 1


def test_a_conflict_takes_no_scores_out_of_a_closed_round(cross):
    cross.score(RATER, SCORED)
    assert cross.close() == 0

    units = cross.unit_id(RATER), cross.unit_id(SCORED)
    with pytest.raises(CrossOver):
        run_as_head(cross, cross_scores.declare_conflict, *units, WHY)


async def test_a_rater_is_told_of_a_new_deadline_once(cross_with_rater, stage):
    due_at = stage.clock() + timedelta(days=12)
    run_as_head(cross_with_rater, cross_round.move_round, due_at)
    stage.clock.advance(timedelta(minutes=1))
    run_as_head(cross_with_rater, cross_round.move_round, due_at)

    assert cross_with_rater.row.due_at == due_at
    assert len(stage.rows(Letter, kind="cross-moved")) == 1


async def test_a_rater_is_reminded_once_a_day_until_the_deadline(cross_with_rater, stage):
    assert run_as_head(cross_with_rater, cross_round.remind_raters) == 1
    with pytest.raises(RemindedToday):
        run_as_head(cross_with_rater, cross_round.remind_raters)

    stage.clock.advance(timedelta(days=7))
    assert run_as_head(cross_with_rater, cross_round.remind_raters) == 1

    stage.clock.advance(timedelta(days=1))
    with pytest.raises(CrossOver):
        run_as_head(cross_with_rater, cross_round.remind_raters)

    assert len(stage.rows(Letter, kind="cross-reminder")) == 2


def test_nobody_is_reminded_once_all_scores_are_in(cross):
    cross.score(RATER, SCORED)

    with pytest.raises(NobodyOwes):
        run_as_head(cross, cross_round.remind_raters)


def test_a_returned_sheet_takes_no_cross_score(cross, flat):
    run_as_rater(cross, cross_scores.give_points, "I.2.2", "20", WHY, None)
    as_head(cross.way, return_sheet, cross.sheet_id(SCORED), WHY, cross.row.due_at)

    with pytest.raises(SheetNotHandedIn):
        run_as_rater(cross, cross_scores.give_points, "I.2.2", "30", WHY, None)

    assert [row.points for row in flat.rows(CrossScore)] == [20]


def test_scores_are_withdrawn_once(cross, flat):
    cross.score(RATER, SCORED)
    for _ in range(2):
        run_as_rater(cross, cross_scores.withdraw_cross_scores)

    assert cross.task(RATER, SCORED).submitted_at is None
    assert len(flat.rows(Audit, verb="cross-withdrawn")) == 1


def test_a_conflict_is_between_two_units_of_the_period(cross):
    rater, scored = cross.unit_id(RATER), cross.unit_id(SCORED)
    for other in (rater, 999):
        with pytest.raises(UnknownButton):
            run_as_head(cross, cross_scores.declare_conflict, rater, other, WHY)

    assert run_as_head(cross, cross_scores.declare_conflict, rater, scored, WHY) == 1


def test_a_conflict_is_stored_once_and_lifted_once(flat):
    cross = Round(flat, pairs=())
    rater, scored = cross.unit_id(RATER), cross.unit_id(SCORED)
    run_as_head(cross, cross_scores.declare_conflict, rater, scored, "quan hệ công tác")
    run_as_head(cross, cross_scores.declare_conflict, scored, rater, WHY)
    assert [row.why for row in flat.rows(CrossConflict)] == [WHY]

    for _ in range(2):
        run_as_head(cross, cross_scores.lift_conflict, rater, scored)

    assert flat.rows(CrossConflict) == []
    assert len(flat.rows(Audit, verb="lifted-conflict")) == 1
