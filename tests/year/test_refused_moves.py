"""The dates of a planned review that nobody can set any more."""

from datetime import timedelta
from functools import partial

import pytest

from models.meetings.actions.review_deadlines import adopt_schedule, propose_schedule
from models.scoring.refusals import WrongStage
from models.scoring.tables import PeriodCode
from models.year.actions.calendar import list_step_changes
from models.year.queries.calendar import load_year_calendar
from models.year.refusals import StepIsDerived
from models.year.rules.steps import YearStep
from tests.meetings.meetings import STARTS
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver


def propose(head, **dates):
    def work(session, me, now):
        return propose_schedule(session, me, 1, PeriodCode.YEAR_END, STARTS, now, **dates)

    return head.by(work)


def test_the_sheets_get_no_new_deadline_once_self_scoring_is_closed(flat):
    way = PeriodDriver(flat)
    way.submit_all()
    head = SessionDriver(flat)
    due_at = STARTS - timedelta(days=14)
    propose(head, due_at=due_at)

    way.close()

    with pytest.raises(WrongStage):
        propose(head, due_at=due_at)


def test_the_appraisal_of_a_planned_review_is_not_moved_by_itself(flat):
    head = SessionDriver(flat)

    def list_moved_steps(session, _me, now):
        calendar = load_year_calendar(session, 1, 2026, now)
        at = STARTS - timedelta(days=5)
        moves = list_step_changes(calendar, YearStep.APPRAISAL, at, now, along=False)
        return [move.step for move in moves]

    assert head.by(list_moved_steps) == [YearStep.APPRAISAL]

    adopt = partial(adopt_schedule, year=2026)
    head.by(adopt, 1, PeriodCode.YEAR_END, STARTS, propose(head).fingerprint)

    with pytest.raises(StepIsDerived):
        head.by(list_moved_steps)
