"""End the reminders of a review with its conference's day. Its duties can still be done."""

from dataclasses import replace
from datetime import datetime

from models.reminders.duties.active_subjects import Survey
from models.scoring.tables import PeriodCode
from models.shared.dates import compute_day_end, get_local_date
from models.shared.duties import Duty, DutyKind
from models.year.queries.calendar import build_calendar
from models.year.queries.calendar_state import STEP_OF
from models.year.queries.current_review import WAITS_FOR_HEAD
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.review_deadlines import Schedule
from models.year.rules.steps import compute_usual_moment

_REVIEW_OF_CODE = {
    name: code for code, step in STEP_OF.items() for name in (code.value, step.value)
}
"""A duty names its review by the period's code, or by the step for its sheets."""


def silence_ended_reviews(survey: Survey, duties: list[Duty]) -> list[Duty]:
    """Return the duties, with no more reminders for those that an ended review has left over."""
    reviews = [_find_review(duty) for duty in duties]
    ends = {review: find_review_end(survey, *review) for review in set(reviews) if review}
    return [
        _silence_duty(
            _excuse_earlier_stages(duty, survey.schedules[review]), ends[review], survey.now
        )
        if review
        else duty
        for duty, review in zip(duties, reviews, strict=True)
    ]


def _find_review(duty: Duty) -> tuple[int, int, PeriodCode] | None:
    code = _REVIEW_OF_CODE.get(duty.about.get("code", ""))
    return (duty.cluster_id, duty.about["year"], code) if code else None


def _excuse_earlier_stages(duty: Duty, schedule: Schedule) -> Duty:
    """Keep a conference's new day from making the head's earlier stages overdue again."""
    is_heads_stage = duty.kind is DutyKind.APPRAISAL or duty.to_begin is not None
    if is_heads_stage and schedule.has_lapsed(duty.due_at):
        return replace(duty, is_suggested=True)
    return duty


def _silence_duty(duty: Duty, ended_at: datetime | None, now: datetime) -> Duty:
    """Keep the reminders only of what somebody has asked for beyond the review's end."""
    if ended_at is None:
        return duty

    is_new = duty.since is not None and duty.since > ended_at
    is_awaited = duty.is_returned_sheet and duty.due_at > ended_at
    if is_new or is_awaited:
        return duty
    return replace(duty, quiet_after=ended_at, is_left_over=now > duty.due_at)


def find_review_end(
    survey: Survey, cluster_id: int, year: int, code: PeriodCode
) -> datetime | None:
    """Return when a review ended; None if it has not, or the head has lately gone on with it."""
    records = survey.records_by_cluster[cluster_id]
    step = REVIEW_OF[code].conference
    stored_at = survey.schedules[cluster_id, year, code].conference_at
    if stored_at is None:  # a review also ends with the day of a cancelled conference
        stored_at = next((x.at for x in records.dates if (x.year, x.code) == (year, step)), None)
    at = stored_at or compute_usual_moment(step, year, records.get_year_kind(cluster_id))
    ended_at = compute_day_end(get_local_date(at))
    if survey.now <= ended_at:  # most of the year, this saves building the calendar
        return None

    period = next((x for x in records.periods if (x.year, x.period) == (year, code)), None)
    moves = (period.due_at, period.closed_at, period.review_due_at) if period else ()
    if later := [moment for moment in moves if moment and moment > ended_at]:
        given_up_at: datetime = max(later) + WAITS_FOR_HEAD
        return given_up_at if survey.now > given_up_at else None

    stored = survey.calendars.get((cluster_id, year))
    calendar = stored or build_calendar(records, cluster_id, year, survey.now)
    return ended_at if calendar.has_ended(code, survey.now) else None
