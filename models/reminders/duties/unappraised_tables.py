"""Ask a head who has skipped appraising for the score table, on the day that the units were told.

These duties are only reminded of. Her lists go on showing the step that she has skipped.
"""

from collections.abc import Iterable, Iterator

from models.reminders.duties.active_subjects import Survey
from models.reminders.duties.head_duties import StageToBegin, list_days_to_ask
from models.scoring.tables import PeriodCode
from models.shared.dates import find_working_day_by, get_local_date
from models.shared.duties import Duty, DutyKind
from models.year.rules.review_deadlines import Milestone


def list_unappraised_tables(survey: Survey, duties: Iterable[Duty]) -> list[Duty]:
    """List the heads' duties to open the tables that wait for one of these duties."""
    by_period = {duty.ref: duty for duty in duties if _holds_up_table(duty)}
    return [duty for skipped in by_period.values() for duty in _ask_for_table(survey, skipped)]


def _holds_up_table(duty: Duty) -> bool:
    if duty.to_begin == StageToBegin.CLOSE:
        return bool(duty.about["has_sheets"])
    return duty.kind is DutyKind.APPRAISAL


def _ask_for_table(survey: Survey, skipped: Duty) -> Iterator[Duty]:
    year = skipped.about["year"]
    code = skipped.about["code"]
    schedule = survey.schedules[skipped.cluster_id, year, PeriodCode(code)]
    due_at = schedule.deadlines.get(Milestone.TABLE)
    scoring_ends_at = skipped.since or skipped.due_at
    if due_at is None or due_at <= scoring_ends_at:
        return

    day = find_working_day_by(get_local_date(due_at))
    for unit_id, _ in survey.list_heads(skipped.cluster_id, year):
        yield Duty(
            kind=DutyKind.DOCUMENT,
            thing=f"begin:{skipped.ref}:{StageToBegin.OPEN.value}",
            ref=skipped.ref,
            cluster_id=skipped.cluster_id,
            unit_id=unit_id,
            due_at=due_at,
            until=skipped.until,
            about={
                "year": year,
                "code": code,
                "begin": StageToBegin.OPEN.value,
                "has_sheets": True,
                "must_close": skipped.to_begin == StageToBegin.CLOSE,
            },
            quiet_after=skipped.quiet_after,
            is_suggested=True,
            is_done_by_vote=True,
            reminder_days=list_days_to_ask(day, schedule.find_next_meeting(scoring_ends_at)),
        )
