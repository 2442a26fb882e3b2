"""Derive a planned review's later stages again when one of its two dates moves."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime

from sqlmodel import Session

from models.people.outbox import recheck_reminders
from models.scoring.tables import PeriodCode
from models.year.queries.review_deadlines import REVIEW_OF, load_current_schedule
from models.year.rules.review_deadlines import Deadlines, Milestone, Schedule
from models.year.rules.steps import YearStep
from models.year.tables import CalendarStep


@contextmanager
def keep_stages_derived(
    session: Session, cluster_id: int, year: int, now: datetime
) -> Iterator[None]:
    """Wrap an action that may move a review's deadline or meeting, and that checks the right.

    A date that the head has typed stays, and so do the stages once self-scoring has closed.
    """
    before = {code: load_current_schedule(session, cluster_id, year, code) for code in REVIEW_OF}
    yield

    session.flush()  # the schedules are read again
    for code, old in before.items():
        if old.adopted_at is None:
            continue
        new = load_current_schedule(session, cluster_id, year, code)
        meeting_at = new.find_next_meeting(now)
        if meeting_at and _get_two_dates(new, now) != _get_two_dates(old, now):
            _store_stages(session, cluster_id, year, code, new.derive_stages(meeting_at, now))
            recheck_reminders(session, cluster_id, now)


def _get_two_dates(schedule: Schedule, now: datetime) -> tuple[datetime | None, datetime | None]:
    return schedule.deadlines.get(Milestone.SCORING), schedule.find_next_meeting(now)


def _store_stages(
    session: Session, cluster_id: int, year: int, code: PeriodCode, stages: Deadlines
) -> None:
    dates = {REVIEW_OF[code].get_code(stage): at for stage, at in stages.items()}
    if stages and code is PeriodCode.YEAR_END:
        dates[YearStep.CROSS.value] = stages[Milestone.APPRAISAL]
        dates[YearStep.PREPARATORY.value] = stages[Milestone.OBJECTIONS]

    for step_code, at in dates.items():
        row = session.get(CalendarStep, (cluster_id, year, step_code))
        if row and not row.is_chosen:
            row.at = at
