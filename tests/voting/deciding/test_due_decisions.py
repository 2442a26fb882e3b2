"""What a review has to decide in each of its states, and what each decision waits for."""

from datetime import date, timedelta

import pytest
from sqlalchemy import update

from models.people.tables import OfficeTerm
from models.scoring.actions.score_table.review import object_to
from models.scoring.actions.score_table.self_scores import publish_self_scores
from models.scoring.tables import PeriodCode
from models.voting.actions.score_table_votes import lock_table
from models.voting.queries.deciding.due_decisions import has_due_decisions
from models.voting.rules.motion import MotionKind, VotingForm
from models.year.tables import StepDone
from tests.voting.deciding.deciding_helpers import WHY, RemoteReview

ALL_DUE = {"table": None, "points": None, "honours": "TABLE", "election": None}


def test_nothing_is_due_before_a_review_begins(stage):
    assert not stage.do(lambda session: has_due_decisions(session, 1, stage.clock()))


def test_a_year_end_has_four_decisions(either_stage):
    assert RemoteReview(either_stage).list_due() == ALL_DUE


def test_a_mid_year_decides_only_scores_and_none_once_they_are_published(stage):
    review = RemoteReview(stage, PeriodCode.MID_YEAR)
    assert review.list_due() == {"table": None, "points": None}

    review.by(publish_self_scores, review.way.period_id)
    assert review.list_due() == {}


def test_the_year_end_takes_the_place_of_an_undecided_mid_year(stage):
    review = RemoteReview(stage, PeriodCode.MID_YEAR)
    stage.open_period()
    assert review.list_due() == ALL_DUE | {"table": "SHEETS", "points": "SHEETS"}


def test_the_scores_wait_for_a_first_sheet(stage):
    review = RemoteReview(stage, but=tuple(range(8)))
    assert review.list_due() == ALL_DUE | {"table": "SHEETS", "points": "SHEETS"}


def test_the_scores_wait_for_a_sheet_only_while_it_is_accepted(stage):
    review = RemoteReview(stage, but=tuple(range(1, 8)))
    assert review.list_due() == ALL_DUE | {"table": "AWAITED_SHEETS", "points": "AWAITED_SHEETS"}

    stage.clock.advance(timedelta(days=25))
    assert review.list_due() == ALL_DUE


def test_the_scores_wait_for_an_appraisal_that_is_begun(stage):
    review = RemoteReview(stage)
    review.way.close()
    review.way.appraise_all(tell_but=(2,))
    assert review.list_due()["table"] == "APPRAISAL"

    review.way.tell(2)
    assert review.list_due() == ALL_DUE


def test_an_objection_holds_up_the_table_but_not_a_vote_on_points(stage):
    review = RemoteReview(stage)
    review.way.close()
    review.way.open()
    review.by(object_to, review.way.sheet_of("Kho bạc"), "I.1.1", WHY, who="Hải quan")
    assert review.list_due() == ALL_DUE | {"table": "OBJECTIONS"}


def test_a_table_that_was_locked_without_a_vote_is_due_until_it_is_published(stage):
    review = RemoteReview(stage)
    review.way.close()
    review.way.open()
    review.by(lock_table, review.way.period_id)
    assert review.list_due() == ALL_DUE | {"honours": None}

    review.way.publish()
    assert review.list_due() == {"honours": None, "election": None}


@pytest.mark.parametrize(
    ("mark", "due"), [("yes", {"honours": None, "election": None}), ("no", ALL_DUE)]
)
def test_a_vote_on_a_locked_table_leads_to_the_honours_only_if_it_passes(stage, mark, due):
    review = RemoteReview(stage)
    review.way.close()
    review.way.open()
    review.by(lock_table, review.way.period_id)
    stage.clock.advance(timedelta(minutes=1))
    motion_id = review.add(MotionKind.SCORE_TABLE, VotingForm.OPEN)
    review.open(motion_id)
    assert review.list_due()["table"] == "OPEN_VOTE"

    review.cast_all(motion_id, *[mark] * 8)
    review.close_early(motion_id)
    assert review.list_due() == due


def test_offices_that_have_next_years_terms_need_no_election(stage):
    review = RemoteReview(stage)
    extension = update(OfficeTerm).values(to_on=date(2027, 12, 31))
    stage.do(lambda session: session.execute(extension).rowcount)
    assert list(review.list_due()) == ["table", "points", "honours"]


def test_a_conference_on_paper_leaves_its_decisions_to_be_voted_on(stage):
    review = RemoteReview(stage)
    held = StepDone(cluster_id=1, year=2026, code="year_review", unit_id=1, by=1, at=stage.clock())
    stage.do(lambda session: session.add(held))
    assert review.list_due() == ALL_DUE
