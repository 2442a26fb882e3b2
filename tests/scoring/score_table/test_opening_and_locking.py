"""When a score table may be opened, locked and reopened."""

from datetime import timedelta

import pytest

from models.people.refusals import NotYourCluster
from models.scoring.actions import explanations, stage_changes
from models.scoring.refusals import ExplanationsWaiting, NoReopening, ObjectionsUntil, PointsMissing
from models.scoring.rules.stages import Stage
from models.scoring.tables import Exchange
from models.shared.refusals import DateInPast
from tests.scoring.period_changes.steps import WHY, as_deputy, as_head, november
from tests.scoring.short_table_helpers import PLAIN, lock_table, start_appraisal, start_review

pytestmark = pytest.mark.in_ci


def test_a_table_opens_only_with_time_for_objections(flat):
    way = start_appraisal(flat)
    with pytest.raises(DateInPast):
        as_head(way, stage_changes.open_table, way.period_id, flat.clock())

    way.open()
    assert flat.period().stage is Stage.REVIEW


def test_a_table_opens_only_when_the_appraiser_has_answered_each_explanation(flat):
    way = start_appraisal(flat)
    way.appraise_all({way.place: {PLAIN: ("20", WHY)}})
    way.do(way.unit, explanations.explain_item, PLAIN, WHY)
    [explanation] = flat.rows(Exchange)
    with pytest.raises(NotYourCluster):
        flat.do(
            lambda s: explanations.answer_question(
                s, way.unit(s), explanation.id, WHY, flat.clock()
            )
        )
    with pytest.raises(ExplanationsWaiting):
        way.open()

    as_head(way, explanations.answer_explanation, explanation.id, "", WHY)
    way.open()
    assert flat.period().stage is Stage.REVIEW


def test_opening_a_table_again_keeps_its_version_and_its_time_for_objections(flat):
    way = start_appraisal(flat)
    as_head(way, stage_changes.close_and_open_table, way.period_id, november(20, 17))
    as_head(way, stage_changes.close_and_open_table, way.period_id, november(30, 17))

    assert (flat.period().version, flat.period().review_due_at) == (1, november(20, 17))


def test_a_table_is_locked_only_after_the_last_moment_for_objections(flat):
    way = start_review(flat)
    flat.clock.advance(flat.period().review_due_at - flat.clock())
    with pytest.raises(ObjectionsUntil):
        way.agree()

    flat.clock.advance(timedelta(seconds=1))
    way.agree()
    assert flat.period().stage is Stage.LOCKED


def test_a_table_is_not_locked_while_submitted_sheets_have_no_total(flat):
    method = {"method": "weighted", "weights": {"self": "0.5", "standing": "0.5"}}
    way = start_review(flat, final_score=method)

    with pytest.raises(PointsMissing) as refused:
        lock_table(way)
    assert refused.value.units == 8


def test_a_table_is_reopened_only_with_time_for_objections(flat):
    way = start_review(flat)
    lock_table(way)
    as_head(way, stage_changes.ask_reopening, way.period_id, WHY)
    with pytest.raises(DateInPast):
        as_deputy(way, stage_changes.confirm_reopening, way.period_id, flat.clock())

    as_deputy(way, stage_changes.confirm_reopening, way.period_id, november(30, 17))
    assert flat.period().stage is Stage.REVIEW


def test_a_request_to_reopen_is_declined_once(flat):
    way = start_review(flat)
    lock_table(way)
    as_head(way, stage_changes.ask_reopening, way.period_id, WHY)

    as_deputy(way, stage_changes.drop_reopening, way.period_id)
    with pytest.raises(NoReopening):
        as_deputy(way, stage_changes.drop_reopening, way.period_id)
    assert flat.period().stage is Stage.LOCKED
