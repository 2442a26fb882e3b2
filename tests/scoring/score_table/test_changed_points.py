"""Points of the score table are objected to, changed, and changed back."""

from dataclasses import replace
from decimal import Decimal

import pytest

from models.criteria.rules.answers import Answer
from models.scoring.access import load_any_sheet
from models.scoring.actions.score_table import correcting, review
from models.scoring.actions.sheets.proxy import Received, enter_sheet
from models.scoring.refusals import AnsweredAlready, ObjectedAlready, PointsUnchanged
from models.scoring.rules.stages import Stage
from models.scoring.tables import Exchange, Reopening, ScoreChange
from models.shared.dates import get_local_date
from tests.scoring.period_changes.steps import WHY, as_deputy, as_head
from tests.scoring.short_table_helpers import (
    COMPUTED,
    DECLARED,
    PLAIN,
    lock_table,
    start_review,
    start_review_of_paper,
    start_scoring,
)

pytestmark = pytest.mark.in_ci


def change_points(way, code, typed):
    """Change an item in the open table, and return the id of that change."""
    way.do(way.head, review.record_agreed_points, code, typed, WHY)
    return max(change.id for change in way.stage.rows(ScoreChange))


def undo_change(way, change_id):
    def work(session, me, now):
        opened = load_any_sheet(session, me, way.sheet_id, get_local_date(now))
        change = session.get_one(ScoreChange, change_id)
        correcting.undo_change(session, me, opened, change, now)
        session.delete(change)

    as_head(way, work)


def test_an_objection_is_made_once_and_answered_once(flat):
    way = start_review(flat)
    way.do(way.unit, review.object_to, PLAIN, WHY)
    with pytest.raises(ObjectedAlready):
        way.do(way.unit, review.object_to, PLAIN, WHY)

    [objection] = flat.rows(Exchange)
    as_head(way, review.answer_objection, objection.id, "35", WHY)
    with pytest.raises(AnsweredAlready):
        as_head(way, review.answer_objection, objection.id, "40", WHY)
    assert way.standing.points[PLAIN] == 35


def test_a_person_of_two_clusters_speaks_for_her_unit_in_the_periods_cluster(flat):
    way = start_scoring(flat)
    me = flat.do(way.unit)
    elsewhere = replace(me.seat, cluster_id=me.seat.cluster_id + 1, unit_id=way.unit_id + 100)
    in_both = replace(me, seat=elsewhere, seats=(elsewhere, *me.seats))

    assert review.find_represented_unit(in_both, flat.period()) == way.unit_id


def test_a_new_result_is_measured_by_the_target_that_was_entered_for_the_unit(flat):
    way = start_review_of_paper(flat)

    change_points(way, COMPUTED, "55")
    assert way.standing.points[COMPUTED] == Decimal("37.5")


def test_an_undone_result_gives_way_to_the_one_before_it_in_a_new_version(flat):
    way = start_review(flat)
    change_points(way, COMPUTED, "55")
    second = change_points(way, COMPUTED, "65")

    undo_change(way, second)
    assert way.standing.points[COMPUTED] == Decimal("37.5")
    assert flat.period().version == 4


def test_a_later_change_outlasts_the_undoing_of_an_earlier_one(flat):
    way = start_review(flat)
    first = change_points(way, PLAIN, "20")
    second = change_points(way, PLAIN, "25")

    undo_change(way, first)
    assert way.standing.points[PLAIN] == 25
    assert [(row.old_points, row.new_points) for row in flat.rows(ScoreChange)] == [(30, 25)]

    undo_change(way, second)
    assert way.standing.points[PLAIN] == 30


def test_undoing_a_change_leaves_a_sheet_that_was_entered_anew(flat):
    way = start_review_of_paper(flat)
    change = change_points(way, PLAIN, "20")
    paper = Received(DECLARED | {PLAIN: Answer(Decimal(20))}, get_local_date(flat.clock()))
    way.do(way.head, enter_sheet, paper, 1)

    undo_change(way, change)
    assert way.standing.points[PLAIN] == 20


def test_a_correction_that_another_change_has_overtaken_locks_the_next_version(flat):
    way = start_review(flat)
    now = flat.clock()
    asked = (way.sheet_id, COMPUTED, "55", WHY, now, None)
    flat.do(lambda session: correcting.ask_correction(session, way.head(session), *asked))
    [request] = flat.rows(Reopening)
    change_points(way, COMPUTED, "55")
    with pytest.raises(PointsUnchanged):
        flat.do(lambda session: correcting.ask_correction(session, way.head(session), *asked))
    lock_table(way)

    as_deputy(way, correcting.apply_correction, way.period_id, request.id)
    assert (flat.period().stage, flat.period().version) == (Stage.LOCKED, 3)
    assert way.standing.points[COMPUTED] == Decimal("37.5")
